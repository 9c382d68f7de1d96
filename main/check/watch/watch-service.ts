// Serves the `watch.*` endpoints of a connected cluster, and saves the finished watches.

import type { InputOf } from '../../contract/contract.ts';
import type { DrillRunRecord } from '../../contract/drill-views.ts';
import type { WatchEndpointOutputs } from '../../contract/endpoints/watch.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { WatchPlan } from '../../contract/watch-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { readClusterSnapshot } from '../../cluster/shape/read-shape.ts';
import { errorMessage } from '../../core/error-message.ts';
import { DrillRunStore } from '../../rehearsal/drills/drill-run-store.ts';
import { renderHtmlReport } from '../../rehearsal/drills/report/html-report.ts';
import { renderJunitReport } from '../../rehearsal/drills/report/junit-report.ts';
import { loadReportAnimationScript } from '../../rehearsal/drills/report/replay.ts';
import { savedRunFileExtension, serializeRun } from '../../rehearsal/drills/run-file.ts';
import { planExistingTopic, planNewTopic } from './canary-topic.ts';
import { WatchSession, type WatchDependencies } from './watch-session.ts';

type WatchHandlers = Pick<EndpointHandlers, keyof WatchEndpointOutputs>;

export type WatchServiceOptions = WatchDependencies & {
  readonly isReadOnly: boolean;
  /** If null, only the latest watch is kept, in memory. */
  readonly runsDirectory: string | null;
  /** The directory that has the script of the report's replay. */
  readonly catalogDirectory: string | null;
};

const refuseLocalWatch = (): never => {
  throw new ClusterError('NEEDS_EXTERNAL_CLUSTER', 'a watch needs a connected cluster', 'run a drill on this cluster');
};

export const localWatchHandlers: WatchHandlers = {
  'watch.plan': refuseLocalWatch,
  'watch.start': refuseLocalWatch,
  'watch.stop': refuseLocalWatch,
  'watch.list': refuseLocalWatch,
  'watch.get': refuseLocalWatch,
  'watch.report': refuseLocalWatch,
};

export class WatchService {
  readonly #options: WatchServiceOptions;
  readonly #store: DrillRunStore | null;
  #planned: { readonly watchId: string; readonly plan: WatchPlan } | null = null;
  #current: { readonly session: WatchSession; readonly ended: Promise<void> } | null = null;
  /** The latest run, unless the store has it, or the error with which the latest watch ended. */
  #latest: { readonly runId: string; readonly result: DrillRunRecord | ClusterError } | null = null;

  constructor(options: WatchServiceOptions) {
    this.#options = options;
    const { runsDirectory, runtime } = options;
    this.#store =
      runsDirectory === null
        ? null
        : new DrillRunStore({ disk: runtime.disk, runsDirectory, probesDirectory: runsDirectory });
  }

  get isRunning(): boolean {
    return this.#current !== null;
  }

  handlers(): WatchHandlers {
    return {
      'watch.plan': async (input) => {
        const watchId = this.#createWatchId();
        const plan = await this.#plan(input, watchId);
        this.#planned = { watchId, plan };
        return plan;
      },
      'watch.start': (input) => this.#start(input),
      'watch.stop': ({ recoveryTimeoutMs, command }) => {
        this.#current?.session.stop(recoveryTimeoutMs, command);
        return null;
      },
      'watch.list': () => ({ current: this.#current?.session.progress ?? null, runs: this.#store?.refresh() ?? [] }),
      'watch.get': ({ runId }) => this.#read(runId),
      'watch.report': ({ runId, form }) => this.#report(this.#read(runId), form),
    };
  }

  /** Ends the running watch, and resolves when it has been saved and its topic is deleted. */
  async stop(): Promise<void> {
    this.#current?.session.stop();
    await this.#current?.ended;
  }

  async #plan({ wantsCanary, topic }: InputOf<'watch.plan'>, watchId: string): Promise<WatchPlan> {
    const { isReadOnly, connect, runtime } = this.#options;
    if (!wantsCanary || isReadOnly) return { canary: null, noCanaryReason: wantsCanary ? 'readOnly' : 'declined' };
    const client = connect('highwater-watch');
    try {
      const { shape } = await readClusterSnapshot(client, runtime.clock);
      if (topic === undefined) return await planNewTopic(client, runtime.clock, shape, watchId);
      return { canary: planExistingTopic(shape, topic), noCanaryReason: null };
    } finally {
      client.close();
    }
  }

  async #start({ canaryTopic, ...input }: InputOf<'watch.start'>): Promise<WatchEndpointOutputs['watch.start']> {
    if (this.#current !== null) throw new ClusterError('WATCH_RUNNING', 'a watch is already running', 'stop it first');
    const isPlanned = this.#planned !== null && (this.#planned.plan.canary?.topic ?? null) === canaryTopic;
    if (!isPlanned && canaryTopic !== null)
      throw new ClusterError('WATCH_NOT_PLANNED', `the latest plan does not write to ${canaryTopic}`, 'plan again');
    const { watchId, plan } = (isPlanned ? this.#planned : null) ?? {
      watchId: this.#createWatchId(),
      plan: { canary: null, noCanaryReason: this.#options.isReadOnly ? 'readOnly' : 'declined' },
    };
    this.#planned = null;
    const session = new WatchSession(this.#options, { ...input, watchId, plan });
    const started = session.start();
    const ended = started
      .then(() => session.finish())
      .then((run) => {
        this.#latest = this.#store === null ? { runId: run.runId, result: run } : null;
        this.#store?.save(run);
      })
      .catch((error: unknown) => {
        const result = new ClusterError('WATCH_FAILED', `the watch failed: ${errorMessage(error)}`, null, error);
        this.#latest = { runId: session.runId, result };
      })
      .finally(() => {
        this.#current = null;
        this.#options.push({ ...session.progress, state: 'over' });
      });
    this.#current = { session, ended };
    await started;
    return { runId: session.runId };
  }

  #read(runId: string): DrillRunRecord {
    const result = this.#latest?.runId === runId ? this.#latest.result : this.#store?.read(runId);
    if (result instanceof ClusterError) throw result;
    if (result === undefined) throw new ClusterError('UNKNOWN_RUN', `there is no run ${runId}`);
    return result;
  }

  #report(run: DrillRunRecord, form: InputOf<'watch.report'>['form']): WatchEndpointOutputs['watch.report'] {
    const { runtime, catalogDirectory } = this.#options;
    if (form === 'junit') return { fileName: `${run.runId}.xml`, text: renderJunitReport([run]) };
    if (form === 'journal') return { fileName: run.runId + savedRunFileExtension, text: serializeRun(run) };
    const player = catalogDirectory === null ? null : loadReportAnimationScript(runtime.disk, catalogDirectory);
    return { fileName: `${run.runId}.html`, text: renderHtmlReport(run, player) };
  }

  #createWatchId(): string {
    return Buffer.from(this.#options.runtime.random.bytes(4)).toString('hex');
  }
}
