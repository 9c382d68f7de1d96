// The runtime state of one workspace: its cluster (if any), its status and its subscribers. Subscriptions survive a
// restart of the cluster.

import { ClusterError, DifferentClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterApi } from '../../contract/host.ts';
import type { WorkspaceState, WorkspaceView } from '../../contract/workspace-views.ts';
import { joinProgressLines } from '../local-cluster/progress-lines.ts';
import type { LocalOrExternalCluster } from './hosted-cluster.ts';
import { problemText, withUiAdvice } from './workspace-obstacle.ts';
import { UnacceptedRisksError } from './workspace-risks.ts';

export type WorkspaceLifecycleOptions = {
  /** Returns the URL of the web UI, or null if there is none yet. */
  readonly uiUrl: () => string | null;
  readonly onChange: () => void;
};

/** Subscribes to a cluster and returns a function that unsubscribes. */
type Subscribe = (api: ClusterApi) => () => void;

export class WorkspaceLifecycle {
  readonly #options: WorkspaceLifecycleOptions;
  readonly #subscriptions = new Map<Subscribe, (() => void) | null>();
  #state: WorkspaceState = 'stopped';
  #problem: string | null = null;
  #failure: unknown;
  #progress: string | undefined;
  #question: string | undefined;
  #replacement: WorkspaceView['replacement'];
  #riskQuestion: WorkspaceView['riskQuestion'];
  #run = 0;
  #cluster: LocalOrExternalCluster | null = null;
  #isDrilling = false;
  #isClosed = false;
  /** A token for the pending attempt to open the cluster. `stop` cancels the attempt by setting this to null. */
  #opening: symbol | null = null;
  #lastStart: Promise<unknown> = Promise.resolve();
  #lastStop: Promise<void> = Promise.resolve();

  constructor(options: WorkspaceLifecycleOptions) {
    this.#options = options;
  }

  get state(): WorkspaceState {
    return this.#state;
  }

  get cluster(): LocalOrExternalCluster | null {
    return this.#cluster;
  }

  /** The error of the last start, while the state is `failed`. */
  get failure(): unknown {
    return this.#failure;
  }

  fail(error: unknown): void {
    // The directory itself shows that it is in use, and for how long.
    if (error instanceof ClusterError && error.code === 'DIRECTORY_IN_USE') return this.#setState('stopped');
    this.#setState('failed', problemText(error));
    this.#failure = error;
  }

  /** Settles when the cluster's latest start has succeeded or failed. */
  get lastStart(): Promise<unknown> {
    return this.#lastStart;
  }

  get savedJobs(): LocalOrExternalCluster['savedJobs'] {
    return this.#cluster?.savedJobs;
  }

  get view(): Pick<
    WorkspaceView,
    | 'state'
    | 'problem'
    | 'progress'
    | 'report'
    | 'cleanCount'
    | 'retentionQuestion'
    | 'riskQuestion'
    | 'replacement'
    | 'run'
    | 'drilling'
    | 'figures'
  > {
    const figures = this.#cluster?.figures() ?? null;
    const progress = this.#state === 'starting' ? { progress: this.#progress } : {};
    return {
      state: this.#state,
      problem: this.#problem,
      ...progress,
      retentionQuestion: this.#question,
      riskQuestion: this.#riskQuestion,
      replacement: this.#replacement,
      report: this.#cluster?.report,
      cleanCount: this.#cluster?.cleanCount || undefined,
      run: this.#run,
      drilling: this.#isDrilling,
      figures,
    };
  }

  /**
   * Calls the callback with the cluster's API: immediately if a cluster exists, and again after each restart. Returns a
   * function that ends the subscription.
   */
  subscribe(subscribe: Subscribe): () => void {
    this.#subscriptions.set(subscribe, this.#cluster === null ? null : subscribe(this.#cluster.api()));
    return () => {
      this.#subscriptions.get(subscribe)?.();
      this.#subscriptions.delete(subscribe);
    };
  }

