// The cluster view that the screens display, and its deltas. The renderer, the engine and the tests share these types.

import type { AwaitedMember, QuickRejoinState } from '../core/settings/quick-rejoin.ts';
import type { WorkloadPause } from './demo-limits.ts';
import type { BrokerEngineView } from '../core/settings/broker-engine.ts';
import type { BrokerTimeouts } from '../core/settings/broker-timeouts.ts';
import type { ActiveFault } from '../core/faults/faults.ts';
import type { JournalEvent } from '../core/journal.ts';
import type { ClientLogin, Environment } from './connection-views.ts';
import type { FailureResultView, StoredResult } from './episode-views.ts';
import type { RegistrySettings } from './registry-settings.ts';
import type { OwnedResource } from './ownership.ts';
import type { GroupIncident, GroupJudgment, GroupStatus, MissedRecords } from './group-status.ts';
import type { GroupTrouble } from './group-trouble.ts';
import type { DeclaredServiceView, MemberService, ServiceView } from './service-views.ts';
import type { StuckClient } from './stuck-clients.ts';

export type {
  ActiveFault,
  Fault,
  FaultDirection,
  FaultKind,
  FaultPeer,
  HeldMessage,
  ErrorResponseFault,
  MessageHold,
} from '../core/faults/faults.ts';
export type { JournalEvent, JournalEntry, JournalKind } from '../core/journal.ts';

/**
 * A partition's frequently changing metrics: log start offset, high watermark, log end offset and messages per second,
 * followed by each replica's log end offset, high watermark and size.
 */
export type PackedPartitionMetrics = readonly (number | null)[];

/** The offsets, sizes and message rates of one topic's partitions, as one array of numbers per partition. */
export type PackedTopicMetrics = {
  readonly topic: string;
  readonly partitions: readonly (readonly [partition: number, figures: PackedPartitionMetrics])[];
};

export type BrokerView = {
  readonly id: number;
  readonly pid: number | null;
  readonly host: string;
  readonly port: number;
  /** Null for an external broker, and for a broker without the controller role. */
  readonly controllerPort: number | null;
  /** Port of the `/metrics` endpoint on 127.0.0.1, or null if it is not being served. */
  readonly metricsPort: number | null;
  /** Null for an external broker. */
  readonly logDir: string | null;
  readonly rack: string | null;
  /**
   * True for a local broker that was not one of the initial quorum voters, for example because it was added later. Only
   * such a broker can be removed from the cluster.
   */
  readonly isAdded?: boolean;
  /** True for the elements of `ClusterView.controllers`. */
  readonly isDedicatedController?: boolean;
  /**
   * The process state according to the supervisor. An external broker is `running` while it responds, `unreachable`
   * when it does not, and `absent` when the cluster's metadata no longer lists it.
   */
  readonly process:
    | 'starting'
    | 'running'
    | 'paused'
    | 'stopping'
    | 'stopped'
    | 'killed'
    | 'crashed'
    | 'absent'
    | 'unreachable';
  /** Set while the process is `killed` because of a simulated power loss. */
  readonly hasLostPower?: true;
  /** When an unreachable broker last responded. Null or absent if it never responded or is reachable. */
  readonly lastSeenWallMs?: number | null;
  /** The state in the active controller's metadata image, or null until the broker has registered. */
  readonly registration: 'fenced' | 'active' | 'controlled-shutdown' | null;
  readonly isController: boolean;
  readonly brokerEpoch: number | null;
  /**
   * Memory, CPU and byte rates are null for an external broker, because Kafka does not report them to clients. If the
   * external broker's state is `absent`, they are 0 instead.
   */
  readonly residentBytes: number | null;
  /** The broker's longest event-loop stall in the last 30 to 60 seconds. Null or absent if unknown. */
  readonly longestPauseMs?: number | null;
  /** CPU usage over about the last two seconds, where 1 is one full core. It can exceed 1. */
  readonly cpuShare: number | null;
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  /** Null if the rate is unknown, for example because the broker is external and does not respond. */
  readonly messagesInPerSecond: number | null;
  readonly leaderCount: number;
  readonly replicaCount: number;
  readonly startedWallMs: number | null;
  /**
   * The error message and advice if the broker failed to start, exited unexpectedly or could not shut down. Null if
   * there is no problem.
   */
  readonly problem: string | null;
};

