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
  /** Renders the latest check as HTML. If `without` names brokers or racks, it renders their outage instead. */
  'health.report': v.object({
    clusterName: v.string(),
    without: v.array(
      v.variant('kind', [
        v.object({ kind: v.literal('broker'), id: v.pipe(v.number(), v.integer()) }),
        v.object({ kind: v.literal('rack'), name: v.string() }),
      ]),
    ),
  }),
} as const;

export type HealthOutputs = {
  'health.shape': ClusterShape;
  'health.check': CheckReport;
  'health.report': { readonly html: string };
};
