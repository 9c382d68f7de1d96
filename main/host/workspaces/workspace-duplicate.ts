// Copies the files of a workspace to its duplicate, which already has the same definition.

import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { listLogDirectories, rewriteClusterId } from '../../cluster/supervisor/own-files.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { identityOf } from './topology-brokers.ts';
import { copyDirectoryTree } from '../../runtime/copy-tree.ts';
import type { LockedDirectory } from '../../cluster/supervisor/locked-directory.ts';

type Duplication = {
  readonly original: ClusterDirectory;
  readonly copy: LockedDirectory;
  readonly withData: boolean;
  readonly throwIfCancelled: () => void;
};

const settingFiles = ['presets.json', 'project.json', 'applied-project.json', 'accepted-risks.json'];
/** The files that describe the data, or changes to it that are still to be applied or reverted. */
const dataFiles = [
  'last-start.json',
  'restored.json',
  'seeds.json',
  'throttles.json',
  'cordons.json',
  'cleanup-policies.json',
];

export async function fillDuplicate(runtime: Runtime, duplication: Duplication): Promise<void> {
  const { disk, clock } = runtime;
  const { original, copy, withData, throwIfCancelled } = duplication;
  if (withData) await copyData(runtime, duplication);
  // Kafka Connect's workers use the original cluster, so only the duplicate of a connection gets their settings.
  const connectFiles = original.readTopology() === null ? ['connect.json'] : [];
  for (const name of [...settingFiles, ...connectFiles, ...(withData ? dataFiles : [])]) {
    if (disk.exists(original.file(name))) disk.writeFileAtomic(copy.file(name), disk.readFile(original.file(name)));
  }
  if (!withData) copy.renameDocument('applied-project.json', 'project.json');
  // With the same CA, the original's TLS clients can connect to the duplicate.
  if (disk.isDirectory(original.tls.path))
    await copyDirectoryTree(disk, clock, original.tls.path, copy.tls.path, throwIfCancelled);
}

async function copyData(runtime: Runtime, { original, copy, throwIfCancelled }: Duplication): Promise<void> {
  const { disk, clock } = runtime;
  const source = original.readTopology();
  const target = copy.readTopology();
  if (source === null || target === null) return;
  // The data depends on the ids and quorum roles of the nodes.
  const brokers = target.brokers.map((each, index) => ({ ...each, ...identityOf(source.brokers[index] ?? each) }));
  const controllers = target.controllers?.map((each, index) => ({
    ...each,
    id: source.controllers?.[index]?.id ?? each.id,
  }));
  copy.writeTopology({ ...target, brokers, controllers });
  throwIfCancelled();
  for (const node of listLogDirectories(disk, original.path)) {
    const aside = copy.journal.scratchPath('create', node);
    await copyDirectoryTree(disk, clock, `${original.path}/${node}`, aside, throwIfCancelled);
    rewriteClusterId(disk, aside, target.clusterId);
    disk.rename(aside, `${copy.path}/${node}`);
  }
  disk.syncDirectory(copy.path);
}
