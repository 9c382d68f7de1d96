// The IPC messages between a broker process and its supervisor, the parent process that manages the cluster: commands
// to the broker and reports from it. All messages are plain, JSON-safe data. This is the only file of the broker that
// the supervisor and the built-in clients may import.

import type { AdmissionRules } from '../runtime/admission.ts';
import type { ConsumerActivity } from '../core/clients/consumer-activity.ts';
import type { ConsumerSignal } from '../core/clients/consumer-signals.ts';
import type { Delivery } from '../core/clients/deliveries.ts';
import type { JournalEvent } from '../core/journal.ts';
import type { AwaitedMember, QuickRejoinState } from '../core/settings/quick-rejoin.ts';
import type { BrokerFaults, PeerBrokerPorts } from '../runtime/faulty/broker-faults.ts';
import type { ClientSocket } from '../runtime/socket-owners.ts';

/**
 * The startup configuration of a broker process. It is stored in a JSON file, whose path is passed to the process as an
 * argument.
 */
export type BrokerProcessConfig = {
  /** Kafka properties as in server.properties, such as node.id, listeners, controller.quorum.voters and log.dirs. */
  readonly properties: Readonly<Record<string, string>>;
  readonly clusterId: string;
  /** Path of the broker's application log (`DIR/highwater/logs/broker-I.log`). */
  readonly logFile: string | null;
  /**
   * Path of the lock file for the first log directory (`DIR/highwater/node-I.lock`). It identifies the process that
   * holds the directory.
   */
  readonly lockFile?: string;
  /** The folder for the copy of discarded records (`DIR/highwater/discarded`). If absent, no copy is kept. */
  readonly discardedFolder?: string;
  /**
   * The minimum interval between telemetry reports while the broker's state is changing. An idle broker reports every
   * two seconds.
   */
  readonly telemetryIntervalMs: number;
  /**
   * Lets an active controller measure whether a silent broker is short of CPU. It finds node N through the lock file
   * `${lockFilePrefix}N.lock`. See `StarvationPolicy` for `sessionMsMax`.
   */
  readonly starvation?: { readonly lockFilePrefix: string; readonly sessionMsMax: number | null };
  /** See `BrokerSettings.shortensWaits`. If absent, it is true. */
  readonly shortensWaits?: boolean;
  /** Loopback port for `/metrics`, or 0 to pick a free port. If absent, metrics are not served. */
  readonly metricsPort?: number;
  /**
   * Listeners configured with one of these `ports` use a Unix domain socket in `directory` instead of TCP, so that only
   * the current OS account can reach them. If absent, every listener uses TCP.
   */
  readonly privateSockets?: { readonly directory: string; readonly ports: readonly number[] };
  /** Limits the peers that can connect to some of the ports. */
  readonly admissionRules?: AdmissionRules;
  /** The ports of the other brokers, which network faults use to identify the peer of a connection. */
  readonly neighbours?: PeerBrokerPorts;
  /** Injected faults that are already active when the process starts. */
  readonly faults?: BrokerFaults;
  /** Set in the first start after a checkpoint was restored. The groups then lose their earlier members. */
  readonly restoredWallMs?: number | undefined;
  /** The first producer id of a new metadata log. After a reset, running producers may still hold the lower ones. */
  readonly firstProducerId?: number | undefined;
  /** The controller listeners of all nodes, including those that became voters after the cluster was created. */
  readonly controllerAddresses?:
    | readonly { readonly id: number; readonly host: string; readonly port: number }[]
    | undefined;
  /** The state of quick rejoin when the process starts. If absent, it is off. */
  readonly quickRejoin?: QuickRejoinState | undefined;
};

/** Describes how the containers of a project reach the brokers. */
export type ContainerRoute = {
  /** The name of this machine inside the containers. */
  readonly hostName: string;
  readonly bindAddress: string;
  /** The addresses of this machine on the project's bridges. Only their containers and this machine are admitted. */
  readonly gateways: readonly string[];
};

/** The address of one instance of a declared service: an alias of a client listener, with its port on each broker by id. */
export type ServiceAddress = {
  readonly listenerName: string;
  readonly ports: Readonly<Record<number, number>>;
  /** Absent unless the instance is a container. */
  readonly route?: ContainerRoute | undefined;
};

