// What the screens show, as data. Pure types: the renderer, the engine and the tests share them.
// Each figure's source is named in the comment; rates are computed by cluster-view from counters.

import type { ActiveFault } from '../core/faults.ts';
import type { JournalEvent } from '../core/journal.ts';
import type { ClientLogin } from './client-logins.ts';
import type { Environment } from './connection-views.ts';
import type { RegistrySettings } from './registry-settings.ts';

export type {
  ActiveFault,
  Fault,
  FaultDirection,
  FaultKind,
  FaultPeer,
  HeldMessage,
  MessageHold,
} from '../core/faults.ts';
export type { JournalEvent, JournalEntry, JournalKind } from '../core/journal.ts';

/** What moves all the time: log start, high watermark, log end, messages/s; log end, high watermark, size by replica. */
export type PartitionFigures = readonly (number | null)[];

/** By partition number, of one topic. */
export type TopicFigures = {
  readonly topic: string;
  readonly partitions: readonly (readonly [partition: number, figures: PartitionFigures])[];
};

export type BrokerView = {
  readonly id: number;
  readonly pid: number | null;
  readonly host: string;
  readonly port: number;
  /** Null: it is not on this machine, and clients are not told. */
  readonly controllerPort: number | null;
  /** Of `/metrics` on 127.0.0.1; null while there is none. */
  readonly metricsPort: number | null;
  /** Null: not on this machine. */
  readonly logDir: string | null;
  readonly rack: string | null;
  /** It was added to a cluster of ours, has no vote in the metadata quorum, and may go again. */
  readonly isAdded?: boolean;
  /**
   * What the supervisor knows of the process. Of a broker of an external cluster: running while it answers, unreachable
   * when it does not, absent when its cluster no longer names it among its brokers.
   */
  readonly process:
    'starting' | 'running' | 'paused' | 'stopping' | 'stopped' | 'killed' | 'crashed' | 'absent' | 'unreachable';
  /** Of an unreachable broker: when it last answered. Null or absent: it never did, or it does now. */
  readonly lastSeenWallMs?: number | null;
  /** What the cluster believes (metadata image of the active controller); null until registered. */
  readonly registration: 'fenced' | 'active' | 'controlled-shutdown' | null;
  readonly isController: boolean;
  readonly brokerEpoch: number | null;
  /** Null here and below: Kafka does not report it to clients. */
  readonly residentBytes: number | null;
  /** The longest in the last half minute or so that it answered nobody because it was busy; absent: not known. */
  readonly longestPauseMs?: number | null;
  /** Share of one core over the last interval, 0..1+. */
  readonly cpuShare: number | null;
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  /** Null: it is elsewhere and does not answer. */
  readonly messagesInPerSecond: number | null;
  readonly leaderCount: number;
  readonly replicaCount: number;
  readonly startedWallMs: number | null;
  /** Why it failed to start or died, with what to do; null when fine. */
  readonly problem: string | null;
};

export type ReplicaView = {
  readonly brokerId: number;
  /** leader · in-sync · lagging (alive, out of the ISR) · offline (its process or registration is down). */
  readonly state: 'leader' | 'in-sync' | 'lagging' | 'offline';
  /** null: not reported yet. Of a leader elsewhere the end that its clients are told, which is the high watermark. */
  readonly logEndOffset: number | null;
  readonly highWatermark: number | null;
  readonly sizeBytes: number | null;
};

/** Replicas on their way to other brokers (KIP-455). Until it is over a partition has those that come and those that go. */
export type PartitionMove = { readonly adding: readonly number[]; readonly removing: readonly number[] };

export type PartitionView = {
  readonly topic: string;
  readonly partition: number;
  /** −1: offline. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** In assignment order: the first is the preferred leader. */
  readonly replicas: readonly ReplicaView[];
  readonly inSyncReplicas: readonly number[];
  /** `min.insync.replicas` in force: with fewer in sync, writes with acks=all are refused. Absent: not known. */
  readonly inSyncMin?: number;
  /** Absent: no replica is being moved. */
  readonly move?: PartitionMove;
  readonly logStartOffset: number | null;
  readonly highWatermark: number | null;
  readonly logEndOffset: number | null;
  /** Null: its leader is elsewhere and does not answer. */
  readonly messagesInPerSecond: number | null;
};

export type TopicView = {
  readonly topic: string;
  readonly topicId: string;
  readonly internal: boolean;
  readonly partitionCount: number;
  /** Without replicas that a move adds. */
  readonly replicationFactor: number;
};

export type QuorumView = {
  readonly leaderId: number | null;
  readonly epoch: number;
  readonly highWatermark: number | null;
  readonly nodes: readonly {
    readonly id: number;
    readonly role: string;
    readonly epoch: number;
    readonly votedFor: number | null;
    readonly logEndOffset: number;
    readonly deadlineInMs: number | null;
  }[];
};

export type GroupView = {
  readonly groupId: string;
  /** `consumer` (classic or KIP-848), `share`, `streams`, or what a classic client says, `connect` for one. Empty: not yet said. */
  readonly protocolType: string;
  readonly state: string;
  /** Null: the protocol does not tell clients. */
  readonly generation: number | null;
  readonly coordinator: number;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: string;
    readonly partitionCount: number;
  }[];
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly committedOffset: number | null;
    readonly logEndOffset: number | null;
    readonly lag: number | null;
    readonly memberId: string | null;
  }[];
  /** Null: nothing is committed, or a partition's end is not known. */
  readonly totalLag: number | null;
};

