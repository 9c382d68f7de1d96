// Records the failures of a local cluster, so that they can be replayed like the runs of drills. It sees only the
// cluster's view and its journal, which have no record contents and no secrets.

import { isRebalancing } from '../../contract/group-status.ts';
import type { FailureResultView } from '../../contract/episode-views.ts';
import { retainEvents } from '../../contract/event-retention.ts';
import { toFailureRunId, type FailureRun, type RepetitionLink } from '../../contract/failure-runs.ts';
import type { JournalEvent } from '../../contract/views.ts';
import { capitalize } from '../../core/text/format.ts';
import { createNodeNamer } from '../../core/nodes.ts';
import type { ClusterState } from '../episodes/episode-journal.ts';
import { joinCauses, listCauses } from '../episodes/failure-causes.ts';
import type { FailureResultTracker } from '../episodes/result-tracker.ts';
import { buildRecording } from './build-recording.ts';
import {
  describeExpiry,
  isAfterEpisode,
  isUserExpiry,
  reduceToExpiry,
  toConsumerAccount,
  type ConsumerFailure,
} from './consumer-failure.ts';
import { FrameBuffer } from './frame-buffer.ts';

export type FailureRecorderOptions = {
  readonly tracker: Pick<FailureResultTracker, 'state' | 'results' | 'trackedFromMs'>;
  /** The cluster's retained events, which show which partitions a failed consumer had. */
  readonly listRecentEvents: () => readonly JournalEvent[];
  /** Returns the run that a failure that begins now repeats. */
  readonly findRepeatedRun: () => RepetitionLink | null;
  readonly onFinished: (run: FailureRun) => void;
  /** Receives the failures in progress from time to time, and an empty list once they have all finished. */
  readonly onProgress: (runs: readonly FailureRun[]) => void;
};

/** The removal of a group member whose partitions may still be taken over. */
type Expiry = { readonly event: JournalEvent; groupEventMs: number };

/** The circumstances in which a result began. */
type Origin = { readonly repeats: RepetitionLink | null; readonly isDuringGrowth: boolean };

/** This outlasts Kafka's default session timeout of 45 s, so a consumer's failure is recorded from its beginning. */
const recentMs = 60_000;
const eventsMax = 20_000;
const expiriesMax = 5;
/** A consumer's failure is over when its group has been settled for this long, or at the latest after `takeoverMsMax`. */
const settledMs = 10_000;
const takeoverMsMax = 60_000;
/** A recording is costly to build, so the interval between reports of progress grows with the failure's length. */
const progressIntervalMs = { min: 5000, max: 60_000 };

export class FailureRecorder {
  readonly #options: FailureRecorderOptions;
  readonly #buffer: FrameBuffer;
  #events: JournalEvent[] = [];
  /** The latest removal in each group, by group id. */
  readonly #expiries = new Map<string, Expiry>();
  /** The status of each of the tracker's results, by its start time. */
  #known = new Map<number, Origin & { readonly isFinished: boolean }>();
  #progress: { readonly sinceMs: number; dueMs: number } | null = null;

  constructor(options: FailureRecorderOptions) {
    this.#options = options;
    this.#buffer = new FrameBuffer(options.tracker.state);
  }

  /** The tracker does not follow the failure of a consumer, whose recording needs frequent deltas too. */
  get isRecordingConsumer(): boolean {
    return this.#expiries.size > 0;
  }

