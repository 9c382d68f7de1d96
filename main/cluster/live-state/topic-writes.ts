// Derives each topic's last write and growth from the reports that the view receives anyway, so it costs no request.
// It uses the wall clock, because a connected cluster keeps growing while this computer sleeps.

import type { TopicGrowth } from '../../contract/topic-activity.ts';
import type { TopicReport } from '../../broker/contract.ts';
import { partitionName } from '../../core/ids.ts';
import type { ObservedReplica } from './cluster-report.ts';
import type { KnownBroker } from './known-broker.ts';

/** A rate from a shorter period would be mostly noise. */
const growthPeriodMsMin = 15_000;
const growthPeriodMsMax = 15 * 60_000;
/** Growth within this time counts as one burst, because the leaders of one write report it at different times. */
const burstMs = 5000;
/** Fewer bursts give a rate only if the topic was written during half of the period. */
const regularBurstsMin = 10;
const markIntervalMs = 60_000;
/** A write that is noticed after a longer pause between two reports has no known time. */
const reportPauseMsMax = 2 * 60_000;

type Mark = Readonly<{ wallMs: number } & Pick<Topic, 'addedBytes' | 'burstCount' | 'activeMs'>>;
/** A partition's leader and offsets when its size last changed. A connected cluster reports offsets more often than sizes. */
type SizeReading = { readonly brokerId: number; readonly start: number; readonly end: number };
type Topic = {
  readonly readings: Map<number, SizeReading>;
  /** The bytes and offsets whose ratio is known to be the size of a record. */
  measured: { readonly bytes: number; readonly offsets: number };
  readonly topicId: string;
  readonly logEnds: Map<number, number>;
  writtenWallMs: number | null;
  addedBytes: number;
  burstCount: number;
  burstStartWallMs: number;
  /** The total time during which the topic may have been written, up to `activeUntilWallMs`. */
  activeMs: number;
  activeUntilWallMs: number;
  /** Earlier values of `addedBytes`, the oldest first. Every size has been known since the first. */
  marks: Mark[];
};

const markOf = ({ addedBytes, burstCount, activeMs }: Topic, wallMs: number): Mark => ({
  wallMs,
  addedBytes,
  burstCount,
  activeMs,
});

function addGrowth(topic: Topic, bytes: number, wallMs: number): void {
  topic.addedBytes += bytes;
  if (Math.abs(wallMs - topic.burstStartWallMs) < burstMs) return;
  topic.burstCount++;
  topic.burstStartWallMs = wallMs;
}

/**
 * Counts the writes behind a change of a leader's size. The difference is exact only if nothing else changed the size. A
 * deletion hides writes, and a new leader's earlier size may be that of an unfinished copy. The writes are then estimated
 * from the offsets, or the measurement starts again if the size of a record is unknown.
 */
function applySize(
  topic: Topic,
  brokerId: number,
  replica: ObservedReplica,
  previousBytes: number | null,
  wallMs: number,
): void {
  const { partition, logStartOffset: start, logEndOffset: end, sizeBytes } = replica;
  const restart = (): void => void (topic.marks = [markOf(topic, wallMs)]);
  const learn = (bytes: number, offsets: number): void => {
    topic.measured = { bytes: topic.measured.bytes + bytes, offsets: topic.measured.offsets + offsets };
  };
  if (sizeBytes === null || start === null || end === null) {
    topic.readings.delete(partition);
    return restart();
  }
  const earlier = topic.readings.get(partition);
  if (earlier !== undefined && sizeBytes === previousBytes) return;
  topic.readings.set(partition, { brokerId, start, end });
  if (earlier === undefined || previousBytes === null) {
    if (start === 0) learn(sizeBytes, end);
    return restart();
  }
  const [bytes, offsets] = [sizeBytes - previousBytes, end - earlier.end];
  if (offsets <= 0) return;
  if (bytes > 0 && earlier.brokerId === brokerId && earlier.start === start) {
    learn(bytes, offsets);
    addGrowth(topic, bytes, wallMs);
  } else if (topic.measured.offsets === 0) restart();
  else addGrowth(topic, Math.round((offsets * topic.measured.bytes) / topic.measured.offsets), wallMs);
}

/** Whether every partition has a working leader that reports its size. */
export function areSizesKnown(topic: TopicReport | undefined, brokers: ReadonlyMap<number, KnownBroker>): boolean {
  if (topic === undefined) return false;
  return topic.partitions.every(({ partition, leader }) => {
    const broker = brokers.get(leader);
    const sizeBytes = broker?.replica(partitionName(topic.topic, partition), topic.topicId)?.sizeBytes ?? null;
    return broker?.isWorking === true && sizeBytes !== null;
  });
}

