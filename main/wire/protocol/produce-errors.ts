// Classifies the error codes of Produce responses by what they imply about the batch.

import { ErrorCode } from './errors.ts';

/** The errors after which Highwater's producers assume that the leader may have appended the batch. */
export const ambiguousProduceErrors: ReadonlySet<number> = new Set([
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  ErrorCode.UNKNOWN_SERVER_ERROR,
]);

export const producerSequenceErrorCodes: ReadonlySet<number> = new Set([
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.INVALID_PRODUCER_EPOCH,
]);
