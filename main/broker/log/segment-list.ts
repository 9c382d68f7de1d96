// The segments of a log, sorted by base offset. The list is never empty while the log is open, and its last element is
// the active segment.

import { assertDefined } from '../../core/assert.ts';
import { forEachBatch } from '../../wire/records/record-batch.ts';
import { binarySearchBoundary } from './index-file.ts';
import type { AbortedTransaction, SegmentSummary } from './log-types.ts';
import type { Segment } from './segment.ts';

export class SegmentList {
  #segments: Segment[];

  constructor(segments: readonly Segment[]) {
    this.#segments = [...segments];
  }

  get all(): readonly Segment[] {
    return this.#segments;
  }

  get active(): Segment {
    return assertDefined(this.#segments.at(-1), 'active segment');
  }

  completeFiles(): void {
    this.active.completeFiles();
  }

  get first(): Segment {
    return assertDefined(this.#segments[0], 'first segment');
  }

  get sizeBytes(): number {
    let bytes = 0;
    for (const segment of this.#segments) bytes += segment.sizeBytes;
    return bytes;
  }

  get unsynced(): Segment[] {
    return this.#segments.filter((segment) => segment.isUnsynced);
  }

  views(): SegmentSummary[] {
    return this.#segments.map((segment) => ({
      baseOffset: segment.baseOffset,
      sizeBytes: segment.sizeBytes,
      // Use a getter to compute the timestamp lazily, because it may require opening the time index.
      get largestTimestamp() {
        return segment.largestTimestamp;
      },
    }));
  }

  /** Index of the last segment whose base offset is at most `offset`, or 0 if there is none. */
  floorIndex(offset: number): number {
    const segments = this.#segments;
    const after = binarySearchBoundary(segments.length, (index) => (segments[index]?.baseOffset ?? 0) <= offset);
    return Math.max(0, after - 1);
  }

  /**
   * Reads batches from `startOffset` on, from a single segment, and adds them to `output`. Returns the number of bytes
   * added.
   */
  read(startOffset: number, limitOffset: number, maxBytes: number, minOneBatch: boolean, output: Buffer[]): number {
    for (let index = this.floorIndex(startOffset); index < this.#segments.length; index++) {
      // A compacted segment may end before `startOffset` and return null. Continue with the next one.
      const read = this.#segments[index]?.read(startOffset, limitOffset, maxBytes, minOneBatch) ?? null;
      if (read === null) continue;
      if (read.length > 0) output.push(read);
      return read.length;
    }
    return 0;
  }

  /** The aborted transactions that overlap the offset range [from, to). */
  abortedTransactions(from: number, to: number): AbortedTransaction[] {
    const found: AbortedTransaction[] = [];
    for (let index = this.floorIndex(from); index < this.#segments.length; index++) {
      if (this.#segments[index]?.collectAborted(from, to, found) === true) break;
    }
    return found;
  }

  /** The aborted transactions that overlap `records`, which were read from `startOffset`. */
  abortedIn(startOffset: number, records: readonly Buffer[]): AbortedTransaction[] {
    const last = records.at(-1);
    if (last === undefined) return [];
    let end = startOffset;
    forEachBatch(last, (batch) => {
      end = batch.nextOffset;
    });
    return this.abortedTransactions(startOffset, end);
  }

  add(segment: Segment): void {
    this.#segments.push(segment);
  }

  removeFirst(count: number): Segment[] {
    return this.#segments.splice(0, count);
  }

  /** Keeps the first `count` segments, and removes and returns the rest. */
  removeFrom(count: number): Segment[] {
    return this.#segments.splice(count);
  }

  /** `replaced` must be consecutive segments of this list. */
  replace(replaced: readonly Segment[], segment: Segment): void {
    const index = this.#segments.findIndex((known) => known === replaced[0]);
    this.#segments.splice(index, replaced.length, segment);
  }
}
