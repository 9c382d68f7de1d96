// Computes where a follower must truncate when the leader reports a diverging epoch (KIP-101, KIP-279). It only reads
// the log.
//
// Comparing epochs removes exactly the records that the leader does not have. Truncating to the follower's high
// watermark instead could drop committed records, because that value lags the leader's.

import type { PartitionLog } from '../log/partition-log.ts';

/**
 * The leader's largest epoch that is at most the follower's last epoch, and its end offset. Both are -1 if there is
 * none.
 */
export type DivergingEpoch = { readonly epoch: number; readonly endOffset: number };

/**
 * Returns the offset to truncate to: the highest offset up to which the follower's and the leader's logs can match. If
 * the follower's log lacks the leader's epoch, the logs may diverge below the returned offset. The next fetch then
 * carries an older last epoch, and the leader reports the earlier divergence.
 */
export function computeFollowerTruncationOffset(
  log: Pick<PartitionLog, 'logEndOffset' | 'highWatermark' | 'endOffsetForEpoch'>,
  diverging: DivergingEpoch,
): number {
  if (diverging.endOffset < 0) return log.highWatermark;
  const ours = diverging.epoch < 0 ? null : log.endOffsetForEpoch(diverging.epoch);
  if (ours === null) return Math.min(diverging.endOffset, log.logEndOffset);
  if (ours.epoch !== diverging.epoch) return Math.min(ours.endOffset, log.logEndOffset);
  return Math.min(ours.endOffset, diverging.endOffset, log.logEndOffset);
}
