// The event types of the journal, which records a cluster's significant state changes and their causes. The timeline,
// drills, the simulation trace and the tests all read these events.

import type { Fault, HeldMessage, MessageHold } from './faults/faults.ts';

/** An event id of the form `source:sequence`, such as `broker-1:42`. A broker reuses its ids after a restart. */
export type EventId = string;

/** The component that emitted an event. `observer` is the client that polls an external cluster and reports changes. */
export type EventSource = `broker-${number}` | 'supervisor' | 'workload' | 'observer';

/** Why a voter began to request pre-votes. */
export type PreVoteTrigger = 'noLeader' | 'undecidedElection' | 'leaderResigned' | 'fetchTimeout' | 'soleVoter';

/**
 * Why a broker was fenced. `request` covers every other request to the controller. `unlisted` means that an external
 * cluster stopped listing the broker, for a reason that clients cannot see.
 */
export type FencingTrigger = 'sessionTimeout' | 'controlledShutdown' | 'unregistered' | 'request' | 'unlisted';

/** A broker sent no heartbeat for `silentMs`, and was measured to wait for a core during `waitedMs` of that time. */
export type CpuStarvation = { readonly waitedMs: number; readonly silentMs: number };

/**
 * The payload of an event. A `reason` is text for display, and code must use the `trigger` instead. That is absent
 * if it is unknown.
 */
