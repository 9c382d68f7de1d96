// Converts between Kafka's raft messages and the quorum's internal messages. No I/O.
//
// A request must name only the metadata partition, and its cluster id, if it has one, must be this cluster's. Any other
// request is rejected here with Kafka's error code.

import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  BeginQuorumEpochRequest,
  BeginQuorumEpochResponse,
} from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import type { EndQuorumEpochRequest, EndQuorumEpochResponse } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import type { FetchSnapshotRequest, FetchSnapshotResponse } from '../../wire/protocol/messages/fetch-snapshot.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { VoteRequest, VoteResponse } from '../../wire/protocol/messages/vote.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import type { RaftConfig, Voter } from './contract.ts';
import { toReplicaKey } from './voter-set.ts';
import type {
  BeginEpochRequest,
  EndEpochRequest,
  QuorumEpochResponse,
  QuorumFetchResponse,
  QuorumFetchRequest,
  QuorumFetchSnapshotResponse,
  QuorumFetchSnapshotRequest,
  RaftError,
  QuorumVoteResponse,
  QuorumVoteRequest,
} from './quorum-types.ts';

export type NodeAddress = { readonly nodeId: number; readonly host: string; readonly port: number };

/** The node and cluster information needed to build and validate messages. */
export type RaftMessageContext = {
  readonly clusterId: string;
  readonly directoryId: string;
  readonly listenerName: string;
  /** This node's voter entry, or null if its address is unknown. */
  readonly self: Voter | null;
  readonly voterOf: (id: number) => Voter | null;
  /** Receives the leader endpoints that other nodes report. */
  readonly noteAddresses: (nodes: readonly NodeAddress[]) => void;
  readonly config: RaftConfig;
};

/** A parsed request, or the top-level or partition-level error code that rejects it. */
export type ParsedRaftRequest<A> =
  | { readonly request: A }
  | { readonly topLevelError: number }
  | { readonly partitionError: number };

const codesByError: Readonly<Record<Exclude<RaftError, 'OTHER'>, number>> = {
  NONE: ErrorCode.NONE,
  BROKER_NOT_AVAILABLE: ErrorCode.BROKER_NOT_AVAILABLE,
  FENCED_LEADER_EPOCH: ErrorCode.FENCED_LEADER_EPOCH,
  UNKNOWN_LEADER_EPOCH: ErrorCode.UNKNOWN_LEADER_EPOCH,
  NOT_LEADER_OR_FOLLOWER: ErrorCode.NOT_LEADER_OR_FOLLOWER,
  INVALID_REQUEST: ErrorCode.INVALID_REQUEST,
  INVALID_VOTER_KEY: ErrorCode.INVALID_VOTER_KEY,
  SNAPSHOT_NOT_FOUND: ErrorCode.SNAPSHOT_NOT_FOUND,
  POSITION_OUT_OF_RANGE: ErrorCode.POSITION_OUT_OF_RANGE,
  REQUEST_TIMED_OUT: ErrorCode.REQUEST_TIMED_OUT,
  UNSUPPORTED_VERSION: ErrorCode.UNSUPPORTED_VERSION,
  DUPLICATE_VOTER: ErrorCode.DUPLICATE_VOTER,
  VOTER_NOT_FOUND: ErrorCode.VOTER_NOT_FOUND,
};
const errorOfCode = new Map(Object.entries(codesByError).map(([name, code]) => [code, name as RaftError]));

export function raftErrorToCode(error: RaftError): number {
  return error === 'OTHER' ? ErrorCode.UNKNOWN_SERVER_ERROR : codesByError[error];
}

export function raftErrorFromCode(code: number): RaftError {
  return errorOfCode.get(code) ?? 'OTHER';
}

export function nodeIdOrNull(id: number): number | null {
  return id < 0 ? null : id;
}

export function directoryIdOrNull(directoryId: string): string | null {
  return toReplicaKey(0, directoryId).directoryId;
}

type WithTopicName = { readonly topicName: string };
type WithPartitionIndex = { readonly partitionIndex: number };

