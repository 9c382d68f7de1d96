// Endpoints that read a whole cluster and check it for risks. They send only requests that change nothing.

import * as v from 'valibot';
import type { ClusterShape } from '../cluster-shape.ts';

export const healthInputs = {
  'health.shape': v.object({}),
} as const;

export type HealthOutputs = {
  'health.shape': ClusterShape;
};
