// Tracks the log start offset that survives a kill, which is the one that replicas report for DeleteRecords.

import { maxOffset, minOffset, type Offset } from '../../core/ids.ts';
import type { PartitionLogOptions } from './log-environment.ts';
import type { SegmentList } from './segment-list.ts';

export class DurableLogStart {
  readonly #log: { readonly logStartOffset: Offset };
  readonly #segments: SegmentList;
  readonly #syncCheckpoint: PartitionLogOptions['syncLogStartOffsets'];
  #saved: Offset;

  constructor(log: { readonly logStartOffset: Offset }, segments: SegmentList, options: PartitionLogOptions) {
    this.#log = log;
    this.#segments = segments;
    this.#syncCheckpoint = options.syncLogStartOffsets;
    this.#saved = log.logStartOffset;
  }

  /** Trails a raised log start offset until `sync` has ended, or until the segments below it have been deleted. */
  get offset(): Offset {
    // A truncation can lower the log start offset.
    this.#saved = minOffset(this.#log.logStartOffset, maxOffset(this.#saved, this.#segments.first.baseOffset));
    return this.#saved;
  }

  /** Makes the current log start offset durable, without blocking. Rejects with DiskError. */
  async sync(): Promise<void> {
    const { logStartOffset } = this.#log;
    await this.#syncCheckpoint?.();
    this.#saved = logStartOffset;
  }
}
