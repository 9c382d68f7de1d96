// Tests KIP-848 consumer groups through the coordinator's public interface: membership, epochs, reconciliation, static
// members, fencing, regex subscriptions, migration, group configs, persistence and failover.

import { describe, expect, it, vi } from 'vitest';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { configResourceKey, ConfigResourceType } from '../../metadata/settings-image.ts';
import { consumerProtocolAssignment } from '../../../wire/protocol/messages/embedded-messages.ts';
import { type HeartbeatResult, GroupHarness, encodeSubscription, topicIdOf } from '../coordinators.test-kit.ts';

const orders = topicIdOf('orders');
/** Disables the assignment interval, so that tests do not have to wait for it. */
const noAssignmentDelay = { 'group.consumer.assignment.interval.ms': '0' };

async function harnessWithTopic(
  count: number,
  properties: Readonly<Record<string, string>> = {},
): Promise<GroupHarness> {
  const harness = await GroupHarness.create({ ...noAssignmentDelay, ...properties });
  harness.createTopics({ orders: count });
  return harness;
}

function assignedPartitionsOf({ assignment }: HeartbeatResult, topicId = orders): readonly number[] | null {
  if (assignment === null || assignment === undefined) return null;
  return assignment.topicPartitions?.find((topic) => topic.topicId === topicId)?.partitions ?? [];
}

function ownedTopicPartitions(partitions: readonly number[], topicId = orders) {
  return partitions.length === 0 ? [] : [{ topicId, partitions: [...partitions] }];
}

async function stateOf(harness: GroupHarness): Promise<string | undefined> {
  return (await harness.settle(harness.coordinator.describeConsumerGroup('group'))).groupState;
}

/** Creates a group in which `a` owns all four partitions and `b` has just joined. */
async function createTwoMemberGroup(): Promise<GroupHarness> {
  const harness = await harnessWithTopic(4);
  await harness.joinConsumerGroup('a');
  await harness.joinConsumerGroup('b');
  return harness;
}

it('a member gets newly added partitions on its next heartbeat after a failed log append', async () => {
  const harness = await harnessWithTopic(2);
  await harness.joinConsumerGroup('a');
  harness.createTopics({ orders: 5 });
  harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
  expect((await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).errorCode).toBe(
    ErrorCode.COORDINATOR_NOT_AVAILABLE,
  );
  harness.log.appendError = null;
  expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 }))).toEqual([
    0, 1, 2, 3, 4,
  ]);
});

describe('a joining member', () => {
  it('moves a new group to epoch 2 and immediately gets all partitions', async () => {
    const harness = await harnessWithTopic(4);
    const first = await harness.joinConsumerGroup('a');
    expect(first).toMatchObject({ memberId: 'a', memberEpoch: 2, heartbeatIntervalMs: 5000 });
    expect(assignedPartitionsOf(first)).toEqual([0, 1, 2, 3]);
    expect(harness.log.records().map(({ name }) => name)).toEqual([
      'ConsumerGroupMemberMetadata',
      'ConsumerGroupMetadata',
      'ConsumerGroupTargetAssignmentMember',
      'ConsumerGroupTargetAssignmentMetadata',
      'ConsumerGroupCurrentMemberAssignment',
    ]);
    expect(await stateOf(harness)).toBe('Stable');
    expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 }))).toBeNull();
    expect(harness.log.records()).toHaveLength(5);
  });

  it('gets its partitions only after the previous owner has revoked them', async () => {
    const harness = await createTwoMemberGroup();
    const waiting = await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3 });
    expect(waiting.memberEpoch).toBe(3);
    expect(assignedPartitionsOf(waiting)).toBeNull();
    const observed = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    expect(observed.memberEpoch).toBe(2);
    expect(assignedPartitionsOf(observed)).toEqual([0, 1]);
    expect(await stateOf(harness)).toBe('Reconciling');
    // ConsumerGroupDescribe still lists the partitions that are pending revocation.
    const { members } = await harness.settle(harness.coordinator.describeConsumerGroup('group'));
    expect(members?.map(({ assignment }) => assignment?.topicPartitions?.[0]?.partitions)).toEqual([
      [0, 1, 2, 3],
      undefined,
    ]);
    expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3 }))).toBeNull();
    const released = await harness.consumerHeartbeat({
      memberId: 'a',
      memberEpoch: 2,
      topicPartitions: ownedTopicPartitions([0, 1]),
    });
    expect(released.memberEpoch).toBe(3);
    expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3 }))).toEqual([2, 3]);
    expect(await stateOf(harness)).toBe('Stable');
    expect(harness.eventKinds().filter((kind) => kind === 'group.stable')).toHaveLength(2);
  });

  it('appears in the journal as a partition’s owner only after the previous owner has revoked the partition', async () => {
    const harness = await createTwoMemberGroup();
    await harness.consumerHeartbeat({
      memberId: 'a',
      memberEpoch: 2,
      topicPartitions: ownedTopicPartitions([0, 1, 2, 3]),
    });
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, topicPartitions: ownedTopicPartitions([0, 1]) });
    await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3, topicPartitions: [] });
    const observed = harness.events.flatMap((event) => {
      if (event.kind === 'group.memberJoined') return [`${event.memberId} joined`];
      if (event.kind === 'group.memberHolds') {
        return [`${event.memberId} holds ${event.partitions.flatMap(({ partitions }) => partitions).join(',')}`];
      }
      return event.kind === 'group.stable' ? [`stable at ${event.generation}`] : [];
    });
    expect(observed).toEqual([
      'a joined',
      'a holds 0,1,2,3',
      'stable at 2',
      'b joined',
      'a holds 0,1',
      'b holds 2,3',
      'stable at 3',
    ]);
  });

  it('gets no assignment until the assignment interval has passed since the previous target assignment', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.assignment.interval.ms': '1000' });
    await harness.joinConsumerGroup('a');
    expect((await harness.joinConsumerGroup('b')).memberEpoch).toBe(2);
    await harness.world.runFor(1100);
    expect((await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 2 })).memberEpoch).toBe(3);
  });
});

