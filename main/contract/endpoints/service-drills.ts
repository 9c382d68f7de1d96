// Endpoints for the drills of the user's own services, which exist only on a local cluster.

import * as v from 'valibot';
import type { ComparedDrill, ServiceDrill, ServiceDrillPlan } from '../service-drill.ts';

const names = v.pipe(v.array(v.pipe(v.string(), v.maxLength(1000))), v.maxLength(1000));
const drillId = v.pipe(v.string(), v.regex(/^services\.\d+$/));
/** The number of brokers that the project of a temporary cluster has. The drill then raises any topic with too few replicas. */
const grownFrom = v.optional(v.picklist([1, 2]));

export const serviceDrillEndpointInputs = {
  /** Describes the drill that would run now. With `names`, it covers only those services. */
  'serviceDrill.plan': v.object({ names: v.optional(names), repeats: v.optional(drillId), grownFrom }),
  /** Starts a drill, which reports on the channel `serviceDrill.progress`. */
  'serviceDrill.start': v.object({
    names: v.optional(names),
    maxWaitMs: v.optional(v.pipe(v.number(), v.minValue(0))),
    isStrict: v.optional(v.boolean()),
    /** The services whose results need not be compared. By default, they are those of the latest drill. */
    unchecked: v.optional(names),
    /** Runs only the failures of this drill in which a service failed or was undecided, with that drill's criteria. */
    repeats: v.optional(drillId),
    /** The services whose risk of a loss the user has confirmed. If another one is now at risk, the drill does not start. */
    confirmed: v.optional(names),
    /** Accepts that services inherit the address of a database or a queue on another machine. */
    allowsExternal: v.optional(v.boolean()),
    /** The readers that the user allows to receive copies of inputs. A topic with any other reader gets no copies. */
    copiesFor: v.optional(v.union([names, v.literal('all')])),
    grownFrom,
  }),
  /** Ends the drill, and responds when its failure has been repaired. */
  'serviceDrill.stop': v.object({}),
  /** Lists the drills, newest first, including one that is running. */
  'serviceDrill.list': v.object({}),
  'serviceDrill.get': v.object({ drillId }),
  /** Accepts that a finished drill did not check the results of a service, or withdraws that. Later drills inherit it. */
  'serviceDrill.leaveUnchecked': v.object({ drillId, names, isUnchecked: v.boolean() }),
  /** Deletes a finished drill together with the runs of its failures. */
  'serviceDrill.delete': v.object({ drillId }),
  'serviceDrill.report': v.object({ drillId, form: v.picklist(['html', 'json', 'junit']) }),
} as const;

export type ServiceDrillEndpointOutputs = {
  'serviceDrill.plan': ServiceDrillPlan;
  'serviceDrill.start': ComparedDrill;
  'serviceDrill.stop': null;
  'serviceDrill.list': readonly ServiceDrill[];
  'serviceDrill.get': ComparedDrill;
  'serviceDrill.leaveUnchecked': null;
  'serviceDrill.delete': null;
  'serviceDrill.report': { readonly fileName: string; readonly text: string };
};
