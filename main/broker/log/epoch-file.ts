// Loads `leader-epoch-checkpoint`. A damaged file is reported through `isDamaged` and treated as empty. Recovery then
// restores the epochs of the batches that it reads.

import type { Disk } from '../../runtime/runtime.ts';
import { DamagedCheckpointError, readEpochCheckpoint } from './checkpoints.ts';
import { LeaderEpochs } from './leader-epochs.ts';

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
