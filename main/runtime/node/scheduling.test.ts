import { existsSync } from 'node:fs';
import { getPriority } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { assertDefined } from '../../core/assert.ts';
import { backgroundPriority, moveToBackground } from './background-priority.ts';
import { parsePsScheduling, readScheduling } from './process-table.ts';
import { spawnCommand } from './spawn-command.ts';

/** Starts a process that ends when its standard input closes. */
function startIdleProcess(): number {
  const child = spawnCommand([process.execPath, '-e', 'process.stdin.resume()'], { detached: true });
  onTestFinished(() => void child.kill('SIGKILL'));
  return assertDefined(child.pid, 'the pid of the child');
}

test.runIf(existsSync('/proc/self/schedstat'))(
  'a reading follows a process that sleeps, is frozen and ends',
  async () => {
    const pid = startIdleProcess();
    const state = () => expect.poll(() => readScheduling(pid)?.state, { timeout: 20_000 });
    await state().toBe('sleeping');
    process.kill(pid, 'SIGSTOP');
    await state().toBe('stopped');
    process.kill(pid, 'SIGKILL');
    await state().toBeUndefined();
  },
);

test('the state and the CPU time are read from the format of ps on macOS', () => {
  expect(parsePsScheduling('Rs   12:03.45')).toEqual({ state: 'runnable', cpuMs: 723_450, waitedMs: null });
  expect(parsePsScheduling('Ts    0:00.10')?.state).toBe('stopped');
  expect(parsePsScheduling('')).toBeNull();
});

test('a background process gets a lower priority, and its parent keeps its own', () => {
  const [pid, before] = [startIdleProcess(), getPriority()];
  moveToBackground(pid, () => false);
  expect([getPriority(pid), getPriority()]).toEqual([Math.max(before, backgroundPriority), before]);
});
