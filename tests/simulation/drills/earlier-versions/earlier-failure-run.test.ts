// Opens a failure run that Highwater 0.11.0 recorded in its simulation. Broker 1 is killed for 5 s beside two producers
// and a group. The file has the waits only as `pauseMs`, and its groups have no causes.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { assertDefined } from '../../../../main/core/assert.ts';
import { FailureRunStore } from '../../../../main/host/failure-runs/failure-run-store.ts';
import { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import { buildFailurePage, buildFailureRunCard } from '../../../../main/results/runs/failure-page.ts';
import { ReplayStageBuilder } from '../../../../renderer/features/stage/replay/replay-stage.ts';

const runId = 'failure.1767225613365';

test('a failure run of 0.11.0 opens with its figures and lanes, and replays', () => {
  const { disk } = new SimulatedCluster({ seed: 1, brokers: 1 }).createClientRuntime();
  disk.makeDirectory('/failures');
  const bytes = gunzipSync(readFileSync(new URL('failure-0.11.0.jsonl.gz', import.meta.url)));
  disk.writeFileAtomic(`/failures/${runId}.brokers.hwfailure.jsonl`, bytes);
  const run = assertDefined(new FailureRunStore(disk, '/failures').read(runId), 'the run');

  const { card, replay } = buildFailurePage(run);
  expect(card.headline).toContain('No acknowledged record was lost. checkout paused for ≤ 1.3 s.');
  expect(JSON.stringify(buildFailureRunCard(run).tables)).toMatch(/ledger.*854 ms/);
  const { recording, timeline } = assertDefined(replay, 'the replay');
  const firstBars = timeline.clientLanes.map(({ label, spans }) => `${label}: ${spans[0]?.text}`);
  expect(firstBars.toSorted()).toEqual(['checkout', 'kafkajs', 'ledger'].map((name) => `${name}: no leader: 835 ms`));

  const builder = new ReplayStageBuilder(recording);
  const stages = [0, ...recording.deltas.map(({ atMs }) => atMs)].map((atMs) =>
    builder.at(atMs, recording.topics[0] ?? ''),
  );
  const processes = stages.map(({ brokers }) => brokers.find(({ id }) => id === 1)?.process);
  expect([processes[0], processes.includes('killed'), processes.at(-1)]).toEqual(['running', true, 'running']);
  const cards = stages.flatMap((stage) => stage.cards.map(({ name, state }) => `${name}: ${state.text}`));
  expect(cards).toContainEqual(expect.stringMatching(/^checkout: .*no leader/i));
  expect(cards.join()).not.toMatch(/undefined|NaN/);
});
