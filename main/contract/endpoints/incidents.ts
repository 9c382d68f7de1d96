// Endpoints for incident drills, in which the user diagnoses and repairs a hidden fault. The incident's state is pushed
// on `drill.progress`. The verdict at the end shows whether the diagnosis was right.

import * as v from 'valibot';
import { incidentCauseKinds, repairKinds } from '../incident-views.ts';
import { placementInputs } from '../placement.ts';

const emptyInput = v.object({});
const targetName = v.pipe(v.string(), v.maxLength(249));

export const incidentEndpointInputs = {
  /**
   * Starts one of the built-in failure scenarios for the user to diagnose, without revealing which one. The same seed
   * and difficulty (`level`) select the same scenario.
   */
  'incident.start': v.object({
    ...placementInputs,
    /** Starts this bundled incident instead of a random one. */
    name: v.optional(targetName),
    level: v.optional(v.picklist(['first', 'basic', 'advanced'])),
    seed: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  }),
  'incident.notice': emptyInput,
  'incident.diagnose': v.object({ cause: v.picklist(incidentCauseKinds), place: targetName }),
  'incident.repair': v.object({ repair: v.picklist(repairKinds), place: targetName }),
  'incident.close': emptyInput,
} as const;

export type IncidentEndpointOutputs = {
  'incident.start': { readonly runId: string };
  'incident.notice': null;
  'incident.diagnose': null;
  'incident.repair': null;
  'incident.close': null;
};