describe('heartbeat validation', () => {
  it.each([
    ['with an unknown id', { memberId: 'x', memberEpoch: 2 }, ErrorCode.UNKNOWN_MEMBER_ID],
    ['with a future epoch', { memberId: 'a', memberEpoch: 9 }, ErrorCode.FENCED_MEMBER_EPOCH],
    ['with a stale epoch', { memberId: 'a', memberEpoch: 1 }, ErrorCode.FENCED_MEMBER_EPOCH],
    ['without a member id', { memberEpoch: 2 }, ErrorCode.INVALID_REQUEST],
    [
      'with an unknown assignor',
      { memberId: 'a', memberEpoch: 2, serverAssignor: 'mine' },
      ErrorCode.UNSUPPORTED_ASSIGNOR,
    ],
  ])('rejects a member %s', async (_what, request, errorCode) => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a');
    expect((await harness.consumerHeartbeat(request)).errorCode).toBe(errorCode);
  });

  it('accepts the previous epoch if the member reports only partitions from its own assignment', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a');
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, subscribedTopicNames: ['orders', 'other'] });
    const late = { memberId: 'a', memberEpoch: 2 };
    expect(
      (await harness.consumerHeartbeat({ ...late, topicPartitions: ownedTopicPartitions([0, 1]) })).memberEpoch,
    ).toBe(3);
    expect((await harness.consumerHeartbeat(late)).errorCode).toBe(ErrorCode.FENCED_MEMBER_EPOCH);
  });

  it('rejects a new member when the group is full', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.max.size': '1' });
    await harness.joinConsumerGroup('a');
    expect((await harness.joinConsumerGroup('b')).errorCode).toBe(ErrorCode.GROUP_MAX_SIZE_REACHED);
  });
});

