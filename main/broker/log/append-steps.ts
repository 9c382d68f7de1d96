// The steps of an append that come before and after the write: leader epochs, segment rolls and producer state.

import { toOffset, type Offset } from '../../core/ids.ts';
import { forEachBatch } from '../../wire/records/record-batch.ts';
import type { ValidatedAppend } from '../../wire/records/validation.ts';
import type { LogConfig } from './log-config.ts';
import type { AppendAsLeaderOptions } from './log-types.ts';
import type { BatchOrigin } from './producer-entry.ts';
import { validateProducerBatches, type ProducerStateChanges } from './producer-checks.ts';
import type { LogParts } from './log-parts.ts';

export type ProducerOptions = Pick<AppendAsLeaderOptions, 'verificationGuard' | 'transactionVersion'>;

/**
 * Assigns the leader epoch, rolls the segment if needed and validates the producer state, in the same order as Kafka.
 * An append that fails producer validation may therefore leave a new, empty segment.
 */
export function prepareAppend(
  parts: LogParts,
  log: { readonly name: string; readonly config: LogConfig; readonly logEndOffset: Offset },
  validated: ValidatedAppend,
  origin: BatchOrigin,
  options: ProducerOptions,
): ProducerStateChanges {
  const { records, lastOffset } = validated;
  parts.directory.prepareForAppend(parts.epochs);
  forEachBatch(records, (batch) => {
    const epoch = batch.partitionLeaderEpoch;
    if (epoch < 0 || epoch === parts.epochs.latestEpoch) return;
    if (parts.epochs.assign(epoch, batch.baseOffset)) scheduleEpochWrite(parts);
  });
  if (parts.segments.active.shouldRoll(records.length, lastOffset, validated.maxTimestamp, log.config)) {
    parts.lifecycle.roll(toOffset(Math.max(log.logEndOffset, validated.firstOffset)));
  }
  return validateProducerBatches(parts.producers.state, records, {
    origin,
    partitionName: log.name,
    transactionVersion: options.transactionVersion ?? 0,
    isVerificationRequired: log.config.transactionPartitionVerificationEnable,
    guard: options.verificationGuard ?? null,
  });
}

/** Updates the producer state and the transaction index, once the batches up to `lastOffset` are written. */
export function applyProducerChanges(
  { producers, segments }: LogParts,
  changes: ProducerStateChanges,
  lastOffset: number,
): void {
  const { state } = producers;
  for (const append of changes.appends) state.update(append);
  for (const producerId of changes.verified) state.clearVerification(producerId);
  for (const completed of changes.completed) {
    const aborted = state.complete(completed);
    if (completed.isAborted) segments.active.transactionIndex.append(aborted);
  }
  producers.mapEndOffset = lastOffset + 1;
}

/**
 * Schedules a write of leader-epoch-checkpoint. Deferring the write is safe, because recovery rebuilds the leader
 * epochs above the recovery point from the batches.
 */
export function scheduleEpochWrite({ directory, epochs }: LogParts): void {
  directory.deferEpochWrite(() => epochs.entries);
}
