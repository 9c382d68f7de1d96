// Checks the what-if of a live failure against the producers' own account of that failure.

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { compareWithLiveFailure } from '../../../../main/drills/common/what-if/agreement.ts';
import { causeLiveFailure, generateLiveScenario, type LiveScenario } from './live-failures.ts';
import { expectValidChanges } from './offered-changes.ts';

async function expectSameHarms(seed: number, scenario: LiveScenario) {
  const { truth, source } = await causeLiveFailure(seed, scenario);
  expectValidChanges(source);
  const plan = planDrill(source, 'mine.yaml');
  expect(plan.topics.find(({ name }) => name === 'orders')?.replicas).toEqual(scenario.orders);
  const verdict = (await simulateDrill({ plan, seed: seed + 1000 })).verdict ?? expect.fail('there is no verdict');
  for (const [name, value] of Object.entries(truth)) {
    const allowed = name.includes('Ms') ? 1500 : value / 2;
    expect(Math.abs((verdict.measures[name] ?? NaN) - value), name).toBeLessThanOrEqual(allowed);
  }
  expect(compareWithLiveFailure(verdict)?.sentence).toMatch(/^The live failure agrees/);
  expect(verdict.assumptions?.join(' ')).toContain('could not be read');
  return verdict;
}

test.each([2, 3])(
  'the what-if of generated failure %i has the same harms',
  async (seed) => {
    await expectSameHarms(seed, generateLiveScenario(seed));
  },
  120_000,
);

const uneven = {
  brokers: 5,
  orders: [
    [1, 4, 2],
    [3, 5, 1],
  ],
  archive: [[2], [3]],
  inSyncMin: 2,
  forMs: 20_000,
};

test('the what-if of a replaced disk loses the records of an idle topic', async () => {
  const verdict = await expectSameHarms(1, { ...uneven, kind: 'wipe', victims: [3] });
  expect(verdict.measures['lost']).toBeGreaterThan(30);
  expect(compareWithLiveFailure({ ...verdict, measures: { ...verdict.measures, lost: 0 } })?.kind).not.toBe('agrees');
}, 120_000);

test('the what-if of a rack with two replicas of a partition blocks writes until the rack returns', async () => {
  const verdict = await expectSameHarms(1, { ...uneven, kind: 'kill', victims: [1, 4] });
  const measures = { ...verdict.measures, 'writesUnavailableMs.shop': 960 };
  expect(compareWithLiveFailure({ ...verdict, measures })?.sentence).toMatch(/differs: “shop” was paused .* 960 ms/);
}, 120_000);
