// Decides whether records are older than a topic's retention before they are written. Pure.

import { formatPeriod } from '../../text/format.ts';
import { readConfigs } from '../../state/retention-configs.ts';

type Config = { readonly name: string; readonly value: string | null };

/** The warning to show, or null if time-based retention would keep a record with this timestamp. */
export function retentionWarning(configs: readonly Config[], oldestTimestamp: number, nowMs: number): string | null {
  const { deletes, retentionMs } = readConfigs(configs);
  // With LogAppendTime the broker replaces the timestamp. A negative timestamp means that the record has none.
  const isReplaced = configs.some(({ name, value }) => name === 'message.timestamp.type' && value === 'LogAppendTime');
  if (!deletes || retentionMs < 0 || isReplaced || oldestTimestamp < 0) return null;
  if (nowMs - oldestTimestamp <= retentionMs) return null;
  return (
    `Some timestamps are older than the topic’s retention of ${formatPeriod(retentionMs)}. ` +
    'The next retention check may delete those records. To keep them, raise retention.ms or write without timestamps.'
  );
}
