// Computes the state of the cluster diagram for a running cluster, optionally during a drill (a scripted failure
// scenario).

import type { DrillProgress } from '../../../../main/contract/drill-views.ts';
import type { JournalEvent } from '../../../../main/contract/views.ts';
import { writeRateOf } from '../../../state/activity.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { isCalm } from '../../../state/rest.svelte.ts';
import { buildStageState } from './build-stage.ts';
import {
  consumptionRateWindowMs,
  findClusterClients,
  findDrillClients,
  addMonotonicTimesToClientEvents,
  listTopicsWithClients,
} from '../clients/stage-clients.ts';
import type { StageInput, StageState } from './stage-state.ts';
import { mergeHistories, shiftHistories } from '../../../../main/results/history/client-history.ts';
import { observeDrillSample } from '../../../../main/results/history/drill-history.ts';
import { listLiveHistories } from '../../../../main/results/history/live-history.ts';

/** The minimum interval between the cluster samples that are kept for computing rates. */
const sampleIntervalMsMin = 200;
/** The default topic gives way to one with traffic after this long without writes in a healthy cluster. */
const idleTopicMs = 30_000;

export type LiveStageOptions = Pick<StageInput, 'topic' | 'chosenPartition' | 'subjectPartitions'> & {
  /** The topics that get columns. By default, only `topic` does. */
  readonly topics?: readonly string[];
  /** How far to advance the displayed time past the cluster sample: the sample's age, or 0 to disable extrapolation. */
  readonly ageMs: number;
  readonly drill?: Pick<DrillProgress, 'samples' | 'marks' | 'originMs'>;
};

/** Returns how far the displayed time is past the sample. The headline uses it too, so that durations agree. */
export function findDisplayedAgeMs({ events, facts }: ClusterModel, ageMs: number): number {
  return events.reduce((latest, { monotonicMs }) => Math.max(latest, monotonicMs - facts.monotonicMs), ageMs);
}

/**
 * Whether no duration or countdown is running, so that the stage need not be computed again between two samples. An
 * external cluster never counts as steady, because its samples are seconds apart.
 */
export function isSteady(cluster: ClusterModel): boolean {
  return cluster.facts.external === null && isCalm(cluster);
}

const observeDrill = (drill: NonNullable<LiveStageOptions['drill']>, nowMs: number) =>
  shiftHistories(observeDrillSample(drill, nowMs - drill.originMs, false), drill.originMs);

export class LiveStageBuilder {
  #samples: ClusterModel[] = [];
  #journal: { readonly source: readonly JournalEvent[]; readonly sorted: readonly JournalEvent[] } | null = null;

  at(cluster: ClusterModel, options: LiveStageOptions): StageState {
    const { topic, topics = [], chosenPartition, subjectPartitions, ageMs, drill } = options;
    const sampledMs = cluster.facts.monotonicMs;
    this.#addSample(cluster);
    const earlier = (age: number): ClusterModel | null => {
      const sample = this.#samples.findLast(({ facts }) => facts.monotonicMs <= sampledMs - age) ?? this.#samples[0];
      return sample !== undefined && sample.facts.monotonicMs < sampledMs ? sample : null;
    };
    if (this.#journal?.source !== cluster.events) {
      const sorted = cluster.events.toSorted((one, other) => one.monotonicMs - other.monotonicMs);
      this.#journal = { source: cluster.events, sorted };
    }
    const events = this.#journal.sorted;
    const nowMs = sampledMs + findDisplayedAgeMs(cluster, ageMs);
    const findClients = (name: string) =>
      drill
        ? findDrillClients({ ...drill, cluster, topic: name, atMs: nowMs - drill.originMs })
        : findClusterClients(cluster, earlier(consumptionRateWindowMs), name);
    const otherTopics = (drill ? topics : listTopicsWithClients(cluster, topics)).filter((name) => name !== topic);
    const marks = drill ? addMonotonicTimesToClientEvents(drill.marks, drill.originMs) : [];
    return buildStageState({
      ...findClients(topic),
      otherClients: otherTopics.map((name) => ({ ...findClients(name), topic: name })),
      topics,
      subjectPartitions,
      cluster,
      earlier,
      events,
      nowMs,
      topic,
      chosenPartition,
      marks,
      histories: drill
        ? mergeHistories([...listLiveHistories(cluster), ...observeDrill(drill, nowMs)])
        : listLiveHistories(cluster),
    });
  }

  #addSample(cluster: ClusterModel): void {
    const { monotonicMs, clusterId } = cluster.facts;
    const last = this.#samples.at(-1)?.facts;
    if (last?.clusterId !== clusterId) this.#samples = [];
    else if (monotonicMs - last.monotonicMs < sampleIntervalMsMin) return;
    this.#samples.push(cluster);
    while ((this.#samples[1]?.facts.monotonicMs ?? Infinity) < monotonicMs - consumptionRateWindowMs)
      this.#samples.shift();
  }
}

/**
 * Returns a function that chooses the topic to show by default. The choice is kept until the workload starts, stops or
 * changes its topic, or the list of non-internal topics changes. Write rates fluctuate, and they drop while the user is
 * watching a failover. They therefore replace only a topic that has had no writes since it was chosen, or for long.
 */
export function createDefaultTopicChooser(): (cluster: ClusterModel) => string {
  let topics: ClusterModel['topics'] | null = null;
  let names = '';
  let last: { readonly key: string; readonly topic: string; usedMs: number | null } | null = null;
  return (cluster) => {
    const { workload, monotonicMs } = cluster.facts;
    if (cluster.topics !== topics)
      names = cluster.topics.flatMap(({ topic, internal }) => (internal ? [] : topic)).join();
    topics = cluster.topics;
    const key = `${workload.running ? workload.topic : ''},${names}`;
    if (last?.key !== key) last = { key, topic: findDefaultStageTopic(cluster), usedMs: null };
    else if (monotonicMs - (last.usedMs ?? -Infinity) >= idleTopicMs) {
      const topic = findDefaultStageTopic(cluster);
      if (writeRateOf(cluster, topic) > 0) last = { key, topic, usedMs: null };
    }
    if (writeRateOf(cluster, last.topic) > 0 || (last.usedMs !== null && !isCalm(cluster))) last.usedMs = monotonicMs;
    return last.topic;
  };
}

/** Returns the running workload's topic if `topics` has it, or else the busiest non-internal topic. */
function findDefaultStageTopic({ topics, partitions, facts }: ClusterModel): string {
  const { running, topic: demoTopic } = facts.workload;
  if (running && partitions.has(demoTopic) && topics.some(({ topic }) => topic === demoTopic)) return demoTopic;
  let best = { topic: '', rate: -1 };
  for (const { topic, internal } of topics) {
    if (internal) continue;
    const rate = writeRateOf({ partitions }, topic);
    if (rate > best.rate) best = { topic, rate };
  }
  return best.topic;
}
