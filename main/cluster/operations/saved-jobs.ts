// Runs the jobs of one cluster whose records outlive the app. It never resumes a job by itself.

import type { ErrorResponse } from '../../contract/contract.ts';
import type { JobEndpointOutputs } from '../../contract/endpoints/jobs.ts';
import { toErrorResponse, type EndpointHandlers } from '../../contract/host.ts';
import type { JobDetails, JobKeeper, JobOf, JobView, JobWork, RunningJob } from '../../contract/job-views.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { ClusterError, DifferentClusterError } from '../cluster-error.ts';
import { onAbort, type JobRunner } from './job-runner.ts';

type Kind = JobView['kind'];

export type JobStore = { read(): readonly JobView[]; write(jobs: readonly JobView[]): void };

type SavedJobsOptions = {
  readonly runtime: Pick<Runtime, 'random'>;
  readonly runner: JobRunner;
  /** If null, the records are kept only in memory. */
  readonly store: JobStore | null;
  readonly clusterId: () => string | null;
  readonly push: (jobs: readonly JobView[]) => void;
};

export const interruption: ErrorResponse = {
  code: 'INTERRUPTED',
  message: 'the app or the cluster’s connection was closed',
  advice: null,
};

/** Reads the records of a cluster that is not open, so any job that they call running was interrupted. */
export function readEarlierJobs(store: JobStore | null): readonly JobView[] {
  return (store?.read() ?? []).map(toEarlierJob);
}

const toEarlierJob = (job: JobView): JobView =>
  job.state === 'running' ? { ...job, state: 'stopped', problem: interruption } : job;

export class SavedJobs implements JobKeeper {
  readonly #options: SavedJobsOptions;
  readonly #stops = new Map<string, () => Promise<void>>();
  #jobs: readonly JobView[] | null = null;
  /** The stored text of each job that is not running here. Another app that has opened the connection can change it. */
  readonly #seen = new Map<string, string>();

  constructor(options: SavedJobsOptions) {
    this.#options = options;
  }

  handlers(): Pick<EndpointHandlers, keyof JobEndpointOutputs> {
    return {
      'jobs.list': () => this.list(),
      'jobs.stop': ({ jobId }) => this.stop(jobId),
      'jobs.dismiss': ({ jobId }) => {
        this.#save(
          jobId,
          this.list().filter(({ id, state }) => id !== jobId || state === 'running'),
        );
        return null;
      },
    };
  }

  /** Resolves when the job has ended. */
  async stop(jobId: string): Promise<null> {
    await this.#stops.get(jobId)?.();
    return null;
  }

  /** The file is read on first use, so that a damaged one does not keep the cluster from opening. */
  list(): readonly JobView[] {
    if (this.#jobs !== null) return this.#jobs;
    const stored = this.#options.store?.read() ?? [];
    for (const job of stored) this.#seen.set(job.id, JSON.stringify(job));
    this.#jobs = stored.map(toEarlierJob);
    return this.#jobs;
  }

  /** Throws ClusterError unless the job can be continued on this cluster. */
  requireStopped<K extends Kind>(kind: K, jobId: string): JobOf<K> {
    const job = this.list().find((each): each is JobOf<K> => each.id === jobId && each.kind === kind);
    if (job?.state !== 'stopped') throw new ClusterError('UNKNOWN_JOB', 'this job was already continued or dismissed');
    const clusterId = this.#options.clusterId();
    if (job.clusterId !== null && clusterId !== null && job.clusterId !== clusterId)
      throw new DifferentClusterError(job.clusterId, clusterId, 'the job cannot continue there');
    return job;
  }

  /** Saves what was read back about a stopped job. Throws ClusterError if another app has changed the job. */
  updateStopped(job: JobView): void {
    this.#requireUnchanged(job.id);
    this.#save(job.id, this.#withChange(job.id, job));
    this.#markSeen(job.id);
  }

  /** Saves the record and starts the work. `jobId` names a stopped job to continue. Returns the job's id. */
  start<K extends Kind>(kind: K, details: JobDetails<K>, work: JobWork<K>, jobId?: string): string {
    const { runner, runtime, clusterId } = this.#options;
    if (jobId !== undefined) this.#requireUnchanged(this.requireStopped(kind, jobId).id);
    runner.requireFree(kind);
    const id = jobId ?? Buffer.from(runtime.random.bytes(8)).toString('hex');
    const record = { ...details, kind, id, clusterId: clusterId(), state: 'running', problem: null } as JobOf<K>;
    this.#save(id, [...this.list().filter((each) => each.id !== id), record]);
    const controller = new AbortController();
    const ended = runner
      .run(kind, (signal) => {
        onAbort(signal, () => controller.abort(interruption));
        return work(this.#open<K>(id, controller.signal, signal));
      })
      .then(
        () => this.#end(id, 'done', null),
        (error: unknown) => {
          const abortCause = controller.signal.reason === interruption ? interruption : null;
          this.#end(id, 'stopped', controller.signal.aborted ? abortCause : toErrorResponse(error));
        },
      );
    this.#stops.set(id, () => {
      controller.abort();
      return ended;
    });
    return id;
  }

  #open<K extends Kind>(id: string, signal: AbortSignal, closing: AbortSignal): RunningJob<K> {
    const find = () => this.list().find((each) => each.id === id) as JobOf<K>;
    return {
      get record() {
        return find();
      },
      signal,
      closing,
      save: (change) => this.#save(id, this.#withChange(id, change)),
      report: (change) => this.#show(this.#withChange(id, change)),
    };
  }

  #end(id: string, state: JobView['state'], problem: ErrorResponse | null): void {
    this.#stops.delete(id);
    const jobs = this.#withChange(id, { state, problem });
    try {
      this.#save(id, jobs);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      // The earlier record stays on a full disk. It is still true, although it calls more of the work unknown.
      this.#show(jobs);
    }
    this.#markSeen(id);
  }

  #markSeen(id: string): void {
    this.#seen.set(id, JSON.stringify(this.#readStored().find((job) => job.id === id) ?? null));
  }

  /** Continuing from an outdated record would repeat the work that another app has done since. */
  #requireUnchanged(id: string): void {
    if (this.#options.store === null) return;
    const stored = this.#readStored().find((job) => job.id === id);
    const text = JSON.stringify(stored ?? null);
    if (text === this.#seen.get(id)) return;
    this.#seen.set(id, text);
    this.#show(this.list().flatMap((job) => (job.id !== id ? job : stored === undefined ? [] : toEarlierJob(stored))));
    throw new ClusterError(
      'JOB_CHANGED',
      'another Highwater app has changed this job',
      'check whether it is running there',
    );
  }

  /** If the file cannot be read, the records in memory replace it. */
  #readStored(): readonly JobView[] {
    try {
      return this.#options.store?.read() ?? this.list();
    } catch (error) {
      if (error instanceof ClusterError || error instanceof DiskError) return this.list();
      throw error;
    }
  }

  #withChange(id: string, change: object): readonly JobView[] {
    return this.list().map((job) => (job.id === id ? { ...job, ...change } : job));
  }

  /** Stores only the record of `id`, so that it does not overwrite those of another app. */
  #save(id: string, jobs: readonly JobView[]): void {
    const stored = this.#readStored();
    const own = jobs.filter((job) => job.id === id);
    const isStored = stored.some((job) => job.id === id);
    this.#options.store?.write(isStored ? stored.flatMap((job) => (job.id === id ? own : job)) : [...stored, ...own]);
    this.#show(jobs);
  }

  #show(jobs: readonly JobView[]): void {
    this.#jobs = jobs;
    this.#options.push(jobs);
  }
}