export type ReplicaView = {
  readonly brokerId: number;
  /**
   * `lagging` means alive but not in the ISR. `offline` means that the replica is unavailable, for example because its
   * broker is down or fenced.
   */
  readonly state: 'leader' | 'in-sync' | 'lagging' | 'offline';
  /**
   * The replica's log end offset, or null until the broker reports it. If a poll of an external cluster did not fetch
   * it, the value is the high watermark for the leader and null for followers.
   */
  readonly logEndOffset: number | null;
  readonly highWatermark: number | null;
  readonly sizeBytes: number | null;
};

/**
 * A reassignment in progress (KIP-455). Until it completes, the partition has both the adding and the removing
 * replicas.
 */
export type PartitionMove = { readonly adding: readonly number[]; readonly removing: readonly number[] };

export type PartitionView = {
  readonly topic: string;
  readonly partition: number;
  /** −1 if the partition is offline. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** In assignment order: the first is the preferred leader. */
  readonly replicas: readonly ReplicaView[];
  readonly inSyncReplicas: readonly number[];
  /**
   * The effective `min.insync.replicas`. Writes with acks=all are rejected while the ISR has fewer replicas. Absent if
   * unknown.
   */
  readonly inSyncMin?: number;
  /** Absent if no reassignment is in progress. */
  readonly move?: PartitionMove;
  readonly logStartOffset: number | null;
  readonly highWatermark: number | null;
  readonly logEndOffset: number | null;
  /**
   * Null if the rate is unknown, for example because the partition's leader is an external broker that does not
   * respond.
   */
  readonly messagesInPerSecond: number | null;
};

export type TopicView = {
  readonly topic: string;
  readonly topicId: string;
  /** True for Kafka's internal topics and for `_schemas`, which the wire protocol does not mark as internal. */
  readonly internal: boolean;
  readonly partitionCount: number;
  /** Excludes replicas that a reassignment is adding. */
  readonly replicationFactor: number;
};

export type QuorumView = {
  readonly leaderId: number | null;
  readonly epoch: number;
  readonly highWatermark: number | null;
  /** The ids of all voters, including those that are down. Absent if no node has reported them. */
  readonly voterIds?: readonly number[];
  readonly nodes: readonly {
    readonly id: number;
    /** The node's Raft role, or `unreachable` if it is frozen or, in an external cluster, has stopped fetching. */
    readonly role: string;
    readonly epoch: number;
    readonly votedFor: number | null;
    readonly logEndOffset: number;
    readonly deadlineInMs: number | null;
  }[];
};

export type { GroupIncident, GroupJudgment, GroupStatus, GroupStatusCause, MissedRecords } from './group-status.ts';

export type GroupPartitionView = {
  readonly topic: string;
  readonly partition: number;
  readonly committedOffset: number | null;
  /** A share group's start offset: all earlier records have been processed. Absent for other groups. */
  readonly startOffset?: number | null;
  readonly logStartOffset?: number | null;
  readonly logEndOffset: number | null;
  /** As in Kafka's tools, the lag counts offsets, including transaction markers and deleted records. */
  readonly lag: number | null;
  readonly memberId: string | null;
  /**
   * The number of offsets that were deleted before the group read them: the log start offset minus the group's
   * position. Absent if there are none, or if its consumer has fetched them.
   */
  readonly deletedUnread?: number;
  /** True if the committed offset is known to be beyond the high watermark. The lag is then null. */
  readonly isBeyondEnd?: boolean;
  /** True if the leader does not report the log end now, so `logEndOffset` is the last known one. */
  readonly isOld?: boolean;
  /**
   * The offset below which the group's consumer has fetched the records. It may not have processed them. Absent if the
   * brokers do not report fetches, or if the fetches could belong to another consumer.
   */
  readonly fetchedOffset?: number;
  /** The offset at which the member began to fetch. Present only until the group commits in the partition. */
  readonly firstFetchOffset?: number;
  /** Present if the same records were fetched `count` times, at least twice, and no commit has passed `offset`. */
  readonly repeatedFetch?: { readonly offset: number; readonly count: number };
  /** Present while the partition's last consumer is disconnected. `disconnectedMs` is a monotonic time. */
  readonly lastOwner?: MemberService & {
    readonly memberId: string;
    readonly clientId: string;
    readonly disconnectedMs: number;
  };
};

