// Keeps the records of imports, copies and exports. A page does their work, because only it has the file, the download
// and both clusters. It holds a lease meanwhile, and must save before each write, so a page that has lost its lease
// cannot write beside another one that continues the job.

import type { ErrorResponse, InputOf, OutputOf } from '../../contract/contract.ts';
import type { JobDetails } from '../../contract/job-views.ts';
import type { Clock, Runtime, Timer } from '../../runtime/runtime.ts';
import { errorResponseToClusterError } from '../cluster-error.ts';
import { onAbort } from './job-runner.ts';
import { interruption, type RunningJob, type SavedJobs } from './saved-jobs.ts';

const renewalMs = 1000;
/** Longer than a write is retried without its page, so that a continued job does not compete with those retries. */
const leaseMs = 15_000;
const pageClosed = {
  code: 'INTERRUPTED',
  message: 'the page that ran the job was closed or lost its connection',
  advice: null,
};

type Lease = {
  readonly job: RunningJob<'records'>;
  readonly end: (problem: ErrorResponse | null) => void;
  expiry: Timer | null;
  /** Responds to the pending renewal. */
  wake: () => void;
};

export class RecordJobLeases {
  readonly #jobs: SavedJobs;
  readonly #clock: Clock;
  readonly #random: Runtime['random'];
  readonly #leases = new Map<string, Lease>();

  constructor(jobs: SavedJobs, { clock, random }: Pick<Runtime, 'clock' | 'random'>) {
    this.#jobs = jobs;
    this.#clock = clock.awake ?? clock;
    this.#random = random;
  }

  handlers() {
    return {
      'recordJobs.start': (details: JobDetails<'records'>) => this.#start(details),
      'recordJobs.continue': ({ jobId }: InputOf<'recordJobs.continue'>) =>
        this.#start(this.#jobs.requireStopped('records', jobId), jobId),
      'recordJobs.renew': (input: InputOf<'recordJobs.renew'>) => this.#renew(input),
      'recordJobs.save': (input: InputOf<'recordJobs.save'>) => this.#save(input),
    };
  }

  #start(details: JobDetails<'records'>, jobId?: string): OutputOf<'recordJobs.start'> {
    const leaseId = Buffer.from(this.#random.bytes(8)).toString('hex');
    const work = (job: RunningJob<'records'>) =>
      new Promise<void>((resolve, reject) => {
        const end = (problem: ErrorResponse | null): void => {
          this.#leases.delete(leaseId);
          lease.expiry?.cancel();
          lease.wake();
          if (problem === null) resolve();
          else reject(errorResponseToClusterError(problem));
        };
        const lease: Lease = { job, end, expiry: null, wake: () => undefined };
        this.#leases.set(leaseId, lease);
        // After Stop, the page still accounts for its request in flight. A closing cluster cannot wait for that.
        onAbort(job.signal, () => (job.signal.reason === interruption ? end(interruption) : lease.wake()));
      });
    this.#jobs.start('records', details, work, jobId);
    return { leaseId, job: this.#extend(leaseId).job.record };
  }

  async #renew({ leaseId, scanned, problem }: InputOf<'recordJobs.renew'>): Promise<OutputOf<'recordJobs.renew'>> {
    const lease = this.#extend(leaseId);
    const { job } = lease;
    if (scanned !== job.record.scanned || problem?.message !== job.record.problem?.message)
      job.report({ scanned, problem });
    await new Promise<void>((resolve) => {
      const timer = this.#clock.at(this.#clock.monotonicMs() + renewalMs, resolve);
      lease.wake = () => {
        timer.cancel();
        resolve();
      };
    });
    return { isStopping: job.signal.aborted };
  }

  #save({ leaseId, change, end }: InputOf<'recordJobs.save'>): null {
    const lease = this.#extend(leaseId);
    if (end === null) lease.job.save(change);
    else {
      // The end of the job writes this change to disk.
      lease.job.report(change);
      lease.end(end.problem);
    }
    return null;
  }

  #extend(leaseId: string): Lease {
    const lease = this.#leases.get(leaseId);
    if (lease === undefined) throw errorResponseToClusterError(interruption);
    lease.expiry?.cancel();
    lease.expiry = this.#clock.at(this.#clock.monotonicMs() + leaseMs, () => lease.end(pageClosed));
    return lease;
  }
}
