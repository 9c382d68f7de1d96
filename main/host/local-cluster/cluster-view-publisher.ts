// Publishes changes in a local cluster's state as batched deltas, and adds the results of failures to them.
//
// During an incident exercise the user must diagnose an injected fault, so the fault is filtered out of the published
// state. Code that records a drill (a scripted failure scenario) still receives the unfiltered state.

import { judgeCluster, reportedStates } from '../../contract/cluster-status.ts';
import { isBrokerUp } from '../../contract/broker-status.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import type { ActiveFault, ClusterDelta, ClusterView, JournalEvent } from '../../contract/views.ts';
import type { WorkspaceMetrics } from '../../contract/workspace-views.ts';
import { pollUntil } from '../../cluster/client/poll-until.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { externalBootstrapServers } from '../../cluster/supervisor/topology.ts';
import type { DrillEnvironment } from '../../drills/running/drill-environment.ts';
import { IncidentFilter } from '../../drills/on-call/incident-filter.ts';
import { assertDefined } from '../../core/assert.ts';
import type { BuiltResult } from '../../results/episodes/build-result.ts';
import { isRelevantToEpisodes } from '../../results/episodes/episode-input.ts';
import { FailureResultTracker } from '../../results/episodes/result-tracker.ts';
import { FailureRecorder, type FailureRecorderOptions } from '../../results/recording/failure-recorder.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { isExperimentTopic } from '../../contract/ownership.ts';
import { CountedRecordKeeper } from '../failure-runs/counted-record-keeper.ts';
import type { DiscardedFolder } from '../failure-runs/discarded-folder.ts';
import { ResultStore } from '../failure-runs/result-store.ts';
import { detectSuspensions, type SuspensionDetector } from './suspension-detector.ts';

const deltaIntervalMs = 100;
/** Each delta makes the page lay out and paint the stage, so offsets and rates alone are published less often. */
const steadyIntervalMs = 500;
/** Without subscribers, a delta only refreshes the state with which the result of the next failure is compared. */
const unwatchedIntervalMs = 2000;
/** How long the result of an experiment waits for the leaders of the user's partitions. */
const takeoverTimeoutMs = 5000;

export class ClusterViewPublisher {
  /** A cluster that serves only a simulated drill needs no live results, which take about 5 % of its time. */
  tracksResults = true;
  /** Receives the results with their evidence whenever one has changed. */
  onResults: ((results: readonly BuiltResult[]) => void) | null = null;
  readonly #clock: Clock;
  readonly #supervisor: Supervisor;
  readonly #pushes: PushDispatcher;
  readonly #incidentFilter: IncidentFilter;
  readonly #recorders = new Set<(delta: ClusterDelta) => void>();
  readonly #results: FailureResultTracker;
  readonly #store: ResultStore;
  #failureRecorder: FailureRecorder | null = null;
  #keeper: CountedRecordKeeper | null = null;
  #timer: Timer | null = null;
  /** The time for which the timer is set. */
  #dueMs = Infinity;
  #suspensions: SuspensionDetector | null = null;
  #publishedMs = -Infinity;
  /** The newest event that `scheduleDelta` has checked. */
  #checkedEvent: JournalEvent | undefined;
  #isClosed = false;

