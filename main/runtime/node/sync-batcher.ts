// Queues file syncs. When many are queued, they are replaced by one sync of the whole file system, if supported (Linux
// 5.8 or later). That is faster, because every sync waits for the device to flush its cache. It matters when a broker
// stops and syncs several files per partition.
//
// An urgent sync bypasses the queue, so a metadata commit does not wait for the files of hundreds of partitions.

import { fstatSync } from 'node:fs';
import { release } from 'node:os';
import { metadataTopicName } from '../../core/ids.ts';
import { isOnDeviceBackedFileSystem } from './file-systems.ts';
import { spawnCommand } from './spawn-command.ts';

/** The system call that syncs a single file. */
export type SyncOneFile = (descriptor: number, done: (error: Error | null) => void) => void;

type QueuedSync = {
  readonly descriptor: number;
  readonly syncOneFile: SyncOneFile;
  resolve(): void;
  reject(error: Error): void;
};

export type WholeFileSystemFlusher = {
  /** Syncs the whole file system that contains the file. Resolves to false if that is unsupported or a write failed. */
  syncFileSystem(descriptor: number): Promise<boolean>;
  /** Returns an id that is equal for all files on the same file system. */
  deviceOf(descriptor: number): number;
};

/**
 * How many queued file syncs run concurrently. Node's thread pool has four threads, and one must stay free for an urgent
 * sync.
 */
const concurrentSyncsMax = 3;
/**
 * When at least this many file syncs are queued, the whole file system is synced instead, unless that has failed
 * before. It is not worthwhile for fewer files, because spawning the `sync` program blocks this process for a few
 * milliseconds.
 */
const fileSystemSyncThreshold = 200;

export class SyncBatcher {
  readonly #fileSystems: WholeFileSystemFlusher;
  #waiting: QueuedSync[] = [];
  #runningCount = 0;
  #urgentCount = 0;
  #isSyncingFileSystems = false;
  #canSyncFileSystems = true;

  constructor(fileSystems: WholeFileSystemFlusher) {
    this.#fileSystems = fileSystems;
  }

  /** Syncs a file. The descriptor must stay open until the promise settles. */
  sync(descriptor: number, syncOneFile: SyncOneFile): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ descriptor, syncOneFile, resolve, reject });
      if (this.#hasFreeSlot) this.#startNext();
      // Start the batch later, so that it includes every sync requested in this event-loop iteration.
      else if (this.#waiting.length === fileSystemSyncThreshold) setImmediate(() => this.#startNext());
    });
  }

  /** Like `sync`, but starts at once, even during a sync of the whole file system. */
  syncUrgently(descriptor: number, syncOneFile: SyncOneFile): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#urgentCount++;
      syncOneFile(descriptor, (error) => {
        this.#urgentCount--;
        if (error === null) resolve();
        else reject(error);
        this.#startNext();
      });
    });
  }

  /** Some devices perform one sync at a time, so the queue slows down while an urgent sync competes with it. */
  get #hasFreeSlot(): boolean {
    return this.#runningCount < (this.#urgentCount > 0 ? 1 : concurrentSyncsMax);
  }

  #startNext(): void {
    if (this.#isSyncingFileSystems) return;
    if (this.#waiting.length >= fileSystemSyncThreshold && this.#canSyncFileSystems) {
      void this.#syncAll(this.#waiting.splice(0));
      return;
    }
    while (this.#hasFreeSlot) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      this.#syncOne(next);
    }
  }

  #syncOne({ descriptor, syncOneFile, resolve, reject }: QueuedSync): void {
    this.#runningCount++;
    syncOneFile(descriptor, (error) => {
      this.#runningCount--;
      if (error === null) resolve();
      else reject(error);
      this.#startNext();
    });
  }

  /**
   * Makes a batch of files durable by flushing their whole file systems. New requests wait until the flush ends,
   * because it may miss their latest writes.
   */
  async #syncAll(files: readonly QueuedSync[]): Promise<void> {
    this.#isSyncingFileSystems = true;
    const unsafe = await this.#syncFileSystems(files).catch(() => files);
    this.#canSyncFileSystems = unsafe.length === 0;
    this.#isSyncingFileSystems = false;
    // Fall back to one fsync per remaining file, so that a write error is reported only for the file that it affects.
    this.#waiting = unsafe.concat(this.#waiting);
    this.#startNext();
  }

  /**
   * Syncs the file systems that contain the files. Returns the files that are still not durable and need an individual
   * sync.
   */
  async #syncFileSystems(files: readonly QueuedSync[]): Promise<readonly QueuedSync[]> {
    const byDevice = new Map<number, QueuedSync[]>();
    for (const file of files) {
      const device = this.#fileSystems.deviceOf(file.descriptor);
      const group = byDevice.get(device);
      if (group === undefined) byDevice.set(device, [file]);
      else group.push(file);
    }
    const unsafe: QueuedSync[] = [];
    for (const group of byDevice.values()) {
      if (!(await this.#fileSystems.syncFileSystem(group[0]?.descriptor ?? -1))) unsafe.push(...group);
      else for (const { resolve } of group) resolve();
    }
    return unsafe;
  }
}

/** Linux reports write failures from a file-system-wide sync only since version 5.8. */
function reportsSyncFailures(): boolean {
  const [major = 0, minor = 0] = release().split('.').map(Number);
  return process.platform === 'linux' && (major > 5 || (major === 5 && minor >= 8));
}

export const sharedFsyncBatcher = new SyncBatcher({
  deviceOf: (descriptor) => fstatSync(descriptor).dev,
  syncFileSystem: (descriptor) => {
    // `sync -f` syncs the whole file system, but older kernels and some file system types report success even if a
    // write failed. On those, return false, so that the caller syncs each file individually.
    if (!reportsSyncFailures() || !isOnDeviceBackedFileSystem(descriptor)) return Promise.resolve(false);
    const program = spawnCommand(['sync', '-f', '/dev/fd/3'], { stdio: ['ignore', 'ignore', 'ignore', descriptor] });
    return new Promise((resolve) => {
      program.on('error', () => resolve(false));
      program.on('exit', (code) => resolve(code === 0));
    });
  },
});

const metadataLogPattern = new RegExp(`/${metadataTopicName}-0(?:/|$)`);

/** Syncs the open file or directory at `path`. Raft's files are urgent, because commits and elections wait for them. */
export function syncInBackground(path: string, descriptor: number, syncOneFile: SyncOneFile): Promise<void> {
  if (metadataLogPattern.test(path)) return sharedFsyncBatcher.syncUrgently(descriptor, syncOneFile);
  return sharedFsyncBatcher.sync(descriptor, syncOneFile);
}
