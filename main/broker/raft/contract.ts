// The public interface of the raft module: RaftNode's options, its dependencies and the types that it shares with
// callers. The transport and listener interfaces are implemented in main/broker/registration, main/broker/metadata and
// main/broker/controller.

import type { BrokerId, LeaderEpoch, Offset } from '../../core/ids.ts';
import type { Journal } from '../../core/journal.ts';
import type { SharedLogResources } from '../log/log-environment.ts';
import type { AddRaftVoterRequest, AddRaftVoterResponse } from '../../wire/protocol/messages/add-raft-voter.ts';
import type { ApiVersionsRequest, ApiVersionsResponse } from '../../wire/protocol/messages/api-versions.ts';
import type {
  BeginQuorumEpochRequest,
  BeginQuorumEpochResponse,
} from '../../wire/protocol/messages/begin-quorum-epoch.ts';
import type { EndQuorumEpochRequest, EndQuorumEpochResponse } from '../../wire/protocol/messages/end-quorum-epoch.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { FetchSnapshotRequest, FetchSnapshotResponse } from '../../wire/protocol/messages/fetch-snapshot.ts';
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
import type { Runtime } from '../../runtime/runtime.ts';

/**
 * A position in the log: an exclusive end offset and the epoch of the last record before it. Also identifies a
 * snapshot.
 */
export type OffsetAndEpoch = { readonly offset: number; readonly epoch: number };

export type LeaderAndEpoch = { readonly leaderId: BrokerId | null; readonly epoch: LeaderEpoch };

export type Endpoint = { readonly name: string; readonly host: string; readonly port: number };

/**
 * A voter of `controller.quorum.voters` or of a voters record (KIP-853). Also used for the address of any other node,
 * such as a bootstrap server.
 */
export type Voter = {
  readonly id: BrokerId;
  /** The address of the node's controller listener. */
  readonly host: string;
  readonly port: number;
  /** The voter's directory id. Absent or the zero UUID if unknown, as for the voters in `controller.quorum.voters`. */
  readonly directoryId?: string;
  /** One endpoint per listener of this voter. Absent for the voters in `controller.quorum.voters`. */
  readonly endpoints?: readonly Endpoint[];
  /** The kraft.version range that the voter supports. */
  readonly kraftVersions?: { readonly min: number; readonly max: number };
};

/** Encodes a metadata record as a framed record value (frame version, type, version, body) and decodes it again. */
export type RecordCodec<R> = {
  encode(record: R): Buffer;
  decode(frame: Buffer): R;
};

/** A committed batch. A control batch is delivered with no records and only advances the offset. */
export type CommittedBatch<R> = {
  readonly baseOffset: Offset;
  readonly lastOffset: Offset;
  readonly epoch: LeaderEpoch;
  readonly appendTimeMs: number;
  readonly sizeBytes: number;
  readonly records: readonly R[];
};

export type SnapshotReader<R> = {
  /** The snapshot's end offset and epoch. The snapshot covers all records before that offset. */
  readonly snapshotId: OffsetAndEpoch;
  readonly lastContainedLogTimestampMs: number;
  readonly sizeBytes: number;
  batches(): Iterable<readonly R[]>;
};

/**
 * Receives committed state from a RaftNode. The callbacks run one at a time, and records arrive in log order. Records
 * and leader changes are delivered from a separately scheduled task, so a callback may safely call `append`.
 */
export type RaftListener<R> = {
  onCommit(batch: CommittedBatch<R>): void;
  /** The listener must discard its state and replace it with the snapshot's contents. */
  onSnapshot(reader: SnapshotReader<R>): void;
  /**
   * Called when the quorum has a new leader or epoch. If this node is the new leader, the call is delayed until the
   * listener has received every batch of earlier epochs. Otherwise the listener could make decisions based on
   * incomplete state.
   */
  onLeaderChange(leader: LeaderAndEpoch): void;
  onShutdown(): void;
};

/** The Kafka request and response types of each API that quorum nodes call on each other. */
export type RaftApis = {
  readonly vote: { readonly request: VoteRequest; readonly response: VoteResponse };
  readonly beginQuorumEpoch: { readonly request: BeginQuorumEpochRequest; readonly response: BeginQuorumEpochResponse };
  readonly endQuorumEpoch: { readonly request: EndQuorumEpochRequest; readonly response: EndQuorumEpochResponse };
  readonly fetch: { readonly request: FetchRequest; readonly response: FetchResponse };
  readonly fetchSnapshot: { readonly request: FetchSnapshotRequest; readonly response: FetchSnapshotResponse };
  readonly addRaftVoter: { readonly request: AddRaftVoterRequest; readonly response: AddRaftVoterResponse };
  readonly removeRaftVoter: { readonly request: RemoveRaftVoterRequest; readonly response: RemoveRaftVoterResponse };
  readonly updateRaftVoter: { readonly request: UpdateRaftVoterRequest; readonly response: UpdateRaftVoterResponse };
  readonly apiVersions: { readonly request: ApiVersionsRequest; readonly response: ApiVersionsResponse };
};
export type RaftApiName = keyof RaftApis;

