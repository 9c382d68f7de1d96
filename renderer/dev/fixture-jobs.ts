// Serves the jobs that a page runs with the engine's own code, which keeps their records in memory here.

import { JobRunner } from '../../main/cluster/operations/job-runner.ts';
import { RecordJobLeases } from '../../main/cluster/operations/record-job-leases.ts';
import { SavedJobs } from '../../main/cluster/operations/saved-jobs.ts';
import type { JobView } from '../../main/contract/job-views.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';

export function createFixtureJobHandlers(push: (jobs: readonly JobView[]) => void) {
  const runtime = nodeRuntime();
  const jobs = new SavedJobs({ runtime, runner: new JobRunner(), store: null, clusterId: () => null, push });
  return { ...jobs.handlers(), ...new RecordJobLeases(jobs, runtime).handlers() };
}
