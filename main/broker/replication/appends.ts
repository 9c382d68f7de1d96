// The leader's side of Produce and WriteTxnMarkers requests. It appends to each partition and, for acks=all, waits
// until each high watermark has passed the appended records. A request that need not wait completes synchronously,
// without a promise.
//
// A timeout or a leader change during the wait returns an error, but the appended records may still be committed. These
// errors therefore mean that the outcome is unknown.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { LogError } from '../log/log-error.ts';
import type { AppendOrigin, VerificationGuard } from '../log/log-types.ts';
import { DiskError, type Clock } from '../../runtime/runtime.ts';
import type { HighWatermarkWaiter } from './commit-waits.ts';
import { ReplicationError } from './contract.ts';
import type { Deadline, DeadlineQueue } from './deadlines.ts';
import { countDiscardedRecords } from './false-retries.ts';
import type { Partition } from './partition.ts';

export type PartitionAppendRequest = {
  /** The partition, or the error code from looking it up. */
  readonly partition: Partition | number;
  readonly records: Buffer;
  /** Set for a transaction's first batch on this partition, once the coordinator has confirmed the transaction. */
  readonly verificationGuard?: VerificationGuard | null;
};

/** One partition's entry in the Produce response. `errorMessage` is set only where Kafka sets it. */
export type AppendOutcome = {
  errorCode: number;
  errorMessage: string | null;
  baseOffset: number;
  logAppendTimeMs: number;
  logStartOffset: number;
  recordErrors: readonly { readonly batchIndex: number; readonly batchIndexErrorMessage: string }[];
  /** The records of a supposed retry that the original batch lacks. This is reported, and is not sent to the client. */
  discardedRecords?: number | null;
};

export type AppendOptions = {
  readonly acks: number;
  readonly timeoutMs: number;
  readonly origin: AppendOrigin;
  /** Set only for transaction markers. */
  readonly transactionVersion?: number;
};

const noRecordErrors: AppendOutcome['recordErrors'] = [];

export function failedAppendOutcome(
  errorCode: number,
  errorMessage: string | null = null,
  logStartOffset = -1,
): AppendOutcome {
  return { errorCode, errorMessage, baseOffset: -1, logAppendTimeMs: -1, logStartOffset, recordErrors: noRecordErrors };
}

/** Appends a request's records to each of its partitions, and returns one outcome per partition, in request order. */
export class LeaderAppender {
  private readonly clock: Clock;
  private readonly deadlines: DeadlineQueue;
  private readonly onAppended: (bytes: number, messages: number) => void;
  private readonly onStorageError: (partition: Partition, error: DiskError) => void;

  constructor(options: {
    readonly clock: Clock;
    readonly deadlines: DeadlineQueue;
    readonly onAppended: (bytes: number, messages: number) => void;
    readonly onStorageError: (partition: Partition, error: DiskError) => void;
  }) {
    this.clock = options.clock;
    this.deadlines = options.deadlines;
    this.onAppended = options.onAppended;
    this.onStorageError = options.onStorageError;
  }

  append(
    targets: readonly PartitionAppendRequest[],
    appendOptions: AppendOptions,
  ): AppendOutcome[] | Promise<AppendOutcome[]> {
    const outcomes: AppendOutcome[] = [];
    let wait: AppendWait | null = null;
    for (const target of targets) {
      const outcome = this.appendOne(target, appendOptions);
      outcomes.push(outcome.row);
      if (appendOptions.acks !== -1 || outcome.endOffset < 0 || typeof target.partition === 'number') continue;
      wait ??= new AppendWait(outcomes, this.deadlines);
      target.partition.whenCommitted(wait.addPart(outcome.row, outcome.endOffset));
    }
    if (wait === null || wait.openCount === 0) return outcomes;
    return wait.start(this.clock.monotonicMs() + appendOptions.timeoutMs);
  }

