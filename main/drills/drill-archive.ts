// Implements the endpoints for drills that need no running cluster: the library, and the saved runs and their reports.

import type { DrillRunRecord, DrillRunSummary, DrillSummary } from '../contract/drill-views.ts';
import { hashDrillSource } from '../contract/drill-source.ts';
import type { OutputOf } from '../contract/contract.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import { errorMessage } from '../core/error-message.ts';
import { pause } from '../runtime/pause.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { findSimulationProblem } from './planning/drill-engine.ts';
import { buildDrillGrammar } from './file-format/drill-grammar.ts';
import { summarizeDrillPlan, type DrillLibrary } from './drill-library.ts';
import { DrillFileError } from './file-format/parse-drill-file.ts';
import { planDrill } from './planning/plan-drill.ts';
import { exportRun } from './report/export-run.ts';
import type { NextDrillFinder } from './report/verdict-html.ts';
import { drillRunFormat, isProbeTrialId } from './saved-runs/run-file.ts';
import { RunStore } from './saved-runs/run-store.ts';
import { outlineDrillRun } from '../results/words/run-outline.ts';

export type DrillArchiveOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'disk'>;
  readonly catalogDirectory: string;
  readonly findNextDrill: NextDrillFinder;
  readonly runsDirectory: string;
  /**
   * The directory of saved probe runs. A probe injects faults into a user's program, and its runs are stored in the
   * same format as a drill's.
   */
  readonly probesDirectory: string;
};

export class DrillArchive {
  readonly runs: RunStore<DrillRunRecord, DrillRunSummary>;
  /** The names of the topics of all runs that have been listed or saved. A name stays after its run is deleted. */
  readonly usedTopics = new Set<string>();
  readonly #options: DrillArchiveOptions;
  readonly #library: DrillLibrary;

  constructor(options: DrillArchiveOptions, library: DrillLibrary) {
    this.#options = options;
    this.#library = library;
    this.runs = new RunStore(options.runtime.disk, options.runsDirectory, {
      ...drillRunFormat,
      summarize: (run, runId) => {
        // Run files are only partly validated when they are read, so `topics` may be missing.
        for (const topic of (run as Partial<DrillRunRecord>).topics ?? []) this.usedTopics.add(topic);
        const origin = { place: this.#findPlace(run), sourceHash: hashDrillSource(run.source) };
        return { ...drillRunFormat.summarize(run, runId), ...outlineDrillRun(run), ...origin };
      },
    });
  }

  handlers() {
    return {
      'drill.list': () => this.#list(),
      'drill.check': ({ source }) => checkDrill(source),
      'drill.grammar': buildDrillGrammar,
      'drill.runs': () => ({ current: null, runs: this.runs.list() }),
      'drill.get': ({ runId }) => this.#read(runId),
      'drill.deleteRun': ({ runId }) => {
        this.runs.delete(runId);
        return null;
      },
      'drill.report': ({ runId, form }) => exportRun(this.#read(runId), form, this.#options),
    } satisfies Partial<EndpointHandlers>;
  }

  /** The cluster that keeps the runs can be ephemeral too. */
  #findPlace({ verdict, snapshot: { ephemeral, dataDir } }: DrillRunRecord): NonNullable<DrillRunSummary['place']> {
    if (verdict?.isSimulated) return 'simulation';
    return ephemeral && !this.#options.runsDirectory.startsWith(`${dataDir}/`) ? 'temporary' : 'cluster';
  }

  #read(runId: string): DrillRunRecord {
    if (!isProbeTrialId(runId)) return this.runs.read(runId);
    return new RunStore(this.#options.runtime.disk, this.#options.probesDirectory, drillRunFormat).read(runId);
  }

  async #list(): Promise<readonly DrillSummary[]> {
    const { clock } = this.#options.runtime;
    await this.#library.preload(() => pause(clock, 1));
    return this.#library.drills().map(summarizeDrillPlan);
  }
}

function checkDrill(source: string): OutputOf<'drill.check'> {
  try {
    const plan = planDrill(source, 'the file');
    return { problems: [], summary: summarizeDrillPlan(plan), canSimulate: findSimulationProblem(plan) === null };
  } catch (error) {
    const problems = error instanceof DrillFileError ? error.located : [{ path: [], message: errorMessage(error) }];
    return { problems, summary: null };
  }
}