/**
 * Sends a request to another quorum node, and rejects if the request cannot be delivered or no response arrives within
 * `timeoutMs`. A Fetch is a long poll, so other requests to the same node must not wait behind a Fetch.
 */
export type RaftTransport = {
  send<Name extends RaftApiName>(
    to: Voter,
    api: Name,
    request: Encodable<RaftApis[Name]['request']>,
    timeoutMs: number,
  ): Promise<RaftApis[Name]['response']>;
};

/** The raft settings. Most correspond to Kafka's `controller.quorum.*` and `metadata.*` settings. */
export type RaftConfig = {
  readonly electionTimeoutMs: number;
  /**
   * The maximum time before a new node starts its first election. If unset, the node waits one to two election
   * timeouts.
   */
  readonly firstElectionTimeoutMs?: number;
  readonly fetchTimeoutMs: number;
  readonly electionBackoffMaxMs: number;
  readonly requestTimeoutMs: number;
  readonly retryBackoffMs: number;
  /** The size limit of a Fetch response (`controller.quorum.fetch.max.bytes`). The first batch may exceed it. */
  readonly fetchBytesMax: number;
  /** The size limit of a FetchSnapshot response (`controller.quorum.fetch.snapshot.max.bytes`). */
  readonly fetchSnapshotBytesMax: number;
  /** The segment size of the metadata log (`metadata.log.segment.bytes`). */
  readonly segmentBytes: number;
  /** The time after which a segment of the metadata log is rolled (`metadata.log.segment.ms`). */
  readonly segmentMs: number;
  /** metadata.max.retention.bytes, or -1 for no limit. */
  readonly retentionBytes: number;
  /** metadata.max.retention.ms, or -1 for no limit. */
  readonly retentionMs: number;
  /**
   * The number of committed bytes after which a new snapshot is due
   * (`metadata.log.max.record.bytes.between.snapshots`).
   */
  readonly recordBytesBetweenSnapshotsMax: number;
  /** metadata.log.max.snapshot.interval.ms, or 0 to disable time-based snapshots. */
  readonly snapshotIntervalMaxMs: number;
  /** The size limit of one batch in the metadata log (`internal.metadata.max.batch.size.in.bytes`). */
  readonly batchBytesMax: number;
};

export const defaultRaftConfig: RaftConfig = {
  electionTimeoutMs: 1000,
  fetchTimeoutMs: 2000,
  electionBackoffMaxMs: 1000,
  requestTimeoutMs: 2000,
  retryBackoffMs: 20,
  fetchBytesMax: 1024 * 1024,
  fetchSnapshotBytesMax: 1024 * 1024,
  segmentBytes: 1024 * 1024 * 1024,
  segmentMs: 7 * 24 * 3600 * 1000,
  retentionBytes: 100 * 1024 * 1024,
  retentionMs: 7 * 24 * 3600 * 1000,
  recordBytesBetweenSnapshotsMax: 20 * 1024 * 1024,
  snapshotIntervalMaxMs: 3600 * 1000,
  batchBytesMax: 8 * 1024 * 1024,
};

export type RaftNodeOptions<R> = {
  readonly runtime: Runtime;
  /** Resources shared by all logs of the node. */
  readonly logEnvironment: SharedLogResources;
  readonly nodeId: BrokerId;
  readonly clusterId: string;
  /** `directory.id` from meta.properties. */
  readonly directoryId: string;
  /** Path of `__cluster_metadata-0`. Created if missing. */
  readonly directory: string;
  /** The configured voters. At kraft.version 1 the log defines the voter set, and this list only supplies addresses. */
  readonly voters: readonly Voter[];
  /** Name of the controller listener, as advertised to other nodes. */
  readonly listenerName: string;
  /**
   * The advertised address of this node's controller listener. Defaults to this node's entry in `voters`. Without an
   * address, the node cannot add itself as a voter.
   */
  readonly endpoint?: { readonly host: string; readonly port: number };
  /**
   * The addresses in `controller.quorum.bootstrap.servers`. This node contacts them, as well as the voters, to find the
   * leader.
   */
  readonly bootstrapServers?: readonly { readonly host: string; readonly port: number }[];
  /**
   * The present addresses of nodes that may have become voters. The log holds the addresses that they had then, so
   * without these, a cluster that moved to other ports could never reach a majority.
   */
  readonly controllerAddresses?:
    | readonly { readonly id: number; readonly host: string; readonly port: number }[]
    | undefined;
  /** `controller.quorum.auto.join.enable`: the node adds itself as a voter once it has caught up. */
  readonly autoJoins?: boolean;
  readonly config: RaftConfig;
  readonly transport: RaftTransport;
  readonly codec: RecordCodec<R>;
  readonly journal: Journal;
};

/**
 * Thrown by a write to the metadata log when this node is not the leader in the caller's epoch. Nothing was written.
 */
export class NotLeaderError extends Error {
  override readonly name = 'NotLeaderError';
  readonly leader: LeaderAndEpoch;
  constructor(leader: LeaderAndEpoch, message: string) {
    super(message);
    this.leader = leader;
  }
}

/**
 * Thrown by `append` when the records do not fit into one batch, which an atomic append requires. Nothing was written.
 */
export class BatchTooLargeError extends Error {
  override readonly name = 'BatchTooLargeError';
}
