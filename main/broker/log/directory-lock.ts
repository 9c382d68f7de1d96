// Locks a log directory. Two processes that wrote to the same directory would corrupt its logs.

import { DiskError, type Disk, type File } from '../../runtime/runtime.ts';
import { LogDirectoryError } from './log-error.ts';
import { joinPath } from './segment-names.ts';

const lockName = '.lock';
const holderName = '.highwater-lock';

/**
 * Locks a log directory with a file that identifies this process. Also creates the empty `.lock` file that a Kafka log
 * directory has. Throws LogDirectoryError if the directory is missing or cannot be locked.
 */
export function lockDirectory(options: {
  readonly disk: Disk;
  readonly path: string;
  /**
   * Path of the lock file that identifies the process holding the directory. Defaults to a file inside the log
   * directory.
   */
  readonly lockFile?: string;
}): { release(): void } {
  const { disk, path } = options;
  if (!disk.isDirectory(path)) {
    throw new LogDirectoryError(`${path} does not exist. Create the cluster first, or correct the data directory.`);
  }
  let holder: { release(): void };
  let file: File;
  try {
    holder = disk.lock(options.lockFile ?? joinPath(path, holderName));
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    const advice =
      error.code === 'busy'
        ? 'Stop that process, or use another data directory.'
        : 'Make the directory writable for this user.';
    throw new LogDirectoryError(`${path} can't be locked: ${error.message}. ${advice}`, { cause: error });
  }
  try {
    file = disk.open(joinPath(path, lockName), 'create');
  } catch (error) {
    holder.release();
    throw error;
  }
  return {
    release: () => {
      file.close();
      // Ignore a disk error while removing Kafka's `.lock` file. A leftover file is harmless, because it is empty and
      // locks nothing.
      ignoringDiskErrors(() => disk.remove(joinPath(path, lockName)));
      ignoringDiskErrors(() => holder.release());
    },
  };
}

function ignoringDiskErrors(action: () => void): void {
  try {
    action();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
  }
}
