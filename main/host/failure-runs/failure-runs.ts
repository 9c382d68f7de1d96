// Serves the runs of a local cluster's failures: those in progress, the saved ones, and the results without a recording.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { FailureResultView, StoredResult } from '../../contract/episode-views.ts';
import {
  isFailureRunId,
  toFailureRunId,
  type FailureRun,
  type FailureRunSummary,
  type RepetitionLink,
} from '../../contract/failure-runs.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { exportFailureRun, type ReportSource } from '../../drills/report/export-run.ts';
import type { FailureRecorder } from '../../results/recording/failure-recorder.ts';
import { summarizeFailureRun } from '../../results/words/run-outline.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { ServiceDrillArchive } from '../../service-drill/service-drill-archive.ts';
import type { ClusterViewPublisher } from '../local-cluster/cluster-view-publisher.ts';
import { FailureRunStore, fitToFile, unknownFailure } from './failure-run-store.ts';
import { interrupt } from '../../results/episodes/interrupted-result.ts';
import { listResults } from '../../contract/stored-results.ts';

type Sources = {
  readonly store: FailureRunStore;
  readonly listResults: () => readonly StoredResult[];
  /** Deletes a run's result and its copy of lost records. */
  readonly deleteResult?: (runId: string) => void;
  /** Absent while the cluster is stopped. */
  readonly recorder?: FailureRecorder;
  /** Returns the results of this launch with their episodes. */
  readonly listLiveResults?: () => readonly FailureResultView[];
};

export class FailureRuns {
  readonly serviceDrills: ServiceDrillArchive;
  readonly #sources: Sources;
  #isClosed = false;

  constructor(sources: Sources) {
    this.#sources = sources;
    this.serviceDrills = new ServiceDrillArchive(sources.store.drills, this);
  }

  /** `reportDrill` handles the reports of all other runs. */
  handlers(reportDrill: EndpointHandlers['drill.report'], source: ReportSource) {
    return {
      ...this.serviceDrills.handlers(),
      'failure.get': ({ runId }) => this.read(runId),
      'failure.delete': ({ runId }) => this.delete(runId),
      'drill.report': ({ runId, form }) => {
        if (!isFailureRunId(runId)) return reportDrill({ runId, form });
        if (form !== 'junit') return this.#export(runId, form, source);
        throw new ClusterError('BAD_OPTION', 'a failure has no expectations to report as JUnit', 'choose HTML or JSON');
      },
    } satisfies Partial<EndpointHandlers>;
  }

