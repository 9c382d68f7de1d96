// The replicated state machine of one internal topic partition, for as long as this broker leads the partition.
//
// A non-transactional operation's records are applied to the in-memory state immediately, and are batched with the
// records of concurrent operations. The operation's response is sent once the high watermark has passed its records.
//
// The lifecycle is initial → loading → active → closed. A partition that fails to load stays `failed` until an election
// in a later leader epoch replaces it.

import { toOffset, type LeaderEpoch, type PartitionId } from '../../../core/ids.ts';
import { assert, assertDefined } from '../../../core/assert.ts';
import type { Journal } from '../../../core/journal.ts';
import { LogError } from '../../log/log-error.ts';
import type { VerificationGuard } from '../../log/log-types.ts';
import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type {
  CoordinatorRecordCodec,
  AnyCoordinatorRecord,
  EncodedKeyAndValue,
  WritableCoordinatorRecord,
} from '../../../wire/protocol/coordinator-record-frame.ts';
import { BatchBuilder, type NewRecord } from '../../../wire/records/batch-builder.ts';
import type { CompressionType } from '../../../wire/records/compression-type.ts';
import { buildEndTransactionMarker } from '../../../wire/records/control-records.ts';
import {
  ReplicationError,
  type CoordinatorPartitionAccess,
  type TransactionalAppendOptions,
} from '../../replication/contract.ts';
import { DiskError, type Clock, type Timer } from '../../../runtime/runtime.ts';
import { CoordinatorWaitQueue } from './commit-queue.ts';
import { CoordinatorError } from './coordinator-error.ts';
import { KeyedTimers } from './keyed-timers.ts';
import { PartitionLoader } from './partition-loader.ts';
import type { CoordinatorResult, StateMachineFactory, StateMachine } from './state-machine.ts';

export type CoordinatorPartitionOptions<R extends AnyCoordinatorRecord, M extends StateMachine<R>> = {
  readonly topic: string;
  readonly host: CoordinatorPartitionAccess;
  readonly clock: Clock;
  readonly journal: Journal;
  readonly family: CoordinatorRecordCodec<R>;
  readonly createMachine: StateMachineFactory<R, M>;
  readonly compression: CompressionType;
  /** The maximum size of a non-transactional batch. The value is the broker's `message.max.bytes` at startup. */
  readonly batchBytesMax: number;
  /** Bytes per read while loading. */
  readonly loadBytes: number;
  /**
   * How long a read or write operation waits for the high watermark before it times out. For the group coordinator,
   * this is `offsets.commit.timeout.ms`.
   */
  readonly writeTimeoutMs: number;
  /**
   * Called if loading the partition or its compression codec fails with an error other than ReplicationError. The
   * partition then has no coordinator until the next election.
   */
  readonly onLoadFailed?: (partition: number, error: unknown) => void;
};

export type CompletionCallback<Response> = (errorCode: number, response: Response | null) => void;

/** Identifies the producer's transaction that a write belongs to. */
export type TransactionContext = {
  readonly producerId: number;
  readonly producerEpoch: number;
  /**
   * Proof that the transaction coordinator has verified the transaction. Null if no verification was needed, for
   * example because the transaction is already open in this partition.
   */
  readonly verificationGuard: VerificationGuard | null;
};

export type TransactionMarker = {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly type: 'COMMIT' | 'ABORT';
  /** Leader epoch of the transaction coordinator's partition. */
  readonly coordinatorEpoch: number;
  readonly transactionVersion: number;
};

type OpenBatch = {
  readonly builder: BatchBuilder;
  readonly firstOffset: number;
  readonly waits: ((errorCode: number) => void)[];
  readonly flush: Timer;
};

