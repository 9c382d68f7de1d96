// Tests the headline, the result of a failure made by hand, its replay and its drill, with recorded runs.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
import type { ProducerView } from '../../../main/contract/views.ts';
import { formatDuration } from '../../../main/core/text/format.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { renderHtmlReport } from '../../../main/drills/report/html-report.ts';
import { parseSavedRun } from '../../../main/drills/saved-runs/run-file.ts';
import { writeEpisodeDrill } from '../../../main/drills/common/what-if/episode-drill.ts';
import { FailureResultTracker } from '../../../main/results/episodes/result-tracker.ts';
import { findFailureResult } from '../../../renderer/features/activity/events/failure-result.ts';
import { findResultSubject } from '../../../renderer/features/cluster/overview/framed-subject.ts';
import { findDisplayedAgeMs, LiveStageBuilder } from '../../../renderer/features/stage/model/live-stage.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { applyDelta, buildClusterModel } from '../../../renderer/state/cluster-model.ts';
import { toLiveFailure } from '../../../renderer/features/drills/drafts/failure-drill.ts';
import { buildFailurePage } from '../../../main/results/runs/failure-page.ts';
import { checkHeadlines } from '../../campaigns/random-drills/check-headlines.ts';
import { findLossMs } from '../../../main/results/timeline/loss-time.ts';

const drills = ['leader-crash', 'acks-one-loses', 'minority-partition', 'controller-crash'];

function load(drill: string): DrillRunRecord {
  const file = readFileSync(new URL(`recorded-runs/${drill}.hwrun.jsonl.gz`, import.meta.url));
  return parseSavedRun(gunzipSync(file).toString(), drill);
}

/** Feeds a run to the engine's tracker and the page's model. Without its steps, the failures look as if they had been made by hand. */
function watch(run: DrillRunRecord, { untilMs = Infinity, keepsSteps = false, costMs = 0 } = {}) {
  const tracker = new FailureResultTracker(run.snapshot);
  let model = buildClusterModel({ ...run.snapshot, events: [] });
  let waiting = run.events.filter(({ entry }) => keepsSteps || entry.kind !== 'drill.step');
  const models = [model];
  for (const { delta } of run.deltas.filter(({ atMs }) => atMs <= untilMs)) {
    const nowMs = delta.cluster?.monotonicMs ?? model.facts.monotonicMs;
    const events = waiting.filter(({ monotonicMs }) => monotonicMs <= nowMs);
    waiting = waiting.filter(({ monotonicMs }) => monotonicMs > nowMs);
    model = applyDelta(model, tracker.track({ ...delta, events }));
    tracker.noteCost(nowMs, nowMs + costMs);
    models.push(model);
  }
  const result = findFailureResult(model);
  const recording = result && {
    ...run,
    samples: [],
    marks: [],
    verdict: null,
    episode: result.episode,
    unrecorded: [],
  };
  const failure = {
    runId: 'failure.1',
    title: 'A failure',
    startedWallMs: 1,
    result,
    consumerFailure: null,
    recording,
  };
  const before = models.findLast(({ facts }) => facts.monotonicMs < (result?.episode.startMs ?? 0)) ?? model;
  const snapshot = { ...before, ...before.facts, partitions: [...before.partitions.values()].flat() };
  // The drill copies the clients from the first frame of a recording, which is from just before the failure.
  const liveFailure = () => toLiveFailure({ ...failure, recording: recording && { ...recording, snapshot } });
  return { model, models, result, failure, liveFailure };
}

test.each(drills)(
  'in %s, the headline is never green during a failure, and its counts equal the journal’s',
  (drill) => {
    const { problems, unhealthyFrames } = checkHeadlines(load(drill));
    expect(problems).toEqual([]);
    expect(unhealthyFrames).toBeGreaterThan(3);
  },
);

