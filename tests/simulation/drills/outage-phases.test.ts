// Tests how a verdict accounts for the time of a rebalance and of a write outage.

import { expect, test } from 'vitest';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { generateRebalanceComparisonDrill, rebalanceEvents } from '../../../main/learn/common/models/rebalance-lab.ts';
import { findRebalancesInRun } from '../../../main/results/timeline/rebalance-comparison.ts';

const simulate = (source: string) => simulateDrill({ plan: planDrill(source, 'the drill'), seed: 1 });

test('a drill’s rebalance timeline and summary agree on how long a crashed member’s partitions were unassigned', async () => {
  const crashEvent = rebalanceEvents.find(({ name }) => name === 'dies');
  if (crashEvent === undefined) throw new Error('the rebalance lab has no "dies" event');
  // The lab's load has no effect on its rebalances, and takes most of the CPU time.
  const source = generateRebalanceComparisonDrill(crashEvent).replaceAll(/(rate|more): 200/g, '$1: 20');
  const run = await simulate(source);
  expect(run.state).toBe('passed');
  const rebalances = findRebalancesInRun(run);
  expect(rebalances).toHaveLength(3);
  const crashes = run.marks.filter(({ kind }) => kind === 'crashed');
  expect(crashes).toHaveLength(3);
  for (const { groupId, moved, unowned, longestMs } of rebalances) {
    const group = run.verdict?.groups.find((each) => each.groupId === groupId);
    expect(group?.partitionsMoved).toBe(moved);
    expect(run.verdict?.measures[`partitionsUnowned.${group?.group}`]).toBe(unowned);
    // `longestMs` ends when the coordinator records the new owner, and `unownedMs` is measured by the group members, so
    // the two differ slightly.
    expect(Math.abs(longestMs - (group?.unownedMs ?? 0))).toBeLessThan(1000);
    expect(longestMs).toBeGreaterThan(9000);
  }
});

test('a drill reports how much of a write outage was leader discovery and how much was NOT_ENOUGH_REPLICAS errors', async () => {
  const { state, verdict } = await simulate(`name: refused
title: Too few are left
teaches: The new leader says no.
story: The leader dies, and the two that are left are fewer than min.insync.replicas.
topics: { payments: { configs: { min.insync.replicas: 3 } } }
producers: { checkout: { topic: payments, rate: 100 } }
steps:
  - wait: { acknowledged: { by: checkout, more: 50 } }
  - kill: leader of payments-0
    as: victim
  - wait: { newLeader: payments-0 }
  - wait: { refused: { by: checkout, error: NOT_ENOUGH_REPLICAS, more: 15 } }
  - start: victim
  - wait: { writesResume: checkout }
expect: { lost: 0, failed: 0 }
`);
  expect(state).toBe('passed');
  const election = verdict?.elections.find(({ of }) => of === 'payments-0');
  const { discoveryMs = null, refusedMs = null, totalMs = null } = election ?? {};
  expect(refusedMs).toBeGreaterThan(Number(discoveryMs));
  expect(refusedMs).toBeGreaterThan(Number(totalMs) / 2);
});
