// Runs a ClusterWatcher against a simulated cluster, and checks how often it polls and which changes it detects.

import { expect, test, vi } from 'vitest';
import { judgeCluster, reportClusterStatus } from '../../contract/cluster-status.ts';
import type { ExternalSettings } from '../../contract/connection-views.ts';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { pause } from '../../runtime/pause.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError } from '../cluster-error.ts';
import { configResourceType } from '../admin/config-views.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { listGroupsApi } from '../../wire/protocol/messages/list-groups.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { unregisterBrokerApi } from '../../wire/protocol/messages/unregister-broker.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { ClusterWatcher } from './cluster-watch.ts';

const settings: ExternalSettings = {
  bootstrap: 'node-1:19092,node-2:19093,node-3:19094',
  protocol: 'PLAINTEXT',
  mechanism: 'PLAIN',
  user: '',
  authority: null,
  certificate: null,
  environment: 'test',
  readOnly: false,
};

/** Starts a simulated cluster and a ClusterWatcher on it. `slowMs` delays the first Metadata request. */
async function startWatchedCluster(seed: number, slowMs = 0) {
  const cluster = new SimulatedCluster(seed);
  await cluster.startAll();
  const topics = [{ name: 'orders', numPartitions: 6, replicationFactor: 3 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, 'orders', (partitions) =>
    partitions.every(({ isrNodes }) => isrNodes.length === 3),
  );
  const runtime = cluster.world.runtimeFor(200);
  const bootstrap = [1, 2, 3].map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'watch' });
  const healthCheckClient = new ClusterClient({ runtime, bootstrap, clientId: 'pulse' });
  const page = { isOpen: true, polls: 0 };
  const watch = new ClusterWatcher({
    client,
    healthCheckClient,
    clock: runtime.clock,
    settings,
    isWatched: () => page.isOpen,
    onPoll: () => (page.polls += 1),
  });
  const metadata = client.metadata.bind(client);
  vi.spyOn(client, 'metadata').mockImplementationOnce(async (timeoutMs) => {
    await pause(runtime.clock, slowMs);
    return metadata(timeoutMs);
  });
  await cluster.world.settle(watch.start(), 10_000);
  return { cluster, watch, page, client };
}

type WatchedCluster = Awaited<ReturnType<typeof startWatchedCluster>>;

function processesOf({ watch }: Pick<WatchedCluster, 'watch'>): readonly string[] {
  const brokers = watch.view.view().brokers.toSorted((a, b) => a.id - b.id);
  return brokers.map(({ process }) => process);
}

/** Commits an offset for each group without joining it, like a consumer that assigns its own partitions. */
async function commitFor(groupIds: readonly string[], { cluster, client }: WatchedCluster): Promise<void> {
  const partitions = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: '' }];
  const topicId = client.topic('orders')?.topicId ?? '';
  for (const groupId of groupIds) {
    let coordinator: number | null = null;
    // The first FindCoordinator request creates the offsets topic, so retry until it is ready.
    while (coordinator === null) {
      coordinator = await cluster.world.settle(
        client.coordinatorOf(groupId).catch(() => null),
        10_000,
      );
      await cluster.world.runFor(100);
    }
    await cluster.sendWithRetry(coordinator, offsetCommitApi, {
      groupId,
      topics: [{ name: 'orders', topicId, partitions }],
    });
  }
}

