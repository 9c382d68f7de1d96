// Maps each key in the dirty range of a log to its latest offset, within a memory limit. When the map is full, the
// compaction pass stops at the last fully mapped batch, and a later pass continues from there.

/**
 * The default memory limit of the offset map. Kafka's default (`log.cleaner.dedupe.buffer.size`) is 128 MiB, enough for
 * about five million keys. This limit is lower because logs on a laptop usually have fewer keys.
 */
export const defaultOffsetMapMaxBytes = 32 * 1024 * 1024;
/** The approximate memory per entry, excluding its key. */
const entryBytes = 64;

export class OffsetMap {
  readonly #bytesMax: number;
  readonly #offsets = new Map<string, number>();
  #bytes = 0;
  /** The map covers all dirty records up to and including this offset. */
  latestOffset = -1;

  constructor(bytesMax: number = defaultOffsetMapMaxBytes) {
    this.#bytesMax = bytesMax;
  }

  /** Returns false if the key is new and the map is full. */
  put(key: Buffer, offset: number): boolean {
    // Use a Latin-1 string as the map key. It represents any bytes without loss, and V8 stores it with one byte per
    // character.
    const text = key.toString('latin1');
    if (!this.#offsets.has(text)) {
      const bytes = text.length + entryBytes;
      if (this.#bytes + bytes > this.#bytesMax) return false;
      this.#bytes += bytes;
    }
    this.#offsets.set(text, offset);
    return true;
  }

  /** Returns the key's latest offset, or -1 if the key is not in the map. */
  get(key: Buffer): number {
    return this.#offsets.get(key.toString('latin1')) ?? -1;
  }
}