/**
 * Commands from the supervisor to the broker. If the channel closes, the supervisor is gone and the broker exits
 * immediately.
 */
export type BrokerCommand =
  /**
   * Controlled shutdown: move leadership away, flush, write the clean-shutdown file and exit with code 0. A broker that
   * is still starting exits immediately instead. With `isClusterStopping`, the clients are disconnected first.
   */
  | { readonly type: 'shutdown'; readonly isClusterStopping?: boolean }
  /** Makes the broker exit immediately with code 0. Sent instead of `shutdown` when the data will not be kept. */
  | { readonly type: 'end' }
  /**
   * Notifies a stopping broker that too few voters are left for a quorum, so its shutdown should not wait for a
   * controller.
   */
  | { readonly type: 'no-quorum' }
  /** Holds all Produce requests until `release-writes`. The broker responds with `writes-held` and the same `number`. */
  | { readonly type: 'hold-writes'; readonly number: number }
  | { readonly type: 'release-writes' }
  /**
   * Prevents the automatic creation of a topic for the next `forMs` milliseconds. A value of 0 allows it again. If it is
   * created on request meanwhile, its partitions start with `leaderEpoch`.
   */
  | { readonly type: 'hold-creation'; readonly topic: string; readonly forMs: number; readonly leaderEpoch: number }
  /** Replaces the broker's set of active faults. The broker confirms with `faultsApplied` and the same `number`. */
  | { readonly type: 'faults'; readonly number: number; readonly faults: BrokerFaults }
  /**
   * Report client requests for the next `forMs` milliseconds. The supervisor renews the command to keep watching, or
   * sends 0 to stop. With `brokers`, inter-broker requests are reported too.
   */
  | { readonly type: 'watch-requests'; readonly forMs: number; readonly brokers: boolean }
  /**
   * Updates the other brokers' ports after brokers were added or removed. Network faults use them to identify the peer
   * of a connection.
   */
  | { readonly type: 'neighbours'; readonly neighbours: PeerBrokerPorts }
  /** Replaces the addresses of the declared services. The broker confirms with `service-ports-opened`. */
  | { readonly type: 'service-addresses'; readonly number: number; readonly addresses: readonly ServiceAddress[] }
  /** Drops the request or response that this injected `hold` fault is delaying, and breaks its connection. */
  | { readonly type: 'drop-message'; readonly faultId: string }
  | { readonly type: 'quick-rejoin'; readonly state: QuickRejoinState }
  /** Sends a telemetry report now. */
  | { readonly type: 'report' }
  /** Writes a log's buffered index entries. The broker confirms with `indexes-written` and the same `number`. */
  | { readonly type: 'write-indexes'; readonly number: number; readonly topic: string; readonly partition: number }
  /**
   * Simulates a power loss: discard unsynced data and terminate immediately. With `torn`, a partial write may remain.
   */
  | { readonly type: 'power-loss'; readonly torn: boolean };

/** A partition that a broker leads, with the number of records that a leader change could lose. */
export type LedPartition = { readonly name: string; readonly recordsAtRisk: number };

export type BrokerPhase = 'starting' | 'recovering' | 'registering' | 'fenced' | 'running' | 'stopping';

/** The state of one replica on this broker. It is included in a telemetry report after it has changed. */
export type ReplicaReport = {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly role: 'leader' | 'follower' | 'offline';
  readonly leaderEpoch: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly highWatermark: number;
  readonly sizeBytes: number;
  /** The ISR as the leader sees it. Null on other replicas. */
  readonly inSyncReplicas: readonly number[] | null;
  /** The minimum ISR size for writes with acks=all. Reported only by the leader. */
  readonly inSyncMin?: number;
};

/** This node's view of the metadata quorum. */
export type QuorumReport = {
  readonly role: 'unattached' | 'prospective' | 'candidate' | 'leader' | 'follower' | 'voted' | 'resigned' | 'observer';
  readonly leaderId: number | null;
  readonly epoch: number;
  readonly votedFor: number | null;
  /** The latest voter set that this node knows. Empty if it has not learned the voters yet. */
  readonly voterIds: readonly number[];
  readonly logEndOffset: number;
  readonly highWatermark: number | null;
  /**
   * Monotonic time at which this node's Raft timeout expires, or null if none is running. For example, a leader resigns
   * at this time unless a majority has fetched.
   */
  readonly deadlineMs: number | null;
};