describe('a departing member', () => {
  it('releases its partitions to the other members', async () => {
    const harness = await createTwoMemberGroup();
    const left = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: -1 });
    expect(left).toMatchObject({ memberId: 'a', memberEpoch: -1 });
    expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3 }))).toEqual([
      0, 1, 2, 3,
    ]);
  });

  it('is fenced after the session timeout configured for its group', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.min.session.timeout.ms': '1000' });
    const resource = { type: ConfigResourceType.GROUP, name: 'group' };
    const values = new Map([['consumer.session.timeout.ms', '2000']]);
    const configs = new Map([[configResourceKey(resource.type, resource.name), { resource, values }]]);
    harness.image = { ...harness.image, configs };
    await harness.joinConsumerGroup('a');
    await harness.world.runFor(1900);
    expect((await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).memberEpoch).toBe(2);
    await harness.world.runFor(2100);
    expect((await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).errorCode).toBe(
      ErrorCode.UNKNOWN_MEMBER_ID,
    );
    expect(await stateOf(harness)).toBe('Empty');
  });

  it('is fenced if it does not revoke its partitions within the rebalance timeout', async () => {
    const harness = await createTwoMemberGroup();
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, rebalanceTimeoutMs: 3000 });
    for (let second = 0; second < 4; second++) {
      await harness.world.runFor(1000);
      await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    }
    expect((await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).errorCode).toBe(
      ErrorCode.UNKNOWN_MEMBER_ID,
    );
  });

  it('is removed once the log is writable again, if its session expired while appends were failing', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a');
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    await harness.world.runFor(46_000);
    expect(await stateOf(harness)).toBe('Stable');
    harness.log.appendError = null;
    await harness.world.runFor(1000);
    expect(await stateOf(harness)).toBe('Empty');
  });
});

describe('a static member', () => {
  it('keeps its assignment during a temporary leave and reclaims it with a new member id', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a', { instanceId: 'one' });
    expect((await harness.joinConsumerGroup('b', { instanceId: 'one' })).errorCode).toBe(
      ErrorCode.UNRELEASED_INSTANCE_ID,
    );
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: -2, instanceId: 'one' });
    const rejoined = await harness.joinConsumerGroup('b', { instanceId: 'one' });
    expect(rejoined.memberEpoch).toBe(2);
    expect(assignedPartitionsOf(rejoined)).toEqual([0, 1]);
    const late = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, instanceId: 'one' });
    expect(late.errorCode).toBe(ErrorCode.FENCED_INSTANCE_ID);
  });

  it('is journaled as the replacement of its old member id', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a', { instanceId: 'one' });
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: -2, instanceId: 'one' });
    await harness.joinConsumerGroup('b', { instanceId: 'one' });
    expect(harness.events.filter(({ kind }) => kind === 'group.memberJoined')).toMatchObject([
      { memberId: 'a', replaces: null },
      { memberId: 'b', replaces: 'a' },
    ]);
  });

  it('is removed if its session expires during a temporary leave', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a', { instanceId: 'one' });
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: -2, instanceId: 'one' });
    await harness.world.runFor(46_000);
    expect(await stateOf(harness)).toBe('Empty');
  });
});

