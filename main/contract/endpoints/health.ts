// Endpoints that read a whole cluster and check it for risks. They send only read-only requests.

import * as v from 'valibot';
import type { ClusterShape } from '../cluster-shape.ts';
import type { HealthCheckReport } from '../findings.ts';

export const healthSampleIntervalMsMax = 15 * 60_000;

export const healthEndpointInputs = {
  'health.shape': v.object({}),
  /**
   * Runs every health check. To see whether groups advance and how fast disks fill, the cluster is usually sampled
   * twice, `observeMs` apart.
   */
  'health.check': v.object({
    observeMs: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(healthSampleIntervalMsMax))),
  }),
  /**
   * Returns an HTML report. By default, it shows the latest health check, which is run first if there is none. To get
   * an outage prediction instead, pass the brokers or racks that are assumed to fail as `without`.
   */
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

export type HealthEndpointOutputs = {
  'health.shape': ClusterShape;
  'health.check': HealthCheckReport;
  'health.report': { readonly html: string };
};
