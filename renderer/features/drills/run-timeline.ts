// The cluster of a drill run as it stood at any moment. Pure.

import { type DrillRunRecord, isWaiting } from '../../../main/contract/drill-views.ts';
import type { TopicView } from '../../../main/contract/views.ts';
import { laneInputOf, lanesOf } from '../../../main/rehearsal/timeline/run-lanes.ts';
import { RunNarrator } from '../../../main/rehearsal/timeline/run-narrator.ts';
import { type ClusterModel, modelOf, reduce } from '../../state/cluster-model.ts';

/** What there is to say of each moment, in order of time: what happened and why, and the steps that did something. */
export function storyOf(run: DrillRunRecord): readonly { readonly atMs: number; readonly sentence: string }[] {
  const narrator = new RunNarrator(run.topics);
  const happened = run.events.flatMap((event) => {
    const told = narrator.tell(event);
    return told === null || event.atMs < 0 ? [] : [{ atMs: event.atMs, sentence: told.sentence, weight: told.weight }];
  });
  const done = run.steps
    .filter((step) => !isWaiting(step))
    .map(({ startMs, text }) => ({ atMs: startMs, sentence: `${text}.`, weight: 1 }));
  // Of what came in the same moment the weightiest is told.
  return [...done, ...happened].sort((one, other) => one.atMs - other.atMs || one.weight - other.weight);
}

/** Keeps the cluster at some moments, so that any other is few deltas away. */
const checkpointEvery = 40;

export class RunReplay {
  readonly #run: DrillRunRecord;
  readonly #checkpoints: ClusterModel[];
  /** Topics of the drill by the id that they had in it: a run before left others of the same name. */
  readonly #ownTopics: ReadonlyMap<string, string>;

  constructor(run: DrillRunRecord) {
    this.#run = run;
    this.#checkpoints = [modelOf(run.snapshot)];
    let model = modelOf(run.snapshot);
    run.deltas.forEach(({ delta }, index) => {
      model = reduce(model, delta);
      if ((index + 1) % checkpointEvery === 0) this.#checkpoints.push(model);
    });
    this.#ownTopics = new Map(model.topics.map(({ topic, topicId }) => [topic, topicId]));
  }

  /** The cluster as it was told at that moment. */
  at(atMs: number): ClusterModel {
    const { deltas } = this.#run;
    let count = deltas.findIndex((each) => each.atMs > atMs);
    if (count < 0) count = deltas.length;
    const checkpoint = Math.floor(count / checkpointEvery);
    let model = this.#checkpoints[checkpoint] ?? modelOf(this.#run.snapshot);
    for (const { delta } of deltas.slice(checkpoint * checkpointEvery, count)) model = reduce(model, delta);
    return this.#withoutLeftovers(model);
  }

  #withoutLeftovers(model: ClusterModel): ClusterModel {
    const isLeftover = ({ topic, topicId }: TopicView): boolean =>
      this.#run.topics.includes(topic) && (this.#ownTopics.get(topic) ?? topicId) !== topicId;
    const leftovers = model.topics.filter(isLeftover).map(({ topic }) => topic);
    if (leftovers.length === 0) return model;
    return { ...model, partitions: new Map([...model.partitions].filter(([topic]) => !leftovers.includes(topic))) };
  }

  /** Moments worth a stop: steps, and events of the drill's own topics, brokers and clients. */
  stops(): readonly number[] {
    const lanes = lanesOf(laneInputOf(this.#run));
    const moments = lanes.flatMap((lane) => [
      ...lane.marks.map((mark) => mark.atMs),
      ...lane.spans.map((span) => span.fromMs),
    ]);
    return [...new Set(moments.map((moment) => Math.max(0, Math.round(moment))))].sort((a, b) => a - b);
  }
}