test('a frozen broker is shown as unreachable within 5 s, while the other brokers and all groups stay in the view', async () => {
  const all = await startWatchedCluster(3);
  const { cluster, watch } = all;
  const { view } = watch;
  const groupIds = ['a', 'b', 'c', 'd', 'e', 'f'];
  const processes = () => processesOf(all);
  const groupsSeen = () =>
    view
      .view()
      .groups.map(({ groupId }) => groupId)
      .sort();
  await commitFor(groupIds, all);
  await cluster.world.runFor(5000);
  expect(groupsSeen()).toEqual(groupIds);
  const frozenWallMs = view.view().wallMs;
  cluster.world.pause(2);
  await cluster.world.runFor(5000);
  expect(processes()).toEqual(['running', 'unreachable', 'running']);
  const frozen = view.view().brokers.find(({ id }) => id === 2);
  expect(Math.abs((frozen?.lastSeenWallMs ?? 0) - frozenWallMs)).toBeLessThan(3000);
  expect(view.facts).toMatchObject({ state: 'ready', problem: null });
  // Polling continues at the normal interval, using the other brokers.
  for (let seconds = 0; seconds < 20; seconds++) {
    await cluster.world.runFor(1000);
    expect(groupsSeen()).toEqual(groupIds);
    expect(view.facts.external?.everyMs).toBe(2000);
  }
  cluster.world.resume(2);
  await cluster.world.runFor(5000);
  expect(processes()).toEqual(['running', 'running', 'running']);
  watch.stop();
});

test('each poll batches the groups into one OffsetFetch per coordinator', async () => {
  const all = await startWatchedCluster(6);
  const { cluster, watch, page, client } = all;
  const groupIds = Array.from({ length: 12 }, (_, index) => `group-${index}`);
  await commitFor(groupIds, all);
  await cluster.world.runFor(5000);
  const send = vi.spyOn(client, 'send');
  const before = page.polls;
  await cluster.world.runFor(10_000);
  const offsetFetches = send.mock.calls.filter(([, api]) => api === offsetFetchApi).length;
  expect(offsetFetches).toBeGreaterThan(0);
  expect(offsetFetches).toBeLessThanOrEqual(3 * (page.polls - before + 1));
  const seen = watch.view.view().groups.map(({ groupId, totalLag }) => ({ groupId, totalLag }));
  expect(seen.toSorted((a, b) => a.groupId.localeCompare(b.groupId, 'en', { numeric: true }))).toEqual(
    groupIds.map((groupId) => ({ groupId, totalLag: 0 })),
  );
  watch.stop();
});

test('pollNow() updates the view before resolving, even if no page is open', async () => {
  const { cluster, watch, page } = await startWatchedCluster(7);
  page.isOpen = false;
  await cluster.world.runFor(5000);
  const topics = [{ name: 'invoices', numPartitions: 1, replicationFactor: 3 }];
  const startedMs = watch.view.view().wallMs;
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, 'invoices', (partitions) => partitions.length === 1);
  await cluster.world.settle(watch.pollNow(), 10_000);
  const { topics: seen, wallMs } = watch.view.view();
  expect(seen.map(({ topic }) => topic).sort()).toEqual(['invoices', 'orders']);
  expect(wallMs - startedMs).toBeLessThan(10_000);
  const polls = page.polls;
  await cluster.world.runFor(10_000);
  expect(page.polls).toBe(polls);
  watch.stop();
});

test('the view keeps the members of a KIP-848 group during a coordinator change', async () => {
  const all = await startWatchedCluster(5);
  const { cluster, watch, client } = all;
  await commitFor(['new'], all);
  const before = await client.coordinatorOf('new');
  const joining = { groupId: 'new', memberId: 'member', memberEpoch: 0, rebalanceTimeoutMs: 60_000 };
  const subscribed = { ...joining, subscribedTopicNames: ['orders'], topicPartitions: [] };
  const { errorCode } = await cluster.sendWithRetry(before, consumerGroupHeartbeatApi, subscribed);
  expect(errorCode).toBe(0);
  await cluster.world.runFor(5000);
  const seen = () => watch.view.view().groups.map(({ coordinator, members }) => ({ coordinator, members }));
  const members = [expect.objectContaining({ memberId: 'member' })];
  expect(seen()).toEqual([{ coordinator: before, members }]);
  cluster.world.pause(before);
  for (let seconds = 0; seconds < 25; seconds++) {
    await cluster.world.runFor(1000);
    expect(seen()).toMatchObject([{ members }]);
  }
  expect(seen()).not.toMatchObject([{ coordinator: before }]);
  watch.stop();
});

