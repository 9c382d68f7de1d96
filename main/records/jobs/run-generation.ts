// The job that writes generated records at a steady rate.

import { toErrorResponse } from '../../contract/host.ts';
import type { JobDetails, JobKeeper, RunningJob } from '../../contract/job-views.ts';
import { endsJob } from '../../contract/previewed.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { type GeneratedRecordBatch, runRecordGenerator } from '../../serde/generator/generation-run.ts';
import { fetchDetectedPartitioner } from '../common/detected-partitioner.ts';
import { pauseJob, type Request, RequestCutoff } from './record-job.ts';

type Generation = JobDetails<'generation'>;
type Cluster = { readonly jobs: JobKeeper; readonly request: Request; readonly clock: Clock };

const rateWindowMs = 5000;

/** Writes the first record before the job starts, so that the dialog can show why nothing can be written. */
export async function startGeneration(cluster: Cluster, given: Generation['options']): Promise<null> {
  const { topic, plan, previewed } = given;
  // The dialog names no partitioner if it was submitted before its own sample arrived.
  const partitioner = given.partitioner ?? (await fetchDetectedPartitioner(cluster.request, topic));
  const options = { ...given, partitioner };
  const first = { topic, plan, partitioner, previewed, from: 0, count: 1, atLeastMs: 0 };
  const { written, failed, problem: failure } = await cluster.request('messages.generate', first);
  return runGeneration(cluster, { options, requested: 1, written, failed, failure, measuredPerSecond: null });
}

export async function runGeneration(
  { jobs, request, clock }: Cluster,
  details: Generation,
  jobId?: string,
): Promise<null> {
  for (const other of jobs.list())
    if (other.kind === 'generation' && other.options.topic === details.options.topic) await jobs.stop(other.id);
  const cutoff = new RequestCutoff();
  const work = (job: RunningJob<'generation'>) =>
    cutoff.guard(clock, job.closing, () => generate(job, cutoff.wrap(request), clock));
  jobs.start('generation', { ...details, measuredPerSecond: null }, work, jobId);
  return null;
}

async function generate(job: RunningJob<'generation'>, request: Request, clock: Clock): Promise<void> {
  const { topic, plan, partitioner, previewed, perSecond, forMs } = job.record.options;
  let samples = [{ atMs: clock.monotonicMs(), written: job.record.written }];
  let lastError: unknown = null;
  const produceBatch = async (batch: GeneratedRecordBatch): Promise<void> => {
    job.save({ requested: batch.from + batch.count });
    // While a request hangs, the last measured rate is no longer true.
    const expiry = clock.at(clock.monotonicMs() + rateWindowMs, () => job.report({ measuredPerSecond: null }));
    const input = { topic, plan, partitioner, previewed, ...batch };
    const { written, failed, problem } = await request('messages.generate', input).finally(() => expiry.cancel());
    lastError = null;
    job.report({
      written: job.record.written + written,
      failed: job.record.failed + failed,
      failure: problem ?? job.record.failure,
      problem: problem === null ? null : { code: 'RETRYING', message: problem, advice: null },
    });
  };
  await runRecordGenerator(
    { perSecond, forMs, total: null, from: job.record.requested },
    {
      nowMs: () => clock.monotonicMs(),
      pause: (ms) => pauseJob(clock, job.signal, ms),
      isRunning: () => !job.signal.aborted,
      produceBatch,
      onBatchFailed({ from, count }, error) {
        const problem = toErrorResponse(error);
        if (job.closing.aborted) throw error;
        lastError = error;
        job.report({ requested: from + count, failed: job.record.failed + count, failure: problem.message, problem });
        if (endsJob(problem.code)) throw error;
      },
      onBatchSettled() {
        const now = { atMs: clock.monotonicMs(), written: job.record.written };
        samples = [...samples.filter(({ atMs }) => now.atMs - atMs <= rateWindowMs), now];
        const [first = now] = samples;
        const seconds = (now.atMs - first.atMs) / 1000;
        job.report({ measuredPerSecond: seconds > 0 ? (now.written - first.written) / seconds : null });
      },
    },
  );
  // Stop is the usual end of a generator, so it leaves nothing to continue.
  job.closing.throwIfAborted();
  if (lastError !== null && !job.signal.aborted) throw lastError;
}
