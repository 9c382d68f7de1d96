import { expect, test } from 'vitest';
import type { PlanOf } from '../../contract/record-job-views.ts';
import { emptyAccount, type WriteAccount } from '../../contract/write-account.ts';
import { pause } from '../../runtime/pause.ts';
import { summarizeRecordJob } from '../../wording/record-job-words.ts';
import { JobRunner } from './job-runner.ts';
import { RecordJobLeases } from './record-job-leases.ts';
import { SavedJobs } from './saved-jobs.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';

test('a job whose page is gone stops with its request unknown, and that page cannot save again', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const jobs = new SavedJobs({
    runtime,
    runner: new JobRunner(),
    store: null,
    clusterId: () => null,
    push: () => undefined,
  });
  const handlers = new RecordJobLeases(jobs, runtime).handlers();
  const plan: PlanOf<'send-back'> = {
    action: 'send-back',
    topic: 'letters',
    previewed: {},
    selection: [],
    targets: [],
    removesHeaders: false,
    acceptedRisks: [],
  };
  const { leaseId, job } = handlers['recordJobs.start']({
    plan,
    total: 5,
    account: emptyAccount,
    scanned: 0,
    warnings: [],
  });
  const account: WriteAccount = { ...emptyAccount, next: 5, unknown: [[0, 5]] };
  const save = () => handlers['recordJobs.save']({ leaseId, change: { account, warnings: [] }, end: null });
  save();
  await world.settle(pause(runtime.clock, 16_000));
  expect(summarizeRecordJob(jobs.requireStopped('records', job.id)).account).toEqual([
    'Outcome unknown: 5 records may have been written, and continuing may write duplicates.',
  ]);
  handlers['recordJobs.continue']({ jobId: job.id });
  expect(save).toThrow('was closed');
});
