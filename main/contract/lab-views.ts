// Types for the key-skew lab, an experiment that shows how hot keys overload some partitions and consumers.

import type { UserImpact } from './episode-views.ts';

export type KeyTrafficShare = { readonly key: string; readonly share: number };

export type KeyDistribution =
  | { readonly kind: 'uniform'; readonly keys: number }
  /**
   * A Zipf distribution, in which the n-th key has weight 1 / n^exponent. It is typical of real keys such as customer
   * ids.
   */
  | { readonly kind: 'zipf'; readonly keys: number; readonly exponent: number }
  /**
   * Each key in `hot` gets a fixed share of the traffic. `keys` is the number of other keys, which split the remaining
   * traffic evenly.
   */
  | { readonly kind: 'hot'; readonly keys: number; readonly hot: readonly KeyTrafficShare[] }
  /** User-defined keys with arbitrary weights. */
  | { readonly kind: 'list'; readonly list: readonly { readonly key: string; readonly weight: number }[] };

/** The settings that the user can change to fix key skew. */
export type KeySkewLabTuning = {
  readonly partitions: number;
  readonly members: number;
  readonly keying: KeyingStrategy;
};

export type KeyingStrategy =
  | { readonly kind: 'plain' }
  /** Each hot key is split into `suffixes` keys: `shoes|0`, `shoes|1` and so on. */
  | { readonly kind: 'composite'; readonly suffixes: number }
  /** Records have no key, so the sticky partitioner fills one partition at a time. */
  | { readonly kind: 'none' };

export type KeySkewLabSetup = {
  readonly stream: KeyDistribution;
  readonly perSecond: number;
  readonly recordBytes: number;
  /** A member's processing time per record. */
  readonly workMs: number;
  /** The partition count, consumer count and key strategy that the lab starts with. */
  readonly layout: KeySkewLabTuning;
  /**
   * Places the topic on specific brokers and limits their bandwidth to clients. If absent, the controller places the
   * replicas and there is no limit.
   */
  readonly brokers?: KeySkewLabBrokerSetup | undefined;
};

export type KeySkewLabBrokerSetup = {
  /** The brokers that host the topic. The partition leaders are assigned to them round-robin. */
  readonly ids: readonly number[];
  /** The bandwidth that each broker has for sending to its clients. */
  readonly bytesPerSecond: number;
};

export type KeySkewLabBrokerMetrics = {
  readonly id: number;
  /** Rate of record batch bytes that the consumers received from the broker over the last two seconds. */
  readonly bytesPerSecond: number;
  /** The broker's current bandwidth limit for sending to clients, or null if there is none. */
  readonly bytesPerSecondMax: number | null;
};

export type KeySkewLabPartitionMetrics = {
  readonly partition: number;
  /** The leader's broker id, or −1 if there is no leader. */
  readonly leader: number;
  /** Null while the partition is unassigned. */
  readonly member: string | null;
  /** Rate of acknowledged records over the last two seconds. */
  readonly perSecond: number;
  /** Number of acknowledged records that no member has processed yet. */
  readonly lag: number;
};

export type KeySkewLabConsumerMetrics = {
  readonly name: string;
  readonly partitions: readonly number[];
  /** Rate of processed records over the last two seconds. */
  readonly perSecond: number;
  /**
   * The estimated fraction of its time that the member spends processing: `perSecond` times the processing time per
   * record, capped at 1.
   */
  readonly busyShare: number;
  readonly lag: number;
};

/** One measurement of the key-skew lab. Samples are taken twice per second. */
export type KeySkewLabSample = {
  readonly atMs: number;
  readonly lag: number;
  readonly lagByMember: Readonly<Record<string, number>>;
  /** The bytes per second that the consumers received from each broker, by broker id. */
  readonly sentByBroker: Readonly<Record<string, number>>;
};

/** A change to the partition count, consumer count or key strategy, made while the key-skew lab runs. */
export type KeySkewLabTuningChange = {
  readonly atMs: number;
  readonly layout: KeySkewLabTuning;
  readonly lag: number;
  /**
   * The time from this change until the consumer lag dropped to one second's worth of records. Null until then. It
   * stays null if the lag was already that low, or if the next change comes first.
   */
  readonly drainedMs: number | null;
};

export type KeySkewLabRunView = {
  readonly isOnTemporaryCluster?: boolean;
  /** Set after a run that shared its cluster with topics of the user. */
  readonly userImpact?: UserImpact | undefined;
  readonly state: 'preparing' | 'running' | 'ending' | 'ended';
  readonly topic: string;
  readonly setup: KeySkewLabSetup;
  readonly layout: KeySkewLabTuning;
  readonly elapsedMs: number;
  readonly acknowledged: number;
  readonly failed: number;
  readonly partitions: readonly KeySkewLabPartitionMetrics[];
  readonly members: readonly KeySkewLabConsumerMetrics[];
  readonly brokers: readonly KeySkewLabBrokerMetrics[];
  readonly maxLag: number;
  readonly changes: readonly KeySkewLabTuningChange[];
  /**
   * The lag and traffic measurements. The `labs.keys` endpoint returns all of them, whereas an update sent to
   * subscribers has only the new ones.
   */
  readonly samples: readonly KeySkewLabSample[];
  /** Why the run could not continue or its cleanup was incomplete. Null if there was no error. */
  readonly problem: string | null;
};
