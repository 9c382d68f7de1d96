// The options with which a job writes its records.

import * as v from 'valibot';
import { partitioners } from '../serde/records/key-placement.ts';

export const deliveryIdSchema = v.pipe(v.string(), v.maxLength(100));
/**
 * Makes a write retry whatever Java's producer retries, and stop at the first batch that it gives up. If that takes
 * more than a second, the request fails with `writeInProgressCode`, and `messages.awaitWrite` returns its result.
 */
export const deliverySchema = v.object({
  id: deliveryIdSchema,
  timeoutMs: v.pipe(v.number(), v.minValue(0)),
  /** The ids of the target topics. No attempt writes to a later topic of the same name. */
  topics: v.pipe(v.array(v.object({ topic: v.string(), topicId: v.string() })), v.readonly()),
  partitioner: v.picklist(partitioners),
});
export type DeliveryOptions = v.InferOutput<typeof deliverySchema>;
/** The message of this error is the reason for the latest retry, or empty. */
export const writeInProgressCode = 'WRITE_IN_PROGRESS';
