// A topic to create at startup. Keep this file free of imports: the npm package publishes this type, so its
// declarations would also pull in the imported files.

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
