// Decides whether a project file may be applied to the cluster in a data directory. A cluster remembers its project in
// `highwater/origin.json`, because two projects can have the same name, and one's retention would delete the other's
// records.

import * as v from 'valibot';
import { ClusterError } from '../cluster/cluster-error.ts';
import { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import { listLogDirectories } from '../cluster/supervisor/own-files.ts';
import { findRecordLoss } from '../core/settings/config-losses.ts';
import { DiskError, type Disk } from '../runtime/runtime.ts';
import type { Project, ProjectOrigin } from './project.ts';

const appliedSchema = v.object({
  /** `ProjectOrigin.digest`, or empty while a part of the file has yet to be applied. */
  digest: v.string(),
  topics: v.array(v.string()),
  /** The file's presets as JSON. */
  presets: v.string(),
  /** The port of the file's first broker, or 0 if the file leaves it open. */
  port: v.number(),
});

export type AppliedProject = v.InferOutput<typeof appliedSchema>;

const ownerSchema = v.object({
  file: v.string(),
  checksum: v.string(),
  /** The uses of paths that the user confirmed in version 0.9 or earlier. risk-review.ts stores later acceptances. */
  confirmedAccess: v.array(v.string()),
  /** The names of the file's users when it was last applied. */
  users: v.optional(v.array(v.string())),
  /** The file as it was last applied. Version 0.12 and earlier did not store it. */
  applied: v.optional(appliedSchema),
});

type ClusterOwner = v.InferOutput<typeof ownerSchema>;

export type ProjectConsent = {
  /**
   * `asked` if the user has confirmed the result of `listProjectConcerns`, and `all` for --yes. Without it, the concerns
   * become warnings.
   */
  readonly confirmation?: 'asked' | 'all' | undefined;
  /** True if the data directory was derived from the project's name, rather than chosen by the user. */
  readonly isDirectoryNamed?: boolean;
};

export type ProjectClaim = {
  /** The contents of origin.json to write, or null if the cluster keeps its owner. */
  readonly owner: ClusterOwner | null;
  /** True if the cluster's records may be another project's. Settings that would delete them are then not applied. */
  readonly protectsRecords: boolean;
  /** True if the file has settings that the running cluster cannot take. The next start then applies the file again. */
  readonly needsRestart?: boolean;
};

/** Reports a cluster that belongs to another project. `dataDir` is null for a temporary cluster. */
export function listProjectConcerns(disk: Disk, dataDir: string | null, { origin }: Project): string[] {
  if (origin === undefined) return [];
  const owner = dataDir === null ? null : readOwner(disk, dataDir);
  if (dataDir === null || owner === null || owner.file === origin.file) return [];
  const takeover = `starting applies ${origin.file} to it, and a shorter retention would delete its records`;
  return [`${describeOwner(dataDir, owner)}; ${takeover}`];
}

export function readConfirmedPaths(directory: ClusterDirectory, file: string | undefined): ReadonlySet<string> {
  const owner = directory.readDocument('origin.json', ownerSchema);
  return new Set(owner?.file === file ? owner?.confirmedAccess : []);
}

/**
 * Decides how a project is applied to the cluster in `dataDir`. Throws ClusterError if only the project's name connects
 * it to the cluster of an unrelated project.
 */
export function claimCluster(
  disk: Disk,
  dataDir: string,
  origin: ProjectOrigin,
  { confirmation, isDirectoryNamed = false }: ProjectConsent,
): ProjectClaim & { readonly warnings: readonly string[] } {
  const { file, checksum } = origin;
  const stored = readOwner(disk, dataDir);
  const confirmedAccess = stored?.file === file ? stored.confirmedAccess : [];
  const owner = { file, checksum, confirmedAccess };
  if (stored === null) {
    // A cluster with data but no owner was started without a project file, or by an earlier Highwater version.
    return { owner, protectsRecords: hasData(disk, dataDir) && confirmation !== 'all', warnings: [] };
  }
  if (stored.file === file) return { owner, protectsRecords: false, warnings: [] };
  const conflict = describeOwner(dataDir, stored);
  if (confirmation !== undefined) {
    return { owner, protectsRecords: false, warnings: [`${conflict}; it now belongs to ${file}`] };
  }
  const hasMoved = !disk.exists(stored.file);
  const isRelated = hasMoved || stored.checksum === checksum || folderOf(stored.file) === folderOf(file);
  if (isDirectoryNamed && !isRelated) {
    const advice = `change the name in ${file}, choose a directory with --data, or add --yes to apply it to that cluster`;
    throw new ClusterError('ANOTHER_PROJECT', conflict, advice);
  }
  const warning = `${conflict}; ${file} is applied to it, except for settings that would delete records`;
  return { owner: hasMoved ? owner : null, protectsRecords: true, warnings: [warning] };
}

/** Whether changing a topic or broker setting from `current` to `value` can delete records that would have been kept. */
export function canDeleteRecords(name: string, value: string, current: string | null): boolean {
  const loss = findRecordLoss({ name, before: current, after: value });
  return loss === 'retention' || loss === 'tombstones' || loss === 'cleanup-policy' || loss === 'tiering-off';
}

/** Returns the warning for a setting that was left out because of `ProjectClaim.protectsRecords`. */
export const describeWithheldSetting = (setting: string): string =>
  `${setting} is not applied, because it could delete records that this project may not have written; to apply it, start once with --yes`;

/** Returns the cluster's link to its project file. A damaged origin.json must not block a start without that file. */
export function readProjectLink(directory: ClusterDirectory): ClusterOwner | null {
  try {
    return directory.readDocument('origin.json', ownerSchema);
  } catch (error) {
    if (error instanceof DiskError || (error instanceof ClusterError && error.code === 'DIRECTORY_DAMAGED'))
      return null;
    throw error;
  }
}

export function summarizeApplied({ origin, topics, presets, cluster }: Project): AppliedProject {
  return {
    digest: origin?.digest ?? '',
    topics: topics.map(({ name }) => name),
    presets: JSON.stringify(presets),
    port: cluster.port ?? cluster.ports?.[0] ?? 0,
  };
}

/** Returns the summary of the previous project, marked so that the next one counts as changed until it is applied. */
export function markUnapplied(directory: ClusterDirectory): AppliedProject {
  return { topics: [], presets: '{}', port: 0, ...readProjectLink(directory)?.applied, digest: '' };
}

/** Links a cluster to a project file without applying it. */
export function linkProject(directory: ClusterDirectory, file: string): void {
  directory.writeDocument('origin.json', {
    file,
    checksum: '',
    confirmedAccess: [],
    applied: markUnapplied(directory),
  });
  // The copy of an earlier upload would otherwise be applied again after a wipe.
  for (const name of ['project.json', 'applied-project.json'] as const) directory.removeDocument(name);
}

/** Whether a project's files differ from those that were last applied completely. */
export function hasChanged(link: ClusterOwner | null, { origin }: Project): boolean {
  if (link === null || link.file !== origin?.file) return true;
  return link.applied === undefined ? link.checksum !== origin.checksum : link.applied.digest !== origin.digest;
}

const hasData = (disk: Disk, dataDir: string): boolean => listLogDirectories(disk, dataDir).length > 0;

/** Returns null if the cluster has no owner, or no data that an owner could lose. */
function readOwner(disk: Disk, dataDir: string): ClusterOwner | null {
  return hasData(disk, dataDir) ? new ClusterDirectory(dataDir, disk).readDocument('origin.json', ownerSchema) : null;
}

const describeOwner = (dataDir: string, { file }: ClusterOwner): string =>
  `the cluster in ${dataDir} was set up by another project file, ${file}`;

const folderOf = (file: string): string => file.replace(/[^\\/]*$/, '');
