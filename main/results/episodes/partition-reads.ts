// Follows how far one group has received one partition during a failure. No clock is read.
//
// A wait begins with the first sample whose high watermark is beyond the group's position, and ends with the next response
// that has records. A response is doubtful if it may not have reached the group. It ends the proven part of a wait, but
// not the wait itself, unless the group later continues after it.
//
// A group that stalls after a response and then fetches all of it again may have handled that response or discarded it.
// Only the unbroken parts of such a wait are proven, and its whole span is an upper bound. The span is proven too if the
// group was seen to discard records, as KafkaJS does while it has no coordinator. If records that waited are sent again in
// any other way, no broker can see when their wait began or ended.

import type { PartitionView } from '../../contract/views.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import type { ServedRange } from '../../core/clients/reads.ts';

export type ReadWait = {
  readonly partition: string;
  /** The whole time in which readable records may have waited. */
  readonly fromMs: number;
  readonly toMs: number;
  /** The part in which they certainly did, or null if there is none. */
  readonly proven: { readonly fromMs: number; readonly toMs: number } | null;
  /** `deserted` means that the group has had no consumer since `toMs`, and `cut` that the next failure began then. */
  readonly end: 'read' | 'open' | 'deserted' | 'cut';
  /** Set if an earlier response seemed to end this wait, but the client may have discarded that response. */
  readonly isRepeated?: true;
};

/** Between `least` and `most` records were sent to the group again. */
export type Repeat = {
  readonly partition: string;
  readonly atMs: number;
  readonly least: number;
  readonly most: number;
};

/** The highest offset that the group had received up to a time. A lost record below it may have been processed. */
export type ReceivedOffset = {
  readonly partition: string;
  readonly atMs: number;
  /** The leader epoch under which the offset was received. */
  readonly leaderEpoch: number;
  /** The group has certainly received the records below `least`, and was not seen to be sent any from `most` on. */
  readonly least: number;
  readonly most: number;
  /** The group was not seen to receive the records below this offset, which were there before its first response. */
  readonly unreadBelow?: number;
};

type Step = { readonly atMs: number; readonly highWatermark: number; readonly leaderEpoch: number };

/** Offsets that had waited since `fromMs` when a response ended a wait. */
type Delayed = { readonly fromOffset: number; readonly toOffset: number; readonly fromMs: number };

/** A proven wait, with the start and the time of the response that ended it, until the group has read on. */
type Unsettled = {
  readonly wait: ReadWait;
  readonly fromOffset: number;
  readonly endedMs: number;
  /** The samples at which records have become readable since the wait began. */
  readonly steps: readonly Step[];
};

/** Only the first records of a wait can have been sent without a report. */
const stepsMax = 50;
const entriesMax = 500;

export class PartitionReads {
  waits: readonly ReadWait[] = [];
  repeats: readonly Repeat[] = [];
  /** The offsets that had been received at the end of each earlier leader epoch. */
  earlierOffsets: readonly ReceivedOffset[] = [];
  /** The records that a failed leader may have sent without reporting them, and that its successor sent afterwards. */
  unreported: readonly Repeat[] = [];
  /** The periods in which responses followed each other without a stall. */
  readonly served: { readonly fromMs: number; toMs: number }[] = [];
  /** The periods in which the leader had records beyond a high watermark that stalled, so that no group could read them. */
  readonly heldBack: { readonly fromMs: number; toMs: number; readonly highWatermark: number }[] = [];
  /** See `ReceivedOffset`. */
  unreadBelow = 0;
  readonly #partition: string;
  /** The end of the last response that certainly reached the group, and the time and leader epoch of that response. */
  #position: number;
  #readMs: number;
  #readEpoch: number;
  #received: ReceivedOffset;
  /** The samples beyond `#position` at which the high watermark had grown. */
  #steps: Step[] = [];
  #delayed: readonly Delayed[] = [];
  #unsettled: Unsettled | null = null;
  /** The start of the last response if the group had been sent that offset before, and otherwise null. */
  #refetchedOffset: number | null = null;
  /** The doubtful responses since `#readMs`, and the time of the first. */
  #doubtful: readonly { readonly range: ServedRange; readonly leaderEpoch: number }[] = [];
  #doubtfulMs = Infinity;
  /** The latest time at which the group committed records that it had received earlier, while it still had more. */
  #busyMs = -Infinity;
  #committed: number | null = null;
  /** A commit shows that the group received records, even if their response was doubtful or has not been reported. */
  #confirmedOffset = 0;
  #awaitsCommits: boolean;
  #view: PartitionView | undefined;
  /** The sample since which the partition has been offline, or Infinity. */
  #offlineMs = Infinity;

