// ListOffsets, versions 1 to 11. Implements KIP-79, 98 (isolation levels), 207 (OFFSET_NOT_AVAILABLE), 320, 405 and 734
// (max timestamp). The tiered storage queries (timestamps -5 and -6) return offset -1, as in Kafka when tiered storage
// is disabled.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { LogError } from '../log/log-error.ts';
import type { TimestampAndOffset } from '../log/log-types.ts';
import type { ListOffsetsRequest, ListOffsetsResponse } from '../../wire/protocol/messages/list-offsets.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { DiskError } from '../../runtime/runtime.ts';
import type { Partition } from '../replication/partition.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export type ListOffsetsDependencies = { readonly replicas: ReplicaManager };

const latest = -1;
const earliest = -2;
const maxTimestamp = -3;
const earliestLocal = -4;
const latestTiered = -5;
const earliestPendingUpload = -6;

/** The first request version that supports each special timestamp. */
const versionsMin: ReadonlyMap<number, number> = new Map([
  [latest, 1],
  [earliest, 1],
  [maxTimestamp, 7],
  [earliestLocal, 8],
  [latestTiered, 9],
  [earliestPendingUpload, 11],
]);

/**
 * The `replicaId` of an ordinary consumer is -1. The legacy debugging consumer uses -2 and may also query followers.
 */
const consumerReplicaId = -1;
const debuggingReplicaId = -2;

type PartitionResult = {
  readonly errorCode: number;
  readonly timestamp: number;
  readonly offset: number;
  readonly leaderEpoch: number;
};

/** The first ListOffsets version whose response includes the leader epoch of the offset. */
const leaderEpochVersionMin = 4;

const noOffsetResult: PartitionResult = { errorCode: ErrorCode.NONE, timestamp: -1, offset: -1, leaderEpoch: -1 };

function errorResult(errorCode: number): PartitionResult {
  return { ...noOffsetResult, errorCode };
}

export function createListOffsetsHandler(
  dependencies: ListOffsetsDependencies,
): Handler<ListOffsetsRequest, Encodable<ListOffsetsResponse>> {
  return (context, request) => {
    const requested = countRequested(request);
    const topics = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.flatMap((partitionRequest) => {
        const { partitionIndex } = partitionRequest;
        const key = `${name}\0${partitionIndex}`;
        const isDuplicate = (requested.get(key) ?? 0) > 1;
        // A partition that is listed more than once gets a single INVALID_REQUEST result. A value of 0 in `requested`
        // marks a duplicate that already has its result.
        if (requested.get(key) === 0) return [];
        if (isDuplicate) requested.set(key, 0);
        const result = isDuplicate
          ? errorResult(ErrorCode.INVALID_REQUEST)
          : listPartitionOffset(dependencies.replicas, request, context.apiVersion, name, partitionRequest);
        const { leaderEpoch, ...rest } = result;
        return { partitionIndex, ...rest, ...(context.apiVersion >= leaderEpochVersionMin ? { leaderEpoch } : {}) };
      }),
    }));
    return { topics };
  };
}

function countRequested(request: ListOffsetsRequest): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { name, partitions } of request.topics) {
    for (const { partitionIndex } of partitions) {
      const key = `${name}\0${partitionIndex}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  return counts;
}

function listPartitionOffset(
  replicas: ReplicaManager,
  request: ListOffsetsRequest,
  version: number,
  topic: string,
  { partitionIndex, timestamp, currentLeaderEpoch }: ListOffsetsRequest['topics'][number]['partitions'][number],
): PartitionResult {
  if (timestamp < 0 && version < (versionsMin.get(timestamp) ?? Infinity))
    return errorResult(ErrorCode.UNSUPPORTED_VERSION);
  const partition = replicas.findByName(topic, partitionIndex);
  if (typeof partition === 'number') return errorResult(partition);
  const epochError = partition.checkLeaderEpoch(currentLeaderEpoch);
  if (epochError !== ErrorCode.NONE) return errorResult(epochError);
  const mayBeFollower = request.replicaId === debuggingReplicaId;
  if (partition.role.kind === 'unassigned' || (!mayBeFollower && !partition.isLeader)) {
    return errorResult(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }
  try {
    return search(partition, timestamp, request, version);
  } catch (error) {
    if (error instanceof DiskError) return errorResult(ErrorCode.KAFKA_STORAGE_ERROR);
    if (error instanceof LogError || error instanceof RecordsError) return errorResult(error.errorCode);
    throw error;
  }
}

function search(
  partition: Partition,
  timestamp: number,
  request: ListOffsetsRequest,
  version: number,
): PartitionResult {
  const { log, role, leaderEpoch } = partition;
  const isClient = request.replicaId === consumerReplicaId;
  const end = !isClient ? log.logEndOffset : request.isolationLevel === 1 ? log.lastStableOffset : log.highWatermark;
  // A new leader's high watermark may be below offsets that the previous leader has already returned to clients. Until
  // the high watermark reaches the epoch start offset, a lookup whose result could go backwards fails (KIP-207).
  //
  // This check uses the high watermark even for read_committed. The last stable offset might never catch up, because an
  // open transaction holds it back.
  const isBehind = isClient && role.kind === 'leader' && role.epochStartOffset > log.highWatermark;
  const notAvailable = version >= 5 ? ErrorCode.OFFSET_NOT_AVAILABLE : ErrorCode.LEADER_NOT_AVAILABLE;
  if (timestamp === latest) {
    return isBehind ? errorResult(notAvailable) : { ...noOffsetResult, offset: end, leaderEpoch };
  }
  const found = lookUp(partition, timestamp);
  const isEarliestQuery = timestamp === earliest || timestamp === earliestLocal;
  if (found !== null && (isEarliestQuery || !isClient || found.offset < end)) {
    return {
      errorCode: ErrorCode.NONE,
      timestamp: found.timestamp,
      offset: found.offset,
      leaderEpoch: found.leaderEpoch ?? -1,
    };
  }
  return isBehind && !isEarliestQuery ? errorResult(notAvailable) : noOffsetResult;
}

function lookUp({ log }: Partition, timestamp: number): TimestampAndOffset | null {
  switch (timestamp) {
    case earliest:
      return log.offsetForTimestamp('earliest');
    case earliestLocal:
      return log.offsetForTimestamp('earliest-local');
    case maxTimestamp:
      return log.offsetForTimestamp('max-timestamp');
    case latestTiered:
    case earliestPendingUpload:
      return null;
    default:
      return log.offsetForTimestamp(timestamp);
  }
}
