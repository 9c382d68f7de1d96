// Checks the lag figures of an external connection against a simulated broker.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { listLagWarnings, type GroupAlert } from '../../contract/lag-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { alterShareGroupOffsetsApi } from '../../wire/protocol/messages/alter-share-group-offsets.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { createAclsApi } from '../../wire/protocol/messages/create-acls.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { syncGroupApi } from '../../wire/protocol/messages/sync-group.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { explainGroupStatus } from '../../cluster/common/group-status-words.ts';
import { ExternalCluster } from './external-cluster.ts';

const hourMs = 3_600_000;
const historyPath = '/connection/highwater/lag-history.json';

/** Starts a broker with the topic `orders`. Partition N holds `counts[N]` records, written 1 ms apart an hour ago. */
async function startCluster(...counts: number[]) {
  const cluster = new SimulatedCluster(1, 1, {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    listeners: 'PLAINTEXT://node-1:19092,CONTROLLER://node-1:19192,LOGIN://node-1:9000',
    'advertised.listeners': 'PLAINTEXT://node-1:19092,LOGIN://node-1:9000',
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT',
    'sasl.enabled.mechanisms': 'PLAIN',
    'listener.name.login.plain.sasl.jaas.config':
      'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="secret";',
    'super.users': 'User:ANONYMOUS',
    'allow.everyone.if.no.acl.found': 'true',
    'default.replication.factor': '1',
    'min.insync.replicas': '1',
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
    'share.coordinator.state.topic.replication.factor': '1',
    'share.coordinator.state.topic.min.isr': '1',
    'share.coordinator.state.topic.num.partitions': '1',
  });
  await cluster.startAll();
  const { world } = cluster;
  const runtime = world.runtimeFor(200);
  runtime.disk.makeDirectory('/connection/highwater');
  const configs = [{ name: 'retention.ms', value: String(3 * hourMs) }];
  const topics = [{ name: 'orders', numPartitions: counts.length, replicationFactor: 1, configs }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.sendWithRetry(1, findCoordinatorApi, { keyType: 0, coordinatorKeys: ['any'] });
  await world.runFor(2000);
  const topic = { name: 'orders', topicId: (await cluster.metadata(1, 'orders')).topicId };
  const writtenMs = runtime.clock.wallMs() - hourMs;
  const partitionData = counts.map((length, index) => {
    const records = Array.from({ length }, (_, at) => ({
      key: null,
      value: null,
      timestamp: Math.floor(writtenMs) + at,
    }));
    return { index, records: buildBatch({}, records) };
  });
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData }] });
  const commit = async (groupId: string, committedOffset: number): Promise<void> => {
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: '' }];
    const response = await cluster.sendWithRetry(1, offsetCommitApi, { groupId, topics: [{ ...topic, partitions }] });
    expect(response.topics[0]?.partitions[0]?.errorCode).toBe(ErrorCode.NONE);
  };
  /** Joins the group, and returns a function that keeps sending the member's heartbeats for `forMs` milliseconds. */
  const join = async (groupId: string) => {
    const member = { groupId, memberId: 'member' };
    const first = {
      ...member,
      memberEpoch: 0,
      rebalanceTimeoutMs: 60_000,
      subscribedTopicNames: ['orders'],
      topicPartitions: [],
    };
    let { memberEpoch } = await cluster.sendWithRetry(1, consumerGroupHeartbeatApi, first);
    return async (forMs: number): Promise<void> => {
      for (let ms = 0; ms < forMs; ms += 5000) {
        await world.runFor(5000);
        ({ memberEpoch } = await cluster.sendWithRetry(1, consumerGroupHeartbeatApi, { ...member, memberEpoch }));
      }
    };
  };
  const connect = async (user?: 'alice') => {
    const external = await world.settle(
      ExternalCluster.open({
        runtime,
        secrets: { password: user ? 'secret' : null, privateKey: null },
        path: '/connection',
        keepsHistory: true,
        settings: {
          bootstrap: user ? 'node-1:9000' : 'node-1:19092',
          protocol: user ? 'SASL_PLAINTEXT' : 'PLAINTEXT',
          mechanism: 'PLAIN',
          user: user ?? '',
          authority: null,
          certificate: null,
          environment: 'production',
          readOnly: true,
        },
      }),
    );
    const { handlers, subscribe } = external.api();
    const groups = async () => (await handlers['cluster.snapshot']({})).view.groups;
    const group = async (id: string) =>
      assertDefined(
        (await groups()).find(({ groupId }) => groupId === id),
        id,
      );
    const times = async (id: string) =>
      (await world.settle(Promise.resolve(handlers['groups.lagTimes']({ groupIds: [id] }))))[0];
    return { external, handlers, subscribe, groups, group, times };
  };
  return { cluster, world, disk: runtime.disk, topic, commit, join, connect };
}

