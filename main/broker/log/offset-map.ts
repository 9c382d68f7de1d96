// Maps each key in the dirty range of a log to its latest offset, within a memory limit. When the map is full, the
// compaction pass stops at the last mapped record, and a later pass continues from there.
//
// As in Kafka's SkimpyOffsetMap, an entry holds a 128-bit hash in place of its key, so the same buffer size covers the
// same number of keys. Unlike Kafka's buffer, this one exists only during a pass, and is no larger than the pass needs.

import { hashKey, keyHashWords } from './key-hash.ts';

export type OffsetMapLimits = {
  /** The value of `log.cleaner.dedupe.buffer.size`. */
  readonly bytesMax: number;
  /** The share of the slots that may be used (`log.cleaner.io.buffer.load.factor`). */
  readonly loadFactor: number;
};

/** Kafka's defaults, which are enough for about five million keys. */
export const defaultOffsetMapLimits: OffsetMapLimits = { bytesMax: 128 * 1024 * 1024, loadFactor: 0.9 };

const slotBytes = 24;
const wordsPerSlot = slotBytes / Int32Array.BYTES_PER_ELEMENT;
const doublesPerSlot = slotBytes / Float64Array.BYTES_PER_ELEMENT;
/** Kafka also ignores the part of a buffer beyond 2 GiB. */
const bufferBytesMax = 0x7fff_ffff;
/** A search for a missing key ends at a free slot, so it becomes very slow in a table that is fuller than this. */
const loadFactorMax = 0.95;

export class OffsetMap {
  /** Two views of the same slots. A slot holds a hash and then its offset plus one, so that 0 marks a free slot. */
  readonly #words: Int32Array;
  readonly #doubles: Float64Array;
  readonly #slotCount: number;
  readonly #seed: number;
  readonly #hash = new Int32Array(keyHashWords);
  #freeCount: number;
  /** The map covers all dirty records up to and including this offset. */
  latestOffset = -1;

  /** `recordsMax` is an upper bound on the number of keys. Any limits leave room for one key, so a pass always advances. */
  constructor({ bytesMax, loadFactor }: OffsetMapLimits, recordsMax: number, seed: number) {
    const slotsMax = Math.floor(Math.min(bytesMax, bufferBytesMax) / slotBytes);
    const keysMax = Math.floor(Math.max(0, slotsMax) * Math.min(loadFactor, loadFactorMax));
    this.#freeCount = keysMax >= 1 && recordsMax >= 1 ? Math.min(keysMax, recordsMax) : 1;
    this.#slotCount = Math.max(2, Math.min(slotsMax, Math.ceil(this.#freeCount * 1.25)));
    const buffer = new ArrayBuffer(this.#slotCount * slotBytes);
    this.#words = new Int32Array(buffer);
    this.#doubles = new Float64Array(buffer);
    this.#seed = seed;
  }

  get sizeBytes(): number {
    return this.#words.byteLength;
  }

  /** Returns false if the key is new and the map is full. Offsets must be added in ascending order. */
  put(key: Buffer, offset: number): boolean {
    const slot = this.#findSlot(key);
    if (this.#offsetIn(slot) < 0) {
      if (this.#freeCount === 0) return false;
      this.#freeCount--;
      this.#words.set(this.#hash, slot * wordsPerSlot);
    }
    this.#doubles[(slot + 1) * doublesPerSlot - 1] = offset + 1;
    this.latestOffset = offset;
    return true;
  }

  /** Returns the key's latest offset, or -1 if the key is not in the map. */
  get(key: Buffer): number {
    return this.#offsetIn(this.#findSlot(key));
  }

  #offsetIn(slot: number): number {
    return (this.#doubles[(slot + 1) * doublesPerSlot - 1] ?? 0) - 1;
  }

  /** Returns the slot that holds the key, or the free slot in which it belongs. Leaves the key's hash in `#hash`. */
  #findSlot(key: Buffer): number {
    const hash = this.#hash;
    const words = this.#words;
    hashKey(key, this.#seed, hash);
    for (let slot = ((hash[0] ?? 0) >>> 1) % this.#slotCount; ; slot = (slot + 1) % this.#slotCount) {
      const at = slot * wordsPerSlot;
      const isMatch =
        words[at] === hash[0] && words[at + 1] === hash[1] && words[at + 2] === hash[2] && words[at + 3] === hash[3];
      if (isMatch || this.#offsetIn(slot) < 0) return slot;
    }
  }
}
