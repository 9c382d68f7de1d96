// Plans a start: compares the cluster's new settings with those of its last successful start, and with its data.

import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import {
  listDefinitionChanges,
  portsSubject,
  type DefinitionChange,
} from '../../cluster/supervisor/definition-changes.ts';
import type { PreparedCluster } from '../../cluster/supervisor/launch.ts';
import { minIsrSetting } from './read-back.ts';
import type { Disk } from '../../runtime/runtime.ts';
import type { EngineOptions } from '../local-cluster/engine-options.ts';
import { listReplicaDirectories, listReplicaFiles } from '../checkpoints/stored-batches.ts';
import { listRetentionCuts, type RetentionCut } from './retention-plan.ts';
import { readStoredMetadata, type StoredMetadata } from './stored-metadata.ts';
import { planUsers, type UserStep } from './user-plan.ts';
import { directorySizeBytes } from '../../runtime/copy-tree.ts';

export type StartPlan = {
  /** Whether the cluster has no data yet. Its settings and users are then not reported as changes. */
  readonly isNew: boolean;
  readonly changes: readonly DefinitionChange[];
  /** Saved edits that never take effect, because this start's options or project file set the same values. */
  readonly replacedEdits: readonly DefinitionChange[];
  readonly changesMinIsr: boolean;
  readonly users: readonly UserStep[];
  readonly retentionCuts: readonly RetentionCut[];
};

export function planStart(disk: Disk, prepared: PreparedCluster, options: EngineOptions): StartPlan {
  const { directory } = prepared;
  const after = prepared.supervisor.topology;
  const stored = prepared.stored ?? after;
  const before = directory.readLastStart() ?? stored;
  const isNew = !directory.hasData;
  // Most starts need nothing from the metadata log, so it is read on demand.
  let cached: StoredMetadata | undefined;
  const metadata = () => (cached ??= readStoredMetadata(disk, directory, after.configs['metadata.log.dir']));
  const users = after.secured?.users ?? {};
  const isRequested = (user: string) =>
    isNew || Object.hasOwn(options.secured?.users ?? {}, user) || before.secured?.users?.[user] !== users[user];
  // The settings of another project that could delete records are withheld, and so cut nothing.
  const topics = options.project?.claim?.protectsRecords === true ? [] : (options.project?.project.topics ?? []);
  const cuts = isNew ? [] : listRetentionCuts({ before, after, topics, metadata });
  const isReported = ({ subject }: DefinitionChange) => !isNew && !(subject === portsSubject && options.port === 0);
  const requestedSubjects = new Set(listDefinitionChanges(stored, after).map(({ subject }) => subject));
  const savedEdits = listDefinitionChanges(before, stored).filter(isReported);
  return {
    isNew,
    changes: listDefinitionChanges(before, after).filter(isReported),
    replacedEdits: savedEdits.filter(({ subject }) => requestedSubjects.has(subject)),
    changesMinIsr: !isNew && before.configs[minIsrSetting] !== after.configs[minIsrSetting],
    users: planUsers({ users, isRequested, wasRestored: directory.readRestoredWallMs() !== undefined, metadata }),
    retentionCuts: cuts.filter(({ topic }) => hasRecords(disk, directory, topic)),
  };
}

export function hasRecords(disk: Disk, directory: ClusterDirectory, topic: string): boolean {
  const replicas = listReplicaDirectories(disk, directory.path, topic);
  return replicas.some((replica) => listReplicaFiles(disk, replica).some((path) => directorySizeBytes(disk, path) > 0));
}
