// Records member joins and changes of partition ownership as journal events, for the rebalance visualization. In
// consumer and streams groups, a member owns a partition until it reports having revoked it, or is removed from the
// group. A static member that leaves temporarily keeps its assignment. Each `__consumer_offsets` partition has one
// tracker, which keeps one entry per group member.

import type { Journal, JournalEntry } from '../../../core/journal.ts';
import type { MetadataImage } from '../../metadata/metadata-image.ts';
import { consumerProtocolSubscription } from '../../../wire/protocol/messages/embedded-messages.ts';
import { ProtocolError } from '../../../wire/protocol/protocol-error.ts';
import type { ClassicGroup } from './classic-group.ts';
import type { ClassicGroupMember } from './classic-group-member.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { GroupCoordinatorRecord } from '../../../wire/protocol/messages/group-coordinator-records.ts';
import { resolvePartitionTopicNames, parseAssignedPartitions } from './group-reports.ts';
import type { Group } from './group-registry.ts';
import { ShareGroup } from './share/share-group.ts';
import { StreamsGroup } from './streams/streams-group.ts';

type OwnershipChangeCause = Extract<JournalEntry, { kind: 'group.memberHolds' }>['told'];
type Partition = { readonly topic: string; readonly partition: number };
type Member = { readonly memberId: string; readonly clientId: string };
type ServerAssignedGroup = ConsumerGroup | ShareGroup | StreamsGroup;

/**
 * A placeholder for the partitions of a member that was loaded from the log. It equals no real partition list, so the
 * member's next partition list is always journaled, even if it is empty. Otherwise the journal would miss a member that
 * revokes all its partitions right after a coordinator failover.
 */
const unknownPartitions = 'unknown';

export class PartitionOwnershipTracker {
  readonly #journal: Journal;
  readonly #image: () => MetadataImage;
  /**
   * Each member's partitions as last written to the journal, in JSON, keyed by group id and then member id. Until
   * partitions are first journaled, the value is an empty string for a new member and `unknownPartitions` for a loaded
   * one.
   */
  readonly #lastJournaled = new Map<string, Map<string, string>>();
  /**
   * The static member of a consumer group that most recently rejoined under a new member id. It is kept here until the
   * record that adds the new id is applied.
   */
  #replacement: { readonly group: Group; readonly memberId: string; readonly replaces: string } | null = null;

  constructor(journal: Journal, image: () => MetadataImage) {
    this.#journal = journal;
    this.#image = image;
  }

  /** Registers the members of a newly loaded group, so that no `group.memberJoined` event is logged for them later. */
  onGroupLoaded(group: Group): void {
    for (const memberId of group.members.keys())
      this.#journaledMembersOf(group.groupId).set(memberId, unknownPartitions);
  }

  onMemberJoined(group: Group, { memberId, clientId }: Member, replaces: string | null = null): void {
    const known = this.#journaledMembersOf(group.groupId);
    if (known.has(memberId)) return;
    known.set(memberId, replaces === null ? '' : (known.get(replaces) ?? ''));
    if (replaces !== null) known.delete(replaces);
    const { groupId, type: protocol } = group;
    const entry = { kind: 'group.memberJoined', groupId, memberId, clientId, protocol, replaces } as const;
    group.lastEvent = this.#journal.record(entry, group.lastEvent);
  }

  onMemberRemoved(groupId: string, memberId: string): void {
    const known = this.#lastJournaled.get(groupId);
    known?.delete(memberId);
    if (known?.size === 0) this.#lastJournaled.delete(groupId);
  }

  // ── classic groups ──

