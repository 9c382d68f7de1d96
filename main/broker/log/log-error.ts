// The errors that callers of the log are expected to handle. Disk failures propagate as DiskError.

import type { Offset } from '../../core/ids.ts';
import type { RecordError } from '../../wire/records/errors.ts';

/** A rejected append or request. `errorCode` is the Kafka error code for the response. */
export class LogError extends Error {
  override readonly name = 'LogError';
  readonly errorCode: number;
  readonly recordErrors: readonly RecordError[];
  constructor(errorCode: number, message: string, recordErrors: readonly RecordError[] = []) {
    super(message);
    this.errorCode = errorCode;
    this.recordErrors = recordErrors;
  }
}

/** A read below the log start offset or beyond the log end offset. */
export class OffsetOutOfRangeError extends Error {
  override readonly name = 'OffsetOutOfRangeError';
  readonly offset: number;
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  constructor(name: string, offset: number, logStartOffset: Offset, logEndOffset: Offset) {
    super(`${name}: offset ${offset} is outside ${logStartOffset} to ${logEndOffset}`);
    this.offset = offset;
    this.logStartOffset = logStartOffset;
    this.logEndOffset = logEndOffset;
  }
}

/** A follower append whose first offset is below the log end offset. */
export class UnexpectedAppendOffsetError extends Error {
  override readonly name = 'UnexpectedAppendOffsetError';
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly logEndOffset: Offset;
  constructor(message: string, firstOffset: number, lastOffset: number, logEndOffset: Offset) {
    super(message);
    this.firstOffset = firstOffset;
    this.lastOffset = lastOffset;
    this.logEndOffset = logEndOffset;
  }
}

/** A log directory is unusable, for example because it is missing, damaged or in use, or belongs to another node. */
export class LogDirectoryError extends Error {
  override readonly name = 'LogDirectoryError';
  /** The repair for a damaged file, or null if there is no specific one. */
  readonly advice: string | null;

  constructor(message: string, options: ErrorOptions & { readonly advice?: string } = {}) {
    super(message, options);
    this.advice = options.advice ?? null;
  }
}