/** Returns the request's single metadata partition, or the error code that rejects the request. */
function onlyPartition<P extends WithPartitionIndex>(
  context: RaftMessageContext,
  clusterId: string | null,
  topics: readonly (WithTopicName & { readonly partitions: readonly P[] })[],
): { readonly partition: P } | { readonly topLevelError: number } | { readonly partitionError: number } {
  if (clusterId !== null && clusterId !== context.clusterId) {
    return { topLevelError: ErrorCode.INCONSISTENT_CLUSTER_ID };
  }
  const [topic, ...moreTopics] = topics;
  const [partition, ...morePartitions] = topic?.partitions ?? [];
  if (topic === undefined || partition === undefined || moreTopics.length + morePartitions.length > 0) {
    return { topLevelError: ErrorCode.INVALID_REQUEST };
  }
  if (topic.topicName !== metadataTopicName || partition.partitionIndex !== 0) {
    return { partitionError: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION };
  }
  return { partition };
}

export function parseVoteRequest(
  context: RaftMessageContext,
  request: VoteRequest,
): ParsedRaftRequest<QuorumVoteRequest> {
  const found = onlyPartition(context, request.clusterId, request.topics);
  if (!('partition' in found)) return found;
  const { replicaEpoch: epoch, replicaId: candidate, lastOffsetEpoch, lastOffset, preVote } = found.partition;
  if (lastOffset < 0 || lastOffsetEpoch < 0 || lastOffsetEpoch > epoch) {
    return { partitionError: ErrorCode.INVALID_REQUEST };
  }
  const keys = {
    candidate,
    candidateDirectory: directoryIdOrNull(found.partition.replicaDirectoryId),
    voter: request.voterId,
    voterDirectory: directoryIdOrNull(found.partition.voterDirectoryId),
  };
  return { request: { api: 'vote', epoch, ...keys, lastEpoch: lastOffsetEpoch, lastOffset, preVote } };
}

export function parseBeginQuorumEpochRequest(
  context: RaftMessageContext,
  request: BeginQuorumEpochRequest,
): ParsedRaftRequest<BeginEpochRequest> {
  const found = onlyPartition(context, request.clusterId, request.topics);
  if (!('partition' in found)) return found;
  const { leaderEpoch: epoch, leaderId: leader } = found.partition;
  const voterDirectory = directoryIdOrNull(found.partition.voterDirectoryId);
  return { request: { api: 'beginQuorumEpoch', epoch, leader, voter: request.voterId, voterDirectory } };
}

export function parseEndQuorumEpochRequest(
  context: RaftMessageContext,
  request: EndQuorumEpochRequest,
): ParsedRaftRequest<EndEpochRequest> {
  const found = onlyPartition(context, request.clusterId, request.topics);
  if (!('partition' in found)) return found;
  const { leaderEpoch: epoch, leaderId: leader, preferredCandidates, preferredSuccessors } = found.partition;
  const candidates = preferredCandidates.map(({ candidateId }) => candidateId);
  const preferred = candidates.length > 0 ? candidates : preferredSuccessors;
  return { request: { api: 'endQuorumEpoch', epoch, leader, preferredCandidates: preferred } };
}

export function parseFetchRequest(
  context: RaftMessageContext,
  request: FetchRequest,
): ParsedRaftRequest<QuorumFetchRequest> {
  const byName = request.topics.map(({ topic, topicId, partitions }) => ({
    topicName: topic === '' && topicId === metadataTopicId ? metadataTopicName : topic,
    partitions: partitions.map((partition) => ({ ...partition, partitionIndex: partition.partition })),
  }));
  const found = onlyPartition(context, request.clusterId, byName);
  if (!('partition' in found)) {
    const isById = 'partitionError' in found && request.topics[0]?.topic === '';
    return isById ? { partitionError: ErrorCode.UNKNOWN_TOPIC_ID } : found;
  }
  const { currentLeaderEpoch: epoch, fetchOffset, lastFetchedEpoch, highWatermark } = found.partition;
  const replica = request.replicaState.replicaId >= 0 ? request.replicaState.replicaId : request.replicaId;
  if (request.maxWaitMs < 0 || lastFetchedEpoch > epoch) return { partitionError: ErrorCode.INVALID_REQUEST };
  const { maxWaitMs } = request;
  const replicaDirectory = directoryIdOrNull(found.partition.replicaDirectoryId);
  const fetchPosition = { fetchOffset, lastFetchedEpoch, highWatermark };
  return { request: { api: 'fetch', epoch, replica, replicaDirectory, ...fetchPosition, maxWaitMs } };
}

