// The plan of a clone: the local cluster that is built from another cluster's shape. A plan is plain JSON.

import type { Settings } from './cluster-shape.ts';

export type ClonePlan = {
  readonly brokers: readonly CloneBroker[];
  /** The settings of every broker. */
  readonly settings: Settings;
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
  readonly configs: Settings;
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
