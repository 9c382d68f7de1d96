// Tests the group API handlers, including how they treat different request versions.

import { describe, expect, it, vi } from 'vitest';
import { createTestAccessControl } from '../access/access.test-kit.ts';
import type { AccessControl } from '../access/access.ts';
import { GroupHarness } from '../coordinators/coordinators.test-kit.ts';
import { bootstrapRecords } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { consumerGroupDescribeApi } from '../../wire/protocol/messages/consumer-group-describe.ts';
import { consumerGroupHeartbeatApi } from '../../wire/protocol/messages/consumer-group-heartbeat.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { joinGroupApi } from '../../wire/protocol/messages/join-group.ts';
import { leaveGroupApi } from '../../wire/protocol/messages/leave-group.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { offsetDeleteApi } from '../../wire/protocol/messages/offset-delete.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { syncGroupApi } from '../../wire/protocol/messages/sync-group.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { createGroupApiRoutes } from './group-routes.ts';

const ordersId = '9s2TR477Rue951-uql9d_g';
const offsetsId = 'w4rW4epcRP-l5PpXeeaNhA';
const unknownId = 'fZOYrdsgQeS0sd3Y312nGQ';

function withTopic(image: MetadataImage, name: string, topicId: string, leader: number): MetadataImage {
  const delta = new MetadataDelta(image);
  delta.replay({ name: 'TopicRecord', version: 0, value: { name, topicId } });
  const value = {
    partitionId: 0,
    topicId,
    replicas: [1],
    isr: [1],
    removingReplicas: [],
    addingReplicas: [],
    leader,
    leaderRecoveryState: 0,
    leaderEpoch: 1,
    partitionEpoch: 0,
    directories: [],
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  };
  delta.replay({ name: 'PartitionRecord', version: 1, value });
  return delta.apply({ lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 });
}

function withBroker(image: MetadataImage): MetadataImage {
  const delta = new MetadataDelta(image);
  const value = {
    brokerId: 1,
    isMigratingZkBroker: false,
    incarnationId: unknownId,
    brokerEpoch: 1,
    endPoints: [{ name: 'PLAINTEXT', host: 'localhost', port: 9092, securityProtocol: 0 }],
    features: [],
    rack: null,
    fenced: false,
    inControlledShutdown: false,
    logDirs: [],
    cordonedLogDirs: null,
  };
  delta.replay({ name: 'RegisterBrokerRecord', version: 3, value });
  for (const record of bootstrapRecords()) delta.replay(record);
  return delta.apply({ lastContainedOffset: 1, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 });
}

class Handlers {
  readonly harness: GroupHarness;
  readonly wanted: string[] = [];
  access: AccessControl | null = null;
  groupProtocols: readonly string[] = ['classic', 'consumer', 'streams'];
  image: MetadataImage = withTopic(withBroker(emptyMetadataImage), 'orders', ordersId, 1);

  constructor(harness: GroupHarness) {
    this.harness = harness;
  }

  /** Calls a handler, passing the request and the response through the codecs of the given version. */
  async send<Q, P>(api: Api<Q, P>, apiVersion: number, request: Encodable<Q>): Promise<P> {
    const routes = createGroupApiRoutes({
      access: this.access,
      clock: this.harness.clock,
      groups: this.harness.coordinator,
      sharePartition: () => 0,
      transactionPartition: () => 0,
      image: () => this.image,
      groupProtocols: this.groupProtocols,
      ensureInternalTopic: (name) => void this.wanted.push(name),
      streamsTopics: { request: () => new Map() },
    });
    const found = routes.find((route) => route.api.key === api.key);
    const decoded = api.request.decodeFrom(api.request.encodeToBuffer(apiVersion, request), apiVersion);
    const context: RequestContext = {
      apiKey: api.key,
      apiVersion,
      correlationId: 1,
      clientId: 'client',
      listener: 'client',
      listenerName: 'PLAINTEXT',
      connectionId: 'test',
      clientAddress: '127.0.0.1',
      principal: 'User:ANONYMOUS',
      clientSoftware: null,
      receivedMs: 0,
      requestFrame: Buffer.alloc(0),
    };
    const response = await this.harness.settle(Promise.resolve(found?.handler(context, decoded)));
    return api.response.decodeFrom(api.response.encodeToBuffer(apiVersion, response as Encodable<P>), apiVersion);
  }
}