test('for a committed offset beyond the log end, the view shows the real log end offset and an unknown lag', async () => {
  const { commit, connect } = await startCluster(10);
  await commit('g-ahead', 5000);
  const group = await (await connect()).group('g-ahead');
  expect(group).toMatchObject({ totalLag: null, partitions: [{ logEndOffset: 10, lag: null, isBeyondEnd: true }] });
  expect(listLagWarnings(group)).toEqual([expect.stringContaining('orders-0 is beyond the log end')]);
});

test('the total lag is unknown if an assigned partition has no committed offset', async () => {
  const { commit, join, connect } = await startCluster(10, 500);
  await commit('g-two', 10);
  expect(await (await connect()).group('g-two')).toMatchObject({ status: null, uncommittedPartitions: 1 });
  await (
    await join('g-two')
  )(10_000);
  const group = await (await connect()).group('g-two');
  expect(group).toMatchObject({ totalLag: null, status: null, partitions: [{ lag: 0 }, { lag: null }] });
  expect(listLagWarnings(group)).toEqual(['The lag is incomplete: the group has no offset for orders-1.']);
});

test('records that were deleted before the group read them are reported, and the group is not shown as caught up', async () => {
  const { cluster, world, commit, connect } = await startCluster(1000);
  await commit('g-trunc', 100);
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 1000 }] }];
  await cluster.sendWithRetry(1, deleteRecordsApi, { topics, timeoutMs: 5000 });
  const connection = await connect();
  expect(await connection.times('g-trunc')).toMatchObject({ timeBehindMs: 0 });
  await world.runFor(65_000);
  const group = await connection.group('g-trunc');
  expect(group).toMatchObject({ status: 'stopped', partitions: [{ lag: 900, deletedUnread: 900 }] });
  expect(listLagWarnings(group)).toEqual([
    expect.stringContaining('900 records were deleted before the group read them'),
  ]);
});

test('a group that has jumped over deleted records reports them across connections, until they are dismissed', async () => {
  const { cluster, world, commit, connect } = await startCluster(1000);
  await commit('billing', 100);
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 600 }] }];
  await cluster.sendWithRetry(1, deleteRecordsApi, { topics, timeoutMs: 5000 });
  const first = await connect();
  await world.runFor(35_000);
  await commit('billing', 1000);
  await world.runFor(35_000);
  await first.external.stop();
  const { handlers, group } = await connect();
  await world.runFor(35_000);
  expect(await group('billing')).toMatchObject({ missedRecords: { count: 500 }, trouble: { kind: 'missedRecords' } });
  expect(await handlers['groups.dismissMissed']({ groupId: 'billing' })).toEqual({ count: 500 });
  expect(await group('billing')).toMatchObject({ status: 'caught-up', missedRecords: undefined, trouble: undefined });
});

