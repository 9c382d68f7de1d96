// The interface of one stage of `npm run kafka-opens`, and the context that a stage receives.

import type { ClusterState } from './facts.ts';

export type StageContext = {
  readonly jars: string;
  readonly directory: string;
  say(text: string): void;
  /**
   * Saves, for the report, the cluster state before and after one implementation takes over the other's data
   * directories.
   */
  handedOver(label: string, before: ClusterState, after: ClusterState): void;
};

export type InteroperabilityStage = {
  readonly name: string;
  readonly title: string;
  run(setting: StageContext): Promise<readonly string[]>;
};