export class TopicWrites {
  readonly #isMeasurable: (topic: string) => boolean;
  readonly #topics = new Map<string, Topic>();
  readonly #reportedWallMs = new Map<number, number>();
  #sizesReadWallMs = 0;
  #markedWallMs = 0;

  constructor(isMeasurable: (topic: string) => boolean) {
    this.#isMeasurable = isMeasurable;
  }

  /** `previousOf` returns the same broker's last report of a replica. */
  apply(
    brokerId: number,
    replicas: readonly ObservedReplica[],
    previousOf: (replica: ObservedReplica) => ObservedReplica | undefined,
    wallMs: number,
  ): void {
    const isContinuous = wallMs - (this.#reportedWallMs.get(brokerId) ?? -Infinity) <= reportPauseMsMax;
    this.#reportedWallMs.set(brokerId, wallMs);
    for (const replica of replicas) {
      if (replica.role !== 'leader') continue;
      const { partition, logEndOffset } = replica;
      const topic = this.#topicOf(replica);
      const previous = previousOf(replica);
      if (logEndOffset !== null) {
        if (logEndOffset > (topic.logEnds.get(partition) ?? Infinity))
          topic.writtenWallMs = isContinuous && (previous?.logEndOffset ?? null) !== null ? wallMs : null;
        topic.logEnds.set(partition, logEndOffset);
      }
      const [earlierEnd = Infinity, { addedBytes }] = [topic.readings.get(partition)?.end, topic];
      applySize(topic, brokerId, replica, previous?.sizeBytes ?? null, wallMs);
      if (topic.addedBytes === addedBytes) continue;
      // The records can have arrived at any time since the sizes were last read.
      const fromWallMs = Math.min(this.#sizesReadWallMs, wallMs - burstMs / 2);
      topic.activeMs += Math.max(0, wallMs - Math.max(fromWallMs, topic.activeUntilWallMs));
      topic.activeUntilWallMs = wallMs;
      // Several records between two distant readings of the size are not known to be one burst.
      const isSpread = wallMs - this.#sizesReadWallMs > reportPauseMsMax && (logEndOffset ?? 0) - earlierEnd > 1;
      if (isSpread) topic.burstCount++;
    }
  }

  /** Call this when the applied reports have current sizes. Most polls of a connected cluster repeat older ones. */
  confirmSizes(wallMs: number): void {
    this.#sizesReadWallMs = wallMs;
    if (Math.abs(wallMs - this.#markedWallMs) < markIntervalMs) return;
    this.#markedWallMs = wallMs;
    for (const topic of this.#topics.values()) {
      const recent = topic.marks.filter((mark) => mark.wallMs <= wallMs && wallMs - mark.wallMs <= growthPeriodMsMax);
      topic.marks = [...recent, markOf(topic, wallMs)];
    }
  }

  forget(topic: string): void {
    this.#topics.delete(topic);
  }

  /** Returns null if no write was observed, or if the time of the last one is unknown. */
  lastWriteWallMs(topic: string): number | null {
    return this.#topics.get(topic)?.writtenWallMs ?? null;
  }

  growth(name: string): TopicGrowth | null {
    const topic = this.#topics.get(name);
    const first = topic?.marks[0];
    if (topic === undefined || first === undefined || !this.#isMeasurable(name)) return null;
    const periodMs = this.#sizesReadWallMs - first.wallMs;
    if (periodMs < growthPeriodMsMin) return null;
    const bytes = topic.addedBytes - first.addedBytes;
    const bursts = Math.max(1, topic.burstCount - first.burstCount);
    const isSteady = bursts >= regularBurstsMin || (bursts > 1 && topic.activeMs - first.activeMs >= periodMs / 2);
    return { bytes, periodMs, ...(bytes > 0 && !isSteady && { isolatedBursts: bursts }) };
  }

  /** Returns the growth of the topics for which it is known. */
  growthByTopic(): ReadonlyMap<string, TopicGrowth> {
    return new Map(
      [...this.#topics.keys()].flatMap((topic) => {
        const growth = this.growth(topic);
        return growth === null ? [] : [[topic, growth]];
      }),
    );
  }

  #topicOf({ topic: name, topicId }: ObservedReplica): Topic {
    const known = this.#topics.get(name);
    if (known?.topicId === topicId) return known;
    const topic: Topic = {
      topicId,
      readings: new Map(),
      measured: { bytes: 0, offsets: 0 },
      logEnds: new Map(),
      writtenWallMs: null,
      addedBytes: 0,
      burstCount: 0,
      burstStartWallMs: -Infinity,
      activeMs: 0,
      activeUntilWallMs: -Infinity,
      marks: [],
    };
    this.#topics.set(name, topic);
    return topic;
  }
}
