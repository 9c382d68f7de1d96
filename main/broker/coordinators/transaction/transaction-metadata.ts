// The state of one transactional id, and its transitions. Each transition is pure and returns a new value.
//
// Empty → Ongoing → PrepareCommit or PrepareAbort → CompleteCommit or CompleteAbort → Ongoing or Empty.
//
// From transaction version 2 on (KIP-890), an abort is also valid in Empty, CompleteCommit and CompleteAbort, because
// it bumps the epoch.

import { assert } from '../../../core/assert.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';

/**
 * The transaction states, indexed by their id in the log. Dead and PrepareEpochFence are never stored, but are valid in
 * ListTransactions filters.
 */
export const transactionStates = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
] as const;

export type TransactionState = Exclude<(typeof transactionStates)[number], 'Dead' | 'PrepareEpochFence'>;

/** Partition indexes keyed by topic name. */
export type TransactionPartitions = ReadonlyMap<string, ReadonlySet<number>>;

export type TransactionMetadata = {
  readonly transactionalId: string;
  readonly producerId: number;
  /**
   * The producer id before the last transition, or −1 if unknown. It is used to recognize a retry from a client that
   * missed the switch to a new id.
   */
  readonly previousProducerId: number;
  /**
   * The producer id to switch to when the current transaction completes, because the epoch is exhausted. −1 if none.
   */
  readonly nextProducerId: number;
  /** The producer epoch, or −1 until the first one is assigned. */
  readonly producerEpoch: number;
  /**
   * The epoch before the last bump, which is used to recognize a retried InitProducerId request. It is −1 if no retry
   * is possible, for example after a new producer instance took over. This field is not stored in the log.
   */
  readonly lastProducerEpoch: number;
  readonly timeoutMs: number;
  readonly state: TransactionState;
  readonly partitions: TransactionPartitions;
  /** The start time of the current or most recent transaction, or −1 in the Empty state. */
  readonly startMs: number;
  readonly lastUpdateMs: number;
  /** The transaction version (KIP-890) that was used to add the latest partitions or to end the transaction. */
  readonly clientVersion: number;
};

export const noProducerId = -1;
export const noProducerEpoch = -1;
/**
 * The highest possible producer epoch. It is never given to a producer, so that the coordinator can always bump the
 * epoch once more to fence one.
 */
export const producerEpochMax = 0x7fff;
/** From this transaction version on, every commit or abort bumps the epoch. */
export const firstVersionWithEpochBump = 2;

const noPartitions: TransactionPartitions = new Map();

export function isEpochExhausted(producerEpoch: number): boolean {
  return producerEpoch >= producerEpochMax - 1;
}

export function supportsEpochBump(transactionVersion: number): boolean {
  return transactionVersion >= firstVersionWithEpochBump;
}

export function isPrepared({ state }: TransactionMetadata): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort';
}

export function newTransactionMetadata(
  transactionalId: string,
  producerId: number,
  timeoutMs: number,
  nowMs: number,
): TransactionMetadata {
  return {
    transactionalId,
    producerId,
    previousProducerId: noProducerId,
    nextProducerId: noProducerId,
    producerEpoch: noProducerEpoch,
    lastProducerEpoch: noProducerEpoch,
    timeoutMs,
    state: 'Empty',
    partitions: noPartitions,
    startMs: -1,
    lastUpdateMs: nowMs,
    clientVersion: 0,
  };
}

function transition(before: TransactionMetadata, change: Partial<TransactionMetadata>): TransactionMetadata {
  return { ...before, previousProducerId: before.producerId, ...change };
}

/**
 * Returns the transaction metadata after InitProducerId has bumped the producer epoch. `expectedEpoch` is the epoch
 * that the producer sent, or null for a new producer instance.
 */
export function bumpProducerEpoch(
  before: TransactionMetadata,
  timeoutMs: number,
  expectedEpoch: number | null,
  nowMs: number,
): TransactionMetadata {
  const { producerEpoch, lastProducerEpoch } = before;
  assert(!isEpochExhausted(producerEpoch), `${before.transactionalId} has exhausted its producer epochs`);
  const fresh = {
    state: 'Empty',
    timeoutMs,
    partitions: noPartitions,
    startMs: -1,
    lastUpdateMs: nowMs,
  } as const;
  if (expectedEpoch === null) {
    return transition(before, { ...fresh, producerEpoch: producerEpoch + 1, lastProducerEpoch: noProducerEpoch });
  }
  if (producerEpoch === noProducerEpoch || expectedEpoch === producerEpoch) {
    return transition(before, { ...fresh, producerEpoch: producerEpoch + 1, lastProducerEpoch: producerEpoch });
  }
  // The producer missed the last bump, because a response was lost or the coordinator aborted its transaction. Do not
  // bump the epoch again.
  if (expectedEpoch === lastProducerEpoch) return transition(before, fresh);
  throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
}

