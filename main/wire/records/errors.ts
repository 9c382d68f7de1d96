// The error type for malformed or rejected records. It carries Kafka's error code, which a handler can return
// unchanged.

import { ErrorCode } from '../protocol/errors.ts';

/** The error for one record of a batch, as returned in the Produce response (KIP-467). */
export type RecordError = { readonly batchIndex: number; readonly message: string };

export class RecordsError extends Error {
  override readonly name = 'RecordsError';
  readonly errorCode: number;
  readonly recordErrors: readonly RecordError[];
  constructor(errorCode: number, message: string, recordErrors: readonly RecordError[] = [], cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.errorCode = errorCode;
    this.recordErrors = recordErrors;
  }
}

export function createCorruptRecordError(message: string): RecordsError {
  return new RecordsError(ErrorCode.CORRUPT_MESSAGE, message);
}

export function createInvalidRecordError(message: string, cause?: unknown): RecordsError {
  return new RecordsError(ErrorCode.INVALID_RECORD, message, [], cause);
}
