// Reads the sources of a start in the app: the cluster's directory, its project file, and the app's command line.

import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { mergeProjectOptions } from '../../project/project-launch.ts';
import type { Project } from '../../project/project.ts';
import { readProjectWithoutBlocking } from '../../project/read-project.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { selectLastingOptions, type EngineOptions } from '../local-cluster/engine-options.ts';

/**
 * Returns the options for another start of a cluster. `launch` holds those that the app was launched with, which for
 * most clusters is only the directory. They are repeated only if the directory does not hold them: if they were
 * discarded, or if the cluster is ephemeral.
 */
export async function readStartSources(
  disk: Disk,
  launch: EngineOptions,
  wasDiscarded = false,
): Promise<EngineOptions> {
  const { dataDir, brokerScript, advertise } = launch;
  const directory = new ClusterDirectory(dataDir, disk);
  const stored = directory.readTopology();
  const given = { ...(launch.project?.given ?? launch), brokerScript };
  // The desktop app replaces a taken port after the file has been merged.
  if (launch.port !== undefined && launch.port !== launch.project?.project.cluster.port) given.port = launch.port;
  const repeatsLaunch = stored === null || wasDiscarded;
  const lasting = {
    ...selectLastingOptions(launch),
    // Saving the form replaces the address of --advertise.
    ...(advertise !== undefined && advertise === stored?.advertise && { advertise }),
  };
  const options = repeatsLaunch
    ? { ...given, prefersQuickRejoin: launch.prefersQuickRejoin === true }
    : { ...lasting, ephemeral: launch.ephemeral === true };
  const project = await reloadProject(launch);
  if (project === null) return (await withLinkedProject(disk, options, given)) ?? withDroppedProject(disk, options);
  const isConfirmed = wasDiscarded && launch.project?.claim?.protectsRecords === false;
  const consent = { confirmation: isConfirmed ? 'asked' : undefined } as const;
  return mergeProjectOptions(disk, options, project, consent, repeatsLaunch ? undefined : given);
}

/** Adds the project file that the cluster is linked to. Returns null if the start need not apply one. */
async function withLinkedProject(disk: Disk, options: EngineOptions, given: EngineOptions) {
  const directory = new ClusterDirectory(options.dataDir, disk);
  const stored = directory.readTopology();
  const due = await readLinkedProjectToApply(disk, directory);
  if (due === null || stored === null) return null;
  const { project, keepsExistingTopics } = due;
  const { describeKeptPort } = await import('../../project/project-changes.ts');
  const keptPort = describeKeptPort(project, stored);
  const warnings = [...project.warnings, ...(keptPort === null ? [] : [project.locate(['cluster', 'port'], keptPort)])];
  // The file's port may belong to another cluster of the app, so the cluster keeps the ports that it was given.
  const merged = mergeProjectOptions(disk, options, { ...project, warnings }, {}, { ...given, port: 0 });
  return { ...merged, project: { ...merged.project, keepsExistingTopics } };
}

export async function readLinkedProjectToApply(disk: Disk, directory: ClusterDirectory) {
  if (!disk.exists(directory.file('origin.json'))) return null;
  return (await import('../../project/linked-project.ts')).readProjectToApply(directory);
}

/** Reads the project file of a launch again. Returns null if it had none, and throws if the file is now invalid. */
export async function reloadProject(launch: EngineOptions): Promise<Project | null> {
  const origin = launch.project?.project.origin;
  return origin === undefined ? null : readProjectWithoutBlocking(origin.file);
}

/** Adds the project file from which the cluster was created in the app, if it has yet to be applied. */
export async function withDroppedProject(disk: Disk, options: EngineOptions): Promise<EngineOptions> {
  const directory = new ClusterDirectory(options.dataDir, disk);
  if (options.project !== undefined || !disk.exists(directory.file('project.json'))) return options;
  const { readPendingProjectFile } = await import('../../project/dropped-project.ts');
  const project = readPendingProjectFile(directory);
  return project === null ? options : { ...options, project };
}
