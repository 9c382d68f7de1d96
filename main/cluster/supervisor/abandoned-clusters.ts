// Deletes ephemeral clusters that a killed supervisor left in the system's temporary directory. This runs whenever an
// ephemeral cluster starts.

import { readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Processes } from '../../runtime/processes.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { LockedDirectory } from './locked-directory.ts';
import { readEphemeralClusterMarker } from './ephemeral-marker.ts';

/** Matches the names created by `makeTemporaryDirectory`. */
const temporaryName = /^highwater-(?:[a-z]+-)?[A-Za-z0-9]{6}$/;

export async function removeAbandonedClusters({ disk, clock }: Runtime, processes: Processes): Promise<void> {
  for (const name of readdirSync(tmpdir()).filter((each) => temporaryName.test(each))) {
    const path = join(tmpdir(), name);
    try {
      // A cluster is abandoned only if its lock file exists and no process holds the lock. Call `lockHolder` before
      // `exists`. In the opposite order, a cluster that shuts down between the two calls would seem to have a lock file
      // without a holder.
      const lock = `${path}/highwater/lock`;
      const isStale = processes.lockHolder(lock) === null && disk.exists(lock);
      if (!isStale || readEphemeralClusterMarker(disk, path)?.isDirectoryOwn !== true) continue;
      const directory = await LockedDirectory.acquire({ disk, clock }, processes, path, { ephemeral: true });
      directory.release();
    } catch (error) {
      // A ClusterError or DiskError is expected here, for example if the cluster is in use or belongs to another user.
      // Skip that cluster, and rethrow any other error.
      if (!(error instanceof ClusterError) && !(error instanceof DiskError)) throw error;
    }
  }
}