export type GroupView = {
  readonly groupId: string;
  /**
   * `consumer` (classic or KIP-848), `share`, `streams`, or a classic client's own type such as `connect`. Empty if the
   * group has no type, for example because its clients commit offsets without joining it.
   */
  readonly protocolType: string;
  readonly state: string;
  /** The generation of a classic group, or the epoch of any other group. Null in an external cluster. */
  readonly generation: number | null;
  /** Absent if the group has not chosen an assignor, or if the brokers do not report it. */
  readonly assignor?: string;
  readonly coordinator: number;
  readonly members: readonly (MemberService & {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: string;
    readonly partitionCount: number;
    /** The monotonic time at which the member closed its last connection to the coordinator, if it has not returned. */
    readonly disconnectedMs?: number;
  })[];
  readonly partitions: readonly GroupPartitionView[];
  /**
   * The sum of the partitions' lags. Null if the group has no offsets or a partition's lag is unknown. Empty partitions
   * without a commit are ignored.
   */
  readonly totalLag: number | null;
  /**
   * The number of possibly non-empty partitions of the group's topics that have neither an offset nor a member, and are
   * not in `partitions`. `totalLag` excludes their records. Absent if there are none. A stable group has none, because
   * it lists every subscribed partition.
   */
  readonly uncommittedPartitions?: number;
  /** Null or absent if the status is unknown, for example because too few commits have been observed. */
  readonly status?: GroupStatus | null;
  /** The reason for `status`. Absent until the group has been judged. */
  readonly judgment?: GroupJudgment | undefined;
  /** True if the cluster refuses to describe the members, for example because they read a topic that is hidden. */
  readonly areMembersHidden?: boolean;
  /**
   * Present if the group has no members and its lag has grown in the last ten minutes. It is the age of the oldest
   * unread record, which `groups.lagTimes` measures.
   */
  readonly unattendedLag?: 'unmeasured' | 'recent' | 'over-a-day' | undefined;
  /** True if the user is notified when the group stalls or stops. */
  readonly isWatched?: boolean;
  /** The subscribed topics of which no member has a partition. Absent if there are none. */
  readonly unassignedTopics?: readonly string[];
  /** The disconnected members that the group waits for. Absent if there are none, or the brokers do not report them. */
  readonly awaitedMembers?: readonly AwaitedMember[];
  /** Absent if no reason was found why a consumer of this group would get nothing. */
  readonly diagnosis?: GroupDiagnosis | undefined;
  /** Absent during an incident, and if none has ended while Highwater observed the group. */
  readonly lastIncident?: GroupIncident | undefined;
  /** Present from the first record that was deleted before the group read it, until the user dismisses that. */
  readonly missedRecords?: MissedRecords | undefined;
  /** The observed cause of the group's trouble. Absent if it has none. It takes precedence over `status` on a card. */
  readonly trouble?: GroupTrouble | undefined;
};

/** The reason why a consumer gets no records. */
export type GroupDiagnosis = {
  readonly cause:
    | 'denied'
    | 'refused'
    | 'coordinator'
    | 'topic'
    | 'deadMember'
    | 'silentMember'
    | 'assignment'
    | 'rebalances'
    | 'transaction'
    | 'latest'
    | 'idleMembers';
  readonly sentence: string;
  /** With the cause `topic`, the topic that is missing or has never had a record. */
  readonly topic?: { readonly name: string; readonly exists: boolean };
  /** The partitions in which an open transaction leaves the group nothing to commit, as `topic-partition`. */
  readonly heldPartitions?: readonly string[];
  /** True if the transaction holds the group back only if it reads committed records, which polling cannot show. */
  readonly isIsolationUnknown?: boolean;
};

/** Consumers that fetch without being members of a group. They assign their own partitions, and need not commit. */
export type ReaderView = {
  /** The group in which they look up or commit offsets. It exists only after a commit. Null if they name none. */
  readonly groupId: string | null;
  readonly clientIds: readonly string[];
  /** The service to which all these clients belong. Absent if it is unknown, or if they have several. */
  readonly service?: string | undefined;
  readonly topics: readonly string[];
  /** The monotonic time of their last commit, or null if none was observed. */
  readonly lastCommitMs: number | null;
};

export type AbsentGroup = {
  readonly groupId: string;
  readonly topics: readonly string[];
  readonly diagnosis: GroupDiagnosis;
  readonly trouble?: GroupTrouble | undefined;
};