describe('subscribed topics', () => {
  it('added partitions and deleted topics are detected at the next heartbeat', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('a');
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    harness.createTopics({ orders: 3 });
    const next = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    expect(next.memberEpoch).toBe(3);
    expect(assignedPartitionsOf(next)).toEqual([0, 1, 2]);
    harness.deleteTopic('orders');
    expect(await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 3 })).toMatchObject({
      assignment: { topicPartitions: [] },
    });
  });

  it('a regex matches existing topics and topics created later', async () => {
    const harness = await GroupHarness.create(noAssignmentDelay);
    harness.createTopics({ 'logs-eu': 1, 'logs-us': 1, orders: 1 });
    const first = await harness.joinConsumerGroup('a', { subscribedTopicRegex: 'logs-(eu|us|asia)' });
    expect(first.memberEpoch).toBe(1);
    await harness.world.runFor(1);
    const second = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 1 });
    expect(second.assignment?.topicPartitions?.map(({ topicId }) => topicId)).toEqual([
      topicIdOf('logs-eu'),
      topicIdOf('logs-us'),
    ]);
    harness.createTopics({ 'logs-asia': 1 });
    await harness.world.runFor(11_000);
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    await harness.world.runFor(1);
    expect(
      (await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).assignment?.topicPartitions,
    ).toHaveLength(3);
    const invalidRegexResult = await harness.joinConsumerGroup('b', { subscribedTopicRegex: 'logs-(' });
    expect(invalidRegexResult.errorCode).toBe(ErrorCode.INVALID_REGULAR_EXPRESSION);
    expect(invalidRegexResult.errorMessage).toBe(
      'SubscribedTopicRegex `logs-(` is not a valid regular expression: missing closing ).',
    );
  });

  it('a regex matches a topic that was created while the group had no coordinator', async () => {
    const harness = await GroupHarness.create(noAssignmentDelay);
    harness.createTopics({ 'logs-eu': 1 });
    await harness.joinConsumerGroup('a', { subscribedTopicRegex: 'logs-.*' });
    await harness.world.runFor(1);
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 1 });
    harness.resign();
    harness.createTopics({ 'logs-us': 1 });
    await harness.failOver();
    await harness.world.runFor(11_000);
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    await harness.world.runFor(1);
    const { assignment } = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    expect(assignment?.topicPartitions).toHaveLength(2);
  });

  it('a topic created during regex resolution is matched by the next resolution', async () => {
    const harness = await GroupHarness.create(noAssignmentDelay);
    harness.createTopics({ 'logs-eu': 1, 'logs-us': 1, 'logs-asia': 1 });
    // Make each clock reading advance by 15 ms, so that regex matching uses up its time slice and continues in later
    // event-loop iterations.
    const { clock } = harness;
    const monotonicMs = clock.monotonicMs.bind(clock);
    let lostMs = 0;
    const slow = vi.spyOn(clock, 'monotonicMs').mockImplementation(() => monotonicMs() + (lostMs += 15));
    await harness.joinConsumerGroup('a', { subscribedTopicRegex: 'logs-.*' });
    await harness.world.runFor(200);
    harness.createTopics({ 'logs-africa': 1 });
    await harness.world.runFor(2000);
    slow.mockRestore();
    expect(
      (await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 1 })).assignment?.topicPartitions,
    ).toHaveLength(3);
    await harness.world.runFor(11_000);
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    await harness.world.runFor(1);
    expect(
      (await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })).assignment?.topicPartitions,
    ).toHaveLength(4);
  });

  it('a regex does not match topics that the member may not describe', async () => {
    const harness = await GroupHarness.create(noAssignmentDelay);
    harness.mayDescribe = (topic) => topic !== 'logs-us';
    harness.createTopics({ 'logs-eu': 1, 'logs-us': 1 });
    await harness.joinConsumerGroup('a', { subscribedTopicRegex: 'logs-.*' });
    await harness.world.runFor(1);
    const found = await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 1 });
    expect(found.assignment?.topicPartitions?.map(({ topicId }) => topicId)).toEqual([topicIdOf('logs-eu')]);
  });
});

describe('offset commits', () => {
  it('succeed with an older member epoch if the member already owned the partition in that epoch', async () => {
    const harness = await harnessWithTopic(1);
    await harness.joinConsumerGroup('a');
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, subscribedTopicNames: ['orders', 'other'] });
    const commit = (generationIdOrMemberEpoch: number, apiVersion = 9): Promise<number> =>
      harness.settle(harness.commit(7, { memberId: 'a', generationIdOrMemberEpoch }, apiVersion));
    expect(await commit(3)).toBe(ErrorCode.NONE);
    expect(await commit(4)).toBe(ErrorCode.STALE_MEMBER_EPOCH);
    // The member has owned the partition since epoch 2.
    expect(await commit(2)).toBe(ErrorCode.NONE);
    expect(await commit(1)).toBe(ErrorCode.STALE_MEMBER_EPOCH);
    expect(await commit(3, 8)).toBe(ErrorCode.UNSUPPORTED_VERSION);
    expect(await harness.settle(harness.commit(7))).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });
});

describe('persistence', () => {
  it('a new coordinator restores members, epochs and partition ownership', async () => {
    const harness = await createTwoMemberGroup();
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 });
    const before = await harness.settle(harness.coordinator.describeConsumerGroup('group'));
    await harness.failOver();
    expect(await harness.settle(harness.coordinator.describeConsumerGroup('group'))).toEqual(before);
    const released = await harness.consumerHeartbeat({
      memberId: 'a',
      memberEpoch: 2,
      topicPartitions: ownedTopicPartitions([0, 1]),
    });
    expect(released.memberEpoch).toBe(3);
    expect(assignedPartitionsOf(await harness.consumerHeartbeat({ memberId: 'b', memberEpoch: 3 }))).toEqual([2, 3]);
  });

  it('a new coordinator does not journal the end of a rebalance that ended before the failover', async () => {
    const harness = await harnessWithTopic(4);
    await harness.joinConsumerGroup('a');
    await harness.failOver();
    const eventCount = harness.events.length;
    await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: 2, subscribedTopicNames: ['orders', 'payments'] });
    const stable = harness.events.slice(eventCount).filter(({ kind }) => kind === 'group.stable');
    expect(stable).toMatchObject([{ generation: 3 }]);
  });

  it('changes that could not be written are rolled back', async () => {
    const harness = await createTwoMemberGroup();
    const before = await harness.settle(harness.coordinator.describeConsumerGroup('group'));
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    expect((await harness.joinConsumerGroup('c')).errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    expect((await harness.consumerHeartbeat({ memberId: 'a', memberEpoch: -1 })).errorCode).toBe(
      ErrorCode.COORDINATOR_NOT_AVAILABLE,
    );
    harness.log.appendError = null;
    expect(await harness.settle(harness.coordinator.describeConsumerGroup('group'))).toEqual(before);
    expect(harness.log.records().at(-1)?.name).toBe('ConsumerGroupCurrentMemberAssignment');
  });
});