test('groups on a hidden topic are not reported as missing, empty, without offsets or caught up', async () => {
  const { cluster, world, commit, join, connect } = await startCluster(10);
  for (const groupId of ['classic', 'modern', 'empty']) await commit(groupId, 10);
  await (
    await join('modern')
  )(5000);
  // These are version 0 of a subscription to `orders`, and of an assignment of its partition 0.
  const topics = `0000000000010006${Buffer.from('orders').toString('hex')}`;
  const protocols = [{ name: 'range', metadata: Buffer.from(`${topics}ffffffff`, 'hex') }];
  const assignment = Buffer.from(`${topics}0000000100000000ffffffff`, 'hex');
  const member = { groupId: 'classic', groupInstanceId: 'one', protocolType: 'consumer' };
  const { memberId, generationId } = await cluster.sendWithRetry(1, joinGroupApi, {
    ...member,
    memberId: '',
    sessionTimeoutMs: 60_000,
    rebalanceTimeoutMs: 1000,
    protocols,
  });
  await cluster.sendWithRetry(1, syncGroupApi, {
    ...member,
    memberId,
    generationId,
    protocolName: 'range',
    assignments: [{ memberId, assignment }],
  });
  // An ACL that allows everything to another user hides the topic from this one.
  const resource = { resourceType: 2, resourceName: 'orders', resourcePatternType: 3 };
  const creations = [{ ...resource, principal: 'User:other', host: '*', operation: 2, permissionType: 3 }];
  await cluster.sendWithRetry(1, createAclsApi, { creations });
  await world.runFor(1000);
  const { external, handlers, group } = await connect('alice');

  const detail = await world.settle(Promise.resolve(handlers['groups.describe']({ groupId: 'modern' })));
  expect(detail).toMatchObject({ groupId: 'modern', type: 'consumer', state: 'Stable', areMembersHidden: true });
  const reset = { groupId: 'modern', target: { to: 'earliest' }, topic: null, partitions: null } as const;
  const plan = await world.settle(Promise.resolve(handlers['groups.previewReset'](reset)));
  expect(plan.blocked).toContain('Stable (members: hidden from this login)');

  const classic = await group('classic');
  expect(classic).toMatchObject({ status: null, totalLag: null, partitions: [{ topic: 'orders' }] });
  expect(listLagWarnings(classic)).toEqual([]);
  expect(explainGroupStatus(classic)).toBe('The status is unknown, because this login cannot see orders.');

  const findMissing = async (groupId: string) =>
    (await world.settle(external.checkGroup({ groupId, members: 0, isCaughtUp: true }))).missing;
  expect(await findMissing('modern')).toContain('it uses a topic that this login cannot see');
  expect(await findMissing('classic')).toContain('this login cannot see topic orders');
  expect(await findMissing('empty')).toBe('it has neither partitions nor committed offsets that this login can see');
});

test('every one of 1,201 groups is listed with its lag', async () => {
  const { commit, connect } = await startCluster(50);
  for (let index = 0; index < 1201; index++) await commit(`group-${index}`, 5);
  const groups = await (await connect()).groups();
  expect(groups.filter(({ totalLag }) => totalLag === 45).length).toBe(1201);
});

test('a group’s lag in time is the age of the record at its committed offset, even in the middle of a batch', async () => {
  const { commit, connect } = await startCluster(10);
  await commit('billing', 4);
  const times = await (await connect()).times('billing');
  expect(times?.partitions).toMatchObject([{ oldestUnread: { offset: 4 }, problem: null }]);
  expect((times?.timeBehindMs ?? 0) / hourMs).toBeCloseTo(1);
  expect(Number(times?.expiresInMs) / hourMs).toBeCloseTo(2);
});

test('an old record expires no sooner than the newest record of its batch', async () => {
  const { cluster, world, topic, commit, connect } = await startCluster(1);
  const nowMs = Math.floor(world.runtimeFor(200).clock.wallMs());
  const records = [nowMs - 30 * hourMs, nowMs].map((timestamp) => ({ key: null, value: null, timestamp }));
  const partitionData = [{ index: 0, records: buildBatch({}, records) }];
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData }] });
  await commit('billing', 1);
  const times = await (await connect()).times('billing');
  expect(Number(times?.timeBehindMs) / hourMs).toBeCloseTo(30);
  expect(Number(times?.expiresInMs) / hourMs).toBeCloseTo(3);
});

