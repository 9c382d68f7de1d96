// Classifies the error codes of Produce responses by what they imply about the batch.

import { ErrorCode } from './errors.ts';

/** After these errors the batch may have been appended, regardless of the base offset in the response. */
const ambiguousProduceErrors: ReadonlySet<number> = new Set([
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  ErrorCode.UNKNOWN_SERVER_ERROR,
  // The write may have succeeded and only the flush failed. The broker then returns base offset -1, but the batch is in
  // the segment and can survive recovery.
  ErrorCode.KAFKA_STORAGE_ERROR,
]);

/**
 * Whether a failed batch may be in the log. For NOT_LEADER_OR_FOLLOWER, the result depends on `baseOffset`. The broker
 * returns -1 if it did not append the batch. It returns a real offset if it appended an acks=all batch and then lost
 * leadership while waiting for the followers.
 */
export function mayHaveAppended(errorCode: number, baseOffset: number): boolean {
  return ambiguousProduceErrors.has(errorCode) || (errorCode === ErrorCode.NOT_LEADER_OR_FOLLOWER && baseOffset >= 0);
}

export const producerSequenceErrorCodes: ReadonlySet<number> = new Set([
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.INVALID_PRODUCER_EPOCH,
]);
