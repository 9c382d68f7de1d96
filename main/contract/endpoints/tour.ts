// Endpoints of the tour for new users. Its state is pushed on `tour.changed`. The tour ends when that channel loses its
// last subscriber, so a page that crashes leaves no fault behind.

import * as v from 'valibot';

export const tourEndpointInputs = {
  /** Begins the tour by killing a broker. */
  'tour.begin': v.object({ brokerId: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
  /** Starts the producer of a step in place of the earlier one. Responds after its first acknowledged write. */
  'tour.startProducer': v.object({ step: v.picklist(['loss', 'proof']) }),
  /** Cuts the leader of the producer's partition off from the other brokers. */
  'tour.cutOff': v.object({}),
  /** Stops the tour's producer and ends the tour's fault. Other faults stay. */
  'tour.end': v.object({}),
} as const;

export type TourEndpointOutputs = Record<keyof typeof tourEndpointInputs, null>;
