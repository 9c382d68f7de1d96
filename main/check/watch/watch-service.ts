// Serves the `watch.*` endpoints of a connected cluster, and saves the finished watches.

import type { InputOf } from '../../contract/contract.ts';
import { onAbort, type JobRunner } from '../../cluster/operations/job-runner.ts';
import type { DrillRunRecord, DrillRunSummary } from '../../contract/drill-views.ts';
import type { WatchEndpointOutputs } from '../../contract/endpoints/watch.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { WatchPlan } from '../../contract/watch-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { readClusterSnapshot } from '../../cluster/inventory/read-shape.ts';
import { errorMessage } from '../../core/error-message.ts';
import { drillRunFormat } from '../../drills/saved-runs/run-file.ts';
import { RunStore } from '../../drills/saved-runs/run-store.ts';
import { planExistingTopic, planNewTopic } from './canary-topic.ts';
import { WatchSession, type WatchDependencies } from './watch-session.ts';

type WatchHandlers = Pick<EndpointHandlers, keyof WatchEndpointOutputs>;

export type WatchServiceOptions = WatchDependencies & {
  readonly jobs: JobRunner;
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
  readonly #store: RunStore<DrillRunRecord, DrillRunSummary>;
  #planned: { readonly watchId: string; readonly plan: WatchPlan } | null = null;
  #session: WatchSession | null = null;
  /** The error with which the latest watch ended. */
  #failed: { readonly runId: string; readonly error: ClusterError } | null = null;

  constructor(options: WatchServiceOptions) {
    this.#options = options;
    this.#store = new RunStore(options.runtime.disk, options.runsDirectory, drillRunFormat);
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
        this.#session?.stop(recoveryTimeoutMs, command);
        return null;
      },
      'watch.list': () => ({ current: this.#session?.progress ?? null, runs: this.#store.list() }),
      'watch.get': ({ runId }) => this.#read(runId),
      // Every command that connects to a cluster loads this file, and the reports include much of the drills' code.
      'watch.report': async ({ runId, form }) =>
        (await import('../../drills/report/export-run.ts')).exportRun(this.#read(runId), form, this.#options),
    };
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
    this.#options.jobs.requireFree('watch');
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
    this.#session = session;
    void this.#options.jobs
      .run('watch', async (signal) => {
        onAbort(signal, () => session.stop());
        await started;
        this.#store.save(session.runId, await session.finish());
      })
      .catch((error: unknown) => {
        const failure = new ClusterError('WATCH_FAILED', `the watch failed: ${errorMessage(error)}`, null, error);
        this.#failed = { runId: session.runId, error: failure };
      })
      .finally(() => {
        this.#session = null;
        this.#options.push({ ...session.progress, state: 'over' });
      });
    await started;
    return { runId: session.runId };
  }

  #read(runId: string): DrillRunRecord {
    if (this.#failed?.runId === runId) throw this.#failed.error;
    return this.#store.read(runId);
  }

  #createWatchId(): string {
    return Buffer.from(this.#options.runtime.random.bytes(4)).toString('hex');
  }
}