export function parseFetchSnapshotRequest(
  context: RaftMessageContext,
  request: FetchSnapshotRequest,
): ParsedRaftRequest<QuorumFetchSnapshotRequest> {
  const topics = request.topics.map(({ name, partitions }) => ({
    topicName: name,
    partitions: partitions.map((partition) => ({ ...partition, partitionIndex: partition.partition })),
  }));
  const found = onlyPartition(context, request.clusterId, topics);
  if (!('partition' in found)) return found;
  const { currentLeaderEpoch: epoch, snapshotId, position } = found.partition;
  const id = { offset: snapshotId.endOffset, epoch: snapshotId.epoch };
  const replica = request.replicaId;
  const replicaDirectory = directoryIdOrNull(found.partition.replicaDirectoryId);
  return { request: { api: 'fetchSnapshot', epoch, replica, replicaDirectory, snapshotId: id, position } };
}

// The `nodeEndpoints` field of a response: the leader's address, if known.

function endpointsOf(
  context: RaftMessageContext,
  leader: number | null,
): { nodeId: number; host: string; port: number }[] {
  const voter = leader === null ? null : context.voterOf(leader);
  return voter === null ? [] : [{ nodeId: voter.id, host: voter.host, port: voter.port }];
}

type ResponseHeader = { readonly error: RaftError; readonly epoch: number; readonly leader: number | null };

export function buildVoteResponse(
  context: RaftMessageContext,
  response: ResponseHeader & { granted: boolean; code?: number },
) {
  const { epoch: leaderEpoch, leader, granted: voteGranted } = response;
  const errorCode = response.code ?? raftErrorToCode(response.error);
  const partition = { partitionIndex: 0, errorCode, leaderId: leader ?? -1, leaderEpoch, voteGranted };
  return {
    errorCode: ErrorCode.NONE,
    topics: [{ topicName: metadataTopicName, partitions: [partition] }],
    nodeEndpoints: endpointsOf(context, leader),
  } satisfies Encodable<VoteResponse>;
}

export function buildQuorumEpochResponse(context: RaftMessageContext, response: ResponseHeader & { code?: number }) {
  const { epoch: leaderEpoch, leader } = response;
  const errorCode = response.code ?? raftErrorToCode(response.error);
  const partition = { partitionIndex: 0, errorCode, leaderId: leader ?? -1, leaderEpoch };
  return {
    errorCode: ErrorCode.NONE,
    topics: [{ topicName: metadataTopicName, partitions: [partition] }],
    nodeEndpoints: endpointsOf(context, leader),
  } satisfies Encodable<BeginQuorumEpochResponse> & Encodable<EndQuorumEpochResponse>;
}

export function buildFetchResponse(
  context: RaftMessageContext,
  logStartOffset: number,
  response: Omit<QuorumFetchResponse, 'api' | 'records'> & { readonly bytes: Buffer | null; readonly code?: number },
) {
  const { epoch: leaderEpoch, leader, divergingEpoch, snapshotId } = response;
  const partition = {
    partitionIndex: 0,
    errorCode: response.code ?? raftErrorToCode(response.error),
    highWatermark: response.highWatermark,
    logStartOffset,
    currentLeader: { leaderId: leader ?? -1, leaderEpoch },
    abortedTransactions: [],
    records: response.bytes ?? Buffer.alloc(0),
    ...(divergingEpoch === null
      ? {}
      : { divergingEpoch: { epoch: divergingEpoch.epoch, endOffset: divergingEpoch.offset } }),
    ...(snapshotId === null ? {} : { snapshotId: { epoch: snapshotId.epoch, endOffset: snapshotId.offset } }),
  };
  return {
    errorCode: ErrorCode.NONE,
    // Set both the name and the id. The response version decides which one is encoded.
    responses: [{ topic: metadataTopicName, topicId: metadataTopicId, partitions: [partition] }],
    nodeEndpoints: endpointsOf(context, leader),
  } satisfies Encodable<FetchResponse>;
}

