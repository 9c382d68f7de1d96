// The record of the job that builds a clone. It holds neither the masking secret nor the filter, which can contain data.

import * as v from 'valibot';
import { maskingOptionsSchema } from './endpoints/copy.ts';

const limit = v.nullable(v.number());

export const cloneJobEntries = {
  sourceId: v.string(),
  withSchemas: v.boolean(),
  records: v.nullable(
    v.object({
      count: limit,
      sinceMs: limit,
      bytesPerSecond: limit,
      hasFilter: v.boolean(),
      masking: v.nullable(v.omit(maskingOptionsSchema.wrapped, ['secret'])),
    }),
  ),
  progress: v.object({ text: v.string(), done: v.number(), total: v.number() }),
};
