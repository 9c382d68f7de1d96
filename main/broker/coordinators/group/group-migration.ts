// Online migration between group protocols (KIP-848). A classic group is upgraded to a consumer group when the first
// consumer-protocol member joins, and downgraded if the last such member leaves while classic members remain. In
// between, classic members are served by classic-in-consumer.ts. `group.consumer.migration.policy` can disable either
// direction.

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import {
  consumerProtocolAssignment,
  consumerProtocolSubscription,
} from '../../../wire/protocol/messages/embedded-messages.ts';
import { ProtocolError } from '../../../wire/protocol/protocol-error.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import { ClassicGroup, consumerProtocolType } from './classic-group.ts';
import { ClassicGroupMember } from './classic-group-member.ts';
import { ConsumerGroup } from './consumer-group.ts';
import {
  type ConsumerGroupMember,
  newConsumerGroupMember,
  sortedUniqueNames,
  type PartitionsByTopicId,
} from './consumer-group-member.ts';
import {
  currentAssignmentRecord,
  groupEpochRecord,
  memberMetadataRecord,
  targetAssignmentRecord,
  targetAssignmentEpochRecord,
} from './consumer-group-records.ts';
import type { GroupContext } from './group-context.ts';
import { type GroupCoordinatorResult, groupMetadataRecord, groupTombstone } from './group-records.ts';
import type { ClassicRebalancer } from './group-rebalance.ts';
import type { TopicMetadataHasher } from './group-subscription.ts';
import { computeGroupSubscription } from './group-subscription.ts';

/** Size of the version prefix of a serialized subscription or assignment. */
const versionBytes = 2;
const assignmentVersionMax = 3;
const rackIdVersionMin = 3;
const ownedPartitionsVersionMin = 1;

export type ClassicSubscription = {
  readonly topics: readonly string[];
  readonly rackId: string | null;
  readonly ownedPartitions: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
};

export class GroupMigration {
  readonly #context: GroupContext;
  readonly #rebalance: ClassicRebalancer;
  readonly #hashes: TopicMetadataHasher;

  constructor(context: GroupContext, rebalance: ClassicRebalancer, hashes: TopicMetadataHasher) {
    this.#context = context;
    this.#rebalance = rebalance;
    this.#hashes = hashes;
  }

  // ── upgrading a classic group to a consumer group ──

  /**
   * Builds the consumer group that replaces a classic group, with the records that delete one and create the other.
   * Throws if the group cannot be upgraded.
   */
  upgrade(classic: ClassicGroup): { readonly group: ConsumerGroup; readonly records: GroupCoordinatorRecord[] } {
    const { groupId } = classic;
    const { groupConsumerMigrationPolicy, groupConsumerMaxSize } = this.#context.config;
    const refuse = (reason: string): CoordinatorError =>
      new CoordinatorError(
        ErrorCode.GROUP_ID_NOT_FOUND,
        `Cannot upgrade classic group ${groupId} to consumer group because ${reason}.`,
      );
    if (!groupConsumerMigrationPolicy.upgrades) throw refuse('online upgrade is disabled');
    if (!classic.hasConsumers) throw refuse('the group does not use the consumer embedded protocol');
    if (classic.memberCount > groupConsumerMaxSize) {
      throw refuse('the group size exceeds the consumer group maximum size');
    }
    const members = [...classic.members.values()].map((member) => this.#upgradedMember(classic, member, refuse));
    this.#failPendingRequests(classic);
    const group = new ConsumerGroup(groupId);
    group.lastEvent = classic.lastEvent;
    const image = this.#context.image();
    const hash = this.#hashes.of(computeGroupSubscription(members, new Map()).topicNames, image);
    group.setEpoch(classic.generationId, hash);
    group.setAssignmentEpoch(classic.generationId, 0);
    for (const member of members) {
      group.setTarget(member.memberId, targetOf(member));
      group.setMember(member.memberId, member);
    }
    const records = [
      groupTombstone(groupId),
      ...members.map((member) => memberMetadataRecord(groupId, member)),
      groupEpochRecord(groupId, group.epoch, hash),
      ...members.map((member) => targetAssignmentRecord(groupId, member.memberId, targetOf(member))),
      targetAssignmentEpochRecord(groupId, group.assignmentEpoch, group.assignmentTimestampMs),
      ...members.map((member) => currentAssignmentRecord(groupId, member)),
    ];
    return { group, records };
  }

  #upgradedMember(
    classic: ClassicGroup,
    member: ClassicGroupMember,
    refuse: (reason: string) => CoordinatorError,
  ): ConsumerGroupMember {
    // Fall back to the member's first protocol if it has no metadata for the group's protocol. For example, no protocol
    // is selected before the first generation.
    const metadata = member.metadata(classic.protocolName ?? '') ?? member.protocols[0]?.metadata ?? null;
    const assignment = readAssignment(member.assignment);
    const subscription = metadata === null ? null : parseClassicSubscription(metadata);
    if (subscription === null || assignment === null) throw refuse('the embedded consumer protocol is malformed');
    if (assignment.userData !== null && assignment.userData.length > 0) {
      throw refuse(
        'an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor before re-attempting the upgrade',
      );
    }
    const epoch = classic.generationId;
    const assigned = new Map<string, Map<number, number>>();
    for (const { topic, partitions } of assignment.assignedPartitions) {
      const id = this.#context.image().topics.byName.get(topic)?.id;
      if (id !== undefined) assigned.set(id, new Map(partitions.map((partition) => [partition, epoch])));
    }
    return {
      ...newConsumerGroupMember(member.memberId),
      instanceId: member.groupInstanceId,
      rackId: subscription.rackId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: sortedUniqueNames(subscription.topics),
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      classic: {
        sessionTimeoutMs: member.sessionTimeoutMs,
        supportedProtocols: member.protocols.map(({ name, metadata: bytes }) => ({ name, metadata: bytes })),
      },
      memberEpoch: epoch,
      previousMemberEpoch: epoch,
      assigned,
    };
  }