// These runs come from `npm run campaign -- random-drills`, which checks the same property for every seed that it runs.
test.each([9, 43, 54, 57, 62, 69])('in random drill %i, the headline agrees with the journal throughout', (seed) => {
  const { problems, unhealthyFrames, counts } = checkHeadlines(load(`random-${seed}`));
  expect(problems).toEqual([]);
  expect(Math.min(unhealthyFrames, counts)).toBeGreaterThan(0);
});

test('a result that is costly to build is rebuilt less often', () => {
  const countVersions = (costMs: number) =>
    new Set(watch(load('leader-crash'), { costMs }).models.map(({ facts }) => facts.results)).size;
  expect(countVersions(2000)).toBeLessThan(countVersions(0) / 2);
});

test('without the brokers’ receipts, the result makes no claim that nothing was lost', () => {
  const { result } = watch(load('leader-crash'));
  expect(result).toMatchObject({ lossNote: 'Losses are unknown.', mayHaveLoss: true });
  expect(result?.sentences.join(' ')).toMatch(
    /took over 1 partition of payments\. .*1 partition of payments was offline for [\d.]+ m?s\./,
  );
});

test('an episode whose end is missing from the journal ends when the cluster is healthy again', () => {
  const run = load('leader-crash');
  const events = run.events.filter(({ entry }) => !/^(broker\.unfenced|partition\.isrExpanded)/.test(entry.kind));
  const { model } = watch(run);
  const later = [3000, 9000, 15_000].map((ms) => {
    return { atMs: run.elapsedMs + ms, delta: { number: 0, cluster: { monotonicMs: model.facts.monotonicMs + ms } } };
  });
  const { result } = watch({ ...run, events, deltas: [...run.deltas, ...later] });
  expect(result).toMatchObject({ isFinal: true });
  expect(result?.sentences.join(' ')).not.toMatch(/(is|are) offline/);
});

test('a drill’s failures get no result card', () => {
  expect(drills.map((drill) => watch(load(drill), { keepsSteps: true }).result)).toEqual(drills.map(() => null));
});

test.each(drills)('the failure of %s can be replayed from its recording, and saved as a valid drill', (drill) => {
  const { failure, liveFailure } = watch(load(drill));
  const plan = planDrill(writeEpisodeDrill(liveFailure(), {}, 'mine'), 'mine.yaml');
  expect(plan.steps.filter(({ afterMs }) => afterMs !== undefined).length).toBeGreaterThan(1);
  const shown = buildFailurePage(failure).replay;
  if (shown === null) return expect.fail('there is no recording');
  expect(shown.timeline.clusterLanes.map(({ label }) => label)).toContain('Failover');
  const replay = new ReplayStageBuilder(shown.recording, shown.opening);
  expect(replay.at(0, 'payments').caption.tone).not.toBe('lost');
  const captions = replay.stops('payments').map((atMs) => replay.at(atMs, 'payments').caption.text);
  expect(captions.join(' ')).toMatch(/took over|active controller/);
});

test('a report’s replay starts before the loss, and never marks the losing producer as having lost nothing', () => {
  const run = load('acks-one-loses');
  const replay = new ReplayStageBuilder(run);
  const lostAt = (atMs: number) => replay.at(atMs, 'payments').producers[0]?.lost?.most ?? null;
  const startMs = Number(/"atMs":(\d+),"effectMs"/.exec(renderHtmlReport(run, { script: '', sha256: '' }))?.[1]);
  const lossMs = findLossMs(run, 'quick');
  expect(startMs).toBeLessThan(lossMs);
  expect([startMs, lossMs - 1, lossMs].map(lostAt)).toEqual([null, null, 59]);
});

/** Adds a producer to every sample of a run. `at` returns its state at a time after the kill, which may be negative. */
function withProducer(run: DrillRunRecord, at: (sinceKillMs: number) => Partial<ProducerView>): DrillRunRecord {
  const killMs = run.events.find(({ entry }) => entry.kind === 'process.killed')?.monotonicMs ?? NaN;
  const idle = { recordsPerSecond: 10, failedRequests: 0, lastError: null, blockedMs: 0 };
  const producer = { ...idle, clientId: 'shop', topic: 'payments', acks: -1, partitions: [0] };
  const deltas = run.deltas.map(({ atMs, delta }) => {
    const { cluster } = delta;
    if (cluster?.monotonicMs === undefined) return { atMs, delta };
    const producers = [{ ...producer, ...at(cluster.monotonicMs - killMs) }];
    return { atMs, delta: { ...delta, cluster: { ...cluster, producers } } };
  });
  return { ...run, deltas };
}

