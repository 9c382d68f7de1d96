// Explains a consumer group's status, and adds what changed between two snapshots of the group. Does no I/O.

import { listLagWarnings, getGroupPosition } from '../../../main/contract/lag-views.ts';
import type { GroupView } from '../../../main/contract/views.ts';
import { describeObservation, explainGroupStatus } from '../../../main/cluster/common/group-status-words.ts';

export type LagReport = {
  readonly group: string;
  readonly state: string;
  readonly totalLag: number | null;
  readonly why: readonly string[];
  readonly partitions: readonly {
    readonly partition: string;
    readonly lag: number | null;
    readonly committedOffset: number | null;
    readonly logEndOffset: number | null;
    readonly member: string | null;
    readonly writtenPerSecond: number | null;
    readonly committedPerSecond: number | null;
  }[];
};

/** The number of partitions whose rates are put into words if the status names none. */
const describedPartitionsMax = 3;
/** A partition with at least this share of the total lag is reported as a possible cause. */
const hotPartitionLagFraction = 0.6;
/** A smaller lag can be in one partition by chance. */
const hotPartitionLagMin = 10;

export function explainLag(before: GroupView | null, now: GroupView, elapsedMs: number): LagReport {
  const rate = (later: number | null, earlier: number | null | undefined): number | null =>
    later === null || earlier === null || earlier === undefined || elapsedMs <= 0
      ? null
      : Math.round(((later - earlier) / elapsedMs) * 10_000) / 10;
  const partitions = now.partitions.map((each) => {
    const earlier = before?.partitions.find(
      ({ topic, partition }) => topic === each.topic && partition === each.partition,
    );
    return {
      partition: `${each.topic}-${each.partition}`,
      lag: each.lag,
      committedOffset: each.committedOffset,
      logEndOffset: each.logEndOffset,
      member: each.memberId,
      writtenPerSecond: rate(each.logEndOffset, earlier?.logEndOffset),
      committedPerSecond: rate(getGroupPosition(each), earlier === undefined ? null : getGroupPosition(earlier)),
    };
  });
  const { groupId: group, state, totalLag } = now;
  const why = [...(now.diagnosis ? [now.diagnosis.sentence] : []), ...causesOf(now, partitions)];
  return { group, state, totalLag, why, partitions };
}

/** The status comes from the group's judge. Two polls are too few to decide it, so their rates are only reported. */
function causesOf(group: GroupView, partitions: LagReport['partitions']): readonly string[] {
  const { state, members, status, judgment } = group;
  const reason = explainGroupStatus(group) ?? 'The status is not known yet.';
  if (status === 'caught-up' || judgment?.cause === 'caught-up-where-visible' || judgment?.coverage === 'old')
    return [reason];
  if (judgment !== undefined && judgment.cause !== 'fetching' && describeObservation(judgment) !== null)
    return [reason];
  if (group.totalLag === null) return [reason, ...listLagWarnings(group)];
  const behind = partitions.filter(({ lag }) => (lag ?? 0) > 0);
  if (members.length === 0 && group.areMembersHidden !== true && behind.length > 0) {
    // Consumers that call assign(), as Flink and Spark do, can commit offsets without joining the group.
    const observation = partitions.some(({ committedPerSecond }) => (committedPerSecond ?? 0) > 0)
      ? 'The group has no members, but its offsets advance: a consumer assigns its partitions manually.'
      : 'The group has no members, and its offsets did not advance. Only a consumer without membership could still be reading.';
    const addsDetail = (status && status !== 'stopped') || judgment?.lastFetch !== undefined;
    return addsDetail ? [reason, observation] : [observation];
  }
  if (members.length > 0 && state !== 'Stable')
    return [reason, `The group is in state ${state}: its members are waiting for their assignments.`];
  const described = status
    ? behind.filter(({ partition }) => judgment?.subject?.partitions.includes(partition))
    : behind.toSorted((one, other) => (other.lag ?? 0) - (one.lag ?? 0)).slice(0, describedPartitionsMax);
  return [reason, ...described.map(describeRates), ...describeHotPartition(partitions, group.totalLag)];
}

function describeHotPartition(partitions: LagReport['partitions'], totalLag: number): readonly string[] {
  const hottest = partitions.find(({ lag }) => (lag ?? 0) >= totalLag * hotPartitionLagFraction);
  if (!hottest?.lag || hottest.lag < hotPartitionLagMin || hottest.member === null || partitions.length === 1)
    return [];
  return [
    `${hottest.partition} accounts for ${hottest.lag} of the total lag of ${totalLag}: check its keys and its member.`,
  ];
}

function describeRates({
  partition,
  lag,
  writtenPerSecond,
  committedPerSecond,
}: LagReport['partitions'][number]): string {
  const start = `${partition} has a lag of ${lag ?? 0}`;
  if (writtenPerSecond === null || committedPerSecond === null)
    return `${start}, and the first poll had no offsets for it.`;
  if (committedPerSecond > 0)
    return `${start}, with ${writtenPerSecond} records/s written and ${committedPerSecond} committed between the two polls.`;
  return `${start}, and its committed offset ${committedPerSecond < 0 ? 'moved backwards' : 'did not change'} between the two polls.`;
}
