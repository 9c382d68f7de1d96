// The input of the witness: the statements in the results of one act, and the truth about that act.

import type { ClientResult, Episode, FailureResultView } from '../../../../main/contract/episode-views.ts';
import type { JournalEvent } from '../../../../main/contract/views.ts';
import type { EpisodeEvidence } from '../../../../main/results/episodes/episode-evidence.ts';
import type { Reader } from '../readers.ts';
import type { Failure, WriterPlan } from '../scenario.ts';
import type { Progress, Write } from '../writers.ts';

export type Truth = {
  readonly plan: WriterPlan;
  readonly lost: number;
  /** Each result counts the duplicates that its period left in the log, even if a later result's failure destroys them. */
  readonly duplicated: number;
  /** The part of `duplicated` that is no longer in the log at the end of the act. */
  readonly destroyedDuplicates: number;
  /** The writes since the act began, each with the number of its copies in the log. */
  readonly writes: readonly (Write & { readonly copies: number })[];
  /** The ids of the records that were in the log when a result's period ended, and that a later failure destroyed. */
  readonly destroyedIds?: readonly string[];
  readonly hasRetried: boolean;
  /** The names of the errors with which its requests failed. The real libraries do not report them. */
  readonly errors?: readonly string[];
  readonly acknowledgements: readonly Progress[];
  /** Infinity if the producer is still running. */
  readonly exitedMs: number;
  /** The partitions that the producer writes to. */
  readonly partitions: readonly number[];
  /** The period of the act. */
  readonly sinceMs: number;
  readonly untilMs: number;
};

export type ReaderTruth = Pick<Reader, 'plan' | 'reads' | 'fetches' | 'repeats' | 'discarded' | 'closingMs'>;

export type StatedResult = FailureResultView & { readonly evidence: EpisodeEvidence | undefined };

/** The effect of a drill on the user's clients has no episode. */
export type Row = ClientResult & { readonly episode?: Episode };

export type ActRecord = {
  readonly results: readonly StatedResult[];
  /** The effect of a drill on the user's clients, or null if no drill caused the failures. */
  readonly drillRows: readonly ClientResult[] | null;
  /** The results that existed after the relaunch or the restore that preceded the act. */
  readonly resultsAfterLaunch: readonly FailureResultView[];
  readonly truths: readonly Truth[];
  /** The client ids that a result may use for the connections of programs whose process was not found. */
  readonly unresolvedIds?: readonly string[];
  readonly readers: readonly ReaderTruth[];
  /** The actions that were carried out. */
  readonly failures: readonly (Failure & { readonly atMs: number })[];
  readonly events: readonly JournalEvent[];
};

export const listRows = ({ results, drillRows }: ActRecord): readonly Row[] =>
  drillRows ?? results.flatMap(({ clients, episode }) => clients.map((row) => ({ ...row, episode })));

export const timesOf = (progress: readonly Progress[], partition: number | null): readonly number[] =>
  progress.filter((each) => partition === null || each.partition === partition).map(({ atMs }) => atMs);
