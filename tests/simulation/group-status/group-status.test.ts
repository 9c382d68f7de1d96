import { expect, test } from 'vitest';
import { runGroupStatusSeed } from './run-seed.ts';

test('the statuses of generated groups agree with the records that their consumers processed', async () => {
  const seen = new Set<string>();
  for (const seed of [1, 2, 4, 5, 8, 58, 100, 1079, 2218, 3438, 3497, 4210, 4496]) {
    const { violations, statuses } = await runGroupStatusSeed(seed);
    expect(violations, `seed ${seed}`).toEqual([]);
    for (const status of statuses.keys()) seen.add(status);
  }
  const unknown = ['unknown (caught-up-where-visible)', 'unknown (old-log-end)'];
  expect([...seen]).toEqual(
    expect.arrayContaining(['caught-up', 'catching-up', 'falling-behind', 'stalled', ...unknown]),
  );
});
