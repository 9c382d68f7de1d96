// Implements the raft APIs: validates each Kafka request, passes it to the quorum and builds the Kafka response. At
// kraft.version 0 the configuration fixes the voters, so adding or removing one fails with UNSUPPORTED_VERSION, as in
// Kafka.

import { metadataTopicName } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { AddRaftVoterRequest, AddRaftVoterResponse } from '../../wire/protocol/messages/add-raft-voter.ts';
import type {
  BeginQuorumEpochRequest,
  BeginQuorumEpochResponse,
} from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import type { DescribeQuorumRequest, DescribeQuorumResponse } from '../../wire/protocol/messages/describe-quorum.ts';
import type { EndQuorumEpochRequest, EndQuorumEpochResponse } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import type { FetchSnapshotRequest, FetchSnapshotResponse } from '../../wire/protocol/messages/fetch-snapshot.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type {
  RemoveRaftVoterRequest,
  RemoveRaftVoterResponse,
} from '../../wire/protocol/messages/remove-raft-voter.ts';
import type {
  UpdateRaftVoterRequest,
  UpdateRaftVoterResponse,
} from '../../wire/protocol/messages/update-raft-voter.ts';
import type { VoteRequest, VoteResponse } from '../../wire/protocol/messages/vote.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { unknownTopicError } from '../metadata/unknown-topic.ts';
import type { MetadataLog } from './metadata-log.ts';
import type { VoterChangeResponse, QuorumResponse, QuorumRequest } from './quorum-types.ts';
import type { QuorumStateMachine } from './quorum.ts';
import type { Leader, ReplicaProgress } from './roles/leader.ts';
import {
  parseAddVoterRequest,
  parseRemoveVoterRequest,
  parseUpdateVoterRequest,
  type VoterChangeContext,
} from './voter-messages.ts';
import {
  buildQuorumEpochResponse,
  buildFetchResponse,
  buildFetchSnapshotResponse,
  parseBeginQuorumEpochRequest,
  parseEndQuorumEpochRequest,
  parseFetchRequest,
  parseFetchSnapshotRequest,
  parseVoteRequest,
  raftErrorToCode,
  buildVoteResponse,
  type ParsedRaftRequest,
  type RaftMessageContext,
} from './wire-messages.ts';

export type RaftHandlerResult<T> = Encodable<T> | Promise<Encodable<T>>;

/** The parts of the RaftNode that the handlers use. */
export type RaftRequestDependencies = {
  readonly quorum: QuorumStateMachine;
  readonly log: MetadataLog;
  readonly clock: Clock;
  readonly isClosed: () => boolean;
  /** Passes a request to the quorum. The result is null if the node is closed or has too many pending requests. */
  readonly submit: (request: QuorumRequest) => QuorumResponse | null | Promise<QuorumResponse | null>;
};

type ParsedPartitionRequest<A> = Exclude<ParsedRaftRequest<A>, { readonly topLevelError: number }>;
type EpochResponse = ReturnType<typeof buildQuorumEpochResponse>;
type EpochAndLeader = { readonly epoch: number; readonly leader: number | null };

type ReplicaState = {
  readonly replicaId: number;
  readonly replicaDirectoryId: string;
  readonly logEndOffset: number;
  readonly lastFetchTimestamp: number;
  readonly lastCaughtUpTimestamp: number;
};

/** The first DescribeQuorum version with directory ids and node endpoints. */
const directoryIdsVersionMin = 2;

export class RaftRequestHandlers {
  readonly #wire: RaftMessageContext;
  readonly #host: RaftRequestDependencies;

  constructor(wire: RaftMessageContext, host: RaftRequestDependencies) {
    this.#wire = wire;
    this.#host = host;
  }