export type TopicReport = {
  readonly topic: string;
  readonly topicId: string;
  readonly internal: boolean;
  readonly partitions: readonly {
    readonly partition: number;
    readonly leader: number;
    readonly leaderEpoch: number;
    readonly partitionEpoch: number;
    readonly replicas: readonly number[];
    readonly inSyncReplicas: readonly number[];
    /**
     * The reassignment in progress (KIP-455), if any. Until it ends, the partition's `replicas` include both `adding`
     * and `removing`.
     */
    readonly move?: { readonly adding: readonly number[]; readonly removing: readonly number[] };
    /**
     * The brokers whose replica is in an offline log directory. The field is absent if there are none. Being down is
     * not enough for a broker to be listed.
     */
    readonly offlineReplicas?: readonly number[];
  }[];
};

export type GroupReport = {
  readonly groupId: string;
  readonly protocolType: string;
  readonly state: string;
  /** The generation of a classic group, or the group epoch for the newer protocols. */
  readonly generation: number;
  /** The group's assignor. Highwater's brokers report it for a classic group that has chosen one. */
  readonly assignor?: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: string;
    /** The monotonic time at which the member closed its last connection to the coordinator, if it has not returned. */
    readonly disconnectedMs?: number;
    readonly partitions: readonly { topic: string; partition: number }[];
  }[];
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly committedOffset: number;
    readonly metadata: string;
  }[];
  /** The subscribed topics of which no member has a partition. Absent if there are none. */
  readonly unassignedTopics?: readonly string[];
  /** Absent if there are none. */
  readonly awaitedMembers?: readonly AwaitedMember[];
};

/**
 * A broker's counters and gauges. Byte, message and request counts and `cpuMs` are cumulative since the process
 * started, and the supervisor computes rates from them.
 */
export type BrokerCounters = {
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly messagesIn: number;
  readonly produceRequests: number;
  readonly fetchRequests: number;
  readonly failedProduceRequests: number;
  readonly replicationBytesIn: number;
  readonly replicationBytesOut: number;
  readonly connections: number;
  readonly cpuMs: number;
  readonly residentBytes: number;
  /**
   * The longest event-loop iteration in the current 30-second measurement period and the previous one. A long iteration
   * delays requests and heartbeats.
   */
  readonly longestTurnMs: number;
};

/**
 * One connection to a broker. Its traffic totals are counted from the time the broker received the `watch-requests`
 * command, which starts request reporting.
 */
export type ConnectionReport = {
  /** The connection id, unique within the broker process. */
  readonly connection: string;
  readonly clientId: string | null;
  /** The client software as reported in ApiVersions, or null if the client did not report it. */
  readonly software: { readonly name: string; readonly version: string } | null;
  readonly address: string;
  readonly principal: string;
  readonly listener: string;
  /** Whether the connection's client id has a form that brokers use, such as `broker-1-…` or `raft-client-1`. */
  readonly isBroker: boolean;
  readonly isOpen: boolean;
  readonly requests: number;
  /**
   * The number of this connection's requests that were left out of the reports, because too many requests arrived in
   * one reporting interval.
   */
  readonly unreported: number;
  /** The number of requests that were malformed or unsupported, or whose response contained an error code. */
  readonly errors: number;
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly throttledMs: number;
};

/**
 * A captured frame, without its length prefix. The records of a large record set and the tail of a long frame are
 * omitted.
 */
export type CapturedBytes = {
  readonly size: number;
  /** The frame in base64, without the byte ranges that are listed in `gaps`. */
  readonly bytes: string;
  /** The byte ranges of the frame that were not captured, as `[offset, length, offset, length, …]`. */
  readonly gaps: readonly number[];
};

/**
 * How a request ended, and how long it took. `handledMs`, `waitedMs` and `heldMs` measure consecutive phases and do not
 * overlap.
 */
