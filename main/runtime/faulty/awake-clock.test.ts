import { expect, onTestFinished, test, vi } from 'vitest';
import { withAwakeClock } from '../awake-clock.ts';
import { FaultyClock } from './faulty-clock.ts';
import { nodeClock } from '../node/node-clock.ts';

test('a suspension does not count against the deadlines of a broker, whose clock can be skewed', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(1000);
  onTestFinished(() => now.mockRestore());
  const { clock } = withAwakeClock({ clock: new FaultyClock(nodeClock()) });
  const startMs = clock.monotonicMs();
  const elapsedMs = [3000, 73_000, 74_000].map((nowMs) => {
    now.mockReturnValue(nowMs);
    return Math.round(clock.monotonicMs() - startMs);
  });
  expect(elapsedMs).toEqual([2000, 2000, 3000]);
});
