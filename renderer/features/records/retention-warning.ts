// Warns about records whose timestamps are already past the retention of the topic that they are written to. The module
// does no I/O.

import { formatPeriod } from '../../text/format.ts';
import { findExceededRetentionMs } from '../../../main/contract/retention-configs.ts';

type Config = { readonly name: string; readonly value: string | null };

/** The warning to show, or null if time-based retention would keep a record with this timestamp. */
export function retentionWarningText(
  configs: readonly Config[],
  oldestTimestamp: number,
  nowMs: number,
): string | null {
  const retentionMs = findExceededRetentionMs(configs, oldestTimestamp, nowMs);
  if (retentionMs === null) return null;
  return (
    `Some timestamps are older than the topic’s retention of ${formatPeriod(retentionMs)}. ` +
    'The next retention check may delete those records. To keep them, raise retention.ms or use the current time.'
  );
}