/** The built-in demo workload, which consists of an idempotent kafkajs producer (acks=all) and a consumer group. */
export type WorkloadView = {
  readonly running: boolean;
  readonly topic: string;
  readonly targetPerSecond: number;
  /** The rate of the last start, which remains after a stop. It is absent until the demo has run. */
  readonly chosenPerSecond?: number;
  readonly sent: number;
  readonly acknowledged: number;
  readonly failed: number;
  readonly consumed: number;
  readonly acknowledgedPerSecond: number;
  readonly consumedPerSecond: number;
  readonly latencyP50Ms: number | null;
  readonly latencyP99Ms: number | null;
  /**
   * How long the producer has been waiting for an acknowledgement. Null if the wait is under 250 ms or the workload is
   * stopped.
   */
  readonly unavailableForMs: number | null;
  /** The latest error since the last acknowledged write. */
  readonly lastError: string | null;
  /** The current pause, or the one that the latest start ended. `running` is false during a pause. */
  readonly pause?: WorkloadPause;
};

/** The writes of one client id to one topic, as the brokers observe them. */
export type ProducerView = {
  /** Empty if the client sends no client id. */
  readonly clientId: string;
  /** In `serviceWrites`, the name of the service, unless that is the client id. The row then covers all its clients. */
  readonly service?: string | undefined;
  readonly topic: string;
  /** The `acks` of the latest request. −1 means all. */
  readonly acks: number;
  /** Set if every connection closed before its process was found, and the last one did so a while ago. */
  readonly isFinishedCommand?: true;
  /** Set if processes with this client id write with different `acks`. */
  readonly hasMixedAcks?: true;
  /** The timeout in the latest request, which most clients set to their `request.timeout.ms`. */
  readonly timeoutMs?: number;
  /** The name of the client library, if the client reported it. */
  readonly software?: string;
  /** The records per second that the brokers accepted. Null until the client has been observed long enough. */
  readonly recordsPerSecond: number | null;
  /** The average rate of a connected client that rests between two of its usual writes, while `recordsPerSecond` is 0. */
  readonly averagePerSecond?: number;
  /** Whether the latest batch had a producer id. Absent if that is unknown. */
  readonly isIdempotent?: boolean;
  /** The number of Produce requests that returned an error. A request that never reaches a broker is not counted. */
  readonly failedRequests: number;
  /** The records that were rejected and have not been accepted since. Absent if that is unknown. */
  readonly rejectedRecords?: number;
  /** The part of `rejectedRecords` that may have been accepted in a retry that was not recognized. Absent if it is 0. */
  readonly unconfirmedRecords?: number;
  /** Kafka's name for the latest error. */
  readonly lastError: string | null;
  /** How long writes to at least one of the client's partitions have been blocked, or 0 if they are not blocked. */
  readonly blockedMs: number;
  /** Set if the client's leader is lost, but no broker has seen that the client has a write waiting. */
  readonly isBlockAssumed?: true;
  /** The partitions that the client has written to recently, in ascending order. */
  readonly partitions: readonly number[];
  /** The partitions of `__transaction_state` that hold the client's transactions. Absent if it uses none. */
  readonly transactionPartitions?: readonly number[];
  /** The replaced leaders that still acknowledge the client's writes. Absent if there are none. */
  readonly staleLeaders?: readonly { readonly partition: number; readonly brokerId: number }[];
};

/** The listener with SASL, TLS or both. It usually exists in addition to the plaintext listener. */
export type SecuredListenerView = {
  readonly bootstrap: string;
  readonly protocol: 'SASL_PLAINTEXT' | 'SSL' | 'SASL_SSL';
  /** Whether brokers and controllers also use this protocol between themselves. Null if unknown. */
  readonly isBetweenNodes: boolean | null;
  /** True if the plaintext port is closed to clients. */
  readonly isOnlyWay?: boolean;
  /** The names of a local cluster's SASL users, or the user name in the connection settings of an external cluster. */
  readonly users: readonly string[];
  /**
   * The SASL login settings of an external cluster's connection. Absent for a local cluster, where SASL clients log in
   * as one of `users`.
   */
  readonly login?: ClientLogin;
  /** Null without TLS. */
  readonly tls: {
    readonly clientAuth: 'none' | 'requested' | 'required';
    /**
     * Paths of the generated CA and client certificates. Null if the user supplied the certificates, or if the cluster
     * is external.
     */
    readonly files: { readonly authority: string; readonly client: string } | null;
    /** When the brokers' certificate expires, in epoch milliseconds. Null if unknown. */
    readonly certificateEndsMs: number | null;
  } | null;
};

