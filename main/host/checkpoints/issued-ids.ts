// Finds the highest ids that a cluster has issued, by reading the files of its stopped brokers.

import { unchangedLeaderId } from '../../broker/metadata/topics-image.ts';
import { metadataTopicName } from '../../core/ids.ts';
import { schemasTopic } from '../../core/partitions/internal-topics.ts';
import { parseRegistryRecord } from '../../cluster/registry/server/state/records.ts';
import { subjectContext } from '../../cluster/registry/subjects.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { decodeMetadataRecord } from '../../wire/protocol/metadata-record-frame.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import type { IssuedIds } from '../../cluster/supervisor/issued-ids-file.ts';
import { listReplicaDirectories, listReplicaFiles, readValidBatches } from './stored-batches.ts';

/** Returns the highest of the ids in `known` and in the log directories under each of `roots`. */
export async function findIssuedIds(disk: Disk, roots: readonly string[], known: IssuedIds): Promise<IssuedIds> {
  let { nextProducerId, leaderEpoch } = known;
  const schemaIds = new Map(Object.entries(known.schemaIds));
  for (const root of roots) {
    for (const directory of listReplicaDirectories(disk, root, metadataTopicName)) {
      const found = scanMetadataLog(disk, directory);
      nextProducerId = Math.max(nextProducerId, found.nextProducerId);
      leaderEpoch = Math.max(leaderEpoch, found.leaderEpoch);
    }
    for (const directory of listReplicaDirectories(disk, root, schemasTopic)) {
      for await (const [context, id] of scanSchemaLog(disk, directory)) {
        schemaIds.set(context, Math.max(schemaIds.get(context) ?? 0, id));
      }
    }
  }
  return { nextProducerId, leaderEpoch, schemaIds: Object.fromEntries(schemaIds) };
}

/** Returns the first producer id that the log directories under `root` have not issued. */
export function findNextProducerId(disk: Disk, root: string): number {
  const directories = listReplicaDirectories(disk, root, metadataTopicName);
  return Math.max(0, ...directories.map((directory) => scanMetadataLog(disk, directory).nextProducerId));
}

/** Includes uncommitted records and deleted topics, because only an upper bound is needed. */
function scanMetadataLog(disk: Disk, directory: string): Omit<IssuedIds, 'schemaIds'> {
  const snapshot = listReplicaFiles(disk, directory, '.checkpoint').slice(-1);
  const snapshotEnd = parseInt(snapshot[0]?.slice(directory.length + 1) ?? '0', 10);
  const epochs = new Map<string, number>();
  let [nextProducerId, leaderEpoch] = [0, 0];
  const setEpoch = (partition: string, epoch: number): void => {
    epochs.set(partition, epoch);
    leaderEpoch = Math.max(leaderEpoch, epoch);
  };
  for (const path of [...snapshot, ...listReplicaFiles(disk, directory)]) {
    for (const batch of readValidBatches(disk, path)) {
      if (batch.isControl || (path !== snapshot[0] && batch.nextOffset <= snapshotEnd)) continue;
      for (const stored of readBatchRecords(batch)) {
        if (stored.value === null) continue;
        const { name, value } = decodeMetadataRecord(stored.value);
        if (name === 'ProducerIdsRecord') nextProducerId = Math.max(nextProducerId, value.nextProducerId);
        else if (name === 'PartitionRecord') setEpoch(`${value.topicId}-${value.partitionId}`, value.leaderEpoch);
        else if (name === 'PartitionChangeRecord' && value.leader !== unchangedLeaderId) {
          const partition = `${value.topicId}-${value.partitionId}`;
          setEpoch(partition, (epochs.get(partition) ?? leaderEpoch) + 1);
        }
      }
    }
  }
  return { nextProducerId, leaderEpoch };
}

async function* scanSchemaLog(disk: Disk, directory: string): AsyncGenerator<readonly [context: string, id: number]> {
  for (const path of listReplicaFiles(disk, directory)) {
    for (const batch of readValidBatches(disk, path)) {
      if (batch.isControl) continue;
      for (const { key, value } of readBatchRecords(batch)) {
        const record = key && parseRegistryRecord({ key: key.toString(), value: value?.toString() ?? null });
        if (record?.type === 'max-id') yield [record.context, record.maxId];
        else if (record?.type === 'schema' && record.value) yield [subjectContext(record.subject), record.value.id];
      }
    }
  }
}
