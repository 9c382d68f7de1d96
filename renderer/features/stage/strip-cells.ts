// Maps a partition's offsets to the cells of the strips that represent its replicas' logs. A few uncommitted records
// must be visible next to a million committed ones, so the scale is not linear. The scale preserves the order of
// offsets, and all replicas of a partition use the same scale.

import type { StagePartition, StageReplica } from './stage-state.ts';

/** A range of this many records takes half the width that a very long range takes. */
const halfWidthRecords = 30;
/** The width factor of the offset range that all replicas have in common, relative to any other long range. */
const sharedWeight = 1.3;
/**
 * The sum of range weights at which a strip is full. It leaves room for new records at the end of the log without
 * rescaling the strip.
 */
const fullWeight = 2.1;

export type CellRange = { readonly from: number; readonly to: number };

export type StripCells = {
  readonly committed: CellRange;
  readonly uncommitted: CellRange;
  readonly diverged: CellRange;
  /** Where the truncated records used to be. */
  readonly truncated: CellRange;
  /** The cell boundary of the high watermark, or null if the replica does not reach it. */
  readonly watermark: number | null;
};

/** Returns a function from an offset of the partition to a cell boundary between 0 and `cells`. */
function createCellScale(partition: StagePartition, cells: number): (offset: number) => number {
  const { logStartOffset, highWatermark, replicas } = partition;
  const marks = replicas.flatMap(({ logEndOffset, divergesAt, truncated }) => [
    logEndOffset,
    divergesAt,
    truncated?.from,
    truncated?.to,
  ]);
  const offsets = [...new Set([highWatermark, ...marks].flatMap((offset) => offset ?? []))]
    .filter((offset) => offset > logStartOffset)
    .sort((one, other) => one - other);
  const weights = offsets.map((offset, index) => {
    const records = offset - (offsets[index - 1] ?? logStartOffset);
    return (records / (records + halfWidthRecords)) * (index === 0 ? sharedWeight : 1);
  });
  const total = Math.max(
    fullWeight,
    weights.reduce((sum, weight) => sum + weight, 0),
  );
  const boundaries = new Map<number, number>();
  let sum = 0;
  let cell = 0;
  offsets.forEach((offset, index) => {
    sum += weights[index] ?? 0;
    // Give every offset range at least one cell, and reserve one cell for each range that follows.
    const wanted = Math.max(cell + 1, Math.round((sum / total) * cells));
    cell = Math.max(cell, Math.min(wanted, cells - (offsets.length - 1 - index)));
    boundaries.set(offset, cell);
  });
  return (offset) => boundaries.get(offset) ?? 0;
}

export function computeStripCells(partition: StagePartition, replica: StageReplica, cells: number): StripCells {
  const cellOf = createCellScale(partition, cells);
  const end = replica.logEndOffset ?? 0;
  const valid = replica.divergesAt ?? end;
  const committed = Math.min(valid, partition.highWatermark ?? 0);
  const range = (from: number, to: number): CellRange => ({ from: cellOf(from), to: cellOf(to) });
  return {
    committed: { from: 0, to: cellOf(committed) },
    uncommitted: range(committed, valid),
    diverged: range(valid, end),
    truncated: range(replica.truncated?.to ?? 0, replica.truncated?.from ?? 0),
    watermark: replica.logEndOffset !== null && committed === partition.highWatermark ? cellOf(committed) : null,
  };
}
