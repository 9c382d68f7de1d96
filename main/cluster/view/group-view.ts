// Builds a group's view: the owner and lag of each partition. Pure.

import type { GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import type { ObservedGroup } from './cluster-report.ts';

/** Builds a group's view. `endOf` returns the high watermark of a `topic-partition`, or null if it is unknown. */
export function buildGroupView(
  report: ObservedGroup,
  coordinator: number,
  endOf: (partition: string) => number | null,
): GroupView {
  const owners = new Map<string, string>();
  for (const member of report.members) {
    for (const { topic, partition } of member.partitions) owners.set(partitionName(topic, partition), member.memberId);
  }
  const committed = new Map(report.offsets.map((each) => [partitionName(each.topic, each.partition), each]));
  const names = new Map<string, { topic: string; partition: number }>();
  for (const member of report.members)
    for (const each of member.partitions) names.set(partitionName(each.topic, each.partition), each);
  for (const [key, each] of committed) names.set(key, each);
  const partitions = [...names].map(([key, { topic, partition }]) => {
    const logEndOffset = endOf(key);
    const committedOffset = committedOf(committed.get(key)?.committedOffset);
    return {
      topic,
      partition,
      committedOffset,
      logEndOffset,
      lag: committedOffset === null || logEndOffset === null ? null : Math.max(0, logEndOffset - committedOffset),
      memberId: owners.get(key) ?? null,
    };
  });
  partitions.sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
  const lags = partitions.map((each) => each.lag).filter((lag) => lag !== null);
  // The total lag is unknown if any committed partition's end offset is unknown. Skipping such partitions would
  // understate the lag.
  const isEndMissing = partitions.some((each) => each.committedOffset !== null && each.lag === null);
  return {
    groupId: report.groupId,
    protocolType: report.protocolType,
    state: report.state,
    generation: report.generation,
    coordinator,
    members: report.members.map((member) => ({
      memberId: member.memberId,
      clientId: member.clientId,
      host: member.host,
      partitionCount: member.partitions.length,
    })),
    partitions,
    totalLag: lags.length === 0 || isEndMissing ? null : lags.reduce((sum, lag) => sum + lag, 0),
  };
}

/**
 * Returns null for a negative offset, as Kafka's tools do. Some clients commit -1 or -2 to mean "latest" or "earliest".
 */
function committedOf(offset: number | undefined): number | null {
  return offset === undefined || offset < 0 ? null : offset;
}
