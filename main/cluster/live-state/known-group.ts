// The state that the cluster view keeps for one group.

import type { GroupPartitionView, GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import type { ObservedGroup } from './cluster-report.ts';

export type KnownOffsetCommit = {
  readonly offset: number;
  /** When this offset was first reported. */
  readonly seenMs: number;
  /**
   * Whether this commit is assumed to come from a running consumer. False for the first offset seen in an empty group.
   * Such an offset was usually set by a tool or loaded when the coordinator started.
   */
  readonly isFromConsumer: boolean;
};

export type KnownGroup = {
  readonly report: ObservedGroup;
  readonly coordinator: number;
  /** The committed offset of each `topic-partition`. */
  readonly commits: ReadonlyMap<string, KnownOffsetCommit>;
  /**
   * The partitions that have a committed offset or a share group start offset, or are assigned to a member, as
   * `topic-partition` keys. When a log grows, this set shows whether the group's lag is affected.
   */
  readonly partitions: Pick<ReadonlySet<string>, 'has'>;
  /** The topics that the members subscribe to or, if those are unknown, the topics for which the group has offsets. */
  readonly topics: ReadonlySet<string>;
  /** True if the group is stable and its subscription is known, so every partition of `topics` should have a member. */
  readonly isSettled: boolean;
  /** The group's health status, its diagnosis and whether the user watches its lag. The lag monitor sets them. */
  assessment: Pick<
    GroupView,
    'status' | 'judgment' | 'diagnosis' | 'lastIncident' | 'isWatched' | 'unattendedLag' | 'trouble' | 'missedRecords'
  >;
  /** The attributed fetches by partition name. The lag monitor sets them. */
  fetches: Readonly<Record<string, PartitionFetches>> | undefined;
};

export type PartitionFetches = Pick<
  GroupPartitionView,
  'fetchedOffset' | 'firstFetchOffset' | 'repeatedFetch' | 'lastOwner'
>;

/**
 * Returns a group's state after a report from its coordinator. Values that the report lacks, such as the status and the
 * time at which each commit was first seen, are carried over from `before`.
 */
export function mergeGroupReport(
  before: KnownGroup | undefined,
  report: ObservedGroup,
  coordinator: number,
  nowMs: number,
): KnownGroup {
  const commits = new Map(
    report.offsets.map(({ topic, partition, committedOffset: offset }) => {
      const key = partitionName(topic, partition);
      const known = before?.commits.get(key);
      const isFromConsumer = known !== undefined || report.members.length > 0;
      return [key, known?.offset === offset ? known : { offset, seenMs: nowMs, isFromConsumer }];
    }),
  );
  const shareOffsets = report.protocolType === 'share' ? (report.shareOffsets ?? before?.report.shareOffsets) : [];
  const others = [...report.members.flatMap(({ partitions }) => partitions), ...(shareOffsets ?? [])];
  const topics = new Set(report.unassignedTopics);
  for (const { partitions } of report.members) for (const { topic } of partitions) topics.add(topic);
  const isSettled = report.state === 'Stable' && topics.size > 0;
  if (topics.size === 0) for (const { topic } of report.offsets) topics.add(topic);
  return {
    topics,
    isSettled,
    report: { ...report, shareOffsets: shareOffsets ?? [] },
    coordinator,
    commits,
    partitions:
      others.length === 0
        ? commits
        : new Set([...commits.keys(), ...others.map(({ topic, partition }) => partitionName(topic, partition))]),
    assessment: before?.assessment ?? {},
    fetches: before?.fetches,
  };
}

/** Returns the topics on which the group's view depends, including those that it no longer subscribes to. */
export function listTopicsRead({ topics, report }: KnownGroup): ReadonlySet<string> {
  return new Set([...topics, ...[...report.offsets, ...(report.shareOffsets ?? [])].map(({ topic }) => topic)]);
}
