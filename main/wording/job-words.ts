// Describes a job of any kind from its record.

import type { JobView } from '../contract/job-views.ts';
import { summarizeGeneration } from './generation-words.ts';
import type { JobSummary } from './job-summary.ts';
import { summarizeMoveJob } from './move-job-words.ts';
import { summarizeRecordJob } from './record-job-words.ts';

export function summarizeJob(job: JobView): JobSummary {
  switch (job.kind) {
    case 'records':
      return summarizeRecordJob(job);
    case 'generation':
      return summarizeGeneration(job);
    case 'move':
      return summarizeMoveJob(job);
  }
}
