// An open file on the real disk. Short reads and writes are continued until they are complete.

import {
  closeSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  ftruncateSync,
  readSync,
  writeSync,
  writevSync,
} from 'node:fs';
import type { File } from '../runtime.ts';
import { DiskError } from '../runtime.ts';
import { toDiskError } from './disk-errors.ts';
import { syncInBackground, type SyncOneFile } from './sync-batcher.ts';
import { reportFsyncCompleted } from './sync-progress.ts';

/** The maximum number of buffers in one writev call (IOV_MAX on Linux and macOS). */
const chunkCountMax = 1024;

/**
 * Tracks the files that have a sync in progress. A pending sync keeps its file open, and Windows cannot rename a
 * directory that contains an open file.
 */
export class PendingSyncTracker {
  /** One entry per sync, because a file can have several syncs in progress. */
  readonly #syncs = new Set<{ readonly file: NodeFile }>();

  async track(file: NodeFile, sync: () => Promise<void>): Promise<void> {
    const entry = { file };
    this.#syncs.add(entry);
    try {
      await sync();
    } finally {
      this.#syncs.delete(entry);
    }
  }

  /**
   * Closes every file under `directory` that has a sync in progress, and abandons that sync, so that the directory can
   * be renamed.
   */
  abandonUnder(directory: string): void {
    for (const { file } of this.#syncs) if (file.path.startsWith(`${directory}/`)) file.abandon();
  }
}

export class NodeFile implements File {
  readonly path: string;
  readonly #pendingSyncs: PendingSyncTracker;
  readonly #syncOneFile: SyncOneFile;
  #descriptor: number | null;
  #isAbandoned = false;

  constructor(
    path: string,
    descriptor: number,
    pendingSyncs: PendingSyncTracker,
    syncOneFile: SyncOneFile = fdatasync,
  ) {
    this.path = path;
    this.#descriptor = descriptor;
    this.#pendingSyncs = pendingSyncs;
    this.#syncOneFile = syncOneFile;
  }

  size(): number {
    return this.#run('size', (descriptor) => fstatSync(descriptor).size);
  }

  read(target: Uint8Array, targetStart: number, length: number, position: number): number {
    return this.#run('read', (descriptor) => {
      let done = 0;
      while (done < length) {
        const count = readSync(descriptor, target, targetStart + done, length - done, position + done);
        if (count === 0) break;
        done += count;
      }
      return done;
    });
  }

  write(source: Uint8Array, position: number): void {
    this.#run('write', (descriptor) => writeFully(descriptor, source, position));
  }

  writeAll(sources: readonly Uint8Array[], position: number): void {
    this.#run('write', (descriptor) => {
      let next = position;
      for (let start = 0; start < sources.length; start += chunkCountMax) {
        const group = sources.length <= chunkCountMax ? sources : sources.slice(start, start + chunkCountMax);
        next = writeGroup(descriptor, group, next);
      }
    });
  }

  truncate(length: number): void {
    this.#run('truncate', (descriptor) => ftruncateSync(descriptor, length));
  }

  syncNow(): void {
    this.#run('sync', fdatasyncSync);
    reportFsyncCompleted();
  }

  async sync(): Promise<void> {
    const descriptor = this.#open('sync');
    // The file may be abandoned while this sync is queued. Its descriptor is then closed, and the same number may
    // already belong to another file.
    const syncUnlessAbandoned: SyncOneFile = (_, done) =>
      this.#isAbandoned ? queueMicrotask(() => done(null)) : this.#syncOneFile(descriptor, done);
    try {
      await this.#pendingSyncs.track(this, () => syncInBackground(this.path, descriptor, syncUnlessAbandoned));
      reportFsyncCompleted();
    } catch (error) {
      if (!this.#isAbandoned) throw toDiskError(error, this.path, 'sync');
    }
  }

  /** Closes the file and abandons its pending sync, whose result is no longer needed. */
  abandon(): void {
    this.#isAbandoned = true;
    this.close();
  }

  close(): void {
    const descriptor = this.#descriptor;
    if (descriptor === null) return;
    this.#descriptor = null;
    try {
      closeSync(descriptor);
    } catch (error) {
      throw toDiskError(error, this.path, 'close');
    }
  }

  #open(operation: string): number {
    if (this.#descriptor === null) throw new DiskError('io', this.path, `${this.path} is closed (${operation})`);
    return this.#descriptor;
  }

  #run<T>(operation: string, action: (descriptor: number) => T): T {
    const descriptor = this.#open(operation);
    try {
      return action(descriptor);
    } catch (error) {
      throw toDiskError(error, this.path, operation);
    }
  }
}

export function writeFully(descriptor: number, source: Uint8Array, position: number): void {
  let done = 0;
  while (done < source.length) done += writeSync(descriptor, source, done, source.length - done, position + done);
}

/** Writes the chunks and returns the position after them. */
function writeGroup(descriptor: number, sources: readonly Uint8Array[], position: number): number {
  let written = writevSync(descriptor, sources, position);
  let next = position;
  for (const source of sources) {
    // Normally writev writes everything. After a short write, finish the rest chunk by chunk.
    if (written < source.length) writeFully(descriptor, source.subarray(written), next + written);
    written = Math.max(0, written - source.length);
    next += source.length;
  }
  return next;
}