  /** `last` is the latest response before the measurement began. */
  constructor(partition: string, last: Omit<ServedRange, 'fromOffset' | 'firstMs'>, leaderEpoch: number) {
    this.#partition = partition;
    [this.#position, this.#readMs, this.#readEpoch] = [last.toOffset, last.lastMs, leaderEpoch];
    this.#received = { partition, atMs: last.lastMs, leaderEpoch, least: last.toOffset, most: last.toOffset };
    this.#awaitsCommits = last.awaitsCommits === true;
  }

  get received(): readonly ReceivedOffset[] {
    const { unreadBelow } = this;
    return [...this.earlierOffsets, this.#received].map((each) => (unreadBelow > 0 ? { ...each, unreadBelow } : each));
  }

  /** Takes the next response. Call it before `observe` for the same sample. */
  add(range: ServedRange, leaderEpoch: number, isDoubtful: boolean): void {
    this.#awaitsCommits ||= range.awaitsCommits === true;
    if (range.toOffset <= range.fromOffset) return;
    this.#countRepeats(range, leaderEpoch, isDoubtful);
    if (isDoubtful) {
      this.#doubtfulMs = Math.min(this.#doubtfulMs, range.firstMs);
      const earlier = this.#doubtful.filter((each) => each.range.fromOffset < range.fromOffset);
      this.#doubtful = [...earlier, { range, leaderEpoch }].slice(0, entriesMax);
      return;
    }
    this.#confirm(range.fromOffset);
    this.#doubtful = [];
    this.#advance(range, leaderEpoch);
  }

  /** Takes the time of a response that may have gone to another reader. It only ends the proven part of a wait. */
  addPossible(atMs: number): void {
    this.#doubtfulMs = Math.min(this.#doubtfulMs, atMs);
  }

  /** Whether the group has been sent waiting records again since a wait that began before `atMs`, and has not read on. */
  isRelapsing(atMs: number, nowMs: number): boolean {
    if (this.#unsettled === null || this.#unsettled.wait.fromMs >= atMs) return false;
    const { wait, endedMs } = this.#unsettled;
    return endedMs > wait.toMs && (this.#steps.length > 0 || nowMs - endedMs < stallMsMin);
  }

  /** A fetch or a commit at an offset shows that the doubtful responses below it did reach the group. */
  #confirm(offset: number): void {
    const confirmed = this.#doubtful.filter(({ range }) => range.toOffset <= offset && range.toOffset > this.#position);
    this.#doubtful = this.#doubtful.filter(({ range }) => range.toOffset > offset);
    for (const { range, leaderEpoch } of confirmed) {
      this.#advance(range, leaderEpoch);
      this.#received = { ...this.#received, least: Math.max(this.#received.least, range.toOffset) };
    }
  }

  #advance({ fromOffset, toOffset, firstMs, lastMs }: ServedRange, leaderEpoch: number): void {
    if (lastMs < this.#readMs) return;
    const previous = this.served.at(-1);
    const delayed = this.#delayed.find((each) => fromOffset < each.toOffset && toOffset > each.fromOffset);
    const isSentAgain = previous !== undefined && fromOffset < this.#position && delayed === undefined;
    if (previous !== undefined && firstMs - previous.toMs < stallMsMin) previous.toMs = lastMs;
    else if (this.served.push({ fromMs: firstMs, toMs: lastMs }) > entriesMax) this.served.shift();
    // The fetch offset shows that the group already had the earlier records, although no broker reported them.
    const first = this.#steps.find(({ highWatermark }) => highWatermark > fromOffset);
    const readableMs =
      first?.atMs ?? (this.#steps.length < stepsMax ? Infinity : (this.#steps.at(-1)?.atMs ?? Infinity));
    // The client may have discarded the last response, in which case its records have waited since then.
    const fromMs = isSentAgain ? Math.min(readableMs, this.#readMs) : readableMs;
    if (delayed !== undefined) this.#extendWait(delayed, firstMs);
    this.#settle(fromOffset, firstMs, lastMs);
    if (firstMs - fromMs >= pauseMsMin) {
      const wait = this.#toWait(fromMs, first?.atMs, firstMs, 'read');
      this.waits = [...this.waits, wait].slice(-entriesMax);
      if (wait.proven !== null) this.#unsettled ??= { wait, fromOffset, endedMs: firstMs, steps: [...this.#steps] };
      const endOffset = toOffset > this.#position ? toOffset : (this.#steps.at(-1)?.highWatermark ?? toOffset);
      const waited = { fromOffset: Math.max(fromOffset, this.#position), toOffset: endOffset, fromMs };
      this.#delayed = [...this.#delayed, waited].slice(-stepsMax);
    }
    const unread = this.#steps.findLast(({ atMs, highWatermark }) => atMs <= lastMs && highWatermark > toOffset);
    const later = this.#steps.filter(({ atMs, highWatermark }) => atMs > lastMs && highWatermark > toOffset);
    this.#steps = unread === undefined ? later : [{ ...unread, atMs: lastMs, leaderEpoch }, ...later];
    this.#refetchedOffset = fromOffset < this.#position ? fromOffset : null;
    [this.#position, this.#readMs, this.#readEpoch, this.#doubtfulMs] = [toOffset, lastMs, leaderEpoch, Infinity];
    this.#confirmedOffset = 0;
  }

  /** Continues the latest wait if a response repeats all that the group has received since, and drops it once it reads on. */
  #settle(fromOffset: number, firstMs: number, lastMs: number): void {
    if (this.#unsettled === null) return;
    const { wait, fromOffset: stalledOffset, endedMs } = this.#unsettled;
    if (fromOffset >= this.#position) {
      if (lastMs - endedMs >= stallMsMin) this.#unsettled = null;
      return;
    }
    const steps = [...this.#unsettled.steps, ...this.#steps].slice(0, entriesMax);
    this.#unsettled = { ...this.#unsettled, endedMs: firstMs, steps };
    if (fromOffset > stalledOffset) return;
    const isJoined = (each: ReadWait): boolean => each.isRepeated === true && each.toMs > wait.fromMs;
    const fromMs = Math.min(wait.fromMs, ...this.waits.filter(isJoined).map((each) => each.fromMs));
    const whole = this.#toWait(fromMs, this.#findDiscardedMs(fromOffset, steps), firstMs, 'read');
    this.waits = [...this.waits.filter((each) => !isJoined(each)), whole].slice(-entriesMax);
  }

  /**
   * Returns the time at which the first record that the group discarded had become readable, or nothing if it was not seen
   * to discard any. A group that returns to `fromOffset` had not committed the higher offset of its previous fetch. If that
   * fetch repeated records, the client was therefore dropping what it received, after at most one record per response.
   */
  #findDiscardedMs(fromOffset: number, steps: readonly Step[]): number | undefined {
    const refetched = this.#refetchedOffset;
    if (refetched === null || refetched <= fromOffset) return undefined;
    return steps.find(({ highWatermark }) => highWatermark > refetched + 1)?.atMs;
  }

  /** Adds a wait without a proven part for a response with offsets whose wait an earlier response seemed to end. */
  #extendWait(delayed: Delayed, toMs: number): void {
    const wait: ReadWait = { ...this.#toWait(delayed.fromMs, undefined, toMs, 'read'), isRepeated: true };
    const others = this.waits.filter(({ fromMs, isRepeated }) => !isRepeated || fromMs !== wait.fromMs);
    this.waits = [...others, wait].slice(-entriesMax);
  }

  #countRepeats(range: ServedRange, leaderEpoch: number, isDoubtful: boolean): void {
    const { fromOffset, toOffset, firstMs: atMs, lastMs } = range;
    const [partition, before] = [this.#partition, this.#received];
    const countBelow = (offset: number): number => Math.max(0, Math.min(toOffset, offset) - fromOffset);
    const least = isDoubtful || range.isSparse === true ? 0 : countBelow(before.least);
    const most = countBelow(before.most);
    if (most > 0) {
      const kept = this.repeats.slice(0, entriesMax - 1);
      const [last] = this.repeats.slice(entriesMax - 1);
      const sum = { least: least + (last?.least ?? 0), most: most + (last?.most ?? 0) };
      this.repeats = [...kept, { partition, atMs, ...sum }];
    }
    if (leaderEpoch !== before.leaderEpoch) {
      this.earlierOffsets = [...this.earlierOffsets, before].slice(-entriesMax);
      const inherited = this.#steps.find((each) => each.leaderEpoch === leaderEpoch)?.highWatermark ?? toOffset;
      const possible = countBelow(inherited) - most;
      if (possible > 0) this.unreported = [...this.unreported, { partition, atMs, least: 0, most: possible }];
    }
    this.#received = {
      partition,
      atMs: lastMs,
      leaderEpoch,
      least: isDoubtful ? before.least : Math.max(before.least, toOffset),
      most: Math.max(before.most, toOffset),
    };
  }

  observe(view: PartitionView | undefined, committed: number | null, isOffline: boolean, nowMs: number): void {
    [this.#view, this.#offlineMs] = [view, isOffline ? Math.min(this.#offlineMs, nowMs) : Infinity];
    if (committed !== null && this.#committed !== null && committed > this.#committed) {
      this.#confirm(committed);
      if (committed < this.#position) this.#busyMs = nowMs;
      else this.#confirmedOffset = committed;
    }
    this.#committed = committed ?? this.#committed;
    if (view === undefined || view.highWatermark === null) return;
    const { highWatermark, leaderEpoch } = view;
    if ((view.logEndOffset ?? 0) > highWatermark) this.#addHeldBack(highWatermark, nowMs);
    const last = this.#steps.at(-1);
    const isNew = highWatermark > (last?.highWatermark ?? -1) || leaderEpoch !== last?.leaderEpoch;
    if (highWatermark > this.#position && isNew && (this.#steps.length < stepsMax || leaderEpoch !== last?.leaderEpoch))
      this.#steps.push({ atMs: nowMs, highWatermark, leaderEpoch });
  }

  #addHeldBack(highWatermark: number, nowMs: number): void {
    const last = this.heldBack.at(-1);
    if (last?.highWatermark === highWatermark) {
      last.toMs = nowMs;
      return;
    }
    // Healthy replication also leaves the high watermark behind for a moment.
    if (last !== undefined && last.toMs - last.fromMs < stallMsMin) this.heldBack.pop();
    if (this.heldBack.push({ fromMs: nowMs, toMs: nowMs, highWatermark }) > entriesMax) this.heldBack.shift();
  }

  /** Returns the wait that no response has ended, counted until `toMs`. */
  findOpenWait(toMs: number, end: 'open' | 'deserted'): ReadWait | undefined {
    const unread = this.#steps.filter(({ highWatermark }) => highWatermark > this.#confirmedOffset);
    const [first] = unread;
    if (first === undefined || (end === 'open' && toMs - first.atMs < pauseMsMin)) return undefined;
    // A failed leader may have sent its last records without reporting that, so only later records certainly wait.
    const current = unread.filter(({ leaderEpoch }) => leaderEpoch === this.#view?.leaderEpoch);
    const proof = this.#view?.leaderEpoch === this.#readEpoch ? first : current[1];
    const untilMs = Math.max(first.atMs, toMs);
    const { proven } = this.#toWait(first.atMs, proof?.atMs, Math.min(untilMs, this.#offlineMs - stallMsMin), end);
    return { partition: this.#partition, fromMs: first.atMs, toMs: untilMs, proven, end };
  }

  #toWait(fromMs: number, provenMs: number | undefined, toMs: number, end: ReadWait['end']): ReadWait {
    const proven = { fromMs: Math.max(provenMs ?? Infinity, this.#busyMs), toMs: Math.min(toMs, this.#doubtfulMs) };
    const isProven = !this.#awaitsCommits && proven.toMs - proven.fromMs >= pauseMsMin;
    return { partition: this.#partition, fromMs, toMs, proven: isProven ? proven : null, end };
  }
}
