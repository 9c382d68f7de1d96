// Collects the gaps between the acknowledgements of one client id's writes to one topic. No clock is read.
//
// An idle client and one whose records wait inside it send the same bytes, so nothing here estimates such a wait. A gap
// on one partition counts only if the brokers saw an obstacle, because the producer may just have chosen other
// partitions. A gap on the whole topic needs none: it also reveals a wait for a coordinator or for metadata.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Gap, WriteGap } from '../../contract/producer-views.ts';
import { findOverdueMs, isUnusual, wasIdle } from '../../contract/write-gaps.ts';
import { aftermathMs, pauseMsMin } from '../../core/pauses.ts';
import { AcknowledgementSeries } from './acknowledgement-series.ts';

export class ProducerGaps {
  readonly topic: string;
  /** The timeout in the producer's latest request. */
  timeoutMs: number | undefined;
  readonly #clientId: string;
  readonly #firstSeenMs: number;
  readonly #ofTopic: AcknowledgementSeries;
  readonly #ofPartitions = new Map<number, AcknowledgementSeries>();

  constructor(clientId: string, topic: string, firstSeenMs: number) {
    this.#clientId = clientId;
    this.topic = topic;
    this.#firstSeenMs = firstSeenMs;
    this.#ofTopic = new AcknowledgementSeries(firstSeenMs);
  }

  /** Records that a write to the partition could not have succeeded promptly at this time. */
  obstruct(partition: number, atMs: number): void {
    const series = this.#seriesOf(partition);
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
    const ofPartition = series.acknowledge(brokerId, outcome, isUndisturbed);
    const ofTopic = this.#ofTopic.acknowledge(brokerId, outcome, isUndisturbed);
    const obstructed = ofPartition?.obstacle ? [this.#locate(ofPartition, partition, 'partition')] : [];
    // A gap of the topic lies within that of the partition, so it adds nothing if the obstacle explains that one. An
    // obstacle that arose late does not, because the producer may already have been waiting for its coordinator.
    const isExplained = obstructed.some(({ gap }) => !wasIdle(gap));
    if (isExplained || ofTopic === null) return obstructed;
    const isNearFailure = ofTopic.fromMs <= failureMs + aftermathMs;
    if (!isNearFailure && !isUnusual(ofTopic)) return obstructed;
    return [...obstructed, this.#locate(ofTopic, partition, 'topic')];
  }

  /** Returns the usual interval of a producer whose next write is not overdue, and otherwise null. */
  findCurrentIntervalMs(nowMs: number): number | null {
    const intervalMs = this.#ofTopic.usualInterval.find();
    return nowMs - this.#ofTopic.latestMs <= findOverdueMs(intervalMs) ? intervalMs : null;
  }

  /** Returns the obstructed gaps that no acknowledgement has ended. */
  listOpen(nowMs: number): readonly WriteGap[] {
    const open: WriteGap[] = [];
    let topicGap: Gap | null = null;
    for (const [partition, series] of this.#ofPartitions) {
      if (!series.isObstructed) continue;
      const located = this.#locate(series.describeOpenGap(nowMs), partition, 'partition');
      if (this.#ofPartitions.size > 1) topicGap ??= this.#ofTopic.describeOpenGap(nowMs);
      open.push(topicGap === null ? located : { ...located, topicGap });
    }
    return open;
  }

  #locate(gap: Gap, partition: number, scope: WriteGap['scope']): WriteGap {
    return { clientId: this.#clientId, topic: this.topic, partition, scope, timeoutMs: this.timeoutMs, gap };
  }

  #seriesOf(partition: number): AcknowledgementSeries {
    const series = this.#ofPartitions.get(partition) ?? new AcknowledgementSeries(this.#firstSeenMs);
    this.#ofPartitions.set(partition, series);
    return series;
  }
}