  private appendOne(
    target: PartitionAppendRequest,
    appendOptions: AppendOptions,
  ): { readonly row: AppendOutcome; readonly endOffset: number } {
    const { partition, records } = target;
    if (typeof partition === 'number') return { row: failedAppendOutcome(partition), endOffset: -1 };
    const { counters } = partition;
    counters.produceRequests++;
    try {
      const { origin, transactionVersion = 0 } = appendOptions;
      const { verificationGuard = null } = target;
      const result = partition.appendAsLeader(records, appendOptions.acks, {
        origin,
        verificationGuard,
        transactionVersion,
      });
      if (!result.isDuplicate) {
        counters.bytesIn += result.validBytes;
        counters.messagesIn += result.recordCount;
        this.onAppended(result.validBytes, result.recordCount);
      }
      const row: AppendOutcome = {
        errorCode: ErrorCode.NONE,
        errorMessage: null,
        baseOffset: result.firstOffset,
        logAppendTimeMs: result.logAppendTimeMs,
        logStartOffset: result.logStartOffset,
        recordErrors: noRecordErrors,
      };
      if (result.isDuplicate) row.discardedRecords = countDiscardedRecords(partition.log, result.firstOffset, records);
      return { row, endOffset: result.lastOffset + 1 };
    } catch (error) {
      const row = this.handleAppendError(partition, error);
      if (!isExpectedError(row.errorCode)) counters.failedProduceRequests++;
      if (row.errorCode === ErrorCode.MESSAGE_TOO_LARGE) counters.bytesRejected += records.length;
      return { row, endOffset: -1 };
    }
  }

  private handleAppendError(partition: Partition, error: unknown): AppendOutcome {
    if (error instanceof DiskError) {
      this.onStorageError(partition, error);
      return failedAppendOutcome(ErrorCode.KAFKA_STORAGE_ERROR);
    }
    if (error instanceof ReplicationError) {
      return failedAppendOutcome(error.code, null, isExpectedError(error.code) ? -1 : partition.log.logStartOffset);
    }
    if (!(error instanceof LogError)) throw error;
    const { errorCode, recordErrors } = error;
    // As in Kafka, a log error includes a message for the client only if it has record-level errors.
    const message = recordErrors.length > 0 ? error.message : null;
    const row = failedAppendOutcome(errorCode, message, isExpectedError(errorCode) ? -1 : partition.log.logStartOffset);
    row.recordErrors = recordErrors.map((each) => ({
      batchIndex: each.batchIndex,
      batchIndexErrorMessage: each.message,
    }));
    return row;
  }
}

/**
 * Whether Kafka treats this produce error as routine. Kafka returns such an error without a log start offset, and does
 * not count it in the failed produce request metric.
 */
function isExpectedError(errorCode: number): boolean {
  switch (errorCode) {
    case ErrorCode.UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode.UNKNOWN_TOPIC_ID:
    case ErrorCode.NOT_LEADER_OR_FOLLOWER:
    case ErrorCode.MESSAGE_TOO_LARGE:
    case ErrorCode.RECORD_LIST_TOO_LARGE:
    case ErrorCode.CORRUPT_MESSAGE:
    case ErrorCode.KAFKA_STORAGE_ERROR:
      return true;
    default:
      return false;
  }
}

/** An acks=all request that is waiting for the high watermarks of its partitions. */
class AppendWait {
  openCount = 0;
  private readonly outcomes: AppendOutcome[];
  private readonly deadlines: DeadlineQueue;
  private parts: AppendPart[] = [];
  private deadline: Deadline | null = null;
  private resolve: ((outcomes: AppendOutcome[]) => void) | null = null;

  constructor(outcomes: AppendOutcome[], deadlines: DeadlineQueue) {
    this.outcomes = outcomes;
    this.deadlines = deadlines;
  }

  addPart(row: AppendOutcome, requiredOffset: number): AppendPart {
    const part = new AppendPart(this, row, requiredOffset);
    this.parts.push(part);
    this.openCount++;
    return part;
  }

  start(deadlineMs: number): Promise<AppendOutcome[]> {
    this.deadline = this.deadlines.schedule(deadlineMs, () => this.expire());
    return new Promise((resolve) => {
      this.resolve = resolve;
    });
  }

  onPartSettled(): void {
    this.openCount--;
    if (this.openCount > 0 || this.resolve === null) return;
    if (this.deadline !== null) this.deadlines.cancel(this.deadline);
    this.resolve(this.outcomes);
    this.parts = [];
  }

  private expire(): void {
    this.deadline = null;
    for (const part of this.parts) if (!part.isSettled) part.settle(ErrorCode.REQUEST_TIMED_OUT);
  }
}

class AppendPart implements HighWatermarkWaiter {
  readonly requiredOffset: number;
  isSettled = false;
  private readonly wait: AppendWait;
  private readonly row: AppendOutcome;

  constructor(wait: AppendWait, row: AppendOutcome, requiredOffset: number) {
    this.wait = wait;
    this.row = row;
    this.requiredOffset = requiredOffset;
  }

  settle(errorCode: number): void {
    if (this.isSettled) return;
    this.isSettled = true;
    this.row.errorCode = errorCode;
    this.wait.onPartSettled();
  }
}
