// Syncs the logs of a directory for a clean shutdown, without blocking.
//
// A log can have eight files and directories to sync, but only `.log` files hold records. On a disk that takes 20 ms
// per sync, as on a Mac, syncing everything would take a minute for a few hundred replicas.
//
// The records are therefore synced first. If that was fast, the other files are synced too. Otherwise they get only a
// short time limit, and recovery rebuilds the ones left unsynced. A log that an earlier stop left in that state, and
// that has not been written since, always gets only that time limit. A stop therefore does not slow down with every
// unused partition.

import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { PartitionLog } from './partition-log.ts';

/**
 * The maximum number of logs that are synced concurrently. Concurrent syncs can share one device flush, but each log
 * keeps its files open while it is being synced.
 */
const concurrentLogsMax = 256;
/**
 * The disk counts as slow if syncing the records takes longer than max(slowTotalMs, slowPerLogMs * number of unsynced
 * logs).
 */
const slowTotalMs = 1000;
const slowPerLogMs = 2;
/**
 * The time limit for syncing rebuildable files, such as indexes, on a slow disk. It starts after the records are
 * synced. If a log's rebuildable files remain unsynced, the log is recovered at the next start.
 */
const extraSyncBudgetMs = 300;

/**
 * Syncs the records of all logs, and then their indexes and other rebuildable files. On a slow disk, the second step
 * may be skipped for some logs, and those logs are returned.
 *
 * Disk errors are not thrown. If the sync of a log's records fails, the error is stored in the log's `failure` field.
 */
export async function syncLogsForShutdown(logs: readonly PartitionLog[], clock: Clock): Promise<Set<PartitionLog>> {
  const startedMs = clock.monotonicMs();
  const leftOver = logs.filter((log) => log.shutdown.hasOnlyRebuildableFilesUnsynced);
  const others = logs.filter((log) => !log.shutdown.hasOnlyRebuildableFilesUnsynced);
  const writtenCount = others.filter((log) => log.recoveryPoint < log.logEndOffset).length;
  await forEachConcurrently(others, (log) => log.shutdown.syncRecords());
  const isFast = clock.monotonicMs() - startedMs <= Math.max(slowTotalMs, slowPerLogMs * writtenCount);
  if (isFast) await forEachConcurrently(others, (log) => log.shutdown.syncForShutdown());
  // There may not be time to sync every log fully. Sync the largest first, because they would take the longest to
  // recover.
  const remaining = new Set((isFast ? leftOver : logs).toSorted((a, b) => b.sizeBytes - a.sizeBytes));
  const deadlineMs = clock.monotonicMs() + extraSyncBudgetMs;
  for (const log of remaining) {
    if (clock.monotonicMs() >= deadlineMs) break;
    await ignoreDiskError(log.shutdown.syncForShutdown());
    remaining.delete(log);
  }
  return remaining;
}

async function forEachConcurrently(
  logs: readonly PartitionLog[],
  sync: (log: PartitionLog) => Promise<void>,
): Promise<void> {
  const waiting = [...logs];
  const work = async (): Promise<void> => {
    for (let log = waiting.pop(); log !== undefined; log = waiting.pop()) await ignoreDiskError(sync(log));
  };
  await Promise.all(Array.from({ length: concurrentLogsMax }, work));
}

async function ignoreDiskError(sync: Promise<void>): Promise<void> {
  try {
    await sync;
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
  }
}
