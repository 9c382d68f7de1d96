// The engine's side of `highwater/discarded`, which holds the batches that brokers have discarded and, for each run, the
// places of the records that it counts. No other code reads this folder, and a disk error costs only a list.

import * as v from 'valibot';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import { countedMeasures } from '../../contract/counted-records.ts';
import { nameDeletionMark, parseDiscardedFiles, parsePurgeMarks } from '../../core/partitions/discarded-files.ts';
import type { CountedList } from '../../results/episodes/counted-lists.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';

export type RunPlaces = {
  readonly startWallMs: number;
  readonly isKafka: boolean;
  /** True if the failure went on after this was saved. After a kill, the copy can then hold further lost records. */
  readonly isPartial?: boolean | undefined;
  readonly lists: readonly (CountedList & { readonly topicId: string })[];
};

const recordSchema = v.object({
  partition: v.number(),
  offset: v.number(),
  leaderEpoch: v.number(),
  isOlder: v.optional(v.boolean()),
  measure: v.picklist(countedMeasures),
  isCertain: v.boolean(),
  receivedBy: v.nullable(v.array(v.string())),
});
const placesSchema = v.object({
  startWallMs: v.number(),
  isKafka: v.boolean(),
  isPartial: v.optional(v.boolean()),
  lists: v.array(
    v.object({
      client: v.nullable(v.string()),
      topic: v.string(),
      topicId: v.string(),
      records: v.array(recordSchema),
    }),
  ),
});
const placesSuffix = '.places.json';

export class DiscardedFolder {
  readonly #disk: Disk;
  readonly #path: string;

  constructor(disk: Disk, directory: Pick<ClusterDirectory, 'file'>) {
    [this.#disk, this.#path] = [disk, directory.file('discarded')];
  }

  savePlaces(runId: string, places: RunPlaces): void {
    attempt(() => {
      // The cluster's directory may have been deleted or moved, and must not be created again.
      if (!this.#disk.isDirectory(this.#path.slice(0, this.#path.lastIndexOf('/')))) return;
      this.#disk.makeDirectory(this.#path);
      this.#disk.writeFileAtomic(`${this.#path}/${runId}${placesSuffix}`, Buffer.from(JSON.stringify(places)));
    });
  }

  readPlaces(runId: string): RunPlaces | null {
    const stored = attempt((): unknown => JSON.parse(this.read(runId + placesSuffix).toString()));
    return v.is(placesSchema, stored) ? stored : null;
  }

  /** Throws DiskError, because the user must know if the run's records are still listed. */
  deletePlaces(runId: string): void {
    const name = runId + placesSuffix;
    if (this.#list().includes(name)) this.#disk.remove(`${this.#path}/${name}`);
  }

  listBatchFiles() {
    return parseDiscardedFiles(this.#list());
  }

  /** A file that cannot be read is empty. */
  read(name: string): Buffer {
    return Buffer.from(attempt(() => this.#disk.readFile(`${this.#path}/${name}`)) ?? []);
  }

  /** Returns the records of a list that have not been deleted since `wallMs`, with their topic or by DeleteRecords. */
  listUndeleted({ topicId, records }: RunPlaces['lists'][number], wallMs: number, names = this.#list()) {
    const isRecent = (name: string): boolean =>
      (attempt(() => this.#disk.modifiedMs(`${this.#path}/${name}`)) ?? -Infinity) >= wallMs;
    if (isRecent(nameDeletionMark(topicId))) return [];
    const marks = parsePurgeMarks(names, topicId).filter(({ name }) => isRecent(name));
    return records.filter(
      ({ partition, offset }) => !marks.some((each) => each.partition === partition && offset < each.offset),
    );
  }

  forgetTopic(topicId: string, wallMs: number): void {
    for (const file of this.listBatchFiles()) if (file.topicId === topicId) this.#remove(file.name);
    const mark = `${this.#path}/${nameDeletionMark(topicId)}`;
    attempt(() => {
      this.#disk.open(mark, 'create').close();
      this.#disk.setModifiedMs(mark, wallMs);
    });
  }

  /** Deletes what none of the runs needs, except for the batches from `keptFromWallMs` on. Returns whether any of those remain. */
  sweep(listRunIds: () => readonly string[], keptFromWallMs: number): boolean {
    const names = this.#list();
    const runIds = new Set(names.length === 0 ? [] : listRunIds());
    const needed = new Set<string>();
    const files = parseDiscardedFiles(names);
    for (const runId of runIds) {
      const {
        lists = [],
        startWallMs = 0,
        isPartial = false,
      } = (names.includes(runId + placesSuffix) && this.readPlaces(runId)) || {};
      needed.add(runId + placesSuffix);
      for (const list of lists) {
        const { topicId } = list;
        needed.add(nameDeletionMark(topicId));
        for (const { name } of parsePurgeMarks(names, topicId)) needed.add(name);
        const records = this.listUndeleted(list, startWallMs, names);
        for (const { name, partition, from, to } of files.filter((each) => each.topicId === topicId))
          if (
            records.some(
              (each) => each.partition === partition && (isPartial || each.offset >= from) && each.offset < to,
            )
          )
            needed.add(name);
      }
    }
    const recent = files.filter(({ name, wallMs }) => wallMs >= keptFromWallMs && !needed.has(name));
    for (const { name } of recent) needed.add(name);
    for (const name of names)
      if (!needed.has(name) && /\.(batches|deleted|places\.json)$/.test(name)) this.#remove(name);
    return recent.length > 0;
  }

  #list(): readonly string[] {
    return attempt(() => (this.#disk.isDirectory(this.#path) ? this.#disk.list(this.#path) : [])) ?? [];
  }

  #remove(name: string): void {
    attempt(() => this.#disk.remove(`${this.#path}/${name}`));
  }
}

function attempt<Value>(act: () => Value): Value | null {
  try {
    return act();
  } catch (error) {
    if (error instanceof DiskError || error instanceof SyntaxError) return null;
    throw error;
  }
}