async function create(): Promise<Handlers> {
  return new Handlers(await GroupHarness.create());
}

const commitOf = (committedOffset: number, partitionIndex = 0) => [
  { partitionIndex, committedOffset, committedMetadata: 'm' },
];

describe('FindCoordinator', () => {
  it('creates the offsets topic if it is missing, and returns the partition leader once it exists', async () => {
    const handlers = await create();
    const missing = await handlers.send(findCoordinatorApi, 2, { key: 'group' });
    expect(missing).toMatchObject({
      errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE,
      errorMessage: 'The coordinator is not available.',
      nodeId: -1,
      port: -1,
    });
    expect(handlers.wanted).toEqual(['__consumer_offsets']);
    handlers.image = withTopic(handlers.image, '__consumer_offsets', offsetsId, 1);
    const found = await handlers.send(findCoordinatorApi, 2, { key: 'group' });
    expect(found).toMatchObject({ errorCode: 0, errorMessage: 'NONE', nodeId: 1, host: 'localhost', port: 9092 });
    const several = await handlers.send(findCoordinatorApi, 6, { keyType: 0, coordinatorKeys: ['a', 'b'] });
    expect(several.coordinators).toMatchObject([
      { key: 'a', nodeId: 1, errorCode: 0, errorMessage: '' },
      { key: 'b', nodeId: 1, errorCode: 0 },
    ]);
  });

  it('creates the transaction state topic if it is missing, and rejects unsupported key types', async () => {
    const handlers = await create();
    const code = async (version: number, keyType: number): Promise<number | undefined> =>
      (await handlers.send(findCoordinatorApi, version, { keyType, coordinatorKeys: ['x'] })).coordinators[0]
        ?.errorCode;
    expect(await code(6, 1)).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect(await code(5, 2)).toBe(ErrorCode.INVALID_REQUEST);
    expect(await code(6, 9)).toBe(ErrorCode.INVALID_REQUEST);
    expect(handlers.wanted).toEqual(['__transaction_state']);
  });

  it('returns COORDINATOR_NOT_AVAILABLE if the partition has no leader', async () => {
    const handlers = await create();
    handlers.image = withTopic(handlers.image, '__consumer_offsets', offsetsId, -1);
    const { errorCode } = await handlers.send(findCoordinatorApi, 1, { key: 'group', keyType: 0 });
    expect(errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  });
});

describe('OffsetCommit and OffsetFetch', () => {
  it('OffsetFetch by topic id returns offsets committed by topic name or by topic id', async () => {
    const handlers = await create();
    const commitByName = await handlers.send(offsetCommitApi, 9, {
      groupId: 'group',
      topics: [
        { name: 'orders', partitions: [...commitOf(7), ...commitOf(1, 5)] },
        { name: 'nothing', partitions: commitOf(1) },
      ],
    });
    expect(commitByName.topics).toMatchObject([
      {
        name: 'orders',
        partitions: [
          { partitionIndex: 5, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION },
          { partitionIndex: 0, errorCode: ErrorCode.NONE },
        ],
      },
      { name: 'nothing', partitions: [{ errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION }] },
    ]);
    expect(handlers.harness.log.records()).toMatchObject([{ valueVersion: 4, value: { topicId: ordersId } }]);
    const partitionIndexes = [0];
    const byId = await handlers.send(offsetFetchApi, 10, {
      groups: [{ groupId: 'group', topics: [ordersId, unknownId].map((topicId) => ({ topicId, partitionIndexes })) }],
    });
    expect(byId.groups[0]?.topics).toMatchObject([
      { topicId: ordersId, partitions: [{ committedOffset: 7, metadata: 'm', errorCode: 0 }] },
      { topicId: unknownId, partitions: [{ committedOffset: -1, errorCode: ErrorCode.UNKNOWN_TOPIC_ID }] },
    ]);
    const committed = await handlers.send(offsetCommitApi, 10, {
      groupId: 'group',
      topics: [
        { topicId: ordersId, partitions: commitOf(8) },
        { topicId: unknownId, partitions: commitOf(8) },
      ],
    });
    expect(committed.topics.map(({ partitions }) => partitions[0]?.errorCode).sort()).toEqual([
      ErrorCode.NONE,
      ErrorCode.UNKNOWN_TOPIC_ID,
    ]);
    const all = await handlers.send(offsetFetchApi, 10, { groups: [{ groupId: 'group', topics: null }] });
    expect(all.groups[0]?.topics).toMatchObject([{ topicId: ordersId, partitions: [{ committedOffset: 8 }] }]);
  });

  it('OffsetFetch returns all or selected topics in both the single-group and the batched format', async () => {
    const handlers = await create();
    await handlers.send(offsetCommitApi, 2, {
      groupId: 'group',
      topics: [{ name: 'orders', partitions: commitOf(7) }],
    });
    for (const version of [2, 5, 7]) {
      const all = await handlers.send(offsetFetchApi, version, { groupId: 'group', topics: null });
      expect(all).toMatchObject({ errorCode: 0, topics: [{ name: 'orders', partitions: [{ committedOffset: 7 }] }] });
    }
    const topics = [{ name: 'nothing', partitionIndexes: [3] }];
    const singleGroupResponse = await handlers.send(offsetFetchApi, 1, { groupId: 'group', topics });
    expect(singleGroupResponse.topics).toMatchObject([
      { name: 'nothing', partitions: [{ partitionIndex: 3, committedOffset: -1, metadata: '', errorCode: 0 }] },
    ]);
    const several = await handlers.send(offsetFetchApi, 8, {
      groups: [
        { groupId: 'group', topics: null },
        { groupId: 'none', topics },
      ],
    });
    expect(several.groups).toMatchObject([
      { groupId: 'group', errorCode: 0, topics: [{ name: 'orders' }] },
      { groupId: 'none', errorCode: 0, topics: [{ partitions: [{ committedOffset: -1 }] }] },
    ]);
  });

  it('OffsetFetch returns coordinator errors per partition in version 1, and per group in later versions', async () => {
    const handlers = await create();
    handlers.harness.resign();
    const topics = [{ name: 'orders', partitionIndexes: [0] }];
    const errorCode = ErrorCode.NOT_COORDINATOR;
    const old = await handlers.send(offsetFetchApi, 1, { groupId: 'group', topics });
    expect(old).toMatchObject({ errorCode: 0, topics: [{ partitions: [{ errorCode }] }] });
    expect(await handlers.send(offsetFetchApi, 5, { groupId: 'group', topics })).toMatchObject({
      errorCode,
      topics: [],
    });
    const { groups } = await handlers.send(offsetFetchApi, 9, { groups: [{ groupId: 'group', topics }] });
    expect(groups).toMatchObject([{ groupId: 'group', errorCode, topics: [] }]);
  });

  it('OffsetDelete passes only existing partitions to the coordinator', async () => {
    const handlers = await create();
    await handlers.send(offsetCommitApi, 9, {
      groupId: 'group',
      topics: [{ name: 'orders', partitions: commitOf(7) }],
    });
    const partitions = [{ partitionIndex: 9 }, { partitionIndex: 0 }];
    const deleted = await handlers.send(offsetDeleteApi, 0, {
      groupId: 'group',
      topics: [{ name: 'orders', partitions }],
    });
    expect(deleted).toMatchObject({
      errorCode: 0,
      topics: [
        {
          partitions: [
            { partitionIndex: 9, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION },
            { partitionIndex: 0, errorCode: ErrorCode.NONE },
          ],
        },
      ],
    });
    expect(await handlers.harness.committedOffset()).toBe(-1);
  });
});

describe('JoinGroup, SyncGroup and LeaveGroup', () => {
  const protocols = [{ name: 'range', metadata: Buffer.from('?') }];
  const join = { groupId: 'group', sessionTimeoutMs: 10_000, protocolType: 'consumer', protocols };

  it('JoinGroup version 0 uses the session timeout as the rebalance timeout', async () => {
    const handlers = await create();
    const joined = await handlers.send(joinGroupApi, 0, join);
    expect(joined).toMatchObject({ errorCode: 0, generationId: 1, protocolName: 'range' });
    await handlers.send(syncGroupApi, 0, { groupId: 'group', memberId: joined.memberId, generationId: 1 });
    expect(handlers.harness.log.records().at(-1)).toMatchObject({
      value: { members: [{ rebalanceTimeout: 10_000, sessionTimeout: 10_000, clientHost: '/127.0.0.1' }] },
    });
    const left = await handlers.send(leaveGroupApi, 0, { groupId: 'group', memberId: joined.memberId });
    expect(left.errorCode).toBe(ErrorCode.NONE);
    const secondLeave = await handlers.send(leaveGroupApi, 2, { groupId: 'group', memberId: joined.memberId });
    expect(secondLeave.errorCode).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
    const unknown = await handlers.send(leaveGroupApi, 5, { groupId: 'none', members: [{ memberId: 'x' }] });
    expect(unknown).toMatchObject({ errorCode: 0, members: [{ errorCode: ErrorCode.UNKNOWN_MEMBER_ID }] });
  });

  it('a failed JoinGroup returns a null protocol name from version 7 on, and an empty string in earlier versions', async () => {
    const handlers = await create();
    const required = await handlers.send(joinGroupApi, 9, join);
    expect(required).toMatchObject({ errorCode: ErrorCode.MEMBER_ID_REQUIRED, protocolName: null, generationId: -1 });
    const unknown = await handlers.send(joinGroupApi, 9, { ...join, memberId: 'x' });
    expect(unknown).toMatchObject({ errorCode: ErrorCode.UNKNOWN_MEMBER_ID, protocolName: null });
    expect(await handlers.send(joinGroupApi, 6, { ...join, memberId: 'x' })).toMatchObject({ protocolName: '' });
  });

  it('SyncGroup requires the protocol type and name from version 5 on', async () => {
    const handlers = await create();
    const request = { groupId: 'group', memberId: 'x', generationId: 1 };
    expect((await handlers.send(syncGroupApi, 5, request)).errorCode).toBe(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    expect((await handlers.send(syncGroupApi, 4, request)).errorCode).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
});

describe('consumer groups (KIP-848)', () => {
  const joining = {
    groupId: 'group',
    memberId: 'member',
    memberEpoch: 0,
    rebalanceTimeoutMs: 60_000,
    subscribedTopicNames: ['orders'],
    topicPartitions: [],
  };

  it('ConsumerGroupHeartbeat and ConsumerGroupDescribe are rejected if only the classic protocol is enabled', async () => {
    const handlers = await create();
    handlers.groupProtocols = ['classic'];
    expect(await handlers.send(consumerGroupHeartbeatApi, 1, joining)).toMatchObject({
      errorCode: ErrorCode.UNSUPPORTED_VERSION,
    });
    expect(await handlers.send(consumerGroupDescribeApi, 1, { groupIds: ['group'] })).toMatchObject({
      groups: [{ errorCode: ErrorCode.UNSUPPORTED_VERSION }],
    });
  });

  it('OffsetFetch validates the member id even if the request lists no topics', async () => {
    const handlers = await create();
    expect(await handlers.send(consumerGroupHeartbeatApi, 1, joining)).toMatchObject({ errorCode: ErrorCode.NONE });
    const sendRequest = async (memberId: string) => {
      const { groups } = await handlers.send(offsetFetchApi, 9, {
        groups: [{ groupId: 'group', memberId, memberEpoch: 2, topics: [] }],
      });
      return groups[0]?.errorCode;
    };
    expect(await sendRequest('member')).toBe(ErrorCode.NONE);
    expect(await sendRequest('')).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });

  it('a consumer group rejects a JoinGroup with protocol type "connect" and returns no member id', async () => {
    const handlers = await create();
    await handlers.send(consumerGroupHeartbeatApi, 1, joining);
    const refused = await handlers.send(joinGroupApi, 9, {
      groupId: 'group',
      memberId: 'classic',
      sessionTimeoutMs: 10_000,
      protocolType: 'connect',
      protocols: [{ name: 'range', metadata: Buffer.alloc(0) }],
    });
    expect(refused).toMatchObject({ errorCode: ErrorCode.INCONSISTENT_GROUP_PROTOCOL, memberId: '' });
  });
});

it('JoinGroup passes the client’s DESCRIBE permissions to the coordinator, for regex subscriptions', async () => {
  const handlers = await create();
  handlers.access = await createTestAccessControl({ acls: ['ALLOW User:ANONYMOUS DESCRIBE on TOPIC orders'] });
  const joinGroup = vi.spyOn(handlers.harness.coordinator, 'joinGroup');
  await handlers.send(joinGroupApi, 9, { groupId: 'group' });
  const mayDescribe = joinGroup.mock.calls[0]?.[0].mayDescribe;
  expect(['orders', 'secret'].map((topic) => mayDescribe?.(topic))).toEqual([true, false]);
});