export type RequestOutcome = {
  /**
   * How the request ended:
   * - `answered`: the broker sent a response.
   * - `none`: the client expects no response.
   * - `lost`: the connection closed before the response was sent.
   * - `refused`: the broker closed the connection because the request was malformed, or its API or version is not
   *   supported.
   */
  readonly kind: 'answered' | 'none' | 'lost' | 'refused';
  readonly handledMs: number;
  /** Time that the request spent waiting, for example for other replicas, new records or the controller. */
  readonly waitedMs: number;
  /** Time for which the finished response waited behind responses to earlier requests. */
  readonly heldMs: number;
  readonly bytes: number;
  /** The distinct Kafka error codes in the response. */
  readonly errors: readonly number[];
  readonly throttleMs: number;
  readonly answer: CapturedBytes | null;
};

export type RequestReport = {
  /**
   * The request's sequence number within the broker process. A slow request is reported twice under the same number:
   * once while it is in progress, and again with its outcome.
   */
  readonly number: number;
  readonly connection: string;
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
  readonly receivedMs: number;
  /**
   * Time from the request's arrival until the broker started to handle it. Earlier requests on the connection or a
   * quota can delay the start.
   */
  readonly queuedMs: number;
  readonly bytes: number;
  /**
   * The captured bytes of the request, or null if they are omitted. For example, they are omitted if the request may
   * contain secrets, or if an earlier report already included them.
   */
  readonly request: CapturedBytes | null;
  readonly outcome: RequestOutcome | null;
};

/** The messages that a broker sends to its supervisor. */
export type BrokerReport =
  | {
      readonly type: 'listening';
      /**
       * The port that serves `/metrics`. Null if no metrics port was requested or the port could not be opened. The
       * broker starts in either case.
       */
      readonly metricsPort: number | null;
    }
  | { readonly type: 'phase'; readonly phase: BrokerPhase; readonly brokerEpoch: number | null }
  /** A fatal error, after which the process exits. `advice` suggests a fix to the user. */
  | { readonly type: 'failed'; readonly message: string; readonly advice: string }
  /**
   * Sent during a shutdown to show progress: the broker is still closing its logs, and has completed more disk syncs
   * since its last report.
   */
  | { readonly type: 'closing-logs' }
  /** Internal topics are omitted from `partitions`, because their coordinators wait for replication. */
  | { readonly type: 'writes-held'; readonly number: number; readonly partitions: readonly LedPartition[] }
  | { readonly type: 'indexes-written'; readonly number: number }
  | { readonly type: 'service-ports-opened'; readonly number: number; readonly takenPorts: readonly number[] }
  | { readonly type: 'faultsApplied'; readonly number: number }
  /** An injected `hold` fault has intercepted a matching request or response and is holding it back. */
  | {
      readonly type: 'message-held';
      readonly faultId: string;
      readonly from: number | 'clients';
      readonly clientId: string | null;
      readonly apiVersion: number;
      readonly bytes: number;
      /** The captured bytes of the held message, or null if the message may contain secrets. */
      readonly frame: CapturedBytes | null;
    }
  /** Sent when the peer closes a connection on which an injected `hold` fault is delaying a message. */
  | { readonly type: 'message-given-up'; readonly faultId: string }
  /** Sent once, at the first request from a client that is neither a broker nor part of Highwater. */
  | { readonly type: 'client-seen' }
  | OpenedClientConnection
  /** A `disk-error` fault has failed its first operation in this process. */
  | { readonly type: 'disk-error-matched'; readonly faultId: string }
  /** The total number of requests that an `error` fault has failed. */
  | { readonly type: 'requests-failed'; readonly faultId: string; readonly failedRequests: number }
  /**
   * The connections with recent activity, and their requests. The broker sends this report while a `watch-requests`
   * command from its supervisor is in effect.
   */
  | {
      readonly type: 'requests';
      readonly connections: readonly ConnectionReport[];
      readonly requests: readonly RequestReport[];
    }
  /**
   * The broker's final report when a power loss is simulated. It gives the amount of unsynced data that was discarded.
   */
  /** `atMs` is the monotonic time of the power loss. Discarding the unsynced writes can delay the exit by seconds. */
  | { readonly type: 'powerLost'; readonly lostFiles: number; readonly lostBytes: number; readonly atMs: number }
  | {
      readonly type: 'telemetry';
      readonly monotonicMs: number;
      readonly events: readonly JournalEvent[];
      /**
       * Replicas that changed since they were last reported. Entries of `removedReplicas` have the form
       * `topic-partition`.
       */
      readonly replicas: readonly ReplicaReport[];
      readonly removedReplicas: readonly string[];
      readonly quorum: QuorumReport | null;
      readonly counters: BrokerCounters;
      /**
       * The groups coordinated by this broker that changed since the last report. `removedGroups` lists the groups that
       * the broker no longer coordinates.
       */
      readonly groups: readonly GroupReport[];
      readonly removedGroups: readonly string[];
      /** The connections of the user's clients that have changed since the last report. Absent if there are none. */
      readonly clientConnections?: readonly ClientConnectionChange[];
      /** The Produce traffic since the last report. Absent if the broker does not count it. */
      readonly producers?: readonly ProducerObservation[];
      /** The latest responses with records to consumers since the last report. Absent if there were none. */
      readonly deliveries?: readonly Delivery[];
      /** All of the broker's current signals. Absent if they have not changed since the last report. */
      readonly consumerSignals?: readonly ConsumerSignal[];
      readonly consumerActivity?: ConsumerActivity;
      /**
       * The topics whose metadata changed since they were last reported. Only the active controller fills in `topics`
       * and `controllerBrokers`. A newly elected controller reports all topics again.
       */
      readonly topics: readonly TopicReport[];
      readonly removedTopics: readonly string[];
      readonly controllerBrokers:
        | readonly {
            readonly brokerId: number;
            readonly brokerEpoch: number;
            readonly fenced: boolean;
            readonly inControlledShutdown: boolean;
          }[]
        | null;
    };

