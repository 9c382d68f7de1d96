import { existsSync } from 'node:fs';
import { getPriority } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { assertDefined } from '../../core/assert.ts';
import { backgroundPriority, chooseBackgroundPriority, moveToBackground } from './background-priority.ts';
import { readScheduling } from './process-table.ts';
import { PsSchedulingReader } from './ps-scheduling.ts';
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

test('on macOS, one call of ps reads all processes, and a reading does not wait for it', async () => {
  let nowMs = 0;
  const calls: { pids: readonly number[]; respond: (output: string) => void }[] = [];
  const reader = new PsSchedulingReader(
    (pids) => new Promise((respond) => calls.push({ pids, respond })),
    () => nowMs,
  );
  expect([reader.read(7), reader.read(8)]).toEqual([null, null]);
  await expect.poll(() => calls.map(({ pids }) => pids)).toEqual([[7, 8]]);
  calls[0]?.respond('    7 Rs   12:03.45\n    8 Ts    0:00.10\n');
  await expect.poll(() => reader.read(7)).toEqual({ state: 'runnable', cpuMs: 723_450, waitedMs: null });
  expect(reader.read(8)?.state).toBe('stopped');
  await expect.poll(() => calls).toHaveLength(2);
  calls[1]?.respond('');
  await expect.poll(() => reader.read(7)).toBeNull();
  nowMs = 3000;
  expect(reader.read(8)).toBeNull();
});

test('a background process keeps the normal priority on Windows', () => {
  expect([chooseBackgroundPriority('win32'), chooseBackgroundPriority('darwin')]).toEqual([0, 5]);
});

test('a background process gets a lower priority, and its parent keeps its own', () => {
  const [pid, before] = [startIdleProcess(), getPriority()];
  moveToBackground(pid, () => false);
  expect([getPriority(pid), getPriority()]).toEqual([Math.max(before, backgroundPriority), before]);
});
