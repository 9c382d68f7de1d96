// Tracks the in-flight records of one share partition (KIP-932) as offset ranges: acquisition, acknowledgement and lock
// expiry. It does no I/O.
//
// The ranges cover every offset from `startOffset` up to `nextOffset` without gaps. A range normally goes from
// available to acquired, which increments its delivery count, and from there to available, acknowledged or archived. If
// a read starts at offsets that compaction has removed, they are archived without being acquired.
//
// While an acknowledgement or release is being written to the share coordinator, the range keeps its previous state in
// `before` for rollback, and cannot be acquired, acknowledged or released.

import { assert } from '../../core/assert.ts';

export type DeliveryState = 'available' | 'acquired' | 'acknowledged' | 'archived';

type RangeState = {
  readonly state: DeliveryState;
  readonly deliveryCount: number;
  /** The member that holds the acquisition lock, or '' if the range is not acquired. */
  readonly memberId: string;
  /** Monotonic time at which the acquisition lock expires. */
  readonly lockedUntilMs: number;
};

type Range = RangeState & {
  readonly firstOffset: number;
  readonly lastOffset: number;
  /**
   * The number of records that the range had when it was created; splitting the range does not change it. After
   * repeated failed deliveries, only a fraction of this count is redelivered at a time (see `throttledCount`).
   */
  readonly originalCount: number;
  readonly change: PendingShareStateWrite | null;
  readonly before: RangeState | null;
};

/**
 * Identifies one pending write to the share coordinator. Every offset range that the write changes is tagged with this
 * token until the write completes.
 */
export type PendingShareStateWrite = { readonly id: symbol };

export type DeliveredOffsetRange = {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryCount: number;
};

/** An offset range in the form that the share coordinator stores. `deliveryState` is an id of Kafka's `RecordState`. */
export type PersistedOffsetRange = DeliveredOffsetRange & { readonly deliveryState: number };

export type AcknowledgeType = 'gap' | 'accept' | 'release' | 'reject' | 'renew';

export type AcknowledgementBatch = {
  readonly firstOffset: number;
  readonly lastOffset: number;
  /** Either one acknowledge type for the whole batch, or one per offset. */
  readonly types: readonly AcknowledgeType[];
};

/** The share group's current limits on delivery attempts and on in-flight records. */
export type DeliveryLimits = { readonly deliveryCountLimit: number; readonly recordLocksMax: number };

export type AcquireRequest = {
  readonly memberId: string;
  readonly lockedUntilMs: number;
  /** The offset that `batches` were read from. */
  readonly fetchOffset: number;
  /** The first and last offset of each record batch that was read, in log order. */
  readonly batches: readonly { readonly firstOffset: number; readonly lastOffset: number }[];
  readonly recordsMax: number;
  /**
   * The ShareFetch request's BatchSize. Records delivered for the first time are split, at batch boundaries, into
   * ranges of about this many records. Ignored if `isStrict` is true.
   */
  readonly recordsPerRange: number;
  /** If true, never acquire more than `recordsMax`. Otherwise the limit may be exceeded to complete a batch. */
  readonly isStrict: boolean;
};

export type AcknowledgeFailureReason =
  | 'not-acquired'
  | 'in-change'
  | 'not-owner'
  | 'unknown-offsets'
  | 'past-first'
  | 'past-last';

const stateCodes: Readonly<Record<DeliveryState, number>> = {
  available: 0,
  acquired: 1,
  acknowledged: 2,
  archived: 4,
};
const noMember = '';
/**
 * The minimum number of failed deliveries before redelivery is throttled. Throttling redelivers fewer records at a
 * time, to isolate one that consumers cannot process.
 */
const throttledDeliveriesMin = 2;

/** Returns the last offset of the batch that contains `offset`, or `offset` itself if no batch does. */
function endOfBatch(batches: AcquireRequest['batches'], offset: number): number {
  return (
    batches.find(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset)?.lastOffset ?? offset
  );
}

export class InFlightRecords {
  /** The share partition start offset. This instance delivers no records below it. */
  startOffset = 0;
  /** The first offset after the in-flight ranges, where the delivery of new records continues. */
  nextOffset = 0;
  #ranges: Range[] = [];

