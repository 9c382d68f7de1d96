// Copies directories and measures their size. A copy yields to the event loop after each chunk, so that it does not
// delay broker telemetry.

import type { Clock, Disk } from '../../runtime/runtime.ts';

const chunkBytes = 4 * 1024 * 1024;

/** Copies a directory tree. `throwIfCancelled` runs after each chunk, and can abort the copy. */
export async function copyDirectoryTree(
  disk: Disk,
  clock: Clock,
  from: string,
  to: string,
  throwIfCancelled: () => void,
): Promise<void> {
  disk.makeDirectory(to);
  for (const name of disk.list(from)) {
    const [source, target] = [`${from}/${name}`, `${to}/${name}`];
    if (disk.isDirectory(source)) await copyDirectoryTree(disk, clock, source, target, throwIfCancelled);
    else await copyFile(disk, clock, source, target, throwIfCancelled);
  }
  disk.syncDirectory(to);
}

async function copyFile(
  disk: Disk,
  clock: Clock,
  from: string,
  to: string,
  throwIfCancelled: () => void,
): Promise<void> {
  const source = disk.open(from, 'read');
  const target = disk.open(to, 'create');
  try {
    const size = source.size();
    const chunk = new Uint8Array(Math.max(1, Math.min(chunkBytes, size)));
    for (let position = 0; position < size;) {
      const count = source.read(chunk, 0, chunk.length, position);
      if (count === 0) break;
      target.write(chunk.subarray(0, count), position);
      position += count;
      await new Promise<void>((resolve) => clock.soon(resolve));
      throwIfCancelled();
    }
    target.syncNow();
  } finally {
    source.close();
    target.close();
  }
  // Preserve the file's modification time, because time-based retention uses it for a segment whose records have no
  // timestamps.
  disk.setModifiedMs(to, disk.modifiedMs(from));
}

/** Returns the total size of all files under a path, or 0 if it does not exist. */
export function directorySizeBytes(disk: Disk, path: string): number {
  if (!disk.exists(path)) return 0;
  if (!disk.isDirectory(path)) return fileBytes(disk, path);
  return disk.list(path).reduce((sum, name) => sum + directorySizeBytes(disk, `${path}/${name}`), 0);
}

function fileBytes(disk: Disk, path: string): number {
  const file = disk.open(path, 'read');
  try {
    return file.size();
  } finally {
    file.close();
  }
}
