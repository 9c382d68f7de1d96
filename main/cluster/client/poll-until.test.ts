import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { pollUntil } from './poll-until.ts';

test.each([
  ['already visible', 0, 0],
  ['visible after a delay', 5, 100],
  ['never visible', Infinity, 2000],
])('pollUntil returns as soon as a change is visible, or at its timeout (%s)', async (_name, failingChecks, tookMs) => {
  const world = new SimulatedWorld({ seed: 1 });
  const { clock } = world.runtimeFor(1);
  const startMs = clock.monotonicMs();
  let checks = 0;
  await world.settle(pollUntil(clock, () => Promise.resolve(checks++ >= failingChecks)));
  expect(Math.round(clock.monotonicMs() - startMs)).toBe(tookMs);
});
