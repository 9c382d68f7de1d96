// Types for consumer lag measured as a duration and for lag history, and helpers that interpret a group's lag. The UI,
// the CLI and the MCP server share them.

import { formatCount, formatList, plural } from '../core/text/format.ts';
import type { GroupPartitionView, GroupStatus, GroupView, PollGap } from './views.ts';

export type PartitionLagTimes = {
  readonly topic: string;
  readonly partition: number;
  /** The first record at or after the group's position that is neither a transaction marker nor aborted. */
  readonly oldestUnread: { readonly offset: number; readonly timestamp: number } | null;
  /** The age of `oldestUnread`. It is 0 if no record is unread, and null if it is unknown. */
  readonly timeBehindMs: number | null;
  /**
   * The time until the oldest unread record is older than `retention.ms`, or 0 if it already is. `never` means that
   * there is no time limit or no unread record. Null means unknown.
   */
  readonly expiresInMs: number | 'never' | null;
  /**
   * True if `retention.bytes` may delete the unread records before `expiresInMs`. Always false if no record is unread
   * or `expiresInMs` is unknown.
   */
  readonly hasSizeLimit: boolean;
  /** Why `timeBehindMs` or `expiresInMs` could not be measured, or null if no measurement failed. */
  readonly problem: string | null;
};

export type GroupLagTimes = {
  /** The group's state and offsets at the time when its lag was measured. */
  readonly group: GroupView;
  /**
   * The age of the oldest unread record across the group's partitions. Partitions for which that age is unknown are
   * ignored. Null if it is unknown for all of them.
   */
  readonly timeBehindMs: number | null;
  /** True if `timeBehindMs` is unknown for some partition, which makes the group's value a lower bound. */
  readonly isPartial: boolean;
  /**
   * The time until the group's first unread record expires under `retention.ms`. Partitions for which this time is
   * unknown are ignored. `never` means that no partition has an unread record that can expire. Null means unknown.
   */
  readonly expiresInMs: number | 'never' | null;
  readonly partitions: readonly PartitionLagTimes[];
};

/** The maximum number of groups in one `groups.lagTimes` request. */
export const maxGroupsPerLagRequest = 100;

export const lagHistoryIntervalMs = 60_000;
export const lagHistorySpanMs = 24 * 3_600_000;

export type LagHistoryView = {
  /**
   * The peak lag of each minute, oldest first. Minutes in which the lag was not observed are omitted. If there are many
   * groups, adjacent minutes may be merged. Each of them then reports the highest of their peaks.
   */
  readonly points: readonly { readonly wallMs: number; readonly lag: number; readonly isLowerBound: boolean }[];
  /** Why the history could not be read or saved, or null. */
  readonly problem: string | null;
};

/**
 * An alert about a lagging consumer group that the user watches. `stalled` means that the group has consumers but an
 * offset no longer advances. `stopped` means that it has no consumers.
 */
export type GroupAlert = {
  readonly groupId: string;
  readonly status: Extract<GroupStatus, 'stalled' | 'stopped'>;
  readonly title: string;
  readonly body: string;
};

/** Returns the next offset that the group reads: its committed offset, or a share group's start offset. */
export function getGroupPosition(partition: GroupPartitionView): number | null {
  return partition.committedOffset ?? partition.startOffset ?? null;
}

/**
 * Whether the partition's lag is unknown, which also makes the group's total lag unknown. Returns false for an empty
 * partition without a committed offset, because it cannot have any lag.
 */
export function hasUnknownLag(partition: GroupPartitionView): boolean {
  if (partition.lag !== null) return false;
  const isEmpty = partition.logEndOffset !== null && partition.logEndOffset === (partition.logStartOffset ?? 0);
  return getGroupPosition(partition) !== null || !isEmpty || partition.isOld === true;
}

/** Whether the group may have more lag than its partitions add up to, also in partitions in which it never committed. */
export const isLagIncomplete = (group: Pick<GroupView, 'totalLag' | 'uncommittedPartitions'>): boolean =>
  group.totalLag === null || (group.uncommittedPartitions ?? 0) > 0;

