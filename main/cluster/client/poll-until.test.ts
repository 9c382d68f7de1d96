import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { pollUntil } from './poll-until.ts';

test.each([
  ['seen at once', 0, 0],
  ['seen a moment later', 5, 100],
  ['never seen, and given up', Infinity, 2000],
])('pollUntil waits the expected time for a change that is %s', async (_name, failingChecks, tookMs) => {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const startMs = clock.monotonicMs();
  let checks = 0;
  await world.settle(pollUntil(clock, () => Promise.resolve(checks++ >= failingChecks)));
  expect(Math.round(clock.monotonicMs() - startMs)).toBe(tookMs);
});