test('a broker that was unregistered while down is queried again after restarting', async () => {
  const { cluster, watch, client } = await startWatchedCluster(8);
  cluster.world.kill(3);
  await cluster.world.runFor(8000);
  await cluster.sendWithRetry(1, unregisterBrokerApi, { brokerId: 3 });
  await cluster.world.runFor(5000);
  await cluster.start(3);
  await cluster.waitForPartitions(1, 'orders', (partitions) =>
    partitions.every(({ isrNodes }) => isrNodes.length === 3),
  );
  await cluster.world.runFor(10_000);
  expect(processesOf({ watch })).toEqual(['running', 'running', 'running']);
  const { groups } = await cluster.world.settle(client.send(3, listGroupsApi, {}), 10_000);
  expect(groups).toEqual([]);
  expect(watch.view.facts.external?.gaps).toEqual([]);
  watch.stop();
});

test('min.insync.replicas is not fetched until a topic is under-replicated', async () => {
  const { cluster, watch } = await startWatchedCluster(4);
  const minimaOf = () => new Set(watch.view.view().partitions.map(({ inSyncMin }) => inSyncMin));
  const set = { name: 'min.insync.replicas', configOperation: 0, value: '3' };
  const resources = [{ resourceType: configResourceType.topic, resourceName: 'orders', configs: [set] }];
  await cluster.sendWithRetry(1, incrementalAlterConfigsApi, { resources, validateOnly: false });
  await cluster.world.runFor(5000);
  expect(minimaOf()).toEqual(new Set([undefined]));
  cluster.world.kill(3);
  await cluster.world.runFor(8000);
  expect(minimaOf()).toEqual(new Set([3]));
  expect(watch.view.view().partitions.every(({ inSyncReplicas }) => inSyncReplicas.length === 2)).toBe(true);
  watch.stop();
});

test('reports an unreachable controller, and keeps the normal polling interval although controller requests are slow to fail', async () => {
  const { cluster, watch, page, client } = await startWatchedCluster(9);
  const { clock } = cluster.world.runtimeFor(200);
  const controllerSpy = vi.spyOn(client, 'sendViaBrokerToController').mockImplementation(async () => {
    await pause(clock, 6000);
    throw new ClusterError('CONTROLLER_UNREACHABLE', 'brokers are reachable, but no controller is responding');
  });
  await cluster.world.runFor(10_000);
  const before = page.polls;
  await cluster.world.runFor(30_000);
  expect(page.polls - before).toBeGreaterThanOrEqual(3);
  expect(watch.view.facts.external).toMatchObject({ everyMs: 2000, isControllerSilent: true });
  expect(watch.view.view().partitions).toHaveLength(6);
  controllerSpy.mockRestore();
  await cluster.world.runFor(10_000);
  expect(watch.view.facts.external).toMatchObject({ isControllerSilent: false, gaps: [] });
  watch.stop();
});

test('a slow first poll does not delay the next one', async () => {
  const { cluster, watch, page } = await startWatchedCluster(10, 2000);
  await cluster.world.runFor(8000);
  expect(page.polls).toBeGreaterThan(1);
  watch.stop();
});

test('while polls are recorded, one slow poll delays the next by at most 5 s', async () => {
  const { cluster, watch, client } = await startWatchedCluster(4);
  const { clock } = cluster.world.runtimeFor(200);
  const startsMs: number[] = [];
  watch.setRecorder({ intervalMs: 1000, record: ({ startedMs }) => startsMs.push(startedMs) });
  await cluster.world.runUntil(() => startsMs.length === 2);
  vi.spyOn(client, 'metadata').mockImplementationOnce(async (timeoutMs) => {
    await pause(clock, 4000);
    return client.metadata(timeoutMs);
  });
  await cluster.world.runUntil(() => startsMs.length === 5);
  const intervalsMs = startsMs.slice(1).map((atMs, index) => atMs - (startsMs[index] ?? 0));
  expect(intervalsMs.map((ms) => Math.round(ms / 1000))).toEqual([1, 1, 9, 1]);
  watch.stop();
});