/**
 * Returns the transaction metadata after InitProducerId has switched to a new producer id because the old id's epoch is
 * exhausted.
 */
export function rotateProducerId(
  before: TransactionMetadata,
  producerId: number,
  timeoutMs: number,
  keepsLastEpoch: boolean,
  nowMs: number,
): TransactionMetadata {
  return transition(before, {
    state: 'Empty',
    producerId,
    producerEpoch: 0,
    lastProducerEpoch: keepsLastEpoch ? before.producerEpoch : noProducerEpoch,
    timeoutMs,
    partitions: noPartitions,
    startMs: -1,
    lastUpdateMs: nowMs,
  });
}

export function addTransactionPartitions(
  before: TransactionMetadata,
  added: TransactionPartitions,
  clientVersion: number,
  nowMs: number,
): TransactionMetadata {
  const partitions = new Map(before.partitions);
  for (const [topic, ids] of added) partitions.set(topic, new Set([...(partitions.get(topic) ?? []), ...ids]));
  return transition(before, {
    state: 'Ongoing',
    partitions,
    startMs: before.state === 'Ongoing' ? before.startMs : nowMs,
    lastUpdateMs: nowMs,
    clientVersion,
  });
}

export type PrepareTransactionOptions = {
  readonly type: 'COMMIT' | 'ABORT';
  readonly transactionVersion: number;
  /** The new producer id if the epoch must be bumped but is exhausted, otherwise −1. */
  readonly nextProducerId: number;
  readonly nowMs: number;
};

/**
 * Returns the transaction metadata in state PrepareCommit or PrepareAbort. Once the record for this state is
 * replicated, the transaction's outcome cannot change.
 */
export function transitionToPrepared(
  before: TransactionMetadata,
  options: PrepareTransactionOptions,
): TransactionMetadata {
  const { type, transactionVersion, nextProducerId, nowMs } = options;
  const { producerEpoch } = before;
  const bump = supportsEpochBump(transactionVersion);
  // Never bump the epoch beyond its maximum. A transaction that is already at the maximum keeps its epoch, so that it
  // can still be aborted.
  const nextEpoch = bump && producerEpoch < producerEpochMax ? producerEpoch + 1 : producerEpoch;
  return transition(before, {
    state: type === 'COMMIT' ? 'PrepareCommit' : 'PrepareAbort',
    producerEpoch: nextEpoch,
    lastProducerEpoch: bump ? producerEpoch : before.lastProducerEpoch,
    nextProducerId,
    startMs: before.state === 'Ongoing' ? before.startMs : nowMs,
    lastUpdateMs: nowMs,
    clientVersion: transactionVersion,
  });
}

/**
 * Bumps the epoch to fence a producer under transaction version 0 or 1, where an abort does not bump the epoch by
 * itself. The abort markers then carry the new epoch.
 */
export function bumpEpochForLegacyFencing(before: TransactionMetadata): TransactionMetadata {
  const producerEpoch = Math.min(before.producerEpoch + 1, producerEpochMax);
  return { ...before, producerEpoch, lastProducerEpoch: noProducerEpoch };
}

/**
 * Returns the transaction metadata in state CompleteCommit or CompleteAbort. Write this state to the log only after all
 * markers are written.
 */
export function transitionToCompleted(before: TransactionMetadata, nowMs: number): TransactionMetadata {
  const hasNewId = supportsEpochBump(before.clientVersion) && before.nextProducerId !== noProducerId;
  return transition(before, {
    state: before.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort',
    ...(hasNewId ? { producerId: before.nextProducerId, producerEpoch: 0 } : {}),
    nextProducerId: noProducerId,
    partitions: noPartitions,
    lastUpdateMs: nowMs,
  });
}

export function containsAllPartitions(partitions: TransactionPartitions, requested: TransactionPartitions): boolean {
  for (const [topic, ids] of requested) {
    const known = partitions.get(topic);
    for (const id of ids) if (known?.has(id) !== true) return false;
  }
  return true;
}