  vote(request: VoteRequest): RaftHandlerResult<VoteResponse> {
    const wire = this.#wire;
    const parsed = parseVoteRequest(wire, request);
    if ('topLevelError' in parsed) return { errorCode: parsed.topLevelError };
    const refused = (code: number): Encodable<VoteResponse> =>
      buildVoteResponse(wire, { ...this.#errorResponse(code), granted: false });
    return this.#handle(parsed, refused, (response) =>
      response.api === 'vote' ? buildVoteResponse(wire, response) : null,
    );
  }

  beginQuorumEpoch(request: BeginQuorumEpochRequest): RaftHandlerResult<BeginQuorumEpochResponse> {
    this.#noteLeader(request);
    const parsed = parseBeginQuorumEpochRequest(this.#wire, request);
    return 'topLevelError' in parsed ? { errorCode: parsed.topLevelError } : this.#handleEpochRequest(parsed);
  }

  endQuorumEpoch(request: EndQuorumEpochRequest): RaftHandlerResult<EndQuorumEpochResponse> {
    this.#noteLeader(request);
    const parsed = parseEndQuorumEpochRequest(this.#wire, request);
    return 'topLevelError' in parsed ? { errorCode: parsed.topLevelError } : this.#handleEpochRequest(parsed);
  }

  /** Handles a Fetch of the metadata log. The response may be delayed by up to the request's maxWaitMs. */
  fetch(request: FetchRequest): RaftHandlerResult<FetchResponse> {
    const wire = this.#wire;
    const parsed = parseFetchRequest(wire, request);
    if ('topLevelError' in parsed) return { errorCode: parsed.topLevelError };
    const { log } = this.#host;
    const emptyFields = { highWatermark: -1, bytes: null, divergingEpoch: null, snapshotId: null };
    const refused = (code: number): Encodable<FetchResponse> =>
      buildFetchResponse(wire, log.startOffset, { ...this.#errorResponse(code), ...emptyFields });
    return this.#handle(parsed, refused, (response) => {
      if (response.api !== 'fetch') return null;
      return buildFetchResponse(wire, log.startOffset, { ...response, bytes: response.records?.bytes ?? null });
    });
  }

  fetchSnapshot(request: FetchSnapshotRequest): RaftHandlerResult<FetchSnapshotResponse> {
    const wire = this.#wire;
    const parsed = parseFetchSnapshotRequest(wire, request);
    if ('topLevelError' in parsed) return { errorCode: parsed.topLevelError };
    const bytesMax = Math.max(0, request.maxBytes);
    const refused = (code: number): Encodable<FetchSnapshotResponse> => {
      const emptyFields = { snapshotId: { offset: 0, epoch: 0 }, position: 0, sizeBytes: 0, chunk: Buffer.alloc(0) };
      return buildFetchSnapshotResponse(wire, { ...this.#errorResponse(code), ...emptyFields });
    };
    return this.#handle(parsed, refused, (response) => {
      if (response.api !== 'fetchSnapshot') return null;
      return buildFetchSnapshotResponse(wire, { ...response, chunk: response.chunk.subarray(0, bytesMax) });
    });
  }

  describeQuorum(request: DescribeQuorumRequest, apiVersion: number): Encodable<DescribeQuorumResponse> {
    const [topic] = request.topics;
    const [partition] = topic?.partitions ?? [];
    const isMetadata = topic?.topicName === metadataTopicName && partition?.partitionIndex === 0;
    if (!isMetadata || request.topics.length > 1 || topic.partitions.length > 1) {
      const topics = request.topics.map(({ topicName, partitions }) => ({
        topicName,
        partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...unknownTopicError })),
      }));
      return { errorCode: ErrorCode.NONE, topics };
    }
    const { role } = this.#host.quorum;
    const forVersion = (states: readonly ReplicaState[]): readonly object[] =>
      apiVersion >= directoryIdsVersionMin
        ? states
        : states.map((state) => ({ ...state, replicaDirectoryId: zeroUuid }));
    const head = { partitionIndex: 0, leaderId: role.leader ?? -1, leaderEpoch: role.epoch };
    const describe = (partitionData: object): Encodable<DescribeQuorumResponse> => ({
      errorCode: ErrorCode.NONE,
      topics: [{ topicName: metadataTopicName, partitions: [{ ...head, ...partitionData }] }],
      ...(apiVersion >= directoryIdsVersionMin && role.name === 'leader' ? { nodes: this.#nodes() } : {}),
    });
    if (role.name !== 'leader' || this.#host.isClosed()) {
      const errorCode = ErrorCode.NOT_LEADER_OR_FOLLOWER;
      return describe({
        errorCode,
        errorMessage:
          'For requests intended only for the leader, this error indicates that the broker is not the current leader. For requests intended for any replica, this error indicates that the broker is not a replica of the topic partition.',
      });
    }
    return describe({
      errorCode: ErrorCode.NONE,
      highWatermark: role.highWatermark ?? -1,
      currentVoters: forVersion(this.#voterStates(role)),
      observers: forVersion(
        [...role.observers].map((progress) => this.#replicaState(progress, progress.directoryId ?? zeroUuid)),
      ),
    });
  }

  /**
   * Handles UpdateRaftVoter, in which a voter reports its endpoints and supported kraft.version range. Voters also send
   * this request at kraft.version 0, to prepare for an upgrade.
   */
  updateRaftVoter(request: UpdateRaftVoterRequest): RaftHandlerResult<UpdateRaftVoterResponse> {
    const respond = (errorCode: number): Encodable<UpdateRaftVoterResponse> => ({
      errorCode,
      currentLeader: this.#currentLeader(),
    });
    const parsed = parseUpdateVoterRequest(this.#wire, request);
    if ('errorCode' in parsed) return respond(this.#leaderErrorCode(request) ?? parsed.errorCode);
    return this.#change(
      parsed.request,
      ({ error }) => respond(raftErrorToCode(error)),
      () => respond(ErrorCode.BROKER_NOT_AVAILABLE),
    );
  }

  /** Adds a voter (KIP-853). The response may be delayed until the new voter set is committed. */
  addRaftVoter(request: AddRaftVoterRequest): RaftHandlerResult<AddRaftVoterResponse> {
    const parsed = parseAddVoterRequest(this.#changeContext(), request);
    return 'errorCode' in parsed ? parsed : this.#changeVoters(parsed.request);
  }

  removeRaftVoter(request: RemoveRaftVoterRequest): RaftHandlerResult<RemoveRaftVoterResponse> {
    const parsed = parseRemoveVoterRequest(this.#changeContext(), request);
    return 'errorCode' in parsed ? parsed : this.#changeVoters(parsed.request);
  }

  #changeContext(): VoterChangeContext {
    return { wire: this.#wire, isLeader: this.#host.quorum.role.name === 'leader' && !this.#host.isClosed() };
  }

  #changeVoters(request: QuorumRequest): RaftHandlerResult<{ errorCode: number; errorMessage: string | null }> {
    const unavailable = { errorCode: ErrorCode.BROKER_NOT_AVAILABLE, errorMessage: null };
    return this.#change(
      request,
      ({ error, message }) => ({ errorCode: raftErrorToCode(error), errorMessage: message }),
      () => unavailable,
    );
  }

  #change<W>(
    request: QuorumRequest,
    toResponse: (response: VoterChangeResponse) => W,
    unavailable: () => W,
  ): W | Promise<W> {
    const finish = (response: QuorumResponse | null): W =>
      response !== null && 'message' in response ? toResponse(response) : unavailable();
    const response = this.#host.submit(request);
    return response instanceof Promise ? response.then(finish) : finish(response);
  }

  /**
   * Returns an error code if the cluster id or epoch is wrong or this node is not the leader, and null otherwise. These
   * errors take precedence over errors in the rest of the request.
   */
  #leaderErrorCode({ clusterId, currentLeaderEpoch }: UpdateRaftVoterRequest): number | null {
    const { role } = this.#host.quorum;
    if (clusterId !== null && clusterId !== this.#wire.clusterId) return ErrorCode.INCONSISTENT_CLUSTER_ID;
    if (currentLeaderEpoch < role.epoch) return ErrorCode.FENCED_LEADER_EPOCH;
    if (currentLeaderEpoch > role.epoch) return ErrorCode.UNKNOWN_LEADER_EPOCH;
    return role.name === 'leader' ? null : ErrorCode.NOT_LEADER_OR_FOLLOWER;
  }

  /** Remembers the endpoint that a new or resigning leader included in its request. */
  #noteLeader({ clusterId, topics, leaderEndpoints }: BeginQuorumEpochRequest | EndQuorumEpochRequest): void {
    const wire = this.#wire;
    const nodeId = topics[0]?.partitions[0]?.leaderId;
    const endpoint = leaderEndpoints.find(({ name }) => name === wire.listenerName);
    if (nodeId === undefined || endpoint === undefined || (clusterId !== null && clusterId !== wire.clusterId)) return;
    wire.noteAddresses([{ nodeId, host: endpoint.host, port: endpoint.port }]);
  }

  #handleEpochRequest(parsed: ParsedPartitionRequest<QuorumRequest>): EpochResponse | Promise<EpochResponse> {
    const wire = this.#wire;
    const refused = (code: number): EpochResponse => buildQuorumEpochResponse(wire, this.#errorResponse(code));
    return this.#handle(parsed, refused, (response) =>
      response.api === 'beginQuorumEpoch' || response.api === 'endQuorumEpoch'
        ? buildQuorumEpochResponse(wire, response)
        : null,
    );
  }

  #handle<W>(
    parsed: ParsedPartitionRequest<QuorumRequest>,
    refused: (code: number) => W,
    toResponse: (response: QuorumResponse) => W | null,
  ): W | Promise<W> {
    if ('partitionError' in parsed) return refused(parsed.partitionError);
    const finish = (response: QuorumResponse | null): W =>
      (response === null ? null : toResponse(response)) ?? refused(ErrorCode.BROKER_NOT_AVAILABLE);
    const response = this.#host.submit(parsed.request);
    return response instanceof Promise ? response.then(finish) : finish(response);
  }

  #errorResponse(code: number): EpochAndLeader & { readonly error: 'OTHER'; readonly code: number } {
    const { epoch, leader } = this.#host.quorum;
    return { error: 'OTHER', code, epoch, leader };
  }