/** Whether the login may list every topic and every group, or ACLs may hide some of them. */
export type LoginScope = Readonly<Record<'topics' | 'groups', 'complete' | 'partial'>>;

/** How an external cluster is polled, and which data it does not report. */
export type ExternalClusterStatus = {
  readonly environment: Environment;
  /** If true, Highwater rejects every request that would change the cluster. */
  readonly isReadOnly: boolean;
  /**
   * The current polling interval. It is longer while polls are slow or keep failing, and while no page is subscribed to
   * the cluster view.
   */
  readonly everyMs: number;
  /** When the last successful poll finished. */
  readonly lookedWallMs: number;
  /** True while the connection's tunnel, proxy or port forwards are down, so the state of the cluster is unknown. */
  readonly isRouteDown?: boolean;
  /** True if brokers respond but none can reach a controller, so nothing can be created, changed or elected. */
  readonly isControllerSilent?: boolean;
  /** True while the cluster cannot be polled, so the whole view shows its last known state. */
  readonly isOld?: boolean;
  /** Absent before the first poll. */
  readonly loginScope?: LoginScope | undefined;
  /** True if the service lists only the groups that have members, as Azure Event Hubs does. */
  readonly omitsStoppedGroups?: boolean;
  /** The brokers that reject the login. The offsets and groups that only they can report are old. */
  readonly brokersRejectingLogin?: readonly number[];
  /** Data that the last successful poll could not fetch, with the reason. */
  readonly gaps: readonly PollGap[];
};

/** Identifies the groups that a poll could not fetch: all groups of a coordinator, or the offsets of one group. */
export type MissingGroups = { readonly coordinator: number } | { readonly groupId: string };

/** `what` and `reason` are for display. Decisions use the other fields. */
export type PollGap = {
  readonly what: string;
  readonly reason: string;
  readonly groups?: MissingGroups;
  readonly part?: 'partition-offsets' | 'quorum';
};

