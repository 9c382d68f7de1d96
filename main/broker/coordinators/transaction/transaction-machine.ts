// The state machine of one `__transaction_state` partition. It holds the transaction state of each transactional id. A
// state change takes effect only when its record is committed. Until then, further changes to the same id fail with
// CONCURRENT_TRANSACTIONS, as in Kafka.

import { assert } from '../../../core/assert.ts';
import type { Journal } from '../../../core/journal.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type { InitProducerIdResponse } from '../../../wire/protocol/messages/init-producer-id.ts';
import type { TransactionCoordinatorRecord } from '../../../wire/protocol/messages/transaction-coordinator-records.ts';
import type { Clock } from '../../../runtime/runtime.ts';
import { CoordinatorError } from '../runtime/coordinator-error.ts';
import type { CoordinatorRuntimeServices, StateMachine } from '../runtime/state-machine.ts';
import {
  decideEndTransaction,
  decideAbortAndFenceProducer,
  needsNewProducerId,
  type EndTransactionRequest,
} from './end-transaction.ts';
import { TransactionEventRecorder } from './transaction-event-recorder.ts';
import type { TransactionCoordinatorConfig } from './transaction-config.ts';
import {
  transitionToCompleted,
  containsAllPartitions,
  isEpochExhausted,
  isPrepared,
  newTransactionMetadata,
  noProducerEpoch,
  rotateProducerId,
  bumpProducerEpoch,
  addTransactionPartitions,
  type TransactionMetadata,
  type TransactionPartitions,
} from './transaction-metadata.ts';
import {
  transactionMetadataFromRecord,
  transactionRecord,
  transactionTombstone,
  type TransactionCoordinatorResult,
} from './transaction-records.ts';

export type TransactionStateMachineOptions = {
  readonly config: Pick<TransactionCoordinatorConfig, 'transactionalIdExpirationMs'>;
  readonly clock: Pick<Clock, 'wallMs' | 'monotonicMs'>;
  readonly journal: Journal;
  /** Returns the cluster's finalized `transaction.version`. */
  readonly transactionVersion: () => number;
  /**
   * Called when a new prepare record is committed, so that the transaction's markers can be written. Not called for
   * records replayed during loading.
   */
  readonly onPrepared: (partition: number, metadata: TransactionMetadata) => void;
  /** Called after the whole log has been replayed, although its tail may not be committed yet. */
  readonly onLoaded: (partition: number) => void;
};

export type InitProducerRequest = {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /** The producer's current id and epoch, or null for a new producer instance. */
  readonly expected: { readonly producerId: number; readonly producerEpoch: number } | null;
};

export type ProducerIdAndEpoch = Required<Pick<InitProducerIdResponse, 'errorCode' | 'producerId' | 'producerEpoch'>>;

export type TransactionIdentity = {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
};

type Entry = {
  /** The transactional id's replicated state, or null until its first record is committed. */
  committed: TransactionMetadata | null;
  pending: { readonly metadata: TransactionMetadata | null; readonly offset: number } | null;
};

const noProducer = { producerId: -1, producerEpoch: noProducerEpoch };
/** The maximum number of transactional ids that one operation expires. */
const expirationsPerOperationMax = 1000;

export class TransactionStateMachine implements StateMachine<TransactionCoordinatorRecord> {
  readonly #options: TransactionStateMachineOptions;
  readonly #partition: number;
  readonly #journal: TransactionEventRecorder;
  readonly #entries = new Map<string, Entry>();
  /** The `__transaction_state` records that are batched or appended but not yet committed, in offset order. */
  #uncommitted: { readonly transactionalId: string; readonly offset: number }[] = [];
  #isLoaded = false;

  constructor(
    options: TransactionStateMachineOptions,
    services: Pick<CoordinatorRuntimeServices<TransactionCoordinatorRecord, TransactionStateMachine>, 'partition'>,
  ) {
    this.#options = options;
    this.#partition = services.partition;
    this.#journal = new TransactionEventRecorder(options.journal, options.clock);
  }

  // ── records ──