  #currentLeader(): { leaderId: number; leaderEpoch: number; host: string; port: number } {
    const { epoch, leader } = this.#host.quorum;
    const voter = leader === null ? null : this.#wire.voterOf(leader);
    return { leaderId: leader ?? -1, leaderEpoch: epoch, host: voter?.host ?? '', port: voter?.port ?? 0 };
  }

  #voterStates(role: Leader): ReplicaState[] {
    const nowMs = this.#host.clock.wallMs();
    const self = {
      replicaId: role.leader,
      replicaDirectoryId: this.#wire.voterOf(role.leader)?.directoryId ?? zeroUuid,
      logEndOffset: this.#host.log.endOffset,
      lastFetchTimestamp: nowMs,
      lastCaughtUpTimestamp: nowMs,
    };
    const others = [...role.otherVoters].map((progress) => {
      // At kraft.version 0, Kafka reports the zero UUID as every voter's directory id.
      return this.#replicaState(progress, this.#wire.voterOf(progress.id)?.directoryId ?? zeroUuid);
    });
    return [...(role.isVoter ? [self] : []), ...others].sort((a, b) => a.replicaId - b.replicaId);
  }

  #replicaState(progress: ReplicaProgress, replicaDirectoryId: string): ReplicaState {
    const { clock } = this.#host;
    // Converts a monotonic time to a wall-clock timestamp, or to -1 if the event never happened.
    const wall = (monotonicMs: number): number =>
      Number.isFinite(monotonicMs) ? Math.round(clock.wallMs() - (clock.monotonicMs() - monotonicMs)) : -1;
    return {
      replicaId: progress.id,
      replicaDirectoryId,
      logEndOffset: progress.endOffset,
      lastFetchTimestamp: wall(progress.lastFetchMs),
      lastCaughtUpTimestamp: wall(progress.lastCaughtUpMs),
    };
  }

  #nodes() {
    const { listenerName: name, voterOf } = this.#wire;
    return this.#host.quorum.voters.flatMap((nodeId) => {
      const voter = voterOf(nodeId);
      if (voter === null) return [];
      const endpoints = voter.endpoints ?? [{ name, host: voter.host, port: voter.port }];
      return [{ nodeId, listeners: endpoints.map((each) => ({ name: each.name, host: each.host, port: each.port })) }];
    });
  }
}
