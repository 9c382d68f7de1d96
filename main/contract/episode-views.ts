// Types for episodes. An episode starts with a failure and ends when the cluster has recovered. Verdicts, reports,
// captions and the workload panel all describe outages in these terms. A figure that was not observed is null.

import type { Fault } from '../core/faults/faults.ts';
import type { Interval } from '../core/interval.ts';
import type { CpuStarvation } from '../core/journal.ts';
import type { Claim } from './claims.ts';
import type { Wait } from './waits.ts';

/** A period of time. `toMs` is null if the period had not ended when the observation did. */
export type Period = { readonly fromMs: number; readonly toMs: number | null };

export type FailureSubject =
  /**
   * `stopped` is a controlled shutdown. `unresponsive` means that the broker was fenced or stopped responding for an
   * unknown reason, which is all that a client can see of any failure in an external cluster.
   */
  | {
      readonly kind:
        | 'killed'
        | 'crashed'
        | 'powerLost'
        | 'wiped'
        | 'stopped'
        | 'frozen'
        | 'logDirectoryFailed'
        | 'unresponsive';
      readonly brokerId: number;
      /** Present if an unresponsive broker was measured to be short of CPU. */
      readonly starvation?: CpuStarvation;
    }
  | { readonly kind: 'fault'; readonly brokerId: number; readonly fault: Fault }
  /** A failure of a client, such as a consumer crash. `text` describes it. */
  | { readonly kind: 'client'; readonly brokerId: null; readonly text: string };

export type EpisodeFailure = FailureSubject & {
  readonly atMs: number;
  /** False if the failure began at an unknown time before `atMs`. */
  readonly isStartObserved: boolean;
  /** When the broker was started or resumed, or the fault was cleared. Null while the failure lasts. */
  readonly repairedAtMs: number | null;
};

/**
 * A period in which the cluster could not recover by itself:
 * - `noQuorum`: no majority of the voters was running and connected, so no leader could be elected
 * - `noInSyncReplica`: no replica that was allowed to lead was available
 * - `leaderUnreachable`: clients were cut off from a leader that the controller considered healthy
 */
export type RepairWait = Period & { readonly reason: 'noQuorum' | 'noInSyncReplica' | 'leaderUnreachable' };

/**
 * A period in which a partition was offline: it had no leader, or its leader was dead, frozen or cut off from the
 * clients, regardless of the metadata.
 */
export type PartitionOutage = Period & {
  /** The partition's name, such as `orders-0`. */
  readonly partition: string;
  /** The leader that failed, or null if it is unknown. */
  readonly previousLeader: number | null;
  /** The broker that served the partition afterwards, which may be the previous leader. Null while it is offline. */
  readonly leader: number | null;
  readonly waits: readonly RepairWait[];
};

/** The event that ends the detection phase (`detectionMs`) of a partition's leader election. */
export type ElectionTrigger = 'sessionTimeout' | 'controlledShutdown' | 'logDirectoryFailure' | 'other';

export type ElectionRecord = {
  /** The subject of the election: a partition such as `orders-0`, or `quorum` for the active controller. */
  readonly of: string;
  readonly epoch: number;
  readonly leader: number;
  readonly previousLeader: number | null;
  readonly isUnclean: boolean;
  /** Absent in quorum elections, and if it is unknown. */
  readonly trigger?: ElectionTrigger;
  /** Whether a quorum election began because the previous leader resigned. */
  readonly isAfterResignation?: boolean;
  /**
   * Time of the failure that cost the previous leader its leadership, or of the request for the election. Null if there
   * was none, or if its start was not observed. For a leader that had failed before it was elected, this is the time
   * of that election.
   */
  readonly faultAtMs: number | null;
  /**
   * The periods within `totalMs` that were spent waiting for a repair. The other durations include them too. Earlier
   * versions did not record them.
   */
  readonly waits?: readonly RepairWait[];
  /** Time at which the controller chose the partition's leader or, in a quorum election, the candidate won. */
  readonly decidedAtMs: number;
  /**
   * Time from the fault until it was detected, for example when the broker was fenced or a voter requested pre-votes.
   */
  readonly detectionMs: number | null;
  /** The duration of a quorum election's vote. Null for a partition leader election. */
  readonly voteMs: number | null;
  /** Time from the election (`decidedAtMs`) until the new leader took over. */
  readonly metadataMs: number | null;
  /**
   * Time from the new leader taking over until it first acknowledged a write, or rejected one because the partition had
   * too few in-sync replicas.
   */
  readonly discoveryMs: number | null;
  /**
   * How long the new leader rejected writes because the partition had too few in-sync replicas. Measured from the first
   * rejection to the first acknowledgement, and null unless both occurred. Recorded only for partition elections.
   */
  readonly refusedMs?: number | null;
  /**
   * Time from the fault until the partition's first acknowledged write after the election. Writes acknowledged by the
   * old leader do not count. If no client wrote, as in a quorum election, this is the time from the fault until the
   * new leader took over. Null if clients tried to write and none succeeded.
   */
  readonly totalMs: number | null;
};

