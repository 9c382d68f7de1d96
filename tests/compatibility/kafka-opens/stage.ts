// Types for the stages of `npm run kafka-opens`. A stage is an independent test that runs on its own cluster.

import type { ClusterState } from './facts.ts';

export type InteroperabilityStageContext = {
  readonly jars: string;
  readonly directory: string;
  say(text: string): void;
  /**
   * Call this after Kafka has taken over Highwater's data directories, or the reverse. It saves the record counts of
   * both states for the report.
   */
  handedOver(label: string, before: ClusterState, after: ClusterState): void;
};

export type InteroperabilityStage = {
  readonly name: string;
  readonly title: string;
  run(setting: InteroperabilityStageContext): Promise<readonly string[]>;
};
