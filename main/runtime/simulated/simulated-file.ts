// A file on a simulated disk. It tracks both the current contents and the synced contents, which survive a power loss.

import type { Random } from '../runtime.ts';
import { DirtyHistory } from '../writeback.ts';

const pageBytes = 4096;
/** When a simulated power loss keeps an unsynced page, it corrupts that page with a probability of 1 in 8. */
const corruptPageOneIn = 8;
const flippedBitsMax = 8;

/** Whether a power loss may flip a bit in the unsynced byte at position `at`. */
export type BitFlipPredicate = (bytes: Buffer, at: number) => boolean;

function flipBits(image: Buffer, start: number, end: number, random: Random, mayFlip: BitFlipPredicate): void {
  if (end <= start) return;
  for (let count = 1 + random.below(flippedBitsMax); count > 0; count--) {
    const at = start + random.below(end - start);
    const bit = 1 << random.below(8);
    if (mayFlip(image, at)) image[at] = (image[at] ?? 0) ^ bit;
  }
}

/** Returns the length of the common prefix of two buffers. */
function commonLength(a: Buffer, b: Buffer): number {
  const maxLength = Math.min(a.length, b.length);
  let length = 0;
  // Compare whole pages first for speed, because the buffers are usually almost identical.
  while (
    length + pageBytes <= maxLength &&
    a.compare(b, length, length + pageBytes, length, length + pageBytes) === 0
  ) {
    length += pageBytes;
  }
  while (length < maxLength && a[length] === b[length]) length++;
  return length;
}

/** Returns a copy of `filled`, truncated or zero-padded to `size` bytes. */
function withZeros(filled: Buffer, size: number): Buffer {
  const bytes = Buffer.alloc(size);
  filled.copy(bytes, 0, 0, Math.min(size, filled.length));
  return bytes;
}

/** Returns the buffer's length without its trailing pages of zeros. */
function filledSizeOf(image: Buffer): number {
  const zeros = Buffer.alloc(pageBytes);
  let size = image.length;
  while (size > 0) {
    const start = Math.floor((size - 1) / pageBytes) * pageBytes;
    if (image.compare(zeros, 0, size - start, start, size) !== 0) return size;
    size = start;
  }
  return 0;
}

/** An earlier state of a file. `filled` is null while the file has only grown since, and so still holds these bytes. */
type EarlierContents = { readonly size: number; readonly writeCount: number; filled: Buffer | null };

type SyncStart = { readonly size: number; readonly changeCount: number; readonly writeCount: number };

