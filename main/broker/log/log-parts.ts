// Opens the files of a partition's log, and assembles the objects that manage them.

import type { TopicId } from '../../core/ids.ts';
import { RecoveryPointTracker } from './durability.ts';
import type { LeaderEpochs } from './leader-epochs.ts';
import type { LogConfig } from './log-config.ts';
import type { PartitionLogOptions } from './log-environment.ts';
import { PartitionDirectory, type BackgroundErrorListener } from './partition-directory.ts';
import type { ProducerSnapshots } from './producer-snapshots.ts';
import { loadLog } from './recovery.ts';
import { SegmentList } from './segment-list.ts';
import { SegmentLifecycle } from './segment-lifecycle.ts';
import type { LogTailCache } from './tail-cache.ts';

export type LogParts = {
  readonly directory: PartitionDirectory;
  readonly tail: LogTailCache;
  readonly epochs: LeaderEpochs;
  readonly producers: ProducerSnapshots;
  readonly segments: SegmentList;
  readonly lifecycle: SegmentLifecycle;
  readonly durability: RecoveryPointTracker;
};

/** Loads the log, and recovers it if necessary. `loaded` holds its offsets and what recovery found. */
export function openLogParts(
  options: PartitionLogOptions,
  log: BackgroundErrorListener & { readonly name: string; readonly config: LogConfig },
): { readonly parts: LogParts; readonly topicId: TopicId | null; readonly loaded: ReturnType<typeof loadLog> } {
  const { environment, checkpoints } = options;
  const tail = environment.tailCache.newTail(options.isReadWhileFollowing);
  const directory = new PartitionDirectory(options, log);
  // If the log was never flushed, partition.metadata and leader-epoch-checkpoint may be partially written. This holds
  // even after a clean shutdown, which does not sync these files for an empty log.
  const mayBePartiallyWritten = options.recoveryPoint === 0;
  const topicId = directory.openTopicId(log.name, options.topicId, mayBePartiallyWritten);
  const { epochs, isMissing, isDamaged } = directory.loadEpochs();
  if (!options.hadCleanShutdown || mayBePartiallyWritten) directory.noteUnsyncedFiles();
  const loaded = loadLog(options, { name: log.name, epochs, isNew: directory.isNew });
  const { producers, marks, recoveryPoint } = loaded;
  const { clock } = environment;
  const segments = new SegmentList(loaded.segments);
  const durability = new RecoveryPointTracker({
    segments,
    directory,
    producers,
    marks,
    clock,
    recoveryPoint,
    checkpoints,
  });
  const lifecycle = new SegmentLifecycle({ environment, log, segments, directory, producers, durability, marks });
  lifecycle.removeLater(loaded.deletedPaths);
  if (directory.isNew) directory.deferFileCreation(segments);
  else if (isMissing && epochs.entries.length === 0) directory.createEpochFile();
  else directory.correctEpochs(epochs.entries, loaded.logEndOffset);
  if (isDamaged) loaded.findings.push('leader-epoch-checkpoint was damaged');
  if (options.hadCleanShutdown && loaded.findings.length === 0) directory.noteDurableAtStart();
  return { parts: { directory, tail, epochs, producers, segments, lifecycle, durability }, topicId, loaded };
}
