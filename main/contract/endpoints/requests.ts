// Endpoints of the Requests screen, which shows the Kafka requests that the brokers handle. Brokers report requests
// only while there is a subscriber.

import * as v from 'valibot';
import type { RequestDetails, RequestView } from '../request-views.ts';

export const requestCaptureEndpointInputs = {
  /** Returns recently captured requests, oldest first, including those captured before the screen was opened. */
  'requests.recent': v.object({}),
  /** Returns one request and its response, decoded field by field. */
  'requests.details': v.object({ id: v.pipe(v.number(), v.integer(), v.minValue(1)) }),
} as const;

export type RequestCaptureEndpointOutputs = {
  'requests.recent': readonly RequestView[];
  'requests.details': RequestDetails;
};
