// Builds clones of clusters in the background. The secret that is used to mask record data is kept only in memory.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { onAbort, type JobRunner } from '../../cluster/operations/job-runner.ts';
import { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { CloneJobView } from '../../contract/clone-views.ts';
import type { InputOf } from '../../contract/contract.ts';
import type { CloneEndpointOutputs } from '../../contract/endpoints/clone.ts';
import type { AppHandlers, ClusterApi } from '../../contract/host.ts';
import type { WorkspaceView } from '../../contract/workspace-views.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { CloneBuildOptions, CloneRecordCopyOptions } from '../build-clone.ts';
import { canResumeClone, markUnfinishedClone } from '../../clone/unfinished-clone.ts';
import { findFreePortRange } from './port-ranges.ts';
import type { WorkspaceStore } from './workspace-store.ts';

export type CloneJobManagerOptions = {
  readonly runtime: Runtime;
  readonly store: WorkspaceStore;
  readonly brokerScript: string;
  /** Returns the API of a workspace's cluster. Throws ClusterError if the workspace is not running. */
  readonly clusterOf: (id: string) => ClusterApi;
  /** Returns the job runner of a workspace's cluster, if it is running. */
  readonly jobsOf: (id: string) => JobRunner | undefined;
  readonly onChange: () => void;
};

type Build = Pick<CloneBuildOptions, 'source' | 'prepared' | 'records'> & { readonly sourceId: string };

type Job = {
  view: CloneJobView;
  /**
   * The inputs needed to resume the job. They include the secret for masking record data, so this field is set to null
   * once the job can no longer be resumed.
   */
  build: Build | null;
  readonly cancellation: AbortController;
  ended: Promise<void>;
};

/** Imported lazily, because most runs of the app never clone a cluster. */
const loadReader = () => import('../../clone/read-source.ts');
const loadBuilder = () => import('../build-clone.ts');
const loadComparison = () => import('../../clone/compare-clusters.ts');

export class CloneJobManager {
  readonly #options: CloneJobManagerOptions;
  /** The latest job of each workspace id. */
  readonly #jobs = new Map<string, Job>();
  #isClosed = false;

  constructor(options: CloneJobManagerOptions) {
    this.#options = options;
  }

  handlers(): Pick<AppHandlers, keyof CloneEndpointOutputs> {
    return {
      'clone.preview': async ({ source, ...selection }) => {
        const { prepareClone, summarizeClone } = await loadReader();
        return summarizeClone(await prepareClone(await this.#readerOf(source), selection));
      },
      'clone.start': (input) => this.#start(input),
      'clone.progress': ({ id }) => this.#viewOf(id),
      'clone.cancel': ({ id }) => {
        this.#jobs.get(id)?.cancellation.abort();
        return this.#viewOf(id);
      },
      'clone.resume': ({ id }) => {
        const job = this.#jobs.get(id);
        if (job?.view.state !== 'stopped' || job.build === null || !canResumeClone(this.#directoryOf(id))) {
          throw new ClusterError('CANNOT_RESUME', `${id} is not a clone that can be resumed`);
        }
        this.#run(id, job.build, true);
        return null;
      },
      'clone.compare': async ({ first, second, topics }) => {
        const { readAndCompareClusters } = await loadComparison();
        return readAndCompareClusters([await this.#readerOf(first), await this.#readerOf(second)], topics);
      },
    };
  }

  /**
   * Returns the clone status of the workspace `id`: 'building' while its clone job is running here, 'incomplete' if an
   * unfinished clone is on disk without such a job, and otherwise undefined.
   */
  stateOf(id: string): WorkspaceView['clone'] {
    if (this.#jobs.get(id)?.view.state === 'running') return 'building';
    return this.#directoryOf(id).isUnfinishedClone ? 'incomplete' : undefined;
  }

  isSourceOfRunningJob(id: string): boolean {
    return [...this.#jobs.values()].some(({ view, build }) => view.state === 'running' && build?.sourceId === id);
  }

  forget(id: string): void {
    this.#jobs.delete(id);
  }

  /** Cancels the jobs, and resolves when the local clusters that they were building have stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { cancellation } of this.#jobs.values()) cancellation.abort();
    await Promise.all([...this.#jobs.values()].map(({ ended }) => ended));
  }

  async #readerOf(id: string): Promise<CloneBuildOptions['source']> {
    const { createInProcessRequestFunction } = await loadReader();
    return createInProcessRequestFunction(() => this.#options.clusterOf(id).handlers, 'read');
  }

  #directoryOf(id: string): ClusterDirectory {
    return new ClusterDirectory(this.#options.store.pathOf(id), this.#options.runtime.disk);
  }

  #viewOf(id: string): CloneJobView {
    const job = this.#jobs.get(id);
    if (job !== undefined) return job.view;
    const { name } = this.#options.store.get(id);
    if (this.stateOf(id) === undefined) throw new ClusterError('UNKNOWN_CLONE', `${name} is not being cloned`);
    const problem = 'This clone is incomplete, and this app is not building it. Delete it and clone the cluster again.';
    return { state: 'stopped', problem, canResume: false };
  }

  async #start({ source: sourceId, name, topics, withSchemas, records }: InputOf<'clone.start'>) {
    const [{ prepareClone }, source] = await Promise.all([loadReader(), this.#readerOf(sourceId), loadBuilder()]);
    const prepared = await prepareClone(source, { topics, withSchemas, withRecords: records !== null });
    if (this.#isClosed) throw new ClusterError('WORKSPACE_BUSY', 'the app is shutting down');
    // Create the workspace with placeholder settings. `buildClone` later replaces them with the clone's real settings.
    const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs: {} } as const;
    const id = await this.#options.store.create(
      { name, settings },
      { fill: (directory) => markUnfinishedClone(directory, prepared, false) },
    );
    this.#run(id, { source, sourceId, prepared, records: records && toRecordsRequest(records) }, false);
    return { id };
  }

  #run(id: string, build: Build, resumes: boolean): void {
    const view: CloneJobView = { state: 'running', progress: { text: 'Starting', done: 0, total: 1 } };
    const job: Job = { view, build, cancellation: new AbortController(), ended: Promise.resolve() };
    this.#jobs.set(id, job);
    job.ended = this.#build(id, job, { ...build, resumes })
      .catch((error: unknown): CloneJobView => ({ state: 'stopped', problem: errorMessage(error), canResume: false }))
      .then((result) => {
        job.view = result;
        if (result.state !== 'stopped' || !result.canResume) job.build = null;
        this.#options.onChange();
      });
    this.#options.onChange();
  }

  async #build(id: string, job: Job, build: Build & Pick<CloneBuildOptions, 'resumes'>): Promise<CloneJobView> {
    const { runtime, store, brokerScript } = this.#options;
    const directory = this.#directoryOf(id);
    const portsOfOthers = () => new Set(store.list().workspaces.flatMap((each) => (each.id === id ? [] : each.ports)));
    try {
      const { buildClone } = await loadBuilder();
      if (build.resumes) await requireSameSource(build);
      // Keep a checkpoint from replacing the source's data. The source may still be stopped, which ends only this claim.
      void this.#options
        .jobsOf(build.sourceId)
        ?.run('clone', (signal) => Promise.race([job.ended, new Promise<void>((resolve) => onAbort(signal, resolve))]));
      const report = await buildClone({
        ...build,
        runtime,
        dataDir: directory.path,
        brokerScript,
        choosePort: (brokers, controllers) => findFreePortRange(runtime.network, brokers, portsOfOthers(), controllers),
        signal: job.cancellation.signal,
        onProgress: (progress) => (job.view = { state: 'running', progress }),
      });
      return { state: 'complete', report };
    } catch (error) {
      const isResumable = canResumeClone(directory);
      if (!isResumable && (directory.isUnfinishedClone || !build.resumes)) await store.remove(id);
      const advice = error instanceof ClusterError && error.advice !== null ? ` (${error.advice})` : '';
      const outcome = isResumable ? 'The clone is incomplete' : 'No clone was created';
      return { state: 'stopped', problem: `${outcome}: ${errorMessage(error)}${advice}.`, canResume: isResumable };
    }
  }
}

/**
 * Throws ClusterError if the source's cluster id has changed since the clone began, for example because its connection
 * now has another address. Resuming would then mix the records of two clusters.
 */
async function requireSameSource({ source, prepared }: Build): Promise<void> {
  const { clusterId } = await source('check.shape', {});
  if (clusterId === prepared.sourceClusterId) return;
  throw new ClusterError('CANNOT_RESUME', 'the source is now a different cluster', 'delete the clone and clone again');
}

function toRecordsRequest(records: NonNullable<InputOf<'clone.start'>['records']>): CloneRecordCopyOptions {
  const { count, sinceMs, expression, bytesPerSecond, masking } = records;
  return { slice: { count, sinceMs, expression }, masking, isSecretTemporary: false, bytesPerSecond };
}
