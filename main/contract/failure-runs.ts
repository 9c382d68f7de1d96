// The runs that the engine records of a local cluster's own failures, as opposed to the runs of drills.

import type { DrillReplayData } from './drill-views.ts';
import type { Episode, Period, StoredResult } from './episode-views.ts';
import type { RunBarPart, RunTone } from './run-bar.ts';

/** A group member that stopped sending heartbeats without leaving its group. */
export type ConsumerFailureAccount = {
  readonly groupId: string;
  /** The first sentence is the headline. */
  readonly sentences: readonly string[];
  readonly caveat: string;
  /** The topic of one of the member's partitions, or '' if it had none. */
  readonly topic: string;
  /** On the recording's clock: the start of the member's last session, its removal, and the last takeover. */
  readonly silentMs: number;
  readonly atMs: number;
  readonly endMs: number;
  readonly isRepaired: boolean;
};

export type FailureRecording = DrillReplayData & {
  /** Null for the failure of a consumer. Its times are monotonic, so subtract `originMs` for the recording's clock. */
  readonly episode: Episode | null;
  /** The periods on the recording's clock of which no frame was kept. */
  readonly unrecorded: readonly Period[];
};

/** A change that the user reports having made to a service, such as a setting that no broker can see. */
export type StatedChange = { readonly service: string; readonly activity: 'reads' | 'writes'; readonly change: string };

/** Names the run that a failure repeats. */
export type RepetitionLink = { readonly runId: string; readonly statedChanges: readonly StatedChange[] };

/** The latest repetition of a run. `runId` is null until the new failure has a result. */
export type RunRepetition = {
  readonly ofRunId: string;
  readonly runId: string | null;
  /** Whether the broker has not been repaired yet. */
  readonly isFailing: boolean;
  /** Why the failure did not run as planned. */
  readonly problem: string | null;
};

export type FailureRun = {
  readonly runId: string;
  /** Names the failure, such as "Broker 1 was killed". */
  readonly title: string;
  readonly startedWallMs: number;
  /** Absent unless Highwater repeated an earlier run's failure. */
  readonly repeats?: RepetitionLink;
  /** Set if Highwater only restarted nodes, to apply the defaults of a cluster that has grown. */
  readonly isPartOfGrowth?: true;
  /** Null for the failure of a consumer alone. */
  readonly result: StoredResult | null;
  readonly consumerFailure: ConsumerFailureAccount | null;
  /** Null if only the result was saved. Its first topic matters most. */
  readonly recording: FailureRecording | null;
};

/** A failure in the list of runs. */
export type FailureRunSummary = Pick<FailureRun, 'runId' | 'title' | 'startedWallMs'> & {
  readonly summary: string;
  readonly tone: RunTone;
  readonly bar: readonly RunBarPart[];
  /** The id of the run that this one repeats, and is compared with. */
  readonly repeatedRunId?: string;
};

export const isFailureRunId = (runId: string): boolean => runId.startsWith('failure.');

/** A link names a failure by the time at which it began. */
export const toFailureRunId = (startWallMs: number): string => `failure.${startWallMs}`;