export type ClusterView = {
  readonly clusterId: string;
  readonly bootstrap: string;
  /**
   * Null if a local cluster has no SASL or TLS listener, or if the connection to an external cluster uses PLAINTEXT.
   */
  readonly secured: SecuredListenerView | null;
  /** One URL, or several comma-separated URLs of the same registry. Null or absent if there is no registry. */
  readonly schemaRegistryUrl?: string | null;
  /** The registry URL for clients that use authentication, TLS or both. */
  readonly securedSchemaRegistryUrl?: string | null;
  /**
   * How clients authenticate with an external cluster's registry. Absent for a local cluster, or if there is no
   * registry.
   */
  readonly schemaRegistryLogin?: Pick<RegistrySettings, 'login' | 'user' | 'token' | 'cloud'>;
  /** `dataDir` and `profile` are null for an external cluster. */
  readonly dataDir: string | null;
  readonly profile: 'laptop' | 'kafka' | null;
  /** The program that the brokers run. Absent for an external cluster, and if it is unknown. */
  readonly engine?: BrokerEngineView;
  /**
   * The timeouts that the brokers run with, including the user's overrides of the profile. Absent for an external
   * cluster, and if they are unknown.
   */
  readonly timeoutsMs?: BrokerTimeouts;
  /** Absent for an external cluster and on Apache Kafka, which have no quick rejoin. */
  readonly quickRejoin?: QuickRejoinState;
  /** The groups that do not exist because their consumers cannot join. Only Highwater's own brokers report them. */
  readonly absentGroups?: readonly AbsentGroup[];
  /** Absent if they are unknown, because only Highwater's own brokers report their refusals. */
  readonly stuckClients?: readonly StuckClient[];
  /** Absent if they are unknown, because only Highwater's own brokers report who fetches. */
  readonly readers?: readonly ReaderView[];
  readonly external: ExternalClusterStatus | null;
  readonly ephemeral: boolean;
  readonly state: 'starting' | 'ready' | 'degraded' | 'stopping' | 'failed';
  readonly readyMs: number | null;
  readonly problem: string | null;
  readonly brokers: readonly BrokerView[];
  /**
   * The dedicated controllers of a local cluster. Their `port` is the controller port, and they have no registration or
   * replicas. Absent if the brokers are also the controllers, and for an external cluster.
   */
  readonly controllers?: readonly BrokerView[];
  readonly topics: readonly TopicView[];
  readonly partitions: readonly PartitionView[];
  readonly quorum: QuorumView;
  readonly groups: readonly GroupView[];
  readonly workload: WorkloadView;
  /** The resources of experiments and of the demo. Absent if there are none. */
  readonly owned?: readonly OwnedResource[];
  /**
   * The recently active producers, except for Highwater's own. Only Highwater's brokers report them, so the field is
   * absent for other clusters.
   */
  readonly producers?: readonly ProducerView[];
  /** The same writes as in `producers`, by service. Absent until a producer has had a name other than its client id. */
  readonly serviceWrites?: readonly ProducerView[];
  /** The programs behind the clients of a local cluster, oldest first. Absent until one has been found. */
  readonly services?: readonly ServiceView[];
  /** The services that the project declares, in its order. Absent until it has declared one. */
  readonly declaredServices?: readonly DeclaredServiceView[];
  /** The topics that were written in the last hour, the busiest first. Absent until a write has been observed. */
  readonly busyTopics?: readonly string[];
  /** The injected faults that are currently active, oldest first. */
  readonly faults: readonly ActiveFault[];
  /**
   * The results of the recent failures that the user caused, oldest first. Absent for an external cluster, and in
   * drill runs.
   */
  readonly results?: readonly FailureResultView[];
  /** The results from before the cluster was last launched, oldest first. */
  readonly earlierResults?: readonly StoredResult[];
  /** The broker addition or removal that is in progress or has failed. Null or absent if there is none. */
  readonly fleet?: ClusterResizeProgress | null;
  /** The users that the cluster's project file lists. A start with that file restores them and their passwords. */
  readonly projectUsers?: readonly string[];
  /** The size of the event list, if a test has set it with `HIGHWATER_EVENTS_MAX`. */
  readonly eventsMax?: number;
  /** Up to `eventsMaxOf(view)` events, oldest first. See `retainEvents`. */
  readonly events: readonly JournalEvent[];
  /**
   * `monotonicMs` and `wallMs` are the time of the newest broker report or event in this view. The UI uses them to
   * display ages.
   */
  readonly monotonicMs: number;
  readonly wallMs: number;
};

export const maxRetainedJournalEvents = 2000;

/** Progress of the reassignments for adding or removing a broker. */
export type ClusterResizeProgress = {
  /** Set while the cluster is being replicated. `brokerId` is then the node that the stage works on, if it has one. */
  readonly replicationStage?: 'replicas' | 'voters' | 'restart';
  readonly brokerId: number;
  readonly isLeaving: boolean;
  /**
   * `done` counts the partitions that have been moved, and `of` is the total. Both are 0 while the reassignments are
   * being planned, and after a failure.
   */
  readonly done: number;
  readonly of: number;
  /** Why adding or removing the broker failed, or null. */
  readonly problem: string | null;
};

/**
 * A numbered change to the cluster view. An element of `brokers`, `topics`, `partitions` or `groups` is complete, and
 * replaces any element with the same key. The `removed…` lists hold the keys to delete.
 *
 * A delta is valid only on top of the view with the preceding number. A client that sees a gap in `number` must fetch a
 * new snapshot, or its view would silently stay wrong.
 */
export type ClusterDelta = {
  readonly number: number;
  readonly cluster?: Partial<Omit<ClusterView, 'brokers' | 'topics' | 'partitions' | 'groups' | 'events'>>;
  readonly brokers?: readonly BrokerView[];
  readonly removedBrokers?: readonly number[];
  readonly topics?: readonly TopicView[];
  readonly removedTopics?: readonly string[];
  readonly partitions?: readonly PartitionView[];
  /** Updates for partitions in which only offsets, sizes or rates changed. */
  readonly figures?: readonly PackedTopicMetrics[];
  /** `topic-partition` keys. */
  readonly removedPartitions?: readonly string[];
  readonly groups?: readonly GroupView[];
  readonly removedGroups?: readonly string[];
  readonly events?: readonly JournalEvent[];
};
