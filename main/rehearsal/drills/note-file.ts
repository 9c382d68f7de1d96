// A list that drills keep beside their journals, so that it is known after the app was closed or killed.

import * as v from 'valibot';
import { DiskError, type Disk } from '../../runtime/runtime.ts';

export type NotePlace = { readonly disk: Disk; readonly directory: string };

export class NoteFile<Note> {
  readonly #place: NotePlace | null;
  readonly #name: string;
  readonly #schema: v.GenericSchema<Note>;
  /** Null until the file was read. */
  #notes: readonly Note[] | null = null;

  /** `place` null: in memory only. */
  constructor(place: NotePlace | null, name: string, schema: v.GenericSchema<Note>) {
    this.#place = place;
    this.#name = name;
    this.#schema = schema;
  }

  get all(): readonly Note[] {
    return (this.#notes ??= this.#read());
  }

  /** A full disk does not stop a drill: then they are known until the app is closed. */
  write(notes: readonly Note[]): void {
    this.#notes = notes;
    if (this.#place === null) return;
    const { disk, directory } = this.#place;
    try {
      disk.makeDirectory(directory);
      disk.writeFileAtomic(`${directory}/${this.#name}`, Buffer.from(`${JSON.stringify(notes)}\n`));
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
    }
  }

  /** A file that is missing or can't be read proves nothing. */
  #read(): readonly Note[] {
    if (this.#place === null) return [];
    const { disk, directory } = this.#place;
    try {
      const text = Buffer.from(disk.readFile(`${directory}/${this.#name}`)).toString('utf8');
      return v.parse(v.array(this.#schema), JSON.parse(text));
    } catch {
      return [];
    }
  }
}
