// The result of a health check: the risks that were found in a cluster, and the checks that could not run.

import type { ClusterShape, ConfigValues } from './cluster-shape.ts';

/** The checks and their names, in descending order of harm. */
export const checkNames = {
  'unsafe-to-stop': 'Brokers that are not safe to stop',
  'single-replica': 'Topics with one replica',
  'restart-stops-writes': 'Topics that cannot lose a replica',
  'weak-internal-topic': 'Internal topics',
  'rack-loss': 'Rack placement',
  'fragile-quorum': 'Controller quorum',
  'single-copy-acks': 'Acknowledgements from one replica',
  'retention-overtakes-group': 'Retention against consumer lag',
  'disk-filling': 'Disk space',
  'stalled-group': 'Stalled groups',
  'offsets-expire': 'Offset expiry',
  'hanging-transaction': 'Hanging transactions',
  'state-topic-cleanup': 'Cleanup of state topics',
  'producer-ids': 'Producer ids',
  'timestamps-defeat-retention': 'Record timestamps',
} as const;

export type CheckId = keyof typeof checkNames;

/**
 * The levels, from the most harmful to the least. `critical` means that harm is being done now, or that one failure
 * takes data offline or stops a whole cluster function. `warning` means that one failure stops writes, or that harm is
 * approaching. `info` is harmful only under conditions that a client cannot see.
 */
export const findingLevels = ['critical', 'warning', 'info'] as const;
export type FindingLevel = (typeof findingLevels)[number];

/** One cause, with everything that it affects. */
export type Finding = {
  /** Unique in a report and stable between reports, such as `single-replica` or `rack-loss:offline:a`. */
  readonly id: string;
  readonly check: CheckId;
  readonly level: FindingLevel;
  /** One line without a full stop, such as "3 topics have only one replica". */
  readonly title: string;
  /** The effect on clients and data, in complete sentences. */
  readonly consequence: string;
  readonly affected: Affected;
  /** The evidence, with one line for each affected topic, group or broker. */
  readonly details: readonly string[];
  /** An outage that demonstrates the finding, or null if the finding is not about an outage. */
  readonly outage: { readonly brokers: readonly number[]; readonly rack: string | null } | null;
  readonly fix: Fix;
};

export type Affected = {
  readonly topics: readonly string[];
  /** As `topic-partition`. Empty if the finding is about whole topics' settings. */
  readonly partitions: readonly string[];
  readonly groups: readonly string[];
  readonly brokers: readonly number[];
};

export type Fix = {
  readonly text: string;
  /** Shell commands that apply the fix, in order. They read the cluster's address from `$BOOTSTRAP`. */
  readonly commands: readonly string[];
  /**
   * The same fix for a program, in order. A move must finish before the next action starts. Empty if the fix needs a
   * decision or a change outside the cluster.
   */
  readonly actions: readonly FixAction[];
};

export type ReplicaMove = { readonly topic: string; readonly partition: number; readonly replicas: readonly number[] };

/** The comment on each action names the endpoint that applies it. */
export type FixAction =
  /** `partitions.move` */
  | { readonly kind: 'move-replicas'; readonly moves: readonly ReplicaMove[] }
  /** `topic.alterConfigs` */
  | { readonly kind: 'set-topic-settings'; readonly topic: string; readonly settings: ConfigValues }
  /** `transactions.abortHanging` */
  | {
      readonly kind: 'abort-transaction';
      readonly topic: string;
      readonly partition: number;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly coordinatorEpoch: number;
    };

/** Data that could not be read, and the checks that are incomplete as a result. */
export type NotChecked = {
  /** The kind of data, such as `topic-settings`. Entries with different reasons share it. */
  readonly id: string;
  readonly checks: readonly CheckId[];
  /** The missing data, such as "Topic settings". */
  readonly what: string;
  readonly reason: string;
  /** The topics, groups or brokers concerned. Empty if the whole cluster is concerned. */
  readonly subjects: readonly string[];
  /** The highest level of a finding that the missing data could hide. */
  readonly level: FindingLevel;
};

export type CheckReport = {
  readonly shape: ClusterShape;
  /** Ordered by level, and then by harm. */
  readonly findings: readonly Finding[];
  readonly notChecked: readonly NotChecked[];
  /** The checks that ran completely and found nothing. */
  readonly passed: readonly CheckId[];
};
