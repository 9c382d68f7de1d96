// Merges the persisted offset ranges (state batches) of a share partition (KIP-932). Where two ranges overlap, the one
// with the higher delivery count wins. If the counts are equal, the one with the higher `deliveryState` wins. The
// functions have no side effects.

export type StateBatch = {
  readonly firstOffset: number;
  /** The last offset of the range, inclusive. */
  readonly lastOffset: number;
  readonly deliveryState: number;
  readonly deliveryCount: number;
};

/**
 * Merges `added` into `existing` and drops the offsets below `startOffset` (−1 drops nothing). `existing` must be
 * sorted and free of overlaps, and so is the result.
 */
export function combineStateBatches(
  existing: readonly StateBatch[],
  added: readonly StateBatch[],
  startOffset: number,
): readonly StateBatch[] {
  let batches: readonly StateBatch[] = existing;
  for (const batch of added) batches = overlay(batches, batch);
  return mergeAdjacent(
    startOffset === -1 ? batches : batches.flatMap((batch) => trimToStartOffset(batch, startOffset)),
  );
}

function trimToStartOffset(batch: StateBatch, startOffset: number): StateBatch[] {
  if (batch.lastOffset < startOffset) return [];
  return [batch.firstOffset >= startOffset ? batch : sliceBatch(batch, startOffset, batch.lastOffset)];
}

function overlay(batches: readonly StateBatch[], added: StateBatch): readonly StateBatch[] {
  const result: StateBatch[] = [];
  let rest: StateBatch | null = added;
  for (const batch of batches) {
    if (rest === null || batch.lastOffset < rest.firstOffset) {
      result.push(batch);
      continue;
    }
    if (batch.firstOffset > rest.lastOffset) {
      result.push(rest, batch);
      rest = null;
      continue;
    }
    const first = Math.max(batch.firstOffset, rest.firstOffset);
    const last = Math.min(batch.lastOffset, rest.lastOffset);
    if (batch.firstOffset < first) result.push(sliceBatch(batch, batch.firstOffset, first - 1));
    if (rest.firstOffset < first) result.push(sliceBatch(rest, rest.firstOffset, first - 1));
    result.push(sliceBatch(takesPrecedence(batch, rest) ? batch : rest, first, last));
    if (batch.lastOffset > last) result.push(sliceBatch(batch, last + 1, batch.lastOffset));
    rest = rest.lastOffset > last ? sliceBatch(rest, last + 1, rest.lastOffset) : null;
  }
  if (rest !== null) result.push(rest);
  return result;
}

function takesPrecedence(a: StateBatch, b: StateBatch): boolean {
  if (a.deliveryCount !== b.deliveryCount) return a.deliveryCount > b.deliveryCount;
  return a.deliveryState > b.deliveryState;
}

/** Merges adjacent batches with the same state and delivery count. */
function mergeAdjacent(batches: readonly StateBatch[]): readonly StateBatch[] {
  const result: StateBatch[] = [];
  for (const batch of batches) {
    const before = result.at(-1);
    if (
      before !== undefined &&
      before.lastOffset + 1 === batch.firstOffset &&
      before.deliveryState === batch.deliveryState &&
      before.deliveryCount === batch.deliveryCount
    ) {
      result[result.length - 1] = sliceBatch(before, before.firstOffset, batch.lastOffset);
    } else result.push(batch);
  }
  return result;
}

function sliceBatch({ deliveryState, deliveryCount }: StateBatch, firstOffset: number, lastOffset: number): StateBatch {
  return { firstOffset, lastOffset, deliveryState, deliveryCount };
}
