// One file of a simulated disk: its bytes as programs see them, apart from those that survive a power loss.

import type { Random } from '../runtime.ts';

const pageBytes = 4096;
/** Of the unsynced pages that reach the device when the power goes, one in so many holds wrong bits. */
const spoiltPageOneIn = 8;
const flippedBitsMax = 8;

/** Whether a bit of the byte at `at` of an unsynced file may flip when the power goes. */
export type MayFlip = (bytes: Buffer, at: number) => boolean;

function spoil(image: Buffer, start: number, end: number, random: Random, mayFlip: MayFlip): void {
  if (end <= start) return;
  for (let count = 1 + random.below(flippedBitsMax); count > 0; count--) {
    const at = start + random.below(end - start);
    const bit = 1 << random.below(8);
    if (mayFlip(image, at)) image[at] = (image[at] ?? 0) ^ bit;
  }
}

/** What a rewrite left as it was is as safe as before. */
function commonLength(a: Buffer, b: Buffer): number {
  const most = Math.min(a.length, b.length);
  let length = 0;
  // Whole pages first: most of two images is the same.
  while (length + pageBytes <= most && a.compare(b, length, length + pageBytes, length, length + pageBytes) === 0) {
    length += pageBytes;
  }
  while (length < most && a[length] === b[length]) length++;
  return length;
}

/** `filled`, cut or followed by zeros to be `size` bytes long. */
function withZeros(filled: Buffer, size: number): Buffer {
  const bytes = Buffer.alloc(size);
  filled.copy(bytes, 0, 0, Math.min(size, filled.length));
  return bytes;
}

/** Up to where it is more than zeros, in whole pages. */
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

export class SimulatedFile {
  readonly kind = 'file';
  modifiedMs = 0;
  /** May end before the file does: what is missing is zeros. An index file is 10 MB long and holds a few entries. */
  #bytes: Buffer = Buffer.alloc(0);
  #size = 0;
  /** Only zeros follow, up to the end of the buffer and of the file. */
  #filledSize = 0;
  /** The first so many bytes are safe, as long as `#durable` is null. */
  #syncedSize = 0;
  /** The safe image, kept apart from the first change that is not an append until the next sync; zeros may follow. */
  #durable: { readonly size: number; readonly filled: Buffer } | null = null;
  /** Counts changes other than appends: a sync that overlaps one must not take the later bytes for the earlier. */
  #changeCount = 0;

  get size(): number {
    return this.#size;
  }

  /** Bytes that a power loss would take; for tests and the disk's own statistics. */
  get unsyncedBytes(): number {
    return this.#durable === null ? this.#size - this.#syncedSize : this.#size;
  }

  read(target: Uint8Array, targetStart: number, length: number, position: number): number {
    const end = Math.min(this.#size, position + length);
    if (end <= position) return 0;
    const held = this.#bytes.subarray(position, end);
    target.set(held, targetStart);
    target.fill(0, targetStart + held.length, targetStart + end - position);
    return end - position;
  }

  contents(): Buffer {
    return withZeros(this.#bytes.subarray(0, this.#filledSize), this.#size);
  }

  write(source: Uint8Array, position: number): void {
    if (position < this.#size) this.#keepDurable();
    const end = position + source.length;
    this.#grow(end);
    this.#bytes.set(source, position);
    if (end > this.#filledSize) this.#filledSize = end;
    if (end > this.#size) this.#size = end;
  }

  truncate(length: number): void {
    if (length < this.#size) {
      this.#keepDurable();
      this.#size = length;
      if (this.#filledSize <= length) return;
      this.#bytes.fill(0, length, this.#filledSize);
      this.#filledSize = length;
    } else {
      this.#size = length;
    }
  }

  /** First half of a sync: what must be safe once it is done. */
  beginSync(): { readonly size: number; readonly changeCount: number } {
    return { size: this.#size, changeCount: this.#changeCount };
  }

  finishSync(begun: { readonly size: number; readonly changeCount: number }): void {
    if (begun.changeCount !== this.#changeCount) {
      // Overwritten or cut meanwhile: which of both images reached the device is open, the later one is allowed.
      this.#syncedSize = this.#size;
    } else {
      this.#syncedSize = this.#durable === null ? Math.max(this.#syncedSize, begun.size) : begun.size;
    }
    this.#durable = null;
  }

  /** The power goes: unsynced bytes are lost, or, when `torn`, any of their pages may have made it, or made it wrongly. */
  losePower(torn: Random | null, mayFlip: MayFlip = () => true): void {
    const { size, filled } = this.#durable ?? this.#synced();
    const left = torn === null ? filled : this.#tear(withZeros(filled, size), torn, mayFlip);
    this.#size = torn === null ? size : left.length;
    this.#filledSize = filledSizeOf(left);
    this.#bytes = Buffer.from(left.subarray(0, this.#filledSize));
    this.#syncedSize = this.#size;
    this.#durable = null;
    this.#changeCount++;
  }

  #tear(durable: Buffer, random: Random, mayFlip: MayFlip): Buffer {
    const least = Math.min(durable.length, this.#size);
    const most = Math.max(durable.length, this.#size);
    // File systems note a size now and then, not byte by byte: the synced one and the last one are the likely ones.
    const sizes = [durable.length, this.#size, least + random.below(most - least + 1)];
    const size = sizes[random.below(sizes.length)] ?? least;
    const torn = withZeros(durable, size);
    const present = this.contents();
    const safeBytes = commonLength(durable, present);
    for (let start = 0; start < size; start += pageBytes) {
      const end = Math.min(start + pageBytes, size, this.#size);
      if (end <= start || random.below(2) !== 0) continue;
      present.copy(torn, start, start, end);
      if (random.below(spoiltPageOneIn) === 0) spoil(torn, Math.max(start, safeBytes), end, random, mayFlip);
    }
    return torn;
  }

  #keepDurable(): void {
    this.#changeCount++;
    this.#durable ??= this.#synced();
  }

  #synced(): { readonly size: number; readonly filled: Buffer } {
    const filledSize = Math.min(this.#syncedSize, this.#filledSize);
    return { size: this.#syncedSize, filled: Buffer.from(this.#bytes.subarray(0, filledSize)) };
  }

  #grow(size: number): void {
    if (size <= this.#bytes.length) return;
    const grown = Buffer.alloc(Math.max(size, this.#bytes.length * 2, 256));
    this.#bytes.copy(grown, 0, 0, this.#filledSize);
    this.#bytes = grown;
  }
}
