// Samples of a cluster's broker and group metrics, for the charts.

export type BrokerSample = {
  /** Null if the rate is unknown, for example because the broker is external and did not respond. */
  readonly messagesInPerSecond: number | null;
  /**
   * Kafka does not report the byte rates, CPU or memory use to clients. For an external broker, these four fields are
   * null, or 0 if the broker's state is `absent`.
   */
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  readonly cpuShare: number | null;
  readonly residentBytes: number | null;
};

export type GroupMetricsSample = {
  /** The group's `totalLag`. See GroupView. */
  readonly lag: number | null;
  /**
   * Growth rate of the committed offsets, or of a share group's start offsets. Null if the group has no offsets or
   * there are too few samples.
   */
  readonly consumedPerSecond: number | null;
  /**
   * The growth rate of the end offsets of the group's partitions. Null if the group has no offsets or there are too few
   * samples.
   */
  readonly producedPerSecond: number | null;
  /**
   * The estimated time until the group catches up at the current rates, or 0 if it has practically caught up. Null if
   * the lag is not shrinking, or if the lag or a rate is unknown.
   */
  readonly timeToDrainMs: number | null;
  /** The lag of a limited number of the group's partitions, keyed by `topic-partition`. */
  readonly partitionLags: Readonly<Record<string, number | null>>;
};

/**
 * The broker and group metrics at one point in time. A local cluster is sampled once per second, and an external
 * cluster after each poll.
 */
export type ClusterMetricsSample = {
  readonly wallMs: number;
  readonly brokers: Readonly<Record<string, BrokerSample>>;
  readonly groups: Readonly<Record<string, GroupMetricsSample>>;
};

export const sampleIntervalMs = 1000;
export const maxRetainedMetricsSamples = 300;