export class SimulatedFile {
  readonly kind = 'file';
  modifiedMs = 0;
  /**
   * The file's contents. The buffer may be shorter than the file, in which case the rest reads as zeros. This saves
   * memory, because an index file is 10 MB long but holds only a few entries.
   */
  #bytes: Buffer = Buffer.alloc(0);
  #size = 0;
  /** The position from which the rest of the file contains only zeros. */
  #filledSize = 0;
  /**
   * The length of the synced prefix of the file. This prefix survives a power loss. If the file was overwritten or
   * truncated since the sync, the snapshot in `#durable` determines what survives instead.
   */
  #syncedSize = 0;
  /**
   * A snapshot of the file as of its last sync, used to simulate a power loss. Null if the file has only grown since
   * that sync. The contents are the bytes in `filled`, padded with zeros up to `size`.
   */
  #durable: { readonly size: number; readonly filled: Buffer } | null = null;
  /**
   * Incremented by every overwrite, truncation and power loss. A sync compares this count to detect whether existing
   * bytes changed while the sync ran.
   */
  #changeCount = 0;
  /** Counts every write and truncation, to determine whether the synced or the written-back state is newer. */
  #writeCount = 0;
  #syncedWriteCount = 0;
  readonly #history = new DirtyHistory<EarlierContents>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  get size(): number {
    return this.#size;
  }

  read(target: Uint8Array, targetStart: number, length: number, position: number): number {
    const end = Math.min(this.#size, position + length);
    if (end <= position) return 0;
    const storedBytes = this.#bytes.subarray(position, end);
    target.set(storedBytes, targetStart);
    target.fill(0, targetStart + storedBytes.length, targetStart + end - position);
    return end - position;
  }

  contents(): Buffer {
    return withZeros(this.#bytes.subarray(0, this.#filledSize), this.#size);
  }

  write(source: Uint8Array, position: number): void {
    this.#beforeChange();
    if (position < this.#size) this.#saveDurableContents();
    const end = position + source.length;
    this.#grow(end);
    this.#bytes.set(source, position);
    if (end > this.#filledSize) this.#filledSize = end;
    if (end > this.#size) this.#size = end;
  }

  truncate(length: number): void {
    this.#beforeChange();
    if (length < this.#size) {
      this.#saveDurableContents();
      this.#size = length;
      if (this.#filledSize <= length) return;
      this.#bytes.fill(0, length, this.#filledSize);
      this.#filledSize = length;
    } else {
      this.#size = length;
    }
  }

  /** Starts a sync, and captures the state that will be durable when it finishes. */
  beginSync(): SyncStart {
    return { size: this.#size, changeCount: this.#changeCount, writeCount: this.#writeCount };
  }

  finishSync(syncStart: SyncStart): void {
    if (syncStart.changeCount !== this.#changeCount) {
      // The file was overwritten or truncated during the sync, so either the old or the new contents may have reached
      // the device. Assume the new contents.
      this.#syncedSize = this.#size;
      this.#syncedWriteCount = this.#writeCount;
    } else {
      this.#syncedWriteCount = Math.max(this.#syncedWriteCount, syncStart.writeCount);
      this.#syncedSize = this.#durable === null ? Math.max(this.#syncedSize, syncStart.size) : syncStart.size;
    }
    this.#durable = null;
  }

  /** Discards the dirty pages. With `torn`, any of them may survive, possibly corrupted. */
  losePower(torn: Random | null, mayFlip: BitFlipPredicate = () => true): void {
    const { size, filled } = this.#contentsOnDisk();
    const left = torn === null ? filled : this.#tear(withZeros(filled, size), torn, mayFlip);
    this.#size = torn === null ? size : left.length;
    this.#filledSize = filledSizeOf(left);
    this.#bytes = Buffer.from(left.subarray(0, this.#filledSize));
    this.#syncedSize = this.#size;
    this.#durable = null;
    this.#changeCount++;
    this.#history.clear();
    this.#syncedWriteCount = this.#writeCount;
  }

  /** Returns the synced or the written-back contents, whichever are newer. */
  #contentsOnDisk(): { readonly size: number; readonly filled: Buffer } {
    const { size, writeCount, filled } = this.#history.stateOnDisk(this.#nowMs()) ?? this.#currentState();
    if (writeCount <= this.#syncedWriteCount) return this.#durable ?? this.#copyPrefix(this.#syncedSize);
    return filled === null ? this.#copyPrefix(size) : { size, filled };
  }

  #currentState(): EarlierContents {
    return { size: this.#size, writeCount: this.#writeCount, filled: null };
  }

  #beforeChange(): void {
    this.#history.beforeChange(this.#nowMs(), () => this.#currentState());
    this.#writeCount++;
  }

  #tear(durable: Buffer, random: Random, mayFlip: BitFlipPredicate): Buffer {
    const minSize = Math.min(durable.length, this.#size);
    const maxSize = Math.max(durable.length, this.#size);
    // Choose the file's size after the power loss from three equally likely cases: the synced size, the latest size, or
    // a random size in between.
    const sizes = [durable.length, this.#size, minSize + random.below(maxSize - minSize + 1)];
    const size = sizes[random.below(sizes.length)] ?? minSize;
    const torn = withZeros(durable, size);
    const present = this.contents();
    const safeBytes = commonLength(durable, present);
    for (let start = 0; start < size; start += pageBytes) {
      const end = Math.min(start + pageBytes, size, this.#size);
      if (end <= start || random.below(2) !== 0) continue;
      present.copy(torn, start, start, end);
      if (random.below(corruptPageOneIn) === 0) flipBits(torn, Math.max(start, safeBytes), end, random, mayFlip);
    }
    return torn;
  }

  #saveDurableContents(): void {
    this.#changeCount++;
    this.#durable ??= this.#copyPrefix(this.#syncedSize);
    for (const state of this.#history.states) state.filled ??= this.#copyPrefix(state.size).filled;
  }

  #copyPrefix(size: number): { readonly size: number; readonly filled: Buffer } {
    return { size, filled: Buffer.from(this.#bytes.subarray(0, Math.min(size, this.#filledSize))) };
  }

  #grow(size: number): void {
    if (size <= this.#bytes.length) return;
    const grown = Buffer.alloc(Math.max(size, this.#bytes.length * 2, 256));
    this.#bytes.copy(grown, 0, 0, this.#filledSize);
    this.#bytes = grown;
  }
}
