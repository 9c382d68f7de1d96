// Reads configs and credentials from the metadata log of a stopped cluster. A start must be planned before any broker
// runs, because a running broker already applies its retention.

import { configResourceType } from '../../cluster/admin/config-views.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { metadataTopicName } from '../../core/ids.ts';
import { readSavedPolicies } from '../../project/clean/cleanup-policies.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { decodeMetadataRecord } from '../../wire/protocol/metadata-record-frame.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { listReplicaDirectories, listReplicaFiles, readValidBatches } from '../checkpoints/stored-batches.ts';

type StoredCredential = { readonly salt: Uint8Array; readonly storedKey: Uint8Array; readonly iterations: number };

export type StoredMetadata = {
  readonly topics: readonly string[];
  configsOf(resourceType: number, resourceName: string): ReadonlyMap<string, string>;
  /** Returns a user's SCRAM credentials by mechanism number. */
  credentialsOf(user: string): ReadonlyMap<number, StoredCredential>;
};

/**
 * `metadataLogDir` is the brokers' `metadata.log.dir`, if they have one. A cleanup policy that an interrupted Start clean
 * has changed is returned with its earlier value, because the start restores that before it applies anything.
 */
export function readStoredMetadata(
  disk: Disk,
  directory: ClusterDirectory,
  metadataLogDir: string | undefined,
): StoredMetadata {
  const replicas =
    metadataLogDir === undefined
      ? listReplicaDirectories(disk, directory.path, metadataTopicName)
      : [`${metadataLogDir}/${metadataTopicName}-0`].filter((path) => disk.isDirectory(path));
  // As in an election, the log with the highest epoch and then the highest offset has every committed record.
  const logs = replicas.map((replica) => readLog(disk, replica));
  const [newest] = logs.toSorted((a, b) => b.epoch - a.epoch || b.endOffset - a.endOffset);
  const topicsById = new Map<string, string>();
  const configs = new Map<string, Map<string, string>>();
  const credentials = new Map<string, Map<number, StoredCredential>>();
  const configsOf = (type: number, name: string) => entryOf(configs, `${type}:${name}`);
  for (const batch of newest?.batches ?? []) {
    for (const stored of readBatchRecords(batch)) {
      if (stored.value === null) continue;
      const { name, value } = decodeMetadataRecord(stored.value);
      if (name === 'TopicRecord') topicsById.set(value.topicId, value.name);
      else if (name === 'RemoveTopicRecord') {
        configsOf(configResourceType.topic, topicsById.get(value.topicId) ?? '').clear();
        topicsById.delete(value.topicId);
      } else if (name === 'ConfigRecord') {
        const values = configsOf(value.resourceType, value.resourceName);
        if (value.value === null) values.delete(value.name);
        else values.set(value.name, value.value);
      } else if (name === 'UserScramCredentialRecord') entryOf(credentials, value.name).set(value.mechanism, value);
      else if (name === 'RemoveUserScramCredentialRecord') entryOf(credentials, value.name).delete(value.mechanism);
    }
  }
  for (const [topicId, policy] of readSavedPolicies(directory)) {
    const overrides = configsOf(configResourceType.topic, topicsById.get(topicId) ?? '');
    if (policy === null) overrides.delete('cleanup.policy');
    else overrides.set('cleanup.policy', policy);
  }
  return { topics: [...topicsById.values()], configsOf, credentialsOf: (user) => entryOf(credentials, user) };
}

/** Reads a replica's latest snapshot and the batches that follow it. */
function readLog(disk: Disk, directory: string) {
  const numbersInName = (path: string) =>
    path
      .slice(directory.length + 1)
      .split(/[-.]/)
      .map(Number);
  const snapshot = listReplicaFiles(disk, directory, '.checkpoint').at(-1);
  const [snapshotEnd = 0, snapshotEpoch = 0] = snapshot === undefined ? [] : numbersInName(snapshot);
  const segments = listReplicaFiles(disk, directory);
  const firstNeeded = segments.findLastIndex((path) => (numbersInName(path)[0] ?? 0) <= snapshotEnd);
  const tail = segments
    .slice(Math.max(0, firstNeeded))
    .flatMap((path) => readValidBatches(disk, path))
    .filter(({ nextOffset }) => nextOffset > snapshotEnd);
  const head = snapshot === undefined ? [] : readValidBatches(disk, snapshot);
  return {
    epoch: tail.at(-1)?.partitionLeaderEpoch ?? snapshotEpoch,
    endOffset: tail.at(-1)?.nextOffset ?? snapshotEnd,
    batches: [...head, ...tail].filter(({ isControl }) => !isControl),
  };
}

function entryOf<Key, Value>(maps: Map<string, Map<Key, Value>>, name: string): Map<Key, Value> {
  const entry = maps.get(name) ?? new Map<Key, Value>();
  maps.set(name, entry);
  return entry;
}
