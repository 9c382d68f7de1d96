// Builds a group's view: each partition's assigned member and lag. The module does no I/O.

import { hasUnknownLag, sumKnownLag } from '../../contract/lag-views.ts';
import type { MemberService } from '../../contract/service-views.ts';
import type { GroupPartitionView, GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import type { ObservedGroup } from './cluster-report.ts';
import type { KnownGroup, PartitionFetches } from './known-group.ts';

export type PartitionLogRange = {
  readonly start: number | null;
  /** The high watermark. */
  readonly end: number | null;
  /**
   * How up to date the high watermark (`end`) is, relative to the group's committed offset.
   * - `current`: the high watermark is at least as recent as the commit.
   * - `pending`: a consumer has just committed, and the leader is expected to report a newer high watermark shortly.
   * - `stale`: the high watermark may be older than a commit that a tool has just made, or the topic is unknown.
   * - `unreadable`: no leader reports the high watermark, and clients may have written since the last report.
   */
  readonly freshness: 'current' | 'pending' | 'stale' | 'unreadable';
};

/**
 * Builds a group's view. `rangeOf` takes a `topic-partition` key. `unclaimed` holds the subscribed partitions that have
 * neither a member nor an offset.
 */
export function buildGroupView(
  report: ObservedGroup,
  coordinator: number,
  rangeOf: (partition: string) => PartitionLogRange,
  unclaimed: readonly { readonly topic: string; readonly partition: number }[],
  fetches?: KnownGroup['fetches'],
  identifyMember: (memberId: string) => MemberService = () => ({}),
): GroupView {
  const owners = new Map<string, string>();
  const names = new Map<string, { topic: string; partition: number }>();
  for (const member of report.members) {
    for (const each of member.partitions) {
      const key = partitionName(each.topic, each.partition);
      owners.set(key, member.memberId);
      names.set(key, each);
    }
  }
  const committed = new Map(report.offsets.map((each) => [partitionName(each.topic, each.partition), each]));
  const shared = new Map(report.shareOffsets?.map((each) => [partitionName(each.topic, each.partition), each]));
  for (const [key, each] of [...committed, ...shared]) names.set(key, each);
  for (const each of unclaimed) names.set(partitionName(each.topic, each.partition), each);
  const partitions = [...names].map(([key, { topic, partition }]): GroupPartitionView => {
    const range = rangeOf(key);
    const committedOffset = committedOf(committed.get(key)?.committedOffset);
    const share = shared.get(key);
    const position = committedOffset ?? share?.startOffset ?? null;
    // A consumer can still be working through records that it fetched before they were deleted.
    const isFetched = (fetches?.[key]?.fetchedOffset ?? -1) >= (range.start ?? 0);
    const deletedUnread = position === null || range.start === null || isFetched ? 0 : range.start - position;
    const isBeyondEnd = range.freshness === 'current' && (committedOffset ?? -1) > (range.end ?? Infinity);
    const lastOwner = fetches?.[key]?.lastOwner;
    return {
      topic,
      partition,
      committedOffset,
      logStartOffset: range.start,
      logEndOffset: range.end,
      lag: share === undefined ? lagOf(committedOffset, range) : share.lag,
      memberId: owners.get(key) ?? null,
      ...(share === undefined ? {} : { startOffset: share.startOffset }),
      ...(deletedUnread > 0 ? { deletedUnread } : {}),
      ...(isBeyondEnd ? { isBeyondEnd } : {}),
      ...(range.freshness === 'unreadable' && { isOld: true }),
      ...clampFetches(fetches?.[key], committedOffset, range.end),
      ...(lastOwner && { lastOwner: { ...lastOwner, ...identifyMember(lastOwner.memberId) } }),
    };
  });
  partitions.sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
  return {
    groupId: report.groupId,
    protocolType: report.protocolType,
    state: report.state,
    generation: report.generation,
    ...(report.assignor !== undefined && { assignor: report.assignor }),
    coordinator,
    members: report.members.map((member) => ({
      memberId: member.memberId,
      clientId: member.clientId,
      ...identifyMember(member.memberId),
      host: member.host,
      partitionCount: member.partitions.length,
      ...(member.disconnectedMs !== undefined && { disconnectedMs: member.disconnectedMs }),
    })),
    partitions,
    // The total lag is unknown if any partition's lag is unknown, because leaving that partition out would understate
    // it.
    totalLag: report.areMembersHidden === true || partitions.some(hasUnknownLag) ? null : sumKnownLag({ partitions }),
    ...(report.unassignedTopics && { unassignedTopics: report.unassignedTopics }),
    ...(report.areMembersHidden === true && { areMembersHidden: true }),
    ...(report.awaitedMembers && { awaitedMembers: report.awaitedMembers }),
  };
}

/** Fetches are sampled less often than commits and log ends, which must not put them out of order. */
function clampFetches(fetches: PartitionFetches | undefined, committedOffset: number | null, end: number | null) {
  if (fetches?.fetchedOffset === undefined) return fetches;
  return {
    ...fetches,
    fetchedOffset: Math.max(committedOffset ?? 0, Math.min(fetches.fetchedOffset, end ?? Infinity)),
  };
}

function lagOf(committedOffset: number | null, { end, freshness }: PartitionLogRange): number | null {
  if (committedOffset === null || end === null || freshness === 'unreadable') return null;
  if (committedOffset <= end) return end - committedOffset;
  // The committed offset is beyond the known log end. If the leader's next report is pending, assume that the known log
  // end is outdated and that the consumer has caught up. Otherwise the lag is unknown.
  return freshness === 'pending' ? 0 : null;
}

/**
 * Returns null for a negative offset, as Kafka's tools do. Some clients commit -1 or -2 to mean "latest" or "earliest".
 */
function committedOf(offset: number | undefined): number | null {
  return offset === undefined || offset < 0 ? null : offset;
}
