// Describes a job of any kind from its record.

import type { JobView } from '../contract/job-views.ts';
import type { JobSummary } from './job-summary.ts';
import { summarizeMoveJob } from './move-job-words.ts';

export function summarizeJob(job: JobView): JobSummary {
  switch (job.kind) {
    case 'move':
      return summarizeMoveJob(job);
  }
}
