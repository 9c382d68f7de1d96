// Selects the cluster of a command that must never reach the wrong one. Commands address `default`, whereas a named
// project has its own directory, so a command that is typed in a project's folder could otherwise hit another cluster.

import { basename } from 'node:path';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { findProjectFile } from '../../../main/project/find-project-file.ts';
import { readProjectLink } from '../../../main/project/project-ownership.ts';
import { nodeProcesses } from '../../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { readEnvironmentVariable } from '../options.ts';
import { quotePath } from '../output/quote-path.ts';
import type { ClusterSelectionArguments } from '../shared-options.ts';
import { UsageError } from '../usage.ts';
import { listSavedClusters, readSavedCluster, type SavedCluster } from './saved-clusters.ts';
import {
  hasClusterOption,
  hasClusterSelection,
  selectLocalDataDir,
  selectTarget,
  type ClusterTarget,
} from './select-target.ts';

export type NamedLocalTarget = Extract<ClusterTarget, { kind: 'local' }> & {
  /** The cluster's name and directory, which the command must print before it changes anything. */
  readonly label: string;
};

/**
 * Returns the local cluster that the command line selects. Throws UsageError for a connected cluster, and also if no
 * option names the cluster while the folder's project file did not set it up. A variable is not enough, because it may
 * have been exported for another project.
 */
export function selectProjectCluster(
  command: string,
  parsed: ClusterSelectionArguments,
  workingDirectory = process.cwd(),
): NamedLocalTarget {
  const target = selectLocalTarget(command, parsed);
  const { dataDir } = target;
  const name = readSavedCluster(dataDir)?.name ?? basename(dataDir);
  const file = hasClusterOption(parsed) ? null : findProjectFile(workingDirectory);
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
  return findClusterOfFolder(parsed, dataDir, workingDirectory)?.path ?? dataDir;
}

/**
 * Like `selectTarget`, but prefers the cluster of the folder's project if nothing selects one. If only the default
 * cluster is running, it stays the target.
 */
export function selectTargetOfFolder(
  parsed: ClusterSelectionArguments,
  workingDirectory = process.cwd(),
): ClusterTarget {
  const target = selectTarget(parsed);
  if (target.kind !== 'local') return target;
  const dataDir = preferClusterOfFolder(parsed, target.dataDir, workingDirectory);
  return dataDir === target.dataDir ? target : selectTarget({ ...parsed, values: { ...parsed.values, data: dataDir } });
}

/** Like `selectTargetOfFolder`, for a command that works only on a local cluster. */
export function selectDataDirOfFolder(parsed: ClusterSelectionArguments, workingDirectory = process.cwd()): string {
  return preferClusterOfFolder(parsed, selectLocalDataDir(parsed), workingDirectory);
}

/** Returns a warning if nothing selects a cluster, and the one in `dataDir` does not belong to the folder's project. */
export function warnAboutOtherCluster(
  parsed: ClusterSelectionArguments,
  dataDir: string,
  workingDirectory = process.cwd(),
): string | null {
  const file = findUnselectedProject(parsed, workingDirectory);
  if (file === null || isSetUpBy(dataDir, file)) return null;
  return `this is about the default cluster, and not this folder's project; start that with: highwater up --file ${quotePath(file)}`;
}

function findUnselectedProject(parsed: ClusterSelectionArguments, workingDirectory: string): string | null {
  const isSelected = hasClusterSelection(parsed) || readEnvironmentVariable('HIGHWATER_DATA') !== undefined;
  return isSelected ? null : findProjectFile(workingDirectory);
}

function preferClusterOfFolder(parsed: ClusterSelectionArguments, dataDir: string, workingDirectory: string): string {
  const own = findClusterOfFolder(parsed, dataDir, workingDirectory);
  if (own === null) return dataDir;
  const defaultSupervisor = new ClusterDirectory(dataDir, nodeRuntime().disk).readLiveSupervisor(nodeProcesses());
  return own.runBy === null && defaultSupervisor !== null ? dataDir : own.path;
}

/** Returns null if an option or a variable selects a cluster, or if the folder has no other cluster than `dataDir`. */
function findClusterOfFolder(
  parsed: ClusterSelectionArguments,
  dataDir: string,
  workingDirectory: string,
): SavedCluster | null {
  const file = findUnselectedProject(parsed, workingDirectory);
  if (file === null || isSetUpBy(dataDir, file)) return null;
  // The desktop app and the terminal can each have a cluster for the same file.
  const own = listSavedClusters().clusters.filter(({ path }) => isSetUpBy(path, file));
  return own.find(({ runBy }) => runBy !== null) ?? own[0] ?? null;
}

function selectLocalTarget(command: string, parsed: ClusterSelectionArguments) {
  const target = selectTarget(parsed);
  if (target.kind === 'local') return target;
  throw new UsageError(`${target.name} is a connected cluster, and "highwater ${command}" works only on a local one`);
}

const isSetUpBy = (dataDir: string, file: string): boolean =>
  readProjectLink(new ClusterDirectory(dataDir, nodeRuntime().disk))?.file === file;