  /**
   * Fails pending JoinGroup and SyncGroup requests with REBALANCE_IN_PROGRESS, so that the members rejoin the new
   * consumer group.
   */
  #failPendingRequests(classic: ClassicGroup): void {
    const errorCode = ErrorCode.REBALANCE_IN_PROGRESS;
    for (const member of [...classic.members.values()]) {
      classic.respondToJoin(member, { memberId: member.memberId, errorCode });
      classic.respondToSync(member, { errorCode });
    }
  }

  // ── downgrading a consumer group to a classic group ──

  mayDowngrade(group: ConsumerGroup, leaving: readonly ConsumerGroupMember[]): boolean {
    const { groupConsumerMigrationPolicy, groupMaxSize } = this.#context.config;
    const remaining = group.memberCount - leaving.length;
    return (
      leaving.every(({ classic }) => classic === null) &&
      group.classicMemberCount === remaining &&
      remaining > 0 &&
      groupConsumerMigrationPolicy.downgrades &&
      remaining <= groupMaxSize
    );
  }

  /** Whether the group can be downgraded when a classic-protocol member replaces the given static member. */
  mayDowngradeOnReplace(group: ConsumerGroup, replaced: ConsumerGroupMember): boolean {
    const { groupConsumerMigrationPolicy, groupMaxSize } = this.#context.config;
    return (
      replaced.classic === null &&
      group.classicMemberCount === group.memberCount - 1 &&
      groupConsumerMigrationPolicy.downgrades &&
      group.memberCount <= groupMaxSize
    );
  }

  /** Converts the group to a classic group that excludes the `leaving` members, and starts a classic rebalance. */
  downgrade(group: ConsumerGroup, leaving: readonly ConsumerGroupMember[]): GroupCoordinatorResult<null> {
    const { groupId } = group;
    const leavingIds = new Set(leaving.map(({ memberId }) => memberId));
    const members = [...group.members.values()].filter(({ memberId }) => !leavingIds.has(memberId));
    const classic = this.#classicGroup(group, members);
    const reason = `Downgrade group ${groupId} from consumer to classic for member leaving.`;
    const decision = this.#replace(group, classic, group.tombstones());
    const { records } = this.#rebalance.prepare(classic, reason);
    return { ...decision, records: [...decision.records, ...records] };
  }

  /** Downgrades the group after a static classic-protocol member has replaced the last consumer-protocol member. */
  downgradeOnReplace(
    group: ConsumerGroup,
    replaced: ConsumerGroupMember,
    joining: ConsumerGroupMember,
    hasSubscriptionChanged: boolean,
    before: readonly GroupCoordinatorRecord[],
  ): GroupCoordinatorResult<null> & { readonly classic: ClassicGroup } {
    const members = [...group.members.values()].filter(({ memberId }) => memberId !== replaced.memberId);
    const classic = this.#classicGroup(group, [...members, joining]);
    // Build the tombstones that delete the consumer group. Change the member id in them from `replaced.memberId` to
    // `joining.memberId`, because the member is replaced before the tombstones are applied.
    const tombstones = group
      .tombstones()
      .map((record) =>
        'memberId' in record.key && record.key.memberId === replaced.memberId
          ? ({ ...record, key: { ...record.key, memberId: joining.memberId } } as GroupCoordinatorRecord)
          : record,
      );
    const decision = this.#replace(group, classic, [...before, ...tombstones]);
    if (!hasSubscriptionChanged) return { ...decision, classic };
    const reason = `Downgrade group ${group.groupId} from consumer to classic for static member replacement with different subscription.`;
    const { records } = this.#rebalance.prepare(classic, reason);
    return { ...decision, records: [...decision.records, ...records], classic };
  }

  #replace(
    group: ConsumerGroup,
    classic: ClassicGroup,
    tombstones: readonly GroupCoordinatorRecord[],
  ): GroupCoordinatorResult<null> {
    const { groups, nextOffset, changed } = this.#context;
    const assignments = new Map([...classic.members.values()].map((member) => [member.memberId, member.assignment]));
    const record = groupMetadataRecord(classic, assignments);
    groups.put(classic, nextOffset());
    for (const member of classic.members.values()) this.#rebalance.scheduleSessionTimeout(classic, member);
    changed(group.groupId);
    // Do not replay these records: `groups.put` above has already replaced the in-memory group with the classic one. If
    // the write fails, the consumer group is restored.
    return { records: [...tombstones, record], response: null, isReplayed: false };
  }

  #classicGroup(group: ConsumerGroup, members: readonly ConsumerGroupMember[]): ClassicGroup {
    const classic = new ClassicGroup(group.groupId, this.#context.clock.wallMs());
    classic.lastEvent = group.lastEvent;
    for (const member of members) {
      if (member.classic === null) continue;
      classic.add(
        new ClassicGroupMember({
          memberId: member.memberId,
          groupInstanceId: member.instanceId,
          clientId: member.clientId,
          clientHost: member.clientHost,
          rebalanceTimeoutMs: member.rebalanceTimeoutMs,
          sessionTimeoutMs: member.classic.sessionTimeoutMs,
          protocolType: consumerProtocolType,
          protocols: member.classic.supportedProtocols,
        }),
      );
    }
    classic.state = 'Stable';
    classic.previousState = 'Stable';
    classic.generationId = group.epoch;
    classic.protocolType = consumerProtocolType;
    classic.protocolName = classic.selectProtocol();
    classic.subscribedTopics = classic.computeSubscribedTopics();
    for (const member of members) {
      const known = classic.member(member.memberId);
      const version = readEmbeddedProtocolVersion(known.metadata(classic.protocolName));
      known.assignment = this.writeAssignment(group.targetFor(member), version);
    }
    return classic;
  }

  /** Serializes an assignment in the embedded consumer protocol, including the version prefix. */
  writeAssignment(target: Iterable<readonly [string, Iterable<number>]>, version: number): Buffer {
    const { byId } = this.#context.image().topics;
    const assignedPartitions: { topic: string; partitions: number[] }[] = [];
    for (const [topicId, partitions] of target) {
      const topic = byId.get(topicId)?.name;
      if (topic !== undefined) assignedPartitions.push({ topic, partitions: [...partitions].sort((a, b) => a - b) });
    }
    const supported = Math.max(0, Math.min(version, assignmentVersionMax));
    const head = Buffer.alloc(versionBytes);
    head.writeInt16BE(supported);
    const body = consumerProtocolAssignment.encodeToBuffer(supported, { assignedPartitions, userData: null });
    return Buffer.concat([head, body]);
  }
}