  /** Restores the state persisted by the share coordinator. Gaps between stored ranges become available ranges. */
  load(startOffset: number, stored: readonly PersistedOffsetRange[]): void {
    this.startOffset = startOffset;
    this.nextOffset = startOffset;
    this.#ranges = [];
    for (const { firstOffset, lastOffset, deliveryState, deliveryCount } of stored) {
      assert(
        firstOffset >= this.nextOffset && lastOffset >= firstOffset,
        `share state batches are out of order at offset ${firstOffset}`,
      );
      if (firstOffset > this.nextOffset) this.#append(this.nextOffset, firstOffset - 1, unlockedState('available', 0));
      this.#append(firstOffset, lastOffset, unlockedState(stateOf(deliveryState), deliveryCount));
    }
    this.advance();
  }

  // ── queries ──

  /** The first offset that can be acquired. */
  get nextFetchOffset(): number {
    const free = this.#ranges.find(isAcquirable);
    return free === undefined ? this.nextOffset : free.firstOffset;
  }

  canAcquire({ recordLocksMax }: DeliveryLimits): boolean {
    return this.nextFetchOffset !== this.nextOffset || this.#inFlightCount < recordLocksMax;
  }

  get #inFlightCount(): number {
    return this.nextOffset - this.startOffset;
  }

  /** The number of acknowledged or archived records at or after `startOffset`. */
  get deliveryCompleteCount(): number {
    let count = 0;
    for (const range of this.#ranges) if (isTerminal(range)) count += range.lastOffset - range.firstOffset + 1;
    return count;
  }

  /**
   * The time at which the next acquisition lock expires, or null if there is none. Ranges with a pending write are
   * ignored.
   */
  get nextUnlockMs(): number | null {
    let first: number | null = null;
    for (const { state, change, lockedUntilMs } of this.#ranges) {
      if (state === 'acquired' && change === null) first = Math.min(first ?? lockedUntilMs, lockedUntilMs);
    }
    return first;
  }

  // ── delivery ──

  /** Acquires available records from `wanted.batches`, up to the limits, and returns the acquired ranges. */
  acquire(wanted: AcquireRequest, limits: DeliveryLimits): DeliveredOffsetRange[] {
    const { batches, fetchOffset } = wanted;
    const firstRead = batches[0]?.firstOffset;
    const lastRead = batches.at(-1)?.lastOffset;
    if (firstRead === undefined || lastRead === undefined || lastRead < this.startOffset) return [];
    if (fetchOffset < firstRead) {
      // Archive the offsets that compaction has removed, and advance the start offset now. No consumer will ever
      // receive or acknowledge these offsets, so they could otherwise use up the limit on in-flight records
      // permanently.
      this.#archiveAvailable(fetchOffset, firstRead - 1);
      this.advance();
    }
    let capacity = Math.min(wanted.recordsMax, limits.recordLocksMax - this.#inFlightCount);
    let last = lastRead;
    if (capacity <= 0) {
      // The limit on in-flight records is reached. No new records may be acquired, but records below `nextOffset` can
      // still be redelivered.
      if (fetchOffset >= this.nextOffset) return [];
      capacity = Math.min(wanted.recordsMax, this.nextOffset - fetchOffset);
      last = Math.min(lastRead, this.nextOffset - 1);
    }
    if (capacity <= 0) return [];
    const acquiredRanges: DeliveredOffsetRange[] = [];
    const isThrottled = this.#acquireInFlight(
      wanted,
      limits,
      { first: firstRead, last, room: capacity },
      acquiredRanges,
    );
    const acquiredCount = countOf(acquiredRanges);
    if (!isThrottled && acquiredCount < capacity && last >= this.nextOffset) {
      this.#acquireNew(wanted, Math.max(firstRead, this.nextOffset), last, capacity - acquiredCount, acquiredRanges);
    }
    return acquiredRanges;
  }

  /**
   * Acquires available records below `nextOffset`. Returns true if redelivery is throttled because some records keep
   * failing. In that case the caller must not acquire any more records.
   */
  #acquireInFlight(
    { memberId, lockedUntilMs, batches, isStrict }: AcquireRequest,
    { deliveryCountLimit }: DeliveryLimits,
    { first, last, room }: { readonly first: number; readonly last: number; readonly room: number },
    acquiredRanges: DeliveredOffsetRange[],
  ): boolean {
    const throttledFrom = Math.max(throttledDeliveriesMin, Math.ceil(deliveryCountLimit / 2));
    const before = this.#ranges;
    const after: Range[] = [];
    let acquiredCount = 0;
    let isThrottled = false;
    for (const range of before) {
      const from = Math.max(first, range.firstOffset);
      let to = Math.min(last, range.lastOffset);
      if (!isAcquirable(range) || from > to || acquiredCount >= room || isThrottled) {
        after.push(range);
        continue;
      }
      if (range.deliveryCount >= throttledFrom) {
        isThrottled = true;
        if (acquiredCount > 0) {
          after.push(range);
          continue;
        }
        to = Math.min(to, from + throttledCount(range, throttledFrom, deliveryCountLimit) - 1);
      }
      const limit = Math.min(to, from + (room - acquiredCount) - 1);
      // Unless the record limit is strict, round up to the end of the record batch.
      to = isStrict ? limit : Math.min(to, endOfBatch(batches, limit));
      const deliveryCount = range.deliveryCount + 1;
      const acquired = { state: 'acquired', deliveryCount, memberId, lockedUntilMs } as const;
      after.push(...split(range, from, to, (part) => ({ ...part, ...acquired })));
      acquiredCount += to - from + 1;
      addDelivered(acquiredRanges, { firstOffset: from, lastOffset: to, deliveryCount });
    }
    this.#ranges = after;
    return isThrottled;
  }

  #acquireNew(
    wanted: AcquireRequest,
    first: number,
    lastRead: number,
    capacity: number,
    acquiredRanges: DeliveredOffsetRange[],
  ): void {
    const { batches, memberId, lockedUntilMs, isStrict, recordsPerRange } = wanted;
    if (this.#ranges.length === 0) {
      // Move the start offset up to the first record that was read, because compaction has removed any offsets before
      // it.
      this.startOffset = Math.max(this.startOffset, first);
      this.nextOffset = Math.max(this.nextOffset, first);
    } else if (first > this.nextOffset) {
      this.#append(this.nextOffset, first - 1, unlockedState('archived', 0));
    }
    let last = Math.min(lastRead, first + capacity - 1);
    if (!isStrict) last = Math.min(lastRead, endOfBatch(batches, last));
    this.#append(first, last, { state: 'acquired', deliveryCount: 1, memberId, lockedUntilMs });
    let rowFirst = first;
    for (const { firstOffset } of batches) {
      if (isStrict || firstOffset > last || firstOffset - rowFirst < recordsPerRange) continue;
      acquiredRanges.push({ firstOffset: rowFirst, lastOffset: firstOffset - 1, deliveryCount: 1 });
      rowFirst = firstOffset;
    }
    acquiredRanges.push({ firstOffset: rowFirst, lastOffset: last, deliveryCount: 1 });
  }

  /**
   * Archives records that were just acquired but belong to an aborted transaction, so that they are never delivered.
   */
  archiveAcquired(first: number, last: number): void {
    this.#map(first, last, (part) =>
      part.state === 'acquired' ? { ...part, ...unlockedState('archived', part.deliveryCount) } : part,
    );
  }

  #archiveAvailable(first: number, last: number): void {
    this.#map(first, last, (part) =>
      isAcquirable(part) ? { ...part, ...unlockedState('archived', part.deliveryCount) } : part,
    );
  }

  // ── acknowledgement and release ──

  /**
   * Applies a member's acknowledgements atomically. Returns the ranges to persist, or the reason for rejecting all of
   * them.
   */
  acknowledge(
    memberId: string,
    batches: readonly AcknowledgementBatch[],
    change: PendingShareStateWrite,
    { deliveryCountLimit, renewedUntilMs }: { readonly deliveryCountLimit: number; readonly renewedUntilMs: number },
  ): AcknowledgeFailureReason | PersistedOffsetRange[] {
    const before = this.#ranges;
    const stored: PersistedOffsetRange[] = [];
    for (const batch of batches) {
      if (batch.lastOffset < this.startOffset) continue;
      const refused = this.#findRejection(memberId, batch);
      if (refused !== null) {
        this.#ranges = before;
        return refused;
      }
      for (const { first, last, type } of runsOf(batch, this.startOffset)) {
        this.#map(first, last, (part) => {
          if (type === 'renew') return { ...part, lockedUntilMs: renewedUntilMs };
          const next = withPendingChange(part, stateAfterAcknowledgement(type, part, deliveryCountLimit), change);
          stored.push(toPersistedRange(next));
          return next;
        });
      }
    }
    return stored;
  }

  #findRejection(memberId: string, { firstOffset, lastOffset }: AcknowledgementBatch): AcknowledgeFailureReason | null {
    if (this.#ranges.length === 0) return 'unknown-offsets';
    if (firstOffset >= this.nextOffset) return 'past-first';
    if (lastOffset >= this.nextOffset) return 'past-last';
    const first = Math.max(firstOffset, this.startOffset);
    for (const range of this.#ranges) {
      if (range.lastOffset < first || range.firstOffset > lastOffset) continue;
      if (range.change !== null) return 'in-change';
      if (range.state !== 'acquired') return 'not-acquired';
      if (range.memberId !== memberId) return 'not-owner';
    }
    return null;
  }

  /**
   * Releases the records that a departed member has acquired, or archives them if they have reached the delivery count
   * limit. Skips records whose state is being written to the share coordinator.
   */
  release(memberId: string, change: PendingShareStateWrite, deliveryCountLimit: number): PersistedOffsetRange[] {
    return this.#releaseMatching(deliveryCountLimit, change, (range) => range.memberId === memberId);
  }

  /**
   * Releases the records whose lock has expired, or archives them if they have reached the delivery count limit. This
   * takes effect immediately, even if it cannot be persisted.
   */
  expire(nowMs: number, deliveryCountLimit: number): PersistedOffsetRange[] {
    return this.#releaseMatching(deliveryCountLimit, null, ({ lockedUntilMs }) => lockedUntilMs <= nowMs);
  }

  #releaseMatching(
    limit: number,
    change: PendingShareStateWrite | null,
    shouldRelease: (range: Range) => boolean,
  ): PersistedOffsetRange[] {
    const stored: PersistedOffsetRange[] = [];
    this.#ranges = this.#ranges.map((range) => {
      if (range.state !== 'acquired' || range.change !== null || !shouldRelease(range)) return range;
      const condition = stateAfterAcknowledgement('release', range, limit);
      const next = change === null ? { ...range, ...condition } : withPendingChange(range, condition, change);
      stored.push(toPersistedRange(next));
      return next;
    });
    return stored;
  }

  /**
   * Completes a pending write to the share coordinator. If the write failed, the records that it covered are rolled
   * back to their previous state. If their lock has expired in the meantime, the next call of `expire` releases them.
   */
  complete(change: PendingShareStateWrite, isStored: boolean): void {
    this.#ranges = this.#ranges.map((range) => {
      if (range.change !== change) return range;
      const { before } = range;
      const settled = { ...range, change: null, before: null };
      return isStored || before === null ? settled : { ...settled, ...before };
    });
    if (isStored) this.advance();
  }

  /** Drops the in-flight records below the new log start offset, because they can no longer be delivered. */
  updateLogStartOffset(logStartOffset: number): void {
    if (logStartOffset <= this.startOffset) return;
    this.#dropBefore(logStartOffset);
    this.nextOffset = Math.max(this.nextOffset, logStartOffset);
    this.advance();
  }

  /**
   * Advances `startOffset` past leading acknowledged and archived records. It stops at a range with a pending write.
   */
  advance(): void {
    let start = this.startOffset;
    for (const range of this.#ranges) {
      if (!isTerminal(range) || range.change !== null) break;
      start = range.lastOffset + 1;
    }
    this.#dropBefore(start);
  }

  #dropBefore(offset: number): void {
    this.startOffset = offset;
    this.#ranges = this.#ranges.flatMap((range) => {
      if (range.lastOffset < offset) return [];
      return [range.firstOffset >= offset ? range : { ...range, firstOffset: offset }];
    });
  }

  #append(firstOffset: number, lastOffset: number, condition: RangeState): void {
    const originalCount = lastOffset - firstOffset + 1;
    this.#ranges.push({
      firstOffset,
      lastOffset,
      originalCount,
      ...condition,
      change: null,
      before: null,
    });
    this.nextOffset = lastOffset + 1;
  }

  #map(first: number, last: number, change: (part: Range) => Range): void {
    if (first > last) return;
    this.#ranges = this.#ranges.flatMap((range) => {
      const from = Math.max(first, range.firstOffset);
      const to = Math.min(last, range.lastOffset);
      return from > to ? [range] : split(range, from, to, change);
    });
  }
}

