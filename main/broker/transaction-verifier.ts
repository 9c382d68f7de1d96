// Verifies with the transaction coordinator that a producer's transaction is open and includes a partition, before the
// transaction first appends to it (KIP-890). For clients that use transaction version 2, it adds the partition instead.
// Pending verifications for the same coordinator are batched.

import { partitionName } from '../core/ids.ts';
import type { TransactionPartitions } from './coordinators/transaction/transaction-metadata.ts';
import { LogError } from './log/log-error.ts';
import type { VerificationGuard } from './log/log-types.ts';
import { ErrorCode, errorName } from '../wire/protocol/errors.ts';
import type {
  AddPartitionsToTxnRequest,
  AddPartitionsToTxnResponse,
} from '../wire/protocol/messages/add-partitions-to-txn.ts';
import type { Encodable } from '../wire/protocol/schema.ts';
import type { Partition } from './replication/partition.ts';
import { pause } from '../runtime/pause.ts';
import { NetworkError, type Clock } from '../runtime/runtime.ts';

/**
 * How to verify, depending on the client's version:
 * - `verify`: verify only. The client does not understand TRANSACTION_ABORTABLE.
 * - `verify-abortable`: verify only. The client understands TRANSACTION_ABORTABLE.
 * - `add`: add the partitions on the client's behalf (transaction version 2).
 */
export type TransactionVerificationMode = 'verify' | 'verify-abortable' | 'add';

export type TransactionalProducer = {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
};

/** A partition to which a transactional batch will be appended. */
export type TransactionalAppendTarget = { readonly partition: Partition; readonly baseSequence: number };

export type PartitionVerificationResult =
  | { readonly errorCode: typeof ErrorCode.NONE; readonly guard: VerificationGuard | null }
  | { readonly errorCode: number; readonly guard: null };

export type TransactionVerifierOptions = {
  readonly clock: Clock;
  /** Returns the broker that coordinates the transactional id, or null if none does at the moment. */
  readonly coordinatorOf: (transactionalId: string) => number | null;
  /**
   * The delay between retries while the producer's previous transaction is still completing, which usually takes a few
   * milliseconds. `retryMsMax` limits the total time spent retrying.
   */
  readonly retryBackoffMs: number;
  readonly retryMsMax: number;
  readonly send: (
    brokerId: number,
    request: Encodable<AddPartitionsToTxnRequest>,
  ) => Promise<AddPartitionsToTxnResponse>;
};

type PendingVerification = {
  readonly producer: TransactionalProducer;
  readonly operation: TransactionVerificationMode;
  readonly partitions: TransactionPartitions;
  readonly resolve: (codes: ErrorCodes) => void;
};

/** Error codes by partition name, or a single code for all partitions. */
type ErrorCodes = ReadonlyMap<string, number> | number;
type Coordinator = { pending: PendingVerification[]; isBusy: boolean };

/** The limit on queued verifications per coordinator. Further ones fail with a retriable error. */
const pendingVerificationsMax = 10_000;

export class TransactionVerifier {
  readonly #options: TransactionVerifierOptions;
  readonly #coordinators = new Map<number, Coordinator>();

  constructor(options: TransactionVerifierOptions) {
    this.#options = options;
  }

  /**
   * Verifies a producer's transaction for each target partition, and returns the results in the same order. The result
   * is a promise only if the coordinator must be queried.
   *
   * If `waits` is true and the mode is `add`, the query is retried briefly while the producer's previous transaction is
   * still completing.
   */
  verify(
    producer: TransactionalProducer,
    operation: TransactionVerificationMode,
    targets: readonly TransactionalAppendTarget[],
    waits: boolean,
  ): PartitionVerificationResult[] | Promise<PartitionVerificationResult[]> {
    const found = targets.map((target) => startVerification(producer, operation, target));
    if (found.every(({ guard }) => guard === null)) return found;
    return this.#confirm(producer, operation, targets, found, waits);
  }