export function readEmbeddedProtocolVersion(metadata: Buffer | null): number {
  return metadata === null || metadata.length < versionBytes ? 0 : metadata.readInt16BE(0);
}

function targetOf({ assigned }: ConsumerGroupMember): PartitionsByTopicId {
  return new Map([...assigned].map(([topicId, partitions]) => [topicId, new Set(partitions.keys())]));
}

/** Parses an embedded consumer protocol subscription. Returns null if it is malformed. */
export function parseClassicSubscription(metadata: Buffer): ClassicSubscription | null {
  try {
    const version = Math.min(readEmbeddedProtocolVersion(metadata), assignmentVersionMax);
    const read = consumerProtocolSubscription.decodeFrom(metadata.subarray(versionBytes), version);
    return {
      topics: read.topics,
      rackId: version >= rackIdVersionMin && read.rackId !== '' ? read.rackId : null,
      ownedPartitions: version >= ownedPartitionsVersionMin ? read.ownedPartitions : [],
    };
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

function readAssignment(assignment: Buffer) {
  // An empty buffer means that the member has no assignment, for example because it has not received one yet.
  if (assignment.length === 0) return { assignedPartitions: [], userData: null };
  try {
    const version = Math.min(readEmbeddedProtocolVersion(assignment), assignmentVersionMax);
    return consumerProtocolAssignment.decodeFrom(assignment.subarray(versionBytes), version);
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}
