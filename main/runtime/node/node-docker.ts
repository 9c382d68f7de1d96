// Runs the user's own `docker` command, and the watchdog process that cleans up containers if Highwater is killed.

import type { ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { dirname } from 'node:path';
import { errorMessage } from '../../core/error-message.ts';
import type { CleanupStep, Docker } from '../docker.ts';
import { systemErrorCode } from './disk-errors.ts';
import { nodeProgramLauncher } from './node-programs.ts';
import { readCommandOutput, spawnCommand } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';

const queryMsMax = 60_000;
const outputBytesMax = 64 * 1024 * 1024;
const isWindows = process.platform === 'win32';

/**
 * Each input line is a complete script, and the last one is run when the input closes. The pause lets the other watchdog
 * kill a `docker compose` that could otherwise still create a container.
 */
const posixWatchdog = `trap '' HUP INT TERM
while read -r line; do script=$line; done
[ -n "$script" ] && sleep 1 && eval "$script"`;
const windowsWatchdog = `while ($null -ne ($line = [Console]::In.ReadLine())) { $script = $line }
if ($script) { Start-Sleep 3; Invoke-Expression $script }`;

/** The line is valid for both sh and PowerShell. No word comes from the user, so none contains a quote. */
function formatScript(steps: readonly CleanupStep[]): string {
  const format = (words: readonly string[]): string => `docker ${words.map((word) => `'${word}'`).join(' ')}`;
  const formatStep = (step: CleanupStep): string =>
    'targets' in step
      ? format([...step.command, ...step.targets])
      : `${format(step.command)} $(${format(step.listedBy)})`;
  return steps.map(formatStep).join('; ');
}

function startWatchdog(env: NodeJS.ProcessEnv): ChildProcess {
  // On Windows, only a grandchild survives the death of Node.js, as program-guardian.ts explains.
  const command = isWindows
    ? [locateSystemTool('cmd.exe'), '/d', '/c', locateSystemTool('powershell.exe'), '-NoProfile', '-NonInteractive']
    : ['/bin/sh', '-c', posixWatchdog];
  if (isWindows) command.push('-EncodedCommand', Buffer.from(windowsWatchdog, 'utf16le').toString('base64'));
  const child = spawnCommand(command, { stdio: ['pipe', 'ignore', 'ignore'], detached: !isWindows, env });
  child.on('error', (error) => process.emitWarning(`containers may outlive a killed Highwater: ${error.message}`));
  child.stdin?.on('error', () => undefined);
  child.unref();
  if (child.stdin instanceof Socket) child.stdin.unref();
  return child;
}

function describeFailure(error: unknown, timeoutMs: number): string {
  if (systemErrorCode(error) === 'ENOENT') return 'The program docker was not found. Install Docker, with Compose.';
  const { killed, stderr } = error as { killed?: boolean; stderr?: string };
  if (killed === true) return `Docker did not respond within ${timeoutMs / 1000} s.`;
  const lines = (stderr ?? '').split(/\r?\n/).filter((line) => line.trim() !== '' && !/level=warn|^WARN/.test(line));
  return `Docker reports: ${lines.slice(0, 3).join(' ') || errorMessage(error)}`;
}

/** The signal 0 only tests whether the process exists. */
function isRecordedProcessRunning(pidFile: string): boolean {
  try {
    const pid = Number(readFileSync(pidFile, 'utf8'));
    return pid > 0 && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** `pidFile` has the watchdog's process id for as long as there is something to clean up. */
export function createNodeDocker(lineLengthMax: number, pidFile: string): Docker {
  // These take precedence over the same variables in the project's `.env`.
  const completeEnvironment = (env: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv => ({
    ...process.env,
    ...env,
    COMPOSE_REMOVE_ORPHANS: 'false',
    COMPOSE_IGNORE_ORPHANS: 'true',
    COMPOSE_MENU: 'false',
  });
  const programs = nodeProgramLauncher({ completeEnvironment, lineLengthMax });
  let watchdog: ChildProcess | null = null;
  return {
    platform: process.platform,
    variables: process.env,
    async query(words, { timeoutMs = queryMsMax } = {}) {
      const options = { env: completeEnvironment(), timeout: timeoutMs, maxBuffer: outputBytesMax };
      try {
        return (await readCommandOutput(['docker', ...words], options)).stdout;
      } catch (error) {
        throw new Error(describeFailure(error, timeoutMs), { cause: error });
      }
    },
    start: (words) => programs.start({ command: ['docker', ...words], env: {}, directory: null }),
    resolveMount(path) {
      try {
        return realpathSync(path);
      } catch {
        // The engine creates a missing folder, and may report one of its own virtual machine.
        return path;
      }
    },
    warn: (message) => process.emitWarning(message),
    isEarlierWatchdogRunning: () => watchdog === null && isRecordedProcessRunning(pidFile),
    guard(steps) {
      if (steps.length > 0 && watchdog === null) {
        watchdog = startWatchdog(completeEnvironment());
        mkdirSync(dirname(pidFile), { recursive: true });
        writeFileSync(pidFile, String(watchdog.pid ?? ''));
      }
      watchdog?.stdin?.write(`${formatScript(steps)}\n`);
      if (steps.length > 0 || watchdog === null) return;
      rmSync(pidFile, { force: true });
      watchdog.stdin?.end();
      watchdog = null;
    },
  };
}