/** A producer writes, a group reads, and a program or copier turns its input into results. */
export type ClientActivity = 'writes' | 'reads' | 'results';

/** A period in which a client's activity was interrupted. `partition` is empty if the pause affected the whole client. */
export type ClientPause = Period & { readonly partition: string };

/** A number of records, with the ids of the first 100. */
export type RecordList = { readonly count: number; readonly ids: readonly string[] };

/** The effect of an episode on one client. */
export type ClientCost = {
  readonly client: string;
  readonly activity: ClientActivity;
  /** The duration of the longest pause so far, 0 if there was none, or null if pauses were not measured. */
  readonly pauseMs: number | null;
  readonly longestPause: ClientPause | null;
  /** True if `longestPause` is the rest of a pause that an earlier episode reports in full. */
  readonly isPauseContinued?: boolean;
  readonly lost: RecordList | null;
  /** The records that were written, read or handled more than once. */
  readonly repeated: RecordList | null;
};

export type Episode = {
  /** The ids of the cluster's dedicated controllers, if any. The `brokerId` of a failure can be one of them. */
  readonly controllerIds?: readonly number[];
  readonly startMs: number;
  /**
   * When every failure was repaired, every partition had a leader, and every replica was in sync again. Null until
   * then. A client's pause can last longer.
   */
  readonly endMs: number | null;
  /**
   * The failures in the order in which they began. Empty if the episode has no known cause, as with a preferred leader
   * election or a client that pauses on a healthy cluster.
   */
  readonly failures: readonly EpisodeFailure[];
  /**
   * The periods without a majority of the voters, or null if the state of the voters is unknown. After a restart, a
   * period ends when the quorum has a leader again.
   */
  readonly quorumLosses: readonly Period[] | null;
  readonly outages: readonly PartitionOutage[];
  /** The longest time that a partition has been offline, or null if the start of an outage was not observed. */
  readonly offlineMs: number | null;
  /** The elections of partition leaders and of the active controller, in the order in which they were decided. */
  readonly elections: readonly ElectionRecord[];
  /** Null for a polled cluster, where a client cannot see whether an election was unclean. */
  readonly uncleanElections: number | null;
  /** The records that replicas removed from their diverged logs. Null for a polled cluster. */
  readonly truncatedRecords: number | null;
  readonly isrShrinks: number;
  /**
   * The longest time from the failure of a replica until its partition's ISR was complete again. Null if no ISR shrank,
   * or if one is still incomplete.
   */
  readonly isrRecoveryMs: number | null;
  readonly clients: readonly ClientCost[];
};

/** The start of a period in which the brokers acknowledged no write of a producer. */
export type GapStart = {
  readonly topic: string;
  /** Null if the statement covers all partitions of the topic. */
  readonly partition: number | null;
  /** Counted from the start of the episode. */
  readonly startMs: number;
  /** The usual time between two acknowledgements until then, or null if there were too few. */
  readonly usualIntervalMs: number | null;
};