export class CoordinatorPartition<R extends AnyCoordinatorRecord, M extends StateMachine<R>> {
  readonly partition: PartitionId;
  state: 'initial' | 'loading' | 'active' | 'failed' | 'closed' = 'initial';
  leaderEpoch: LeaderEpoch;
  readonly #options: CoordinatorPartitionOptions<R, M>;
  /**
   * Called when records were appended to the log by something other than this coordinator. The in-memory state lacks
   * those records, so the partition must be reloaded.
   */
  readonly #onForeignRecords: () => void;
  readonly #timers: KeyedTimers;
  readonly #commits: CoordinatorWaitQueue;
  /** The read operations that are waiting for the high watermark to reach `#readableFrom`. */
  readonly #reads: CoordinatorWaitQueue;
  #machine: M | null = null;
  #stopWatching: () => void = () => {};
  #highWatermark = 0;
  /**
   * The offset of the next record to be written. Records that are batched but not yet appended already have offsets.
   */
  #nextOffset = 0;
  /**
   * The log end offset when the partition was loaded. Read operations wait until the high watermark reaches this
   * offset.
   *
   * A new leader's high watermark can lag behind the old leader's, so the loaded records may already have been
   * acknowledged to clients. A read without those records could return older state than a client has already seen.
   */
  #readableFrom = 0;
  #batch: OpenBatch | null = null;
  readonly #queuedUntilLoaded: ((machine: M) => CoordinatorResult<R, null>)[] = [];

  constructor(
    partition: PartitionId,
    leaderEpoch: LeaderEpoch,
    options: CoordinatorPartitionOptions<R, M>,
    onForeignRecords: () => void,
  ) {
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
    this.#options = options;
    this.#onForeignRecords = onForeignRecords;
    this.#timers = new KeyedTimers(options.clock);
    this.#commits = new CoordinatorWaitQueue(options.clock);
    this.#reads = new CoordinatorWaitQueue(options.clock);
  }

  /** The state machine, or null unless the partition is active. */
  get machine(): M | null {
    return this.state === 'active' ? this.#machine : null;
  }

