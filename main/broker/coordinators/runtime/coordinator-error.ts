// Defines CoordinatorError, which fails a coordinator operation with a Kafka error code. Also maps log errors to the
// error codes of coordinator responses.

import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';

export class CoordinatorError extends Error {
  override readonly name = 'CoordinatorError';
  readonly code: number;

  constructor(code: number, message: string = errorName(code)) {
    super(message);
    this.code = code;
  }
}

/** Maps a log or replication error code to the code that clients expect from a coordinator. */
export function toCoordinatorErrorCode(code: number): number {
  switch (code) {
    case ErrorCode.UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode.NOT_ENOUGH_REPLICAS:
    case ErrorCode.REQUEST_TIMED_OUT:
      return ErrorCode.COORDINATOR_NOT_AVAILABLE;
    case ErrorCode.NOT_LEADER_OR_FOLLOWER:
    case ErrorCode.KAFKA_STORAGE_ERROR:
      return ErrorCode.NOT_COORDINATOR;
    case ErrorCode.MESSAGE_TOO_LARGE:
    case ErrorCode.RECORD_LIST_TOO_LARGE:
    case ErrorCode.INVALID_FETCH_SIZE:
      return ErrorCode.UNKNOWN_SERVER_ERROR;
    default:
      return code;
  }
}
