// Reads a project file again for a later start in the same run of the app.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { Disk } from '../runtime/runtime.ts';
import type { ProjectOrigin, Project } from './project.ts';
import { readProject } from './read-project.ts';

/** Throws if the file is invalid, or has gained a path that needs the confirmation that only a launch can ask for. */
export function reloadProject(disk: Disk, origin: ProjectOrigin): Project {
  const project = readProject(disk, origin.file);
  const accepted = new Set(origin.outsidePaths.map(({ access }) => access));
  const added = project.origin?.outsidePaths.find(({ access }) => !accepted.has(access));
  if (added === undefined) return project;
  throw new ClusterError('PATH_NOT_CONFIRMED', added.message, 'launch the app again with --file to confirm it');
}
