// Computes where a follower must truncate when the leader reports a diverging epoch (KIP-101, KIP-279). It only reads
// the log.
//
// Comparing epochs removes exactly the records that the leader does not have. Truncating to the follower's high
// watermark instead could drop committed records, because that value lags the leader's.

import type { PartitionLog } from '../log/partition-log.ts';

/**
 * The diverging epoch from a Fetch response. `epoch` is the leader's largest epoch that does not exceed the follower's
 * last epoch, and `endOffset` is where that epoch ends on the leader. A field is -1 if it is undefined.
 */
export type DivergingEpoch = { readonly epoch: number; readonly endOffset: number };

/**
 * Returns the offset to which the follower must truncate. One truncation may not be enough if the follower's log lacks
 * the diverging epoch. The next fetch then carries an older epoch, and the leader reports the earlier divergence.
 */
export function computeFollowerTruncationOffset(
  log: Pick<PartitionLog, 'logEndOffset' | 'highWatermark' | 'endOffsetForEpoch'>,
  diverging: DivergingEpoch,
): number {
  if (diverging.endOffset < 0) return log.highWatermark;
  const localEnd = diverging.epoch < 0 ? null : log.endOffsetForEpoch(diverging.epoch);
  if (localEnd === null) return Math.min(diverging.endOffset, log.logEndOffset);
  if (localEnd.epoch !== diverging.epoch) return Math.min(localEnd.endOffset, log.logEndOffset);
  return Math.min(localEnd.endOffset, diverging.endOffset, log.logEndOffset);
}