  /** The report of a repeated failure compares it with the earlier run, unless that has been deleted. */
  #export(runId: string, form: 'html' | 'json', source: ReportSource) {
    const run = this.read(runId);
    const earlier = run.repeats === undefined ? null : this.#sources.store.read(run.repeats.runId);
    return exportFailureRun(run, earlier, form, source);
  }

  /** Newest first, including the runs that belong to a drill of the user's services. */
  list() {
    const { store, listResults: listStored } = this.#sources;
    const runs = [...listStored().map(toUnrecordedRun), ...store.list(), ...this.#listUnfinished(false)];
    const byId = new Map(runs.map((run) => [run.runId, run]));
    const unreadable = store.listUnreadable().filter(({ runId }) => !byId.has(runId));
    const rows = unreadable.map(({ runId, wallMs, path }): FailureRunSummary => {
      const summary = `${path} is damaged or cannot be read.`;
      return { runId, title: 'An unreadable failure', startedWallMs: wallMs, summary, tone: 'muted', bar: [] };
    });
    // The user did not cause these restarts, so they are news only if they may have cost records.
    const isNews = ({ isPartOfGrowth, result }: Pick<FailureRun, 'isPartOfGrowth' | 'result'>): boolean =>
      isPartOfGrowth !== true || result?.hasLoss === true || result?.mayHaveLoss === true;
    const summaries = [...byId.values()].filter(isNews).map((run): FailureRunSummary => ({
      ...summarizeFailureRun(run),
      ...(run.repeats && { repeatedRunId: run.repeats.runId }),
    }));
    return [...summaries, ...rows].sort((one, other) => other.startedWallMs - one.startedWallMs);
  }

  /** Returns the runs that need their copy of lost records. A result of an earlier launch whose file is gone does not. */
  listIdsWithRecords(): string[] {
    const { store, listLiveResults } = this.#sources;
    const live = (listLiveResults?.() ?? []).map(({ startWallMs }) => toFailureRunId(startWallMs));
    return [...[...store.list(), ...store.listUnreadable()].map(({ runId }) => runId), ...live];
  }

  delete(runId: string): null {
    if (!this.list().some((each) => each.runId === runId)) throw unknownFailure(runId);
    if (this.#listUnfinished(false).some((each) => each.runId === runId))
      throw new ClusterError(
        'BUSY',
        'this failure is still in progress',
        'delete its run after the cluster has recovered',
      );
    this.#sources.store.delete(runId);
    this.#sources.deleteResult?.(runId);
    return null;
  }

  read(runId: string): FailureRun {
    const { store, listResults: listStored } = this.#sources;
    const isWanted = (run: FailureRun): boolean => run.runId === runId;
    const run =
      store.read(runId) ??
      this.#listUnfinished(true).filter(isWanted).map(fitToFile)[0] ??
      listStored().map(toUnrecordedRun).find(isWanted);
    if (run !== undefined) return run;
    const listed = this.list().find((each) => each.runId === runId);
    if (listed === undefined) throw unknownFailure(runId);
    throw new ClusterError('UNREADABLE_FILE', listed.summary.slice(0, -1), 'delete the run in the list of runs');
  }

  /** Saves the failures that are in progress, which no later launch can complete. */
  close(): void {
    const { store, listLiveResults } = this.#sources;
    for (const run of this.#listUnfinished(true)) store.save(toInterruptedRun(run, listLiveResults?.() ?? []));
    if (!this.#isClosed) store.saveUnfinished([]);
    this.#isClosed = true;
  }

  #listUnfinished(withRecordings: boolean): FailureRun[] {
    return this.#isClosed ? [] : (this.#sources.recorder?.listUnfinished({ withRecordings }) ?? []);
  }
}

export const openFailureRunStore = (disk: Disk, directory: Pick<ClusterDirectory, 'file'>): FailureRunStore =>
  new FailureRunStore(disk, directory.file('failures'));

/** Starts to record the failures of a running cluster. */
export function recordFailures(
  publisher: ClusterViewPublisher,
  store: FailureRunStore,
  findRepeatedRun: () => RepetitionLink | null,
): FailureRuns {
  store.adoptUnfinished();
  const listLiveResults = () => publisher.allResults.results ?? [];
  const recorder = publisher.startRecording({
    findRepeatedRun,
    onFinished: (run) => store.save(run),
    onProgress: (runs) => store.saveUnfinished(runs.map((run) => toInterruptedRun(run, listLiveResults()))),
  });
  return new FailureRuns({
    store,
    recorder,
    listLiveResults,
    listResults: () => listResults(publisher.allResults),
    deleteResult: (runId) => publisher.deleteResult(runId),
  });
}

function toInterruptedRun(run: FailureRun, results: readonly FailureResultView[]): FailureRun {
  const episode = results.find(({ startWallMs }) => startWallMs === run.result?.startWallMs)?.episode;
  return run.result && episode ? { ...run, result: interrupt(run.result, episode) } : run;
}

/** Earlier versions stored only the result, and a full disk leaves no more. Its first sentence names the failure. */
function toUnrecordedRun(result: StoredResult): FailureRun {
  const { startWallMs } = result;
  const runId = toFailureRunId(startWallMs);
  const title = result.sentences[0]?.replace(/\.$/, '') ?? 'A failure';
  return { runId, title, startedWallMs: startWallMs, result, consumerFailure: null, recording: null };
}
