// The error that rejects a coordinator operation with a Kafka error code, and the mapping of log errors to response
// errors.

import { ErrorCode, errorName } from '../../../wire/protocol/errors.ts';

export class CoordinatorError extends Error {
  override readonly name = 'CoordinatorError';
  readonly code: number;

  constructor(code: number, message: string = errorName(code)) {
    super(message);
    this.code = code;
  }
}

/** Maps a log or replication error to the coordinator error that clients expect from these APIs. */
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
