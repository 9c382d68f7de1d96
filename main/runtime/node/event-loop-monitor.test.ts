import { performance } from 'node:perf_hooks';
import { expect, onTestFinished, test, vi } from 'vitest';
import { blockProcess } from './block.ts';
import { nodeClock } from './node-clock.ts';
import { EventLoopMonitor } from './event-loop-monitor.ts';

test.each(['at', 'soon'] as const)(
  'longestMs includes the time spent in a blocking clock.%s callback',
  async (method) => {
    const monitor = new EventLoopMonitor();
    const clock = monitor.instrumentClock(nodeClock());
    const before = monitor.longestMs;
    const work = (done: () => void) => (): void => {
      blockProcess(60);
      done();
    };
    await new Promise<void>((done) => {
      if (method === 'soon') clock.soon(work(done));
      else clock.at(clock.monotonicMs(), work(done));
    });
    // Wait for the next event-loop iteration, because the monitor records an iteration's duration only after the
    // iteration has ended.
    await new Promise((resolve) => setImmediate(resolve));
    expect(before).toBe(0);
    expect(monitor.longestMs).toBeGreaterThanOrEqual(59);
  },
);

test('longestMs reports a recent stall once an older, longer one is outside the measurement window', () => {
  let nowMs = 0;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => now.mockRestore());
  const monitor = new EventLoopMonitor();
  const clock = monitor.instrumentClock({
    ...nodeClock(),
    soon: (action) => {
      action();
      return { cancel: () => undefined };
    },
  });
  clock.soon(() => (nowMs += 500));
  nowMs = 70_000;
  clock.soon(() => (nowMs += 400));
  expect(monitor.longestMs).toBe(400);
});
