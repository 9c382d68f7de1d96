// The interface of a stage of the run, and the context that it receives.

import type { ClusterState } from './facts.ts';

export type StageContext = {
  readonly jars: string;
  readonly directory: string;
  say(text: string): void;
  /** Records the cluster state for the report, before and after Highwater and Kafka swap data directories. */
  handedOver(label: string, before: ClusterState, after: ClusterState): void;
};

export type InteroperabilityStage = {
  readonly name: string;
  readonly title: string;
  run(setting: StageContext): Promise<readonly string[]>;
};
