// The plan of a clone: the local cluster that is built from another cluster's shape. A plan is plain JSON.

import type { ConfigValues } from './cluster-shape.ts';

/** The default limit on reading records, which keeps a clone from loading the source's brokers. */
export const defaultCloneMegabytesPerSecond = 10;

export type ClonePlan = {
  readonly brokers: readonly CloneBroker[];
  /** The settings of every broker. */
  readonly settings: ConfigValues;
  /** Includes the internal topics. */
  readonly topics: readonly CloneTopic[];
  readonly groups: readonly CloneGroup[];
  /** True if topics, partitions or brokers were left out because the source is too large for one machine. */
  readonly isReduced: boolean;
  readonly notes: readonly CloneNote[];
};

export type CloneBroker = {
  readonly id: number;
  readonly rack: string | null;
  readonly isVoter: boolean;
};

export type CloneTopic = {
  readonly name: string;
  /** The broker ids of each partition's replicas, with the preferred leader first. */
  readonly replicaAssignment: readonly (readonly number[])[];
  readonly configs: ConfigValues;
};

export type CloneGroup = {
  readonly groupId: string;
  /** The group's committed offsets in the source, for the partitions that the clone has. */
  readonly offsets: readonly { readonly topic: string; readonly partition: number; readonly offset: number }[];
};

/** One way in which the clone differs from its source. */
export type CloneNote = {
  readonly kind: 'left-out' | 'changed' | 'not-read';
  readonly text: string;
  /** The topics, groups, brokers or subjects concerned. Empty if the note concerns the whole cluster. */
  readonly subjects: readonly string[];
};

/** The contents of a clone, before or after it is built. */
export type CloneSummary = Pick<ClonePlan, 'isReduced' | 'notes'> & {
  readonly brokers: readonly CloneBroker[];
  /** Excludes the internal topics, as does `partitions`. */
  readonly topics: readonly string[];
  readonly partitions: number;
  readonly groups: number;
  /** Null if the clone has no schema registry. */
  readonly subjects: number | null;
};

export type CloneReport = CloneSummary & {
  readonly bootstrap: string;
  readonly schemaRegistryUrl: string | null;
  /** Null if no records were requested. */
  readonly records: { readonly copied: number; readonly skipped: number; readonly warnings: readonly string[] } | null;
};

/** `done` and `total` measure the current step only. */
export type CloneProgress = { readonly text: string; readonly done: number; readonly total: number };

export type CloneJobView =
  | { readonly state: 'running'; readonly progress: CloneProgress }
  | { readonly state: 'complete'; readonly report: CloneReport }
  /** A clone that can't be resumed has been deleted. */
  | { readonly state: 'stopped'; readonly problem: string; readonly canResume: boolean };
