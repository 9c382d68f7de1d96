import { setImmediate as nextIteration } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { nodeClock } from '../node/node-clock.ts';
import { createBoundedBlock } from './bounded-block.ts';

test('a backlog of slow writes blocks one event-loop iteration for a limited time, and the next one again', async () => {
  const delaysMs: number[] = [];
  const block = createBoundedBlock(nodeClock(), (ms) => void delaysMs.push(ms));
  for (let index = 0; index < 500; index++) block(4000);
  expect(delaysMs).toEqual([4000, 4000, 4000]);
  await nextIteration();
  block(30_000);
  expect(delaysMs).toEqual([4000, 4000, 4000, 30_000]);
});
