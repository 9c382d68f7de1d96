// Explains why a consumer group lags, by comparing two snapshots of the group. Does no I/O.

import { listLagWarnings, getGroupPosition } from '../../../main/contract/lag-views.ts';
import type { GroupView } from '../../../main/contract/views.ts';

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

/**
 * In a stable group with more than one partition, a partition with at least this fraction of the total lag is reported
 * as a possible cause.
 */
const hotPartitionLagFraction = 0.6;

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
  const why = [...(now.diagnosis ? [now.diagnosis.sentence] : []), ...causesOf(now, partitions, before !== null)];
  return { group, state, totalLag, why, partitions };
}

function causesOf(group: GroupView, partitions: LagReport['partitions'], isInBothPolls: boolean): readonly string[] {
  const { state, members, totalLag } = group;
  if (totalLag === null) {
    const hasOffsets = group.partitions.some((each) => getGroupPosition(each) !== null);
    return hasOffsets ? listLagWarnings(group) : ['Nothing is committed yet, so the lag is not known.'];
  }
  if (totalLag === 0) return ['The group has read everything.'];
  if (members.length === 0) {
    // Consumers that call assign(), as Flink and Spark do, can commit offsets without joining the group.
    return partitions.some(({ committedPerSecond }) => (committedPerSecond ?? 0) > 0)
      ? ['The group has no members, but its offsets advance: a consumer assigns its partitions manually.']
      : [
          'The group has no members, and its offsets did not advance. Only a consumer without membership could still be reading.',
        ];
  }
  if (state !== 'Stable') return [`The group is in state ${state}: its members are waiting for their assignments.`];
  const causes: string[] = [];
  const behind = partitions.filter(({ lag }) => (lag ?? 0) > 0);
  const unowned = behind.filter(({ member }) => member === null).map(({ partition }) => partition);
  if (unowned.length > 0) causes.push(`No member is reading ${unowned.join(', ')}.`);
  const stuck = behind.filter(({ member, committedPerSecond }) => member !== null && committedPerSecond === 0);
  if (stuck.length > 0) {
    const names = stuck.map(({ partition }) => partition).join(', ');
    causes.push(
      `${names}: the committed offset did not change between the two polls. The assigned member is hung, paused or commits rarely.`,
    );
  }
  const rewound = behind.filter(({ committedPerSecond }) => (committedPerSecond ?? 0) < 0);
  for (const { partition } of rewound)
    causes.push(`${partition}: its committed offset moved backwards between the two polls.`);
  const slower = behind.filter((each) => (each.committedPerSecond ?? 0) > 0 && isFallingBehind(each));
  for (const { partition, committedPerSecond, writtenPerSecond } of slower) {
    causes.push(
      `${partition} is falling behind: ${writtenPerSecond ?? 0} records/s written, ${committedPerSecond ?? 0} committed.`,
    );
  }
  const hottest = partitions.find(({ lag }) => (lag ?? 0) >= totalLag * hotPartitionLagFraction);
  if (hottest !== undefined && hottest.member !== null && partitions.length > 1) {
    causes.push(
      `${hottest.partition} accounts for ${hottest.lag ?? 0} of the total lag of ${totalLag}: check its keys and its member.`,
    );
  }
  if (causes.length > 0) return causes;
  return [isInBothPolls ? describeLagTrend(behind) : 'Unknown: the group appeared in only one of the two polls.'];
}

/**
 * Returns a sentence saying that the group is keeping up, that it is catching up, or that its rates are unknown. Used
 * when no cause of the lag was found.
 */
function describeLagTrend(behind: LagReport['partitions']): string {
  const unmeasured = behind.filter((each) => each.committedPerSecond === null || each.writtenPerSecond === null);
  if (unmeasured.length > 0) {
    return `Unknown: the first poll had no offsets for ${unmeasured.map(({ partition }) => partition).join(', ')}.`;
  }
  return behind.some(({ committedPerSecond, writtenPerSecond }) => committedPerSecond === writtenPerSecond)
    ? 'The group is keeping up: it commits as fast as records are written.'
    : 'The group is catching up: it commits faster than records are written.';
}

function isFallingBehind(each: LagReport['partitions'][number]): boolean {
  return (each.writtenPerSecond ?? 0) > (each.committedPerSecond ?? 0);
}
