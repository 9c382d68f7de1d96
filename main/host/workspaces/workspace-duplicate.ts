// Copies the files of a workspace to its duplicate, which already has the same definition.

import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { listLogDirectories, rewriteClusterId } from '../../cluster/supervisor/own-files.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { identityOf } from './topology-brokers.ts';
import { copyDirectoryTree } from '../../runtime/copy-tree.ts';
import { CheckpointStore } from '../../cluster/supervisor/checkpoint-store.ts';

type Duplication = {
  readonly original: ClusterDirectory;
  readonly copy: ClusterDirectory;
  readonly withData: boolean;
  readonly throwIfCancelled: () => void;
};

const settingFiles = ['presets.json', 'project.json', 'applied-project.json'];
/** The files that describe the data, or changes to it that are still to be applied or reverted. */
const dataFiles = ['last-start.json', 'restored.json', 'seeds.json', 'throttles.json'];

/** Deletes the duplicate if the copy fails, because it would otherwise start as a damaged cluster. */
export async function fillDuplicate(runtime: Runtime, duplication: Duplication): Promise<void> {
  const { disk, clock } = runtime;
  const { original, copy, withData, throwIfCancelled } = duplication;
  try {
    if (withData) await copyData(runtime, duplication);
    for (const name of withData ? [...settingFiles, ...dataFiles] : settingFiles) {
      if (disk.exists(original.file(name))) disk.writeFileAtomic(copy.file(name), disk.readFile(original.file(name)));
    }
    if (!withData) copy.renameDocument('applied-project.json', 'project.json');
    // With the same CA, the original's TLS clients can connect to the duplicate.
    if (disk.isDirectory(original.tls.path))
      await copyDirectoryTree(disk, clock, original.tls.path, copy.tls.path, throwIfCancelled);
  } catch (error) {
    // `ClusterDirectory.remove` does not recognize a log directory whose meta.properties has not been copied yet.
    for (const node of listLogDirectories(disk, original.path)) disk.removeTree(`${copy.path}/${node}`);
    copy.remove();
    throw error;
  }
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
  new CheckpointStore(runtime, original.path).recover();
  throwIfCancelled();
  for (const node of listLogDirectories(disk, original.path)) {
    await copyDirectoryTree(disk, clock, `${original.path}/${node}`, `${copy.path}/${node}`, throwIfCancelled);
    rewriteClusterId(disk, `${copy.path}/${node}`, target.clusterId);
  }
}
