// Collects the gaps between the acknowledgements of one producer's writes to one topic. No clock is read.
//
// An idle client and one whose records wait inside it send the same bytes, until a timestamp distinguishes them. A gap
// on one partition counts only if the brokers saw an obstacle, because the producer may just have chosen other
// partitions. A gap on the whole topic without one can still hide a wait for a coordinator or for metadata.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Gap, InstanceKey, OldestRecord, WriteGap } from '../../contract/producer-views.ts';
import { findOverdueMs, lengthOf, measurePause, wasIdle } from '../../contract/write-gaps.ts';
import { aftermathMs, pauseMsMin } from '../../core/clients/pauses.ts';
import { AcknowledgementSeries } from './acknowledgement-series.ts';
import { BurstCounter } from './burst-counter.ts';
import { RecordTimestamps } from './record-timestamps.ts';

export class ProducerGaps {
  /** The timeout in the producer's latest request. */
  timeoutMs: number | undefined;
  readonly #key: InstanceKey;
  readonly #firstSeenMs: number;
  readonly #ofTopic: AcknowledgementSeries;
  readonly #ofPartitions = new Map<number, AcknowledgementSeries>();
  /** The hash of a record in each partition's latest failed batch. */
  readonly #failedIds = new Map<number, number>();
  #mayRetryElsewhere = false;
  readonly #timestamps = new RecordTimestamps();
  /** Whether the timestamps were fresh when each partition's open gap met its obstacle. */
  readonly #wereFresh = new Map<number, boolean>();
  /** The acknowledgements on the whole topic, and their number and usual interval at each partition's latest one. */
  readonly #bursts = new BurstCounter();
  readonly #topicAtLatest = new Map<number, { readonly bursts: number; readonly intervalMs: number | null }>();

  constructor(key: InstanceKey, firstSeenMs: number) {
    this.#key = key;
    this.#firstSeenMs = firstSeenMs;
    this.#ofTopic = new AcknowledgementSeries(firstSeenMs);
  }

  get instance(): number {
    return this.#key.instance;
  }

  hasPartition(partition: number): boolean {
    return this.#ofPartitions.has(partition);
  }

  findLatestBrokerId(partition: number): number | null {
    return this.#ofPartitions.get(partition)?.latestBrokerId ?? null;
  }

