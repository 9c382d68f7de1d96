// General cluster endpoints, including the cluster snapshot, broker lifecycle actions, quick topic actions and the demo
// workload.

import * as v from 'valibot';
import type { ClusterView } from '../views.ts';

const brokerInput = v.object({ brokerId: v.pipe(v.number(), v.integer(), v.minValue(0)) });
/**
 * If true, the response is sent only after the replicas have moved. By default, the moves continue in the background,
 * and their progress and errors appear in the cluster view.
 */
const waitsForMoves = v.optional(v.boolean());
const emptyInput = v.object({});
export const topicsPerDeleteRequestMax = 1000;

export const clusterEndpointInputs = {
  'cluster.snapshot': emptyInput,
  'broker.start': brokerInput,
  /** Performs a controlled shutdown. */
  'broker.stop': brokerInput,
  /** Sends SIGKILL. */
  'broker.kill': brokerInput,
  /** Freezes the broker with SIGSTOP, which is emulated on Windows. */
  'broker.pause': brokerInput,
  /** Resumes a frozen broker. */
  'broker.resume': brokerInput,
  /** Performs a controlled shutdown and starts the broker again. */
  'broker.restart': brokerInput,
  /** Adds a broker on this machine. Some existing replicas are moved to the new broker unless `takesShare` is false. */
  'broker.add': v.object({
    rack: v.optional(v.nullable(v.string())),
    takesShare: v.optional(v.boolean()),
    waitsForMoves,
  }),
  /**
   * Moves a broker's replicas away, and then deletes the broker and its files. A broker cannot be removed if it is a
   * quorum voter, or was one when the cluster was created.
   */
  'broker.remove': v.object({ ...brokerInput.entries, waitsForMoves }),
  /** Reads what a cluster that has grown to three brokers still keeps on fewer. Null if it has not grown, or nothing is left. */
  'broker.replicationPlan': emptyInput,
  /** Carries out that plan. It is refused if the plan now has a topic of the user's that `topicIds` lacks. */
  'broker.replicate': v.object({ topicIds: v.array(v.string()), waitsForMoves }),
  /**
   * Adds brokers until there are three, and raises every topic and the defaults to three replicas and a minimum ISR of 2,
   * also where the user has chosen less. It responds when all of that is done.
   */
  'broker.grow': emptyInput,
  /** Cancels the reassignments that were started for adding or removing a broker. */
  'broker.cancelMoves': emptyInput,
  /**
   * Starts a schema registry on a running local cluster. From then on, the registry starts whenever the cluster does.
   */
  'cluster.enableRegistry': emptyInput,
  'topic.create': v.object({
    topic: v.pipe(v.string(), v.minLength(1), v.maxLength(249)),
    /** The partition count and the replication factor default to the brokers' settings. */
    partitions: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000))),
    replicationFactor: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(32767))),
    configs: v.optional(v.record(v.string(), v.string())),
  }),
  'topics.delete': v.object({
    topics: v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(topicsPerDeleteRequestMax)),
  }),
  'partition.electPreferred': v.object({
    topic: v.string(),
    partition: v.pipe(v.number(), v.integer(), v.minValue(0)),
  }),
  'workload.start': v.object({
    messagesPerSecond: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000)),
  }),
  'workload.stop': emptyInput,
  /** Logs an AI assistant's MCP tool call in the cluster's event journal. */
  'assistant.record': v.object({ tool: v.string(), subject: v.pipe(v.string(), v.maxLength(65_536)) }),
} as const;

export type ClusterEndpointOutputs = {
  'cluster.snapshot': { readonly number: number; readonly view: ClusterView };
  'broker.start': null;
  'broker.stop': null;
  'broker.kill': null;
  'broker.pause': null;
  'broker.resume': null;
  'broker.restart': null;
  /** `replicaCount` is read back after the moves, and so is absent without `waitsForMoves`. */
  'broker.add': { readonly brokerId: number; readonly replicaCount?: number };
  'broker.remove': null;
  'broker.replicationPlan': ReplicationPlan | null;
  'broker.replicate': null;
  'broker.grow': null;
  'broker.cancelMoves': null;
  'cluster.enableRegistry': null;
  'topic.create': { readonly topicId: string };
  'topics.delete': {
    /** The topics for which Kafka returned an error. After a timeout, the topic may still have been deleted. */
    readonly refused: readonly { readonly topic: string; readonly code: string; readonly message: string | null }[];
  };
  'partition.electPreferred': null;
  'workload.start': null;
  'workload.stop': null;
  'assistant.record': null;
};

/** The changes that give a grown cluster the voters, defaults and replicas of one that was created with three brokers. */
export type ReplicationPlan = {
  readonly voterIds: readonly number[];
  /** The brokers that become voters. Empty with dedicated controllers and on Apache Kafka, where the voters are fixed. */
  readonly newVoterIds: readonly number[];
  readonly defaults: readonly { readonly name: string; readonly from: number; readonly to: number }[];
  /** The low values that the user has chosen, which stay. */
  readonly keptSettings: readonly { readonly name: string; readonly value: number }[];
  /** The topics that have fewer than three replicas of some partition. */
  readonly topics: readonly { readonly name: string; readonly topicId: string; readonly isInternal: boolean }[];
};
