import { expect, onTestFinished, test, vi } from 'vitest';
import { waitAtMost } from '../pause.ts';
import { nodeClock } from './node-clock.ts';

test('the punctual clock reaches a deadline although no timer fires', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const clock = nodeClock();
  const startMs = clock.monotonicMs();
  await waitAtMost(clock.punctual ?? clock, 5, new Promise(() => undefined));
  expect(clock.monotonicMs()).toBeGreaterThanOrEqual(startMs + 5);
});