/** A gap that no acknowledgement has ended. */
export type Silence = GapStart & {
  /** Set if the statement covers several partitions, but not the whole topic. `partition` is one of them. */
  readonly partitions?: readonly number[] | undefined;
  readonly lastError: string | null;
};

/**
 * A part of a client's lane in the timeline, counted from the start of the episode:
 * - `noLeader`: a partition that the client uses had no usable leader
 * - `formerLeader`: a new leader existed, and `brokerId`, which no longer led, was seen to have the client's requests
 * - `notEnoughReplicas`: the leader refused or held its writes for lack of in-sync replicas
 * - `waiting`: the leader was reachable, and held its requests or responded to them with errors
 * - `rebalance`: its group was rebalancing
 * - `notBack`: a leader existed, and the client had not reached it, for a reason that no broker saw
 * - `noRecords`: a group received none of the readable records of a partition that had not lost its leader
 * - `losing`: the records that were acknowledged to it in this period were lost
 */
export type ClientPeriod = Period & {
  readonly kind:
    | 'noLeader'
    | 'formerLeader'
    | 'notEnoughReplicas'
    | 'waiting'
    | 'rebalance'
    | 'notBack'
    | 'noRecords'
    | 'losing';
  readonly brokerId?: number | undefined;
  /** Set if no record is known to have waited in this period. */
  readonly mayBeIdle?: true | undefined;
};

/** One row of a result: the effect of the episode on one client. A figure that does not apply to its role is null. */
export type ClientResult = {
  /** The demo workload, a producer's service or client id, or a group id. */
  readonly name: string;
  readonly role: 'workload' | 'producer' | 'group';
  /** The service of a group, if it has exactly one. */
  readonly service?: string | undefined;
  /** The longest time in which a producer's records waited, or in which readable records waited for a group. */
  readonly pauseMs: Wait;
  /** The evidence for a producer's wait. Absent if it is neither known nor estimated to have waited. */
  readonly waitBasis?: 'timestamps' | 'rhythm' | 'requests' | undefined;
  /** The records that a group fetched more than once. Absent for a producer, and if it is unknown. */
  readonly fetchedAgain?: Interval | undefined;
  /**
   * When the pause began, counted from the start of the episode. It is negative for a write that was already in flight.
   * Absent if no pause was measured, or if its start is unknown.
   */
  readonly pauseStartMs?: number | undefined;
  /** When the last failure was repaired, counted from the start of the episode. Absent until then, and if it is unknown. */
  readonly repairMs?: number | undefined;
  /** In the order of their starts. Only `losing` can overlap another kind. Absent if they are unknown. */
  readonly periods?: readonly ClientPeriod[] | undefined;
  /** The gap between two acknowledgements that a producer's pause was measured from. */
  readonly gap?: (GapStart & { readonly durationMs: number }) | undefined;
  /** Set if a producer has not written to a partition again, although its next write is overdue. */
  readonly silence?: Silence | undefined;
  /** The longest time that a request of a producer spent at a broker. Absent if none was slow. */
  readonly slowestRequestMs?: number | undefined;
  /** The workload's failed records, or a producer's requests to which a broker responded with an error. Null if unknown. */
  readonly failed: number | null;
  /** The records that got an error and are not in the log. Records that expire in the producer are not counted. */
  readonly rejected: Interval | null;
  /** The records that got an error and were accepted in a retry, each counted once. */
  readonly retried: number | null;
  /** The records that were acknowledged, and of which the logs hold no copy. */
  readonly lost: Interval | null;
  /** The parts of `lost` that may be above zero, by topic. Absent if they are unknown. */
  readonly lostByTopic?: readonly { readonly topic: string; readonly lost: Interval }[] | undefined;
  /** The copies of records beyond the first. Null if they were not counted. */
  readonly duplicated: Interval | null;
};

export type IntervalName = 'pauseMs' | 'rejected' | 'lost' | 'duplicated';

