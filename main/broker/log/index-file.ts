// A file of fixed-size entries, used by the offset index and the time index. New entries are buffered in memory and
// written in blocks, so an append to the log need not write to the index. Buffering is safe because, after a crash,
// recovery rebuilds the indexes of the active segment.

import { assert } from '../../core/assert.ts';
import type { PooledFile } from './file-pool.ts';

const pendingEntriesMax = 256;
const blockEntries = 256;

export class IndexFile {
  readonly file: PooledFile;
  readonly entryBytes: number;
  /**
   * The number of entries that fit in `segment.index.bytes`. The segment rolls when its index is full. The index can
   * still exceed this number, because follower appends, compaction and recovery add entries for many batches without
   * rolling the segment.
   */
  readonly maxEntries: number;
  /** The total number of entries, or -1 until the file has been read. */
  #count = -1;
  /** The newest entries, which are not yet written to the file. */
  #pending: Buffer | null = null;
  #pendingCount = 0;
  #block: Buffer | null = null;
  #blockFirst = -1;
  #blockCount = 0;
  #isPreallocated = false;
  /**
   * True if `resetLazily` has discarded the entries but the file still holds them. The file must be truncated before
   * the next write.
   */
  #isOutdated = false;

  constructor(file: PooledFile, entryBytes: number, maxBytes: number) {
    this.file = file;
    this.entryBytes = entryBytes;
    this.maxEntries = Math.floor(maxBytes / entryBytes);
  }

  get count(): number {
    if (this.#count < 0) this.#count = this.#countOnDisk();
    return this.#count;
  }

  /** Marks the index of a new segment as empty without accessing the disk. */
  beginEmpty(): void {
    this.#count = 0;
  }

  /**
   * Returns a buffer that contains entry `index`, at the position given by `entryPosition(index)`. The buffer is valid
   * until the next call.
   */
  entryBuffer(index: number): Buffer {
    const onDisk = this.count - this.#pendingCount;
    if (index >= onDisk) return this.#pendingBuffer();
    if (index < this.#blockFirst || index >= this.#blockFirst + this.#blockCount) this.#readBlock(index, onDisk);
    return this.#block ?? this.#pendingBuffer();
  }

  entryPosition(index: number): number {
    const onDisk = this.count - this.#pendingCount;
    return (index >= onDisk ? index - onDisk : index - this.#blockFirst) * this.entryBytes;
  }

  /** Adds an empty entry and returns its buffer. The caller must fill in the entry at `entryPosition(count - 1)`. */
  push(): Buffer {
    if (this.#pendingCount === pendingEntriesMax) this.writePending();
    this.#count = this.count + 1;
    this.#pendingCount++;
    return this.#pendingBuffer();
  }

  writePending(): void {
    if (this.#pendingCount === 0) return;
    const bytes = this.#pendingBuffer().subarray(0, this.#pendingCount * this.entryBytes);
    this.#fileForWrite().write(bytes, (this.count - this.#pendingCount) * this.entryBytes);
    this.#pendingCount = 0;
    this.#blockFirst = -1;
    this.#blockCount = 0;
  }

  truncateToEntries(count: number): void {
    if (count >= this.count) return;
    const onDisk = this.count - this.#pendingCount;
    if (count >= onDisk) this.#pendingCount = count - onDisk;
    else {
      this.#pendingCount = 0;
      const file = this.#fileForWrite();
      file.truncate(count * this.entryBytes);
      if (this.#isPreallocated && count < this.maxEntries) file.truncate(this.maxEntries * this.entryBytes);
      this.#blockFirst = -1;
      this.#blockCount = 0;
    }
    this.#count = count;
  }

  /** Extends the file with zeros to its maximum size, like Kafka's memory-mapped indexes. */
  preallocate(): void {
    if (this.#isPreallocated) return;
    // Count the entries before the file is padded with zeros, because the padding makes counting slower.
    const bytes = Math.max(this.maxEntries, this.count) * this.entryBytes;
    const file = this.#fileForWrite();
    if (file.size() < bytes) file.truncate(bytes);
    this.#isPreallocated = true;
  }

  /** Writes pending entries and removes the preallocated space. */
  trim(): void {
    const count = this.count;
    this.writePending();
    this.#isPreallocated = false;
    const bytes = count * this.entryBytes;
    if (this.file.sizeBytes() !== bytes || !this.file.exists()) this.file.getForWrite().truncate(bytes);
  }

  /** Discards all entries and truncates the file. */
  reset(): void {
    this.resetLazily();
    this.#isOutdated = false;
    this.file.getForWrite().truncate(0);
  }

  /** Like `reset`, but defers truncating the file until the next write. */
  resetLazily(): void {
    this.#pendingCount = 0;
    this.#count = 0;
    this.#blockFirst = -1;
    this.#blockCount = 0;
    this.#isPreallocated = false;
    this.#isOutdated = true;
  }

  /** Writes pending entries and frees the buffers. */
  releaseMemory(): void {
    this.writePending();
    this.#pending = null;
    this.#block = null;
    this.#blockFirst = -1;
    this.#blockCount = 0;
  }

  #fileForWrite(): ReturnType<PooledFile['getForWrite']> {
    const file = this.file.getForWrite();
    if (this.#isOutdated) file.truncate(0);
    this.#isOutdated = false;
    return file;
  }

  #pendingBuffer(): Buffer {
    this.#pending ??= Buffer.alloc(pendingEntriesMax * this.entryBytes);
    return this.#pending;
  }

  #readBlock(index: number, onDisk: number): void {
    const first = index - (index % blockEntries);
    const count = Math.min(blockEntries, onDisk - first);
    // Most logs of an old cluster have one entry, and retention reads it in all of them.
    if (this.#block === null || this.#block.length < count * this.entryBytes)
      this.#block = Buffer.alloc(count * this.entryBytes);
    const read = this.file.get().read(this.#block, 0, count * this.entryBytes, first * this.entryBytes);
    assert(read === count * this.entryBytes, `${this.file.path} ended early at entry ${first}`);
    this.#blockFirst = first;
    this.#blockCount = count;
  }

  /**
   * Counts the entries in the index file. Trailing all-zero entries are preallocated space that a crash left behind,
   * and are not counted. A binary search can find where they start, because no real entry after the first is all zeros.
   */
  #countOnDisk(): number {
    if (!this.file.exists()) return 0;
    const file = this.file.get();
    const entries = Math.floor(file.size() / this.entryBytes);
    const entry = Buffer.alloc(this.entryBytes);
    const isZero = (index: number): boolean => {
      file.read(entry, 0, this.entryBytes, index * this.entryBytes);
      return entry.every((byte) => byte === 0);
    };
    if (entries === 0 || !isZero(entries - 1)) return entries;
    return binarySearchBoundary(entries - 1, (index) => !isZero(index));
  }
}

/** Binary search: returns the first index in [0, count) for which `isBefore` is false, or `count` if there is none. */
export function binarySearchBoundary(count: number, isBefore: (index: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
