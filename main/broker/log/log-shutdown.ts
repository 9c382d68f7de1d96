// Closes a partition's log: cleanly, with only its records synced, or as a crash would.

import type { Offset } from '../../core/ids.ts';
import type { DiskError } from '../../runtime/runtime.ts';
import type { LogParts } from './log-parts.ts';

type LogState = { readonly logEndOffset: Offset; readonly failure: DiskError | null };

export class LogShutdown {
  isClosed = false;
  readonly #parts: LogParts;
  readonly #log: LogState;

  constructor(parts: LogParts, log: LogState) {
    this.#parts = parts;
    this.#log = log;
  }

  /**
   * Syncs all records in preparation for closing the log. If only the active segment is unsynced and no truncation is
   * waiting for a sync, syncs just that segment's `.log` file.
   */
  async syncRecords(): Promise<void> {
    if (this.isClosed || this.#log.failure !== null) return;
    if (this.#parts.durability.hasOnlyUnsyncedAppends) await this.#parts.durability.syncAppends();
    else await this.syncForShutdown();
  }

  /**
   * A faster `close` for slow disks. If only the active segment is unsynced and no truncation is waiting for a sync,
   * syncs just that segment's `.log` file. Otherwise this is the same as `close`.
   *
   * Returns true if the indexes and other rebuildable files were left unsynced, so that the next start must recover the
   * log.
   */
  closeWithRecordsSynced(): boolean {
    if (this.isClosed || this.#log.failure !== null || !this.#parts.durability.hasOnlyUnsyncedAppends) {
      this.close();
      return false;
    }
    this.#writeFinalFiles();
    this.#parts.segments.active.log.syncNow();
    this.abandon();
    return true;
  }

  #writeFinalFiles(): void {
    this.#parts.segments.active.seal();
    this.#parts.producers.take({ syncNow: false });
    this.#parts.directory.completeBeforeClose(this.#log.logEndOffset);
  }

  /** Syncs the log's files in the background, so that a following `close` has little left to sync. */
  async syncForShutdown(): Promise<void> {
    if (this.isClosed || this.#log.failure !== null) return;
    this.#writeFinalFiles();
    await this.#parts.durability.sync(this.#log.logEndOffset);
    if (!this.isClosed && this.#needsDirectorySync) await this.#parts.durability.syncRolled();
    if (!this.isClosed) await this.#parts.producers.sync(this.#log.logEndOffset);
  }

  get #needsDirectorySync(): boolean {
    return this.#parts.directory.needsFinalSync && this.#log.logEndOffset > 0;
  }

  /** True if the records are durable and only rebuildable files are not, as after a stop on a slow disk. */
  get hasOnlyRebuildableFilesUnsynced(): boolean {
    return this.#parts.durability.hasOnlyUnsyncedAppends && !this.#parts.segments.active.log.isUnsynced;
  }

  /**
   * Closes the log cleanly: writes a producer snapshot, trims the indexes and syncs. If the log has had a disk error,
   * calls `abandon` instead.
   */
  close(): void {
    if (this.isClosed) return;
    if (this.#log.failure !== null) return this.abandon();
    this.#parts.producers.take({ syncNow: true });
    for (const segment of this.#parts.segments.all) {
      segment.seal();
      if (segment.isUnsynced) segment.syncNow();
      segment.release();
    }
    this.#parts.directory.completeBeforeClose(this.#log.logEndOffset);
    if (this.#needsDirectorySync) this.#parts.directory.syncNow();
    this.#parts.durability.syncPendingTruncation(this.#log.logEndOffset);
    this.#parts.directory.release();
    this.#parts.durability.close(this.#log.logEndOffset);
    this.#parts.tail.clear();
    this.isClosed = true;
  }

  /** Closes the files without writing anything, as a crash would. */
  abandon(): void {
    this.isClosed = true;
    this.#parts.directory.release();
    this.#parts.durability.abandon();
    this.#parts.tail.clear();
    for (const segment of this.#parts.segments.all) segment.closeFiles();
  }
}
