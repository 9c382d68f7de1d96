// Computes the new offset of each partition in a reset, and how many records are skipped or consumed again. The module
// does no I/O.

import type { OffsetResetTarget } from '../../contract/endpoints/groups.ts';
import type { OffsetResetPlan, OffsetResetRow } from '../../contract/group-views.ts';
import { partitionName } from '../../core/ids.ts';
import { ClusterError, outdatedPreviewError } from '../cluster-error.ts';
import type { Previewed } from '../../contract/previewed.ts';

export type PartitionOffsetsForReset = {
  readonly topic: string;
  readonly partition: number;
  readonly committed: number | null;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /**
   * For a reset to a timestamp or by a duration, the first offset at or after the target time. Null if there is none.
   */
  readonly atTime: number | null;
};

/**
 * Computes the new offset of each partition. Like kafka-consumer-groups, it clamps each offset to the range between the
 * log start and log end offsets, and refuses to shift a partition without a committed offset. Throws ClusterError.
 */
export function planOffsetReset(
  partitions: readonly PartitionOffsetsForReset[],
  target: OffsetResetTarget,
  blocked: string | null,
): OffsetResetPlan {
  const rows = partitions.map((each) => planRow(each, target));
  return {
    rows,
    skipped: rows.reduce((sum, row) => sum + row.skipped, 0),
    readAgain: rows.reduce((sum, row) => sum + row.readAgain, 0),
    blocked,
  };
}

/**
 * Returns the rows that commit exactly the previewed offsets. Throws ClusterError if the group has committed since, or
 * if an offset has left the log, where a consumer would fall back to its `auto.offset.reset`.
 */
export function planPreviewedReset(
  partitions: readonly PartitionOffsetsForReset[],
  previewed: NonNullable<Previewed['offsets']>,
): readonly OffsetResetRow[] {
  const byName = new Map(partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  return previewed.map(({ topic, partition, before, after }) => {
    const name = partitionName(topic, partition);
    const current = byName.get(name);
    if (current === undefined) throw outdatedPreviewError(`${name} or its committed offset was deleted`);
    if (current.committed !== before) throw outdatedPreviewError(`the committed offset of ${name} has changed`);
    const row = planRow(current, { to: 'offset', offset: after });
    if (row.after !== after) throw outdatedPreviewError(`offset ${after} is no longer in the log of ${name}`);
    return row;
  });
}

function planRow(offsets: PartitionOffsetsForReset, target: OffsetResetTarget): OffsetResetRow {
  const { topic, partition, committed, logStartOffset, logEndOffset } = offsets;
  const after = Math.min(Math.max(targetOffset(offsets, target), logStartOffset), logEndOffset);
  // The offset from which skipped and reconsumed records are counted. Clamp it to the log's offset range, because no
  // records exist outside that range. A committed offset can exceed the log end offset, for example after an unclean
  // leader election truncated the log. A group without a committed offset has processed none of the log's records.
  const from = Math.min(Math.max(committed ?? logStartOffset, logStartOffset), logEndOffset);
  return {
    topic,
    partition,
    before: committed,
    after,
    logStartOffset,
    logEndOffset,
    skipped: Math.max(0, after - from),
    readAgain: Math.max(0, from - after),
  };
}

function targetOffset(offsets: PartitionOffsetsForReset, target: OffsetResetTarget): number {
  switch (target.to) {
    case 'earliest':
      return offsets.logStartOffset;
    case 'latest':
      return offsets.logEndOffset;
    case 'offset':
      return target.offset;
    case 'shift':
      if (offsets.committed !== null) return offsets.committed + target.by;
      throw new ClusterError(
        'NO_COMMITTED_OFFSET',
        `${partitionName(offsets.topic, offsets.partition)} can't be shifted, because the group has no committed offset there`,
        'choose only partitions with a committed offset, or reset to a position',
      );
    case 'timestamp':
    case 'duration':
      return offsets.atTime ?? offsets.logEndOffset;
  }
}
