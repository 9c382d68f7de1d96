// A list persisted as a JSON file beside the saved runs, so that it survives a restart or crash of the app.

import * as v from 'valibot';
import { DiskError, type Disk } from '../runtime/runtime.ts';

export type PersistedListLocation = { readonly disk: Disk; readonly directory: string };

export class PersistedList<Item> {
  readonly #location: PersistedListLocation | null;
  readonly #name: string;
  readonly #schema: v.GenericSchema<Item>;
  /** The cached list, or null until the file has been read or written. */
  #items: readonly Item[] | null = null;

  /** If `location` is null, the list is kept only in memory. */
  constructor(location: PersistedListLocation | null, name: string, schema: v.GenericSchema<Item>) {
    this.#location = location;
    this.#name = name;
    this.#schema = schema;
  }

  get all(): readonly Item[] {
    return (this.#items ??= this.#read());
  }

  /**
   * Replaces all items and saves them to the file. A disk error is ignored so that it does not abort the caller, and
   * the items then exist only in memory.
   */
  write(notes: readonly Item[]): void {
    this.#items = notes;
    if (this.#location === null) return;
    const { disk, directory } = this.#location;
    try {
      disk.makeDirectory(directory);
      disk.writeFileAtomic(`${directory}/${this.#name}`, Buffer.from(`${JSON.stringify(notes)}\n`));
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }

  /** Treats a missing or unreadable file as an empty list. */
  #read(): readonly Item[] {
    if (this.#location === null) return [];
    const { disk, directory } = this.#location;
    try {
      const text = Buffer.from(disk.readFile(`${directory}/${this.#name}`)).toString('utf8');
      return v.parse(v.array(this.#schema), JSON.parse(text));
    } catch {
      return [];
    }
  }
}