  async #confirm(
    producer: TransactionalProducer,
    operation: TransactionVerificationMode,
    targets: readonly TransactionalAppendTarget[],
    initialResults: PartitionVerificationResult[],
    waits: boolean,
  ): Promise<PartitionVerificationResult[]> {
    const { clock, retryBackoffMs, retryMsMax } = this.#options;
    const deadlineMs = clock.monotonicMs() + retryMsMax;
    for (let found = initialResults; ;) {
      const codes = await this.#enqueue(producer, operation, partitionsToVerify(targets, found));
      const isTooLate = clock.monotonicMs() >= deadlineMs;
      const shouldRetry = waits && operation === 'add' && !isTooLate && hasConcurrentTransactions(codes);
      if (shouldRetry) {
        await pause(clock, retryBackoffMs);
      }
      const before = found;
      found = targets.map((target) => startVerification(producer, operation, target));
      // A verification guard, as in Kafka, is a token that ties a verification to one transaction. If it changed while
      // the coordinator was being queried, the partition must be verified again. This happens when the previous
      // transaction's marker is appended in the meantime.
      const hasNewGuard = ({ guard }: PartitionVerificationResult, index: number): boolean =>
        guard !== null && guard !== before[index]?.guard;
      const isOpen = found.every(({ guard }) => guard === null);
      if (!isOpen && (shouldRetry || (!isTooLate && found.some(hasNewGuard)))) continue;
      return found.map((verification, index): PartitionVerificationResult => {
        if (verification.guard === null) return verification;
        if (hasNewGuard(verification, index)) return { errorCode: ErrorCode.CONCURRENT_TRANSACTIONS, guard: null };
        const name = targets[index]?.partition.name ?? '';
        const code = typeof codes === 'number' ? codes : (codes.get(name) ?? ErrorCode.NONE);
        return code === ErrorCode.NONE ? verification : { errorCode: code, guard: null };
      });
    }
  }

  #enqueue(
    producer: TransactionalProducer,
    operation: TransactionVerificationMode,
    partitions: TransactionPartitions,
  ): Promise<ErrorCodes> {
    const brokerId = this.#options.coordinatorOf(producer.transactionalId);
    if (brokerId === null) return Promise.resolve(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    let coordinator = this.#coordinators.get(brokerId);
    if (coordinator === undefined) {
      coordinator = { pending: [], isBusy: false };
      this.#coordinators.set(brokerId, coordinator);
    }
    const { pending } = coordinator;
    if (pending.length >= pendingVerificationsMax) return Promise.resolve(ErrorCode.NETWORK_EXCEPTION);
    const known = coordinator;
    return new Promise((resolve) => {
      pending.push({ producer, operation, partitions, resolve });
      if (!known.isBusy) void this.#drainQueue(brokerId, known);
    });
  }

  async #drainQueue(brokerId: number, coordinator: Coordinator): Promise<void> {
    coordinator.isBusy = true;
    while (coordinator.pending.length > 0) {
      const { now, later } = firstOfEachId(coordinator.pending);
      coordinator.pending = later;
      await this.#sendBatch(brokerId, now);
    }
    coordinator.isBusy = false;
    this.#coordinators.delete(brokerId);
  }

  async #sendBatch(brokerId: number, pending: readonly PendingVerification[]): Promise<void> {
    const transactions = pending.map(({ producer, operation, partitions }) => ({
      ...producer,
      verifyOnly: operation !== 'add',
      topics: [...partitions].map(([name, ids]) => ({ name, partitions: [...ids] })),
    }));
    let response: AddPartitionsToTxnResponse;
    try {
      response = await this.#options.send(brokerId, { transactions });
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      for (const { resolve } of pending) resolve(ErrorCode.NETWORK_EXCEPTION);
      return;
    }
    const results = new Map(response.resultsByTransaction.map((each) => [each.transactionalId, each.topicResults]));
    for (const { producer, operation, resolve } of pending) {
      const topics = results.get(producer.transactionalId);
      if (response.errorCode !== ErrorCode.NONE) resolve(response.errorCode);
      else if (topics === undefined) resolve(ErrorCode.NETWORK_EXCEPTION);
      else resolve(codesOf(topics, operation));
    }
  }
}

