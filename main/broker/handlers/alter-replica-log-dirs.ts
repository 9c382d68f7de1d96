// AlterReplicaLogDirs, versions 1 to 2 (KIP-113). Starts moving replicas between this broker's log directories. The
// move continues after the response is sent.
//
// Errors:
// - LOG_DIR_NOT_FOUND: the path is not a log directory.
// - REPLICA_NOT_AVAILABLE: the partition is hosted only on other brokers.
// - UNKNOWN_TOPIC_OR_PARTITION: the partition does not exist.
// - KAFKA_STORAGE_ERROR: the replica or a log directory is offline.
// - INVALID_REPLICA_ASSIGNMENT: the directory is cordoned (KIP-1066).
// - INVALID_TOPIC_EXCEPTION: the topic name is too long for a future log's directory name.
//
// If this broker has no replica of the partition, it returns an error but remembers the requested directory, in case it
// is assigned the replica later.

import { toPartitionId } from '../../core/ids.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type {
  AlterReplicaLogDirsRequest,
  AlterReplicaLogDirsResponse,
} from '../../wire/protocol/messages/alter-replica-log-dirs.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export function createAlterReplicaLogDirsHandler({
  replicas,
}: {
  readonly replicas: ReplicaManager;
}): Handler<AlterReplicaLogDirsRequest, Encodable<AlterReplicaLogDirsResponse>> {
  return (_context, { dirs }) => {
    // If a replica is listed under several directories, the last one wins.
    const wanted = new Map<string, Map<number, string>>();
    for (const { path, topics } of dirs) {
      for (const { name, partitions } of topics) {
        const paths = wanted.get(name) ?? new Map<number, string>();
        wanted.set(name, paths);
        for (const partition of partitions) paths.set(partition, path);
      }
    }
    const results = [...wanted].map(([topicName, paths]) => ({
      topicName,
      partitions: [...paths].map(([partitionIndex, path]) => {
        const index = partitionIndex < 0 ? null : toPartitionId(partitionIndex);
        return { partitionIndex, errorCode: replicas.alterLogDirectory(topicName, index, path) };
      }),
    }));
    return { results };
  };
}
