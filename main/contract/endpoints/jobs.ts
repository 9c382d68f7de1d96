// The endpoints that all kinds of jobs share. Each kind has its own endpoint to start or continue a job.

import * as v from 'valibot';
import type { JobView } from '../job-views.ts';

export const jobEndpointInputs = {
  'jobs.list': v.object({}),
  /** Responds when the job has stopped. */
  'jobs.stop': v.object({ jobId: v.string() }),
  /** Forgets a job that is not running. The cluster stays as it is. */
  'jobs.dismiss': v.object({ jobId: v.string() }),
} as const;

export type JobEndpointOutputs = {
  'jobs.list': readonly JobView[];
  'jobs.stop': null;
  'jobs.dismiss': null;
};
