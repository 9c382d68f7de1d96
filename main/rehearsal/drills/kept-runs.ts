// The runs that a cluster's directory keeps: the newest few drills, and the moments of probes, which are runs, too.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillRunRecord, DrillRunSummary } from '../../contract/drill-views.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import { isMomentRun, runFileEnding, runFromText, runToText } from './run-file.ts';

/** The oldest goes first. */
const runsKeptMax = 40;

export type KeptRunsOptions = {
  readonly disk: Disk;
  readonly runsDirectory: string;
  /** Where the moments of probes are. */
  readonly probesDirectory: string;
};

export class KeptRuns {
  readonly #options: KeptRunsOptions;
  /** Newest first; null until the directory was read. */
  #summaries: DrillRunSummary[] | null = null;
  /** Names of the topics of all these runs, as their clusters had them. */
  readonly #topics = new Set<string>();
  /** The last one, where the disk did not take it: its verdict is there until the next run ends. */
  #unwritten: DrillRunRecord | null = null;

  constructor(options: KeptRunsOptions) {
    this.#options = options;
  }

  keep(record: DrillRunRecord): void {
    const { disk, runsDirectory } = this.#options;
    const others = this.list().filter(({ runId }) => runId !== this.#unwritten?.runId);
    this.#summaries = [this.#summarized(record), ...others];
    try {
      disk.makeDirectory(runsDirectory);
      disk.writeFileAtomic(this.#path(record.runId), Buffer.from(runToText(record)));
      this.#unwritten = null;
      // Only for one that is kept in their place.
      for (const { runId } of this.#summaries.splice(runsKeptMax)) disk.remove(this.#path(runId));
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      this.#unwritten = record;
    }
  }

  /** Newest first. */
  list(): readonly DrillRunSummary[] {
    if (this.#summaries !== null) return this.#summaries;
    const { disk, runsDirectory } = this.#options;
    const files = disk.isDirectory(runsDirectory) ? disk.list(runsDirectory) : [];
    const runs = files
      .filter((file) => file.endsWith(runFileEnding))
      .flatMap((file) => {
        try {
          return [this.#summarized(this.read(file.slice(0, -runFileEnding.length)))];
        } catch {
          // Another program's file, or one that was cut short: it is not listed, and not touched.
          return [];
        }
      });
    this.#summaries = runs.sort((a, b) => b.startedWallMs - a.startedWallMs);
    return this.#summaries;
  }

  /** One of them had a topic of this name. */
  hadTopic(name: string): boolean {
    this.list();
    return this.#topics.has(name);
  }

  #summarized(run: DrillRunRecord): DrillRunSummary {
    // Nobody has checked what a file holds.
    const { topics = [] } = run as Partial<DrillRunRecord>;
    for (const topic of topics) this.#topics.add(topic);
    return summaryOfRun(run);
  }

  read(runId: string): DrillRunRecord {
    if (this.#unwritten?.runId === runId) return this.#unwritten;
    const path = this.#path(runId);
    const { disk } = this.#options;
    if (!disk.exists(path)) throw new ClusterError('UNKNOWN_RUN', `there is no run ${runId}`);
    return runFromText(Buffer.from(disk.readFile(path)).toString('utf8'), path);
  }

  #path(runId: string): string {
    if (!/^[a-z0-9.-]+$/.test(runId)) throw new ClusterError('UNKNOWN_RUN', `"${runId}" is not the name of a run`);
    const { runsDirectory, probesDirectory } = this.#options;
    return `${isMomentRun(runId) ? probesDirectory : runsDirectory}/${runId}${runFileEnding}`;
  }
}

function summaryOfRun(run: DrillRunRecord): DrillRunSummary {
  const { runId, drill, title, seed, state, startedWallMs, elapsedMs, verdict } = run;
  const ledgers = (verdict?.ledgers ?? []).map(({ records: _, ...counts }) => counts);
  const summary = verdict?.summary ?? run.narration;
  return { runId, drill, title, seed, state, startedWallMs, elapsedMs, summary, ledgers };
}
