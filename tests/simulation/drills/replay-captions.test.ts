// Checks that a replay's captions, cards and main chart agree with each other when a failure affects partitions differently.

import { expect, test } from 'vitest';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { listSubjectCommitPauses } from '../../../main/results/timeline/commit-pauses.ts';
import { findReplayOpening } from '../../../main/results/timeline/replay-opening.ts';
import { buildDrillCharts, chooseMainChart } from '../../../main/results/timeline/run-charts.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { describeStageAsText } from '../../../renderer/features/stage/drawing/stage-text.ts';

async function open(producer: string, steps: string, cluster = '') {
  const source = `
name: case
title: Case
cluster: { ${cluster} }
topics: { t: { partitions: 3, configs: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, ${producer} } }
groups: { g: { topic: t } }
steps: [wait: 2s, ${steps}, wait: 2s]
`;
  const run = await simulateDrill({ plan: planDrill(source, 'the drill'), seed: 1 });
  const replay = new ReplayStageBuilder(run, findReplayOpening(run));
  const at = (atMs: number) => replay.at(atMs, 't');
  const captions = replay.stops('t').map((atMs) => at(atMs).caption.text);
  return { run, at, captions: captions.join('\n') };
}

test('changes to different ISRs are stated separately, and before the recovery that they cause', async () => {
  const { at, captions } = await open(
    'preset: durable, rate: 100',
    'cutOff: { of: broker 1, from: broker 2 }, wait: 5s, heal: all',
  );
  expect(captions).toMatch(
    /Broker 1 left the ISR of t-1\. The ISR of t-0 also shrank\..*\nProducer p is writing again/,
  );
  expect(captions).not.toContain('Brokers 1 and 2');
  expect(describeStageAsText(at(4000))[0]?.match(/paused/g)).toHaveLength(1);
});

test('a producer that writes to a replaced leader loses the diverged records, and never pauses', async () => {
  const { at, captions } = await open(
    'preset: leader-only, rate: 100',
    'cutOff: { of: leader of t-1, from: brokers }, wait: 4s, heal: all',
  );
  for (let atMs = 3000; atMs <= 6000; atMs += 125) {
    const { focus, producers } = at(atMs);
    const stale = focus?.replicas.find(({ role }) => role === 'stale-leader');
    expect(producers[0]?.lost?.most).toBe((stale?.logEndOffset ?? NaN) - (stale?.divergesAt ?? NaN));
  }
  expect(captions).toContain('Producer p is now writing to t-1 on broker 3.');
  expect(captions).not.toContain('writing again');
});

test('the captions and the main chart show a group that cannot commit', async () => {
  const { run, captions } = await open(
    'preset: durable, rate: 2',
    'kill: broker 2, wait: 8s, start: broker 2, wait: 3s',
    'offsetsReplicas: [2]',
  );
  expect(captions).toMatch(/Group g cannot commit offsets\..*Group g can commit offsets again\./s);
  const charts = buildDrillCharts({ samples: run.samples, gaps: null }, listSubjectCommitPauses(run.verdict));
  const main = charts.find(({ kind }) => kind === chooseMainChart(run.verdict, charts));
  expect(main?.bands.map(({ label }) => label)).toEqual(['commits paused 8.1 s']);
});

test('duplicates appear on the card once the retries have been acknowledged', async () => {
  const { at, captions } = await open(
    'preset: no-idempotence, rate: 100',
    'cutOff: { of: leader of t-1, from: clients, direction: out }, wait: 3s, heal: all',
  );
  expect(at(4000).producers[0]?.harmLabels?.join()).not.toContain('duplicated');
  expect(at(5500).producers[0]?.harmLabels).toEqual(['5 duplicated']);
  expect(captions).toContain('Traffic from broker 2 to its clients is being dropped.');
});