export function buildFetchSnapshotResponse(
  context: RaftMessageContext,
  response: Omit<QuorumFetchSnapshotResponse, 'api'> & { readonly code?: number },
) {
  const { epoch: leaderEpoch, leader, snapshotId, position, sizeBytes: size } = response;
  const partition = {
    index: 0,
    errorCode: response.code ?? raftErrorToCode(response.error),
    snapshotId: { endOffset: snapshotId.offset, epoch: snapshotId.epoch },
    currentLeader: { leaderId: leader ?? -1, leaderEpoch },
    size,
    position,
    unalignedRecords: response.chunk,
  };
  return {
    errorCode: ErrorCode.NONE,
    topics: [{ name: metadataTopicName, partitions: [partition] }],
    nodeEndpoints: endpointsOf(context, leader),
  } satisfies Encodable<FetchSnapshotResponse>;
}

export function buildVoteRequest(context: RaftMessageContext, request: QuorumVoteRequest): Encodable<VoteRequest> {
  const partition = {
    partitionIndex: 0,
    replicaEpoch: request.epoch,
    replicaId: request.candidate,
    replicaDirectoryId: context.directoryId,
    voterDirectoryId: request.voterDirectory ?? zeroUuid,
    lastOffsetEpoch: request.lastEpoch,
    lastOffset: request.lastOffset,
    preVote: request.preVote,
  };
  const topics = [{ topicName: metadataTopicName, partitions: [partition] }];
  return { clusterId: context.clusterId, voterId: request.voter, topics };
}

export function buildBeginQuorumEpochRequest(
  context: RaftMessageContext,
  request: BeginEpochRequest,
): Encodable<BeginQuorumEpochRequest> {
  const partition = {
    partitionIndex: 0,
    voterDirectoryId: request.voterDirectory ?? zeroUuid,
    leaderId: request.leader,
    leaderEpoch: request.epoch,
  };
  const topics = [{ topicName: metadataTopicName, partitions: [partition] }];
  return { clusterId: context.clusterId, voterId: request.voter, topics, leaderEndpoints: localEndpoints(context) };
}

export function buildEndQuorumEpochRequest(
  context: RaftMessageContext,
  request: EndEpochRequest,
): Encodable<EndQuorumEpochRequest> {
  const preferredCandidates = request.preferredCandidates.map((candidateId) => ({
    candidateId,
    candidateDirectoryId: directoryIdOf(context, candidateId),
  }));
  const partition = { partitionIndex: 0, leaderId: request.leader, leaderEpoch: request.epoch, preferredCandidates };
  const topics = [{ topicName: metadataTopicName, partitions: [partition] }];
  return { clusterId: context.clusterId, topics, leaderEndpoints: localEndpoints(context) };
}

export function buildFetchRequest(context: RaftMessageContext, request: QuorumFetchRequest): Encodable<FetchRequest> {
  const partition = {
    partition: 0,
    currentLeaderEpoch: request.epoch,
    fetchOffset: request.fetchOffset,
    lastFetchedEpoch: request.lastFetchedEpoch,
    partitionMaxBytes: 0,
    replicaDirectoryId: context.directoryId,
    highWatermark: request.highWatermark,
  };
  return {
    clusterId: context.clusterId,
    replicaState: { replicaId: request.replica },
    maxWaitMs: request.maxWaitMs,
    minBytes: 0,
    maxBytes: context.config.fetchBytesMax,
    topics: [{ topicId: metadataTopicId, partitions: [partition] }],
  };
}

