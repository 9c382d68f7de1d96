// A checkpoint file with one offset per partition: high watermarks, recovery points, log start offsets or cleaner
// offsets.
//
// Periodic writes run in the background, because under heavy load a sync can take over a second and a blocked broker
// would appear dead. `writeNow` blocks, and is used when correctness depends on the new contents. `writeNow` also
// supersedes any background write in progress, which could otherwise finish later and restore a recovery point that a
// truncation has lowered.
//
// After a failover, hundreds of logs can lower their entries at once. Each calls `noteLowered` and waits for
// `syncLowered`, so that they share one write.

import type { Disk } from '../../runtime/runtime.ts';
import { DamagedCheckpointError, formatOffsetCheckpoint, readOffsetCheckpoint } from './checkpoints.ts';
import { joinPath } from './segment-names.ts';

/** Identifies a log in a checkpoint file. `name` has the form `topic-3`. */
export type CheckpointEntryKey = { readonly name: string; readonly topic: string; readonly partition: number };

type OffsetCheckpointOptions<Log> = {
  readonly disk: Disk;
  readonly directory: string;
  readonly name: string;
  readonly logs: () => readonly Log[];
  /** The offset to store for a log, or null to omit the log. */
  readonly offsetOf: (log: Log) => number | null;
};

/** The entries of the file, as parallel arrays. */
type Lines<Log> = { readonly logs: readonly Log[]; readonly offsets: readonly number[] };

export class OffsetCheckpoint<Log extends CheckpointEntryKey> {
  readonly #options: OffsetCheckpointOptions<Log>;
  readonly #path: string;
  /** The entries last written, or null if the file's contents are unknown. */
  #written: Lines<Log> | null = null;
  /** The names of the logs that may have an entry in the file. */
  #namesInFile: ReadonlySet<string> = new Set();
  /**
   * A token that identifies the background write in progress. A write that finishes and finds a different token here
   * has been superseded, and must not replace the file.
   */
  #activeWrite: object | null = null;
  /** Settles when the latest background write has ended. */
  #replacement: Promise<void> | null = null;
  /** Counts the calls to `noteLowered`. The file may hold an entry that is too high while the two counts differ. */
  #loweredCount = 0;
  #durableLoweredCount = 0;
  #loweredSync: Promise<void> | null = null;
  #isAbandoned = false;

  constructor(options: OffsetCheckpointOptions<Log>) {
    this.#options = options;
    this.#path = joinPath(options.directory, options.name);
  }

  /** Reads the offsets, keyed by `topic-n`. Returns an empty map if the file is missing or damaged. */
  read(): Map<string, number> {
    try {
      const offsets = readOffsetCheckpoint(this.#options.disk, this.#path) ?? new Map<string, number>();
      this.#namesInFile = new Set(offsets.keys());
      return offsets;
    } catch (error) {
      if (!(error instanceof DamagedCheckpointError)) throw error;
      return new Map();
    }
  }

  /** Whether the file, or a write in progress, may have an entry for the log. */
  mayContain(log: string): boolean {
    return this.#namesInFile.has(log);
  }

  noteLowered(): void {
    this.#loweredCount++;
  }

  get hasUnsyncedLowering(): boolean {
    return this.#durableLoweredCount < this.#loweredCount;
  }

  /** Resolves once every entry that has been lowered is durable, or the file has been abandoned. */
  syncLowered(): Promise<void> {
    return (this.#loweredSync ??= this.#writeUntilLowered());
  }

  /** Resolves once the current entries are durable. Callers share their writes, as they do after a lowering. */
  sync(): Promise<void> {
    this.noteLowered();
    return this.syncLowered();
  }

  async #writeUntilLowered(): Promise<void> {
    try {
      do {
        // A write in progress may have collected its entries before they were lowered.
        await this.#replacement;
        if (!this.#isAbandoned && this.hasUnsyncedLowering) await this.write();
      } while (!this.#isAbandoned && this.hasUnsyncedLowering);
    } finally {
      this.#loweredSync = null;
    }
  }

  /** Writes the file if any entry has changed, and blocks until the file is synced. */
  writeNow(): void {
    const lines = this.#changedLines();
    const loweredCount = this.#loweredCount;
    if (lines === null) {
      this.#durableLoweredCount = loweredCount;
      return;
    }
    const { text, named } = formatEntries(lines);
    this.#activeWrite = null;
    this.#written = null;
    this.#options.disk.writeFileAtomic(this.#path, Buffer.from(text));
    this.#written = lines;
    this.#namesInFile = named;
    this.#durableLoweredCount = loweredCount;
  }

  /**
   * Writes the file in the background if any entry has changed. Does nothing while another write is in progress; a
   * later call catches up.
   */
  async write(): Promise<void> {
    if (this.#activeWrite !== null) return;
    const lines = this.#changedLines();
    const loweredCount = this.#loweredCount;
    if (lines === null) {
      this.#durableLoweredCount = loweredCount;
      return;
    }
    const { text, named } = formatEntries(lines);
    const write = {};
    this.#activeWrite = write;
    this.#written = null;
    this.#namesInFile = new Set([...this.#namesInFile, ...named]);
    try {
      this.#replacement = this.#replace(text, () => this.#activeWrite === write);
      await this.#replacement;
      if (this.#activeWrite !== write) return;
      this.#written = lines;
      this.#namesInFile = named;
      this.#durableLoweredCount = loweredCount;
    } finally {
      if (this.#activeWrite === write) this.#activeWrite = null;
    }
  }

  /** Cancels a background write, so that it cannot replace the file after the directory's lock is released. */
  abandon(): void {
    this.#isAbandoned = true;
    this.#activeWrite = null;
  }

  async #replace(text: string, isWanted: () => boolean): Promise<void> {
    const { disk, directory } = this.#options;
    const temporary = `${this.#path}.tmp`;
    const file = disk.open(temporary, 'create');
    try {
      file.truncate(0);
      file.write(Buffer.from(text), 0);
      await file.sync();
    } finally {
      file.close();
    }
    if (!isWanted()) return;
    disk.rename(temporary, this.#path);
    await disk.syncDirectoryAsync(directory);
  }

  /**
   * Returns the current checkpoint entries, or null if the file already holds the same entries. This check saves an
   * idle broker a write every few seconds.
   */
  #changedLines(): Lines<Log> | null {
    const logs: Log[] = [];
    const offsets: number[] = [];
    const written = this.#written;
    let isSame = written !== null;
    for (const log of this.#options.logs()) {
      const offset = this.#options.offsetOf(log);
      if (offset === null) continue;
      isSame &&= written?.logs[logs.length] === log && written.offsets[logs.length] === offset;
      logs.push(log);
      offsets.push(offset);
    }
    return isSame && written?.logs.length === logs.length ? null : { logs, offsets };
  }
}

function formatEntries({ logs, offsets }: Lines<CheckpointEntryKey>): {
  readonly text: string;
  readonly named: ReadonlySet<string>;
} {
  const lines = logs.map(({ topic, partition }, index) => ({ topic, partition, offset: offsets[index] ?? 0 }));
  return { text: formatOffsetCheckpoint(lines), named: new Set(logs.map(({ name }) => name)) };
}