/** Returns the total lag of the partitions whose lag is known, or null if there are none. */
export function sumKnownLag({ partitions }: Pick<GroupView, 'partitions'>): number | null {
  return partitions.reduce<number | null>((sum, { lag }) => (lag === null ? sum : (sum ?? 0) + lag), null);
}

/**
 * Returns the log end offset to show next to the group's position.
 *
 * The reported log end can lag behind the position, because the leader and the coordinator report separately. The
 * position is then returned as a lower bound. If the lag is unknown too, the returned offset is null.
 */
export function getDisplayedLogEnd(partition: GroupPartitionView): { offset: number | null; isLowerBound: boolean } {
  const { logEndOffset, lag, isBeyondEnd = false, isOld = false } = partition;
  const position = getGroupPosition(partition);
  const isOutdated = !isBeyondEnd && position !== null && logEndOffset !== null && position > logEndOffset;
  if (!isOutdated) return { offset: logEndOffset, isLowerBound: isOld && lag === null && logEndOffset !== null };
  return lag === null ? { offset: null, isLowerBound: false } : { offset: position, isLowerBound: true };
}

/**
 * Combines per-partition lag times into two figures for the group: the age of its oldest unread record, and the time
 * until an unread record first exceeds `retention.ms`.
 */
export function summarizeLagTimes(group: GroupView, partitions: readonly PartitionLagTimes[]): GroupLagTimes {
  const ages = partitions.map(({ timeBehindMs }) => timeBehindMs).filter((ms) => ms !== null);
  const expiries = partitions.map(({ expiresInMs }) => expiresInMs);
  const limits = expiries.filter((ms) => typeof ms === 'number');
  const mayHideTopics = group.areMembersHidden === true || group.judgment?.coverage === 'partial';
  const isUnlimited = !mayHideTopics && expiries.length > 0 && expiries.every((ms) => ms === 'never');
  return {
    group,
    timeBehindMs: ages.length === 0 ? null : ages.reduce((a, b) => Math.max(a, b)),
    isPartial: mayHideTopics || ages.length < partitions.length,
    expiresInMs: limits.length > 0 ? limits.reduce((a, b) => Math.min(a, b)) : isUnlimited ? 'never' : null,
    partitions,
  };
}

const namesMax = 3;

type GroupAssignment = Pick<GroupView, 'state' | 'partitions' | 'unassignedTopics'>;

/** Returns the topics that the group's members are known to subscribe to. */
export function listSubscribedTopics({ partitions, unassignedTopics }: GroupAssignment): ReadonlySet<string> {
  const topics = new Set(unassignedTopics);
  for (const { topic, memberId } of partitions) if (memberId !== null) topics.add(topic);
  return topics;
}

/** Whether the gap makes the group's offsets unknown or old. */
export function isGapOfGroup({ groups }: PollGap, group: Pick<GroupView, 'groupId' | 'coordinator'>): boolean {
  if (groups === undefined) return false;
  return 'groupId' in groups ? groups.groupId === group.groupId : groups.coordinator === group.coordinator;
}

/**
 * Returns the topics for which a group has offsets, although its members read only other topics. The list is empty
 * during a rebalance, when any partition can be unassigned.
 */
export function listAbandonedTopics({ state, partitions, unassignedTopics = [] }: GroupAssignment): readonly string[] {
  const assigned = new Set(partitions.filter(({ memberId }) => memberId !== null).map(({ topic }) => topic));
  if (state !== 'Stable' || assigned.size === 0) return [];
  return listGroupTopics({ partitions }).filter((topic) => !assigned.has(topic) && !unassignedTopics.includes(topic));
}

function describeAbandonedTopics(group: GroupAssignment): string | null {
  const topics = listAbandonedTopics(group);
  if (topics.length === 0) return null;
  const others = topics.length > namesMax ? [`${topics.length - namesMax} more`] : [];
  const names = formatList([...topics.slice(0, namesMax), ...others]);
  const lag = sumKnownLag({ partitions: group.partitions.filter(({ topic }) => topics.includes(topic)) });
  const effect = lag === null || lag === 0 ? 'still count toward its lag' : `add ${formatCount(lag)} to its lag`;
  return `No member reads ${names} any more, but the group's old offsets ${effect}.`;
}

