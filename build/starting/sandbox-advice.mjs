// Explains why Electron exits on a Linux system that denies user namespaces, as Ubuntu does since 24.04. Chromium's
// sandbox then needs its setuid helper, but a download cannot create a file that belongs to root.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

const chromiumMessage = 'The SUID sandbox helper binary was found, but is not configured correctly';
const checkTimeoutMs = 10_000;

const quoteForShell = (/** @type {string} */ word) => `'${word.replaceAll("'", String.raw`'\''`)}'`;

/**
 * Returns the cause and the fix if Electron cannot start its sandbox, and null otherwise. The app's own output goes
 * straight to the terminal, so this starts Electron once more, without the app, to read Chromium's message.
 * @param {string} binary
 * @param {readonly string[]} switches The Chromium switches with which the app was started.
 * @param {NodeJS.ProcessEnv} env
 */
export function explainSandboxFailure(binary, switches, env) {
  const helper = join(dirname(binary), 'chrome-sandbox');
  if (!existsSync(helper)) return null;
  const { error, stderr } = spawnSync(binary, [...switches, '--version'], {
    env,
    encoding: 'utf8',
    timeout: checkTimeoutMs,
  });
  if (error !== undefined || !stderr.includes(chromiumMessage)) return null;
  return [
    "Electron cannot start Chromium's sandbox, because this system denies user namespaces, as Ubuntu does since 24.04.",
    'For the desktop app, let the helper of the sandbox run as root with these commands, then run "npm start" again:',
    `  sudo chown root ${quoteForShell(helper)}`,
    `  sudo chmod 4755 ${quoteForShell(helper)}`,
  ].join('\n');
}