function unlockedState(state: DeliveryState, deliveryCount: number): RangeState {
  return { state, deliveryCount, memberId: noMember, lockedUntilMs: 0 };
}

function isAcquirable({ state, change }: Range): boolean {
  return state === 'available' && change === null;
}

function isTerminal({ state }: Range): boolean {
  return state === 'acknowledged' || state === 'archived';
}

function withPendingChange(range: Range, condition: RangeState, change: PendingShareStateWrite): Range {
  const { state, deliveryCount, memberId, lockedUntilMs } = range;
  return { ...range, ...condition, change, before: { state, deliveryCount, memberId, lockedUntilMs } };
}

function stateAfterAcknowledgement(
  type: Exclude<AcknowledgeType, 'renew'>,
  { deliveryCount }: RangeState,
  limit: number,
): RangeState {
  switch (type) {
    case 'accept':
      return unlockedState('acknowledged', deliveryCount);
    case 'release':
      return unlockedState(deliveryCount >= limit ? 'archived' : 'available', deliveryCount);
    case 'gap':
    case 'reject':
      return unlockedState('archived', deliveryCount);
  }
}

/**
 * Returns how many records to redeliver at once from a range whose deliveries keep failing. The number halves with each
 * attempt, and normally drops to 1 on the last one.
 */
