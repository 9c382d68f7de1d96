// Implements the endpoints for drills (scripted failure scenarios): it runs one at a time, and adds the endpoints of
// the archive.

import { describeDrillRisks, findDrillEngineProblem, requireSupportedDrill } from './planning/drill-engine.ts';
import { onAbort, type JobRunner } from '../cluster/operations/job-runner.ts';
import type { DrillProgress, DrillRunRecord } from '../contract/drill-views.ts';
import { incidentRunIdPrefix } from '../contract/incident-views.ts';
import type { ClusterApi, EndpointHandlers } from '../contract/host.ts';
import { ClusterClient } from '../cluster/client/cluster-client.ts';
import { brokerEngineNameOf } from '../core/settings/broker-engine.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { QuotaChangeTracker } from './user-cluster/changed-quotas.ts';
import { DrillArchive, type DrillArchiveOptions } from './drill-archive.ts';
import { DrillLibrary } from './drill-library.ts';
import type { DrillPlan } from './planning/drill-plan.ts';
import { filterViewByTopics, mergeDrillProgress } from './running/drill-progress.ts';
import { DrillRun, type DrillRunOptions } from './running/drill-run.ts';
import type { DrillEnvironment } from './running/drill-environment.ts';
import type { EarlierDrillTopicLookup } from './user-cluster/earlier-run.ts';
import { listDangers } from './planning/destructive-steps.ts';
import {
  explainTemporaryCluster,
  needsTemporaryCluster,
  type TemporaryCluster,
  type TemporaryClusterFactory,
} from './user-cluster/fresh-cluster.ts';
import { planDrill } from './planning/plan-drill.ts';
import { placePrograms } from './planning/program-directory.ts';
import { chooseIncident } from './on-call/choose-incident.ts';
import type { OnCallSession } from './on-call/on-call.ts';
import { incidentLimits, type Placement, type PlacementLimits } from '../contract/placement.ts';
import type { UserImpact } from '../contract/episode-views.ts';

export type DrillServiceOptions = DrillArchiveOptions & {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'disk'>;
  readonly jobs: JobRunner;
  world(): DrillEnvironment;
  /** Opens a temporary cluster for drills that cannot run on the current one. */
  readonly openCluster: TemporaryClusterFactory;
  push(progress: DrillProgress): void;
};

type DrillEndpoint = Extract<keyof EndpointHandlers, `${'drill' | 'incident'}.${string}`>;

const seedsMax = 1_000_000;
/** The number of recent incidents (troubleshooting exercises) to avoid when picking a random one. */
const recentIncidentsAvoided = 4;
const choicesMax = 20;

export class DrillService {
  readonly #options: DrillServiceOptions;
  readonly #library: DrillLibrary;
  readonly #archive: DrillArchive;
  readonly #quotas: QuotaChangeTracker;
  #onCallSession: OnCallSession | null = null;
  #incidentCluster: ClusterApi | undefined;
  /** The accumulated progress of the current run. */
  #progress: DrillProgress | null = null;

  constructor(options: DrillServiceOptions) {
    this.#options = options;
    const { runsDirectory, catalogDirectory } = options;
    const { disk } = options.runtime;
    this.#library = new DrillLibrary(disk, catalogDirectory);
    this.#archive = new DrillArchive(options, this.#library);
    this.#quotas = new QuotaChangeTracker({ disk, directory: runsDirectory });
  }

  get incidentCluster(): ClusterApi | undefined {
    return this.#incidentCluster;
  }

