// App-wide endpoints that clone a running cluster into a new local cluster, or compare two running clusters. The source
// and the compared clusters receive only read-only requests.

import * as v from 'valibot';
import type { CloneJobView, CloneSummary } from '../clone-views.ts';
import type { ClusterComparison } from '../comparison-views.ts';
import { maskingOptionsSchema } from './copy.ts';
import { workspaceIdSchema as id, workspaceNameSchema as name } from './workspaces.ts';

const topics = v.pipe(v.string(), v.maxLength(10_000));
const selection = { source: id, topics, withSchemas: v.boolean() };

const records = v.object({
  count: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))),
  sinceMs: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0))),
  expression: v.string(),
  bytesPerSecond: v.nullable(v.pipe(v.number(), v.minValue(1))),
  masking: maskingOptionsSchema,
});

export const cloneEndpointInputs = {
  'clone.preview': v.object({ ...selection, withRecords: v.boolean() }),
  /** Adds a new local cluster to the app and builds the clone in it in the background. */
  'clone.start': v.object({ ...selection, name, records: v.nullable(records) }),
  'clone.progress': v.object({ id }),
  'clone.cancel': v.object({ id }),
  /** Resumes an interrupted clone. After a relaunch, it needs the original masking secret and filter again. */
  'clone.resume': v.object({ id, secret: v.optional(v.string()), expression: v.optional(v.string()) }),
  'clone.compare': v.object({ first: id, second: id, topics }),
} as const;

export type CloneEndpointOutputs = {
  'clone.preview': CloneSummary;
  'clone.start': { readonly id: string };
  'clone.progress': CloneJobView;
  'clone.cancel': CloneJobView;
  'clone.resume': null;
  'clone.compare': ClusterComparison;
};