/** The built-in demo workload: kafkajs producers with the "durable" preset and a consumer group. */
export type WorkloadView = {
  readonly running: boolean;
  readonly topic: string;
  readonly targetPerSecond: number;
  readonly sent: number;
  readonly acknowledged: number;
  readonly failed: number;
  readonly consumed: number;
  readonly acknowledgedPerSecond: number;
  readonly consumedPerSecond: number;
  readonly latencyP50Ms: number | null;
  readonly latencyP99Ms: number | null;
  /** Monotonic ms since the first unanswered send; null while writes go on. */
  readonly unavailableForMs: number | null;
  /** The latest error since the last acknowledged write. */
  readonly lastError: string | null;
};

/** The listener beside the plaintext one: for clients that log in, come over TLS, or both. */
export type SecuredView = {
  readonly bootstrap: string;
  readonly protocol: 'SASL_PLAINTEXT' | 'SSL' | 'SASL_SSL';
  /** Brokers and controllers speak it among each other, too; null: not known. */
  readonly isBetweenNodes: boolean | null;
  /** The plaintext port is closed to clients. */
  readonly isOnlyWay?: boolean;
  /** Who was named on the command line; empty also where nobody has to log in. */
  readonly users: readonly string[];
  /** How clients log in; absent: with SCRAM, as one of the users. */
  readonly login?: ClientLogin;
  /** Null without TLS. */
  readonly tls: {
    readonly clientAuth: 'none' | 'requested' | 'required';
    /** What clients trust, and the certificate of one; null: certificates that were brought along. */
    readonly files: { readonly authority: string; readonly client: string } | null;
    /** Wall time at which the brokers' certificate ends; null: not known. */
    readonly certificateEndsMs: number | null;
  } | null;
};

/** Of an external cluster: how it is polled, and what it does not report. */
export type ExternalFacts = {
  readonly environment: Environment;
  /** Highwater changes nothing there. */
  readonly isReadOnly: boolean;
  /** From one round of questions to the next, as it is now: longer for big clusters, and while nobody looks. */
  readonly everyMs: number;
  /** When the last round ended. */
  readonly lookedWallMs: number;
  /** Brokers answer, and none reaches a controller that does: nothing can be created, changed or elected. Absent: not so. */
  readonly isControllerSilent?: boolean;
  /** What could not be learnt in the last round, and why, in the cluster's own words. */
  readonly gaps: readonly { readonly what: string; readonly reason: string }[];
};

export type ClusterView = {
  readonly clusterId: string;
  readonly bootstrap: string;
  /** Null: there is the plaintext listener only. */
  readonly secured: SecuredView | null;
  /** Absent, as null: none is known. Several of the same registry are separated by commas. */
  readonly schemaRegistryUrl?: string | null;
  /** The same for clients that log in, come over TLS, or both. */
  readonly securedSchemaRegistryUrl?: string | null;
  /** How clients log in to the registry of an external cluster; absent: they don't, or as for the listener. */
  readonly schemaRegistryLogin?: Pick<RegistrySettings, 'login' | 'user' | 'token' | 'cloud'>;
  /** Null here and below: not a cluster of ours. */
  readonly dataDir: string | null;
  readonly profile: 'laptop' | 'kafka' | null;
  readonly external: ExternalFacts | null;
  readonly ephemeral: boolean;
  readonly state: 'starting' | 'ready' | 'degraded' | 'stopping' | 'failed';
  readonly readyMs: number | null;
  readonly problem: string | null;
  readonly brokers: readonly BrokerView[];
  readonly topics: readonly TopicView[];
  readonly partitions: readonly PartitionView[];
  readonly quorum: QuorumView;
  readonly groups: readonly GroupView[];
  readonly workload: WorkloadView;
  /** Faults that are on, oldest first; from the supervisor. */
  readonly faults: readonly ActiveFault[];
  /** A broker comes or goes and replicas move for it; absent, as null: none does. */
  readonly fleet?: FleetChange | null;
  /** Newest last; the last `eventsMax`. */
  readonly events: readonly JournalEvent[];
  /** Monotonic and wall time of the newest change, to show ages. */
  readonly monotonicMs: number;
  readonly wallMs: number;
};

export const eventsMax = 2000;

/** Replicas on their way because a broker comes or goes. */
export type FleetChange = {
  readonly brokerId: number;
  readonly isLeaving: boolean;
  /** Partitions whose replicas have arrived, of those that move; 0 of 0: that is being found out. */
  readonly done: number;
  readonly of: number;
  /** Why it did not come to its end. */
  readonly problem: string | null;
};

/** A numbered change of the view. Lists hold whole replaced elements by key; `removed` their keys. A gap in `number` means: resync. */
export type ClusterDelta = {
  readonly number: number;
  readonly cluster?: Partial<Omit<ClusterView, 'brokers' | 'topics' | 'partitions' | 'groups' | 'events'>>;
  readonly brokers?: readonly BrokerView[];
  /** Absent in journals of earlier versions. */
  readonly removedBrokers?: readonly number[];
  readonly topics?: readonly TopicView[];
  readonly removedTopics?: readonly string[];
  readonly partitions?: readonly PartitionView[];
  /** Partitions of which only the numbers moved. */
  readonly figures?: readonly TopicFigures[];
  /** `topic-partition` keys. */
  readonly removedPartitions?: readonly string[];
  readonly groups?: readonly GroupView[];
  readonly removedGroups?: readonly string[];
  readonly events?: readonly JournalEvent[];
};
