// Finds the gaps between the acknowledgements that one producer got for one partition, or for a whole topic.
//
// Invariant: no reported acknowledgement lies inside a gap. Brokers report independently, and a frozen one reports only
// after it has resumed, so an acknowledgement can arrive after later ones. It then shortens the gap that contains it.

import type { WriteOutcome } from '../../broker/contract.ts';
import type { Gap, OldestRecord, Span } from '../../contract/producer-views.ts';
import { lengthOf } from '../../contract/write-gaps.ts';
import { pauseMsMin } from '../../core/clients/pauses.ts';
import { UsualInterval } from './usual-interval.ts';
import { provesPresence } from './client-presence.ts';

type MutableGap = { -readonly [Name in keyof Gap]: Gap[Name] };

/** The observations since the latest acknowledgement. */
type OpenGap = Pick<MutableGap, 'obstacle' | 'requests' | 'presentMs' | 'slowestRequestMs' | 'lastError'>;

const correctableGapsMax = 20;
const doubtfulTimesMax = 200;
/** For this long after a pause, acknowledgements follow the producer's backlog and retries instead of its rhythm. */
const backlogMs = 1000;

const createOpenGap = (): OpenGap => ({
  obstacle: null,
  requests: null,
  presentMs: -Infinity,
  slowestRequestMs: 0,
  lastError: null,
});

export class AcknowledgementSeries {
  readonly usualInterval = new UsualInterval();
  /** The time of the latest acknowledgement, or the start of the observation if there was none. */
  #latestMs: number;
  #latestBrokerId: number | null = null;
  #open = createOpenGap();
  /** The latest troubled requests of the open gap between which a record was waiting all the time. */
  #troubledRun: Span | null = null;
  #obstructedUntilMs = -Infinity;
  #backlogUntilMs = -Infinity;
  readonly #correctableGaps: MutableGap[] = [];
  /** The times of the acknowledgements that have left, but may not have been read. */
  readonly #doubtfulTimesMs: number[] = [];

  constructor(observedSinceMs: number) {
    this.#latestMs = observedSinceMs;
  }

  get latestMs(): number {
    return this.#latestMs;
  }

  get latestBrokerId(): number | null {
    return this.#latestBrokerId;
  }

  get isObstructed(): boolean {
    return this.#open.obstacle !== null;
  }

  /** `wasWriting` is called only for the first obstacle of a gap. */
  obstruct(atMs: number, wasWriting: () => boolean): void {
    this.#open.obstacle ??= { atMs, wasWriting: wasWriting() };
    this.#obstructedUntilMs = Math.max(this.#obstructedUntilMs, atMs);
  }

  /** Takes a request that has failed or is overdue. It proves that the producer had something to write. */
  addTroubledRequest(outcome: WriteOutcome): void {
    const { receivedMs, atMs, error } = outcome;
    const open = this.#open;
    this.#obstructedUntilMs = Math.max(this.#obstructedUntilMs, atMs);
    const fromMs = this.#troubledRun?.fromMs ?? Math.max(receivedMs, this.#latestMs);
    const run = (this.#troubledRun = { fromMs, toMs: Math.max(atMs, this.#troubledRun?.toMs ?? fromMs) });
    if (open.requests === null || lengthOf(run) >= lengthOf(open.requests)) open.requests = run;
    if (provesPresence(outcome)) open.presentMs = Math.max(open.presentMs, atMs);
    open.slowestRequestMs = Math.max(open.slowestRequestMs, atMs - receivedMs);
    open.lastError = error ?? open.lastError;
  }

  /** Takes the success of a failed record on another partition. Nothing waits here until the next troubled request. */
  addRedirectedRetry(atMs: number): void {
    this.addDoubtfulAcknowledgement(atMs);
    this.#troubledRun = null;
  }

  addDoubtfulAcknowledgement(atMs: number): void {
    for (const gap of this.#correctableGaps) gap.certain = keepLongerSide(gap.certain, atMs, atMs);
    if (this.#doubtfulTimesMs.at(-1) !== atMs) this.#doubtfulTimesMs.push(atMs);
    if (this.#doubtfulTimesMs.length > doubtfulTimesMax) this.#doubtfulTimesMs.shift();
  }

  /**
   * Returns the gap that an acknowledgement ends, or null if it was short. A late report can still shorten it. Only an
   * undisturbed write counts towards the usual interval. `findOldestRecord` is called only if a gap ends.
   */
  acknowledge(
    brokerId: number,
    { atMs, lastAtMs = atMs, batches = 1 }: WriteOutcome,
    isUndisturbed: boolean,
    findOldestRecord: () => OldestRecord | undefined,
  ): Gap | null {
    if (atMs < this.#latestMs) {
      this.#correct(atMs, lastAtMs);
      return null;
    }
    const isLong = Math.max(atMs - this.#latestMs, this.#open.slowestRequestMs) >= pauseMsMin;
    const gap = isLong ? { ...this.describeOpenGap(atMs), hasEnded: true, oldestRecord: findOldestRecord() } : null;
    if (gap !== null) this.#correctableGaps.push(gap);
    if (this.#correctableGaps.length > correctableGapsMax) this.#correctableGaps.shift();

    if (gap !== null && gap.usualIntervalMs !== null && !isUndisturbed) this.#backlogUntilMs = atMs + backlogMs;
    if (this.#latestBrokerId !== null && isUndisturbed && atMs >= this.#backlogUntilMs) {
      this.usualInterval.add(atMs - this.#latestMs);
      if (batches > 1) this.usualInterval.add((lastAtMs - atMs) / (batches - 1));
    }
    this.#latestMs = lastAtMs;
    this.#latestBrokerId = brokerId;
    const obstacleMs = Math.max(lastAtMs, this.#open.obstacle?.atMs ?? lastAtMs);
    this.#open = createOpenGap();
    this.#troubledRun = null;
    // An acknowledgement that is reported late does not remove an obstacle that was seen after it.
    if (this.#obstructedUntilMs > lastAtMs) this.#open.obstacle = { atMs: obstacleMs, wasWriting: true };
    return gap;
  }

  describeOpenGap(nowMs: number): Gap {
    const span = { fromMs: this.#latestMs, toMs: Math.max(nowMs, this.#latestMs) };
    const certain = this.#doubtfulTimesMs.reduce((rest: Span, atMs) => keepLongerSide(rest, atMs, atMs), span);
    const { fromMs, toMs } = span;
    const rhythm = { usualIntervalMs: this.usualInterval.find(), restMsMax: this.usualInterval.findLongestRestMs() };
    return { fromMs, toMs, ...this.#open, ...rhythm, certain, hasEnded: false };
  }

  #correct(firstMs: number, lastMs: number): void {
    this.#latestMs = Math.max(this.#latestMs, lastMs);
    for (const gap of this.#correctableGaps) {
      const { fromMs, toMs } = keepLongerSide(gap, firstMs, lastMs);
      gap.fromMs = fromMs;
      gap.toMs = toMs;
      gap.certain = keepLongerSide(gap.certain, firstMs, lastMs);
    }
  }
}

/** Removes the time from `firstMs` to `lastMs` from a span, and returns the longer of the remaining parts. */
function keepLongerSide({ fromMs, toMs }: Span, firstMs: number, lastMs: number): Span {
  if (lastMs <= fromMs || firstMs >= toMs) return { fromMs, toMs };
  if (firstMs - fromMs >= toMs - lastMs) return { fromMs, toMs: Math.max(fromMs, firstMs) };
  return { fromMs: Math.min(lastMs, toMs), toMs };
}
