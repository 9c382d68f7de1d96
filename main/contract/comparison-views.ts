// Types for the result of comparing two clusters.

export type ClusterDifference = {
  readonly kind: 'topic' | 'subject';
  readonly name: string;
  /** The property that differs, such as `exists`, `partitions`, `latest schema` or the name of a setting. */
  readonly property: string;
  readonly first: string;
  readonly second: string;
};

/** Something that could not be read from one of the clusters, and that was therefore not compared. */
export type SkippedComparison = {
  readonly cluster: 'first' | 'second';
  readonly text: string;
  readonly subjects: readonly string[];
};

export type ClusterComparison = {
  readonly differences: readonly ClusterDifference[];
  readonly notCompared: readonly SkippedComparison[];
  /** The number of distinct topic names that were compared. */
  readonly topics: number;
  /**
   * The number of distinct subject names that were compared. Null if either cluster has no readable schema registry.
   */
  readonly subjects: number | null;
};
