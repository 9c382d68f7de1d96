// One of a log directory's small files with a line a partition: high watermarks, recovery points, log starts, or what is
// cleaned. Timers renew it in the background: after heavy writing a device takes a second and more for a sync, in which a
// broker that waited would serve nobody and look dead. What must stand before anything else happens is written at once.

import type { Disk } from '../../runtime/runtime.ts';
import { DamagedCheckpoint, offsetCheckpointText, readOffsetCheckpoint } from './checkpoints.ts';
import { joinPath } from './segment-names.ts';

/** `name`: `topic-3`. */
export type NamedLog = { readonly name: string; readonly topic: string; readonly partition: number };

type OffsetCheckpointOptions<Log> = {
  readonly disk: Disk;
  readonly directory: string;
  readonly name: string;
  readonly logs: () => readonly Log[];
  /** What it is to say of a log now; null: nothing. */
  readonly offsetOf: (log: Log) => number | null;
};

/** What the file says, by the same index. */
type Lines<Log> = { readonly logs: readonly Log[]; readonly offsets: readonly number[] };

export class OffsetCheckpoint<Log extends NamedLog> {
  readonly #options: OffsetCheckpointOptions<Log>;
  readonly #path: string;
  /** What stands in the file; null while nobody knows. */
  #written: Lines<Log> | null = null;
  /** Logs that the file may name. */
  #named: ReadonlySet<string> = new Set();
  /** The write in the background; whoever finds another one in its place has been overtaken and leaves the file alone. */
  #underWay: object | null = null;

  constructor(options: OffsetCheckpointOptions<Log>) {
    this.#options = options;
    this.#path = joinPath(options.directory, options.name);
  }

  /** Offsets by `topic-n` as the last run left them; none where the file is missing or damaged. */
  read(): Map<string, number> {
    try {
      const offsets = readOffsetCheckpoint(this.#options.disk, this.#path) ?? new Map<string, number>();
      this.#named = new Set(offsets.keys());
      return offsets;
    } catch (error) {
      if (!(error instanceof DamagedCheckpoint)) throw error;
      // Every one of these only saves work or narrows a window: without it the logs are read from their starts.
      return new Map();
    }
  }

  /** Whether the file says something of the log, or a write under way will. */
  mayName(log: string): boolean {
    return this.#named.has(log);
  }

  /** Blocks until it is safe. */
  writeNow(): void {
    const lines = this.#changedLines();
    if (lines === null) return;
    const { text, named } = compose(lines);
    this.#underWay = null;
    this.#written = null;
    this.#options.disk.writeFileAtomic(this.#path, Buffer.from(text));
    this.#written = lines;
    this.#named = named;
  }

  /** The same without blocking. While an earlier one is under way it does nothing: its timer comes again. */
  async write(): Promise<void> {
    if (this.#underWay !== null) return;
    const lines = this.#changedLines();
    if (lines === null) return;
    const { text, named } = compose(lines);
    const write = {};
    this.#underWay = write;
    this.#written = null;
    this.#named = new Set([...this.#named, ...named]);
    try {
      await this.#replace(text, () => this.#underWay === write);
      if (this.#underWay !== write) return;
      this.#written = lines;
      this.#named = named;
    } finally {
      if (this.#underWay === write) this.#underWay = null;
    }
  }

  /** The directory is let go of: what is under way leaves the file alone. */
  abandon(): void {
    this.#underWay = null;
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
    await disk.settleDirectory(directory);
  }

  /** Null: the file says so already. Timers ask every few seconds, and of an idle broker's logs none has changed. */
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

function compose({ logs, offsets }: Lines<NamedLog>): { readonly text: string; readonly named: ReadonlySet<string> } {
  const lines = logs.map(({ topic, partition }, index) => ({ topic, partition, offset: offsets[index] ?? 0 }));
  return { text: offsetCheckpointText(lines), named: new Set(logs.map(({ name }) => name)) };
}
