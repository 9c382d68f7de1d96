// Decides whether the timestamps of one producer's records show when they were sent. No clock is read.
//
// They do if its records arrive fresh while nothing hinders them. Event times, copied times and another clock all fail
// this test, which must be passed both before and after a gap, because a clock can change and a backlog can begin.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { OldestRecord } from '../../contract/producer-views.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';

type MutableRecord = { -readonly [Name in keyof OldestRecord]: OldestRecord[Name] };

/** Two clocks of one computer differ by less than this. */
const aheadMsMax = 50;
/** A busy machine delays a batch now and then, so only most of the latest samples must be fresh. */
const samples = { min: 2, max: 8, freshShareMin: 0.65 };
/** The retries of the requests that were in flight arrive within this time of the first acknowledgement after a gap. */
const retryMsMax = 1000;
const unconfirmedMax = 1000;

export class RecordTimestamps {
  /** Whether each of the latest undisturbed batches was fresh. */
  readonly #samples: boolean[] = [];
  #hasSeenBatch = false;
  /** Records from before this time may have queued behind an obstacle, so their age shows nothing about the clock. */
  #backlogUntilMs = -Infinity;
  /** The records that still need a fresh batch after them, each with the number of samples since. */
  readonly #unconfirmed = new Map<MutableRecord, number>();
  /** The record that ended the latest obstructed gap of each partition. */
  readonly #latest = new Map<number, MutableRecord>();

  get areFresh(): boolean {
    const count = this.#samples.length;
    return count >= samples.min && this.#samples.filter(Boolean).length >= samples.freshShareMin * count;
  }

  /** Takes every acknowledgement. `intervalMs` is the time since the partition's previous one, if it was undisturbed. */
  add({ partition, createdMs, receivedMs, atMs }: WriteOutcome, intervalMs: number | null): void {
    if (createdMs === undefined) {
      this.#samples.length = 0;
      return;
    }
    const latest = this.#latest.get(partition);
    if (latest !== undefined) {
      // With several requests in flight, a retry can follow younger records.
      if (!latest.isConfirmed || atMs - latest.acknowledgedMs < retryMsMax)
        latest.createdMs = Math.min(latest.createdMs, createdMs);
      latest.usualGapMsMax = Math.max(latest.usualGapMsMax, intervalMs ?? 0);
    }
    const ageMs = receivedMs - createdMs;
    const isFresh = ageMs >= -aheadMsMax && ageMs < pauseMsMin;
    // The first batch has also waited for a connection and a producer id.
    const isFirst = !this.#hasSeenBatch;
    this.#hasSeenBatch = true;
    if (intervalMs === null && !isFresh) this.#backlogUntilMs = Math.max(this.#backlogUntilMs, atMs);
    else if (isFresh || !(isFirst || createdMs < this.#backlogUntilMs)) this.#addSample(isFresh, createdMs);
  }

  /** Returns the oldest record of the batch that ends a gap. It is updated in place, until a later batch confirms it. */
  follow(
    { partition, createdMs, atMs }: WriteOutcome,
    usualGapMsMax: number,
    isObstructed: boolean,
  ): OldestRecord | undefined {
    if (createdMs === undefined || createdMs > atMs + aheadMsMax) return undefined;
    const record = { createdMs, acknowledgedMs: atMs, isConfirmed: false, usualGapMsMax };
    if (this.#unconfirmed.size < unconfirmedMax) this.#unconfirmed.set(record, 0);
    if (isObstructed) this.#latest.set(partition, record);
    return record;
  }

  #addSample(isFresh: boolean, createdMs: number): void {
    if (this.#samples.push(isFresh) > samples.max) this.#samples.shift();
    for (const [record, count] of this.#unconfirmed) {
      // The record itself confirms the clock if it was fresh.
      if (createdMs < record.acknowledgedMs - pauseMsMin && isFresh) continue;
      record.isConfirmed = isFresh && this.areFresh;
      if (record.isConfirmed || count >= samples.max) this.#unconfirmed.delete(record);
      else this.#unconfirmed.set(record, count + 1);
    }
  }
}
