// Saves the most recent drill runs on disk and reads them back. It can also read the runs saved by a probe (a fault
// test of a user's program).

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillRunRecord, DrillRunSummary } from '../../contract/drill-views.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { isProbeTrialId, savedRunFileExtension, parseSavedRun, serializeRun } from './run-file.ts';

/** The oldest runs beyond this limit are deleted. */
const runsKeptMax = 40;

export type DrillRunStoreOptions = {
  readonly disk: Disk;
  readonly runsDirectory: string;
  /** The directory in which probes (fault tests of a user's program) are saved. */
  readonly probesDirectory: string;
};

export class DrillRunStore {
  readonly #options: DrillRunStoreOptions;
  /** The summaries of the saved runs, newest first. Null until the directory has been read. */
  #summaries: DrillRunSummary[] | null = null;
  /**
   * The names of all topics used by the drill runs that this store has listed or saved. A name stays in the set after
   * its run is deleted.
   */
  readonly #topics = new Set<string>();
  /** The latest run, if saving it to disk failed. It stays readable from memory until the next run ends. */
  #unwritten: DrillRunRecord | null = null;

  constructor(options: DrillRunStoreOptions) {
    this.#options = options;
  }

  save(record: DrillRunRecord): void {
    const { disk, runsDirectory } = this.#options;
    const others = this.list().filter(({ runId }) => runId !== this.#unwritten?.runId);
    this.#summaries = [this.#summarize(record), ...others];
    try {
      disk.makeDirectory(runsDirectory);
      disk.writeFileAtomic(this.#path(record.runId), Buffer.from(serializeRun(record)));
      this.#unwritten = null;
      // Delete old runs only after the new one has been saved.
      for (const { runId } of this.#summaries.splice(runsKeptMax)) disk.remove(this.#path(runId));
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.#unwritten = record;
    }
  }

  /** Returns the summaries of the saved runs, newest first. */
  list(): readonly DrillRunSummary[] {
    return this.#summaries ?? this.refresh();
  }

  /** Like `list`, but also finds the runs that another process has saved or deleted. It reads only the new files. */
  refresh(): readonly DrillRunSummary[] {
    const { disk, runsDirectory } = this.#options;
    const files = disk.isDirectory(runsDirectory) ? disk.list(runsDirectory) : [];
    const runIds = new Set(
      files.flatMap((file) =>
        file.endsWith(savedRunFileExtension) ? file.slice(0, -savedRunFileExtension.length) : [],
      ),
    );
    if (this.#unwritten !== null) runIds.add(this.#unwritten.runId);
    const runs = [...runIds].flatMap((runId) => {
      try {
        return this.#summaries?.find((each) => each.runId === runId) ?? this.#summarize(this.read(runId));
      } catch {
        // Skip a file that cannot be read or parsed, but do not delete it.
        return [];
      }
    });
    this.#summaries = runs.sort((a, b) => b.startedWallMs - a.startedWallMs);
    return this.#summaries;
  }

  /**
   * Whether a stored drill run used a topic with this name. Runs deleted since this store was first read also count.
   */
  hadTopic(name: string): boolean {
    this.list();
    return this.#topics.has(name);
  }

  #summarize(run: DrillRunRecord): DrillRunSummary {
    // Run files are only partly validated when they are read, so `topics` may be missing.
    const { topics = [] } = run as Partial<DrillRunRecord>;
    for (const topic of topics) this.#topics.add(topic);
    return summaryOfRun(run);
  }

  read(runId: string): DrillRunRecord {
    if (this.#unwritten?.runId === runId) return this.#unwritten;
    const path = this.#path(runId);
    const { disk } = this.#options;
    if (!disk.exists(path)) throw new ClusterError('UNKNOWN_RUN', `there is no run ${runId}`);
    return parseSavedRun(Buffer.from(disk.readFile(path)).toString('utf8'), path);
  }

  #path(runId: string): string {
    if (!/^[a-z0-9.-]+$/.test(runId)) throw new ClusterError('UNKNOWN_RUN', `"${runId}" is not the name of a run`);
    const { runsDirectory, probesDirectory } = this.#options;
    return `${isProbeTrialId(runId) ? probesDirectory : runsDirectory}/${runId}${savedRunFileExtension}`;
  }
}

function summaryOfRun(run: DrillRunRecord): DrillRunSummary {
  const { runId, drill, title, seed, state, startedWallMs, elapsedMs, verdict } = run;
  const ledgers = (verdict?.ledgers ?? []).map(({ records: _, ...counts }) => counts);
  const summary = verdict?.summary ?? run.narration;
  return { runId, drill, title, seed, state, startedWallMs, elapsedMs, summary, ledgers };
}
