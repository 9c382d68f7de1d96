// Runs a short test with random faults, such as kills, network cuts, disk failures and power losses, on real brokers
// under load. `npm run campaign -- faults` runs longer ones.

import { expect, test } from 'vitest';
import { runFaultCampaign } from '../../campaigns/faults/campaign.ts';

test('30 seconds of random faults cause no lost, duplicated or reordered records', async () => {
  const notes: string[] = [];
  const { counts, faultCounts, violations } = await runFaultCampaign({
    seed: 4,
    durationMs: 30_000,
    note: (text) => notes.push(text),
  });
  expect(violations, notes.join('\n')).toEqual([]);
  expect(counts.acknowledged).toBeGreaterThan(500);
  expect(counts.read).toBeGreaterThan(500);
  expect(counts.commits).toBeGreaterThan(0);
  expect([...faultCounts.values()].reduce((sum, count) => sum + count, 0)).toBeGreaterThan(3);
}, 240_000);