export type JournalEntry =
  // Events of the metadata quorum (Raft).
  | {
      readonly kind: 'quorum.prospective';
      readonly epoch: number;
      readonly reason: string;
      readonly trigger?: PreVoteTrigger;
    }
  | { readonly kind: 'quorum.candidate'; readonly epoch: number }
  | {
      readonly kind: 'quorum.voteAsked';
      readonly epoch: number;
      readonly from: number;
      readonly to: number;
      readonly preVote: boolean;
    }
  | {
      readonly kind: 'quorum.voteAnswered';
      readonly epoch: number;
      readonly candidate: number;
      readonly voter: number;
      readonly preVote: boolean;
      readonly granted: boolean;
      readonly reason: string;
    }
  | { readonly kind: 'quorum.leaderElected'; readonly epoch: number; readonly leader: number }
  | { readonly kind: 'quorum.following'; readonly epoch: number; readonly leader: number }
  | { readonly kind: 'quorum.resigned'; readonly epoch: number; readonly reason: string }
  /**
   * This node raised its quorum timeouts because its disk or machine became slow, or lowered them after it recovered.
   */
  | {
      readonly kind: 'quorum.timeoutsFitted';
      readonly syncMs: number;
      /**
       * How late this node has recently been handling messages and timers, or 0 if it has seen no repeated delays of 50
       * ms or more.
       */
      readonly waitMs: number;
      readonly fetchTimeoutMs: number;
    }
  /** The voter set in this node's log changed (KIP-853). */
  | {
      readonly kind: 'quorum.votersChanged';
      readonly voters: readonly number[];
      readonly added: readonly number[];
      readonly removed: readonly number[];
    }
  // Events of the active controller.
  | { readonly kind: 'controller.active'; readonly epoch: number }
  | { readonly kind: 'controller.inactive'; readonly epoch: number }
  | { readonly kind: 'broker.registered'; readonly brokerId: number; readonly brokerEpoch: number }
  | {
      readonly kind: 'broker.fenced';
      readonly brokerId: number;
      readonly reason: string;
      readonly trigger?: FencingTrigger;
      /** Present if the session expired while the broker was short of CPU. */
      readonly starvation?: CpuStarvation;
    }
  | { readonly kind: 'broker.unfenced'; readonly brokerId: number }
  | { readonly kind: 'broker.controlledShutdown'; readonly brokerId: number }
  | {
      readonly kind: 'topic.created';
      readonly topic: string;
      readonly partitions: number;
      readonly replicationFactor: number;
    }
  | { readonly kind: 'topic.deleted'; readonly topic: string }
  | { readonly kind: 'config.changed'; readonly resource: string; readonly name: string; readonly value: string | null }
  | {
      readonly kind: 'partition.leaderElected';
      readonly topic: string;
      readonly partition: number;
      /** The partition's leader, or −1 if the partition is offline. */
      readonly leader: number;
      readonly previousLeader: number;
      readonly leaderEpoch: number;
      readonly inSyncReplicas: readonly number[];
      readonly unclean: boolean;
      /** Set if the election is unclean only because the last leader has returned after an unclean shutdown. */
      readonly isReturn?: true;
    }
  | {
      readonly kind: 'partition.isrShrunk' | 'partition.isrExpanded';
      readonly topic: string;
      readonly partition: number;
      readonly changed: readonly number[];
      readonly inSyncReplicas: readonly number[];
      readonly leaderEpoch: number;
    }
  // Events of one broker, mostly about its replicas and logs.
  | {
      readonly kind: 'replica.leading';
      readonly topic: string;
      readonly partition: number;
      readonly leaderEpoch: number;
      readonly logEndOffset: number;
    }
  | {
      readonly kind: 'replica.following';
      readonly topic: string;
      readonly partition: number;
      readonly leaderEpoch: number;
      readonly leader: number;
    }
  | {
      readonly kind: 'replica.truncated';
      readonly topic: string;
      readonly partition: number;
      readonly from: number;
      readonly to: number;
      readonly leaderEpoch: number;
    }
  | {
      /**
       * A reassignment removed a leader that had acknowledged records beyond the end of its successor's log. The
       * supervisor records it from its account of the producers.
       */
      readonly kind: 'replica.discarded';
      readonly brokerId: number;
      readonly topic: string;
      readonly partition: number;
      /** The end of the acknowledged records, and the offset at which the successor's epoch starts. */
      readonly from: number;
      readonly to: number;
      readonly leaderEpoch: number;
    }
  | {
      readonly kind: 'log.recovered';
      readonly topic: string;
      readonly partition: number;
      readonly truncatedBytes: number;
      readonly detail: string;
    }
  /** A leader deleted records on request, or retention emptied a replica. Other deletions by retention are routine. */
  | {
      readonly kind: 'log.recordsDeleted';
      readonly topic: string;
      readonly partition: number;
      readonly beforeOffset: number;
      readonly reason: 'request' | 'retention';
    }
  /** A starting broker found logs that the metadata does not assign to it, and renamed them to `…-stray`. */
  | {
      readonly kind: 'log.stray';
      readonly brokerId: number;
      readonly topics: readonly string[];
      readonly replicaCount: number;
      readonly sizeBytes: number;
    }
  /** A native library could not be loaded. The broker uses a fallback that needs more CPU time. */
  | { readonly kind: 'library.missing'; readonly library: string; readonly problem: string }
  | { readonly kind: 'log.directoryFailed'; readonly directory: string; readonly reason: string }
  /**
   * A TLS or authentication failure on a connection to another node, or on the controller listener. `peer` is the node
   * that this one tried to reach, or null for an incoming connection.
   */
  | {
      readonly kind: 'node.refused';
      readonly listener: string;
      readonly peer: number | null;
      readonly reason: string;
    }
  /** A peer that the port does not admit, because of its account or its address. */
  | { readonly kind: 'connection.refused'; readonly port: number; readonly reason: string }
  // Events of group coordinators.
  | {
      readonly kind: 'group.rebalancing';
      readonly groupId: string;
      /**
       * The generation that the rebalance will produce in a classic group, or the new group epoch in the newer
       * protocols.
       */
      readonly generation: number;
      readonly reason: string;
    }
  | {
      readonly kind: 'group.stable';
      readonly groupId: string;
      readonly generation: number;
      readonly members: number;
      readonly protocol: string;
    }
  /** The group's last member has left. */
  | { readonly kind: 'group.empty'; readonly groupId: string; readonly generation: number }
  | {
      readonly kind: 'group.memberJoined';
      readonly groupId: string;
      readonly memberId: string;
      readonly clientId: string;
      readonly protocol: 'classic' | 'consumer' | 'share' | 'streams';
      /**
       * The previous member id of a static member that rejoined a classic or consumer group under a new id. The member
       * keeps the partitions of its previous id. Null for other members, and always null in an external cluster.
       */
      readonly replaces: string | null;
    }
  /** A member's partitions changed, as seen by its coordinator. */
  | {
      readonly kind: 'group.memberHolds';
      readonly groupId: string;
      readonly memberId: string;
      readonly clientId: string;
      /** The generation in a classic group, or the member epoch in the newer protocols. */
      readonly epoch: number;
      /**
       * Why the member's partitions changed:
       * - rejoined: a classic member rejoined and reported the partitions it kept
       * - assigned: the classic group leader's assignment was distributed
       * - reconciled: the coordinator assigned or revoked partitions in a group that uses a newer protocol
       */
      readonly told: 'rejoined' | 'assigned' | 'reconciled';
      readonly partitions: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
    }
  | {
      readonly kind: 'group.memberRemoved';
      readonly groupId: string;
      readonly memberId: string;
      readonly reason: string;
      /** The session timeout, if the member was removed for missing heartbeats. */
      readonly expiredSessionMs?: number;
    }
  // Transaction events, as recorded in the coordinator's log.
  | {
      readonly kind: 'transaction.began' | 'transaction.partitionsAdded';
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly partitions: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
    }
  | {
      /**
       * 'prepared' means that the commit or abort decision is in the transaction log and is final. 'completed' means
       * that all transaction markers have been written too.
       */
      readonly kind: 'transaction.prepared' | 'transaction.completed';
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly decision: 'commit' | 'abort';
      /**
       * The cause of the transaction's end: its own producer's request, a new producer that took over the transactional
       * id, or the transaction timeout. The cause is not stored in the transaction log, so it is 'unknown' when a
       * coordinator completes an abort that it loaded from the log. It is also 'unknown' when an InitProducerId request
       * with an outdated epoch caused the abort.
       */
      readonly by: 'client' | 'successor' | 'timeout' | 'unknown';
      readonly startedWallMs: number;
      readonly partitions: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
      /**
       * The number of commits by this transactional id that were left out of the journal since its last
       * `transaction.completed` event. Frequent commits are sampled.
       */
      readonly untold: number;
    }
  /** A new producer took over the transactional id, so the previous epoch can no longer write. */
  | {
      readonly kind: 'transaction.fenced';
      readonly transactionalId: string;
      readonly producerId: number;
      readonly fencedEpoch: number;
      readonly producerEpoch: number;
    }
  | {
      readonly kind: 'coordinator.loaded';
      readonly topic: string;
      readonly partition: number;
      readonly records: number;
      readonly tookMs: number;
    }
  // Broker processes, as seen by the supervisor.
  | { readonly kind: 'process.started'; readonly brokerId: number; readonly pid: number }
  | {
      readonly kind: 'process.exited';
      readonly brokerId: number;
      readonly pid: number;
      readonly signal: string | null;
      readonly code: number | null;
      readonly wanted: boolean;
    }
  | {
      readonly kind: 'process.paused' | 'process.resumed' | 'process.killed' | 'process.stopping';
      readonly brokerId: number;
      readonly pid: number;
    }
  /** The node's disk was replaced with an empty one. If it was running, it has just been killed for that purpose. */
  | {
      readonly kind: 'process.wiped';
      readonly brokerId: number;
      readonly wasRunning: boolean;
      readonly keptMetadata: boolean;
    }
  /**
   * The process exited in a simulated power loss. The counts describe the unsynced data that it discarded, and are null
   * if the broker could not report them.
   */
  | {
      readonly kind: 'process.powerLost';
      readonly brokerId: number;
      readonly pid: number;
      readonly torn: boolean;
      readonly lostFiles: number | null;
      readonly lostBytes: number | null;
      /**
       * The replicas that lost records, with their log end offsets before and after. A large cluster lists only some of
       * them.
       */
      readonly discarded?: readonly {
        readonly topic: string;
        readonly partition: number;
        readonly from: number;
        readonly to: number;
      }[];
    }
  | { readonly kind: 'cluster.ready'; readonly readyMs: number }
  /** Highwater has just continued after it did not run for at least `durationMs`. */
  | { readonly kind: 'cluster.suspended'; readonly durationMs: number }
  // Injected faults (core/faults/faults.ts).
  | { readonly kind: 'fault.added' | 'fault.cleared'; readonly faultId: string; readonly fault: Fault }
  /**
   * Events of an injected `hold` fault, which delays one request or response. Dropping the message also closes its
   * connection.
   */
  | {
      readonly kind: 'message.held' | 'message.released' | 'message.dropped';
      readonly faultId: string;
      readonly fault: MessageHold;
      readonly held: HeldMessage;
      readonly heldMs: number;
    }
  // Changes that the user made through the engine.
  | { readonly kind: 'cluster.cleaned'; readonly deletedRecords: number; readonly emptiedTopics: number }
  | { readonly kind: 'group.offsetsReset'; readonly groupId: string; readonly partitions: number }
  | { readonly kind: 'group.offsetsRestored'; readonly groupId: string; readonly partitions: number }
  // Events from AI assistants and from drills (scripted failure scenarios). A drill step is not recorded if it only
  // waits, or if the user must diagnose the drill's fault.
  /** An AI assistant called a tool of `highwater mcp`. */
  | { readonly kind: 'assistant.called'; readonly tool: string; readonly subject: string }
  | { readonly kind: 'drill.step'; readonly drill: string; readonly step: number; readonly text: string }
  // Events of the demo workload's producer and consumers.
  /** The proxy in front of Apache Kafka could not decode a request or its response. It is logged once per version. */
  | {
      readonly kind: 'proxy.undecodedRequest';
      readonly api: string;
      readonly apiVersion: number;
      readonly clientId: string;
    }
  | { readonly kind: 'client.error'; readonly client: string; readonly error: string; readonly detail: string }
  | { readonly kind: 'client.recovered'; readonly client: string; readonly unavailableMs: number }
  /** The demo was stopped while its writes were paused. */
  | { readonly kind: 'client.stopped'; readonly client: string; readonly unavailableMs: number };

export type JournalKind = JournalEntry['kind'];

export type JournalEvent = {
  readonly id: EventId;
  readonly source: EventSource;
  /**
   * The ids of the cluster's dedicated controllers, so that the event can be described without the cluster view.
   * Present only on the events of the supervisor and of those controllers.
   */
  readonly controllerIds?: readonly number[];
  /**
   * An increasing event number. A broker starts again at 1 after a restart. The sources `supervisor` and `workload`
   * share one counter.
   */
  readonly sequence: number;
  readonly wallMs: number;
  /**
   * The event's time on the machine's monotonic clock. All sources run on one machine, so their times are comparable.
   */
  readonly monotonicMs: number;
  /**
   * The cause of this event: the id of another event, or a label such as a command name or a fault id. Null if no cause
   * was recorded.
   */
  readonly cause: EventId | string | null;
  readonly entry: JournalEntry;
};

export type Journal = {
  /** Adds an event to the journal and returns its id, for use as the cause of later events. Never throws or blocks. */
  record(entry: JournalEntry, cause?: EventId | string | null): EventId;
};
