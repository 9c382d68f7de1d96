// Starts a `highwater` command that creates a temporary cluster, and checks that it leaves nothing behind.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { cliPath, eventually } from '../support/cluster.ts';

export const isWindows = process.platform === 'win32';
/** HIGHWATER_TESTED_COMMAND runs these tests on another executable, such as the packaged app's command. */
const testedCommand = process.env['HIGHWATER_TESTED_COMMAND'];
const [executable, ...scriptArguments] = testedCommand ? [testedCommand] : [process.execPath, cliPath];

/** The command gets its own process group, an empty temporary directory and an empty home. */
export function startCommand(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'run-test-'));
  const [temporary, home] = [join(folder, 'tmp'), join(folder, 'home')];
  mkdirSync(temporary);
  const child = spawn(executable, [...scriptArguments, ...args], {
    env: {
      ...process.env,
      ...env,
      TMPDIR: temporary,
      TEMP: temporary,
      HIGHWATER_HOME: home,
      HIGHWATER_CLUSTER: 'production',
    },
    detached: !isWindows,
  });
  const seen = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (seen.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (seen.stderr += text));
  const ended = once(child, 'close').then(([code]) => ({ code: code as number | null, ...seen }));
  const isClean = () => readdirSync(temporary).length === 0;
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await eventually('the cluster is deleted', isClean);
    rmSync(folder, { recursive: true, force: true });
  });
  return { child, seen, ended, home, isClean };
}
