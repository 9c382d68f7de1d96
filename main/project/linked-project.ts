// Reads the project that a cluster is linked to. The link is the file that `highwater/origin.json` names. A cluster that
// was created in a browser has no path, so the uploaded copy of its files takes that role.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import { DiskError } from '../runtime/runtime.ts';
import { readUploadedProject } from './dropped-project.ts';
import { ProjectFileError } from './project-file.ts';
import { hasChanged, readProjectLink } from './project-ownership.ts';
import type { Project } from './project.ts';
import { readProjectWithoutBlocking } from './read-project.ts';
import { hasUnfinishedSeeds } from './seed-progress.ts';

export type LinkedProject =
  | { readonly kind: 'none' }
  /** `project.origin` is absent for an uploaded project. */
  | { readonly kind: 'valid'; readonly project: Project }
  /** The file is missing or invalid. `file` is null for an uploaded project. */
  | {
      readonly kind: 'invalid';
      readonly file: string | null;
      readonly error: ClusterError | ProjectFileError | DiskError;
    };

/** Returns the present content of the project file. `launchFile` is the file of --file, which precedes the stored link. */
export async function readLinkedProject(directory: ClusterDirectory, launchFile?: string): Promise<LinkedProject> {
  const file = launchFile ?? readProjectLink(directory)?.file ?? null;
  try {
    const project = file === null ? readUploadedProject(directory) : await readProjectWithoutBlocking(file);
    return project === null ? { kind: 'none' } : { kind: 'valid', project };
  } catch (error) {
    if (error instanceof ClusterError || error instanceof ProjectFileError || error instanceof DiskError)
      return { kind: 'invalid', file, error };
    throw error;
  }
}

/**
 * Returns the linked file if a start in the app must apply it. An unchanged file is left out, because it would revert
 * the user's later changes to the cluster. So is an invalid or missing one, which must not prevent the start.
 */
export async function readProjectToApply(
  directory: ClusterDirectory,
): Promise<{ readonly project: Project; readonly keepsExistingTopics: boolean } | null> {
  const link = readProjectLink(directory);
  const linked = link && (await readLinkedProject(directory, link.file));
  if (linked?.kind !== 'valid') return null;
  const isDue = hasChanged(link, linked.project) || !directory.hasData;
  return isDue || hasUnfinishedSeeds(directory) ? { project: linked.project, keepsExistingTopics: !isDue } : null;
}