function throttledCount({ originalCount, deliveryCount }: Range, throttledFrom: number, limit: number): number {
  if (deliveryCount === limit - 1 && limit > throttledDeliveriesMin) return 1;
  return Math.max(1, originalCount >> (deliveryCount - throttledFrom + 1));
}

function split(range: Range, from: number, to: number, change: (part: Range) => Range): Range[] {
  const parts: Range[] = [];
  if (range.firstOffset < from) parts.push({ ...range, lastOffset: from - 1 });
  parts.push(change({ ...range, firstOffset: from, lastOffset: to }));
  if (range.lastOffset > to) parts.push({ ...range, firstOffset: to + 1 });
  return parts;
}

/** Groups consecutive offsets with the same acknowledge type, ignoring offsets below the start offset. */
function runsOf({ firstOffset, lastOffset, types }: AcknowledgementBatch, startOffset: number) {
  const runs: { first: number; last: number; type: AcknowledgeType }[] = [];
  const [soleType = 'gap'] = types;
  if (types.length <= 1) return [{ first: Math.max(firstOffset, startOffset), last: lastOffset, type: soleType }];
  for (const [index, type] of types.entries()) {
    const offset = firstOffset + index;
    if (offset < startOffset) continue;
    const run = runs.at(-1);
    if (run !== undefined && run.type === type) run.last = offset;
    else runs.push({ first: offset, last: offset, type });
  }
  return runs;
}

function addDelivered(acquiredRanges: DeliveredOffsetRange[], added: DeliveredOffsetRange): void {
  const before = acquiredRanges.at(-1);
  const joins = before !== undefined && before.lastOffset + 1 === added.firstOffset;
  if (joins && before.deliveryCount === added.deliveryCount) {
    acquiredRanges[acquiredRanges.length - 1] = { ...before, lastOffset: added.lastOffset };
  } else acquiredRanges.push(added);
}

function countOf(acquiredRanges: readonly DeliveredOffsetRange[]): number {
  return acquiredRanges.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
}

function toPersistedRange({ firstOffset, lastOffset, state, deliveryCount }: Range): PersistedOffsetRange {
  return { firstOffset, lastOffset, deliveryState: stateCodes[state], deliveryCount };
}

/**
 * Converts a persisted state id to a DeliveryState. Acquisition locks are not persisted, so a record that is neither
 * acknowledged nor archived is loaded as available.
 */
function stateOf(code: number): DeliveryState {
  switch (code) {
    case stateCodes.acknowledged:
      return 'acknowledged';
    case stateCodes.archived:
      return 'archived';
    default:
      return 'available';
  }
}