/** The broker's end of the channel to its supervisor. */
export type ControlChannel = {
  send(report: BrokerReport): void;
  onCommand(receive: (command: BrokerCommand) => void): void;
};

/** Sent at the first request on a connection of one of the user's clients. */
export type OpenedClientConnection = ClientSocket & {
  readonly type: 'client-connected';
  /** Identifies the connection among the broker's open ones. It is the `connectionId` of the connection's requests. */
  readonly socketId: string;
  readonly clientId: string;
  readonly listenerName: string;
};

/** The state of a connection. The lists cover all of its requests so far. */
export type ClientConnectionChange = {
  readonly socketId: string;
  readonly isOpen: boolean;
  readonly software: ConnectionReport['software'];
  /** The groups of which the client is a member, or has tried to become one. */
  readonly groupIds: readonly string[];
  readonly transactionalIds: readonly string[];
  readonly writtenTopics: readonly string[];
  readonly readTopics: readonly string[];
  /** The values of `acks` in its Produce requests. */
  readonly acks: readonly number[];
  /** The member id in its latest request to a group, or null if there was none. */
  readonly memberId: string | null;
  /** The session timeout in its latest JoinGroup request. Absent if it has sent none. */
  readonly sessionTimeoutMs?: number;
};

/** The Produce requests of one client id for one topic since the previous report. */
export type ProducerReport = {
  readonly clientId: string;
  readonly topic: string;
  readonly acks: number;
  /** The timeout in the latest request, and the name of the client library. Each is absent if it is unknown. */
  readonly timeoutMs?: number | undefined;
  readonly software?: string | undefined;
  /** The number of requests whose responses had an error for this topic. */
  readonly failedRequests: number;
  readonly outcomes: readonly WriteOutcome[];
  readonly receipts: readonly WriteReceipt[];
  readonly isConnected: boolean;
  /** The open connections, and those that have closed since the previous report. */
  readonly connections: readonly ProducerConnection[];
};

export type ProducerConnection = {
  /** It is unique among the broker's connections with the same client id and topic. */
  readonly id: number;
  /** Links the connection to its `OpenedClientConnection`. */
  readonly socketId?: string | undefined;
  readonly acks: number;
  /** Null unless the producer is idempotent. */
  readonly producerId: number | null;
  readonly software?: string | undefined;
  readonly softwareVersion?: string | undefined;
  readonly timeoutMs: number;
  /** The time of the first request. */
  readonly connectedMs: number;
  readonly lastRequestMs: number;
  readonly isConnected: boolean;
  /**
   * The records since the previous report that were acknowledged as a retry, although the original batch lacks them.
   * Absent if there were none. Apache Kafka does not report them.
   */
  readonly discardedRecords?: number | undefined;
};