  /**
   * Logs an event if a rejoining member's partitions have changed. With an eager assignor, the member owns no
   * partitions at this point. With a cooperative assignor, it still owns those that it kept.
   */
  onMemberRejoined(group: ClassicGroup, member: ClassicGroupMember): void {
    if (!group.hasConsumers) return;
    this.#journalOwnership(
      group,
      member,
      group.generationId,
      'rejoined',
      parseOwnedPartitions(member.protocols[0]?.metadata),
    );
  }

  onMemberAssigned(group: ClassicGroup, member: ClassicGroupMember): void {
    if (!group.hasConsumers) return;
    this.#journalOwnership(group, member, group.generationId, 'assigned', parseAssignedPartitions(member.assignment));
  }

  // ── consumer, share and streams groups ──

  /**
   * Records that a static member is about to get a new member id. The `group.memberJoined` event is logged later, when
   * the records for that change are applied, because the request can still be rejected.
   */
  expectReplacement(group: ConsumerGroup, memberId: string, replaces: string): void {
    this.#replacement = memberId === replaces ? null : { group, memberId, replaces };
  }

  /**
   * Logs an event if a `__consumer_offsets` record added a member or changed the partitions that a member owns. Call it
   * after applying the record to the group.
   */
  onRecordApplied(group: ServerAssignedGroup, record: GroupCoordinatorRecord): void {
    if (!('memberId' in record.key)) return;
    const { memberId } = record.key;
    const member = group.members.get(memberId);
    if (member === undefined) return this.onMemberRemoved(group.groupId, memberId);
    // Ignore the tombstones of a departing member. The code that removes a member logs the removal. If a static member
    // is replaced, a `group.memberJoined` event is logged below, when the record that adds its new id is applied.
    if (record.value === null) return;
    if (record.name.endsWith('MemberMetadata'))
      this.onMemberJoined(group, member, this.#takeReplacedId(group, memberId));
    if (!record.name.endsWith('CurrentMemberAssignment')) return;
    this.#journalOwnership(group, member, member.memberEpoch, 'reconciled', this.#ownedPartitions(group, memberId));
  }

  #takeReplacedId(group: Group, memberId: string): string | null {
    const replacement = this.#replacement;
    if (replacement?.group !== group || replacement.memberId !== memberId) return null;
    this.#replacement = null;
    return replacement.replaces;
  }

  #ownedPartitions(group: ServerAssignedGroup, memberId: string): readonly Partition[] {
    if (group instanceof StreamsGroup) {
      const member = group.members.get(memberId);
      if (member === undefined) return [];
      return [
        ...group.inputPartitionsOf(member.assigned.active, this.#image()),
        ...group.inputPartitionsOf(member.pendingRevocation.active, this.#image()),
      ];
    }
    if (group instanceof ShareGroup) {
      const member = group.members.get(memberId);
      return member === undefined ? [] : resolvePartitionTopicNames(member.assigned, this.#image());
    }
    const member = group.members.get(memberId);
    if (member === undefined) return [];
    // A partition that the member was instructed to revoke still counts as owned until the member confirms the
    // revocation.
    const pending = resolvePartitionTopicNames(member.pendingRevocation, this.#image());
    return [...resolvePartitionTopicNames(member.assigned, this.#image()), ...pending];
  }

  #journalOwnership(
    group: Group,
    member: Member,
    epoch: number,
    cause: OwnershipChangeCause,
    ownedPartitions: readonly Partition[],
  ): void {
    const { memberId, clientId } = member;
    const partitions = groupByTopic(ownedPartitions);
    const text = JSON.stringify(partitions);
    const known = this.#journaledMembersOf(group.groupId);
    const before = known.get(memberId);
    // Skip the event if the member's partitions are unchanged. An empty string in `before` means that the member is new
    // and has never owned a partition.
    if (before === text || (before === '' && ownedPartitions.length === 0)) return;
    known.set(memberId, text);
    const { groupId } = group;
    const entry = { kind: 'group.memberHolds', groupId, memberId, clientId, epoch, told: cause, partitions } as const;
    group.lastEvent = this.#journal.record(entry, group.lastEvent);
  }

  #journaledMembersOf(groupId: string): Map<string, string> {
    const known = this.#lastJournaled.get(groupId) ?? new Map<string, string>();
    this.#lastJournaled.set(groupId, known);
    return known;
  }
}

function groupByTopic(ownedPartitions: readonly Partition[]): { topic: string; partitions: number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of ownedPartitions) {
    const numbers = topics.get(topic) ?? [];
    topics.set(topic, numbers);
    numbers.push(partition);
  }
  return [...topics.keys()].sort().map((topic) => ({
    topic,
    partitions: (topics.get(topic) ?? []).sort((a, b) => a - b),
  }));
}

/** Parses the owned partitions from a version-prefixed subscription. Version 0 does not have that field. */
function parseOwnedPartitions(metadata: Buffer | undefined): Partition[] {
  if (metadata === undefined || metadata.length < 2) return [];
  const version = Math.min(Math.max(metadata.readInt16BE(0), 0), consumerProtocolSubscription.versions.max);
  try {
    const { ownedPartitions } = consumerProtocolSubscription.decodeFrom(metadata.subarray(2), version);
    return ownedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
  } catch (error) {
    // Clients may send any bytes as protocol metadata, so treat metadata that cannot be parsed as owning no partitions.
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}
