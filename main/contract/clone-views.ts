// Types for cloning a cluster. A clone is a local cluster that copies another cluster's brokers, topics and groups.

import type { ConfigValues } from './cluster-shape.ts';

/** The default rate limit for reading records, which keeps a clone from overloading the source cluster's brokers. */
export const defaultCloneMegabytesPerSecond = 10;

export type ClonePlan = {
  readonly brokers: readonly PlannedCloneBroker[];
  /** The dedicated controllers. Absent if the voters are all brokers. */
  readonly controllers?: readonly { readonly id: number }[] | undefined;
  /** Whether the source has eligible leader replicas. Absent if that is unknown. */
  readonly isElrEnabled?: boolean | undefined;
  /** The broker settings, which are the same for all brokers of the clone. */
  readonly settings: ConfigValues;
  /** Includes the internal topics. */
  readonly topics: readonly PlannedCloneTopic[];
  readonly groups: readonly PlannedCloneGroup[];
  /** True if brokers or replicas were left out to fit the clone's size limits. */
  readonly isReduced: boolean;
  readonly notes: readonly CloneDifference[];
};

export type PlannedCloneBroker = {
  readonly id: number;
  readonly rack: string | null;
  readonly isVoter: boolean;
};

export type PlannedCloneTopic = {
  readonly name: string;
  /** The broker ids of each partition's replicas, with the preferred leader first. */
  readonly replicaAssignment: readonly (readonly number[])[];
  readonly configs: ConfigValues;
};

export type PlannedCloneGroup = {
  readonly groupId: string;
  /**
   * The group's committed offsets, limited to the partitions that are cloned. In a ClonePlan, they are the source
   * cluster's offsets. `translateGroups` converts them to offsets in the clone.
   */
  readonly offsets: readonly { readonly topic: string; readonly partition: number; readonly offset: number }[];
};

/** One way in which the clone differs from its source. */
export type CloneDifference = {
  readonly kind: 'left-out' | 'changed' | 'not-read';
  readonly text: string;
  /**
   * The affected resources as display text, such as `orders`, `broker 2` or `orders (3 of 12 kept)`. Empty if the
   * difference names no specific resources.
   */
  readonly subjects: readonly string[];
};

/** The contents of a clone, before or after it is built. */
export type CloneSummary = Pick<ClonePlan, 'controllers' | 'isReduced' | 'notes'> & {
  readonly brokers: readonly PlannedCloneBroker[];
  /**
   * The names of the topics. Internal topics and `_schemas` are excluded from this list and from the `partitions`
   * count.
   */
  readonly topics: readonly string[];
  readonly partitions: number;
  readonly groups: number;
  /** The number of schema subjects, or null if the clone has no schema registry. */
  readonly subjects: number | null;
};

export type CloneReport = CloneSummary & {
  readonly bootstrap: string;
  readonly schemaRegistryUrl: string | null;
  /** The result of copying records, or null if the user did not ask for records. */
  readonly records: {
    readonly copied: number;
    readonly skipped: number;
    /** The part of `skipped` that could not be masked safely. Absent in reports of earlier versions. */
    readonly unmaskable?: number;
    readonly warnings: readonly string[];
  } | null;
};

/** The progress of building a clone. `done` and `total` refer to the current step, not to the whole clone. */
export type CloneProgress = { readonly text: string; readonly done: number; readonly total: number };

export type CloneJobView =
  | { readonly state: 'running'; readonly progress: CloneProgress }
  | { readonly state: 'complete'; readonly report: CloneReport }
  /** Cloning was cancelled or failed. If `canResume` is false, the user must start over. */
  | {
      readonly state: 'stopped';
      readonly problem: string;
      readonly canResume: boolean;
      /** The unsaved inputs that `clone.resume` needs after a relaunch. */
      readonly needs?: { readonly secret: boolean; readonly expression: boolean };
    };
