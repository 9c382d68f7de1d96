// Formats a topic's total records or bytes. `≈` marks an estimate from offsets, and `≥` a total that omits unknown
// values.

import type { TopicRow, TopicRecordsOrSizeField } from './topic-rows.ts';
import { formatBytes, formatCount, formatEstimate } from '../../text/format.ts';

export function formatTopicRecordsOrSize(row: TopicRow, sum: TopicRecordsOrSizeField): string {
  const value = row[sum];
  const isPartial = value !== null && row.partial.has(sum);
  if (isPartial) return `≥ ${sum === 'records' ? formatCount(value) : formatBytes(value)}`;
  return sum === 'records' ? formatEstimate(value) : formatBytes(value);
}