  /** Call this after the tracker has taken a delta, with the events of that delta. */
  observe(events: readonly JournalEvent[] = []): void {
    const { state, results, trackedFromMs } = this.#options.tracker;
    const nowMs = state.facts.monotonicMs;
    for (const event of events) this.#noteGroupEvent(event, state);
    const isDuringFailure = trackedFromMs !== null || this.isRecordingConsumer;
    this.#buffer.add(state, events, isDuringFailure);
    this.#addEvents(events, state, isDuringFailure);
    this.#finishResults(results);
    for (const [groupId, expiry] of this.#expiries) {
      if (!isOver(expiry, groupId, state)) continue;
      this.#expiries.delete(groupId);
      for (const run of this.#buildConsumerRun(expiry)) this.#options.onFinished(run);
    }
    const removalsMs = [...this.#expiries.values()].map(({ event }) => event.monotonicMs);
    this.#buffer.trim(Math.min(nowMs, trackedFromMs ?? nowMs, ...removalsMs) - recentMs);
    const keptFromMs = this.#buffer.frames[0]?.atMs ?? nowMs;
    if ((this.#events[0]?.monotonicMs ?? Infinity) < keptFromMs)
      this.#events = this.#events.filter(({ monotonicMs }) => monotonicMs >= keptFromMs);
    if (!isDuringFailure) this.#buffer.followed.clear();
    this.#reportProgress(nowMs, this.isRecordingConsumer || results.some(({ isFinal }) => !isFinal));
  }

  #reportProgress(nowMs: number, isUnfinished: boolean): void {
    if (!isUnfinished) {
      if (this.#progress !== null) this.#options.onProgress([]);
      this.#progress = null;
      return;
    }
    const { min, max } = progressIntervalMs;
    const progress = (this.#progress ??= { sinceMs: nowMs, dueMs: nowMs + min });
    if (nowMs < progress.dueMs) return;
    progress.dueMs = nowMs + Math.min(max, nowMs - progress.sinceMs);
    this.#options.onProgress(this.listUnfinished({ withRecordings: true }));
  }

  /** Returns the failures that are in progress. A list needs no recordings, which are costly to build. */
  listUnfinished({ withRecordings }: { readonly withRecordings: boolean }): FailureRun[] {
    const results = this.#options.tracker.results.filter(({ isFinal }) => !isFinal);
    return [
      ...results.map((result) => this.#buildRun(result, withRecordings)),
      ...[...this.#expiries.values()].flatMap((expiry) => this.#buildConsumerRun(expiry, withRecordings)),
    ];
  }

  #noteGroupEvent(event: JournalEvent, { facts }: ClusterState): void {
    if (!('groupId' in event.entry)) return;
    const { groupId } = event.entry;
    const known = this.#expiries.get(groupId);
    if (known !== undefined) known.groupEventMs = event.monotonicMs;
    if (!isUserExpiry(event, facts)) return;
    // Members that fail together are one failure, which the last removal names.
    this.#expiries.delete(groupId);
    this.#expiries.set(groupId, { event, groupEventMs: event.monotonicMs });
    for (const oldest of [...this.#expiries.keys()].slice(0, -expiriesMax)) this.#expiries.delete(oldest);
  }

  #addEvents(events: readonly JournalEvent[], state: ClusterState, isDuringFailure: boolean): void {
    for (const event of events) {
      const { entry } = event;
      const isLeftOut = isDuringFailure && 'partition' in entry && !this.#buffer.followed.has(state, entry.topic);
      if (!isLeftOut) this.#events.push(event);
    }
    if (this.#events.length <= eventsMax) return;
    // Routine transactions go first, because the lanes of a failure are drawn from the other events.
    const kept = this.#events.filter(({ entry }) => !entry.kind.startsWith('transaction.'));
    this.#events = retainEvents(kept, eventsMax * 0.9);
  }

  #finishResults(results: readonly FailureResultView[]): void {
    const before = this.#known;
    this.#known = new Map(
      results.map(({ startWallMs, isFinal }) => {
        const origin = before.get(startWallMs) ?? {
          repeats: this.#options.findRepeatedRun(),
          isDuringGrowth: this.#options.tracker.state.facts.fleet?.replicationStage === 'restart',
        };
        return [startWallMs, { ...origin, isFinished: isFinal }];
      }),
    );
    for (const result of results) {
      if (result.isFinal && before.get(result.startWallMs)?.isFinished !== true)
        this.#options.onFinished(this.#buildRun(result, true));
    }
  }

  #buildRun(view: FailureResultView, withRecording: boolean): FailureRun {
    const { episode, totals: _totals, ...result } = view;
    const { startWallMs, clients } = result;
    const next = this.#options.tracker.results.find((each) => each.episode.startMs > episode.startMs);
    const toMs = next === undefined ? Infinity : next.episode.startMs - 1;
    const firstTopics = clients.flatMap(({ lostByTopic = [] }) =>
      lostByTopic.flatMap(({ topic, lost }) => (lost.least > 0 ? topic : [])),
    );
    const source = { frames: this.#buffer.frames, events: this.#events, episode, firstTopics };
    const recording = withRecording ? buildRecording({ ...source, fromMs: episode.startMs, toMs }) : null;
    const { facts } = this.#options.tracker.state;
    const removal = recording?.events.findLast(
      (each) => each.monotonicMs >= episode.startMs && isUserExpiry(each, facts),
    );
    const consumer = removal === undefined ? null : this.#describe(removal);
    const causes = joinCauses(listCauses(episode.failures, createNodeNamer(episode.controllerIds)));
    const { repeats, isDuringGrowth = false } = this.#known.get(startWallMs) ?? {};
    const isPartOfGrowth = isDuringGrowth && episode.failures.every(({ kind }) => kind === 'stopped');
    const title = isPartOfGrowth ? 'Rolling restart while the cluster grew' : capitalize(causes || 'a leader changed');
    return {
      runId: toFailureRunId(startWallMs),
      title: `${title}${repeats ? ', repeated' : ''}`,
      ...(isPartOfGrowth && { isPartOfGrowth }),
      ...(repeats && { repeats }),
      startedWallMs: startWallMs,
      result,
      consumerFailure: consumer && recording && toConsumerAccount(reduceToExpiry(consumer), recording.originMs),
      recording,
    };
  }

  /** Returns no run if the expiry belongs to a failure of brokers, which can expire the session of a healthy consumer. */
  #buildConsumerRun({ event }: Expiry, withRecording = true): FailureRun[] {
    const consumer = this.#describe(event);
    if (consumer === null) return [];
    const brokers = this.#options.tracker.results.findLast(({ episode }) => episode.startMs <= consumer.atMs);
    if (brokers !== undefined && !isAfterEpisode(consumer, brokers.episode.endMs)) return [];
    const source = { frames: this.#buffer.frames, events: this.#events, episode: null, firstTopics: [consumer.topic] };
    const recording = withRecording ? buildRecording({ ...source, fromMs: consumer.silentMs, toMs: Infinity }) : null;
    const startedWallMs = Math.round(event.wallMs);
    const consumerFailure = toConsumerAccount(consumer, recording?.originMs ?? consumer.silentMs);
    const runId = toFailureRunId(startedWallMs);
    return [{ runId, title: consumer.title, startedWallMs, result: null, consumerFailure, recording }];
  }

  #describe(removal: JournalEvent): ConsumerFailure | null {
    const events = this.#options.listRecentEvents().toSorted((one, other) => one.wallMs - other.wallMs);
    return describeExpiry(removal, events, this.#options.tracker.state.facts.services);
  }
}

function isOver({ event, groupEventMs }: Expiry, groupId: string, { facts, groups }: ClusterState): boolean {
  const state = groups.find((group) => group.groupId === groupId)?.state ?? '';
  const isSettled = !isRebalancing(state) && facts.monotonicMs >= groupEventMs + settledMs;
  return isSettled || facts.monotonicMs >= event.monotonicMs + takeoverMsMax;
}
