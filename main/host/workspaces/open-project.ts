// Finds or creates the cluster of a project file that the user opened, and links the two.

import { basename, dirname } from 'node:path';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { resolveSettings } from '../../cluster/supervisor/resolve-settings.ts';
import type { ProjectUpload } from '../../contract/project-source.ts';
import { createWorkspaceFromProject, loadUpload, type WorkspaceFactory } from '../../project/dropped-project.ts';
import { readLinkedProject } from '../../project/linked-project.ts';
import { settingsOfProject } from '../../project/project-launch.ts';
import { locateProjectFile } from '../../project/project-origin.ts';
import { linkProject, readProjectLink } from '../../project/project-ownership.ts';
import { readProject } from '../../project/read-project.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { isSameName, type ClusterNodes, type WorkspaceStore } from './workspace-store.ts';

export { summarizeProject } from '../../project/dropped-project.ts';

/** Leaves room for a number within the limit of a workspace's name. */
const nameLengthMax = 56;

/** Asks whether a project takes over the cluster that has its name. `file` is the cluster's missing project file. */
export type ConfirmTakeover = (cluster: {
  readonly name: string;
  readonly file: string | undefined;
}) => Promise<boolean>;

/** Returns the id of the file's cluster. Throws ClusterError or ProjectFileError. */
export async function openProject(
  disk: Disk,
  store: WorkspaceStore,
  path: string,
  confirmTakeover: ConfirmTakeover,
): Promise<string> {
  const file = locateProjectFile(path);
  const { workspaces } = store.list();
  const clusters = workspaces
    .filter(({ settings }) => settings.kind === 'local')
    .map(({ id, name }) => ({ id, name, file: readProjectLink(store.directoryOf(id))?.file }));
  // The default cluster may have been started with the file once, so a cluster of its own comes first.
  const linked = clusters.filter((each) => each.file === file);
  const known = linked.find(({ id }) => id !== store.homeId) ?? linked[0];
  if (known !== undefined) return known.id;
  const project = readProject(disk, file);
  // A missing file may have moved here, but it may also be on another branch of an unrelated project.
  const named = clusters.find((each) => each.name === project.name && !(each.file && disk.exists(each.file)));
  if (named !== undefined && (await confirmTakeover(named))) {
    linkProject(store.directoryOf(named.id), file);
    return named.id;
  }
  const stem = (project.name ?? basename(dirname(file))).slice(0, nameLengthMax).trim() || 'Project';
  let name = stem;
  for (let number = 2; workspaces.some((each) => isSameName(each.name, name)); number++) name = `${stem} ${number}`;
  return (await createWorkspaceFromProject(project, factoryOf(store, name), (created) => linkProject(created, file)))
    .id;
}

/** Returns the nodes that a cluster's project file requests. A file that is missing or invalid requests nothing. */
export async function readProjectNodes(directory: ClusterDirectory): Promise<Partial<ClusterNodes>> {
  const linked = await readLinkedProject(directory);
  if (linked.kind !== 'valid') return {};
  const file = settingsOfProject(linked.project);
  const { brokers, controllers } = resolveSettings({ options: {}, file, stored: null }).definition;
  return { ...(file.brokers !== undefined && { brokers }), ...(file.controllers !== undefined && { controllers }) };
}

export function createFromUpload(store: WorkspaceStore, name: string, upload: ProjectUpload) {
  return createWorkspaceFromProject(loadUpload(upload), factoryOf(store, name), (created) =>
    created.writeDocument('project.json', upload),
  );
}

const factoryOf = (store: WorkspaceStore, name: string): WorkspaceFactory => ({
  create: (settings, fill) => store.create({ name, settings }, { fill }),
  usedPorts: () => store.list().workspaces.flatMap(({ ports }) => ports),
});
