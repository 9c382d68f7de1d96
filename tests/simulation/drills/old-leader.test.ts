// Tests the replay of a drill in which a producer keeps writing to a leader that has been replaced.

import { expect, test } from 'vitest';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { findLossMs } from '../../../main/results/timeline/loss-time.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { findReplayOpening } from '../../../main/results/timeline/replay-opening.ts';
import { buildScenarioDrill, drillScenarios } from '../../../main/drills/common/templates/drill-scenarios.ts';
import { buildDrillResultHeadline } from '../../../main/results/words/verdict-headline.ts';
import { describeStageAsText } from '../../../renderer/features/stage/drawing/stage-text.ts';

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
  const topic = 'payments';
  const takeoverMs = findLossMs(run, 'quick');
  const lostAt = (atMs: number) => replay.at(atMs, topic).producers[0]?.lost?.least ?? 0;
  const total = run.verdict?.measures['lost'] ?? 0;
  expect(lostAt(takeoverMs)).toBeGreaterThan(0);
  expect(lostAt(takeoverMs)).toBeLessThan(total);
  expect(lostAt(run.elapsedMs)).toBe(total);
  for (const atMs of [takeoverMs, (run.steps[4]?.startMs ?? 0) - 1]) {
    const stage = replay.at(atMs, topic);
    expect(stage.links.filter(({ kind }) => kind === 'produce')).toMatchObject([
      { peer: 'quick', brokerId: run.steps[1]?.brokerId, state: 'misdirected' },
    ]);
    // The loss has one number, which is on the producer's card.
    expect(describeStageAsText(stage).join(' ')).toMatch(/log end [\d,]+, diverged\./);
  }
});

const cutThenKill = `
name: loss
title: My loss
topics: { pay: { partitions: 4 } }
producers: { shop: { topic: pay, settings: { acks: 1, enable.idempotence: false }, rate: 100 } }
groups: { bill: { topic: pay } }
steps:
  - wait: 2s
  - cutOff: { of: leader of pay-2 }
    as: v
  - wait: 700ms
  - kill: v
  - wait: 4s
  - heal: all
  - start: v
  - wait: 3s
`;

test('a cut-off leader that is killed later is replayed from before the first lost record', async () => {
  const run = await simulateDrill({ plan: planDrill(cutThenKill, 'the drill'), seed: 1 });
  const cut = assertDefined(run.steps[1], 'the cut');
  expect(run.verdict?.measures['lost']).toBeGreaterThan(0);
  expect(findReplayOpening(run).atMs).toBeLessThan(cut.startMs);
});

test('a cut-off zone pauses writes because the producer waits for the old leader', async () => {
  const scenario = assertDefined(
    drillScenarios.find(({ title }) => title === 'A zone is cut off'),
    'the scenario',
  );
  const drill = buildScenarioDrill('zone', scenario, { racks: [null, null, null], controllers: 0 });
  const run = await simulateDrill({ plan: planDrill(drill, 'the drill'), seed: 1 });
  const { cause } = buildDrillResultHeadline(assertDefined(run.verdict, 'the verdict'));
  expect(cause).toMatch(/producer kept waiting for the old leader, broker 1, for another [\d.]+ s/);
});
