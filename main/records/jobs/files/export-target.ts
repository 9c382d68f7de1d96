// The destination of an export, and its implementation for a file that the user chose.

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { type FileHandle, open, rm, stat } from 'node:fs/promises';
import { dirname, join, parse } from 'node:path';
import { ClusterError } from '../../../cluster/cluster-error.ts';
import { errorMessage } from '../../../core/error-message.ts';
import { renameWhenFree } from '../../../runtime/node/files-in-use.ts';
import type { Disk } from '../../../runtime/runtime.ts';

/** `path` is null for a download. `warning` explains why the file does not have the chosen name. */
export type SavedFile = { readonly path: string | null; readonly warning?: string };

export type ExportTarget = {
  readonly downloadPath: string | null;
  /** Absent for a download. */
  readonly chosenPath?: string;
  /** The file that holds the records until they are committed. Absent for a download. */
  readonly partialPath?: string;
  write(bytes: Uint8Array): Promise<void>;
  /** Drops everything that was written so far. */
  restart(): Promise<void>;
  /** Completes the file. `part` is set if records are missing from it. */
  commit(part: number | null): Promise<SavedFile>;
  /** Removes whatever was not committed. */
  close(): Promise<void>;
};

export function toFileError(failure: string, error: unknown): ClusterError {
  const { code } = Object(error) as NodeJS.ErrnoException;
  return code === 'ENOSPC' || code === 'EDQUOT'
    ? new ClusterError('DISK_FULL', `${failure}, because the disk is full`, 'free some space, and try again', error)
    : new ClusterError('FILE_FAILED', `${failure}: ${errorMessage(error)}`, null, error);
}

/** A single write may store only a part of the bytes, as on a disk that is filling up. Returns the position after them. */
export async function writeAt(handle: FileHandle, position: number, bytes: Uint8Array): Promise<number> {
  for (let done = 0; done < bytes.length;)
    done += (await handle.write(bytes, done, bytes.length - done, position + done)).bytesWritten;
  return position + bytes.length;
}

/** Writes beside `path`. A file that is already there is replaced only by a complete export, which keeps its permissions. */
export async function openFileTarget(path: string, disk: Pick<Disk, 'syncDirectoryAsync'>): Promise<ExportTarget> {
  const fail = (error: unknown) => Promise.reject(toFileError(`${path} could not be saved`, error));
  const aside = join(dirname(path), `highwater-export-${randomBytes(4).toString('hex')}.partial`);
  const existing = existsSync(path) ? await stat(path) : null;
  if (existing?.isFile() === false) return fail(new Error('it is not a regular file'));
  const handle = await open(aside, 'wx', existing?.mode).catch(fail);
  let size = 0;
  let isKept = false;
  const commit = async (part: number | null): Promise<SavedFile> => {
    await handle.sync();
    await handle.close();
    const finalPath = part === null ? path : findUnusedPartPath(path, part);
    let saved: SavedFile = { path: finalPath };
    try {
      await renameWhenFree(aside, finalPath);
    } catch (error) {
      // The records may have taken long to read, and the cluster may have deleted them since.
      isKept = existsSync(aside);
      if (!isKept) throw error;
      const cause = (error as NodeJS.ErrnoException).code ?? errorMessage(error);
      const advice = 'Close any program that uses either file, and rename it yourself.';
      saved = { path: aside, warning: `${aside} could not be renamed to ${finalPath} (${cause}). ${advice}` };
    }
    // A folder that may be written but not listed cannot be synced. The file is there all the same.
    await disk.syncDirectoryAsync(dirname(path)).catch(() => undefined);
    return saved;
  };
  return {
    downloadPath: null,
    chosenPath: path,
    partialPath: aside,
    async write(bytes) {
      size = await writeAt(handle, size, bytes).catch(fail);
    },
    async restart() {
      await handle.truncate().catch(fail);
      size = 0;
    },
    commit: (part) => commit(part).catch(fail),
    close: () => handle.close().finally(() => (isKept ? undefined : rm(aside, { force: true }))),
  };
}

export function toPartPath(path: string, part: number): string {
  const { dir, name, ext } = parse(path);
  return join(dir, `${name.replace(/-part-\d+$/, '')}-part-${part}${ext}`);
}

function findUnusedPartPath(path: string, part: number): string {
  const { dir, name, ext } = parse(toPartPath(path, part));
  for (let attempt = 1; ; attempt++) {
    const candidate = join(dir, `${name}${attempt > 1 ? ` (${attempt})` : ''}${ext}`);
    if (!existsSync(candidate)) return candidate;
  }
}
