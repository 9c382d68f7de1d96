// The observations from which the results of unfinished episodes are computed: the events since the oldest of them began,
// and the state of the cluster just before each failure.

import { merge, reducePartitions, type PartitionsByTopic } from '../../contract/apply-delta.ts';
import type { Episode } from '../../contract/episode-views.ts';
import type { ClusterDelta, ClusterView, JournalEvent } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { listNodes } from '../../core/nodes.ts';
import type { ClusterSample } from './episode-input.ts';
import { findEpisodes } from './episodes.ts';

export type ClusterState = Pick<ClusterView, 'brokers' | 'topics' | 'groups'> & {
  readonly facts: Omit<ClusterView, 'brokers' | 'topics' | 'partitions' | 'groups' | 'events'>;
  readonly partitions: PartitionsByTopic;
};

export const advanceState = (state: ClusterState, delta: ClusterDelta): ClusterState => ({
  facts: { ...state.facts, ...delta.cluster },
  brokers: merge(state.brokers, delta.brokers, delta.removedBrokers, ({ id }) => id),
  topics: merge(state.topics, delta.topics, delta.removedTopics, ({ topic }) => topic),
  partitions: reducePartitions(state.partitions, delta),
  groups: merge(state.groups, delta.groups, delta.removedGroups, ({ groupId }) => groupId),
});

export const nodesOf = ({ brokers, facts }: ClusterState) => listNodes({ brokers, controllers: facts.controllers });

export const userTopicsOf = ({ topics }: ClusterState): ReadonlySet<string> =>
  new Set(topics.flatMap(({ topic, internal }) => (internal ? [] : topic)));

/** The cluster just before a failure. */
export type Baseline = ClusterState & { readonly failureMs: number };

/** An episode can last for days. Beyond these limits its oldest observations are dropped. */
const eventsMax = 50_000;
const baselinesMax = 50;

export class EpisodeJournal {
  /** Oldest first. It is empty while no episode is being tracked. */
  baselines: Baseline[] = [];
  events: readonly JournalEvent[] = [];
  /** When each partition was added, if that happened during the observation. The journal does not record it. */
  readonly #createdAtMs = new Map<string, number>();

  addBaseline(failureMs: number, state: ClusterState): void {
    this.baselines.push({ ...state, failureMs });
    // The oldest baseline is the start of the journal, so the next one is dropped instead.
    if (this.baselines.length > baselinesMax) this.baselines.splice(1, 1);
  }

  /** Takes a delta with its relevant events, and the state before it. Returns whether the episodes may have changed. */
  add(delta: ClusterDelta, events: readonly JournalEvent[], before: ClusterState): boolean {
    if (events.length > 0) {
      const all = [...this.events, ...events].sort((one, other) => one.monotonicMs - other.monotonicMs);
      this.events = all.slice(-eventsMax);
    }
    const changed = (delta.partitions ?? []).filter(({ topic, partition, leaderEpoch, partitionEpoch }) => {
      const known = before.partitions.get(topic)?.[partition];
      if (known === undefined) this.#createdAtMs.set(partitionName(topic, partition), before.facts.monotonicMs);
      return known?.leaderEpoch !== leaderEpoch || known.partitionEpoch !== partitionEpoch;
    });
    return events.length + changed.length > 0;
  }

  findEpisodes(state: ClusterState, nowMs: number): readonly Episode[] {
    const sampleOf = (atMs: number, each: ClusterState): ClusterSample => {
      const partitions = [...each.partitions.values()].flat().map((view) => {
        const createdAtMs = this.#createdAtMs.get(partitionName(view.topic, view.partition)) ?? Infinity;
        return createdAtMs <= atMs ? { ...view, createdAtMs } : view;
      });
      const { quorum, faults, engine } = each.facts;
      return { atMs, brokers: nodesOf(each), partitions, quorum, faults, engine };
    };
    const first = this.baselines
      .slice(0, 1)
      .map((each) => sampleOf(Math.min(each.facts.monotonicMs, each.failureMs - 1), each));
    const samples = [...first, sampleOf(nowMs, state)];
    return findEpisodes({ events: this.events, nowMs, samples, topics: userTopicsOf(state) });
  }

  /** Drops the observations from before a baseline, or all of them. Returns the time from which they are kept. */
  startAt(baseline: Baseline | undefined): number {
    const fromMs = baseline === undefined ? Infinity : Math.min(baseline.facts.monotonicMs, baseline.failureMs);
    this.baselines = baseline === undefined ? [] : this.baselines.slice(this.baselines.indexOf(baseline));
    this.events = this.events.filter(({ monotonicMs }) => monotonicMs >= fromMs);
    if (baseline === undefined) this.#createdAtMs.clear();
    return fromMs;
  }
}
