// The pauses of a drill's clients, and the part of its verdict that explains what happened to them.

import type { ClientActivity, EpisodeFailure } from './episode-views.ts';

/**
 * An interval in which a client was paused on a partition, or a producer's writes to it were slow. Copiers and programs
 * have the kind `results`, and the partition of their input. `partition` is empty if a whole program paused.
 */
export type ClientOutage = {
  readonly client: string;
  readonly kind: ClientActivity;
  readonly partition: string;
  readonly fromMs: number;
  readonly toMs: number;
  /**
   * Whether acknowledgements kept arriving, so that writes were slow and not blocked. This field and `waits` are set
   * only for the writes of a drill's producer.
   */
  readonly isSlow?: boolean;
  readonly waits?: readonly ProducerWait[];
};

/**
 * A period in which a partition's batches waited for one thing:
 * - `response`: a Produce request to `brokerId` was in flight
 * - `connection`: the producer was connecting to `brokerId`, or waiting to try again
 * - `metadata`: a metadata request was in flight
 * - `backoff`: the producer paused before it retried a write or requested metadata again
 * - `refused`: the same pause, after NOT_ENOUGH_REPLICAS and until the partition has enough in-sync replicas again
 */
export type ProducerWait = {
  readonly reason: 'response' | 'connection' | 'metadata' | 'backoff' | 'refused';
  /** The leader according to the producer, or −1 if the reason does not involve it. */
  readonly brokerId: number;
  readonly fromMs: number;
  readonly toMs: number;
};

/** The failures that can explain a harm, by their `atMs`. */
export type SuspectedFailures = {
  readonly atMs: readonly number[];
  /** Whether a sentence may blame one step, must name several together, or must name none of them. */
  readonly blame: 'one' | 'together' | 'none';
};

/** A step of the operator that changed something. `clause` completes "after …", as in "orders-0 was reassigned". */
export type OperatorChange = { readonly atMs: number; readonly clause: string };

export type DrillCauses = {
  /** A sentence about the cause of each harm, by measure and client, such as `lost.checkout`. Absent where it is unknown. */
  readonly causes?: Readonly<Record<string, string>>;
  /** Further sentences by the keys of `causes`, for the partitions that paused at the same time for another reason. */
  readonly causesOnOtherPartitions?: Readonly<Record<string, string>>;
  /** The kind of failure that an entry of `causes` names, if it names any. */
  readonly failuresInCauses?: Readonly<Record<string, EpisodeFailure['kind']>>;
  /** The keys of `causes` whose sentences state only a mechanism, although a step disturbed the run. */
  readonly causesWithoutStep?: readonly string[];
  /** The keys of the harms for which a cause was sought and not found. */
  readonly unexplainedHarms?: readonly string[];
  /** The suspects of each harm, by the keys of `causes`. The key `*` applies to all other harms. */
  readonly suspects?: Readonly<Record<string, SuspectedFailures>>;
  /** The elections, configs, quotas, reassignments and new partitions of the run, oldest first. */
  readonly operatorChanges?: readonly OperatorChange[];
  /** The one of these that is behind a harm, by the keys of `causes`. The harm's `suspects` are the failures that it also needed. */
  readonly blamedChanges?: Readonly<Record<string, OperatorChange>>;
  /** The keys of the harms that come from a default of Highwater, which the file did not choose and Apache Kafka lacks. */
  readonly defaultHarms?: readonly string[];
  /** The keys of the harms that arose while the clients started, and are no effect of a step. */
  readonly startUpHarms?: readonly string[];
  /** The longest other pause of each group whose measure shows its start-up. */
  readonly pausesAfterStartUp?: readonly ClientOutage[];
  /** Sentences about what happened to the clients even if it did no harm, such as a fenced process. */
  readonly observations?: readonly string[];
};

/** The opening of the observation that compares the pauses of several clients. A card has them in its table instead. */
export const longestPausesOpening = 'The longest pause of each';

/** A drill that was saved from a failure has the names of the user's services, so it states once that it does not run them. */
export const standInNote = 'The drill’s clients are stand-ins for your services, and behave like Kafka’s Java client.';