  constructor(clock: Clock, supervisor: Supervisor, pushes: PushDispatcher, directory: ClusterDirectory) {
    this.#clock = clock;
    this.#supervisor = supervisor;
    this.#pushes = pushes;
    this.#incidentFilter = new IncidentFilter(() => supervisor.brokers());
    this.#results = new FailureResultTracker(
      supervisor.view.view(),
      supervisor.view.clients.fetches,
      supervisor.view.producers,
    );
    this.#store = new ResultStore(directory);
  }

  view(): ClusterView {
    const view = this.#incidentFilter.filterView(this.#supervisor.view.view());
    return { ...view, ...this.allResults };
  }

  get allResults(): Pick<ClusterView, 'results' | 'earlierResults'> {
    return { results: this.#store.omitDeleted(this.#results.results), earlierResults: this.#store.earlier };
  }

  /** Deletes the result of a run and its copy of lost records. */
  deleteResult(runId: string): void {
    this.#store.delete(runId);
    this.#keeper?.forget(runId);
    // No delta changes the earlier results, so the gap makes each page fetch a snapshot.
    this.#supervisor.view.skipSequenceNumber();
    this.scheduleDelta();
  }

  /** Passes every later delta to a new recorder. The recorder never causes a delta while the cluster is healthy. */
  startRecording(
    options: Pick<FailureRecorderOptions, 'findRepeatedRun' | 'onFinished' | 'onProgress'>,
  ): FailureRecorder {
    const listRecentEvents = () => this.#supervisor.view.recentEvents;
    // The results are saved with the unfinished runs, so that both survive a kill of Highwater.
    const onProgress: typeof options.onProgress = (runs) => {
      if (!this.#isClosed) this.#store.save();
      options.onProgress(runs);
    };
    this.#failureRecorder = new FailureRecorder({ ...options, onProgress, tracker: this.#results, listRecentEvents });
    return this.#failureRecorder;
  }

  /** Saves the places of the records that later results count. */
  keepCountedRecords(folder: DiscardedFolder, listRunIds: () => readonly string[]): CountedRecordKeeper {
    return (this.#keeper = new CountedRecordKeeper(folder, this.#results, listRunIds));
  }

  get evidence(): FailureResultTracker['evidence'] {
    return this.#results.evidence;
  }

  /** Returns the current view and the number of the last delta that it includes. */
  snapshot(): { readonly number: number; readonly view: ClusterView } {
    this.#publishDelta();
    return { number: this.#supervisor.view.number, view: this.view() };
  }

  /** Returns the totals shown in the list of clusters. */
  figures(): WorkspaceMetrics {
    const { view, topology } = this.#supervisor;
    const externalBootstrap = externalBootstrapServers(topology);
    const reading = view.reading();
    const brokers = reading.brokers.map((broker) => this.#incidentFilter.filterBroker(broker));
    const sum = (name: 'bytesInPerSecond' | 'residentBytes') =>
      brokers.reduce((total, broker) => total + (broker[name] ?? 0), 0);
    const state = this.#incidentFilter.filterState(view.facts.state);
    const controllers = (reading.facts.controllers ?? []).map((node) => this.#incidentFilter.filterBroker(node));
    const facts = { ...reading.facts, state, controllers, faults: this.faults() };
    const { status, reasons } = judgeCluster({ ...reading, facts, brokers });
    return {
      clusterId: view.facts.clusterId,
      bootstrap: view.facts.bootstrap,
      ...(externalBootstrap === null ? {} : { externalBootstrap }),
      status,
      reasons,
      state: reportedStates[status],
      brokersUp: brokers.filter(isBrokerUp).length,
      brokerCount: brokers.length,
      ...view.userTopicMetrics(),
      bytesInPerSecond: sum('bytesInPerSecond'),
      residentBytes: sum('residentBytes'),
    };
  }

  /**
   * Returns the active faults, except those that are hidden because the user must diagnose them in an incident
   * exercise.
   */
  faults(): readonly ActiveFault[] {
    return this.#incidentFilter.filterFaults(this.#supervisor.listFaults());
  }

  /**
   * Clears only the faults that the user can see. In an incident exercise, the fault that the user must diagnose is
   * hidden, so it stays active.
   */
  async clearVisibleFaults(): Promise<{ readonly cleared: number }> {
    const known = this.faults().map(({ id }) => id);
    await this.#supervisor.replaceFaults(known, []);
    return { cleared: known.length };
  }

  /**
   * Returns what a drill (a scripted failure scenario) needs: the unfiltered cluster view, and the means to hide
   * injected faults while the user diagnoses them.
   */
  forDrill(): Pick<
    DrillEnvironment,
    'view' | 'ownership' | 'follow' | 'incidentFilter' | 'observeUserImpact' | 'isFaultUnmatched'
  > {
    const { view } = this.#supervisor;
    return {
      view: () => view.view(),
      ownership: view.ownership,
      isFaultUnmatched: (faultId) => this.#supervisor.isFaultUnmatched(faultId),
      follow: (receive) => {
        // Publish the pending delta first, so that the new subscriber does not receive changes that its snapshot
        // already includes.
        this.#publishDelta();
        this.#recorders.add(receive);
        return { snapshot: view.view(), end: () => this.#recorders.delete(receive) };
      },
      observeUserImpact: () => {
        this.#publishDelta();
        const finish = this.#results.observeUserImpact(this.#clock.monotonicMs());
        return async () => {
          await this.#waitForUserLeaders();
          this.#publishDelta();
          return finish();
        };
      },
      incidentFilter: {
        over: (control) => this.#incidentFilter.over(control),
        // Stops hiding injected faults from the user. Skips a delta sequence number on purpose, which makes the UI
        // fetch a full snapshot that includes the faults.
        lift: () => {
          const wasFiltering = this.#incidentFilter.lift();
          if (wasFiltering) view.skipSequenceNumber();
          return wasFiltering;
        },
      },
    };
  }

  /**
   * An experiment often ends with a restart or a preferred election. The losses of the user's topics are unknown until
   * their new leaders have reported the logs with which they took over.
   */
  #waitForUserLeaders(): Promise<void> {
    const { ledger } = this.#supervisor.view.producers;
    const isOfExperiment = (topic: string) => isExperimentTopic(this.#supervisor.view.facts, topic);
    const haveReported = () => Promise.resolve(ledger.listTopicsAwaitingLeader().every(isOfExperiment));
    return pollUntil(this.#clock, haveReported, takeoverTimeoutMs);
  }

  /** Call this when the cluster's state changes. It schedules a delta with all pending changes, if one is needed. */
  scheduleDelta(): void {
    if (this.#isClosed) return;
    if (this.#supervisor.view.facts.state === 'ready')
      this.#suspensions ??= detectSuspensions(this.#clock, (durationMs) =>
        this.#supervisor.record({ kind: 'cluster.suspended', durationMs }),
      );
    this.#suspensions?.noteActivity();
    const dueMs = this.#nextDeltaMs();
    // While the system delays timers, the brokers' reports must drive the deltas, from which results are measured.
    const isOverdue = this.#clock.monotonicMs() > this.#dueMs + deltaIntervalMs;
    if (dueMs >= this.#dueMs && !isOverdue) return;
    const publish = (): void => {
      this.#timer = null;
      this.#dueMs = Infinity;
      this.#publishDelta();
    };
    this.#timer?.cancel();
    this.#dueMs = isOverdue ? this.#clock.monotonicMs() : dueMs;
    this.#timer = isOverdue ? this.#clock.soon(publish) : this.#clock.at(dueMs, publish);
  }

  /** A failure gets no result if it shares a delta with the start, because there is no earlier state to compare. */
  finishStart(): void {
    this.#publishDelta();
  }

  /** Call this regularly. While no broker runs, no report advances the view's time, so a page's clock would stop. */
  keepTimeDuringOutage(): void {
    const { view } = this.#supervisor;
    if (!this.#results.isTracking || !this.#pushes.hasReceivers('cluster.delta')) return;
    if (view.brokerViews().some(({ process }) => process === 'running')) return;
    view.advanceClock(this.#clock.monotonicMs(), this.#clock.wallMs());
    this.scheduleDelta();
  }

  /** Returns when the pending changes must be published, or Infinity if they can wait for the next change. */
  #nextDeltaMs(): number {
    const nowMs = this.#clock.monotonicMs();
    const soonMs = nowMs + deltaIntervalMs;
    const events = this.#supervisor.view.recentEvents;
    const added = events.slice(events.findLastIndex((event) => event === this.#checkedEvent) + 1);
    this.#checkedEvent = events.at(-1);
    if (this.#recorders.size > 0 || this.#results.isTracking || added.some(isRelevantToEpisodes)) return soonMs;
    if (this.#failureRecorder?.isRecordingConsumer === true) return soonMs;
    if (this.#pushes.hasReceivers('cluster.delta')) {
      return added.length > 0 ? soonMs : Math.max(soonMs, this.#publishedMs + steadyIntervalMs);
    }
    return nowMs >= this.#publishedMs + unwatchedIntervalMs ? soonMs : Infinity;
  }

  close(): void {
    if (!this.#isClosed) this.#store.save();
    this.#isClosed = true;
    this.#suspensions?.cancel();
    this.#timer?.cancel();
    this.#timer = null;
  }

  #publishDelta(): void {
    const delta = this.#supervisor.view.takeDelta();
    this.#publishedMs = this.#clock.monotonicMs();
    if (delta === null) return;
    for (const record of this.#recorders) record(delta);
    if (!this.tracksResults) return;
    const startMs = this.#clock.monotonicMs();
    const tracked = this.#results.track(this.#incidentFilter.filterDelta(delta));
    this.#results.noteCost(startMs, this.#clock.monotonicMs());
    // While the cluster stops, its brokers' shutdowns would be added to a result that is not final yet.
    const isRunning = !this.#isClosed && !['stopping', 'stopped'].includes(this.#supervisor.view.facts.state);
    if (tracked.cluster?.results !== undefined && isRunning) {
      this.#store.update(tracked.cluster.results);
      this.onResults?.(
        tracked.cluster.results.map((result) => ({
          result,
          evidence: assertDefined(this.evidence.get(result), 'the evidence of a result'),
        })),
      );
    }
    // The result is stored first, so that a nearly full disk costs the recording instead.
    if (isRunning) this.#failureRecorder?.observe(tracked.events);
    if (isRunning) this.#keeper?.observe(tracked);
    const results = tracked.cluster?.results && this.#store.omitDeleted(tracked.cluster.results);
    this.#pushes.push('cluster.delta', results ? { ...tracked, cluster: { ...tracked.cluster, results } } : tracked);
  }
}