/** A row as `highwater status --json` prints it. Each figure is one value, which is null if it is unknown. */
export type PublicClientResult = Omit<ClientResult, IntervalName | 'lostByTopic'> &
  Readonly<Record<IntervalName, number | null>> &
  Readonly<Record<'isPauseMinimum' | `is${'Pause' | 'Rejected' | 'Lost' | 'Duplicated'}Maximum`, boolean>> & {
    readonly intervals: Pick<ClientResult, IntervalName>;
    /** The wait of a producer, and of a group. Each equals `intervals.pauseMs`. */
    readonly writesWaitedMs?: Wait;
    readonly readsWaitedMs?: Wait;
    /** The id of a group that has the name of its service. */
    readonly groupId?: string;
  };

export type EpisodeResult = {
  /** The conclusion about the records and the clients. Without it, `summary` is shown. */
  readonly headline?: string | undefined;
  /** The cause of the headline, and any warning about failed sends. */
  readonly cause?: string | undefined;
  /** One sentence: the worst fact about one subject, and the failure. `sentences` has the whole account. */
  readonly summary: string;
  readonly sentences: readonly string[];
  /** The losses of all producers together. Absent if the summary states them. */
  readonly lossNote?: string | undefined;
  /** A long pause that the summary leaves out because it counts records, and sends that may have failed unseen. */
  readonly pauseNote?: string | undefined;
  /** The outage and the takeover that explain the summary. */
  readonly explanation?: string | undefined;
  /** Set if the summary states only that no acknowledged record was lost. */
  readonly isUneventful?: true | undefined;
  /** The duration in a summary that states a pause or an outage that has ended. */
  readonly statedMs?: number | undefined;
  /** The basis of the claims, and the remaining unknowns. */
  readonly caveat: string;
  readonly hasLoss: boolean;
  /** Whether records that a producer considers written may be missing, although none is known to be. */
  readonly mayHaveLoss: boolean;
};

/** The result of an episode in which the user made a broker fail, or acknowledged records may have been lost. */
export type FailureResultView = EpisodeResult & {
  readonly episode: Episode;
  readonly startWallMs: number;
  /** Absent if the evidence for the figures is unknown. */
  readonly claims?: readonly Claim[] | undefined;
  /** The producers appear by the names of their services, as they do in `claims` and in the sentences. */
  readonly clients: readonly ClientResult[];
  /** The rows and the claims by client id. Absent if every producer's name is its client id. */
  readonly byClientId?: { readonly clients: readonly ClientResult[]; readonly claims: readonly Claim[] } | undefined;
  /** These totals include the records of unknown clients. Absent if they are unknown. */
  readonly totals?: { readonly lost: Interval; readonly duplicated: Interval };
  /** Set if a result that is not final has all its counts of records, and only follows a service that is not back. */
  readonly isCounted?: true | undefined;
  /** True once the cluster and its clients have recovered. A final result never changes. */
  readonly isFinal: boolean;
};

/** A result without its episode, whose monotonic times are meaningless after a relaunch. */
export type StoredResult = Omit<FailureResultView, 'episode' | 'totals'>;
/** `clients` and `claims` name each producer by its client id, and `services` by the name that the screens show. */
export type PublicResult = Omit<StoredResult, 'clients' | 'byClientId'> &
  Readonly<Record<'clients' | 'services', readonly PublicClientResult[]>>;

/** The effect of an experiment on the topics and clients that the user has on the same cluster. */
export type UserImpact = {
  /** One sentence about the user's records, which names the topics that lost any. */
  readonly summary: string;
  /** The acknowledged records that were lost. Only an upper bound of 0 shows that there were none. */
  readonly lost: Interval;
  /** A sentence about the longest wait of each service, in the words of the results. Absent if none waited. */
  readonly waits?: readonly string[];
  /** The user's topics, with the greatest loss first. */
  readonly topics: readonly { readonly topic: string; readonly lost: Interval }[];
  /** The client ids and groups that its failures affected, with the worst effect first. */
  readonly clients: readonly ClientResult[];
  /** The same effects under the names of the services. Absent if those are unknown. */
  readonly services?: readonly ClientResult[];
};
