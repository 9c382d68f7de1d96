// Runs the long jobs of one cluster, and refuses a job that would disturb another or be disturbed by it.

import { ClusterError } from '../cluster-error.ts';
import { describeActivity, isOperationKind, operationKinds, type OperationKind } from './operation-kinds.ts';

/**
 * `changes` jobs inject faults or measure under load, and `moves` jobs move replicas. One of each can run at a time. A
 * job that needs stopped brokers runs `alone`. `apart` jobs work on a temporary cluster or only observe this one.
 */
type ClusterUse = 'changes' | 'moves' | 'alone' | 'apart';
type JobRule = readonly [use: ClusterUse, code: string, message: string];

/** For each kind of job: its use of the cluster, and the code and message of the error while it is in the way. */
const jobKinds = {
  drill: ['changes', 'DRILL_RUNNING', 'a drill is already running'],
  repetition: ['changes', 'REPETITION_RUNNING', 'a failure is being repeated'],
  serviceDrill: ['changes', 'DRILL_RUNNING', 'your services are being drilled'],
  keyLab: ['changes', 'LAB_RUNNING', 'the key lab is already running'],
  measurement: ['changes', 'MEASUREMENT_RUNNING', 'a measurement of producer presets is running'],
  move: ['moves', 'MOVE_RUNNING', 'replicas are being moved'],
  records: ['apart', 'RECORD_JOB_RUNNING', 'records are being imported, copied or exported'],
  generation: ['apart', 'RECORD_JOB_RUNNING', 'records are being generated'],
  probe: ['apart', 'PROBE_RUNNING', 'a probe is running'],
  rehearsal: ['apart', 'REHEARSAL_RUNNING', 'a rehearsal is already running'],
  watch: ['apart', 'WATCH_RUNNING', 'a watch is already running'],
  clone: ['apart', 'WORKSPACE_BUSY', 'the cluster is being cloned'],
} as const satisfies Record<string, JobRule>;

export type JobKind = keyof typeof jobKinds | OperationKind;
type Job = { readonly kind: JobKind; readonly use: ClusterUse; stop(): Promise<unknown> };

/** Most screens show one job of their kind. These kinds appear in a list, so several can run at once. */
const listedKinds: ReadonlySet<JobKind> = new Set(['clone', 'generation', 'move', 'records']);

function ruleOf(kind: JobKind): JobRule {
  if (!isOperationKind(kind)) return jobKinds[kind];
  return [operationKinds[kind].use, operationKinds[kind].code, describeActivity(kind)];
}

const overlaps = (a: ClusterUse, b: ClusterUse): boolean =>
  a === 'alone' || b === 'alone' || (a === b && a !== 'apart');

export class JobRunner {
  readonly #jobs = new Set<Job>();

  isRunning(kind: JobKind): boolean {
    return [...this.#jobs].some((job) => job.kind === kind);
  }

  /** Throws ClusterError, which names the job in the way, if a job of this kind cannot start now. */
  requireFree(kind: JobKind, use: ClusterUse = ruleOf(kind)[0]): void {
    for (const job of this.#jobs) {
      const isInTheWay = job.kind === kind ? !listedKinds.has(kind) : overlaps(use, job.use);
      if (!isInTheWay) continue;
      const [, code, message] = ruleOf(job.kind);
      throw new ClusterError(code, message, `wait until it ends${job.use === 'alone' ? '' : ', or stop it'}`);
    }
  }

  /**
   * Starts `work` at once, or throws synchronously like `requireFree`. The job has left the runner when the returned
   * promise settles, so a listener that is notified then can start the next job.
   */
  run<Result>(
    kind: JobKind,
    work: (signal: AbortSignal) => Promise<Result>,
    use: ClusterUse = ruleOf(kind)[0],
  ): Promise<Result> {
    this.requireFree(kind, use);
    const controller = new AbortController();
    const stop = (): Promise<unknown> => {
      controller.abort();
      return done;
    };
    const job = { kind, use, stop };
    this.#jobs.add(job);
    const done = (async () => work(controller.signal))().finally(() => this.#jobs.delete(job));
    return done;
  }

  /** Aborts the jobs of one kind, or all jobs, and resolves when they have ended. */
  async stop(kind?: JobKind): Promise<null> {
    await Promise.allSettled([...this.#jobs].flatMap((job) => ((kind ?? job.kind) === job.kind ? job.stop() : [])));
    return null;
  }
}

/** Calls `abort` when the signal is aborted, or at once if it already is. */
export function onAbort(signal: AbortSignal, abort: () => void): void {
  if (signal.aborted) abort();
  else signal.addEventListener('abort', abort, { once: true });
}
