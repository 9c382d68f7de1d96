// The result of comparing two clusters.

export type ClusterDifference = {
  readonly kind: 'topic' | 'subject';
  readonly name: string;
  /** For example `exists`, `partitions`, the name of a setting, or `latest schema`. */
  readonly property: string;
  readonly first: string;
  readonly second: string;
};

/** Something that could not be read from one of the clusters, and that was therefore not compared. */
export type ComparisonGap = {
  readonly cluster: 'first' | 'second';
  readonly text: string;
  readonly subjects: readonly string[];
};

export type ClusterComparison = {
  readonly differences: readonly ClusterDifference[];
  readonly notCompared: readonly ComparisonGap[];
  /** The number of distinct topic names across both clusters. */
  readonly topics: number;
  /** The number of distinct subject names across both clusters, or null unless both have a schema registry. */
  readonly subjects: number | null;
};