/** Translates a verification error into the code and message that Kafka returns in a Produce response. */
export function toProduceVerificationError(
  errorCode: number,
  operation: TransactionVerificationMode,
): { readonly errorCode: number; readonly errorMessage: string | null } {
  switch (errorCode) {
    case ErrorCode.INVALID_TXN_STATE:
      return { errorCode, errorMessage: 'Partition was not added to the transaction' };
    case ErrorCode.CONCURRENT_TRANSACTIONS:
      // Pass CONCURRENT_TRANSACTIONS on to clients that use transaction version 2, because they retry it. The error is
      // normal just after the previous transaction ends.
      if (operation === 'add') return { errorCode, errorMessage: null };
      break;
    case ErrorCode.NETWORK_EXCEPTION:
    case ErrorCode.COORDINATOR_LOAD_IN_PROGRESS:
    case ErrorCode.COORDINATOR_NOT_AVAILABLE:
    case ErrorCode.NOT_COORDINATOR:
      break;
    default:
      return { errorCode, errorMessage: null };
  }
  // Report these transient errors as NOT_ENOUGH_REPLICAS, as Kafka does, so that clients retry the batch without
  // refreshing their metadata.
  return {
    errorCode: ErrorCode.NOT_ENOUGH_REPLICAS,
    errorMessage:
      'Unable to verify the partition has been added to the transaction. ' +
      `Underlying error: ${errorName(errorCode)}`,
  };
}

function partitionsToVerify(
  targets: readonly TransactionalAppendTarget[],
  found: readonly PartitionVerificationResult[],
): TransactionPartitions {
  const requested = new Map<string, Set<number>>();
  for (const [index, { partition }] of targets.entries()) {
    if ((found[index]?.guard ?? null) === null) continue;
    requested.set(partition.topic, (requested.get(partition.topic) ?? new Set()).add(partition.partition));
  }
  return requested;
}

function startVerification(
  { producerId, producerEpoch }: TransactionalProducer,
  operation: TransactionVerificationMode,
  { partition, baseSequence }: TransactionalAppendTarget,
): PartitionVerificationResult {
  const { log } = partition;
  const adds = operation === 'add';
  if (!partition.isLeader) return { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, guard: null };
  if (!adds && !log.config.transactionPartitionVerificationEnable) return { errorCode: ErrorCode.NONE, guard: null };
  try {
    const guard = log.startVerification(producerId, baseSequence, producerEpoch, adds);
    return { errorCode: ErrorCode.NONE, guard };
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return { errorCode: error.errorCode, guard: null };
  }
}

/**
 * Selects the first pending verification of each transactional id. An AddPartitionsToTxn request may contain each id
 * only once, so the other verifications wait for the next request.
 */
function firstOfEachId(pending: readonly PendingVerification[]): {
  readonly now: PendingVerification[];
  readonly later: PendingVerification[];
} {
  const ids = new Set<string>();
  const now: PendingVerification[] = [];
  const later: PendingVerification[] = [];
  for (const item of pending) {
    const { transactionalId } = item.producer;
    (ids.has(transactionalId) ? later : now).push(item);
    ids.add(transactionalId);
  }
  return { now, later };
}

type TopicResults = AddPartitionsToTxnResponse['resultsByTransaction'][number]['topicResults'];

function codesOf(topics: TopicResults, operation: TransactionVerificationMode): ReadonlyMap<string, number> {
  const codes = new Map<string, number>();
  for (const { name, resultsByPartition } of topics) {
    for (const { partitionIndex, partitionErrorCode } of resultsByPartition) {
      codes.set(partitionName(name, partitionIndex), toProducerErrorCode(partitionErrorCode, operation));
    }
  }
  return codes;
}

function toProducerErrorCode(code: number, operation: TransactionVerificationMode): number {
  // Translate PRODUCER_FENCED, because producers expect INVALID_PRODUCER_EPOCH in a Produce response.
  if (code === ErrorCode.PRODUCER_FENCED) return ErrorCode.INVALID_PRODUCER_EPOCH;
  if (code === ErrorCode.TRANSACTION_ABORTABLE && operation === 'verify') return ErrorCode.INVALID_TXN_STATE;
  return code;
}

function hasConcurrentTransactions(codes: ErrorCodes): boolean {
  if (typeof codes === 'number') return codes === ErrorCode.CONCURRENT_TRANSACTIONS;
  for (const code of codes.values()) if (code === ErrorCode.CONCURRENT_TRANSACTIONS) return true;
  return false;
}
