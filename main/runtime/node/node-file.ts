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
import { sharedFsyncBatcher } from './sync-batcher.ts';
import { reportFsyncCompleted } from './sync-progress.ts';

/** The maximum number of buffers in one writev call (IOV_MAX on Linux and macOS). */
const chunkCountMax = 1024;

/**
 * Tracks the files that have a sync in progress. A pending sync keeps its file open, and Windows cannot rename a
 * directory that contains an open file.
 */
export class PendingSyncTracker {
  readonly #files = new Set<NodeFile>();

  async track(file: NodeFile, sync: () => Promise<void>): Promise<void> {
    this.#files.add(file);
    try {
      await sync();
    } finally {
      this.#files.delete(file);
    }
  }

  /**
   * Closes every file under `directory` that has a sync in progress, and abandons that sync, so that the directory can
   * be renamed.
   */
  abandonUnder(directory: string): void {
    for (const file of this.#files) if (file.path.startsWith(`${directory}/`)) file.abandon();
  }
}

export class NodeFile implements File {
  readonly path: string;
  readonly #pendingSyncs: PendingSyncTracker;
  #descriptor: number | null;
  #isAbandoned = false;

  constructor(path: string, descriptor: number, pendingSyncs: PendingSyncTracker) {
    this.path = path;
    this.#descriptor = descriptor;
    this.#pendingSyncs = pendingSyncs;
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
    try {
      await this.#pendingSyncs.track(this, () => sharedFsyncBatcher.sync(descriptor, fdatasync));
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
