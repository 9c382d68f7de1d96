// Follows a running cluster, saves the places of the records that its results count, and deletes the discarded batches
// that no run needs. While the cluster is healthy and no topic is deleted, it does not touch the disk.

import type { FailureResultView } from '../../contract/episode-views.ts';
import { toFailureRunId } from '../../contract/failure-runs.ts';
import type { ClusterDelta } from '../../contract/views.ts';
import { listCountedRecords } from '../../results/episodes/counted-lists.ts';
import type { FailureResultTracker } from '../../results/episodes/result-tracker.ts';
import type { DiscardedFolder, RunPlaces } from './discarded-folder.ts';

type Tracker = Pick<FailureResultTracker, 'state' | 'results' | 'evidence' | 'isTracking'>;

/** The places of a failure in progress are saved this often, so that they survive a kill of Highwater. */
const saveIntervalMs = 5000;
/** A broker writes its copy just before it reports the failure that needs it. */
const reportDelayMsMax = 2000;

export class CountedRecordKeeper {
  readonly #folder: DiscardedFolder;
  readonly #tracker: Tracker;
  readonly #listRunIds: () => readonly string[];
  readonly #saved = new WeakSet<FailureResultView>();
  #topics: Tracker['state']['topics'];
  #savedMs = -Infinity;
  #needsSweep = true;

  constructor(folder: DiscardedFolder, tracker: Tracker, listRunIds: () => readonly string[]) {
    [this.#folder, this.#tracker, this.#listRunIds] = [folder, tracker, listRunIds];
    this.#topics = tracker.state.topics;
  }

  /** Call this after the tracker and the recorder have taken a delta. */
  observe({ events = [] }: ClusterDelta): void {
    const { state, isTracking } = this.#tracker;
    const { monotonicMs, wallMs } = state.facts;
    const isDue = isTracking && monotonicMs >= this.#savedMs + saveIntervalMs;
    if (isDue) this.#savedMs = monotonicMs;
    this.#save(({ isFinal }) => isFinal || isDue, true);
    if (state.topics !== this.#topics) {
      const present = new Set(state.topics.map(({ topicId }) => topicId));
      for (const { topicId } of this.#topics.filter((each) => !present.has(each.topicId))) {
        this.#folder.forgetTopic(topicId, wallMs);
        this.#needsSweep = true;
      }
      this.#topics = state.topics;
    }
    this.#needsSweep ||= isTracking || events.some(({ entry }) => entry.kind === 'replica.truncated');
    if (this.#needsSweep) this.#sweep();
  }

  /** Deletes a run's copy. During a failure, its batches stay until that has ended, because it may count them too. */
  forget(runId: string): void {
    this.#folder.deletePlaces(runId);
    this.#needsSweep = true;
    this.#sweep();
  }

  #sweep(): void {
    const { state, isTracking } = this.#tracker;
    if (!isTracking) this.#needsSweep = this.#folder.sweep(this.#listRunIds, state.facts.wallMs - reportDelayMsMax);
  }

  /** Call this when the cluster stops, which ends a failure that is still in progress. */
  save(): void {
    this.#save(() => true, false);
  }

  #save(isIncluded: (result: FailureResultView) => boolean, continues: boolean): void {
    for (const result of this.#tracker.results) {
      if ((this.#saved.has(result) && (result.isFinal || continues)) || !isIncluded(result)) continue;
      this.#saved.add(result);
      const places = { ...this.#toPlaces(result), ...(continues && !result.isFinal && { isPartial: true }) };
      const runId = toFailureRunId(result.startWallMs);
      // An earlier state of the result may have counted records that turned out to be safe.
      if (places.isKafka || places.lists.length > 0 || this.#folder.readPlaces(runId) !== null)
        this.#folder.savePlaces(runId, places);
    }
  }

  /** Returns null unless the run's failure is in progress. */
  findUnfinished(runId: string): RunPlaces | null {
    const result = this.#tracker.results.find((each) => !each.isFinal && toFailureRunId(each.startWallMs) === runId);
    return result === undefined ? null : this.#toPlaces(result);
  }

  #toPlaces(result: FailureResultView): RunPlaces {
    const evidence = this.#tracker.evidence.get(result);
    const isKafka = this.#tracker.state.facts.engine?.name === 'apache-kafka';
    // A deletion ends a result, so the topics are taken from before the latest delta.
    const lists = (evidence === undefined || isKafka ? [] : listCountedRecords(evidence)).flatMap((list) => {
      const topicId = this.#topics.find(({ topic }) => topic === list.topic)?.topicId;
      return topicId === undefined ? [] : { ...list, topicId };
    });
    return { startWallMs: result.startWallMs, isKafka, lists };
  }
}
