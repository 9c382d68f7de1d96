// Display text for consumer lag: status labels, the age of the oldest unread record, and the time until retention may
// delete that record.

import type { GroupLagTimes, PartitionLagTimes } from '../../../main/contract/lag-views.ts';
import type { GroupStatus } from '../../../main/contract/views.ts';
import { lagStatusStyles } from '../../state/status-styles.ts';
import { formatDuration, unknownValueText } from '../../text/format.ts';

export const unknownLagStatusTooltip = 'Unknown: the lag is incomplete, or too few commits have been observed.';

export function lagStatusSortRank(status: GroupStatus | null = null): number | null {
  return status === null ? null : Object.keys(lagStatusStyles).indexOf(status);
}

const ageText = (ms: number): string => (ms === 0 ? '0 s' : ms < 1000 ? '< 1 s' : formatDuration(ms));

export function formatTimeBehind(times: GroupLagTimes | PartitionLagTimes | undefined): string {
  if (times === undefined || times.timeBehindMs === null) return unknownValueText;
  if (!('isPartial' in times) || !times.isPartial) return ageText(times.timeBehindMs);
  return times.timeBehindMs < 1000 ? unknownValueText : `≥ ${ageText(times.timeBehindMs)}`;
}

export function formatTimeUntilRecordDeletion(times: GroupLagTimes | PartitionLagTimes | undefined): string {
  if (times === undefined || times.expiresInMs === null) return unknownValueText;
  const { expiresInMs } = times;
  const partitions = 'partitions' in times ? times.partitions : [times];
  const hasSizeLimit = partitions.some((each) => each.hasSizeLimit);
  if (partitions.every(({ oldestUnread }) => oldestUnread === null)) return 'nothing unread';
  if (expiresInMs === 'never') return hasSizeLimit ? 'by size only' : 'no time limit';
  if (expiresInMs === 0) return 'any time now';
  const isUpperBound = hasSizeLimit || partitions.some((each) => each.expiresInMs === null);
  return `${isUpperBound ? '≤ ' : ''}${ageText(expiresInMs)}`;
}

const soonMs = 24 * 3_600_000;

/** Whether an unread record can expire within a day, or the time was requested and is unknown. */
export function mayExpireSoon(times: Pick<GroupLagTimes, 'expiresInMs'> | undefined): boolean {
  return times !== undefined && times.expiresInMs !== 'never' && (times.expiresInMs ?? 0) < soonMs;
}

export const timeLagTooltip = 'The age of the oldest unread record, by its timestamp';
export const timeUntilDeletionTip =
  'The time until retention.ms allows the broker to delete the oldest unread record, at the earliest: newer records in its segment keep it longer. retention.bytes can delete it sooner. Transaction markers and aborted records count as lag, but not as unread';