describe('protocol migration', () => {
  const assignment = (partitions: number[]): Buffer => {
    const assignedPartitions = [{ topic: 'orders', partitions }];
    return Buffer.concat([Buffer.alloc(2), consumerProtocolAssignment.encodeToBuffer(0, { assignedPartitions })]);
  };
  const protocols = [{ name: 'range', metadata: encodeSubscription('orders') }];

  async function createClassicGroup(): Promise<{ harness: GroupHarness; a: string; b: string }> {
    const harness = await harnessWithTopic(4);
    const { a, b, generationId } = await harness.stableGroup((index) => assignment([2 * index, 2 * index + 1]));
    expect(generationId).toBe(2);
    return { harness, a, b };
  }

  it('upgrades a classic group when a consumer-protocol member joins', async () => {
    const { harness, a } = await createClassicGroup();
    const joined = await harness.joinConsumerGroup('new');
    expect(joined.errorCode ?? 0).toBe(0);
    expect(harness.coordinator.listGroups({ statesFilter: [], typesFilter: ['consumer'] }).groups).toHaveLength(1);
    expect(await harness.settle(harness.heartbeat(a, 2))).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    const rejoined = await harness.settle(harness.join({ memberId: a, protocols }));
    expect(rejoined).toMatchObject({ memberId: a, protocolName: 'range', generationId: 3 });
    const synced = await harness.settle(harness.sync({ memberId: a, generationId: 3 }));
    expect(synced.errorCode ?? 0).toBe(0);
    expect((synced.assignment ?? Buffer.alloc(0)).length).toBeGreaterThan(6);
    expect(await harness.settle(harness.heartbeat(a, 3))).toBe(ErrorCode.NONE);
  });

  it('upgrades a classic group whose members are still waiting for their first generation', async () => {
    const harness = await harnessWithTopic(2, { 'group.initial.rebalance.delay.ms': '3000' });
    const { memberId, joined } = await harness.joinAsNew({ protocols });
    expect((await harness.joinConsumerGroup('new')).errorCode ?? 0).toBe(ErrorCode.NONE);
    expect((await harness.settle(joined)).errorCode).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    const { generationId = -1, errorCode } = await harness.settle(harness.join({ memberId, protocols }));
    expect(errorCode ?? 0).toBe(ErrorCode.NONE);
    expect((await harness.settle(harness.sync({ memberId, generationId }))).errorCode ?? 0).toBe(ErrorCode.NONE);
  });

  it('downgrades and rebalances the group when the last consumer-protocol member leaves', async () => {
    const { harness, a, b } = await createClassicGroup();
    await harness.joinConsumerGroup('new');
    await harness.consumerHeartbeat({ memberId: 'new', memberEpoch: -1 });
    expect(await harness.state()).toBe('PreparingRebalance');
    const both = [harness.join({ memberId: a, protocols }), harness.join({ memberId: b, protocols })];
    const [first] = await harness.settle(Promise.all(both));
    expect(first).toMatchObject({ errorCode: ErrorCode.NONE, generationId: 4 });
    await harness.failOver();
    expect(harness.coordinator.listGroups({ statesFilter: [], typesFilter: ['classic'] }).groups).toHaveLength(1);
  });

  it('downgrades and rebalances the group when LeaveGroup removes the last consumer-protocol member', async () => {
    const { harness, a, b } = await createClassicGroup();
    await harness.joinConsumerGroup('new');
    expect(await harness.leave('new')).toBe(ErrorCode.NONE);
    expect(await harness.state()).toBe('PreparingRebalance');
    const both = [harness.join({ memberId: a, protocols }), harness.join({ memberId: b, protocols })];
    const [first] = await harness.settle(Promise.all(both));
    expect(first).toMatchObject({ errorCode: ErrorCode.NONE, generationId: 4 });
  });

  it('in a group with both protocols, a classic member is not asked to rejoin until the next target assignment is computed', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.assignment.interval.ms': '1000' });
    await harness.joinConsumerGroup('new');
    const { memberId = '' } = await harness.settle(harness.join({ protocols }));
    const { generationId = -1 } = await harness.settle(harness.join({ memberId, protocols }));
    expect((await harness.settle(harness.sync({ memberId, generationId }))).errorCode ?? 0).toBe(ErrorCode.NONE);
    expect(await harness.settle(harness.heartbeat(memberId, generationId))).toBe(ErrorCode.NONE);
    await harness.world.runFor(1100);
    await harness.consumerHeartbeat({ memberId: 'new', memberEpoch: generationId });
    expect(await harness.settle(harness.heartbeat(memberId, generationId))).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
  });

  it('with the migration policy `upgrade`, a classic member takes over the partitions of a leaving consumer-protocol member', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.migration.policy': 'upgrade' });
    const { memberId = '' } = await harness.settle(harness.join({ protocols }));
    const rejoin = async () => {
      const { generationId = -1 } = await harness.settle(harness.join({ memberId, protocols }));
      const synced = await harness.settle(harness.sync({ memberId, generationId }));
      return { assigned: synced.assignment, beat: () => harness.settle(harness.heartbeat(memberId, generationId)) };
    };
    await harness.joinConsumerGroup('new');
    await rejoin();
    // The consumer-protocol member revokes one partition and keeps the other.
    await harness.consumerHeartbeat({ memberId: 'new', memberEpoch: 2 });
    await harness.consumerHeartbeat({ memberId: 'new', memberEpoch: 2, topicPartitions: ownedTopicPartitions([0]) });
    const shared = await rejoin();
    expect(shared.assigned).toEqual(assignment([1]));
    expect(await shared.beat()).toBe(ErrorCode.NONE);
    await harness.consumerHeartbeat({ memberId: 'new', memberEpoch: -1 });
    expect(await shared.beat()).toBe(ErrorCode.REBALANCE_IN_PROGRESS);
    const soleMember = await rejoin();
    expect(soleMember.assigned).toEqual(assignment([0, 1]));
    expect(await soleMember.beat()).toBe(ErrorCode.NONE);
  });

  it('LeaveGroup, as sent by admin tools, can remove consumer-protocol members', async () => {
    const harness = await harnessWithTopic(2);
    await harness.joinConsumerGroup('new');
    expect(await harness.leave('new')).toBe(ErrorCode.NONE);
    expect(await harness.leave('new')).toBe(ErrorCode.UNKNOWN_MEMBER_ID);
  });

  it('with the migration policy `disabled`, a member cannot join a non-empty group that uses the other protocol', async () => {
    const harness = await harnessWithTopic(2, { 'group.consumer.migration.policy': 'disabled' });
    await harness.stableGroup();
    const refused = await harness.joinConsumerGroup('new');
    expect(refused.errorCode).toBe(ErrorCode.GROUP_ID_NOT_FOUND);
    expect(refused.errorMessage).toContain('online upgrade is disabled');
    await harness.joinConsumerGroup('c', { groupId: 'other' });
    const classic = await harness.settle(harness.join({ groupId: 'other' }));
    expect(classic.errorCode).toBe(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
  });

  it('classic sessions still expire after the heartbeat that would upgrade the group is rejected', async () => {
    const { harness } = await createClassicGroup();
    const rejected = await harness.joinConsumerGroup('new', { subscribedTopicRegex: '(' });
    expect(rejected.errorCode).toBe(ErrorCode.INVALID_REGULAR_EXPRESSION);
    await harness.world.runFor(11_000);
    expect(await harness.state()).toBe('Empty');
  });

  it('an upgrade that cannot be written leaves the classic group unchanged', async () => {
    const { harness, a } = await createClassicGroup();
    harness.log.appendError = ErrorCode.NOT_ENOUGH_REPLICAS;
    expect((await harness.joinConsumerGroup('new')).errorCode).toBe(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    harness.log.appendError = null;
    expect(await harness.state()).toBe('Stable');
    expect(await harness.settle(harness.heartbeat(a, 2))).toBe(ErrorCode.NONE);
  });
});