export function buildFetchSnapshotRequest(
  context: RaftMessageContext,
  request: QuorumFetchSnapshotRequest,
): Encodable<FetchSnapshotRequest> {
  const partition = {
    partition: 0,
    currentLeaderEpoch: request.epoch,
    snapshotId: { endOffset: request.snapshotId.offset, epoch: request.snapshotId.epoch },
    position: request.position,
    replicaDirectoryId: context.directoryId,
  };
  return {
    clusterId: context.clusterId,
    replicaId: request.replica,
    maxBytes: context.config.fetchSnapshotBytesMax,
    topics: [{ name: metadataTopicName, partitions: [partition] }],
  };
}

function localEndpoints(context: RaftMessageContext): { name: string; host: string; port: number }[] {
  return context.self === null
    ? []
    : [{ name: context.listenerName, host: context.self.host, port: context.self.port }];
}

function directoryIdOf(context: RaftMessageContext, id: number): string {
  return context.voterOf(id)?.directoryId ?? zeroUuid;
}

export function parseVoteResponse(response: VoteResponse): QuorumVoteResponse | null {
  const partition = response.topics[0]?.partitions[0];
  if (response.errorCode !== ErrorCode.NONE || partition === undefined) return null;
  const { errorCode, leaderEpoch: epoch, leaderId, voteGranted: granted } = partition;
  return { api: 'vote', error: raftErrorFromCode(errorCode), epoch, leader: nodeIdOrNull(leaderId), granted };
}

export function parseQuorumEpochResponse(
  api: QuorumEpochResponse['api'],
  response: BeginQuorumEpochResponse | EndQuorumEpochResponse,
): QuorumEpochResponse | null {
  const partition = response.topics[0]?.partitions[0];
  if (response.errorCode !== ErrorCode.NONE || partition === undefined) return null;
  const { errorCode, leaderEpoch: epoch, leaderId } = partition;
  return { api, error: raftErrorFromCode(errorCode), epoch, leader: nodeIdOrNull(leaderId) };
}

export function parseFetchResponse(response: FetchResponse): QuorumFetchResponse | null {
  const partition = response.responses[0]?.partitions[0];
  if (response.errorCode !== ErrorCode.NONE || partition === undefined) return null;
  const { errorCode, currentLeader, highWatermark, divergingEpoch, snapshotId } = partition;
  return {
    api: 'fetch',
    error: raftErrorFromCode(errorCode),
    epoch: currentLeader.leaderEpoch,
    leader: nodeIdOrNull(currentLeader.leaderId),
    highWatermark,
    records: parseCompleteBatches(partition.records),
    divergingEpoch: divergingEpoch.epoch < 0 ? null : { offset: divergingEpoch.endOffset, epoch: divergingEpoch.epoch },
    snapshotId: snapshotId.epoch < 0 ? null : { offset: snapshotId.endOffset, epoch: snapshotId.epoch },
  };
}

/**
 * Validates the fetched batches and drops a trailing partial batch. Throws RecordsError on malformed bytes or a
 * checksum mismatch.
 */
function parseCompleteBatches(bytes: Buffer | null): QuorumFetchResponse['records'] {
  if (bytes === null || bytes.length === 0) return null;
  let end = 0;
  let baseOffset = 0;
  for (const batch of iterateBatches(bytes)) {
    batch.ensureValid();
    if (end === 0) ({ baseOffset } = batch);
    end = batch.endPosition;
  }
  return end === 0 ? null : { bytes: bytes.subarray(0, end), baseOffset };
}

export function parseFetchSnapshotResponse(response: FetchSnapshotResponse): QuorumFetchSnapshotResponse | null {
  const partition = response.topics[0]?.partitions[0];
  if (response.errorCode !== ErrorCode.NONE || partition === undefined) return null;
  const { errorCode, currentLeader, snapshotId, size: sizeBytes, position, unalignedRecords } = partition;
  return {
    api: 'fetchSnapshot',
    error: raftErrorFromCode(errorCode),
    epoch: currentLeader.leaderEpoch,
    leader: nodeIdOrNull(currentLeader.leaderId),
    snapshotId: { offset: snapshotId.endOffset, epoch: snapshotId.epoch },
    sizeBytes,
    position,
    chunk: unalignedRecords,
  };
}
