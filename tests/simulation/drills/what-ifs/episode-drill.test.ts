// Tests the drill of a live failure with unusual names, ids and quorums.

import { expect, test } from 'vitest';
import type { LaunchOptions } from '../../../../main/cluster/supervisor/launch-options.ts';
import type { ProducerView } from '../../../../main/contract/views.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import { writeEpisodeDrill, type LiveFailure } from '../../../../main/drills/common/what-if/episode-drill.ts';
import { expectValidChanges } from './offered-changes.ts';
import { none, upTo } from '../../../../main/core/interval.ts';

async function killNodes(
  ids: readonly number[],
  options: Partial<LaunchOptions> = {},
  names = ['orders'],
): Promise<LiveFailure> {
  const topics = names.map((name) => ({ name, replicaAssignment: [[1, 2]] }));
  const cluster = new SimulatedCluster({ seed: 1, ...options, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  await cluster.world.runFor(1000);
  const view = cluster.view();
  for (const id of ids) await cluster.settle(cluster.supervisor.kill(id));
  await cluster.world.runFor(4000);
  const { results, events, monotonicMs: nowMs } = cluster.view();
  return { result: results?.[0] ?? expect.fail('the failure has no result'), view, events, nowMs, isRecorded: true };
}

function planWhatIf(live: LiveFailure, isElrEnabled = true) {
  const source = writeEpisodeDrill(live, { isElrEnabled }, 'mine');
  expectValidChanges(source);
  return planDrill(source, 'mine.yaml');
}

test('topics with odd names are copied, and those that a drill cannot name are reported', async () => {
  const kept = ['9', '1e3', 'A.b', 'null', 'true', '-', 'orders-0'];
  const omitted = ['x'.repeat(249), 'constructor'];
  const plan = planWhatIf(await killNodes([1], {}, [...kept, ...omitted]));
  expect(plan.topics.map(({ name }) => name).sort()).toEqual(kept.sort());
  for (const name of omitted) expect(plan.original?.leftOut?.join(' ')).toContain(name);
});

test('a failure on a cluster whose only topic is _schemas gives a valid drill', async () => {
  expect(planWhatIf(await killNodes([1], {}, ['_schemas'])).steps.map(({ text }) => text)).toContain('Kill broker 1');
});

test('producers whose ids collide get their own names, and keep their acks, rates and timeouts', async () => {
  const live = await killNodes([1]);
  const observed: Partial<ProducerView>[] = [
    { clientId: 'Shop: EU', acks: -1, recordsPerSecond: 16.2, timeoutMs: 5000, software: 'apache-kafka-java' },
    { clientId: 'shop-eu', acks: 1, recordsPerSecond: 17, timeoutMs: 30_000, software: 'librdkafka' },
    { clientId: '', acks: 0, recordsPerSecond: null },
    { clientId: 'constructor', acks: -1, recordsPerSecond: 1 },
    { clientId: 'idle', acks: 1, recordsPerSecond: 0 },
  ];
  const producers = observed.map((each) => ({ topic: 'orders', partitions: [0], ...each }) as ProducerView);
  expect(planWhatIf({ ...live, view: { ...live.view, producers } }).producers).toMatchObject([
    { name: 'shop-eu', rate: 16, settings: { acks: 'all', requestTimeoutMs: 5000 } },
    { name: 'shop-eu-orders', rate: 17, settings: { acks: 1, maxInFlightRequestsPerConnection: 1e6 } },
    { name: 'client', rate: 100, settings: { acks: 0 } },
    { name: 'constructor-orders', rate: 1 },
  ]);
});

test('dedicated controllers and brokers with gaps in their ids are renumbered', async () => {
  const plan = planWhatIf(await killNodes([903, 101], { brokerIds: [1, 2, 101], controllerIds: [901, 902, 903] }));
  expect(plan).toMatchObject({ brokers: 3, controllers: 3, voters: undefined });
  const kills = plan.steps.map(({ text }) => text).filter((text) => text.startsWith('Kill'));
  expect(kills).toEqual(['Kill controller 103 and broker 3']);
});

test('the copy keeps the only voter and the lack of eligible leader replicas', async () => {
  const plan = planWhatIf(await killNodes([1], { observerIds: [2, 3] }), false);
  expect(plan).toMatchObject({ voters: [1], eligibleLeaderReplicas: false });
  const { verdict } = await simulateDrill({ plan, seed: 1 });
  expect(verdict?.measures['offlineMs']).toBeGreaterThan(3500);
});

test('a rare producer is copied with its idempotence, and an affected client without a copy is named', async () => {
  const live = await killNodes([1]);
  const observed: Partial<ProducerView>[] = [
    { clientId: 'rare', recordsPerSecond: 0, averagePerSecond: 6, isIdempotent: false, software: 'librdkafka' },
    { clientId: 'safe', recordsPerSecond: 9, isIdempotent: true, software: 'librdkafka' },
  ];
  const producers = observed.map((each) => ({ topic: 'orders', partitions: [0], acks: -1, ...each }) as ProducerView);
  const counts = { failed: 0, retried: 0, rejected: none, lost: none, duplicated: none };
  const clients = [{ name: 'newcomer', role: 'producer', pauseMs: upTo(3000), ...counts } as const];
  const plan = planWhatIf({ ...live, result: { ...live.result, clients }, view: { ...live.view, producers } });
  expect(plan.producers).toMatchObject([
    { name: 'rare', rate: 6, settings: { acks: 'all', enableIdempotence: false } },
    { name: 'safe', rate: 9, settings: { enableIdempotence: true, maxInFlightRequestsPerConnection: 5 } },
  ]);
  expect(plan.original?.leftOut).toContain('These clients are left out: “newcomer”.');
  expect(plan.original?.harms).toContainEqual(expect.objectContaining({ clients: [], liveName: 'newcomer' }));
});
