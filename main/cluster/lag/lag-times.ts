// Computes the age of a group's oldest unread record, and the time left until `retention.ms` lets the broker delete an
// unread record. The module does no I/O.

import {
  hasUnknownLag,
  summarizeLagTimes,
  type GroupLagTimes,
  type PartitionLagTimes,
} from '../../contract/lag-views.ts';
import type { GroupPartitionView, GroupView } from '../../contract/views.ts';
import type { TopicRetention } from './topic-retention.ts';
import type { UnreadRecordLookupResult } from './unread-records.ts';

/** The tolerated clock skew. A record timestamp up to this far in the future is treated as the current time. */
const clockSkewMsMax = 60_000;

type Sources = {
  readonly oldestUnreadRecord: (partition: GroupPartitionView) => UnreadRecordLookupResult | null;
  readonly retentions: ReadonlyMap<string, TopicRetention>;
  readonly wallMs: number;
};

export function buildLagTimes(group: GroupView, sources: Sources): GroupLagTimes {
  const partitions = group.partitions.map((partition) => partitionTimes(partition, sources));
  return summarizeLagTimes(group, partitions);
}

function partitionTimes(
  view: GroupPartitionView,
  { oldestUnreadRecord: unreadOf, retentions, wallMs }: Sources,
): PartitionLagTimes {
  const { topic, partition } = view;
  const base = { topic, partition, oldestUnread: null, timeBehindMs: null, expiresInMs: null, hasSizeLimit: false };
  if (hasUnknownLag(view)) return { ...base, problem: 'the lag is unknown' };
  const unread = unreadOf(view);
  if ((view.lag ?? 0) === 0 || unread?.kind === 'none') {
    return { ...base, timeBehindMs: 0, expiresInMs: 'never', problem: null };
  }
  if (unread === null) return { ...base, problem: 'the oldest unread record has not been fetched yet' };
  if (unread.kind === 'failed') return { ...base, problem: unread.problem };
  const { offset, timestamp } = unread;
  const found = { ...base, oldestUnread: { offset, timestamp } };
  if (timestamp < 0) return { ...found, problem: 'the oldest unread record has no timestamp' };
  if (timestamp > wallMs + clockSkewMsMax) {
    return { ...found, problem: 'the timestamp of the oldest unread record is in the future' };
  }
  const timeBehindMs = Math.max(0, wallMs - timestamp);
  const retention = retentions.get(topic) ?? { kind: 'failed', problem: 'it was not reported' };
  if (retention.kind === 'failed') {
    return { ...found, timeBehindMs, problem: `the retention is unknown: ${retention.problem}` };
  }
  const { retentionMs, hasSizeLimit } = retention;
  const batchAgeMs = Math.max(0, wallMs - unread.batchMaxTimestamp);
  const expiresInMs = retentionMs === 'never' ? retentionMs : Math.max(0, retentionMs - batchAgeMs);
  return { ...found, timeBehindMs, expiresInMs, hasSizeLimit, problem: null };
}
