// Checks the cost of a watch on a virtual clock.

import { expect, test } from 'vitest';
import type { ClusterObservation } from '../../cluster/external/observation.ts';
import { MissingDataReasons } from '../../cluster/external/missing-data-reasons.ts';
import { assertDefined } from '../../core/assert.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ClusterHistory } from './cluster-history.ts';
import { startLargeCluster } from './large-cluster.test-kit.ts';
import { WatchRecording } from './watch-recording.ts';
import { connectWatch } from './watch.test-kit.ts';

const hourMs = 3_600_000;

test('a watch of 10,000 partitions sends fewer than 25 requests per second', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const requests = await startLargeCluster(world, { partitions: 10_000, restartIntervalMs: Infinity });
  const watch = connectWatch(world);
  await watch.start({ topic: 'canary' });
  requests.clear();
  await world.runFor(30_000);
  const perSecond = (...apis: string[]): number => apis.reduce((sum, api) => sum + (requests.get(api) ?? 0), 0) / 30;
  expect(perSecond('Metadata, full')).toBeLessThanOrEqual(0.2);
  expect(perSecond('Produce', 'Fetch')).toBeLessThanOrEqual(18);
  expect(perSecond(...requests.keys())).toBeLessThan(25);
  expect((await watch.finish()).result.outcome).toBe('passed');
}, 300_000);

test('a recording of eight hours stays within a few megabytes, and keeps every restart and long wait', async () => {
  const world = new SimulatedWorld({ seed: 2 });
  await startLargeCluster(world, { partitions: 100, restartIntervalMs: Infinity });
  const watch = connectWatch(world);
  await watch.start({ topic: 'canary' });
  const { snapshot: healthy, samples } = (await watch.finish()).run;
  const degraded = { ...healthy, brokers: healthy.brokers.map((each) => ({ ...each, process: 'absent' as const })) };
  const shrunk = { ...healthy, partitions: healthy.partitions.map((each) => ({ ...each, inSyncReplicas: [1] })) };
  const canary = assertDefined(samples[0]?.producers['canary'], 'a sample');
  const recording = new WatchRecording(healthy, 'canary', 0);
  const restartsMs = Array.from({ length: 47 }, (_, index) => (index + 1) * 600_000);
  for (let atMs = 1000; atMs < 8 * hourMs; atMs += 1000) {
    const isDown = atMs % 600_000 === 0;
    // After each restart, the ISRs change so often that these frames alone would fill the recording.
    const isShrunk = atMs % 600_000 < 20_000 && atMs % 2000 === 0;
    recording.addPoll(atMs, [], isDown ? degraded : isShrunk ? shrunk : healthy);
    recording.addSample({ atMs, producers: { canary: { ...canary, unansweredMs: isDown ? 900 : 0 } }, groups: {} });
  }
  const recorded = recording.finish();
  const degradedFrames = recorded.deltas.filter(({ delta }) => delta.brokers === degraded.brokers);
  expect(degradedFrames.map(({ atMs }) => atMs)).toEqual(restartsMs);
  const waits = recorded.samples.filter(({ producers }) => producers['canary']?.unansweredMs === 900);
  expect(waits.map(({ atMs }) => atMs)).toEqual(restartsMs);
  expect(JSON.stringify(recorded).length).toBeLessThan(8_000_000);
});

test('eight hours of restarts keep a summary of each episode, and none of its events', () => {
  const observe = (round: number, down: number | null): ClusterObservation => {
    const live = [1, 2, 3].filter((id) => id !== down);
    const partitions = Array.from({ length: 300 }, (_, partition) => {
      const leaderEpoch = 2 * round + (down === null ? 1 : 0);
      const leader = live[partition % live.length] ?? -1;
      return { partition, leader, leaderEpoch, partitionEpoch: -1, replicas: [1, 2, 3], inSyncReplicas: live };
    });
    return {
      clusterId: 'large',
      brokers: new Map(live.map((id) => [id, { id, host: '', port: 0, rack: null, fenced: false }])),
      topics: new Map([['t', { topic: 't', topicId: 'id', internal: false, partitions }]]),
      hiddenTopics: new Set(),
      ends: new Map(),
      logEnds: new Map(),
      inSyncMinima: new Map(),
      sizes: new Map(),
      groups: new Map(),
      quorum: { leaderId: null, epoch: 0, highWatermark: null, nodes: [] },
      isControllerSilent: false,
      gaps: new MissingDataReasons(),
    };
  };
  const history = new ClusterHistory();
  const settings = { topics: new Map(), isElrEnabled: false, incomplete: [] };
  const add = (atMs: number, observation: ClusterObservation) =>
    history.add({ observation, atMs, wallMs: atMs, unreachableBrokers: [], settings, pauses: [] });
  add(0, observe(0, null));
  for (let round = 1; round <= 48; round++) {
    add(round * 600_000, observe(round, 1 + (round % 3)));
    // A broker that is cut off from the controller still reports the earlier state.
    expect(add(round * 600_000 + 1000, observe(round - 1, null))).toBeNull();
    add(round * 600_000 + 60_000, observe(round, null));
    expect(history.log.isQuiet).toBe(true);
  }
  const { episodes } = history.log;
  expect(episodes.map(({ startMs, endMs }) => (endMs ?? 0) - startMs)).toEqual(Array<number>(48).fill(60_000));
  expect(JSON.stringify(episodes).length).toBeLessThan(100_000);
});