/** Returns one warning for each reason why the group's reported lag is incomplete or misleading. */
export function listLagWarnings(
  group: GroupAssignment & Pick<GroupView, 'uncommittedPartitions' | 'judgment' | 'missedRecords'>,
): readonly string[] {
  // A consumer whose commits are refused still reads the topic.
  const abandoned = group.judgment?.cause === 'commits-refused' ? null : describeAbandonedTopics(group);
  return [...(abandoned === null ? [] : [abandoned]), ...listOffsetWarnings(group)];
}

/**
 * A member can still be handling records that it fetched before their deletion, as after Start clean. Its partition
 * therefore counts only if the group is known to have missed records.
 */
export function countDeletedUnread(
  { missedRecords }: Pick<GroupView, 'missedRecords'>,
  { deletedUnread = 0, memberId }: GroupPartitionView,
): number {
  return memberId === null || missedRecords !== undefined ? deletedUnread : 0;
}

/** Returns the warnings about offsets that are missing or outside the log. */
export function listOffsetWarnings(
  group: Pick<GroupView, 'partitions' | 'uncommittedPartitions' | 'judgment' | 'missedRecords'>,
): readonly string[] {
  const { uncommittedPartitions = 0, judgment } = group;
  // Kafka omits the offsets of hidden topics, so their absence is no fault. The reason for the status names them.
  const partitions = group.partitions.filter(({ topic }) => judgment?.hiddenTopics?.includes(topic) !== true);
  const warnings: string[] = [];
  const warn = (applies: (partition: GroupPartitionView) => boolean, sentence: (names: string) => string): void => {
    const names = partitions.filter(applies).map(({ topic, partition }) => `${topic}-${partition}`);
    const suffix = names.length > namesMax ? ` and ${names.length - namesMax} more` : '';
    if (names.length > 0) warnings.push(sentence(names.slice(0, namesMax).join(', ') + suffix));
  };
  const deleted = partitions.reduce((sum, each) => sum + countDeletedUnread(group, each), 0);
  const loss =
    deleted === 1
      ? '1 record was deleted before the group read it'
      : `${deleted.toLocaleString('en-US')} records were deleted before the group read them`;
  warn(
    ({ deletedUnread }) => deletedUnread !== undefined,
    // The lasting count, which `describeMissedRecords` words, includes these records.
    (names) =>
      group.missedRecords === undefined && deleted > 0
        ? `${loss} (${names}). The lag includes deleted records.`
        : `The lag of ${names} includes deleted records.`,
  );
  warn(
    ({ isBeyondEnd }) => isBeyondEnd === true,
    (names) => `The committed offset of ${names} is beyond the log end, so its lag is unknown.`,
  );
  const mayHaveUnread = (each: GroupPartitionView) =>
    hasUnknownLag(each) && each.firstFetchOffset !== each.logEndOffset;
  const quietCount = partitions.filter((each) => getGroupPosition(each) === null && !mayHaveUnread(each)).length;
  const quiet =
    quietCount === 0 ? '' : ` It also has none for ${plural(quietCount, 'partition')} in which no records are waiting.`;
  warn(
    (each) => getGroupPosition(each) === null && mayHaveUnread(each),
    (names) => `The lag is incomplete: the group has no offset for ${names}.${quiet}`,
  );
  warn(
    (each) => hasUnknownLag(each) && getGroupPosition(each) !== null && each.isBeyondEnd !== true,
    (names) => `The lag is incomplete: the cluster did not report current offsets for ${names}.`,
  );
  if (uncommittedPartitions > 0) {
    warnings.push(
      `The lag is incomplete: the group has no offset for ${uncommittedPartitions} of its topics' partitions.`,
    );
  }
  return warnings;
}

/** Returns the sorted names of the topics that a group subscribes to or has offsets for. */
export function listGroupTopics(group: Pick<GroupView, 'partitions' | 'unassignedTopics'>): string[] {
  return [...new Set([...group.partitions.map(({ topic }) => topic), ...(group.unassignedTopics ?? [])])].sort();
}
