// Validates an append against the producer state before anything is written: duplicates, sequence numbers, producer
// epochs and transactions. The resulting state changes are returned, not applied. The log applies them after the write
// succeeds, so a failed write leaves the producer state unchanged.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import { forEachBatch, type RecordBatch } from '../../wire/records/record-batch.ts';
import { LogError } from './log-error.ts';
import type { VerificationGuard } from './log-types.ts';
import {
  findDuplicateBatch,
  type BatchMetadata,
  type CompletedTransaction,
  type ProducerAppendValidator,
  type BatchOrigin,
} from './producer-entry.ts';
import type { ProducerState } from './producer-state.ts';

export type ProducerStateChanges = {
  readonly appends: readonly ProducerAppendValidator[];
  readonly completed: readonly CompletedTransaction[];
  /**
   * The ids of the producers that wrote a transactional batch or marker in this append. Their pending transaction
   * verifications (KIP-890) are no longer needed.
   */
  readonly verified: readonly number[];
  /** The original batch if this append is a retry, in which case nothing must be written. */
  readonly duplicate: BatchMetadata | null;
};

export type ValidateProducerBatchesOptions = {
  readonly origin: BatchOrigin;
  readonly partitionName: string;
  readonly transactionVersion: number;
  readonly isVerificationRequired: boolean;
  readonly guard: VerificationGuard | null;
};

const noChanges: ProducerStateChanges = { appends: [], completed: [], verified: [], duplicate: null };

/** Returns the changes to the producer state. Throws LogError if a batch must be rejected. */
export function validateProducerBatches(
  state: ProducerState,
  records: Buffer,
  options: ValidateProducerBatchesOptions,
): ProducerStateChanges {
  let appends: Map<number, ProducerAppendValidator> | null = null;
  const completed: CompletedTransaction[] = [];
  const verified: number[] = [];
  let duplicate: BatchMetadata | null = null;
  forEachBatch(records, (batch) => {
    if (!batch.hasProducerId) return true;
    const { producerId } = batch;
    if (options.origin === 'client') {
      const known = state.entry(producerId);
      duplicate = known === null ? null : findDuplicateBatch(known, batch);
      if (duplicate !== null) return false;
    }
    if (options.origin === 'client' || options.origin === 'coordinator') checkVerified(state, batch, options);
    appends ??= new Map();
    let append = appends.get(producerId);
    if (append === undefined) {
      append = state.prepare(producerId, options);
      appends.set(producerId, append);
    }
    const ended = append.append(batch);
    if (ended !== null) completed.push(ended);
    if (batch.isTransactional) verified.push(producerId);
    return true;
  });
  if (duplicate !== null) return { ...noChanges, duplicate };
  return appends === null ? noChanges : { appends: valuesOf(appends), completed, verified, duplicate };
}

/** Throws LogError INVALID_PRODUCER_EPOCH if the producer was fenced by a higher epoch. */
export function checkNotFenced(state: ProducerState, producerId: number, producerEpoch: number): void {
  const known = state.entry(producerId);
  if (known === null || producerEpoch >= known.producerEpoch) return;
  throw new LogError(
    ErrorCode.INVALID_PRODUCER_EPOCH,
    `Epoch of producer ${producerId} is ${producerEpoch}, which is smaller than the last seen epoch ${known.producerEpoch}`,
  );
}

/**
 * Rejects a transaction's first batch if verification is enabled and the coordinator has not confirmed the transaction
 * (KIP-890). Without this check, a late batch could open a transaction that no marker ever ends, which would block the
 * last stable offset.
 */
function checkVerified(state: ProducerState, batch: RecordBatch, options: ValidateProducerBatchesOptions): void {
  const { producerId, producerEpoch } = batch;
  if (!batch.isTransactional || state.hasOngoingTransaction(producerId, producerEpoch)) return;
  checkNotFenced(state, producerId, producerEpoch);
  if (!options.isVerificationRequired || batch.isControl || state.isVerified(producerId, options.guard)) return;
  throw new LogError(ErrorCode.INVALID_TXN_STATE, 'Record was not part of an ongoing transaction');
}

function valuesOf(appends: ReadonlyMap<number, ProducerAppendValidator>): ProducerAppendValidator[] {
  return [...appends.values()];
}
