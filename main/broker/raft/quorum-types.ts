// The inputs and effects of `QuorumStateMachine.step`. The requests and responses here are the quorum's internal,
// version-independent form. wire-messages.ts and voter-messages.ts convert them to and from Kafka's messages.

import type { JournalEntry } from '../../core/journal.ts';
import type { OffsetAndEpoch, Voter } from './contract.ts';
import type { VoterHistory } from './voter-history.ts';
import type { ReplicaKey, VoterSet } from './voter-set.ts';

/** The errors of raft responses, under Kafka's names. */
export type RaftError =
  | 'NONE'
  | 'BROKER_NOT_AVAILABLE'
  | 'FENCED_LEADER_EPOCH'
  | 'UNKNOWN_LEADER_EPOCH'
  | 'NOT_LEADER_OR_FOLLOWER'
  | 'INVALID_REQUEST'
  | 'INVALID_VOTER_KEY'
  | 'SNAPSHOT_NOT_FOUND'
  | 'POSITION_OUT_OF_RANGE'
  | 'REQUEST_TIMED_OUT'
  | 'UNSUPPORTED_VERSION'
  | 'DUPLICATE_VOTER'
  | 'VOTER_NOT_FOUND'
  /** Any other error code. If a peer responds with one, the quorum treats the request as failed. */
  | 'OTHER';

export type QuorumVoteRequest = {
  readonly api: 'vote';
  readonly epoch: number;
  readonly candidate: number;
  /** The candidate's directory id, or null if the request has none, as in old request versions. */
  readonly candidateDirectory: string | null;
  /** The intended recipient, or -1 in old request versions. */
  readonly voter: number;
  readonly voterDirectory: string | null;
  readonly lastEpoch: number;
  readonly lastOffset: number;
  readonly preVote: boolean;
};

export type BeginEpochRequest = {
  readonly api: 'beginQuorumEpoch';
  readonly epoch: number;
  readonly leader: number;
  readonly voter: number;
  readonly voterDirectory: string | null;
};

export type EndEpochRequest = {
  readonly api: 'endQuorumEpoch';
  readonly epoch: number;
  readonly leader: number;
  /** The suggested successors, most preferred first. */
  readonly preferredCandidates: readonly number[];
};

export type QuorumFetchRequest = {
  readonly api: 'fetch';
  readonly epoch: number;
  /** The fetching replica's node id, or -1 if the fetcher is not a replica. */
  readonly replica: number;
  readonly replicaDirectory: string | null;
  readonly fetchOffset: number;
  readonly lastFetchedEpoch: number;
  /**
   * The high watermark known to the replica, or -1 if unknown. The leader responds without waiting if its own high
   * watermark is higher. Fetch versions before 18 lack this field. They get a default value that is too large to
   * trigger an early response.
   */
  readonly highWatermark: number;
  readonly maxWaitMs: number;
};

export type QuorumFetchSnapshotRequest = {
  readonly api: 'fetchSnapshot';
  readonly epoch: number;
  readonly replica: number;
  readonly replicaDirectory: string | null;
  readonly snapshotId: OffsetAndEpoch;
  readonly position: number;
};

/** A request to add a voter (KIP-853), from an admin client or from the joining replica itself. */
export type AddVoterRequest = {
  readonly api: 'addVoter';
  /**
   * The voter to add, with its directory id and endpoints. The leader sends that node an ApiVersions request to learn
   * which kraft.version range it supports.
   */
  readonly voter: Voter;
  /** Whether to delay the response until the new voter set is committed. */
  readonly ackWhenCommitted: boolean;
};
export type RemoveVoterRequest = { readonly api: 'removeVoter'; readonly voter: ReplicaKey };
/** A voter reports its endpoints and its supported kraft.version range to the leader. */
export type UpdateVoterRequest = { readonly api: 'updateVoter'; readonly epoch: number; readonly voter: Voter };
/** The leader queries the supported kraft.version range of a node that is being added as a voter. */
export type KraftVersionsRequest = { readonly api: 'apiVersions'; readonly voter: Voter };

