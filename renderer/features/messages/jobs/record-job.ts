// Runs an import, a copy or an export under a lease from the engine, which keeps its record. No component owns a job,
// so it continues when its dialog, its screen or its cluster is left.

import type { PageTransport } from '../../../engine/page-transport.ts';
import type { ErrorResponse, InputOf, OutputOf } from '../../../../main/contract/contract.ts';
import type { JobOf } from '../../../../main/contract/job-views.ts';
import { endsJob } from '../../../../main/contract/previewed.ts';
import type { RecordJobPlan } from '../../../../main/contract/record-job-views.ts';
import { emptyAccount } from '../../../../main/contract/write-account.ts';
import { RequestRefused, toDisplayableError } from '../../../engine/engine-link.ts';

export type RecordJobView = JobOf<'records'>;
type Change = InputOf<'recordJobs.save'>['change'];

export type JobContext = {
  /** Sends requests to the job's cluster. */
  readonly request: PageTransport['request'];
  /** Receives each new state of the job's record. */
  readonly onChange: (record: RecordJobView) => void;
  readonly deliveryTimeoutMs?: number;
};

/** A new job or, with `id`, a stopped one. */
export type JobStart<Plan = RecordJobPlan> = {
  readonly plan: Plan;
  readonly total: number;
  readonly id?: string | undefined;
};

const runningJobs = new Set<RecordJob>();

export const hasRunningRecordJobs = (): boolean => runningJobs.size > 0;

export class RecordJob {
  /** The record as the engine has it. */
  record: RecordJobView;
  readonly context: JobContext;
  readonly leaseId: string;
  readonly #controller = new AbortController();

  private constructor(context: JobContext, { job, leaseId }: OutputOf<'recordJobs.start'>) {
    this.context = context;
    this.record = job;
    this.leaseId = leaseId;
  }

  /**
   * Resolves to the final record. The job is done if `work` resolves, and stopped if it throws. Rejects if the job
   * cannot start, which includes a first write that is refused as outdated or forbidden.
   */
  static async run(
    context: JobContext,
    start: JobStart,
    work: (job: RecordJob) => Promise<void>,
  ): Promise<RecordJobView> {
    const { request } = context;
    const { plan, total, id } = start;
    const lease = await (id === undefined
      ? request('recordJobs.start', { plan, total, account: emptyAccount, scanned: 0, warnings: [] })
      : request('recordJobs.continue', { jobId: id }));
    const job = new RecordJob(context, lease);
    runningJobs.add(job);
    job.show({});
    void job.#keepLease();
    const problem = await work(job).then(() => null, toDisplayableError);
    runningJobs.delete(job);
    await job.#end(problem);
    const { written, refused, unknown } = job.record.account;
    if (id !== undefined || problem === null || !endsJob(problem.code) || written + refused + unknown.length > 0)
      return job.record;
    await request('jobs.stop', { jobId: job.record.id });
    await request('jobs.dismiss', { jobId: job.record.id });
    throw new RequestRefused(problem);
  }

  /** Aborted when the user stops the job, or when the lease is lost. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  async save(change: Partial<Change>): Promise<void> {
    const { account, warnings } = this.record;
    await this.context.request('recordJobs.save', {
      leaseId: this.leaseId,
      change: { account, warnings, ...change },
      end: null,
    });
    this.show({ ...change, problem: null });
  }

  /** Changes the record in this page. The next renewal passes `scanned` and `problem` on to the engine. */
  show(change: Partial<RecordJobView>): void {
    this.record = { ...this.record, ...change };
    this.context.onChange(this.record);
  }

  /** Waits, but no longer than until the job is stopped. */
  pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        this.signal.removeEventListener('abort', end);
        resolve();
      };
      const timer = setTimeout(end, this.signal.aborted ? 0 : ms);
      this.signal.addEventListener('abort', end);
    });
  }

  async #keepLease(): Promise<void> {
    try {
      while (runningJobs.has(this)) {
        const { scanned, problem } = this.record;
        const { isStopping } = await this.context.request('recordJobs.renew', {
          leaseId: this.leaseId,
          scanned,
          problem,
        });
        if (isStopping) this.#controller.abort();
      }
    } catch (error) {
      this.#controller.abort(error);
    }
  }

  async #end(problem: ErrorResponse | null): Promise<void> {
    const { account, warnings } = this.record;
    const isStoppedByUser = this.signal.reason instanceof DOMException;
    try {
      await this.context.request('recordJobs.save', {
        leaseId: this.leaseId,
        change: { account, warnings },
        end: { problem },
      });
      this.show({ state: problem === null ? 'done' : 'stopped', problem: isStoppedByUser ? null : problem });
    } catch (error) {
      // The engine stops the job when its lease expires.
      this.show({ state: 'stopped', problem: problem ?? toDisplayableError(error) });
    }
  }
}
