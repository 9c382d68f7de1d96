// Saves the most recent runs of drills, watches or probes in a directory, one file each, and reads them back.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';

export type RunFormat<Run, Summary> = {
  /** The word for a run in the error about an unknown id. */
  readonly noun: 'run' | 'probe';
  readonly extension: string;
  /** The oldest runs beyond this limit are deleted. */
  readonly keptMax: number;
  serialize(run: Run): string;
  parse(text: string, path: string): Run;
  summarize(run: Run, id: string): Summary;
};

export class RunStore<Run, Summary extends { readonly startedWallMs: number }> {
  readonly #disk: Disk;
  readonly #directory: string | null;
  readonly #format: RunFormat<Run, Summary>;
  /** The summaries of the saved runs by id, newest first. Null until the directory has been read. */
  #summaries: Map<string, Summary> | null = null;
  /** The latest run, if saving it to disk failed. It stays readable from memory until the next run ends. */
  #unwritten: { readonly id: string; readonly run: Run } | null = null;

  /** Without a directory, only the latest run is kept, in memory. */
  constructor(disk: Disk, directory: string | null, format: RunFormat<Run, Summary>) {
    this.#disk = disk;
    this.#directory = directory;
    this.#format = format;
  }

  save(id: string, run: Run): void {
    const others = [...(this.#summaries ?? this.#index())].filter(([each]) => each !== this.#unwritten?.id);
    const summaries = [[id, this.#format.summarize(run, id)] as const, ...others];
    this.#unwritten = this.write(id, run) ? null : { id, run };
    // Delete old runs only after the new one has been saved.
    const outdated = this.#unwritten === null ? summaries.splice(this.#format.keptMax) : [];
    this.#summaries = new Map(summaries);
    for (const [each] of outdated) this.remove(each);
  }

  /** Writes a run without listing it or deleting older ones. Returns false on a disk error. */
  write(id: string, run: Run): boolean {
    return this.#change((directory) => {
      this.#disk.makeDirectory(directory);
      this.#disk.writeFileAtomic(this.#path(id), Buffer.from(this.#format.serialize(run)));
    });
  }

  remove(id: string): void {
    this.#change(() => this.#disk.remove(this.#path(id)));
  }

  /** Deletes a run at the user's request. Unlike `remove`, it throws for an unknown run and for a disk error. */
  delete(id: string): void {
    if (this.#unwritten?.id === id) this.#unwritten = null;
    else if (this.listIds().includes(id)) this.#disk.remove(this.#path(id));
    else throw this.#unknown(id);
    this.#summaries?.delete(id);
  }

  /** Returns the ids of the files in the directory, including those that cannot be read. */
  listIds(): readonly string[] {
    const { extension } = this.#format;
    if (this.#directory === null || !this.#disk.isDirectory(this.#directory)) return [];
    const files = this.#disk.list(this.#directory);
    return files.flatMap((file) => (file.endsWith(extension) ? file.slice(0, -extension.length) : []));
  }

  /** Returns the summaries, newest first, including runs that another process has saved. It reads only new files. */
  list(): readonly Summary[] {
    return [...this.#index().values()];
  }

  read(id: string): Run {
    if (this.#unwritten?.id === id) return this.#unwritten.run;
    if (this.#directory === null || !this.#disk.exists(this.#path(id))) throw this.#unknown(id);
    return this.#format.parse(Buffer.from(this.#disk.readFile(this.#path(id))).toString('utf8'), this.#path(id));
  }

  #index(): Map<string, Summary> {
    const ids = [...this.listIds(), ...(this.#unwritten === null ? [] : [this.#unwritten.id])];
    const runs = ids.flatMap((id) => {
      try {
        return [[id, this.#summaries?.get(id) ?? this.#format.summarize(this.read(id), id)] as const];
      } catch {
        // Skip a file that cannot be read or parsed, but do not delete it.
        return [];
      }
    });
    runs.sort(
      ([oneId, one], [otherId, other]) => other.startedWallMs - one.startedWallMs || (oneId < otherId ? 1 : -1),
    );
    this.#summaries = new Map(runs);
    return this.#summaries;
  }

  #change(change: (directory: string) => void): boolean {
    try {
      if (this.#directory !== null) change(this.#directory);
      return this.#directory !== null;
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      return false;
    }
  }

  #path(id: string): string {
    if (!/^[a-z0-9.-]+$/.test(id)) throw this.#unknown(id);
    return `${this.#directory}/${id}${this.#format.extension}`;
  }

  #unknown(id: string): ClusterError {
    const { noun } = this.#format;
    return new ClusterError(noun === 'run' ? 'UNKNOWN_RUN' : 'UNKNOWN_PROBE', `there is no ${noun} ${id}`);
  }
}
