// Selects the cluster of a command that must never reach the wrong one. Commands address `default`, whereas a named
// project has its own directory, so a command that is typed in a project's folder could otherwise hit another cluster.

import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { readProjectLink } from '../../../main/project/project-ownership.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { readEnvironmentVariable } from '../options.ts';
import { quotePath } from '../output/quote-path.ts';
import type { ClusterSelectionArguments } from '../shared-options.ts';
import { UsageError } from '../usage.ts';
import { listSavedClusters, readSavedCluster } from './saved-clusters.ts';
import { hasClusterSelection, selectTarget, type ClusterTarget } from './select-target.ts';

export type NamedLocalTarget = Extract<ClusterTarget, { kind: 'local' }> & {
  /** The cluster's name and directory, which the command must print before it changes anything. */
  readonly label: string;
};

/**
 * Returns the local cluster that the command line selects. Throws UsageError for a connected cluster, and also if no
 * cluster is given while the nearest highwater.yaml did not set up the default one.
 */
export function selectProjectCluster(
  command: string,
  parsed: ClusterSelectionArguments,
  workingDirectory = process.cwd(),
): NamedLocalTarget {
  const target = selectLocalTarget(command, parsed);
  const { dataDir } = target;
  const name = readSavedCluster(dataDir)?.name ?? basename(dataDir);
  const file = hasClusterSelection(parsed) ? null : findProjectFile(workingDirectory);
  if (file === null || isSetUpBy(dataDir, file)) return { ...target, name, label: `${name} (${dataDir})` };
  const { clusters } = listSavedClusters();
  const selectorOf = (path: string): string => {
    const saved = clusters.find((each) => each.path === path)?.name ?? '';
    const isUnique = clusters.filter((each) => each.name === saved).length === 1;
    return isUnique && /^[\w.-]+$/.test(saved) ? `--cluster ${saved}` : `--data ${quotePath(path)}`;
  };
  const owner = clusters.find(({ path, settings }) => settings.kind === 'local' && isSetUpBy(path, file));
  const addressed = `nothing was changed: "highwater ${command}" addresses the cluster ${name}`;
  throw new UsageError(
    owner === undefined
      ? `${addressed}, which was not started with ${file}; name the cluster that you mean, for example with ${selectorOf(dataDir)}`
      : `${addressed}, but ${file} belongs to ${owner.name}; add ${selectorOf(owner.path)} or ${selectorOf(dataDir)}`,
  );
}

/**
 * Returns the directory of the local cluster that the command line or $HIGHWATER_DATA selects. Without either, it
 * prefers the cluster that the nearest highwater.yaml has set up.
 */
export function locateClusterOfProject(
  command: string,
  parsed: ClusterSelectionArguments,
  workingDirectory = process.cwd(),
): string {
  const { dataDir } = selectLocalTarget(command, parsed);
  const isSelected = hasClusterSelection(parsed) || readEnvironmentVariable('HIGHWATER_DATA') !== undefined;
  const file = isSelected ? null : findProjectFile(workingDirectory);
  if (file === null || isSetUpBy(dataDir, file)) return dataDir;
  return listSavedClusters().clusters.find(({ path }) => isSetUpBy(path, file))?.path ?? dataDir;
}

function selectLocalTarget(command: string, parsed: ClusterSelectionArguments) {
  const target = selectTarget(parsed);
  if (target.kind === 'local') return target;
  throw new UsageError(`${target.name} is a connected cluster, and "highwater ${command}" works only on a local one`);
}

/** Searches the folder and its parents, because a command is often typed in a subfolder of the project. */
function findProjectFile(workingDirectory: string): string | null {
  for (let folder = realpathSync.native(workingDirectory); ; folder = dirname(folder)) {
    const file = join(folder, 'highwater.yaml');
    if (existsSync(file)) return file;
    if (existsSync(join(folder, '.git')) || folder === homedir() || folder === dirname(folder)) return null;
  }
}

const isSetUpBy = (dataDir: string, file: string): boolean =>
  readProjectLink(new ClusterDirectory(dataDir, nodeRuntime().disk))?.file === file;
