// DeleteRecords, versions 0 to 2 (KIP-107). Advances the log start offset and waits until all live replicas have done
// the same.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { DeleteRecordsRequest, DeleteRecordsResponse } from '../../wire/protocol/messages/delete-records.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { isInternalTopic } from '../../core/internal-topics.ts';

export type DeleteRecordsDependencies = { readonly replicas: ReplicaManager };

/** The special offset that deletes everything up to the high watermark. */
const upToHighWatermark = -1;

type PartitionResult = { readonly errorCode: number; readonly lowWatermark: number };

export function createDeleteRecordsHandler(
  dependencies: DeleteRecordsDependencies,
): Handler<DeleteRecordsRequest, Encodable<DeleteRecordsResponse>> {
  return async (_context, request) => {
    const topics = request.topics.map(async ({ name, partitions }) => ({
      name,
      partitions: await Promise.all(
        partitions.map(async ({ partitionIndex, offset }) => ({
          partitionIndex,
          ...(await deleteOne(dependencies.replicas, name, partitionIndex, offset, request.timeoutMs)),
        })),
      ),
    }));
    return { topics: await Promise.all(topics) };
  };
}

function deleteOne(
  replicas: ReplicaManager,
  topic: string,
  index: number,
  offset: number,
  timeoutMs: number,
): PartitionResult | Promise<PartitionResult> {
  const partition = replicas.findByName(topic, index);
  if (typeof partition === 'number') return errorResult(partition);
  if (isInternalTopic(topic)) return errorResult(ErrorCode.INVALID_TOPIC_EXCEPTION);
  if (!partition.isLeader) return errorResult(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  const { log } = partition;
  if (log.config.isCompacted && !log.config.hasDeletePolicy) return errorResult(ErrorCode.POLICY_VIOLATION);
  const target = offset === upToHighWatermark ? log.highWatermark : offset;
  if (target < 0) return errorResult(ErrorCode.OFFSET_OUT_OF_RANGE);
  return new Promise((resolve) => {
    replicas.deleteRecords(partition, target, Math.max(0, timeoutMs), (errorCode, lowWatermark) =>
      resolve({ errorCode, lowWatermark }),
    );
  });
}

function errorResult(errorCode: number): PartitionResult {
  return { errorCode, lowWatermark: -1 };
}
