// The topics that drills made on a cluster that people use, by their ids: so the next drill knows them for its own, also after
// the app was closed or killed. Nobody else's topic ever has such an id.

import * as v from 'valibot';
import { NoteFile, type NotePlace } from './note-file.ts';

export class MadeTopics {
  readonly #ids: NoteFile<string>;

  constructor(place: NotePlace) {
    this.#ids = new NoteFile(place, 'made-topics.json', v.string());
  }

  has(topicId: string): boolean {
    return this.#ids.all.includes(topicId);
  }

  add(topicId: string): void {
    this.#ids.write([...this.#ids.all, topicId]);
  }

  /** Those that the cluster no longer has are forgotten. */
  keepOnly(present: ReadonlySet<string>): void {
    const left = this.#ids.all.filter((id) => present.has(id));
    if (left.length < this.#ids.all.length) this.#ids.write(left);
  }
}
