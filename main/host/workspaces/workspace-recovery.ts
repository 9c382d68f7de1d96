// Recovers the interrupted operations of a workspace that no process is using.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { isLockFileName, removeIfEmpty } from '../../cluster/supervisor/own-files.ts';
import { withLockedDirectory, type Machine } from '../../cluster/supervisor/recover-directory.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { baseName } from './workspace-folders.ts';

/**
 * A local cluster keeps its notes for its next start. The notes of a connection or of a removed cluster are
 * returned. If the recovery fails, the operation stays in the journal, and the workspace's row shows it.
 */
export async function recoverWorkspace(machine: Machine, directory: ClusterDirectory): Promise<string[]> {
  const { disk } = machine.runtime;
  const folder = `${directory.path}/highwater`;
  const keepsNotes = () => disk.exists(directory.file('cluster.json'));
  try {
    if (!disk.exists(folder) || directory.isEphemeral) return [];
    const hasOnlyLock = disk.list(folder).every(isLockFileName);
    const hasNotesToReturn = !keepsNotes() && directory.journal.listNotes().length > 0;
    if (!hasOnlyLock && !hasNotesToReturn && !directory.journal.needsRecovery) return [];
    const notes = await withLockedDirectory(machine, directory.path, ({ journal }) =>
      keepsNotes() ? [] : journal.takeNotes(),
    );
    for (const path of [folder, directory.path]) removeIfEmpty(disk, path);
    return notes.map((note) => `${baseName(directory.path)}: ${note}.`);
  } catch (error) {
    if (error instanceof ClusterError || error instanceof DiskError) return [];
    throw error;
  }
}
