// Classifies the error codes of Produce responses by what they imply about the batch.

import { ErrorCode } from './errors.ts';

/** After these errors the batch may have been appended, regardless of the base offset in the response. */
const ambiguousProduceErrors: ReadonlySet<number> = new Set([
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  ErrorCode.UNKNOWN_SERVER_ERROR,
]);

/**
 * A broker can return these errors either before or after the append. For example, it can lose leadership while an
 * appended acks=all batch waits for the followers. The response's base offset is -1 if the batch was not appended.
 */
const leadershipErrors: ReadonlySet<number> = new Set([
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.KAFKA_STORAGE_ERROR,
]);

/** Whether a failed batch may be in the log. A broker that rejects a batch before the append returns base offset -1. */
export function mayHaveAppended(errorCode: number, baseOffset: number): boolean {
  return ambiguousProduceErrors.has(errorCode) || (leadershipErrors.has(errorCode) && baseOffset >= 0);
}

export const producerSequenceErrorCodes: ReadonlySet<number> = new Set([
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.INVALID_PRODUCER_EPOCH,
]);
