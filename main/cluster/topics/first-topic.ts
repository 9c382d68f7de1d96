// A topic to create at startup. The type has its own file, without imports, because the npm package's types include it.

export type FirstTopic = {
  readonly name: string;
  /** Defaults to the brokers' `num.partitions`. */
  readonly partitions?: number;
  /** Defaults to the brokers' `default.replication.factor`. */
  readonly replicationFactor?: number;
  /**
   * The broker ids of each partition's replicas, with the preferred leader first. It takes the place of `partitions`
   * and `replicationFactor`.
   */
  readonly replicaAssignment?: readonly (readonly number[])[];
  readonly configs?: Readonly<Record<string, string>>;
};
