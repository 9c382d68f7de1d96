// OffsetForLeaderEpoch, versions 2 to 4 (KIP-101, KIP-279, KIP-320). Returns the end offset of an epoch in the leader's
// log.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochResponse,
} from '../../wire/protocol/messages/offset-for-leader-epoch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export type OffsetForLeaderEpochDependencies = { readonly replicas: ReplicaManager };

type PartitionResult = { readonly errorCode: number; readonly leaderEpoch: number; readonly endOffset: number };

export function createOffsetForLeaderEpochHandler(
  dependencies: OffsetForLeaderEpochDependencies,
): Handler<OffsetForLeaderEpochRequest, Encodable<OffsetForLeaderEpochResponse>> {
  const { replicas } = dependencies;
  return (_context, request) => ({
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch }) => ({
        partition,
        ...findEpochEnd(replicas, topic, partition, currentLeaderEpoch, leaderEpoch),
      })),
    })),
  });
}

function findEpochEnd(
  replicas: ReplicaManager,
  topic: string,
  index: number,
  currentEpoch: number,
  epoch: number,
): PartitionResult {
  const partition = replicas.findByName(topic, index);
  if (typeof partition === 'number') return errorResult(partition);
  const epochError = partition.checkLeaderEpoch(currentEpoch);
  if (epochError !== ErrorCode.NONE) return errorResult(epochError);
  if (!partition.isLeader) return errorResult(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  const end = partition.log.endOffsetForEpoch(epoch);
  if (end === null) return errorResult(ErrorCode.NONE);
  return { errorCode: ErrorCode.NONE, leaderEpoch: end.epoch, endOffset: end.endOffset };
}

function errorResult(errorCode: number): PartitionResult {
  return { errorCode, leaderEpoch: -1, endOffset: -1 };
}
