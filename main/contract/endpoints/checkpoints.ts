// Endpoints for the checkpoints of a local cluster. Saving and restoring restart the cluster at the same addresses.

import * as v from 'valibot';
import type { Checkpoint, CheckpointList, RestorePreview } from '../checkpoint-views.ts';

/** A null name selects the state that the last restore replaced. */
const restoreInput = v.object({ name: v.nullable(v.string()) });

export const checkpointEndpointInputs = {
  'checkpoints.list': v.object({}),
  'checkpoints.save': v.object({ name: v.string(), replace: v.boolean() }),
  'checkpoints.previewRestore': restoreInput,
  'checkpoints.restore': restoreInput,
  'checkpoints.delete': v.object({ name: v.string() }),
} as const;

export type CheckpointEndpointOutputs = {
  'checkpoints.list': CheckpointList;
  /** `warning` is present if the stop for the checkpoint put acknowledged records at risk. */
  'checkpoints.save': Checkpoint & { readonly warning?: string };
  'checkpoints.previewRestore': RestorePreview;
  'checkpoints.restore': null;
  'checkpoints.delete': null;
};
