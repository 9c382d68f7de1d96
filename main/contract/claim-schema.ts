// Validates stored claims. Their types are in `claims.ts`, because the published types must not depend on valibot.

import * as v from 'valibot';
import { blindSpots, liveMeasures, plainCauseKinds, type Claim, type ClaimMeasure } from './claims.ts';
import { clientKinds, measureTable } from './measures.ts';

export const intervalSchema = v.object({
  least: v.number(),
  most: v.nullable(v.number()),
  estimate: v.optional(v.number()),
});

const causeSchema = v.variant('kind', [
  v.object({ kind: v.literal('error'), error: v.string() }),
  v.object({ kind: v.picklist(plainCauseKinds) }),
]);

export const claimSchema: v.GenericSchema<Claim> = v.object({
  subject: v.variant('kind', [
    v.object({
      kind: v.picklist([...clientKinds, 'demo', 'service']),
      name: v.string(),
      service: v.optional(v.string()),
    }),
    v.object({ kind: v.literal('producers') }),
    v.object({ kind: v.literal('quorum') }),
    v.object({
      kind: v.literal('partitions'),
      count: v.number(),
      topics: v.array(v.string()),
      topicCount: v.number(),
      areUsed: v.boolean(),
    }),
  ]),
  measure: v.custom<ClaimMeasure>(
    (name) => liveMeasures.some((each) => each === name) || (typeof name === 'string' && measureTable.has(name)),
  ),
  bounds: intervalSchema,
  coverage: v.picklist(['complete', ...blindSpots]),
  cause: v.nullable(causeSchema),
});
