// The endpoints with which a page keeps the record of an import, a copy or an export that it runs.

import * as v from 'valibot';
import type { JobOf } from '../job-views.ts';
import { recordJobEntries } from '../record-job-views.ts';

const leaseId = v.string();
const problem = v.nullable(v.object({ code: v.string(), message: v.string(), advice: v.nullable(v.string()) }));
const { plan, account, warnings, scanned } = recordJobEntries;

export const recordJobEndpointInputs = {
  'recordJobs.start': v.object(recordJobEntries),
  'recordJobs.continue': v.object({ jobId: v.string() }),
  /** Responds after a second or at a stop. The page repeats it, because a hidden page's own timers are throttled. */
  'recordJobs.renew': v.object({ leaseId, scanned, problem }),
  /** With `end`, the job is stopped if it has a problem, and otherwise done. */
  'recordJobs.save': v.object({
    leaseId,
    change: v.object({ account, warnings, plan: v.exactOptional(plan) }),
    end: v.nullable(v.object({ problem })),
  }),
} as const;

type LeasedJob = { readonly leaseId: string; readonly job: JobOf<'records'> };

export type RecordJobEndpointOutputs = {
  'recordJobs.start': LeasedJob;
  'recordJobs.continue': LeasedJob;
  'recordJobs.renew': { readonly isStopping: boolean };
  'recordJobs.save': null;
};