export type QuorumRequest =
  | QuorumVoteRequest
  | BeginEpochRequest
  | EndEpochRequest
  | QuorumFetchRequest
  | QuorumFetchSnapshotRequest
  | AddVoterRequest
  | RemoveVoterRequest
  | UpdateVoterRequest
  | KraftVersionsRequest;

/**
 * Most responses carry the responder's epoch and leader, which is how election results spread through the quorum. If
 * the Kafka response has no such fields (ApiVersions, for example), `epoch` is -1 and `leader` is null.
 */
type ResponseHeader = { readonly error: RaftError; readonly epoch: number; readonly leader: number | null };

export type QuorumVoteResponse = ResponseHeader & { readonly api: 'vote'; readonly granted: boolean };
export type QuorumEpochResponse = ResponseHeader & { readonly api: 'beginQuorumEpoch' | 'endQuorumEpoch' };
export type QuorumFetchResponse = ResponseHeader & {
  readonly api: 'fetch';
  readonly highWatermark: number;
  /** Whole batches from the fetch offset on, with the base offset of the first batch. Null if there are none. */
  readonly records: { readonly bytes: Buffer; readonly baseOffset: number } | null;
  readonly divergingEpoch: OffsetAndEpoch | null;
  readonly snapshotId: OffsetAndEpoch | null;
};
export type QuorumFetchSnapshotResponse = ResponseHeader & {
  readonly api: 'fetchSnapshot';
  readonly snapshotId: OffsetAndEpoch;
  readonly sizeBytes: number;
  readonly position: number;
  readonly chunk: Buffer;
};
/** The response to a voter change request. `message` is Kafka's error message, or null if there is none. */
export type VoterChangeResponse = ResponseHeader & {
  readonly api: 'addVoter' | 'removeVoter' | 'updateVoter';
  readonly message: string | null;
};
export type KraftVersionsResponse = ResponseHeader & {
  readonly api: 'apiVersions';
  /** The kraft.version range that the node supports, or null if the node does not list that feature. */
  readonly kraftVersions: { readonly min: number; readonly max: number } | null;
};
export type QuorumResponse =
  | QuorumVoteResponse
  | QuorumEpochResponse
  | QuorumFetchResponse
  | QuorumFetchSnapshotResponse
  | VoterChangeResponse
  | KraftVersionsResponse;

/** Identifies an inbound request until its reply is sent. */
export type ReplyToken = number;

export type QuorumStateMachineInput =
  /** A timer event, on which the quorum handles expired deadlines and sends any requests that are due. */
  | { readonly type: 'tick' }
  | { readonly type: 'request'; readonly token: ReplyToken; readonly request: QuorumRequest }
  /**
   * A response from another node. `correlation` is the correlation id with which the request was sent. A response to an
   * abandoned request is ignored.
   */
  | {
      readonly type: 'response';
      readonly from: number;
      readonly correlation: number;
      readonly response: QuorumResponse;
    }
  | { readonly type: 'failed'; readonly to: number; readonly correlation: number }
  /** The leader appended records to its log. The records are written but not yet synced. */
  | { readonly type: 'appended' }
  /** A `flush` effect has completed: all records before `endOffset` survive a power loss. */
  | { readonly type: 'flushed'; readonly flush: number; readonly endOffset: number }
  | { readonly type: 'resign'; readonly epoch: number; readonly reason: string }
  | { readonly type: 'shutdown' };

/** The election state that is persisted in `quorum-state` and survives a restart. */
export type ElectionState = {
  readonly epoch: number;
  readonly leader: number | null;
  readonly votedFor: number | null;
  /** Directory id of the `votedFor` candidate, or null if unknown. */
  readonly votedDirectory: string | null;
};