  load(): void {
    assert(this.state === 'initial', `partition ${this.partition} loads once`);
    this.state = 'loading';
    const { clock, host, topic, family, loadBytes, createMachine } = this.#options;
    const startedMs = clock.monotonicMs();
    const machine = createMachine({
      partition: this.partition,
      timers: this.#timers,
      run: (operation) => this.write(operation, () => {}),
      nextOffset: () => this.#nextOffset,
    });
    this.#machine = machine;
    const loader = new PartitionLoader<R>({
      host,
      clock,
      topic,
      partition: this.partition,
      family,
      machine,
      loadBytes,
      shouldContinue: () => this.state === 'loading',
      onLoaded: ({ endOffset, recordCount, newestWallMs }) => {
        this.#activate(machine, endOffset, newestWallMs);
        // Do not log an event for loading an empty partition, because most partitions are empty.
        if (recordCount === 0) return;
        const tookMs = clock.monotonicMs() - startedMs;
        this.#options.journal.record({
          kind: 'coordinator.loaded',
          topic,
          partition: this.partition,
          records: recordCount,
          tookMs: Math.round(tookMs),
        });
      },
      onFailed: (error) => this.#fail(error),
    });
    loader.start();
  }

  #activate(machine: M, endOffset: number, newestWallMs: number): void {
    const { host, topic } = this.#options;
    this.#nextOffset = endOffset;
    this.#readableFrom = endOffset;
    // Treat all loaded records as committed, although the last ones may not be replicated yet. To compensate, `read`
    // and `write` delay their results until the high watermark reaches the end of the loaded log. An error, such as a
    // CoordinatorError from a write operation, may be returned earlier.
    machine.commitUpTo(endOffset);
    this.#stopWatching = host.onHighWatermark(topic, this.partition, (offset) => this.#raiseHighWatermark(offset));
    const { highWatermark } = host.read(topic, this.partition, toOffset(Number.MAX_SAFE_INTEGER), 0);
    this.#highWatermark = highWatermark;
    this.state = 'active';
    machine.onLoaded(newestWallMs);
    for (const operation of this.#queuedUntilLoaded.splice(0)) this.write(operation, () => {});
  }

  #fail(error: unknown): void {
    this.#machine = null;
    this.#timers.cancelAll();
    if (error instanceof ReplicationError && error.code === ErrorCode.OFFSET_OUT_OF_RANGE) {
      // Records were deleted before the loader reached them, and this broker is still the leader. The deleted records
      // may include tombstones for keys that were already replayed, so load again with an empty state machine.
      this.state = 'initial';
      return this.load();
    }
    this.state = 'failed';
    // Any other ReplicationError means that this broker no longer leads the partition or that its log is offline. The
    // partition will be unloaded anyway, so that is not reported as a failed load.
    if (!(error instanceof ReplicationError)) this.#options.onLoadFailed?.(this.partition, error);
  }

  /**
   * Unloads the partition, normally because this broker no longer leads it. All pending operations fail with
   * NOT_COORDINATOR.
   */
  close(): void {
    if (this.state === 'closed') return;
    const wasActive = this.state === 'active';
    this.state = 'closed';
    this.#stopWatching();
    if (wasActive) this.#machine?.onUnloaded();
    this.#failBatch(ErrorCode.NOT_COORDINATOR);
    this.#commits.failAll(ErrorCode.NOT_COORDINATOR);
    this.#reads.failAll(ErrorCode.NOT_COORDINATOR);
    this.#timers.cancelAll();
    this.#machine = null;
  }

  /**
   * Runs `operation` on the latest state and writes the records that it returns. `settle` receives the error code and
   * response exactly once, possibly before this method returns.
   */
  write<Response>(
    operation: (machine: M) => CoordinatorResult<R, Response>,
    settle: CompletionCallback<Response>,
  ): void {
    const machine = this.#machine;
    if (this.state !== 'active' || machine === null) {
      settle(this.#inactiveCode(), null);
      return;
    }
    let decision: CoordinatorResult<R, Response>;
    try {
      decision = operation(machine);
    } catch (error) {
      if (!(error instanceof CoordinatorError)) throw error;
      machine.revertFrom(this.#nextOffset);
      settle(error.code, null);
      return;
    }
    const { records, response, onSettled } = decision;
    const done = (errorCode: number): void => {
      onSettled?.(errorCode);
      settle(errorCode, errorCode === ErrorCode.NONE ? response : null);
    };
    if (records.length > 0) this.#stage(machine, decision, done);
    // An operation that writes no records may still have read state that is not replicated yet, so its response also
    // waits until the earlier records are replicated.
    else if (this.#batch !== null) this.#batch.waits.push(done);
    else if (this.#nextOffset > this.#highWatermark) this.#awaitCommit(done);
    else done(ErrorCode.NONE);
  }

  /**
   * Runs an operation that the coordinator initiates itself. If the partition is still loading, the operation is queued
   * until loading ends. Rejecting it would lose it, because no client would retry it.
   */
  writeOnceLoaded(operation: (machine: M) => CoordinatorResult<R, null>): void {
    if (this.state === 'initial' || this.state === 'loading') this.#queuedUntilLoaded.push(operation);
    else this.write(operation, () => {});
  }

  /**
   * Like `write`, but appends the records at once, in a transactional batch of their own. The records are applied to
   * the state machine only after the append, so nothing needs a rollback if the log rejects the batch.
   */
  writeInTransaction<Response>(
    transaction: TransactionContext,
    operation: (machine: M) => CoordinatorResult<R, Response>,
    settle: CompletionCallback<Response>,
  ): void {
    this.#flush();
    const machine = this.machine;
    if (machine === null) return settle(this.#inactiveCode(), null);
    const { producerId, producerEpoch, verificationGuard } = transaction;
    try {
      const { records, response } = operation(machine);
      const batch = { producerId, producerEpoch, baseSequence: 0, isTransactional: true };
      const builder = new BatchBuilder({ compression: this.#options.compression, ...batch });
      const timestamp = this.#options.clock.wallMs();
      for (const record of records) builder.append(this.#encode(record, timestamp));
      if (records.length > 0) {
        const firstOffset = this.#append(builder.build(), { verificationGuard });
        for (const [index, record] of records.entries()) machine.replay(record, firstOffset + index, producerId);
      }
      this.#settleWhenCommitted(machine, (errorCode) =>
        settle(errorCode, errorCode === ErrorCode.NONE ? response : null),
      );
    } catch (error) {
      settle(error instanceof CoordinatorError ? error.code : this.#handleAppendError(error), null);
    }
  }

  /** Appends the marker that ends a producer's transaction in this partition, and applies it. */
  endTransaction(marker: TransactionMarker, settle: (errorCode: number) => void): void {
    this.#flush();
    const machine = this.machine;
    if (machine === null) return settle(this.#inactiveCode());
    const { transactionVersion, ...rest } = marker;
    const timestampMs = this.#options.clock.wallMs();
    try {
      // The offset and leader epoch are placeholders, which the log overwrites on append.
      const batch = buildEndTransactionMarker({ ...rest, baseOffset: 0, partitionLeaderEpoch: -1, timestampMs });
      machine.replayEndTransactionMarker(marker.producerId, marker.type, this.#append(batch, { transactionVersion }));
    } catch (error) {
      return settle(error instanceof CoordinatorError ? error.code : this.#handleAppendError(error));
    }
    this.#settleWhenCommitted(machine, settle);
  }

  /**
   * Appends a batch to the log immediately and returns its first offset. Call `#flush` first, so that earlier records
   * are appended before this batch. Throws if the log rejects the batch.
   */
  #append(records: Buffer, transaction: TransactionalAppendOptions): number {
    const { host, topic } = this.#options;
    const { firstOffset, lastOffset, committed } = host.append(
      topic,
      this.partition,
      records,
      this.leaderEpoch,
      transaction,
    );
    committed.catch((error: unknown) => this.#onCommitFailed(error));
    if (firstOffset !== this.#nextOffset) {
      this.#onForeignRecords();
      throw new CoordinatorError(ErrorCode.NOT_COORDINATOR);
    }
    this.#nextOffset = lastOffset + 1;
    return firstOffset;
  }

  #settleWhenCommitted(machine: M, settle: (errorCode: number) => void): void {
    // The append may have advanced the high watermark before the state machine received the new records. Report the
    // high watermark again, so that the state machine marks those records as committed.
    machine.commitUpTo(this.#highWatermark);
    this.#awaitCommit(settle);
    this.#commits.release(this.#highWatermark);
  }

  /**
   * Runs a read-only operation. If this broker has only just become the coordinator, the read first waits until the
   * high watermark has passed all records that were loaded from the log.
   */
  read<Response>(query: (machine: M) => Response, settle: CompletionCallback<Response>): void {
    const now = (errorCode: number): void => {
      const machine = this.#machine;
      if (errorCode !== ErrorCode.NONE || machine === null) settle(errorCode || ErrorCode.NOT_COORDINATOR, null);
      else runQuery(query, machine, settle);
    };
    if (this.state !== 'active') settle(this.#inactiveCode(), null);
    else if (this.#highWatermark >= this.#readableFrom) now(ErrorCode.NONE);
    else {
      const deadlineMs = this.#options.clock.monotonicMs() + this.#options.writeTimeoutMs;
      this.#reads.add({ requiredOffset: this.#readableFrom, deadlineMs, settle: now });
    }
  }

  #inactiveCode(): number {
    return this.state === 'loading' || this.state === 'initial'
      ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
      : ErrorCode.NOT_COORDINATOR;
  }

  #awaitCommit(settle: (errorCode: number) => void): void {
    const deadlineMs = this.#options.clock.monotonicMs() + this.#options.writeTimeoutMs;
    this.#commits.add({ requiredOffset: this.#nextOffset, deadlineMs, settle });
  }

  #stage(machine: M, decision: CoordinatorResult<R, unknown>, done: (errorCode: number) => void): void {
    const timestamp = this.#options.clock.wallMs();
    const encoded = decision.records.map((record) => this.#encode(record, timestamp));
    let bytes = 0;
    for (const record of encoded) bytes += BatchBuilder.sizeOfRecordMax(record);
    const { batchBytesMax } = this.#options;
    const remainingBytes = batchBytesMax - (this.#batch?.builder.sizeInBytes ?? new BatchBuilder().sizeInBytes);
    if (bytes > remainingBytes && this.#batch !== null) {
      // The current batch has no room for this operation's records, so append the batch now. If the append fails, fail
      // this operation too, because its result may depend on the lost records.
      const { waits } = this.#batch;
      let failure: number = ErrorCode.NONE;
      waits.push((errorCode) => void (failure = errorCode));
      this.#flush();
      if (this.state !== 'active') return done(ErrorCode.NOT_COORDINATOR);
      if (failure !== ErrorCode.NONE) return done(failure);
      this.#stage(machine, decision, done);
      return;
    }
    if (bytes > remainingBytes && decision.isAtomic === false && encoded.length > 1) {
      return this.#stageInHalves(machine, decision, done);
    }
    if (bytes > remainingBytes) {
      machine.revertFrom(this.#nextOffset);
      return done(ErrorCode.RECORD_LIST_TOO_LARGE);
    }
    const batch = this.#openBatch();
    for (const [index, record] of encoded.entries()) {
      batch.builder.append(record);
      const offset = this.#nextOffset++;
      if (decision.isReplayed !== false) machine.replay(assertDefined(decision.records[index], 'record'), offset, -1);
    }
    batch.waits.push(done);
  }

  #stageInHalves(machine: M, decision: CoordinatorResult<R, unknown>, done: (errorCode: number) => void): void {
    const { records } = decision;
    const middle = Math.ceil(records.length / 2);
    let failure: number = ErrorCode.NONE;
    this.#stage(machine, { ...decision, records: records.slice(0, middle) }, (errorCode) => void (failure = errorCode));
    if (failure !== ErrorCode.NONE) return done(failure);
    this.#stage(machine, { ...decision, records: records.slice(middle) }, done);
  }

  #encode(record: R, timestamp: number): NewRecord {
    // The cast is safe, because `WritableCoordinatorRecord<R>` only makes some fields of `R` optional.
    const { key, value }: EncodedKeyAndValue = this.#options.family.encode(
      record as unknown as WritableCoordinatorRecord<R>,
    );
    return { key, value, timestamp };
  }

  #openBatch(): OpenBatch {
    const { clock, compression } = this.#options;
    this.#batch ??= {
      builder: new BatchBuilder({ compression }),
      firstOffset: this.#nextOffset,
      waits: [],
      // Defer the append, so that operations in the same event-loop iteration can share one append and one round of
      // replication.
      flush: clock.soon(() => this.#flush()),
    };
    return this.#batch;
  }

  #flush(): void {
    const batch = this.#batch;
    if (batch === null || this.state !== 'active') return;
    batch.flush.cancel();
    const { host, topic } = this.#options;
    try {
      const appended = host.append(topic, this.partition, batch.builder.build(), this.leaderEpoch);
      appended.committed.catch((error: unknown) => this.#onCommitFailed(error));
      // An unexpected offset means that something other than this coordinator appended to the partition, so reload the
      // partition as Kafka does. This can happen because a producer with the client id `__admin_client` may write to
      // internal topics.
      if (appended.firstOffset !== batch.firstOffset) return this.#onForeignRecords();
      this.#batch = null;
    } catch (error) {
      this.#onAppendFailed(batch, this.#handleAppendError(error));
      return;
    }
    for (const wait of batch.waits) this.#awaitCommit(wait);
    this.#commits.release(this.#highWatermark);
  }

  /** Returns the error code for a failed append. */
  #handleAppendError(error: unknown): number {
    if (error instanceof ReplicationError) return error.code;
    if (error instanceof LogError) return error.errorCode;
    if (error instanceof DiskError) return ErrorCode.KAFKA_STORAGE_ERROR;
    throw error;
  }

  #onAppendFailed(batch: OpenBatch, errorCode: number): void {
    this.#machine?.revertFrom(batch.firstOffset);
    this.#nextOffset = batch.firstOffset;
    this.#failBatch(errorCode);
  }

  #failBatch(errorCode: number): void {
    const batch = this.#batch;
    this.#batch = null;
    if (batch === null) return;
    batch.flush.cancel();
    for (const wait of batch.waits) wait(errorCode);
  }

  /**
   * Handles a replication error for an appended batch. Such an error normally means that this broker lost leadership,
   * so the partition is closed.
   */
  #onCommitFailed(error: unknown): void {
    if (!(error instanceof ReplicationError)) throw error;
    // As in Kafka, do not unload the partition after NOT_ENOUGH_REPLICAS_AFTER_APPEND. Despite the error, the high
    // watermark has passed the records. The error only reports that the ISR was smaller than `min.insync.replicas`.
    if (error.code === ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND) return;
    this.close();
  }

  #raiseHighWatermark(offset: number): void {
    if (this.state !== 'active' || offset <= this.#highWatermark) return;
    this.#highWatermark = offset;
    this.#machine?.commitUpTo(offset);
    if (offset >= this.#readableFrom) this.#reads.release(offset);
    this.#commits.release(offset);
  }
}

function runQuery<M, Response>(
  query: (machine: M) => Response,
  machine: M,
  settle: CompletionCallback<Response>,
): void {
  let response: Response;
  try {
    response = query(machine);
  } catch (error) {
    if (!(error instanceof CoordinatorError)) throw error;
    settle(error.code, null);
    return;
  }
  settle(ErrorCode.NONE, response);
}
