// Records a few topics of the cluster for the replay. Every frame is complete, so that a long watch can drop any of them.

import { isBrokerUp } from '../../contract/broker-status.ts';
import type { DrillRunRecord, DrillSample } from '../../contract/drill-views.ts';
import type { ClusterView, JournalEvent } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';

const userTopicsMax = 3;
const firstTopicPartitionsMax = 100;
const partitionsPerTopicMax = 12;
const groupsMax = 4;
/** The number of brokers, partitions and groups in all frames together. */
const rowsMax = 12_000;
const samplesMax = 3000;
const eventsMax = 5000;

type RecordedView = Pick<ClusterView, 'brokers' | 'quorum' | 'partitions' | 'groups'>;
/** The kinds of change in a frame. A long watch drops the frames of the lowest rank first. */
const ranks = { offsets: 0, placement: 1, brokersUp: 2 } as const;
type Frame = DrillRunRecord['deltas'][number] & { readonly rank: number };

export class WatchRecording {
  readonly topics: readonly string[];
  /** The `topic-partition` keys that are recorded, including those that a topic may gain later. */
  readonly partitionKeys: ReadonlySet<string>;
  readonly snapshot: ClusterView;
  readonly #originMs: number;
  readonly #framesMax: number;
  #frames: Frame[] = [];
  #frameIntervalMs = 0;
  #brokersUp = '';
  #placement = '';
  #samples: DrillSample[] = [];
  #sampleIntervalMs = 0;
  #events: DrillRunRecord['events'][number][] = [];

  constructor(view: ClusterView, canaryTopic: string | null, originMs: number) {
    this.#originMs = originMs;
    this.topics = chooseTopics(view, canaryTopic);
    this.partitionKeys = new Set(
      this.topics.flatMap((topic, index) => {
        const length = index === 0 ? firstTopicPartitionsMax : partitionsPerTopicMax;
        return Array.from({ length }, (_, partition) => partitionName(topic, partition));
      }),
    );
    const selected = this.#select(view);
    const topics = view.topics.filter(({ topic }) => this.topics.includes(topic));
    this.snapshot = { ...view, ...selected, topics, events: [] };
    const rows = selected.brokers.length + selected.partitions.length + groupsMax;
    this.#framesMax = Math.max(100, Math.floor(rowsMax / rows));
  }

  /** `events` have times since the start of the watch. */
  addPoll(atMs: number, events: readonly JournalEvent[], view: RecordedView): void {
    for (const event of events) {
      const { entry } = event;
      if ('topic' in entry && !this.#isShown({ partition: 0, ...entry })) continue;
      this.#events.push({ ...event, monotonicMs: this.#originMs + atMs, atMs });
    }
    if (this.#events.length > eventsMax) {
      const ofBrokers = this.#events.slice(0, -eventsMax / 4).filter(({ entry }) => !('topic' in entry));
      this.#events = [...ofBrokers.slice(-eventsMax / 2), ...this.#events.slice(-eventsMax / 4)];
    }
    const selected = this.#select(view);
    const brokersUp = selected.brokers.map(isBrokerUp).join();
    const placement = JSON.stringify([
      selected.brokers.map(({ process, registration }) => [process, registration]),
      selected.partitions.map(({ leader, inSyncReplicas }) => [leader, inSyncReplicas]),
    ]);
    const change =
      brokersUp !== this.#brokersUp ? 'brokersUp' : placement !== this.#placement ? 'placement' : 'offsets';
    [this.#brokersUp, this.#placement] = [brokersUp, placement];
    if (change === 'offsets' && atMs < (this.#frames.at(-1)?.atMs ?? 0) + this.#frameIntervalMs) return;
    const cluster = { quorum: view.quorum, monotonicMs: this.#originMs + atMs };
    this.#frames.push({ atMs, rank: ranks[change], delta: { number: 0, cluster, ...selected } });
    if (this.#frames.length <= this.#framesMax) return;
    // Keep as many ranks whole as fit into most of the recording, and every second one of the other frames.
    const fits = (lowest: number) => this.#frames.filter(({ rank }) => rank >= lowest).length < this.#framesMax * 0.75;
    const keptRank = [ranks.placement, ranks.brokersUp].find(fits) ?? Infinity;
    let droppable = 0;
    this.#frames = this.#frames.filter(({ rank }) => rank >= keptRank || droppable++ % 2 === 0);
    this.#frameIntervalMs = (2 * atMs) / this.#framesMax;
  }

  /** Where samples have to be dropped, the one with the longest wait is kept. */
  addSample(sample: DrillSample): void {
    const slotOf = ({ atMs }: DrillSample): number => Math.floor(atMs / Math.max(1, this.#sampleIntervalMs));
    const waitOf = ({ producers }: DrillSample): number => producers['canary']?.unansweredMs ?? 0;
    const add = (each: DrillSample): void => {
      const last = this.#samples.at(-1);
      if (last === undefined || slotOf(last) !== slotOf(each)) this.#samples.push(each);
      else if (waitOf(each) > waitOf(last)) this.#samples[this.#samples.length - 1] = each;
    };
    add(sample);
    if (this.#samples.length <= samplesMax) return;
    this.#sampleIntervalMs = (2 * sample.atMs) / samplesMax;
    this.#samples.splice(0).forEach(add);
  }

  finish(): Pick<DrillRunRecord, 'topics' | 'snapshot' | 'deltas' | 'events' | 'samples'> {
    const deltas = this.#frames.map(({ atMs, delta }, index) => ({ atMs, delta: { ...delta, number: index + 1 } }));
    return { topics: this.topics, snapshot: this.snapshot, deltas, events: this.#events, samples: this.#samples };
  }

  #isShown({ topic, partition }: { readonly topic: string; readonly partition: number }): boolean {
    return this.partitionKeys.has(partitionName(topic, partition));
  }

  #select({ brokers, partitions, groups }: RecordedView): Pick<ClusterView, 'brokers' | 'partitions' | 'groups'> {
    return {
      brokers,
      partitions: partitions.filter((each) => this.#isShown(each)),
      groups: groups
        .filter((group) => group.partitions.some((each) => this.#isShown(each)))
        .slice(0, groupsMax)
        .map((group) => {
          const shown = group.partitions.filter((each) => this.#isShown(each));
          const members = group.members.filter(({ memberId }) => shown.some((each) => each.memberId === memberId));
          return { ...group, partitions: shown, members };
        }),
    };
  }
}

/** Chooses the canary's topic, and then the busiest topics, preferring those that fit the replay whole. */
function chooseTopics({ topics, partitions }: ClusterView, canaryTopic: string | null): readonly string[] {
  const rates = new Map<string, number>();
  for (const { topic, messagesInPerSecond } of partitions)
    rates.set(topic, (rates.get(topic) ?? 0) + (messagesInPerSecond ?? 0));
  const others = topics
    .filter(({ topic, internal }) => !internal && topic !== canaryTopic)
    .map(({ topic, partitionCount }) => ({ topic, fits: partitionCount <= partitionsPerTopicMax }))
    .sort((a, b) => Number(b.fits) - Number(a.fits) || (rates.get(b.topic) ?? 0) - (rates.get(a.topic) ?? 0));
  return [...(canaryTopic === null ? [] : [canaryTopic]), ...others.slice(0, userTopicsMax).map(({ topic }) => topic)];
}
