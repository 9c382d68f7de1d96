// One workspace while the app is open: its cluster if it has one, how that fares, and who follows it. A page's subscription
// outlives a restart of the cluster.

import { errorMessage } from '../../core/error-message.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { EngineApi } from '../../contract/host.ts';
import type { WorkspaceState, WorkspaceView } from '../../contract/workspace-views.ts';
import type { HostedCluster } from './hosted-cluster.ts';

export type HostedWorkspaceOptions = {
  /** The page's address, once there is one. */
  readonly uiUrl: () => string | null;
  readonly onChange: () => void;
};

/** Subscribes at the cluster; returns the end of that. */
type Subscribe = (api: EngineApi) => () => void;

export class HostedWorkspace {
  readonly #options: HostedWorkspaceOptions;
  readonly #subscriptions = new Map<Subscribe, (() => void) | null>();
  #state: WorkspaceState = 'stopped';
  #problem: string | null = null;
  #run = 0;
  #cluster: HostedCluster | null = null;
  #isDrilling = false;
  #isClosed = false;
  /** Of the cluster that is being opened; a stop takes it away. */
  #opening: symbol | null = null;

  constructor(options: HostedWorkspaceOptions) {
    this.#options = options;
  }

  get state(): WorkspaceState {
    return this.#state;
  }

  get cluster(): HostedCluster | null {
    return this.#cluster;
  }

  get view(): Pick<WorkspaceView, 'state' | 'problem' | 'run' | 'drilling' | 'figures'> {
    const figures = this.#cluster?.figures() ?? null;
    return { state: this.#state, problem: this.#problem, run: this.#run, drilling: this.#isDrilling, figures };
  }

  /** Subscribes now, and again at each cluster that this workspace gets; returns the end of it. */
  follow(subscribe: Subscribe): () => void {
    this.#subscriptions.set(subscribe, this.#cluster === null ? null : subscribe(this.#cluster.api()));
    return () => {
      this.#subscriptions.get(subscribe)?.();
      this.#subscriptions.delete(subscribe);
    };
  }

  /** Opens a cluster and lets it start; resolves while it does. Throws ClusterError when it can't be opened. */
  async start(open: () => Promise<HostedCluster>): Promise<void> {
    this.#become('starting');
    const opening = Symbol('opening');
    this.#opening = opening;
    let cluster: HostedCluster;
    try {
      cluster = await open();
    } catch (error) {
      if (this.#opening !== opening) return;
      this.#become('failed', problemText(error));
      throw forScreens(error);
    }
    if (this.#isClosed || this.#opening !== opening) return cluster.stop();
    this.#opening = null;
    this.attach(cluster, 'starting');
    // What fails from here on stands in the list: a start may take longer than a request.
    this.run(cluster).catch(() => undefined);
  }

  attach(cluster: HostedCluster, state: 'starting' | 'stopped'): void {
    const { uiUrl, onChange } = this.#options;
    this.#cluster = cluster;
    this.#run += 1;
    const url = uiUrl();
    if (url !== null) cluster.setUiUrl(url);
    cluster.api().subscribe('drill.progress', ({ isOver }) => {
      if (this.#isDrilling === !isOver || this.#cluster !== cluster) return;
      this.#isDrilling = !isOver;
      onChange();
    });
    this.#disconnect();
    for (const subscribe of this.#subscriptions.keys()) this.#subscriptions.set(subscribe, subscribe(cluster.api()));
    this.#become(state);
  }

  /** Starts the cluster that was attached. */
  async run(cluster: HostedCluster): Promise<{ readyMs: number }> {
    this.#become('starting');
    // Meanwhile it may have been stopped, and have another one.
    const isStarting = () => this.#cluster === cluster && this.#state === 'starting';
    try {
      const ready = await cluster.start();
      if (isStarting()) this.#become('running');
      return ready;
    } catch (error) {
      // Its brokers' logs and what did start stay to be looked at; stopping ends them.
      if (isStarting()) this.#become('failed', problemText(error));
      throw error;
    }
  }

  async stop(): Promise<void> {
    if (this.#cluster === null || this.#state === 'stopping') {
      // One that is still being opened is stopped as soon as it is.
      this.#opening = null;
      if (this.#state === 'failed' || this.#state === 'starting') this.#become('stopped');
      return;
    }
    this.#become('stopping');
    try {
      await this.#cluster.stop();
    } finally {
      this.#cluster = null;
      this.#isDrilling = false;
      this.#disconnect();
      this.#become('stopped');
    }
  }

  /** For good: a cluster that is still being opened is not started. */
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

  #become(state: WorkspaceState, problem: string | null = null): void {
    this.#state = state;
    this.#problem = problem;
    this.#options.onChange();
  }
}

/** The command line's options mean nothing to somebody who looks at a screen. */
function forScreens(error: unknown): unknown {
  if (!(error instanceof ClusterError)) return error;
  const advice: Readonly<Record<string, string>> = {
    PORT_TAKEN: 'stop what listens there, or give the workspace another first port',
    DIRECTORY_IN_USE: 'stop that one first',
  };
  return new ClusterError(error.code, error.message, advice[error.code] ?? error.advice, error);
}

function problemText(error: unknown): string {
  const shown = forScreens(error);
  if (!(shown instanceof ClusterError)) return errorMessage(shown);
  return shown.advice === null ? shown.message : `${shown.message}. ${shown.advice}`;
}
