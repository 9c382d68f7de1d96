// Replaces the disks of brokers with empty ones. A voter's metadata log is deleted only if the rest of the quorum can
// restore it, because a quorum that forgets committed metadata cannot be repaired.

import { metadataTopicName } from '../../core/ids.ts';
import type { JournalEntry } from '../../core/journal.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Disk, Runtime } from '../../runtime/runtime.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { describeQuorum, isDynamicQuorum, listVoters } from '../quorum/quorum-admin.ts';
import { ClusterError } from '../cluster-error.ts';
import type { LockedDirectory } from './locked-directory.ts';
import type { SupervisedBroker } from './supervised-broker.ts';
import type { Topology } from './topology.ts';

type SupervisedCluster = {
  readonly runtime: Runtime;
  readonly directory: LockedDirectory;
  readonly topology: Topology;
  readonly nodes: readonly SupervisedBroker[];
  readonly voterIds: readonly number[];
  record(entry: JournalEntry): void;
  requireNotStopping(): void;
};

const quorumTimeoutMs = 2000;
/** The entries that a node needs to keep its place in the quorum. */
const metadataEntries = new Set([`${metadataTopicName}-0`, 'meta.properties', 'bootstrap.checkpoint']);

/** Kills the targets that run, and empties the log directories of all. Throws ClusterError. */
export async function replaceDisks(targets: readonly SupervisedBroker[], cluster: SupervisedCluster): Promise<void> {
  const { runtime, directory, topology, nodes, voterIds } = cluster;
  const isVoter = ({ topologyEntry }: SupervisedBroker): boolean => voterIds.includes(topologyEntry.id);
  const listIntactIds = (): number[] =>
    nodes.flatMap((node) => (node.process?.state !== 'running' || targets.includes(node) ? [] : node.topologyEntry.id));
  const intactIds = listIntactIds();
  const wasRestorable = !targets.some(isVoter) || (await canRestoreMetadata(runtime, topology, intactIds));
  const running = targets.filter(({ isAlive }) => isAlive);
  await Promise.all(running.map((node) => node.kill()));
  // Another node may have failed since the check, for example because its disk is being replaced too.
  const isRestorable = wasRestorable && intactIds.every((id) => listIntactIds().includes(id));
  cluster.requireNotStopping();
  directory.requireInPlace();
  for (const node of targets) {
    if (node.isAlive) throw new ClusterError('BROKER_RUNNING', `${node.name} was started before its disk was replaced`);
    const brokerId = node.topologyEntry.id;
    const keptMetadata = !isRestorable && isVoter(node);
    emptyLogDirectories(runtime.disk, directory.existingLogDirs(brokerId), keptMetadata);
    cluster.record({ kind: 'process.wiped', brokerId, wasRunning: running.includes(node), keptMetadata });
  }
}

/**
 * Whether the voters among `intactIds` are a majority that has the whole metadata log. A dynamic quorum never accepts an
 * empty voter, because it identifies each voter by its directory id.
 */
async function canRestoreMetadata(
  runtime: Runtime,
  { host, brokers }: Topology,
  intactIds: readonly number[],
): Promise<boolean> {
  const bootstrap = brokers.flatMap(({ id, port }) => (intactIds.includes(id) ? { host, port } : []));
  if (bootstrap.length === 0) return false;
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-supervisor' });
  let canRestore = false;
  const check = describeQuorum(client).then((quorum) => {
    const voters = listVoters(quorum);
    const intact = voters.filter(({ id, isCaughtUp }) => isCaughtUp && intactIds.includes(id));
    canRestore = !isDynamicQuorum(quorum) && intact.length > voters.length / 2;
  });
  // A quorum that does not respond cannot restore anything.
  await waitAtMost(runtime.clock, quorumTimeoutMs, check).catch(() => undefined);
  client.close();
  return canRestore;
}

/** Empties a node's log directories, of which the first holds the metadata log. */
function emptyLogDirectories(disk: Disk, paths: readonly string[], keepsMetadata: boolean): void {
  for (const [index, path] of paths.entries()) {
    for (const name of disk.isDirectory(path) ? disk.list(path) : [])
      if (!(keepsMetadata && index === 0 && metadataEntries.has(name))) disk.removeTree(`${path}/${name}`);
  }
}
