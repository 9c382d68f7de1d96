// The producer state of a partition and its `.snapshot` files. Snapshot N holds the state after all batches below
// offset N.
//
// Snapshots avoid replaying the whole log at startup or after a truncation. A snapshot beyond the log end offset
// describes batches that no longer exist, and must be deleted before the state is reloaded.

import type { Disk } from '../../runtime/runtime.ts';
import { decodeProducerSnapshot, DamagedProducerSnapshotError, encodeProducerSnapshot } from './producer-snapshot.ts';
import { ProducerState } from './producer-state.ts';
import { joinPath, parseFileNameOffset, zeroPaddedOffset, snapshotSuffix } from './segment-names.ts';

export type ProducerSnapshotsOptions = {
  readonly disk: Disk;
  readonly directory: string;
  readonly producerIdExpirationMs: number;
};

export class ProducerSnapshots {
  readonly state = new ProducerState();
  /** The in-memory state reflects every batch below this offset. */
  mapEndOffset = 0;
  #lastSnapshotOffset = 0;
  readonly #disk: Disk;
  readonly #expirationMs: number;
  readonly #directory: string;
  /** The offsets of the snapshot files, ascending. */
  #offsets: number[];
  /** The offset of a snapshot that is known to be synced, or null. */
  #durableOffset: number | null = null;
  #writeCount = 0;
  /** True for the result of `draft`, which must not change any file. */
  #isDraft = false;

  /** `offsets` lists the snapshots in the directory, ascending. */
  constructor(options: ProducerSnapshotsOptions, offsets: readonly number[]) {
    this.#disk = options.disk;
    this.#directory = options.directory;
    this.#expirationMs = options.producerIdExpirationMs;
    this.#offsets = [...offsets];
  }

  get latestOffset(): number | null {
    return this.#offsets.at(-1) ?? null;
  }

  get offsets(): readonly number[] {
    return this.#offsets;
  }

  /** Returns an empty state that reads the same snapshots, so that it can be rebuilt while this one stays in use. */
  draft(): ProducerSnapshots {
    const options = { disk: this.#disk, directory: this.#directory, producerIdExpirationMs: this.#expirationMs };
    const draft = new ProducerSnapshots(options, this.#offsets);
    draft.#isDraft = true;
    return draft;
  }

  /** Takes over the state of a rebuilt draft, deletes the snapshots that it discarded, and writes a new one. */
  adopt(draft: ProducerSnapshots): void {
    for (const offset of this.#offsets) if (!draft.#offsets.includes(offset)) this.remove(offset);
    this.state.takeOver(draft.state);
    this.mapEndOffset = draft.mapEndOffset;
    this.#lastSnapshotOffset = draft.#lastSnapshotOffset;
    this.take({ syncNow: false });
  }

  /** Records that the previous process synced the snapshot at `offset`, if there is one. */
  noteDurable(offset: number): void {
    this.#durableOffset = offset;
  }

  /** Writes a snapshot at `mapEndOffset`, unless the state has not advanced since the last one. */
  take(options: { readonly syncNow: boolean }): void {
    if (this.#isDraft || this.mapEndOffset <= this.#lastSnapshotOffset) return;
    this.#durableOffset = null;
    this.#writeCount++;
    const file = this.#disk.open(this.#path(this.mapEndOffset), 'create');
    try {
      const bytes = encodeProducerSnapshot(this.state.entries());
      file.truncate(0);
      file.write(bytes, 0);
      if (options.syncNow) file.syncNow();
    } finally {
      file.close();
    }
    if (!this.#offsets.includes(this.mapEndOffset)) {
      this.#offsets = [...this.#offsets, this.mapEndOffset].sort((a, b) => a - b);
    }
    this.#lastSnapshotOffset = this.mapEndOffset;
  }

  /** Syncs the snapshot at `offset`, if it exists. */
  async sync(offset: number): Promise<void> {
    if (offset === this.#durableOffset || !this.#offsets.includes(offset)) return;
    const writeCount = this.#writeCount;
    const file = this.#disk.open(this.#path(offset), 'write');
    try {
      await file.sync();
      if (writeCount === this.#writeCount) this.#durableOffset = offset;
    } finally {
      file.close();
    }
  }

  /**
   * Resets the producer state after a truncation or at startup. Deletes the snapshots outside (logStartOffset,
   * logEndOffset] and loads the newest remaining one. Nothing is loaded if the state is already at the log end offset.
   * The caller must then replay the log from `mapEndOffset`.
   */
  truncateAndReload(logStartOffset: number, logEndOffset: number, nowMs: number): void {
    for (const offset of this.#offsets) {
      if (offset > logEndOffset || offset <= logStartOffset) this.remove(offset);
    }
    if (logEndOffset === this.mapEndOffset) {
      this.onLogStartOffset(logStartOffset);
      return;
    }
    this.state.clear();
    this.#loadLatest(logStartOffset, nowMs);
  }

  onLogStartOffset(logStartOffset: number): void {
    this.state.onHighWatermark(logStartOffset);
    if (this.mapEndOffset < logStartOffset) this.mapEndOffset = logStartOffset;
    this.#lastSnapshotOffset = this.latestOffset ?? logStartOffset;
  }

  truncateFullyAndStartAt(offset: number): void {
    this.state.clear();
    for (const known of this.#offsets) this.remove(known);
    this.#lastSnapshotOffset = 0;
    this.mapEndOffset = offset;
  }

  /**
   * Deletes the snapshots that are not at a segment's base offset. As an exception, the newest snapshot is kept if it
   * lies in the active segment. A clean shutdown leaves such a snapshot.
   */
  removeStray(segmentBaseOffsets: readonly number[]): void {
    const bases = new Set(segmentBaseOffsets);
    const newestBase = segmentBaseOffsets.at(-1) ?? -1;
    const stray = this.#offsets.filter((offset) => !bases.has(offset));
    const newestStray = stray.at(-1);
    for (const offset of stray) {
      if (offset !== newestStray || offset < newestBase) this.remove(offset);
    }
  }

  remove(offset: number): void {
    if (!this.#offsets.includes(offset)) return;
    this.#offsets = this.#offsets.filter((known) => known !== offset);
    if (!this.#isDraft) this.#disk.remove(this.#path(offset));
  }

  #loadLatest(logStartOffset: number, nowMs: number): void {
    for (;;) {
      const latest = this.latestOffset;
      if (latest === null) {
        this.#lastSnapshotOffset = logStartOffset;
        this.mapEndOffset = logStartOffset;
        return;
      }
      try {
        const entries = decodeProducerSnapshot(Buffer.from(this.#disk.readFile(this.#path(latest))));
        this.state.load(entries, nowMs, this.#expirationMs);
        this.#lastSnapshotOffset = latest;
        this.mapEndOffset = latest;
        return;
      } catch (error) {
        if (!(error instanceof DamagedProducerSnapshotError)) throw error;
        // Delete the damaged snapshot and fall back to an older one, or to an empty state. The caller then replays more
        // of the log.
        this.remove(latest);
      }
    }
  }

  #path(offset: number): string {
    return joinPath(this.#directory, zeroPaddedOffset(offset) + snapshotSuffix);
  }
}

export function parseSnapshotOffsets(names: readonly string[]): number[] {
  return names
    .filter((name) => name.endsWith(snapshotSuffix))
    .map((name) => parseFileNameOffset(name))
    .filter((offset) => offset !== null)
    .sort((a, b) => a - b);
}