  handlers(): Pick<EndpointHandlers, DrillEndpoint> {
    return {
      ...this.#archive.handlers(),
      'drill.placement': ({ source }) => this.#findLimits(planDrill(source, 'the drill')),
      'drill.run': ({ source, seed, predictions, mayRunPrograms, directory = '', ...placement }) => {
        const plan = planDrill(source, 'the drill');
        if (mayRunPrograms !== true) requireNoRisks(plan);
        const runOptions = { predictions: predictions ?? [], isOnCall: true };
        const isApart = choosesTemporaryCluster(placement, this.#findLimits(plan));
        return this.#start(this.#place(plan, directory), seed ?? null, runOptions, isApart).started;
      },
      'drill.abort': () => this.#options.jobs.stop('drill'),
      'drill.runs': () => ({ current: this.#progress, runs: this.#archive.runs.list() }),
      'incident.start': ({ name = null, level = null, seed = null, ...placement }) =>
        this.#startIncident(name, level, seed, choosesTemporaryCluster(placement, incidentLimits)),
      'incident.notice': () => {
        this.#onCall.notice();
        return null;
      },
      'incident.diagnose': ({ cause, place }) => {
        this.#onCall.diagnose(cause, place);
        return null;
      },
      'incident.repair': async ({ repair, place }) => {
        await this.#onCall.repair(repair, place);
        return null;
      },
      'incident.close': () => {
        this.#onCall.close();
        return null;
      },
    };
  }

  /**
   * If the app exited in the middle of a run, restores the client quotas that the run had changed. Call it once the
   * cluster is ready.
   */
  async restoreLeftoverQuotas(): Promise<void> {
    if (this.#quotas.isEmpty || this.#options.jobs.isRunning('drill')) return;
    const { runtime, bootstrap } = this.#options.world();
    const { random } = this.#options.runtime;
    const client = new ClusterClient({ runtime: { ...runtime, random }, bootstrap, clientId: 'highwater-drill' });
    try {
      await this.#quotas.restoreLeftoverQuotas(client);
    } finally {
      client.close();
    }
  }

  /**
   * Runs a built-in drill or a drill file to completion, without user input. If the drill hides a fault for the user to
   * find, its `cure` steps fix the fault automatically.
   */
  async run(nameOrFile: string, seed: number): Promise<DrillRunRecord> {
    const { started, done } = this.#start(this.#library.find(nameOrFile), seed, { isOnCall: false });
    await started;
    return done;
  }

  /** Runs a generated drill on a temporary cluster. Throws synchronously if the drill is invalid or a job is in the way. */
  runApart(source: string, afterRun: NonNullable<RunOptions['afterRun']>): Promise<DrillRunRecord> {
    const plan = planDrill(source, 'the drill');
    const { started, done } = this.#start(plan, null, { skipsSettlingOnAbort: true, afterRun }, true);
    return started.then(() => done);
  }

  #findLimits(plan: DrillPlan): PlacementLimits {
    return {
      temporaryBecause: explainTemporaryCluster(plan, this.#options.world().view()),
      destructiveBecause: listDangers(plan)[0]?.reason ?? null,
    };
  }

  get #onCall(): OnCallSession {
    if (this.#onCallSession === null) throw new ClusterError('NO_INCIDENT', 'no incident is running');
    return this.#onCallSession;
  }

  #startIncident(
    chosen: string | null,
    level: string | null,
    wanted: number | null,
    isApart: boolean,
  ): StartResult['started'] {
    const { random } = this.#options.runtime;
    const engine = brokerEngineNameOf(this.#options.world().view().engine?.name);
    const plans = this.#library
      .plans()
      .filter((plan) => (chosen === null ? findDrillEngineProblem(plan, engine) === null : plan.name === chosen));
    const known = this.#archive.runs.list().filter(({ runId }) => runId.startsWith(incidentRunIdPrefix));
    const isKnown = (name: string) => known.slice(0, recentIncidentsAvoided).some(({ drill }) => drill === name);
    let seed = wanted ?? random.below(seedsMax);
    let plan = chooseIncident(plans, level, seed);
    for (let choice = 1; wanted === null && isKnown(plan.name) && choice < choicesMax; choice++) {
      seed = random.below(seedsMax);
      plan = chooseIncident(plans, level, seed);
    }
    return this.#start(plan, seed, { isOnCall: true }, isApart).started;
  }

  #place(plan: DrillPlan, directory: string): DrillPlan {
    if (directory === '' || plan.programs.length === 0) return plan;
    if (this.#options.runtime.disk.isDirectory(directory)) return placePrograms(plan, directory);
    throw new ClusterError('NO_FOLDER', `there is no folder ${directory}`, 'enter the folder of the drill file');
  }

  #start(plan: DrillPlan, seed: number | null, runOptions: RunOptions, onTemporaryCluster = false): StartResult {
    const { jobs, openCluster } = this.#options;
    const view = this.#options.world().view();
    requireSupportedDrill({ ...plan, engine: plan.engine ?? view.engine?.name });
    const isApart = onTemporaryCluster || needsTemporaryCluster(plan, view);
    let onStarted = (_run: { readonly runId: string }): void => undefined;
    const begun = new Promise<{ readonly runId: string }>((resolve) => (onStarted = resolve));
    const work = async (signal: AbortSignal) =>
      this.#run(plan, seed, runOptions, isApart ? await openCluster(plan) : null, { signal, onStarted });
    const done = jobs.run('drill', work, isApart ? 'apart' : 'changes').finally(() => this.#onEnd());
    // A failure after the start is a bug. Leave it unhandled, so that it is reported.
    void begun.then(() => done);
    return { started: Promise.race([begun, done.then(() => begun)]), done };
  }

  /** Runs the drill and saves it. `temporaryCluster` was opened for it, or is null to use the current cluster. */
  async #run(
    plan: DrillPlan,
    seed: number | null,
    runOptions: RunOptions,
    temporaryCluster: TemporaryCluster | null,
    { signal, onStarted }: { readonly signal: AbortSignal; onStarted(run: { readonly runId: string }): void },
  ): Promise<DrillRunRecord> {
    const { clock, random } = this.#options.runtime;
    const isSecret = plan.incident !== null && runOptions.isOnCall === true;
    const isOnOwnCluster = temporaryCluster !== null;
    const runId = `${isSecret ? incidentRunIdPrefix : `${plan.name}-`}${clock.wallMs().toString(36)}`;
    const world = temporaryCluster?.world ?? this.#options.world();
    const run = new DrillRun({
      plan,
      world,
      runId,
      seed: seed ?? random.below(seedsMax),
      ...runOptions,
      ...(temporaryCluster === null ? { earlier: this.#earlierRuns(), quotas: this.#quotas } : {}),
      onProgress: (update) => {
        const shown =
          temporaryCluster === null || isSecret
            ? {}
            : { ownCluster: filterViewByTopics(temporaryCluster.world.view(), update.topics) };
        const progress = { ...update, ...shown, isOnOwnCluster };
        this.#progress = mergeDrillProgress(this.#progress, progress);
        // Do not push the final update here. `#onEnd` pushes it after saving the run, so that the UI can load the run
        // at once.
        if (!progress.isOver) this.#options.push(progress);
      },
    });
    this.#onCallSession = run.onCall;
    if (isSecret) this.#incidentCluster = temporaryCluster?.api;
    onAbort(signal, () => run.abort());
    onStarted({ runId });
    // Save the run even if the temporary cluster fails to shut down.
    const close = () => temporaryCluster?.close().catch(() => undefined);
    const record = await world
      .withoutQuickRejoin(async () => {
        const readUserImpact = temporaryCluster === null ? world.observeUserImpact() : () => null;
        const finished = withUserImpact(await run.run(), await readUserImpact());
        await runOptions.afterRun?.(finished, world, signal);
        return finished;
      })
      .finally(close);
    this.#archive.runs.save(runId, record);
    return record;
  }

  #earlierRuns(): EarlierDrillTopicLookup {
    // Listing the runs fills `usedTopics`.
    this.#archive.runs.list();
    return { hadTopic: (name) => this.#archive.usedTopics.has(name) };
  }

  #onEnd(): void {
    const progress = this.#progress;
    this.#onCallSession = null;
    this.#incidentCluster = undefined;
    this.#progress = null;
    if (progress !== null) this.#options.push({ ...progress, steps: [], samples: [], marks: [], isOver: true });
  }
}

type RunOptions = Pick<DrillRunOptions, 'predictions' | 'isOnCall' | 'skipsSettlingOnAbort'> & {
  /** More work on the drill's cluster, as part of the same job. It must not throw. */
  readonly afterRun?: (run: DrillRunRecord, world: DrillEnvironment, signal: AbortSignal) => Promise<void>;
};
type StartResult = { readonly started: Promise<{ readonly runId: string }>; readonly done: Promise<DrillRunRecord> };

/** Throws if the drill file would do anything outside its cluster, which needs the user's permission. */
function requireNoRisks(plan: DrillPlan): void {
  const risks = describeDrillRisks(plan);
  if (risks.length === 0) return;
  throw new ClusterError(
    'RUNS_A_PROGRAM',
    `this drill reaches outside its cluster: ${risks.join('; ')}`,
    'allow that only if you trust the drill file',
  );
}

/** Decides where the app runs a drill. Throws if it could destroy the user's records and has no confirmation. */
function choosesTemporaryCluster(placement: Placement, limits: PlacementLimits): boolean {
  if (placement.onTemporaryCluster !== false || limits.temporaryBecause !== null) return true;
  if (limits.destructiveBecause === null || placement.mayDestroyRecords === true) return false;
  throw new ClusterError(
    'DESTROYS_RECORDS',
    `this run can destroy records on this cluster, because ${limits.destructiveBecause}`,
    'run it on a temporary cluster, or confirm that records may be lost',
  );
}

function withUserImpact(run: DrillRunRecord, userImpact: UserImpact | null): DrillRunRecord {
  if (run.verdict === null || userImpact === null) return run;
  const own = run.verdict.summary;
  const summary = userImpact.lost.most === 0 ? own : `${userImpact.summary} In the drill’s own topics: ${own}`;
  return { ...run, narration: summary, verdict: { ...run.verdict, userImpact, summary } };
}