test('the result names a producer that is still blocked, even after the cluster has recovered', () => {
  const { result } = watch(withProducer(load('leader-crash'), (ms) => ({ blockedMs: Math.max(0, ms) })));
  expect(result?.episode.endMs).not.toBeNull();
  expect(result?.ongoing).toMatch(/^Some writes from “shop” have been paused for [\d.]+ s\.$/);
  expect(result?.sentences.join(' ')).not.toMatch(/paused/);
});

test('the result and the producer’s card give the same duration between two samples', () => {
  const { model } = watch(withProducer(load('leader-crash'), (ms) => ({ blockedMs: Math.max(0, ms) })));
  const { producers } = new LiveStageBuilder().at(model, { topic: 'payments', chosenPartition: null, ageMs: 400 });
  const { ongoing } = findFailureResult(model, findDisplayedAgeMs(model, 400)) ?? {};
  expect(ongoing).toContain(`for ${formatDuration(producers[0]?.wait?.durationMs ?? NaN)}.`);
});

test('a producer that the drill did not count does not hide the loss of another one', () => {
  const run = withProducer(load('acks-one-loses'), () => ({}));
  const { producers, caption } = new ReplayStageBuilder(run).at(run.elapsedMs, 'payments');
  expect(producers.map(({ lost }) => lost?.most ?? null)).toEqual([59, 0, null]);
  expect(caption.text).toContain('lost 59 acknowledged records');
});

test('the replay and the drill are about the affected topic that was being written to', () => {
  const { model, result, liveFailure } = watch(withProducer(load('leader-crash'), () => ({ acks: 1 })));
  if (result === null) return expect.fail('there is no result');
  const { episode } = result;
  const outages = [...episode.outages.map((each) => ({ ...each, partition: 'idle-0' })), ...episode.outages];
  const brokers = { ...result, episode: { ...episode, outages } };
  expect(findResultSubject({ brokers, consumer: null }, model)?.topic).toBe('payments');
  const broker = [
    { name: 'replica.lag.time.max.ms', value: '7000', source: 'static' },
    { name: 'broker.heartbeat.interval.ms', value: '300', source: 'static' },
    { name: 'log.dirs', value: '/data', source: 'static' },
  ] as const;
  const topics = new Map([['payments', [{ name: 'flush.messages', value: '1', source: 'topic' }] as const]]);
  const plan = planDrill(writeEpisodeDrill(liveFailure(), { broker, topics }, 'mine'), 'mine.yaml');
  expect(plan.producers).toMatchObject([{ name: 'shop', topic: 'payments', rate: 10, settings: { acks: 1 } }]);
  expect(plan.configs).toEqual({ 'replica.lag.time.max.ms': '7000' });
  expect(plan.topics).toMatchObject([{ configs: { 'flush.messages': '1' } }]);
});

test('the page of a failure does not open on records that were acknowledged before it and lost with it', () => {
  const { failure } = watch(load('leader-crash'));
  const periods = [
    { kind: 'losing', fromMs: -900, toMs: -100 },
    { kind: 'noLeader', fromMs: 0, toMs: 800 },
  ] as const;
  const counts = { failed: 0, rejected: null, retried: null, lost: null, duplicated: null };
  const clients = [{ name: 'shop', role: 'producer', pauseMs: { least: 800, most: 800 }, periods, ...counts }] as const;
  const { replay } = buildFailurePage({ ...failure, result: failure.result && { ...failure.result, clients } });
  const failedMs = (replay?.recording.episode?.startMs ?? NaN) - (replay?.recording.originMs ?? NaN);
  expect(replay?.opening.effectMs).toBe(Math.floor(failedMs + 400));
});
