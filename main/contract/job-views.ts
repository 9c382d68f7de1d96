// The record of a job: work on a cluster that takes many requests. The engine saves the record, and every notice about
// the job is written from it.

import * as v from 'valibot';
import { moveJobEntries } from './move-views.ts';
import { recordJobEntries } from './record-job-views.ts';

const headEntries = {
  id: v.string(),
  clusterId: v.nullable(v.string()),
  state: v.picklist(['running', 'stopped', 'done']),
  /** Why the job stopped, or the error that a running job is waiting out. Null if the user stopped the job. */
  problem: v.nullable(v.object({ code: v.string(), message: v.string(), advice: v.nullable(v.string()) })),
};

export const jobSchema = v.variant('kind', [
  v.object({ ...headEntries, kind: v.literal('move'), ...moveJobEntries }),
  v.object({ ...headEntries, kind: v.literal('records'), ...recordJobEntries }),
]);

export type JobView = v.InferOutput<typeof jobSchema>;
export type JobOf<Kind extends JobView['kind']> = Extract<JobView, { kind: Kind }>;
/** The fields that are specific to one kind of job. */
export type JobDetails<Kind extends JobView['kind']> = Omit<JobOf<Kind>, keyof typeof headEntries | 'kind'>;