test('polls every 2 s while a page is open, every 30 s otherwise, and immediately when a page opens', async () => {
  const { cluster, watch, page } = await startWatchedCluster(1);
  await cluster.world.runFor(20_000);
  expect(page.polls).toBeGreaterThanOrEqual(9);
  expect(page.polls).toBeLessThanOrEqual(11);
  page.isOpen = false;
  await cluster.world.runFor(5000);
  const before = page.polls;
  await cluster.world.runFor(60_000);
  expect(page.polls - before).toBe(2);
  await cluster.world.runFor(5000);
  page.isOpen = true;
  watch.reschedule();
  await cluster.world.runFor(500);
  expect(page.polls - before).toBe(3);
  watch.stop();
});

test('reports fencing when one broker dies, and keeps the last known topics when all brokers die', async () => {
  const { cluster, watch, page } = await startWatchedCluster(2);
  cluster.world.kill(3);
  await cluster.world.runFor(8000);
  const { view } = watch;
  expect(view.view().brokers.find(({ id }) => id === 3)).toMatchObject({ registration: 'fenced' });
  const kinds = new Set(view.recentEvents.map(({ entry }) => entry.kind));
  expect([...kinds].sort()).toEqual(
    expect.arrayContaining(['broker.fenced', 'partition.isrShrunk', 'partition.leaderElected']),
  );
  expect(view.view().partitions.filter(({ topic }) => topic === 'orders')).toHaveLength(6);
  cluster.world.kill(1);
  cluster.world.kill(2);
  await cluster.world.runFor(5000);
  expect(processesOf({ watch }).slice(0, 2)).toEqual(['unreachable', 'unreachable']);
  await cluster.world.runFor(55_000);
  expect(view.facts).toMatchObject({ state: 'degraded', problem: 'no broker in this cluster is responding' });
  expect(view.view().brokers.some(({ process }) => process === 'running')).toBe(false);
  expect(view.topicCount).toBe(1);
  const before = page.polls;
  await cluster.world.runFor(120_000);
  expect(page.polls - before).toBeLessThanOrEqual(3);
  watch.stop();
});

test('a report from a single poll shows a dead broker as unreachable, although Kafka still lists it', async () => {
  const { cluster, watch, page } = await startWatchedCluster(2);
  expect(reportClusterStatus(watch.view.view())).toEqual({ state: 'ready', coverage: 'complete', notes: [] });
  page.isOpen = false;
  await cluster.world.runFor(3000);
  cluster.world.kill(3);
  await cluster.world.runFor(8000);
  await cluster.world.settle(watch.pollNow(20_000), 30_000);
  await cluster.world.settle(watch.confirmBrokers(), 30_000);
  expect(processesOf({ watch })).toEqual(['running', 'running', 'unreachable']);
  const { state, notes } = reportClusterStatus(watch.view.view());
  expect([state, judgeCluster(watch.view.reading()).status, notes[0]]).toEqual([
    'degraded',
    'degraded',
    'broker 3 is not up',
  ]);
  watch.stop();
});

test('topics without ids do not share their last high watermarks', async () => {
  const { cluster, watch, client } = await startWatchedCluster(3);
  const metadata = await cluster.world.settle(client.metadata(5000), 10_000);
  const topics = metadata.topics.flatMap((topic) => {
    const partitions = topic.partitions.map((partition) => ({ ...partition, leaderId: -1 }));
    return [
      { ...topic, topicId: zeroUuid },
      { ...topic, topicId: zeroUuid, name: 'offline', partitions },
    ];
  });
  vi.spyOn(client, 'metadata').mockResolvedValue({ ...metadata, topics });
  await cluster.world.runFor(5000);
  expect([watch.lastHighWatermark('orders', 0), watch.lastHighWatermark('offline', 0)]).toEqual([0, null]);
  watch.stop();
});
