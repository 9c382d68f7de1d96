// Endpoints of Start clean, which empties a running local cluster and applies its project file and seeds again.

import * as v from 'valibot';
import type { CleanPreview, CleanResult } from '../clean-views.ts';

export const cleanEndpointInputs = {
  'cluster.previewClean': v.object({}),
  /** `token` is that of the confirmed preview. `deletedTopics` can name only topics that the file does not list. */
  'cluster.clean': v.object({ token: v.string(), deletedTopics: v.array(v.string()) }),
} as const;

export type CleanEndpointOutputs = {
  'cluster.previewClean': CleanPreview;
  'cluster.clean': CleanResult;
};
