// The interface of a stage of the run, and the context that it receives.

import type { ClusterState } from './facts.ts';

export type StageContext = {
  readonly jars: string;
  readonly directory: string;
  say(text: string): void;
  /** Records what each product served before and after a handover, for the report. */
  handedOver(label: string, before: ClusterState, after: ClusterState): void;
};

export type Stage = {
  readonly name: string;
  readonly title: string;
  run(setting: StageContext): Promise<readonly string[]>;
};
