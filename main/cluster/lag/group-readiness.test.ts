import { beforeEach, expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ShareDeliveryHistory } from '../../broker/simulated/simulated-share-member.test-kit.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { GroupCoordinatorClient } from '../groups/group-coordinator.ts';
import { checkGroup, type GroupGoal } from './group-readiness.ts';
import { addOffsetsToTxnApi } from '../../wire/protocol/messages/add-offsets-to-txn.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { txnOffsetCommitApi } from '../../wire/protocol/messages/txn-offset-commit.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';

const groupId = 'billing';
let cluster: SimulatedCluster;
let client: ClusterClient;
let coordinator: GroupCoordinatorClient;
let check: (goal?: Partial<GroupGoal>) => ReturnType<typeof checkGroup>;
const settle = <T>(work: Promise<T>): Promise<T> => cluster.world.settle(work, 60_000);
const findLag = async () => (await check({ members: 0, isCaughtUp: true })).missing;

beforeEach(async () => {
  cluster = new SimulatedCluster(11);
  await cluster.startAll();
  const topics = [{ name: 'orders', numPartitions: 3, replicationFactor: 3 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  for (const id of cluster.ids) await cluster.waitForPartitions(id, 'orders', (all) => all.length === 3);
  const runtime = cluster.world.runtimeFor(101);
  const bootstrap = cluster.ids.map((id) => ({ host: `node-${id}`, port: 19091 + id }));
  client = new ClusterClient({ runtime, bootstrap, clientId: 'admin' });
  coordinator = new GroupCoordinatorClient(client, runtime.clock);
  check = (goal) => settle(checkGroup(client, runtime.clock, { groupId, members: 1, isCaughtUp: false, ...goal }));
  await settle(client.refresh(null));
  await commit(0, 0);
});

async function commit(partition: number, committedOffset: number): Promise<void> {
  const offset = { topic: 'orders', partition, committedOffset, committedLeaderEpoch: -1, metadata: '' };
  expect(await settle(coordinator.commit(groupId, [offset]))).toEqual([0]);
}

async function produce(index: number): Promise<void> {
  const records = buildBatch({}, [{ key: null, value: Buffer.from('a'), timestamp: 1 }]);
  const body = { acks: -1, timeoutMs: 5000, topicData: [{ name: 'orders', partitionData: [{ index, records }] }] };
  await settle(client.send(client.leaderOf('orders', index), produceApi, body, { version: 9 }));
}

async function join(memberId: string, subscribedTopicNames: string[]): Promise<void> {
  const body = { groupId, memberId, memberEpoch: 0, rebalanceTimeoutMs: 60_000, subscribedTopicNames };
  await settle(coordinator.send(groupId, consumerGroupHeartbeatApi, { ...body, topicPartitions: [] }, (each) => each));
}

test('a group is ready when it has enough members and their rebalance has finished', async () => {
  expect((await check()).missing).toBe('it has 0 of 1 member');
  await join('a', ['orders']);
  expect(await check()).toMatchObject({ missing: null, uncommitted: ['orders-1', 'orders-2'] });
  expect((await check({ members: 2 })).missing).toBe('it has 1 of 2 members');
  await join('b', ['orders']);
  expect((await check({ members: 2 })).missing).toMatch(/^its state is (Assigning|Reconciling)$/);
});

test('a missing group or topic is neither ready nor caught up', async () => {
  await expect(check({ groupId: 'other' })).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  await join('a', ['order']);
  await expect(check()).rejects.toThrow('there is no topic order');
  await expect(findLag()).rejects.toThrow('there is no topic order');
});

test('a pattern that matches no topic is named', async () => {
  const body = { groupId, memberId: 'a', memberEpoch: 0, rebalanceTimeoutMs: 60_000, subscribedTopicRegex: '^ord' };
  await settle(coordinator.send(groupId, consumerGroupHeartbeatApi, { ...body, topicPartitions: [] }, (each) => each));
  expect(await findLag()).toContain('no topic has been assigned for the pattern ^ord,');
});

test('only partitions with records need a commit to be caught up', async () => {
  expect(await findLag()).toBeNull();
  await produce(1);
  expect(await findLag()).toBe('orders-1 ends at 1, and its committed offset is missing; the group is Empty');
  await commit(1, 1);
  expect(await findLag()).toBeNull();
  await produce(1);
  expect(await findLag()).toBe('orders-1 ends at 2, and its committed offset is 1; the group is Empty');
});

test('a commit beyond the log end is not caught up', async () => {
  await commit(0, 7);
  expect(await findLag()).toContain('orders-0 ends at 0, and its committed offset is 7 (');
});

test('a share group is caught up once it has acknowledged every record', async () => {
  const ledger = new ShareDeliveryHistory();
  const member = cluster.shareMember({ group: 'workers', topic: 'orders', ledger });
  const findShareLag = async () => (await check({ groupId: 'workers', members: 0, isCaughtUp: true })).missing;
  void member.run();
  await cluster.world.runFor(10_000);
  await produce(1);
  await cluster.world.runFor(60_000);
  expect([...ledger.accepted]).toHaveLength(1);
  expect(await findShareLag()).toBeNull();
  member.stop();
  await cluster.world.runFor(60_000);
  await produce(1);
  expect(await findShareLag()).toMatch(/^orders-1 ends at 2, and its start offset is /);
});

test('for a narrow login, a group without members is caught up only on the visible topics', async () => {
  const goal = { members: 0, isCaughtUp: true };
  expect(await check(goal)).toMatchObject({ missing: null, isPartial: false });
  const send = client.sendToAny.bind(client);
  // A broker denies a topic outside the login's ACLs, whether or not the topic exists.
  vi.spyOn(client, 'sendToAny').mockImplementation(async (...args) => {
    const response = await send(...args);
    if (args[0].key === metadataApi.key)
      for (const topic of (response as { topics: { errorCode: number }[] }).topics)
        if (topic.errorCode !== ErrorCode.NONE) topic.errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    return response;
  });
  expect(await check(goal)).toMatchObject({ missing: null, isPartial: true });
});

test('a group is not ready while an open transaction has pending offsets for it', async () => {
  const transactionalId = 'copier';
  const findCoordinator = async (): Promise<number> => {
    const body = { keyType: 1, coordinatorKeys: [transactionalId] };
    return (await settle(client.sendToAny(findCoordinatorApi, body))).coordinators[0]?.nodeId ?? -1;
  };
  await findCoordinator();
  await cluster.world.runFor(5000);
  const nodeId = await findCoordinator();
  const { producerId, producerEpoch } = await settle(
    client.send(nodeId, initProducerIdApi, { transactionalId, transactionTimeoutMs: 60_000 }),
  );
  const transaction = { transactionalId, producerId, producerEpoch, groupId };
  await settle(client.send(nodeId, addOffsetsToTxnApi, transaction));
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
  await settle(coordinator.send(groupId, txnOffsetCommitApi, { ...transaction, topics }, () => undefined));
  await join('a', ['orders']);
  expect((await check()).missing).toBe('an open transaction has pending offset commits for it');
});