test('after a topic is recreated, the lag in time no longer comes from a record of the deleted topic', async () => {
  const { cluster, world, topic, commit, connect } = await startCluster(10);
  await commit('billing', 0);
  const { times } = await connect();
  expect((await times('billing'))?.timeBehindMs).toBeGreaterThan(hourMs / 2);
  await cluster.sendWithRetry(1, deleteTopicsApi, { topics: [{ name: 'orders' }], timeoutMs: 5000 });
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await world.runFor(2000);
  topic.topicId = (await cluster.metadata(1, 'orders')).topicId;
  const timestamp = Math.floor(world.runtimeFor(200).clock.wallMs());
  const partitionData = [{ index: 0, records: buildBatch({}, [{ key: null, value: null, timestamp }]) }];
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData }] });
  await commit('billing', 0);
  await world.runFor(65_000);
  const recreated = await times('billing');
  expect(recreated?.group.totalLag).toBe(1);
  expect(recreated?.timeBehindMs).toBeLessThan(hourMs / 2);
});

test('a share group’s lag is reported both in records and in time', async () => {
  const { cluster, connect } = await startCluster(10);
  const topics = [{ topicName: 'orders', partitions: [{ partitionIndex: 0, startOffset: 3 }] }];
  await cluster.sendWithRetry(1, alterShareGroupOffsetsApi, { groupId: 'couriers', topics });
  const times = await (await connect()).times('couriers');
  expect(times?.group).toMatchObject({ totalLag: 7, partitions: [{ startOffset: 3, committedOffset: null }] });
  expect(times?.partitions).toMatchObject([{ oldestUnread: { offset: 3 } }]);
});

test('lag alerts for a group stay enabled after reconnecting, and a stall raises exactly one alert', async () => {
  const { commit, join, connect } = await startCluster(10);
  await commit('billing', 4);
  const first = await connect();
  await first.handlers['groups.watch']({ groupId: 'billing', isWatched: true });
  await first.external.stop();
  const heartbeatFor = await join('billing');
  await heartbeatFor(5000);
  const { subscribe, group } = await connect();
  const alerts: GroupAlert[] = [];
  subscribe('groups.alert', (alert) => alerts.push(alert));
  await heartbeatFor(130_000);
  expect(alerts).toMatchObject([{ groupId: 'billing', status: 'stalled' }]);
  expect(await group('billing')).toMatchObject({ status: 'stalled', isWatched: true });
});

test('a group that has never committed is reported as stalled only after new records arrive', async () => {
  const { cluster, topic, join, connect } = await startCluster(10);
  const heartbeatFor = await join('billing');
  await heartbeatFor(5000);
  const { handlers, subscribe, group } = await connect();
  await handlers['groups.watch']({ groupId: 'billing', isWatched: true });
  const alerts: GroupAlert[] = [];
  subscribe('groups.alert', (alert) => alerts.push(alert));
  await heartbeatFor(130_000);
  expect(await group('billing')).toMatchObject({ status: null });
  const partitionData = [{ index: 0, records: buildBatch({}, [{ key: null, value: null, timestamp: 0 }]) }];
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData: [{ ...topic, partitionData }] });
  await heartbeatFor(160_000);
  expect(alerts).toMatchObject([{ status: 'stalled', body: expect.stringContaining('The lag is unknown.') as string }]);
});

test('the lag history survives a restart, and a damaged history file is reported without blocking startup', async () => {
  const { world, disk, commit, connect } = await startCluster(10);
  await commit('billing', 4);
  await (await connect()).external.stop();
  await world.runFor(125_000);
  await commit('billing', 9);
  const second = await connect();
  const { points } = await second.handlers['groups.lagHistory']({ groupId: 'billing' });
  expect(points).toMatchObject([{ lag: 6 }, { lag: 1 }]);
  expect((points[1]?.wallMs ?? 0) - (points[0]?.wallMs ?? 0)).toBeGreaterThan(60_000);
  await second.external.stop();
  disk.writeFileAtomic(historyPath, disk.readFile(historyPath).subarray(0, 40));
  expect(await (await connect()).handlers['groups.lagHistory']({ groupId: 'billing' })).toMatchObject({
    points: [{ lag: 1 }],
    problem: expect.stringContaining('lag-history.json was damaged') as string,
  });
});
