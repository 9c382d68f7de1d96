// Pure decision functions for EndTxn and for the aborts that the coordinator initiates. They return the next state or
// throw CoordinatorError.
//
// From transaction version 2 on (KIP-890), every commit or abort bumps the producer epoch. A client that missed the
// response still has the previous epoch, so a request with that epoch counts as a retry.
//
// When no transaction is open, version 2 handles EndTxn as follows:
// - With the current epoch, an abort succeeds and bumps the epoch, and a commit fails with INVALID_TXN_STATE.
// - A retry succeeds if the last transaction ended as requested, and fails with INVALID_TXN_STATE if it did not.
// - In the Empty state there is nothing to retry, so the previous epoch fails with PRODUCER_FENCED.

import { AssertionFailure, unreachable } from '../../../core/assert.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import {
  bumpEpochForLegacyFencing,
  isEpochExhausted,
  noProducerId,
  transitionToPrepared,
  producerEpochMax,
  supportsEpochBump,
  type TransactionMetadata,
} from './transaction-metadata.ts';

export type EndTransactionRequest = {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly type: 'COMMIT' | 'ABORT';
  /** The transaction version that the client uses, derived from the API version of its EndTxn request. */
  readonly transactionVersion: number;
};

/** An unused producer id to switch to if the current id's epoch is exhausted. Null if none is needed or available. */
type NextProducerId = number | null;

/**
 * Returns the transaction's next state after an EndTxn request, or null for a retry of a request that has already
 * completed. Throws CoordinatorError if the request is rejected.
 *
 * `isPending` is true while a state change or the transaction's markers are still being written.
 */
export function decideEndTransaction(
  current: TransactionMetadata,
  isPending: boolean,
  request: EndTransactionRequest,
  nextProducerId: NextProducerId,
  nowMs: number,
): TransactionMetadata | null {
  return supportsEpochBump(request.transactionVersion)
    ? decideWithEpochBump(current, isPending, request, nextProducerId, nowMs)
    : decideWithoutEpochBump(current, isPending, request, nowMs);
}

/**
 * Returns the PrepareAbort state for an open transaction that has timed out or is interrupted by InitProducerId. The
 * epoch is bumped, which fences the transaction's producer.
 */
export function decideAbortAndFenceProducer(
  current: TransactionMetadata,
  transactionVersion: number,
  nextProducerId: NextProducerId,
  nowMs: number,
): TransactionMetadata {
  if (!supportsEpochBump(transactionVersion))
    return prepare(bumpEpochForLegacyFencing(current), 'ABORT', 0, null, nowMs);
  return prepare(current, 'ABORT', transactionVersion, nextProducerId, nowMs);
}

/**
 * Whether ending this transaction requires a new producer id, because the current id has no epochs left for the epoch
 * bump.
 */
export function needsNewProducerId(current: TransactionMetadata, transactionVersion: number): boolean {
  return supportsEpochBump(transactionVersion) && isEpochExhausted(current.producerEpoch);
}

function decideWithoutEpochBump(
  current: TransactionMetadata,
  isPending: boolean,
  { producerId, producerEpoch, type }: EndTransactionRequest,
  nowMs: number,
): TransactionMetadata | null {
  if (current.producerId !== producerId) throw new CoordinatorError(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== producerEpoch) throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
  if (isPending) throw new CoordinatorError(ErrorCode.CONCURRENT_TRANSACTIONS);
  const { state } = current;
  switch (state) {
    case 'Ongoing':
      return prepare(current, type, 0, null, nowMs);
    case 'PrepareCommit':
    case 'PrepareAbort':
      return failOnPreparedState(current);
    case 'CompleteCommit':
    case 'CompleteAbort':
      if (typeOf(state) === type) return null;
      throw new CoordinatorError(ErrorCode.INVALID_TXN_STATE);
    case 'Empty':
      throw new CoordinatorError(ErrorCode.INVALID_TXN_STATE);
    default:
      return unreachable(state);
  }
}

function decideWithEpochBump(
  current: TransactionMetadata,
  isPending: boolean,
  request: EndTransactionRequest,
  nextProducerId: NextProducerId,
  nowMs: number,
): TransactionMetadata | null {
  const { producerId, producerEpoch, type, transactionVersion } = request;
  // Check for a pending state change before validating the producer id and epoch. While a transaction is completing, a
  // valid client may still use the previous epoch, or may already use the next producer id.
  if (isPending) throw new CoordinatorError(ErrorCode.CONCURRENT_TRANSACTIONS);
  const isAfterOverflow =
    current.previousProducerId === producerId && producerEpoch === producerEpochMax - 1 && current.producerEpoch === 0;
  const isRepeated = current.producerEpoch === producerEpoch + 1 || isAfterOverflow;
  const isCurrent = current.producerEpoch === producerEpoch;
  if (current.producerId !== producerId && !isAfterOverflow) {
    throw new CoordinatorError(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
  }
  const { state } = current;
  const isComplete = state === 'CompleteCommit' || state === 'CompleteAbort';
  const isValid = isCurrent || (isComplete && isRepeated);
  if (!isValid) throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
  switch (state) {
    case 'Ongoing':
      return prepare(current, type, transactionVersion, nextProducerId, nowMs);
    case 'PrepareCommit':
    case 'PrepareAbort':
      return failOnPreparedState(current);
    case 'CompleteCommit':
    case 'CompleteAbort':
      if (isRepeated && typeOf(state) === type) return null;
      if (!isRepeated && type === 'ABORT') return prepare(current, type, transactionVersion, nextProducerId, nowMs);
      throw new CoordinatorError(ErrorCode.INVALID_TXN_STATE);
    case 'Empty':
      if (type === 'ABORT') return prepare(current, type, transactionVersion, nextProducerId, nowMs);
      throw new CoordinatorError(ErrorCode.INVALID_TXN_STATE);
    default:
      return unreachable(state);
  }
}

function prepare(
  current: TransactionMetadata,
  type: 'COMMIT' | 'ABORT',
  transactionVersion: number,
  nextProducerId: NextProducerId,
  nowMs: number,
): TransactionMetadata {
  if (!needsNewProducerId(current, transactionVersion)) {
    return transitionToPrepared(current, { type, transactionVersion, nextProducerId: noProducerId, nowMs });
  }
  // No new producer id is available. Return a retriable error, because the controller may have allocated a block of ids
  // by the client's next attempt.
  if (nextProducerId === null) throw new CoordinatorError(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
  return transitionToPrepared(current, { type, transactionVersion, nextProducerId, nowMs });
}

function failOnPreparedState({ transactionalId, state }: TransactionMetadata): never {
  throw new AssertionFailure(`${transactionalId} is in ${state} and nothing is pending`);
}

function typeOf(state: TransactionMetadata['state']): 'COMMIT' | 'ABORT' {
  return state === 'PrepareCommit' || state === 'CompleteCommit' ? 'COMMIT' : 'ABORT';
}
