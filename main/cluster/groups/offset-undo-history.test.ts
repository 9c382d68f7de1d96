import { beforeEach, expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { DiskError, NetworkError } from '../../runtime/runtime.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteGroupsApi } from '../../wire/protocol/messages/delete-groups.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import type { CommittedOffset } from './committed-offsets.ts';
import { GroupAdmin } from './group-admin.ts';
import { GroupCoordinatorClient } from './group-coordinator.ts';
import type { OffsetChange } from './offset-changes.ts';

const groupId = 'billing';
let cluster: SimulatedCluster;
let client: ClusterClient;
let coordinator: GroupCoordinatorClient;
let stored: readonly OffsetChange[];
let isDiskFull = false;
let admin: ReturnType<GroupAdmin['handlers']>;
const settle = async <T>(work: T | Promise<T>): Promise<T> => cluster.world.settle(Promise.resolve(work), 60_000);

/** Creates a fresh client and admin, as after an app restart. Only the stored changes survive. */
function recreateAdmin(mayHideTopics = false): void {
  const runtime = cluster.world.runtimeFor(101);
  const bootstrap = cluster.ids.map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  client = new ClusterClient({ runtime, bootstrap, clientId: 'admin' });
  coordinator = new GroupCoordinatorClient(client, runtime.clock);
  const write = (changes: readonly OffsetChange[]): void => {
    if (isDiskFull) throw new DiskError('no-space', 'offsets.json', 'no space left');
    stored = changes;
  };
  admin = new GroupAdmin(
    client,
    runtime.clock,
    { read: () => stored, write },
    { mayHideTopics: () => mayHideTopics },
  ).handlers();
}

async function createTopic(name: string): Promise<void> {
  await cluster.sendWithRetry(1, createTopicsApi, {
    topics: [{ name, numPartitions: 3, replicationFactor: 3 }],
    timeoutMs: 5000,
  });
  for (const id of cluster.ids) await cluster.waitForPartitions(id, name, (all) => all.length === 3);
}

beforeEach(async () => {
  cluster = new SimulatedCluster(11);
  await cluster.startAll();
  await createTopic('orders');
  stored = [];
  isDiskFull = false;
  recreateAdmin();
  await settle(client.refresh(null));
  await commit(0, 40, 'a note');
  await commit(1, 50, '');
});

async function commit(partition: number, committedOffset: number, metadata = ''): Promise<void> {
  const offset: CommittedOffset = { topic: 'orders', partition, committedOffset, committedLeaderEpoch: 0, metadata };
  expect(await settle(coordinator.commit(groupId, [offset]))).toEqual([0]);
}

async function fetchCommitted(): Promise<readonly string[]> {
  const offsets = await settle(coordinator.fetchCommittedOffsets(groupId));
  return [...(offsets.get('orders')?.values() ?? [])]
    .toSorted((a, b) => a.partition - b.partition)
    .map((each) => `${each.partition}: ${each.committedOffset} ${each.committedLeaderEpoch} ${each.metadata}`);
}

const before = ['0: 40 0 a note', '1: 50 0 '];
const resetToEarliest = { groupId, target: { to: 'earliest' as const }, topic: 'orders', partitions: null };
const fetchLastChange = () => settle(admin['groups.lastOffsetChange']({ groupId }));

async function undo(): Promise<unknown> {
  const change = await fetchLastChange();
  return settle(admin['groups.undoOffsetChange']({ groupId, number: change?.number ?? -1 }));
}

test('an offset reset can be applied and undone even if the undo history cannot be saved to disk', async () => {
  isDiskFull = true;
  await settle(admin['groups.reset'](resetToEarliest));
  expect(await undo()).toEqual({ partitions: 3 });
  expect(await fetchCommitted()).toEqual(before);
});

test('undo restores offsets, metadata and leader epochs, and deletes offsets that the reset created', async () => {
  expect(await fetchLastChange()).toBeNull();
  await settle(admin['groups.reset'](resetToEarliest));
  expect(await fetchCommitted()).toEqual(['0: 0 -1 ', '1: 0 -1 ', '2: 0 -1 ']);
  recreateAdmin();
  expect(await fetchLastChange()).toMatchObject({ kind: 'reset', partitions: 3, problem: null });
  expect(await undo()).toEqual({ partitions: 3 });
  expect(await fetchCommitted()).toEqual(before);
  expect(await fetchLastChange()).toBeNull();
});

test('undo restores deleted offsets and the offsets of a deleted group', async () => {
  await settle(admin['groups.deleteOffsets']({ groupId, topic: 'orders' }));
  expect(await fetchCommitted()).toEqual([]);
  expect(await fetchLastChange()).toMatchObject({ kind: 'deletion', partitions: 2 });
  await undo();
  expect(await fetchCommitted()).toEqual(before);
  await settle(admin['groups.delete']({ groupId }));
  expect(await fetchCommitted()).toEqual([]);
  await undo();
  expect(await fetchCommitted()).toEqual(before);
});

test('a group deletion whose response is lost succeeds and can be undone', async () => {
  const send = client.send.bind(client);
  let deletionCount = 0;
  vi.spyOn(client, 'send').mockImplementation(async (nodeId, api, body, options) => {
    const response = await send(nodeId, api, body, options);
    if (api.key === deleteGroupsApi.key && ++deletionCount === 1)
      throw new NetworkError('unreachable', 'response lost');
    return response;
  });
  await settle(admin['groups.delete']({ groupId }));
  expect(deletionCount).toBe(2);
  await expect(settle(admin['groups.delete']({ groupId }))).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  await undo();
  expect(await fetchCommitted()).toEqual(before);
});

test('consecutive changes are undone in reverse order', async () => {
  await settle(admin['groups.reset'](resetToEarliest));
  await settle(admin['groups.deleteOffsets']({ groupId, topic: 'orders' }));
  await undo();
  expect(await fetchCommitted()).toEqual(['0: 0 -1 ', '1: 0 -1 ', '2: 0 -1 ']);
  await undo();
  expect(await fetchCommitted()).toEqual(before);
});

test('undo is rejected after the group has committed new offsets', async () => {
  await settle(admin['groups.reset'](resetToEarliest));
  await commit(1, 7);
  const problem =
    'The offsets of group billing have changed: the reset left orders-1 at offset 0, and now it is at offset 7.';
  expect(await fetchLastChange()).toMatchObject({ problem });
  await expect(undo()).rejects.toMatchObject({ code: 'GROUP_MOVED_ON', message: problem });
  expect(await fetchCommitted()).toEqual(['0: 0 -1 ', '1: 7 0 ', '2: 0 -1 ']);
  // An offset reset that can no longer be undone is hidden once it is more than an hour old.
  stored = stored.map((change) => ({ ...change, wallMs: change.wallMs - 3_700_000 }));
  recreateAdmin();
  expect(await fetchLastChange()).toBeNull();
});

test('undo is rejected while the group has members', async () => {
  await settle(admin['groups.reset'](resetToEarliest));
  await settle(
    coordinator.send(
      groupId,
      consumerGroupHeartbeatApi,
      {
        groupId,
        memberId: 'a',
        memberEpoch: 0,
        rebalanceTimeoutMs: 60_000,
        subscribedTopicNames: ['orders'],
        topicPartitions: [],
      },
      (response) => response,
    ),
  );
  const problem = 'Group billing has a member again: its old offsets can only be restored while it is empty.';
  expect(await fetchLastChange()).toMatchObject({ problem });
  await expect(undo()).rejects.toMatchObject({ code: 'NON_EMPTY_GROUP', message: problem });
});

test('undo is not offered for a topic that was deleted and recreated', async () => {
  await settle(admin['groups.deleteOffsets']({ groupId, topic: 'orders' }));
  await cluster.sendWithRetry(1, deleteTopicsApi, {
    topics: [{ name: 'orders' }],
    topicNames: ['orders'],
    timeoutMs: 5000,
  });
  await cluster.world.runFor(2000);
  await createTopic('orders');
  expect(await fetchLastChange()).toBeNull();
});

test('the undo of a deletion by a narrow login is reported as partial, even after a restart', async () => {
  recreateAdmin(true);
  await settle(admin['groups.delete']({ groupId }));
  recreateAdmin();
  expect(await undo()).toEqual({ partitions: 2, isPartial: true });
});

async function leaveGroups(count: number): Promise<string[]> {
  const groupIds = Array.from({ length: count }, (_, index) => `test-${index}`);
  const offset = { topic: 'orders', partition: 0, committedOffset: 1, committedLeaderEpoch: 0, metadata: '' };
  await settle(Promise.all(groupIds.map((id) => coordinator.commit(id, [offset]))));
  return groupIds;
}

test('deleting many groups takes one request per coordinator, reports each refusal, and can be undone', async () => {
  const groupIds = [...(await leaveGroups(30)), 'never-was', groupId];
  const [send, refresh] = [vi.spyOn(client, 'send'), vi.spyOn(client, 'refresh')];
  const { refused } = await settle(admin['groups.deleteMany']({ groupIds }));
  expect(refused).toMatchObject([{ groupId: 'never-was', code: 'GROUP_ID_NOT_FOUND' }]);
  expect(send.mock.calls.filter(([, api]) => api.key === deleteGroupsApi.key)).toHaveLength(cluster.ids.length);
  expect(refresh).toHaveBeenCalledOnce();
  expect([await fetchCommitted(), stored.length]).toEqual([[], 31]);
  await undo();
  expect(await fetchCommitted()).toEqual(before);
});

test('deleting more groups than the undo history holds leaves the earlier changes in it', async () => {
  await settle(admin['groups.reset'](resetToEarliest));
  expect(await settle(admin['groups.deleteMany']({ groupIds: await leaveGroups(120) }))).toEqual({ refused: [] });
  expect((await settle(coordinator.fetchCommittedOffsets('test-119'))).size).toBe(0);
  expect(await undo()).toEqual({ partitions: 3 });
});

test('if no coordinator responds, every group is reported and the later batches are not attempted', async () => {
  const groupIds = await leaveGroups(120);
  vi.spyOn(client, 'send').mockRejectedValue(new NetworkError('unreachable', 'the connection closed'));
  const { refused } = await settle(admin['groups.deleteMany']({ groupIds }));
  expect(refused.map((each) => each.groupId)).toEqual(groupIds);
  expect(refused.filter(({ message }) => message.includes('not attempted'))).toHaveLength(20);
});