  listPartitions(): readonly number[] {
    return [...this.#ofPartitions.keys()];
  }

  /** Records that a write to the partition could not have succeeded promptly at this time. */
  obstruct(partition: number, atMs: number): void {
    const series = this.#seriesOf(partition);
    if (!series.isObstructed) this.#wereFresh.set(partition, this.#timestamps.areFresh);
    series.obstruct(atMs, () => {
      // Until a partition has a rhythm of its own, that of the topic shows whether the producer is running.
      const rhythm = series.usualInterval.find() === null ? this.#ofTopic : series;
      return atMs - rhythm.latestMs <= findOverdueMs(rhythm.usualInterval.find());
    });
  }

  /** Returns the gaps that a response ends. `failureMs` is the time of the cluster's latest failure or repair. */
  add(brokerId: number, outcome: WriteOutcome, failureMs: number): readonly WriteGap[] {
    const { kind, partition, receivedMs, atMs } = outcome;
    const series = this.#seriesOf(partition);
    const isDoubtful = kind === 'sent' || (outcome.isStored === true && outcome.mayBeUnread === true);
    if (isDoubtful) {
      series.addDoubtfulAcknowledgement(atMs);
      this.#ofTopic.addDoubtfulAcknowledgement(atMs);
    }
    const isPrompt = atMs - receivedMs < pauseMsMin;
    const isSuccess = kind === 'accepted' || isDoubtful;
    if (!(isSuccess && isPrompt) && atMs >= series.latestMs) {
      this.obstruct(partition, receivedMs);
      series.addTroubledRequest(outcome);
    }
    if (kind !== 'accepted') return [];

    // The producer had to find this leader, which no broker sees. That began at the latest failure, if there was one.
    const hasFailedSince = failureMs >= series.latestMs;
    if (series.latestBrokerId === null) {
      if (hasFailedSince) series.obstruct(failureMs, () => false);
    } else if (series.latestBrokerId !== brokerId && atMs >= series.latestMs) {
      this.obstruct(partition, hasFailedSince ? failureMs : series.latestMs);
    }

    const isUndisturbed = !series.isObstructed;
    const intervalMs = isUndisturbed ? atMs - series.latestMs : null;
    const wereFresh = this.#wereFresh.get(partition) ?? this.#timestamps.areFresh;
    let oldest: OldestRecord | undefined;
    const findOldestRecord = (): OldestRecord | undefined => {
      if (!wereFresh) return undefined;
      // One partition has few samples of a sparse producer, and gets only its share of the topic's writes.
      const ofTopicMs = this.#ofTopic.usualInterval.findLongest() * this.#ofPartitions.size;
      const usualGapMsMax = Math.max(series.usualInterval.findLongest(), ofTopicMs);
      return (oldest ??= this.#timestamps.follow(outcome, usualGapMsMax, !isUndisturbed));
    };
    const ended = series.acknowledge(brokerId, outcome, isUndisturbed, findOldestRecord);
    const ofPartition = ended && this.#doubtIfRedirected(ended, partition);
    const ofTopic = this.#ofTopic.acknowledge(brokerId, outcome, isUndisturbed, findOldestRecord);
    this.#timestamps.add(outcome, intervalMs);
    if (!series.isObstructed) this.#wereFresh.delete(partition);
    this.#bursts.add(outcome);
    const bursts = this.#bursts.countUntil(outcome.lastAtMs ?? atMs);
    this.#topicAtLatest.set(partition, { bursts, intervalMs: this.#ofTopic.usualInterval.find() });
    const obstructed = ofPartition?.obstacle ? [this.locate(ofPartition, partition, 'partition')] : [];
    if (ofTopic === null) return obstructed;
    // An obstacle that arose late does not explain a gap, because the producer may already have been waiting.
    if (!ofPartition?.obstacle || wasIdle(ofPartition)) {
      const isNearFailure = ofTopic.fromMs <= failureMs + aftermathMs;
      return isNearFailure ? [...obstructed, this.locate(ofTopic, partition, 'topic')] : obstructed;
    }
    // A producer that spreads few keys over many partitions can be steady only on the whole topic.
    const explained = { ...ofTopic, obstacle: ofPartition.obstacle };
    const provesMore = measurePause(explained).least > measurePause(ofPartition).least;
    return provesMore ? [...obstructed, this.locate(explained, partition, 'topic')] : obstructed;
  }

  /**
   * No broker sees an attempt whose connection was refused. If the other partitions have made up for the writes that are
   * missing on this one, the producer may have sent them there, and its rhythm then proves no wait.
   */
  #doubtIfRedirected(gap: Gap, partition: number): Gap {
    const { bursts = 0, intervalMs = null } = this.#topicAtLatest.get(partition) ?? {};
    if (!this.#mayRetryElsewhere || !intervalMs || !gap.usualIntervalMs) return gap;
    const missingOnTopic = lengthOf(gap) / intervalMs - (this.#bursts.countBefore(gap.toMs) - bursts);
    const missingOnPartition = lengthOf(gap) / gap.usualIntervalMs;
    return missingOnTopic < missingOnPartition / 2 ? { ...gap, restMsMax: null } : gap;
  }

  /** Follows the retries of a producer that may choose another partition. A record that succeeds there waits no longer. */
  followRetry({ kind, partition, ids, atMs }: WriteOutcome): void {
    this.#mayRetryElsewhere = true;
    if (kind === 'retriable' && ids?.[0] !== undefined) this.#failedIds.set(partition, ids[0]);
    if (kind !== 'accepted') return;
    this.#failedIds.delete(partition);
    for (const [failed, id] of this.#failedIds) {
      if (ids?.includes(id) !== true) continue;
      this.#failedIds.delete(failed);
      this.#seriesOf(failed).addRedirectedRetry(atMs);
    }
  }

  /** Returns the usual interval of a producer whose next write is not overdue, and otherwise null. */
  findCurrentIntervalMs(nowMs: number): number | null {
    const intervalMs = this.#ofTopic.usualInterval.find();
    return nowMs - this.#ofTopic.latestMs <= findOverdueMs(intervalMs) ? intervalMs : null;
  }

  /** Returns the gap on a partition that has met an obstacle and has not ended, if there is one. */
  findOpen(partition: number, nowMs: number): Gap | null {
    const series = this.#ofPartitions.get(partition);
    return series?.isObstructed ? series.describeOpenGap(nowMs) : null;
  }

  /** Returns the obstructed gaps that no acknowledgement has ended. */
  listOpen(nowMs: number): readonly WriteGap[] {
    const open: WriteGap[] = [];
    let topicGap: Gap | null = null;
    for (const [partition, series] of this.#ofPartitions) {
      if (!series.isObstructed) continue;
      const located = this.locate(series.describeOpenGap(nowMs), partition, 'partition');
      if (this.#ofPartitions.size > 1) topicGap ??= this.#ofTopic.describeOpenGap(nowMs);
      open.push(topicGap === null ? located : { ...located, topicGap });
    }
    return open;
  }

  locate(gap: Gap, partition: number, scope: WriteGap['scope']): WriteGap {
    return { ...this.#key, partition, scope, timeoutMs: this.timeoutMs, gap };
  }

  #seriesOf(partition: number): AcknowledgementSeries {
    const series = this.#ofPartitions.get(partition) ?? new AcknowledgementSeries(this.#firstSeenMs);
    this.#ofPartitions.set(partition, series);
    return series;
  }
}
