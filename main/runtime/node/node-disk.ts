// The real disk, mostly through synchronous calls. System errors are converted to DiskErrors that name the path and the
// operation.

import {
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fstatSync,
  fsync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmdirSync,
  rmSync,
  statfsSync,
  statSync,
  unlinkSync,
  utimesSync,
} from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { formatBytes } from '../../core/text/format.ts';
import { DiskError, type Disk, type OpenMode } from '../runtime.ts';
import { systemErrorCode, toDiskError } from './disk-errors.ts';
import { syncInBackground } from './sync-batcher.ts';
import { reportFsyncCompleted } from './sync-progress.ts';
import { isFileInUse, retryWhileInUse } from './files-in-use.ts';
import { acquireLockFile } from './lock-file.ts';
import { makeDirectories } from './make-directories.ts';
import { PendingSyncTracker, NodeFile, writeFully } from './node-file.ts';
import { isMarkerFromCurrentBoot, writePowerLossMarker } from './power-mark.ts';

const openFlags: Readonly<Record<OpenMode, number>> = {
  read: constants.O_RDONLY,
  write: constants.O_RDWR,
  create: constants.O_RDWR | constants.O_CREAT,
};

/** Node's built-in retry options for files that are in use on Windows. */
const fileInUseRetries = { maxRetries: process.platform === 'win32' ? 8 : 0, retryDelay: 20 };

/** The file mode that gives access only to the owner, because the files hold records, tokens and configs. */
const privateFile = 0o600;
const privateDirectory = 0o700;

function run<T>(path: string, operation: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw toDiskError(error, path, operation);
  }
}

async function runAsync(path: string, operation: string, action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (error) {
    throw toDiskError(error, path, operation);
  }
}

export function nodeDisk(isWindows = process.platform === 'win32'): Disk {
  const pendingSyncs = new PendingSyncTracker();
  // Removals run one at a time. Thousands at once would fill the thread pool's queue, and every sync would wait there.
  let removals: Promise<unknown> = Promise.resolve();
  return {
    lacksSparseFiles: isWindows,
    hasInexactFreeSpace: process.platform === 'darwin',
    // The unit of `blocks` is 512 bytes on every system.
    allocatedBytes: (path) => run(path, 'stat', () => statSync(path).blocks * 512),
    link: (from, to) => run(to, 'link', () => linkSync(from, to)),
    open: (path, mode) =>
      new NodeFile(
        path,
        run(path, 'open', () => retryWhileInUse(() => openSync(path, openFlags[mode], privateFile))),
        pendingSyncs,
      ),
    exists: (path) => existsSync(path),
    isDirectory: (path) =>
      run(path, 'inspect', () => statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false),
    list: (path) => run(path, 'list', () => readdirSync(path).sort()),
    makeDirectory: (path) => run(path, 'make directory', () => makeDirectories(path, privateDirectory)),
    remove: (path) => run(path, 'remove', () => retryWhileInUse(() => remove(path))),
    removeTree: (path) =>
      run(path, 'remove', () => retryWhileInUse(() => rmSync(path, { recursive: true, force: true }), isWindows)),
    discard: (path) => {
      const removal = removals.then(() => runAsync(path, 'remove', () => discard(path, isWindows)));
      removals = Promise.allSettled([removal]);
      return removal;
    },
    rename: (from, to, mode) => {
      if (isWindows) pendingSyncs.abandonUnder(from);
      run(from, `rename to ${to}`, () =>
        retryWhileInUse(() => renameSync(from, to), mode === 'no-wait' ? false : undefined),
      );
    },
    syncDirectory: (path) => run(path, 'sync directory', () => syncDirectory(path)),
    syncDirectoryAsync: (path) => runAsync(path, 'sync directory', () => syncDirectoryAsync(path)),
    readFile: (path, bytesMax = Infinity) =>
      run(path, 'read', () => retryWhileInUse(() => readWholeFile(path, bytesMax))),
    writeFileAtomic: (path, bytes) => run(path, 'write', () => writeFileAtomic(path, bytes)),
    isSameDirectory: (first, second) => run(first, 'inspect', () => identify(first) === identify(second)),
    modifiedMs: (path) => run(path, 'read time', () => statSync(path).mtimeMs),
    setModifiedMs: (path, ms) => run(path, 'set time', () => utimesSync(path, ms / 1000, ms / 1000)),
    markPower: (path) => run(path, 'write', () => writePowerLossMarker(path)),
    hasKeptPower: isMarkerFromCurrentBoot,
    volume: (path) =>
      run(path, 'read volume size', () => {
        const { bsize, blocks, bavail } = statfsSync(path);
        return { totalBytes: bsize * blocks, usableBytes: bsize * bavail };
      }),
    lock: acquireLockFile,
  };
}