/**
 * An action that RaftNode must perform for the quorum state machine.
 *
 * Durability depends on the order of effects. RaftNode performs them exactly as listed, and finishes all effects of a
 * step before the next step. `persist` is synced before any later effect runs, so the node never sends a vote that it
 * could forget in a crash. Log changes are written before any later `reply` or `send`.
 *
 * `flush` is the only asynchronous disk effect, and the `flushed` input reports its completion. Until then, a leader
 * does not count its own copy of the records towards a majority, and a follower does not acknowledge them.
 */
export type QuorumStateMachineEffect =
  | { readonly type: 'persist'; readonly election: ElectionState }
  /** Discards all records at or after `endOffset`. */
  | { readonly type: 'truncate'; readonly endOffset: number }
  | {
      readonly type: 'appendLeaderChange';
      readonly epoch: number;
      readonly leader: number;
      readonly voters: readonly number[];
      readonly grantingVoters: readonly number[];
    }
  /**
   * Appends a voters record. The new voter set takes effect in the state machine's next step, before the record is
   * committed.
   */
  | {
      readonly type: 'appendVoters';
      readonly epoch: number;
      readonly voters: VoterSet;
    }
  /** Appends fetched batches unchanged. */
  | { readonly type: 'appendAsFollower'; readonly records: Buffer }
  | { readonly type: 'flush'; readonly flush: number }
  /** Stores a chunk of the snapshot that is being downloaded. Position 0 restarts the download. */
  | {
      readonly type: 'storeSnapshotChunk';
      readonly snapshotId: OffsetAndEpoch;
      readonly position: number;
      readonly chunk: Buffer;
    }
  /** Syncs the downloaded snapshot, makes it the latest one, and restarts the log at its end offset. */
  | { readonly type: 'installSnapshot'; readonly snapshotId: OffsetAndEpoch }
  /** Advances the high watermark: all records before `offset` are committed. */
  | { readonly type: 'commit'; readonly offset: number }
  | { readonly type: 'send'; readonly to: number; readonly correlation: number; readonly request: QuorumRequest }
  | { readonly type: 'reply'; readonly token: ReplyToken; readonly response: QuorumResponse }
  /** Responds to a fetch with the records from `fetchOffset` on, if there are any. */
  | {
      readonly type: 'replyRecords';
      readonly token: ReplyToken;
      readonly fetchOffset: number;
      readonly epoch: number;
      readonly leader: number;
      readonly highWatermark: number;
    }
  /** Responds with a chunk of a snapshot, or with an error if the snapshot or position does not exist. */
  | {
      readonly type: 'replySnapshot';
      readonly token: ReplyToken;
      readonly snapshotId: OffsetAndEpoch;
      readonly position: number;
      readonly epoch: number;
      readonly leader: number;
    }
  /** The leader or the epoch has changed. */
  | { readonly type: 'leaderChanged'; readonly leader: number | null; readonly epoch: number }
  | { readonly type: 'journal'; readonly entry: JournalEntry };

/**
 * The quorum state machine's read-only view of the log. An append or truncation requested in one step becomes visible
 * only in the next step.
 */
export type ReadonlyMetadataLog = {
  readonly startOffset: number;
  readonly endOffset: number;
  /** Epoch of the last record, or of the latest snapshot if no record follows it. 0 for a new log. */
  readonly lastEpoch: number;
  /** The largest epoch in the log that is at most `epoch`, and its end offset. */
  endOffsetForEpoch(epoch: number): OffsetAndEpoch;
  readonly latestSnapshotId: OffsetAndEpoch | null;
  readonly earliestSnapshotId: OffsetAndEpoch | null;
};

export type QuorumTimeouts = {
  readonly electionTimeoutMs: number;
  readonly firstElectionTimeoutMs?: number;
  readonly fetchTimeoutMs: number;
  readonly electionBackoffMaxMs: number;
  readonly requestTimeoutMs: number;
  readonly retryBackoffMs: number;
};

/**
 * The quorum state machine's read-only view of the voter history. A change requested in one step becomes visible only
 * in the next step.
 */
export type VoterHistoryView = Pick<
  VoterHistory,
  'last' | 'lastEntry' | 'kraftVersion' | 'votersBeforeUncommittedChange'
>;
