// Endpoints for the last few minutes of a broker's or group's metrics. Later samples are pushed on `cluster.sample`.

import * as v from 'valibot';
import type { BrokerSample, GroupMetricsSample } from '../sample-views.ts';

export const metricsHistoryEndpointInputs = {
  'samples.broker': v.object({ brokerId: v.number() }),
  'samples.group': v.object({ groupId: v.string() }),
} as const;

export type MetricsHistoryEndpointOutputs = {
  /** Oldest first. */
  'samples.broker': readonly (BrokerSample & { readonly wallMs: number })[];
  'samples.group': readonly (GroupMetricsSample & { readonly wallMs: number })[];
};
