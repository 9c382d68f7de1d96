// Follows the deltas of a local cluster, and keeps the results of the failures that the user caused, and of any other
// episode that may have lost acknowledged records. No clock is read.
//
// The tracker has its own journal, which starts just before the oldest unfinished episode. A result is computed from it
// until the cluster and its clients have recovered. It is then stored, and is never computed again.

import { isBrokerUp } from '../../contract/broker-status.ts';
import type { Episode, FailureResultView, UserImpact } from '../../contract/episode-views.ts';
import type { ProducerAccount } from '../../contract/producer-views.ts';
import { resultsMax } from '../../contract/stored-results.ts';
import { type ClusterDelta, type ClusterView, type JournalEvent } from '../../contract/views.ts';
import { assert } from '../../core/assert.ts';
import type { GroupFetchSource } from '../../core/clients/deliveries.ts';
import { partitionName } from '../../core/ids.ts';
import { none, unknown } from '../../core/interval.ts';
import { aftermathMs, backoffMsMax, resumeMsMax } from '../../core/clients/pauses.ts';
import { buildFailureResult, awaitsRetry } from './build-result.ts';
import type { EpisodeEvidence } from './episode-evidence.ts';
import { isRelevantToEpisodes } from './episode-input.ts';
import { advanceState, EpisodeJournal, nodesOf, type ClusterState } from './episode-journal.ts';
import { GroupReads } from './group-reads.ts';
import { listBlockedWriters } from './open-blocks.ts';
import { ServiceExits } from './service-exits.ts';
import { Suspensions } from './suspensions.ts';
import { findEpisodeScope, type ResultSources } from './episode-scope.ts';
import { UserImpactObserver } from './user-impact.ts';

const drillStepsMax = 500;
/** A large cluster is analyzed less often: each millisecond between two analyses pays for this many observations. */
const observationsPerMs = 10;
/** A slow link gives every write a gap. A result with many gaps is rebuilt less often, so that reports are still read. */
const rebuildDelay = { perGapMs: 1, maxMs: 3000 };
/**
 * With many busy clients, one rebuild takes seconds. The next one waits several times as long, because reports would
 * otherwise queue up until the view is too old to judge a service by.
 */
const costlyUpdate = { minMs: 200, restFactor: 5, restMsMax: 10_000 };
const failureKinds = /^(fault\.added|process\.(killed|powerLost|wiped|exited|paused|stopping)|log\.directoryFailed)/;
/** These events start the tracking even without a failure, because records can be lost with them. */
const lossKinds = /^(broker\.fenced|partition\.leaderElected|replica\.(truncated|discarded))/;

/** Without the brokers' reports, nothing is known about the producers. */
const emptyAccount: ProducerAccount = {
  findCosts: () => ({ instances: [], gaps: [], rejections: [], isComplete: true }),
  ledger: { findHarm: () => ({ clients: [], lost: unknown, duplicated: none, limits: [] }), release: () => undefined },
};

const noFetches: GroupFetchSource = {
  reads: { listLatest: () => [], take: () => [], stopCollecting: () => undefined },
  lacksProcess: () => true,
};

export class FailureResultTracker {
  /** The evidence behind each result, from which its claims can be made again. */
  readonly evidence = new WeakMap<FailureResultView, EpisodeEvidence>();
  #state: ClusterState;
  readonly #journal = new EpisodeJournal();
  readonly #exits = new ServiceExits();
  readonly #reads: GroupReads;
  readonly #suspensions = new Suspensions();
  readonly #account: ProducerAccount;
  /** The brokers that were shut down by their removal, after their replicas had moved away. */
  readonly #retiredIds = new Set<number>();
  /** Only one experiment at a time can run on a cluster. */
  #experiment: UserImpactObserver | null = null;
  #drillSteps: JournalEvent[] = [];
  /** The episodes whose results are not final yet. */
  #episodes: readonly Episode[] = [];
  #isOutdated = false;
  #analyzedMs = -Infinity;
  #rebuildDueMs = -Infinity;
  #restUntilMs = -Infinity;
  #finishedUntilMs = -Infinity;
  /** The time of the latest event or sample that showed a problem or a change of the cluster. */
  #unsettledMs = -Infinity;
  #finished: readonly FailureResultView[] = [];
  #unfinished: readonly FailureResultView[] = [];