/** The offsets at which a leader appended a client's records, and the response that the client got. */
export type WriteReceipt = {
  /**
   * - `acknowledged`: the acknowledgement left in time, or the request has acks=0
   * - `late`: the acknowledgement left, but the client may have sent the records again while it waited
   * - `uncertain`: the acknowledgement may not have reached the client, or the client may have ignored it
   * - `failed`, `unanswered`: the response had an error, or there was none
   *
   * The range is empty if its offsets are unknown. An `uncertain` receipt whose response is still in flight is reported again with its final state.
   */
  readonly state: 'acknowledged' | 'late' | 'uncertain' | 'failed' | 'unanswered';
  /** The `id` of the connection on which the records arrived. A receipt never spans two connections. */
  readonly connectionId?: number | undefined;
  readonly partition: number;
  readonly from: number;
  readonly to: number;
  /** The start and the end of each range in between that holds the records of other clients. Absent if there is none. */
  readonly gaps?: readonly number[] | undefined;
  /** Set if the records belong to a transaction. A receipt never spans two transactions. */
  readonly transactionalId?: string | undefined;
  /** Consecutive acknowledged batches share a receipt. These are the arrival of the first and of the last one. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** The offset of the last batch. */
  readonly lastFrom: number;
  readonly isIdempotent: boolean;
  /** A hash of each record, or null if the records were not read. */
  readonly ids: readonly number[] | null;
};

/** A request that is missing from the reports, because the broker already follows `maxObservedProducers` others. */
export type UnobservedWrite = { readonly unobservedMs: number };

/** A request that ended a transaction. The outcome is unknown if the producer initialized its id again instead. */
export type TransactionEnd = {
  readonly transactionalId: string;
  readonly outcome: 'committed' | 'aborted' | 'unknown';
  readonly endedMs: number;
};
export type ProducerObservation = ProducerReport | UnobservedWrite | TransactionEnd;

/** The response to one batch, or to several consecutive batches that were accepted. */
export type WriteOutcome = {
  /**
   * - `accepted`: the acknowledgement has left on an open connection, or the request has acks=0
   * - `rejected`: the response has an error after which no producer sends the records again
   * - `retriable`: the response has any other error
   * - `waiting`: the response has not left yet, and is overdue
   * - `sent`: a late acknowledgement has left. If the broker survives, `accepted` or `abandoned` follows.
   * - `abandoned`: the connection was closed before the response left, or so soon after it that it may not have been read
   */
  readonly kind: 'accepted' | 'rejected' | 'retriable' | 'waiting' | 'sent' | 'abandoned';
  readonly connectionId: number;
  readonly partition: number;
  readonly records: number;
  /** The arrival of the first batch, and the time of its response. */
  readonly receivedMs: number;
  readonly atMs: number;
  /** The number of batches, and the time of the last response. Both are absent for a single batch. */
  readonly batches?: number;
  readonly lastAtMs?: number;
  /**
   * The oldest timestamp among the `accepted` batches, on the clock of the other times. Absent if the library does not
   * keep timestamps, and for a transaction, whose records also wait for its commit.
   */
  readonly createdMs?: number | undefined;
  /** Kafka's name for the error of a `rejected` or `retriable` batch. */
  readonly error: string | null;
  /** Whether this is the topic's first error in its request, so that failed requests can be counted. */
  readonly isFirstError: boolean;
  /** Set if an `abandoned` batch is in the log. */
  readonly isStored?: true;
  /** Set if a `rejected` or `abandoned` batch has a response that the client may or may not have read. */
  readonly mayBeUnread?: true;
  /** Set if the connection of a `waiting` batch is not being read, so that its close would go unnoticed. */
  readonly mayBeClosed?: true;
  /** A hash of each record, or null if the records were not read. */
  readonly ids: readonly number[] | null;
};

/**
 * A process that ends resets its connections, which can discard a response that left this recently. A kill and a power
 * loss therefore halt the broker for this long first, so that its clients have read every acknowledgement.
 */
export const responseReadMs = 20;