function identify(path: string): string {
  const entry = existsSync(path) ? statSync(path, { bigint: true }) : null;
  return entry === null ? path : `${entry.dev}:${entry.ino}`;
}

/** The limit for a pipe or a device such as /dev/zero, which has no size and may never end. */
const streamBytesMax = 64 * 1024 * 1024;
/** A start reads three small files per partition. They skip `readFileSync`, which would inspect each one again. */
const smallFileBytesMax = 4096;

function readWholeFile(path: string, bytesMax: number): Buffer {
  const descriptor = openSync(path, 'r');
  try {
    const entry = fstatSync(descriptor);
    if (entry.size > bytesMax) throw new Error(`it is too large (${formatBytes(entry.size)})`);
    if (entry.isFile() && entry.size > 0 && entry.size <= smallFileBytesMax) {
      const whole = Buffer.allocUnsafe(entry.size);
      if (readSync(descriptor, whole, 0, whole.length, 0) === whole.length) return whole;
    }
    if (entry.isFile()) return readFileSync(descriptor);
    const bytes = Buffer.allocUnsafe(streamBytesMax + 1);
    for (let length = 0; length < bytes.length;) {
      const count = readSync(descriptor, bytes, length, bytes.length - length, null);
      if (count === 0) return Buffer.from(bytes.subarray(0, length));
      length += count;
    }
    throw new Error(`it is a device or pipe with more than ${streamBytesMax / 1_048_576} MB, which is the limit`);
  } finally {
    closeSync(descriptor);
  }
}

function remove(path: string): void {
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) return;
  if (entry.isDirectory()) rmdirSync(path);
  else unlinkSync(path);
}

/**
 * Removes a file or a directory tree asynchronously. On Windows, rejects with a 'busy' DiskError if a file stays in
 * use, so that the caller can try again later.
 */
async function discard(path: string, isWindows: boolean): Promise<void> {
  try {
    await rm(path, { recursive: true, force: true, ...fileInUseRetries });
  } catch (error) {
    if (!isWindows || !isFileInUse(error)) throw error;
    throw new DiskError('busy', path, `${path}: in use by another program (remove)`, error);
  }
}

/**
 * Syncs a directory's entries. Does nothing on Windows, where Node's `fsync` fails on a directory opened for reading.
 */
function syncDirectory(path: string): void {
  if (process.platform === 'win32') return;
  const descriptor = openSync(path, constants.O_RDONLY);
  try {
    fsyncSync(descriptor);
    reportFsyncCompleted();
  } catch (error) {
    if (!hasNoDirectorySync(error)) throw error;
  } finally {
    closeSync(descriptor);
  }
}

async function syncDirectoryAsync(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const directory = await open(path, constants.O_RDONLY);
  try {
    await syncInBackground(path, directory.fd, fsync);
    reportFsyncCompleted();
  } catch (error) {
    if (!hasNoDirectorySync(error)) throw error;
  } finally {
    await directory.close();
  }
}

/**
 * Whether the error means that the file system cannot sync directories, which is true of some network and container
 * file systems.
 */
function hasNoDirectorySync(error: unknown): boolean {
  return systemErrorCode(error) === 'EINVAL';
}

function writeFileAtomic(path: string, bytes: Uint8Array): void {
  const temporary = `${path}.tmp`;
  const descriptor = retryWhileInUse(() => openSync(temporary, openFlags.create, privateFile));
  try {
    // Set the mode explicitly, because a leftover temporary file would otherwise keep its old mode.
    if (process.platform !== 'win32') fchmodSync(descriptor, privateFile);
    ftruncateSync(descriptor, 0);
    writeFully(descriptor, bytes, 0);
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  retryWhileInUse(() => renameSync(temporary, path));
  syncDirectory(dirname(path));
}
