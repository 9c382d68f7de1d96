// Endpoints that read a whole cluster and check it for risks. They send only requests that change nothing.

import * as v from 'valibot';
import type { ClusterShape } from '../cluster-shape.ts';
import type { CheckReport } from '../findings.ts';

export const observeMsMax = 15 * 60_000;

export const healthInputs = {
  'health.shape': v.object({}),
  /**
   * Reads the shape and runs every check. `observeMs` is the time between the two samples that show whether groups
   * advance and how fast disks fill.
   */
  'health.check': v.object({
    observeMs: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(observeMsMax))),
  }),
} as const;

export type HealthOutputs = {
  'health.shape': ClusterShape;
  'health.check': CheckReport;
};