  constructor(view: ClusterView, fetches = noFetches, account = emptyAccount) {
    const { brokers, topics, partitions, groups, events: _events, ...facts } = view;
    this.#state = advanceState({ facts, brokers, topics, groups, partitions: new Map() }, { number: 0, partitions });
    this.#exits.observe(view.services ?? [], view.monotonicMs);
    this.#reads = new GroupReads(fetches);
    this.#account = account;
  }

  /** The recent results, oldest first. */
  get results(): readonly FailureResultView[] {
    return [...this.#finished, ...this.#unfinished];
  }

  /** The cluster after the latest delta. */
  get state(): ClusterState {
    return this.#state;
  }

  /** The monotonic time of the oldest failure that may still get a result, or null if there is none. */
  get trackedFromMs(): number | null {
    return this.#journal.baselines[0]?.failureMs ?? null;
  }

  get isTracking(): boolean {
    return this.#journal.baselines.length > 0;
  }

  /** Observes the user's topics and clients during an experiment. The returned function ends the observation. */
  observeUserImpact(fromMs: number): () => UserImpact | null {
    const experiment = new UserImpactObserver(this.#state, fromMs);
    this.#experiment = experiment;
    return () => {
      if (this.isTracking && this.#isOutdated) this.#analyze();
      for (const episode of this.#episodes) this.#addToExperiment(episode);
      this.#experiment = null;
      return experiment.finish(this.#state, this.#account, this.#nowMs);
    };
  }

  #addToExperiment(episode: Episode): void {
    this.#experiment?.addResult(
      buildFailureResult(episode, this.#sourcesOf(episode), true, { isRequested: true })?.result ?? null,
    );
  }

  /** Takes the next delta, and returns it with the results if they have changed. */
  track(delta: ClusterDelta): ClusterDelta {
    const [finished, unfinished] = [this.#finished, this.#unfinished];
    const [before, after] = [this.#state, advanceState(this.#state, delta)];
    const events = (delta.events ?? []).filter(
      (each) => isRelevantToEpisodes(each) && !this.#isRetirement(each, after),
    );
    const steps = events.filter(({ entry }) => entry.kind === 'drill.step');
    if (steps.length > 0) this.#drillSteps = [...this.#drillSteps, ...steps].slice(-drillStepsMax);
    // The model forgets a deleted topic, which must not alter an episode that has already ended.
    if (delta.removedTopics?.length || events.some(({ entry }) => entry.kind === 'topic.deleted')) {
      if (this.isTracking && this.#isOutdated) this.#analyze();
      this.#finishWhile(({ endMs }) => endMs !== null);
    }
    const failure =
      events.find(({ entry }) => failureKinds.test(entry.kind)) ??
      (this.isTracking ? undefined : events.find(({ entry }) => lossKinds.test(entry.kind)));
    if (failure !== undefined && before.facts.state !== 'starting' && before.facts.state !== 'stopping')
      this.#journal.addBaseline(failure.monotonicMs, before);
    this.#state = after;
    if (delta.cluster?.services) this.#exits.observe(delta.cluster.services, after.facts.monotonicMs);
    if (this.isTracking) {
      if (this.#journal.add(delta, events, before)) this.#isOutdated = true;
      this.#suspensions.observe(this.#nowMs, events);
      if (events.length > 0) this.#unsettledMs = this.#nowMs;
      this.#update(events.some(({ source }) => source === 'supervisor'));
    }
    this.#experiment?.observe(after, delta.events ?? []);
    const neededFromMs = Math.min(
      this.#journal.baselines[0]?.failureMs ?? Infinity,
      this.#experiment?.fromMs ?? Infinity,
    );
    this.#account.ledger.release(this.#nowMs, neededFromMs);
    if (finished === this.#finished && unfinished === this.#unfinished) return delta;
    return { ...delta, cluster: { ...delta.cluster, results: this.results } };
  }

  /** Takes the times around a call of `track`, which the caller measures because no clock is read here. */
  noteCost(startMs: number, endMs: number): void {
    const { minMs, restFactor, restMsMax } = costlyUpdate;
    if (endMs - startMs >= minMs) this.#restUntilMs = endMs + Math.min(restMsMax, restFactor * (endMs - startMs));
  }

  /** Whether an event is part of the shutdown of an emptied broker, which ends its removal and is no failure. */
  #isRetirement({ entry }: JournalEvent, { facts: { fleet }, partitions }: ClusterState): boolean {
    if (entry.kind === 'process.started') this.#retiredIds.delete(entry.brokerId);
    if (entry.kind !== 'process.stopping' && entry.kind !== 'process.exited' && entry.kind !== 'broker.fenced')
      return false;
    if (entry.kind === 'process.stopping' && fleet?.isLeaving === true && fleet.brokerId === entry.brokerId) {
      const replicas = [...partitions.values()].flat().flatMap((each) => each.replicas);
      if (replicas.every(({ brokerId }) => brokerId !== entry.brokerId)) this.#retiredIds.add(entry.brokerId);
    }
    return this.#retiredIds.has(entry.brokerId);
  }

  get #nowMs(): number {
    return Math.max(this.#state.facts.monotonicMs, this.#journal.events.at(-1)?.monotonicMs ?? 0);
  }

  #update(isUrgent: boolean): void {
    const nowMs = this.#nowMs;
    const { facts, groups } = this.#state;
    const partitions = [...this.#state.partitions.values()].flat();
    const waitMs = (this.#journal.events.length + partitions.length) / observationsPerMs - 100;
    if (this.#isOutdated && (isUrgent || nowMs >= this.#analyzedMs + waitMs)) this.#analyze();
    const sample = {
      nowMs,
      groups,
      ownership: facts,
      isDemoRunning: facts.workload.running,
      partitions: new Map(partitions.map((each) => [partitionName(each.topic, each.partition), each])),
      services: facts.services ?? [],
      offline: new Set(
        this.#episodes.at(-1)?.outages.flatMap(({ partition, toMs }) => (toMs === null ? partition : [])),
      ),
    };
    this.#reads.observe({ ...sample, unreliableIds: listUnreliableBrokers(this.#state) }, this.trackedFromMs ?? nowMs);
    const isHealthy =
      facts.faults.length === 0 &&
      facts.quorum.leaderId !== null &&
      nodesOf(this.#state).every(isBrokerUp) &&
      partitions.every(
        ({ leader, inSyncReplicas, replicas }) => leader >= 0 && inSyncReplicas.length >= replicas.length,
      );
    if (!isHealthy) this.#unsettledMs = nowMs;
    // If the journal lacks the end of an episode, the present state still proves that it is over.
    if (nowMs > this.#unsettledMs + aftermathMs && this.#episodes.at(-1)?.endMs === null) {
      this.#episodes = this.#episodes.map((each) => (each.endMs === null ? close(each, this.#unsettledMs) : each));
    }
    if (!this.#isOutdated) this.#finishWhile((episode) => this.#isSettled(episode));
    const isDue = nowMs >= Math.max(this.#rebuildDueMs, this.#restUntilMs);
    if (isUrgent || isDue || this.#episodes.length === 0) this.#rebuildUnfinished();
    const isQuiet = nowMs > (this.#journal.baselines.at(-1)?.failureMs ?? -Infinity) + aftermathMs;
    if (this.#episodes.length === 0 && !this.#isOutdated && isQuiet) this.#startAt(undefined);
  }

  #rebuildUnfinished(): void {
    const built = this.#episodes.flatMap((each) => buildFailureResult(each, this.#sourcesOf(each), false) ?? []);
    const gapCount = built.flatMap(({ evidence }) => evidence.writers).reduce((sum, { gaps }) => sum + gaps.length, 0);
    this.#rebuildDueMs = this.#nowMs + Math.min(rebuildDelay.maxMs, gapCount * rebuildDelay.perGapMs - 100);
    for (const { result, evidence } of built) this.evidence.set(result, evidence);
    const unfinished = built.map(({ result }) => result);
    const isSame = ({ episode, ...texts }: FailureResultView, index: number): boolean => {
      const { episode: known, ...knownTexts } = this.#unfinished[index] ?? {};
      return episode === known && JSON.stringify(texts) === JSON.stringify(knownTexts);
    };
    if (unfinished.length !== this.#unfinished.length || !unfinished.every(isSame)) this.#unfinished = unfinished;
  }

  #analyze(): void {
    this.#analyzedMs = this.#nowMs;
    this.#isOutdated = false;
    const episodes = this.#journal.findEpisodes(this.#state, this.#nowMs);
    this.#episodes = episodes.filter(({ endMs }) => (endMs ?? Infinity) > this.#finishedUntilMs);
  }

  /** Whether the late effects of an episode have arrived, and its clients have recovered or met the next failure. */
  #isSettled(episode: Episode): boolean {
    const { endMs } = episode;
    if (endMs === null || this.#nowMs <= endMs + aftermathMs) return false;
    if (this.#account.isBehind?.(this.#nowMs, endMs + aftermathMs) === true) return false;
    const hasNextFailure = this.#journal.baselines.some(({ failureMs }) => failureMs > endMs);
    if (hasNextFailure || this.#nowMs > endMs + resumeMsMax) return true;
    const sources = this.#sourcesOf(episode);
    const { facts } = this.#state;
    const exits = this.#exits.find(episode.startMs, Infinity, facts.services);
    if (exits.some(({ isGone, lastMs }) => isGone || this.#nowMs <= lastMs + aftermathMs)) return false;
    const groups = findEpisodeScope(episode, sources)?.before.groups ?? [];
    const isReadAwaited = groups.some(
      ({ groupId, members }) => members.length > 0 && this.#reads.isWaitingSince(groupId, endMs + aftermathMs),
    );
    const isBackingOff = this.#nowMs <= endMs + backoffMsMax && awaitsRetry(episode, sources);
    return !isReadAwaited && !isBackingOff && listBlockedWriters(episode, facts).length === 0;
  }

  /** Stores the results of the oldest episodes, and drops the observations that only they needed. */
  #finishWhile(isFinished: (episode: Episode) => boolean): void {
    for (let [episode] = this.#episodes; episode !== undefined && isFinished(episode); [episode] = this.#episodes) {
      const { endMs } = episode;
      assert(endMs !== null && endMs >= episode.startMs, 'only an episode that has ended can have a final result');
      this.#addToExperiment(episode);
      const result = this.#buildFinal(episode);
      if (result !== null) this.#finished = [...this.#finished, result].slice(-resultsMax);
      this.#unfinished = this.#unfinished.filter((each) => each.episode.startMs !== episode.startMs);
      [this.#episodes, this.#finishedUntilMs] = [this.#episodes.slice(1), endMs];
      const next = this.#journal.baselines.find(({ failureMs }) => failureMs > endMs + 1);
      // An episode without a failure has no baseline of its own, and needs the earlier one.
      const isNeeded = this.#episodes.some(({ startMs }) => startMs + 1 < (next?.failureMs ?? Infinity));
      if (!isNeeded && (next?.facts.monotonicMs ?? Infinity) >= endMs) this.#startAt(next);
    }
  }

  #startAt(baseline: EpisodeJournal['baselines'][number] | undefined): void {
    const fromMs = this.#journal.startAt(baseline);
    this.#reads.startAt(fromMs);
    this.#episodes = this.#episodes.filter(({ endMs }) => (endMs ?? Infinity) >= fromMs);
  }

  #buildFinal(episode: Episode): FailureResultView | null {
    const built = buildFailureResult(episode, this.#sourcesOf(episode), true);
    if (built !== null) this.evidence.set(built.result, built.evidence);
    return built?.result ?? null;
  }

  #sourcesOf(episode: Episode): ResultSources {
    return {
      journal: this.#journal,
      account: this.#account,
      exits: this.#exits,
      reads: this.#reads,
      suspensions: this.#suspensions,
      drillSteps: this.#drillSteps,
      state: this.#state,
      nowMs: this.#nowMs,
      nextEpisodeMs: this.#episodes.find(({ startMs }) => startMs > episode.startMs)?.startMs ?? Infinity,
    };
  }
}

/** Lists the brokers whose responses may not reach their clients. */
function listUnreliableBrokers({ facts, brokers }: ClusterState): number[] {
  const faulty = facts.faults.flatMap(({ fault }) =>
    'peer' in fault && (fault.peer === 'clients' || fault.peer === 'everyone') && fault.kind !== 'delay'
      ? fault.brokerId
      : [],
  );
  return [...faulty, ...brokers.flatMap(({ id, process }) => (process === 'paused' ? id : []))];
}

/** Ends an episode whose end was not observed. The durations that depend on that end become unknown. */
function close(episode: Episode, atMs: number): Episode {
  const endMs = Math.max(episode.startMs, Math.ceil(atMs));
  return {
    ...episode,
    endMs,
    outages: episode.outages.map((outage) => ({ ...outage, toMs: outage.toMs ?? endMs })),
    offlineMs: episode.outages.some(({ toMs }) => toMs === null) ? null : episode.offlineMs,
    quorumLosses: episode.quorumLosses?.at(-1)?.toMs === null ? null : episode.quorumLosses,
  };
}
