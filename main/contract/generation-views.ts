// The record of a job that generates records.

import * as v from 'valibot';
import { recordEndpointInputs } from './endpoints/records.ts';
import { previewedSchema } from './previewed.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

export const generationEntries = {
  options: v.object({
    topic: v.string(),
    plan: recordEndpointInputs['messages.generate'].entries.plan,
    partitioner: recordEndpointInputs['messages.generate'].entries.partitioner,
    previewed: previewedSchema,
    perSecond: v.pipe(v.number(), v.gtValue(0)),
    /** Null if the job runs until it is stopped. */
    forMs: v.nullable(v.pipe(v.number(), v.minValue(0))),
  }),
  /** The number of requested records. A record that is neither written nor failed has an unknown outcome. */
  requested: count,
  written: count,
  failed: count,
  /** The reason for the latest failed record. */
  failure: v.nullable(v.string()),
  /** The acknowledged records per second in the last few seconds, or null until that has been measured. */
  measuredPerSecond: v.nullable(v.number()),
};
