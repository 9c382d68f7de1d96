// The record of a job: work on a cluster that takes many requests. The engine saves the record, and every notice about
// the job is written from it.

import * as v from 'valibot';
import { cloneJobEntries } from './clone-job-views.ts';
import { generationEntries } from './generation-views.ts';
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
  v.object({ ...headEntries, kind: v.literal('generation'), ...generationEntries }),
  v.object({ ...headEntries, kind: v.literal('clone'), ...cloneJobEntries }),
]);

export type JobView = v.InferOutput<typeof jobSchema>;
export type JobOf<Kind extends JobView['kind']> = Extract<JobView, { kind: Kind }>;
/** The fields that are specific to one kind of job. */
export type JobDetails<Kind extends JobView['kind']> = Omit<JobOf<Kind>, keyof typeof headEntries | 'kind'>;

type JobChange<Kind extends JobView['kind']> = Partial<JobDetails<Kind>> & Partial<Pick<JobView, 'problem'>>;

export type RunningJob<Kind extends JobView['kind']> = {
  readonly record: JobOf<Kind>;
  /** Aborted when the user stops the job or its cluster closes. The work must then throw soon. */
  readonly signal: AbortSignal;
  /** Aborted only when the cluster closes, which can also happen after the user has stopped the job. */
  readonly closing: AbortSignal;
  /** Writes the change to disk, or throws and leaves the record as it was. Call it before each change of the cluster. */
  save(change: JobChange<Kind>): void;
  /** Shows the change at once, but leaves it to the next write. The saved record must remain true without it. */
  report(change: JobChange<Kind>): void;
};

/** The job is done if its work resolves, and stopped if it rejects. */
export type JobWork<Kind extends JobView['kind']> = (job: RunningJob<Kind>) => Promise<void>;

/** The lifecycle of a cluster's jobs, which `SavedJobs` implements. */
export type JobKeeper = {
  list(): readonly JobView[];
  requireStopped<Kind extends JobView['kind']>(kind: Kind, jobId: string): JobOf<Kind>;
  start<Kind extends JobView['kind']>(
    kind: Kind,
    details: JobDetails<Kind>,
    work: JobWork<Kind>,
    jobId?: string,
  ): string;
  stop(jobId: string): Promise<null>;
};
