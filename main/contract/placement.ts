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
