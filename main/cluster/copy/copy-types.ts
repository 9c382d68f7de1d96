// The options and results of `copyRecords(options: CopyOptions): Promise<CopyResult>` in copy-records.ts.

import type { Bridge } from '../../contract/contract.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { Masking } from '../../serde/masking/mask-rules.ts';

/** Selects the committed records to copy from each topic. The conditions apply together. */
export type RecordSlice = {
  /** The number of newest records per topic, or null for all of them. */
  readonly count: number | null;
  /** Each partition starts at its first record with this timestamp or a later one. Null starts at the oldest. */
  readonly sinceMs: number | null;
  /** A filter expression, or '' for none. */
  readonly expression: string;
};

export type GroupOffset = {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
};

/** Stores the state from which a copy resumes. The text contains neither record data nor the masking secret. */
export type CheckpointStore = {
  /** Returns null if no copy has been started. */
  read(): string | null;
  /** Must replace the previous text atomically. */
  write(text: string): void;
};

export type CopyOptions = {
  /** Receives only requests that change nothing. */
  readonly source: Bridge['request'];
  /** The topics must exist here, with at least as many partitions as in the source. */
  readonly target: Bridge['request'];
  readonly clock: Clock;
  readonly topics: readonly string[];
  readonly slice: RecordSlice;
  /** A resumed copy needs the same rules and the same secret. */
  readonly masking: Masking | null;
  /** The committed offsets in the source. The result has their translations, which the caller commits. */
  readonly groupOffsets: readonly GroupOffset[];
  /** Limits the uncompressed bytes read from the source. Null means no limit. */
  readonly bytesPerSecond: number | null;
  readonly checkpoint: CheckpointStore;
  /** Cancels the copy after the write in flight. The result then has `isComplete: false`. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: CopyProgress) => void) | undefined;
};

export type CopyProgress = {
  /** `locating` finds the slices, and `checking` verifies that every mask path matches before anything is written. */
  readonly phase: 'locating' | 'checking' | 'copying';
  readonly topic: string;
  readonly copied: number;
  readonly skipped: number;
  /** The source offsets that have been read, and their total. Both are 0 while the slices are being located. */
  readonly offsetsDone: number;
  readonly offsetsTotal: number;
};

export type CopiedTopic = {
  readonly topic: string;
  readonly copied: number;
  /** The records that were left out, by reason. A reason never contains record data. */
  readonly skipped: readonly { readonly reason: string; readonly count: number }[];
  /** The mask paths that matched a field in this topic. */
  readonly matchedPaths: readonly string[];
  /** The settings that remain changed in the target, so that retention does not delete the copied records. */
  readonly changedSettings: Readonly<Record<string, string>>;
};

export type CopyResult = {
  /** False if the copy was cancelled. Calling `copyRecords` again with the same checkpoint resumes it. */
  readonly isComplete: boolean;
  /** The totals include earlier runs with the same checkpoint. */
  readonly copied: number;
  readonly skipped: number;
  readonly topics: readonly CopiedTopic[];
  /** For each offset of a copied topic, the target offset of the first copied record that the group has not read. */
  readonly groupOffsets: readonly GroupOffset[];
  /** Complete sentences that the caller must show to the user. */
  readonly warnings: readonly string[];
};
