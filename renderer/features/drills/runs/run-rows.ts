// Builds the rows of the list of runs from the failures, drills and probes of each local cluster, and from the what-ifs.

import type { DrillRunSummary } from '../../../../main/contract/drill-views.ts';
import type { StoredResult } from '../../../../main/contract/episode-views.ts';
import { toFailureRunId, type FailureRunSummary } from '../../../../main/contract/failure-runs.ts';
import type { ProbeSummary } from '../../../../main/contract/probe-views.ts';
import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
import type { SavedWhatIf } from '../../../../main/drills/common/what-if/saved-what-if.ts';
import { summarizeFailureRun } from '../../../../main/results/words/run-outline.ts';
import { describeDrill, isCleanRepetition } from '../../../../main/service-drill/common/headline.ts';
import { judgeDrill } from '../../../../main/service-drill/common/service-verdict.ts';
import { chooseProbeTone } from '../../../state/probe-feed.svelte.ts';
import { findShownRunState, runStateLabels } from '../drill-words.ts';

export type RunRow = FailureRunSummary & {
  /** The id of the workspace that keeps the run. Null for a what-if, which belongs to no cluster. */
  readonly workspace: string | null;
  /** The verdict on a drill's expectations, such as `Failed`. Empty for a failure by hand. */
  readonly status: string;
  readonly hasFailed: boolean;
  readonly where: string;
  /** Set if `runId` is the id of a probe. */
  readonly isProbe?: true;
};

type Cluster = { readonly id: string; readonly name: string };

export const toFailureRow = (run: FailureRunSummary, { id, name }: Cluster): RunRow => ({
  ...run,
  workspace: id,
  status: '',
  hasFailed: false,
  where: name,
});

/** The result of a failure in progress changes more often than the list is loaded. */
export function withLiveResult(row: RunRow, results: readonly StoredResult[]): RunRow {
  const result = results.find(({ startWallMs, isFinal }) => !isFinal && toFailureRunId(startWallMs) === row.runId);
  return result === undefined ? row : { ...row, ...summarizeFailureRun({ ...row, result, consumerFailure: null }) };
}

export function toDrillRow(run: DrillRunSummary, { id, name }: Cluster): RunRow {
  const { runId, title, startedWallMs, headline = run.summary, tone = 'muted', bar = [], place = 'cluster' } = run;
  const state = findShownRunState(run);
  return {
    runId,
    title,
    startedWallMs,
    summary: headline,
    tone,
    bar,
    workspace: id,
    status: run.status ?? runStateLabels[state],
    hasFailed: state === 'failed',
    where: { cluster: name, temporary: 'temporary cluster', simulation: 'simulated' }[place],
  };
}

const verdictLabels = { passed: 'Passed', failed: 'Failed', undecided: 'Undecided' };

/** A drill of the user's services is one row, however many failures it had. */
export function toServiceDrillRow(drill: ServiceDrill, { id, name }: Cluster): RunRow {
  const { tone, title } = describeDrill(drill);
  const verdict = drill.phase === 'over' ? judgeDrill(drill) : null;
  return {
    runId: drill.drillId,
    title: drill.repetition === undefined ? 'Drill of your services' : 'Drill of your services, repeated in part',
    startedWallMs: drill.startedWallMs,
    summary: title,
    tone,
    bar: [],
    workspace: id,
    status: verdict === null ? 'Running' : isCleanRepetition(drill) ? 'None failed' : verdictLabels[verdict],
    hasFailed: verdict === 'failed',
    where: name,
  };
}

export function toProbeRow(probe: ProbeSummary, { id, name }: Cluster): RunRow {
  const { probeId, service, command, startedWallMs, title, outcome } = probe;
  return {
    runId: probeId,
    isProbe: true,
    title: `Probe of ${service ?? command.join(' ')}`,
    startedWallMs,
    summary: `${title}.`,
    tone: chooseProbeTone(probe),
    bar: [],
    workspace: id,
    status: verdictLabels[outcome === 'broken' ? 'failed' : outcome],
    hasFailed: outcome === 'broken',
    where: name,
  };
}

export function toWhatIfRow(whatIf: SavedWhatIf): RunRow {
  const { session, startedWallMs, summary, status, state, tone = 'muted', bar = [] } = whatIf;
  return {
    runId: String(startedWallMs),
    title: session.title,
    startedWallMs,
    // Earlier versions show this prefix, because their list has no column for the place.
    summary: summary.replace(/^Simulated\. /, ''),
    tone,
    bar,
    workspace: null,
    status,
    hasFailed: state === 'failed',
    where: 'simulated',
  };
}
