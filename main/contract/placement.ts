// The choice of the cluster on which the app runs a drill, a lab, an incident or a preset trial.

import * as v from 'valibot';

export const placementInputs = {
  /** An experiment uses the open cluster only if this is false. */
  onTemporaryCluster: v.optional(v.boolean()),
  /** Confirms that the experiment may destroy stored records of the open cluster. */
  mayDestroyRecords: v.optional(v.boolean()),
};

export type Placement = v.InferOutput<v.ObjectSchema<typeof placementInputs, undefined>>;

/** Each reason is a clause that follows "because", or null if it does not apply. */
export type PlacementLimits = {
  /** The reason why the experiment cannot run on the open cluster. */
  readonly temporaryBecause: string | null;
  /** The reason why a run on the open cluster needs `mayDestroyRecords`. */
  readonly destructiveBecause: string | null;
};

/** Every incident needs the confirmation, because a question about only some of them would reveal the hidden fault. */
export const incidentLimits: PlacementLimits = {
  temporaryBecause: null,
  destructiveBecause: 'the hidden fault may be a wrong clock, which can make retention delete your records',
};

const incidentSuffix = '/incident';

/** Returns the `workspace` of a request that is meant for the temporary cluster of a workspace's incident. */
export const formatIncidentAddress = (workspace: string | null): string => `${workspace ?? ''}${incidentSuffix}`;

/** Returns null for the address of an ordinary workspace. */
export function parseIncidentAddress(address: string | null): { readonly workspace: string | null } | null {
  return address?.endsWith(incidentSuffix) ? { workspace: address.slice(0, -incidentSuffix.length) || null } : null;
}
