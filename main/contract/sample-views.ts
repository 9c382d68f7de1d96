// Samples of the cluster, one per second, for the charts.

export type BrokerSample = {
  /** Null if the broker is external and did not respond. */
  readonly messagesInPerSecond: number | null;
  /** This and the following fields are null for external brokers, because Kafka does not report them to clients. */
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  readonly cpuShare: number | null;
  readonly residentBytes: number | null;
};

export type GroupSample = {
  /** Null if the lag of a partition is unknown. */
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
  /** Time until the lag reaches zero at the current rates. Null if the lag is not shrinking or a rate is unknown. */
  readonly timeToDrainMs: number | null;
  /** Keyed by `topic-partition`. */
  readonly partitionLags: Readonly<Record<string, number | null>>;
};

/** The broker and group metrics at one point in time. One is pushed per second while there is a subscriber. */
export type ClusterSample = {
  readonly wallMs: number;
  readonly brokers: Readonly<Record<string, BrokerSample>>;
  readonly groups: Readonly<Record<string, GroupSample>>;
};

export const sampleIntervalMs = 1000;
export const samplesMax = 300;
