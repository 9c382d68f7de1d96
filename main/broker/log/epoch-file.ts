// Loads `leader-epoch-checkpoint`. A damaged file is reported through `isDamaged` and treated as empty. Recovery then
// restores the epochs from the batches.

import type { Disk } from '../../runtime/runtime.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { DamagedCheckpointError, readEpochCheckpoint } from './checkpoints.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { forEachStoredBatch } from './log-file.ts';
import type { Segment } from './segment.ts';

export type LoadedEpochs = {
  readonly epochs: LeaderEpochs;
  readonly isMissing: boolean;
  readonly isDamaged: boolean;
};

export function loadEpochs(disk: Disk, path: string): LoadedEpochs {
  try {
    const entries = readEpochCheckpoint(disk, path);
    return { epochs: new LeaderEpochs(entries ?? []), isMissing: entries === null, isDamaged: false };
  } catch (error) {
    if (!(error instanceof DamagedCheckpointError)) throw error;
    return { epochs: new LeaderEpochs(), isMissing: false, isDamaged: true };
  }
}

/**
 * Replaces the contents of `epochs` with the leader epochs of the batches below `endOffset`.
 *
 * The checkpoint is rewritten without a sync, so a power loss can leave it empty or damaged. Without the epochs of the
 * flushed records, OffsetForLeaderEpoch would return offsets that are too high, and a follower could miss a divergence.
 */
export function restoreEpochsFromBatches(epochs: LeaderEpochs, segments: readonly Segment[], endOffset: number): void {
  epochs.clear();
  for (const segment of segments) {
    if (segment.baseOffset >= endOffset) return;
    try {
      forEachStoredBatch(segment.log, 0, segment.sizeBytes, ({ baseOffset, partitionLeaderEpoch }) => {
        if (baseOffset >= endOffset) return false;
        if (partitionLeaderEpoch > (epochs.latestEpoch ?? -1)) epochs.assign(partitionLeaderEpoch, baseOffset);
        return true;
      });
    } catch (error) {
      // Malformed bytes hide the rest of this segment, but the later segments can still be read.
      if (!(error instanceof RecordsError)) throw error;
    }
  }
}