  /**
   * Creates the cluster by calling `open`, and starts it in the background. Throws if `open` fails, unless the
   * workspace was stopped in the meantime. Returns early once `open` reports progress, because a download can outlast
   * the UI's request. A later failure is shown in the workspace list. `confirmed` is the question that the user accepted.
   */
  start(
    open: (onProgress: (line: string) => void) => Promise<LocalOrExternalCluster>,
    confirmed?: string,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const onProgress = joinProgressLines((text) => {
        this.#progress = text;
        this.#options.onChange();
        resolve();
      });
      this.#openAndRun(() => open(onProgress), confirmed).then(resolve, reject);
    });
  }

  async #openAndRun(open: () => Promise<LocalOrExternalCluster>, confirmed: string | undefined): Promise<void> {
    this.#progress = undefined;
    this.#setState('starting');
    const opening = Symbol('opening');
    this.#opening = opening;
    let cluster: LocalOrExternalCluster;
    try {
      cluster = await open();
    } catch (error) {
      if (this.#opening !== opening) return;
      if (error instanceof UnacceptedRisksError) {
        this.#setState('stopped');
        this.#riskQuestion = error.question;
        return;
      }
      if (error instanceof DifferentClusterError) {
        this.#setState('failed', 'a different cluster is running at this address');
        this.#replacement = error.ids;
        return;
      }
      this.fail(error);
      throw withUiAdvice(error);
    }
    if (this.#isClosed || this.#opening !== opening) return cluster.stop();
    this.#opening = null;
    const question = cluster.retentionQuestion ?? null;
    if (question !== null && question !== confirmed) return this.postpone(cluster, question);
    this.attach(cluster, 'starting');
    // Do not wait for the cluster to start, because the UI's request could time out first. If the start fails, the
    // error is shown in the workspace list.
    this.run(cluster).catch(() => undefined);
  }

  /** Releases a prepared cluster unchanged, and keeps its question for the user. */
  async postpone(cluster: LocalOrExternalCluster, question: string): Promise<void> {
    try {
      cluster.discardChanges?.();
    } finally {
      this.#lastStop = this.#stopCluster(cluster);
      await this.#lastStop;
    }
    this.#question = question;
    this.#options.onChange();
  }

  attach(cluster: LocalOrExternalCluster, state: 'starting' | 'stopped'): void {
    const { uiUrl, onChange } = this.#options;
    this.#cluster = cluster;
    this.#run += 1;
    const url = uiUrl();
    if (url !== null) cluster.setUiUrl(url);
    cluster.allowRestarts?.((activity, replace) => this.#restart(activity, replace));
    cluster.api().subscribe('drill.progress', ({ isOver, isOnOwnCluster }) => {
      // A drill on a temporary cluster does not affect this workspace's cluster.
      const isDrilling = !isOver && isOnOwnCluster !== true;
      if (this.#isDrilling === isDrilling || this.#cluster !== cluster) return;
      this.#isDrilling = isDrilling;
      onChange();
    });
    this.#disconnect();
    for (const subscribe of this.#subscriptions.keys()) this.#subscriptions.set(subscribe, subscribe(cluster.api()));
    this.#setState(state);
  }

  async #restart(activity: string, replace: () => Promise<LocalOrExternalCluster>): Promise<void> {
    this.#progress = activity;
    this.#setState('starting');
    const successor = await replace().catch((error: unknown) => {
      if (this.#state === 'starting') this.fail(error);
      throw error;
    });
    this.attach(successor, 'starting');
    await this.run(successor);
  }

  /** Starts a cluster that has already been passed to `attach`. */
  async run(cluster: LocalOrExternalCluster): Promise<{ readyMs: number }> {
    this.#setState('starting');
    // False if the workspace was stopped or restarted while `cluster.start()` was pending.
    const isStarting = () => this.#cluster === cluster && this.#state === 'starting';
    try {
      const starting = cluster.start();
      this.#lastStart = starting;
      const ready = await starting;
      if (isStarting()) {
        this.#setState('running');
        cluster.followProject?.(this.#options.onChange);
      }
      return ready;
    } catch (error) {
      // Do not stop a cluster that failed to start, so that the user can still inspect its logs and any running
      // brokers.
      if (isStarting()) this.fail(error);
      throw error;
    }
  }

  /** Stops the cluster. If it is already stopping, waits for that stop. */
  async stop(): Promise<void> {
    if (this.#state === 'stopping') return this.#lastStop;
    if (this.#cluster === null) {
      // Cancel a pending `start`, which checks `#opening` before it starts the cluster.
      this.#opening = null;
      if (this.#state !== 'stopped' || (this.#question ?? this.#riskQuestion) !== undefined) this.#setState('stopped');
      return;
    }
    this.#lastStop = this.#stopCluster(this.#cluster);
    return this.#lastStop;
  }

  async #stopCluster(cluster: LocalOrExternalCluster): Promise<void> {
    this.#setState('stopping');
    try {
      await cluster.stop();
    } finally {
      this.#cluster = null;
      this.#isDrilling = false;
      this.#disconnect();
      this.#setState('stopped', cluster.stopWarning);
    }
  }

  /** Stops the workspace's cluster, and prevents any pending or later `start` call from starting one. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.stop();
  }

  #disconnect(): void {
    for (const [subscribe, end] of this.#subscriptions) {
      end?.();
      this.#subscriptions.set(subscribe, null);
    }
  }

  #setState(state: WorkspaceState, problem: string | null = null): void {
    this.#state = state;
    this.#problem = problem;
    this.#failure = undefined;
    this.#question = undefined;
    this.#riskQuestion = undefined;
    this.#replacement = undefined;
    this.#options.onChange();
  }
}
