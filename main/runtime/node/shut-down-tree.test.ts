import { describe, expect, onTestFinished, test } from 'vitest';
import type { ProgramExit } from '../programs.ts';
import { nodeProgramLauncher } from './node-programs.ts';
import { isProcessRunning } from './process-table.ts';

/** Reports each SIGTERM, and at the end of its shutdown, whether its child is still running. */
const service = `
const child = require('node:child_process').spawn('/bin/sh', ['-c', 'trap "echo child ends; exit" TERM; echo child $$; read x'], { stdio: ['pipe', 1, 2] });
process.on('SIGTERM', () => {
  console.log('SIGTERM');
  setTimeout(() => {
    console.log(child.exitCode === null && child.signalCode === null ? 'child runs' : 'child is gone');
    process.exit();
  }, 200);
});
console.log('ready');`;

function runScript(script: string) {
  const env = { NODE: process.execPath, SERVICE: service };
  const program = nodeProgramLauncher().start({ command: ['/bin/sh', '-c', script], env, directory: null });
  onTestFinished(() => void program.signal('SIGKILL'));
  const lines: string[] = [];
  program.onLine((line) => void lines.push(line));
  const waitFor = (pattern: RegExp) => expect.poll(() => lines.join('\n'), { timeout: 20_000 }).toMatch(pattern);
  return { program, lines, waitFor, exited: new Promise<ProgramExit>((resolve) => program.onExit(resolve)) };
}

describe.skipIf(process.platform === 'win32')('shutDown', () => {
  test.each([
    ['ignores signals for it', '"$NODE" -e "$SERVICE"; true'],
    ['passes signals on', `"$NODE" -e "$SERVICE" & trap "kill $!" TERM; wait; wait`],
    ['pipes its output', '"$NODE" -e "$SERVICE" | cat'],
  ])('signals a program once, and before its child, behind a shell that %s', async (_, script) => {
    const { program, lines, waitFor, exited } = runScript(script);
    await Promise.all([waitFor(/ready/), waitFor(/child \d+/)]);
    program.shutDown();
    program.shutDown();
    await exited;
    expect(lines.filter((line) => /SIGTERM|child (runs|is gone)/.test(line))).toEqual(['SIGTERM', 'child runs']);
    expect(isProcessRunning(Number(/child (\d+)/.exec(lines.join())?.[1]))).toBe(false);
  });

  test('ends a shell loop, which would otherwise start its next command', async () => {
    const { program, waitFor, exited } = runScript('while true; do echo round; sleep 600; done');
    await waitFor(/round/);
    program.shutDown();
    expect(await exited).toMatchObject({ signal: 'SIGTERM' });
  });

  test('waits for a program that ignores SIGTERM until it is killed', async () => {
    const { program, waitFor, exited } = runScript(
      'trap "echo ignored" TERM; echo ready; while true; do sleep 0.1; done',
    );
    await waitFor(/ready/);
    program.shutDown();
    await waitFor(/ignored/);
    expect(program.signal('SIGKILL')).toBe(true);
    expect(await exited).toMatchObject({ signal: 'SIGKILL' });
  });
});