  replay(record: TransactionCoordinatorRecord, offset: number): void {
    const { transactionalId } = record.key;
    const metadata = transactionMetadataFromRecord(record);
    if (!this.#isLoaded) {
      if (metadata === null) this.#entries.delete(transactionalId);
      else this.#entries.set(transactionalId, { committed: metadata, pending: null });
      return;
    }
    const entry = this.#entries.get(transactionalId) ?? { committed: null, pending: null };
    assert(entry.pending === null, `${transactionalId} already has a pending state transition`);
    entry.pending = { metadata, offset };
    this.#entries.set(transactionalId, entry);
    this.#uncommitted.push({ transactionalId, offset });
  }

  /** `__transaction_state` contains no transaction markers. */
  replayEndTransactionMarker(): void {}

  commitUpTo(offset: number): void {
    let count = 0;
    for (const each of this.#uncommitted) {
      if (each.offset >= offset) break;
      count++;
      this.#commit(each.transactionalId);
    }
    if (count > 0) this.#uncommitted = this.#uncommitted.slice(count);
  }

  #commit(transactionalId: string): void {
    const entry = this.#entries.get(transactionalId);
    if (entry === undefined || entry.pending === null) return;
    const { metadata } = entry.pending;
    entry.pending = null;
    this.#journal.onStateChange(entry.committed, metadata);
    entry.committed = metadata;
    if (metadata === null) this.#entries.delete(transactionalId);
    else if (isPrepared(metadata)) this.#options.onPrepared(this.#partition, metadata);
  }

  revertFrom(offset: number): void {
    for (let last = this.#uncommitted.at(-1); last !== undefined && last.offset >= offset;) {
      this.#uncommitted.pop();
      const entry = this.#entries.get(last.transactionalId);
      if (entry !== undefined) entry.pending = null;
      if (entry?.committed === null) this.#entries.delete(last.transactionalId);
      last = this.#uncommitted.at(-1);
    }
  }

  onLoaded(): void {
    this.#isLoaded = true;
    this.#options.onLoaded(this.#partition);
  }

  onUnloaded(): void {}

  /**
   * Returns the prepared transactions that have no pending state change. Their markers may still need to be written.
   */
  preparedTransactions(): TransactionMetadata[] {
    return [...this.#all()].filter((metadata) => isPrepared(metadata) && !this.#isPending(metadata.transactionalId));
  }

  *#all(): Generator<TransactionMetadata> {
    for (const { committed } of this.#entries.values()) if (committed !== null) yield committed;
  }

  #isPending(transactionalId: string): boolean {
    return (this.#entries.get(transactionalId)?.pending ?? null) !== null;
  }

  /**
   * Returns the committed state of a transactional id, or null if the id is unknown. Throws CONCURRENT_TRANSACTIONS
   * while a state change or the transaction's markers are being written.
   */
  #requireIdle(transactionalId: string): TransactionMetadata | null {
    const entry = this.#entries.get(transactionalId);
    const committed = entry?.committed ?? null;
    const isBusy = this.#isPending(transactionalId) || (committed !== null && isPrepared(committed));
    if (isBusy) throw new CoordinatorError(ErrorCode.CONCURRENT_TRANSACTIONS);
    return committed;
  }

  #transitionResult<Response>(
    metadata: TransactionMetadata,
    response: Response,
  ): TransactionCoordinatorResult<Response> {
    return { records: [transactionRecord(metadata, this.#options.transactionVersion())], response };
  }

  // ── InitProducerId ──

  /**
   * Whether `init` may need a new producer id for this request. The caller then allocates one in advance, although
   * `init` may end up not using it.
   */
  initNeedsProducerId({ transactionalId }: InitProducerRequest): boolean {
    const known = this.#entries.get(transactionalId)?.committed ?? null;
    return known === null || isEpochExhausted(known.producerEpoch);
  }

  init(request: InitProducerRequest, freshId: number | null): TransactionCoordinatorResult<ProducerIdAndEpoch> {
    const { transactionalId, timeoutMs, expected } = request;
    const nowMs = this.#options.clock.wallMs();
    const known = this.#requireIdle(transactionalId);
    if (known !== null && expected !== null && !isKnownProducer(known, expected)) {
      throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
    }
    if (known === null) {
      const created = newTransactionMetadata(transactionalId, requireFreshId(freshId), timeoutMs, nowMs);
      return this.#begin(bumpProducerEpoch(created, timeoutMs, expected?.producerEpoch ?? null, nowMs));
    }
    if (known.state === 'Ongoing') {
      // Abort the old transaction first. The producer retries after CONCURRENT_TRANSACTIONS.
      this.#journal.setEndCause(transactionalId, initAbortCause(known, expected));
      const next = decideAbortAndFenceProducer(known, this.#options.transactionVersion(), freshId, nowMs);
      return this.#transitionResult(next, { ...noProducer, errorCode: ErrorCode.CONCURRENT_TRANSACTIONS });
    }
    const isExhausted = isEpochExhausted(known.producerEpoch);
    if (isExhausted && (expected === null || expected.producerEpoch === known.producerEpoch)) {
      return this.#begin(rotateProducerId(known, requireFreshId(freshId), timeoutMs, expected !== null, nowMs));
    }
    // The request has an outdated epoch, and the stored epoch cannot be bumped any further. Fence the producer instead
    // of giving it a new producer id.
    if (isExhausted) throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
    return this.#begin(bumpProducerEpoch(known, timeoutMs, expected?.producerEpoch ?? null, nowMs));
  }

  #begin(metadata: TransactionMetadata): TransactionCoordinatorResult<ProducerIdAndEpoch> {
    const { producerId, producerEpoch } = metadata;
    return this.#transitionResult(metadata, { errorCode: ErrorCode.NONE, producerId, producerEpoch });
  }

  // ── AddPartitionsToTxn ──

  addPartitions(
    identity: TransactionIdentity,
    added: TransactionPartitions,
    clientVersion: number,
  ): TransactionCoordinatorResult<number> {
    const { transactionalId, producerId, producerEpoch } = identity;
    const current = requireCurrentProducer(this.#requireIdle(transactionalId), producerId, producerEpoch);
    if (current.state === 'Ongoing' && containsAllPartitions(current.partitions, added)) {
      return { records: [], response: ErrorCode.NONE };
    }
    const next = addTransactionPartitions(current, added, clientVersion, this.#options.clock.wallMs());
    return this.#transitionResult<number>(next, ErrorCode.NONE);
  }

  /**
   * Returns the partitions in the transaction according to the committed state, ignoring any pending change. Throws
   * CoordinatorError if the producer id or epoch is wrong, or if the transaction is already ending.
   */
  verify({ transactionalId, producerId, producerEpoch }: TransactionIdentity): TransactionPartitions {
    const entry = this.#entries.get(transactionalId);
    const current = requireCurrentProducer(entry?.committed ?? null, producerId, producerEpoch);
    if (isPrepared(current)) throw new CoordinatorError(ErrorCode.CONCURRENT_TRANSACTIONS);
    return current.partitions;
  }

  // ── EndTxn, timeouts and completion ──

  /** Whether ending the transaction needs a new producer id, because the epoch must be bumped but is exhausted. */
  endNeedsProducerId(transactionalId: string, transactionVersion: number): boolean {
    const known = this.#entries.get(transactionalId)?.committed ?? null;
    return known !== null && needsNewProducerId(known, transactionVersion);
  }

  /**
   * Handles EndTxn. The response is sent once the prepare record is committed, and the markers are written afterwards.
   */
  end(
    transactionalId: string,
    request: EndTransactionRequest,
    freshId: number | null,
  ): TransactionCoordinatorResult<{ readonly producerId: number; readonly producerEpoch: number }> {
    const entry = this.#entries.get(transactionalId);
    const current = entry?.committed ?? null;
    if (current === null) throw new CoordinatorError(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    const isPending = entry?.pending !== null || isPrepared(current);
    const nowMs = this.#options.clock.wallMs();
    const next = decideEndTransaction(current, isPending, request, freshId, nowMs);
    // The producer id and epoch that the client must use for its next transaction.
    const { producerId, producerEpoch } = next === null ? current : transitionToCompleted(next, nowMs);
    if (next === null) return { records: [], response: { producerId, producerEpoch } };
    this.#journal.setEndCause(transactionalId, 'client');
    return this.#transitionResult(next, { producerId, producerEpoch });
  }

  /** Returns the transactions that have been open for longer than their timeout and have no pending state change. */
  timedOutTransactions(): TransactionMetadata[] {
    const nowMs = this.#options.clock.wallMs();
    return [...this.#all()].filter(
      ({ transactionalId, state, startMs, timeoutMs }) =>
        state === 'Ongoing' && startMs + timeoutMs < nowMs && !this.#isPending(transactionalId),
    );
  }

  /**
   * Aborts a timed-out transaction. `seen` is the state that `timedOutTransactions` returned. Does nothing if the state
   * has changed since then.
   */
  abortTimedOut(seen: TransactionMetadata, freshId: number | null): TransactionCoordinatorResult<boolean> {
    const entry = this.#entries.get(seen.transactionalId);
    if (entry?.committed !== seen || entry.pending !== null) return { records: [], response: false };
    const version = this.#options.transactionVersion();
    this.#journal.setEndCause(seen.transactionalId, 'timeout');
    return this.#transitionResult(
      decideAbortAndFenceProducer(seen, version, freshId, this.#options.clock.wallMs()),
      true,
    );
  }

  /** Completes a prepared transaction after all its markers have been written. */
  complete(decided: TransactionMetadata): TransactionCoordinatorResult<null> {
    const entry = this.#entries.get(decided.transactionalId);
    if (entry !== undefined && entry.pending !== null) throw new CoordinatorError(ErrorCode.CONCURRENT_TRANSACTIONS);
    if (entry?.committed !== decided) return { records: [], response: null };
    return this.#transitionResult(transitionToCompleted(decided, this.#options.clock.wallMs()), null);
  }

  // ── expiry of transactional ids ──

  /**
   * Removes up to `expirationsPerOperationMax` idle transactional ids. The operation's `response` is true if more ids
   * are due to expire.
   */
  expire(): TransactionCoordinatorResult<boolean> {
    const before = this.#options.clock.wallMs() - this.#options.config.transactionalIdExpirationMs;
    const expired: string[] = [];
    let hasMore = false;
    for (const { transactionalId, state, lastUpdateMs } of this.#all()) {
      const isExpirable = state === 'Empty' || state === 'CompleteCommit' || state === 'CompleteAbort';
      if (!isExpirable || lastUpdateMs > before || this.#isPending(transactionalId)) continue;
      hasMore = expired.length === expirationsPerOperationMax;
      if (hasMore) break;
      expired.push(transactionalId);
    }
    // Allow the write to be split, because the tombstones may not fit into one batch if the transactional ids are long.
    // The tombstones are independent of each other.
    return { records: expired.map(transactionTombstone), response: hasMore, isAtomic: false };
  }

  // ── administration ──

  describe(transactionalId: string): TransactionMetadata {
    const known = this.#entries.get(transactionalId)?.committed ?? null;
    if (known === null) throw new CoordinatorError(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
    return known;
  }

  list(): Iterable<TransactionMetadata> {
    return this.#all();
  }
}

function requireCurrentProducer(
  current: TransactionMetadata | null,
  producerId: number,
  producerEpoch: number,
): TransactionMetadata {
  if (current === null || current.producerId !== producerId) {
    throw new CoordinatorError(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
  }
  if (current.producerEpoch !== producerEpoch) throw new CoordinatorError(ErrorCode.PRODUCER_FENCED);
  return current;
}

/**
 * Whether the producer id in an InitProducerId request belongs to this transactional id. The previous producer id also
 * counts if the request's epoch is exhausted, because the client may have missed the switch to a new id.
 */
function isKnownProducer(
  known: TransactionMetadata,
  expected: { readonly producerId: number; readonly producerEpoch: number },
): boolean {
  return (
    expected.producerId === known.producerId ||
    (expected.producerId === known.previousProducerId && isEpochExhausted(expected.producerEpoch))
  );
}

/**
 * Determines why InitProducerId is aborting an open transaction, for the event journal. A request without an epoch
 * comes from a new producer instance. A request with the current epoch comes from the transaction's own producer
 * (KIP-360). Any other epoch may come from a fenced instance.
 */
function initAbortCause(
  known: TransactionMetadata,
  expected: InitProducerRequest['expected'],
): 'successor' | 'client' | 'unknown' {
  if (expected === null) return 'successor';
  return expected.producerEpoch === known.producerEpoch ? 'client' : 'unknown';
}

/** Returns `freshId`, a newly allocated producer id. Throws a retriable error if it is null. */
function requireFreshId(freshId: number | null): number {
  if (freshId === null) throw new CoordinatorError(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
  return freshId;
}
