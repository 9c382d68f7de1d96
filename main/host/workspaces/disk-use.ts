// Measures the disk space that a cluster's files take. An old cluster has tens of thousands of files, so the work is
// done in short slices, between which the app and its clusters continue.

import { isLockGuard } from '../../cluster/operations/free-space.ts';
import { checkpointsFolderOf, listLogDirectories } from '../../cluster/supervisor/own-files.ts';
import type { DiskUse } from '../../contract/workspace-views.ts';
import { assertDefined } from '../../core/assert.ts';
import { pause } from '../../runtime/pause.ts';
import { DiskError, type Disk, type Runtime } from '../../runtime/runtime.ts';

const filesPerSlice = 200;

/** A data directory can also hold the user's files, which are not counted. */
export async function measureDiskUse(
  { disk, clock }: Pick<Runtime, 'disk' | 'clock'>,
  dataDir: string,
): Promise<DiskUse> {
  const checkpoints = `${checkpointsFolderOf(dataDir)}/`;
  const use = { totalBytes: 0, checkpointBytes: 0 };
  let fileCount = 0;
  for (const name of [...listLogDirectories(disk, dataDir), 'highwater']) {
    for (const { path, bytes } of listAllocations(disk, `${dataDir}/${name}`)) {
      use.totalBytes += bytes;
      if (path.startsWith(checkpoints)) use.checkpointBytes += bytes;
      if (++fileCount % filesPerSlice === 0) await pause(clock, 1);
    }
  }
  return use;
}

/** Sizes would mislead, because indexes are sparse, and each of a partition's small files takes a whole block. */
function* listAllocations(disk: Disk, path: string): Generator<{ readonly path: string; readonly bytes: number }> {
  if (isLockGuard(path)) return;
  try {
    yield { path, bytes: assertDefined(disk.allocatedBytes?.(path), 'the space of a file on a real disk') };
    if (disk.isDirectory(path)) for (const name of disk.list(path)) yield* listAllocations(disk, `${path}/${name}`);
  } catch (error) {
    // A running broker may delete a segment at any time.
    if (!(error instanceof DiskError && error.code === 'not-found')) throw error;
  }
}
