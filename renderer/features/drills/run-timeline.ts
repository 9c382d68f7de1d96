// Reconstructs the cluster's state at any point in a drill run.

import { type DrillRunRecord, isWaitStep } from '../../../main/contract/drill-views.ts';
import type { TopicView } from '../../../main/contract/views.ts';
import { laneInputFromRun, buildRunLanes } from '../../../main/rehearsal/timeline/run-lanes.ts';
import { RunNarrator } from '../../../main/rehearsal/timeline/run-narrator.ts';
import { type ClusterModel, buildClusterModel, applyDelta } from '../../state/cluster-model.ts';

/** Returns the run's narration in time order: its notable events, and all steps except waits. */
export function narrateRun(run: DrillRunRecord): readonly { readonly atMs: number; readonly sentence: string }[] {
  const narrator = new RunNarrator(run.topics);
  const happened = run.events.flatMap((event) => {
    const told = narrator.narrate(event);
    return told === null || event.atMs < 0 ? [] : [{ atMs: event.atMs, sentence: told.sentence, weight: told.weight }];
  });
  const done = run.steps
    .filter((step) => !isWaitStep(step))
    .map(({ startMs, text }) => ({ atMs: startMs, sentence: `${text}.`, weight: 1 }));
  // Among entries with the same time, sort the most significant one last, because the page shows the last entry at the
  // cursor.
  return [...done, ...happened].sort((one, other) => one.atMs - other.atMs || one.weight - other.weight);
}

/**
 * The number of deltas between saved copies of the cluster model. Seeking applies deltas only from the nearest copy.
 */
const checkpointEvery = 40;

export class RunReplay {
  readonly #run: DrillRunRecord;
  readonly #checkpoints: ClusterModel[];
  /** Topic ids at the end of the run, by name. They distinguish this run's topics from those left by an earlier run. */
  readonly #ownTopics: ReadonlyMap<string, string>;

  constructor(run: DrillRunRecord) {
    this.#run = run;
    this.#checkpoints = [buildClusterModel(run.snapshot)];
    let model = buildClusterModel(run.snapshot);
    run.deltas.forEach(({ delta }, index) => {
      model = applyDelta(model, delta);
      if ((index + 1) % checkpointEvery === 0) this.#checkpoints.push(model);
    });
    this.#ownTopics = new Map(model.topics.map(({ topic, topicId }) => [topic, topicId]));
  }

  /** Returns the cluster model as it was reported at `atMs`. */
  at(atMs: number): ClusterModel {
    const { deltas } = this.#run;
    let count = deltas.findIndex((each) => each.atMs > atMs);
    if (count < 0) count = deltas.length;
    const checkpoint = Math.floor(count / checkpointEvery);
    let model = this.#checkpoints[checkpoint] ?? buildClusterModel(this.#run.snapshot);
    for (const { delta } of deltas.slice(checkpoint * checkpointEvery, count)) model = applyDelta(model, delta);
    return this.#withoutLeftovers(model);
  }

  #withoutLeftovers(model: ClusterModel): ClusterModel {
    const isLeftover = ({ topic, topicId }: TopicView): boolean =>
      this.#run.topics.includes(topic) && (this.#ownTopics.get(topic) ?? topicId) !== topicId;
    const leftovers = model.topics.filter(isLeftover).map(({ topic }) => topic);
    if (leftovers.length === 0) return model;
    return { ...model, partitions: new Map([...model.partitions].filter(([topic]) => !leftovers.includes(topic))) };
  }

  /**
   * Returns the times that the "Previous event" and "Next event" buttons jump to: the start of every mark and span on
   * the timeline.
   */
  stops(): readonly number[] {
    const lanes = buildRunLanes(laneInputFromRun(this.#run));
    const moments = lanes.flatMap((lane) => [
      ...lane.marks.map((mark) => mark.atMs),
      ...lane.spans.map((span) => span.fromMs),
    ]);
    return [...new Set(moments.map((moment) => Math.max(0, Math.round(moment))))].sort((a, b) => a - b);
  }
}
