// The start offset of each leader epoch in a log (KIP-101), like Kafka's LeaderEpochFileCache. This class does no I/O;
// PartitionDirectory stores the entries in `leader-epoch-checkpoint`.
//
// Epochs and start offsets both increase strictly. A follower finds the point where it diverges from its leader by
// comparing epoch end offsets, so the entries must agree with the batches in the log and must be truncated with it. A
// wrong entry makes a follower keep records that the leader does not have, or discard records that it should keep.

import { assert } from '../../core/assert.ts';
import { toLeaderEpoch, toOffset, type LeaderEpoch, type Offset } from '../../core/ids.ts';
import type { EpochEndOffset, EpochEntry } from './log-types.ts';

export class LeaderEpochs {
  #entries: EpochEntry[];

  constructor(entries: readonly EpochEntry[] = []) {
    this.#entries = [...entries];
  }

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  get latestEpoch(): LeaderEpoch | null {
    return this.#entries.at(-1)?.epoch ?? null;
  }

  /**
   * Records that `epoch` starts at `startOffset`, and removes conflicting entries. Does nothing if `epoch` is already
   * the latest epoch and starts at or before that offset. Returns true if anything changed.
   */
  assign(epoch: number, startOffset: number): boolean {
    assert(epoch >= 0 && startOffset >= 0, `epoch ${epoch} cannot begin at ${startOffset}`);
    const last = this.#entries.at(-1);
    if (last !== undefined && last.epoch === epoch && startOffset >= last.startOffset) return false;
    while (this.#conflictsWithLastEntry(epoch, startOffset)) this.#entries.pop();
    // Use `concat`, which allocates exactly the needed size. `push` and spread reserve 16 extra slots, which wastes
    // memory across thousands of partitions.
    this.#entries = this.#entries.concat({ epoch: toLeaderEpoch(epoch), startOffset: toOffset(startOffset) });
    return true;
  }

  /**
   * Returns the offset at which `epoch` ends, as OffsetForLeaderEpoch does. If the log lacks that epoch, the result
   * names the closest earlier one, if any. Returns null if `epoch` is negative or newer than all known epochs.
   */
  endOffsetFor(epoch: number, logEndOffset: Offset): EpochEndOffset | null {
    if (epoch < 0) return null;
    if (this.latestEpoch === epoch) return { epoch: toLeaderEpoch(epoch), endOffset: logEndOffset };
    const higher = this.#entries.find((entry) => entry.epoch > epoch);
    if (higher === undefined) return null;
    const floor = this.#entries.findLast((entry) => entry.epoch <= epoch);
    // If every known epoch is newer, the requested epoch ends where the first known one starts.
    return { epoch: floor?.epoch ?? toLeaderEpoch(epoch), endOffset: higher.startOffset };
  }

  epochForOffset(offset: number): LeaderEpoch | null {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? null;
  }

  /** Removes the epochs that start at or after `endOffset`. Returns true if anything changed. */
  truncateFromEnd(endOffset: number): boolean {
    const count = this.#entries.length;
    while ((this.#entries.at(-1)?.startOffset ?? -1) >= endOffset) this.#entries.pop();
    return this.#entries.length !== count;
  }

  /**
   * Drops the epoch history below `startOffset`, the new log start offset. The epoch that contains that offset is moved
   * to start there. Returns true if anything changed.
   */
  truncateFromStart(startOffset: number): boolean {
    const index = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
    const floorEntry = this.#entries[index];
    if (floorEntry === undefined || (index === 0 && floorEntry.startOffset === startOffset)) return false;
    this.#entries = [
      { epoch: floorEntry.epoch, startOffset: toOffset(startOffset) },
      ...this.#entries.slice(index + 1),
    ];
    return true;
  }

  clear(): boolean {
    const changed = this.#entries.length > 0;
    this.#entries = [];
    return changed;
  }

  #conflictsWithLastEntry(epoch: number, startOffset: number): boolean {
    const last = this.#entries.at(-1);
    return last !== undefined && (last.epoch >= epoch || last.startOffset >= startOffset);
  }
}
