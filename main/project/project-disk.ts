// Accesses a project's files without blocking the engine's thread, because they may be on a network folder that stalls.
//
// A stalled call cannot be cancelled, and occupies one of Node's few I/O threads. A path therefore has at most one
// `stat` in flight, and a file is read only after its `stat` has returned.

import type { Stats } from 'node:fs';
import fs from 'node:fs/promises';
import { dirname } from 'node:path';
import { ClusterError } from '../cluster/cluster-error.ts';

const responseTimeoutMs = 10_000;
const statsInFlight = new Map<string, Promise<Stats | Error>>();

/** Returns the error of the call, such as ENOENT, as a value. Throws ClusterError if the folder does not respond. */
function statFile(path: string): Promise<Stats | Error> {
  const known = statsInFlight.get(path);
  if (known !== undefined) return known;
  const { promise, resolve, reject } = Promise.withResolvers<Stats | Error>();
  const giveUp = () => reject(new ClusterError('FOLDER_STALLED', `the folder ${dirname(path)} does not respond`));
  const timer = setTimeout(giveUp, responseTimeoutMs).unref();
  const finish = (result: Stats | Error): void => {
    clearTimeout(timer);
    statsInFlight.delete(path);
    resolve(result);
  };
  statsInFlight.set(path, promise);
  fs.stat(path).then(finish, finish);
  return promise;
}

export const isFolderStalled = (error: unknown): error is ClusterError =>
  error instanceof ClusterError && error.code === 'FOLDER_STALLED';

/** Returns a text that changes with the file, or null if it is missing. Throws ClusterError if its folder stalls. */
export async function stampFile(path: string): Promise<string | null> {
  const stats = await statFile(path);
  return stats instanceof Error ? null : [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join(' ');
}

export async function readFileWithoutBlocking(path: string, bytesMax = Infinity): Promise<Uint8Array> {
  const stats = await statFile(path);
  if (stats instanceof Error)
    throw 'code' in stats && stats.code === 'ENOENT' ? new Error(`there is no file ${path}`) : stats;
  if (!stats.isFile()) throw new Error(`${path} is ${stats.isDirectory() ? 'a directory' : 'not a regular file'}`);
  if (stats.size > bytesMax) throw new Error(`${path} is larger than ${bytesMax} bytes`);
  return fs.readFile(path);
}
