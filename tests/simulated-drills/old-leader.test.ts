// Tests the replay of a drill in which a producer keeps writing to a leader that has been replaced.

import { expect, test } from 'vitest';
import { planDrill } from '../../main/drills/plan-drill.ts';
import { simulateDrill } from '../../main/host/simulation/simulate-drill.ts';
import { findDecisiveMoment } from '../../main/results/timeline/decisive-moment.ts';
import { ReplayStageBuilder } from '../../renderer/features/stage/replay-stage.ts';

const recordsAfterTakeover = 200;
const source = `
name: old-leader
title: A producer keeps writing to the old leader
topics:
  payments: { partitions: 1, leadBy: other voter }
producers:
  quick: { topic: payments, preset: leader-only, rate: 50, settings: { request.timeout.ms: 30000 } }
steps:
  - wait: { acknowledged: { by: quick, more: 30 } }
  - cutOff: { of: leader of payments-0 }
  - wait: { newLeader: payments-0 }
  - wait: { acknowledged: { by: quick, more: ${recordsAfterTakeover} } }
  - heal: all
  - wait: { inSync: { of: payments, size: 3 } }
expect:
  lost: { atLeast: ${recordsAfterTakeover} }
`;

test('the replay points the producer at the old leader, and counts only the records that it has lost so far', async () => {
  const run = await simulateDrill({ plan: planDrill(source, 'the drill'), seed: 1 });
  expect(run.state, run.verdict?.summary).toBe('passed');
  const replay = new ReplayStageBuilder(run);
  const { atMs: openingMs, topic } = findDecisiveMoment(run);
  const lostAt = (atMs: number) => replay.at(atMs, topic).producers[0]?.lost?.least ?? 0;
  const total = run.verdict?.measures['lost'] ?? 0;
  expect(lostAt(openingMs)).toBeGreaterThan(0);
  expect(lostAt(openingMs)).toBeLessThan(total);
  expect(lostAt(run.elapsedMs)).toBe(total);
  const { links, partitions } = replay.at((run.steps[4]?.startMs ?? 0) - 1, topic);
  const oldLeader = partitions[0]?.replicas.find(({ role }) => role === 'stale-leader');
  expect(links.filter(({ kind }) => kind === 'produce')).toMatchObject([
    { peer: 'quick', brokerId: oldLeader?.brokerId, state: 'misdirected' },
  ]);
});
