import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory } from '../../../tests/support/cluster.ts';
import type { ProgramExit } from '../programs.ts';
import { nodeProgramLauncher } from './node-programs.ts';

/** A shell script that starts two children and prints their pids. The second child leaves the process group. */
const leaveChildren = 'sleep 600 & a=$!; b=$(setsid sh -c "sleep 600 >/dev/null 2>&1 & echo \\$!"); echo $a $b';
const pollOptions = { timeout: 20_000 };

/** A zombie counts as ended, because some containers have no init process that reaps orphans. */
function isRunning(pid: string): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

function runScript(script: string) {
  const program = nodeProgramLauncher().start({ command: ['/bin/sh', '-c', script], env: {}, directory: null });
  const lines: string[] = [];
  program.onLine((line) => void lines.push(line));
  return { program, lines, exited: new Promise<ProgramExit>((resolve) => program.onExit(resolve)) };
}

test('a killed program exits on every system', async () => {
  const command = [process.execPath, '-e', 'setInterval(() => {}, 1000)'];
  const program = nodeProgramLauncher().start({ command, env: {}, directory: null });
  expect(program.signal('SIGKILL')).toBe(true);
  expect(await new Promise((resolve) => program.onExit(resolve))).toMatchObject({ problem: null });
});

describe.runIf(process.platform === 'linux')('the processes of a program', { timeout: 60_000 }, () => {
  test('leftover child processes are killed when the program exits', async () => {
    const { lines, exited } = runScript(leaveChildren);
    await exited;
    const pids = lines.join(' ').split(' ');
    expect(pids).toHaveLength(2);
    await expect.poll(() => pids.filter(isRunning), pollOptions).toEqual([]);
  });

  test('child processes can finish their shutdown after SIGTERM has ended the start script', async () => {
    const service = `trap 'sleep 0.2; echo stopped; exit' TERM; echo ready; while :; do sleep 0.1; done`;
    const { program, lines, exited } = runScript(`sh -c "${service}" & wait`);
    await expect.poll(() => lines, pollOptions).toContain('ready');
    program.signal('SIGTERM');
    await exited;
    expect(lines).toContain('stopped');
  });

  test('a child process that redirects its output can finish its shutdown after SIGTERM', async () => {
    const { path, remove } = createTemporaryDirectory();
    onTestFinished(remove);
    const log = join(path, 'service.log');
    const service = `trap 'sleep 0.3; echo stopped; exit' TERM; echo ready; while :; do sleep 0.1; done`;
    const { program, exited } = runScript(`sh -c "${service}" >'${log}' 2>&1 & wait`);
    await expect.poll(() => readFileSync(log, 'utf8'), pollOptions).toContain('ready');
    program.signal('SIGTERM');
    await exited;
    expect(readFileSync(log, 'utf8')).toContain('stopped');
  });

  test("a program's processes are killed when Highwater itself receives SIGKILL", async () => {
    const command = JSON.stringify(['/bin/sh', '-c', `${leaveChildren} $$; wait`]);
    const script = `const { nodeProgramLauncher } = await import(${JSON.stringify(new URL('node-programs.ts', import.meta.url))});
      nodeProgramLauncher().start({ command: ${command}, env: {}, directory: null }).onLine(console.log);`;
    const owner = spawn(process.execPath, ['--input-type=module', '-e', script]);
    const pids = String(await once(owner.stdout, 'data'))
      .trim()
      .split(' ');
    const before = pids.filter(isRunning);
    owner.kill('SIGKILL');
    expect(before).toHaveLength(3);
    await expect.poll(() => pids.filter(isRunning), pollOptions).toEqual([]);
  });
});
