// Formats the total records and bytes of partitions or replicas, marking partial and unknown totals.

import type { PartitionView, ReplicaView } from '../../../main/contract/views.ts';
import { estimatedRecordCount } from './topic-rows.ts';
import { formatBytes, plural, formatEstimatedCount } from '../../text/format.ts';

export function totalRecordsText(partitions: readonly PartitionView[]): string {
  const { sum, isWhole, isKnown } = sumOf(partitions.map(estimatedRecordCount));
  if (!isKnown) return 'an unknown number of records';
  return isWhole ? formatEstimatedCount(sum, 'record') : `at least ${plural(sum, 'record')}`;
}

export function totalBytesText(replicas: readonly ReplicaView[]): string {
  const { sum, isWhole, isKnown } = sumOf(replicas.map(({ sizeBytes }) => sizeBytes));
  if (!isKnown) return 'an unknown size';
  return isWhole ? formatBytes(sum) : `at least ${formatBytes(sum)}`;
}

function sumOf(values: readonly (number | null)[]): { sum: number; isWhole: boolean; isKnown: boolean } {
  const known = values.filter((value) => value !== null);
  return {
    sum: known.reduce((sum, value) => sum + value, 0),
    isWhole: known.length === values.length,
    isKnown: known.length > 0 || values.length === 0,
  };
}
