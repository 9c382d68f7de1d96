// Endpoints that read a whole cluster and check it for risks. They send only read-only requests.

import * as v from 'valibot';
import type { ClusterShape } from '../cluster-shape.ts';
import type { CheckReport, CheckFindingFix } from '../findings.ts';
import { controllerRacksSchema } from '../controller-racks.ts';
import { stuckReasons, type DiagnosedGroup, type StuckClient } from '../stuck-clients.ts';
import { checkedProducerSchema } from '../observed-producers.ts';

const stuckClientSchema = v.object({
  clientId: v.nullable(v.string()),
  service: v.optional(v.string()),
  subject: v.object({ kind: v.picklist(['group', 'topic', 'transactionalId', 'cluster']), name: v.string() }),
  reason: v.picklist(stuckReasons),
  api: v.nullable(v.string()),
  error: v.nullable(v.string()),
  sentence: v.string(),
}) satisfies v.GenericSchema<StuckClient>;

const diagnosedGroupSchema = v.object({
  groupId: v.string(),
  isStalled: v.boolean(),
  reason: v.string(),
  cause: v.optional(v.picklist(['transaction', 'started-at-end', 'rebalances', 'missed-records', 'other'])),
}) satisfies v.GenericSchema<DiagnosedGroup>;

export const checkSampleIntervalMsMax = 15 * 60_000;

const controllerRacks = v.optional(controllerRacksSchema);

export const checkEndpointInputs = {
  'check.shape': v.object({ controllerRacks }),
  /** Plans the changes that make the topics fault tolerant, without making them. Missing topics are skipped. */
  'check.planFix': v.object({ topics: v.array(v.string()) }),
  /**
   * Runs every check. To see whether groups advance and how fast disks fill, the cluster is usually sampled
   * twice, `observeMs` apart.
   */
  'check.run': v.object({
    /** The groups that a consumer reads for without membership, if the caller knows them from the brokers. */
    readGroups: v.optional(v.array(v.string())),
    /** The groups whose status follows from the fetches and commits that local brokers have observed. */
    diagnosedGroups: v.optional(v.array(diagnosedGroupSchema)),
    stuckClients: v.optional(v.pipe(v.array(stuckClientSchema), v.readonly())),
    producers: v.optional(v.pipe(v.array(checkedProducerSchema), v.readonly())),
    controllerRacks,
    observeMs: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(checkSampleIntervalMsMax))),
  }),
  /**
   * Returns an HTML report of the latest check, ignoring checks with `observeMs: 0`. Runs a check first if there
   * is none. If `without` lists brokers or racks, the report instead predicts what happens when they fail.
   */
  'check.report': v.object({
    clusterName: v.string(),
    controllerRacks,
    without: v.array(
      v.variant('kind', [
        v.object({ kind: v.literal('broker'), id: v.pipe(v.number(), v.integer()) }),
        v.object({ kind: v.literal('rack'), name: v.string() }),
      ]),
    ),
  }),
} as const;

export type CheckEndpointOutputs = {
  'check.shape': ClusterShape;
  /** `shape` is the reading of the cluster on which the plan is based. */
  'check.planFix': { readonly shape: ClusterShape; readonly fix: CheckFindingFix };
  'check.run': CheckReport;
  'check.report': { readonly html: string };
};
