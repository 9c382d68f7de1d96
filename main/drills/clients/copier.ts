// One process of a read-process-write program, which writes one output record for each input record. It commits its
// offsets before writing (at most once), after writing (at least once), or in the same transaction (exactly once). A
// drill can crash or freeze it between the write and the commit, to show how the three modes differ.

import { getProduceErrorCode, TransactionalProducer } from '../../wire/net/transactional-producer.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { ClientTimelineEvent } from '../../contract/drill-views.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { trackTransactions } from '../../cluster/client/transactions.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { ErrorCode, errorName, isRetriable } from '../../wire/protocol/errors.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { offsetCommitApi } from '../../wire/protocol/messages/offset-commit.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { RecordCursor } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Random, Runtime } from '../../runtime/runtime.ts';
import { describeCopierFaultPoint, type CopierPlan } from './client-plans.ts';
import { javaClientOptions } from '../../cluster/client/java-client-options.ts';
import type { OffsetSpan } from '../../contract/reading-views.ts';
import type { PartitionTraces } from './partition-trace.ts';

/**
 * The events that can explain a copier's results. A `secondProcess` started beside one that was working, and a `zombie`
 * resumed beside one.
 */
export type CopierIncident = 'crash' | 'freeze' | 'fenced' | 'writeFailed' | 'secondProcess' | 'zombie';

export type CopierOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly random: Random;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly plan: CopierPlan;
  /** The group id and transactional id, shared by all processes of the program. */
  readonly identity: string;
  readonly from: string;
  readonly to: string;
  /** The process name, such as `ledger-1`, which also labels its row in the drill's timeline. */
  readonly name: string;
  readonly traces: PartitionTraces;
  addMark(mark: Omit<ClientTimelineEvent, 'count' | 'untilMs'>): void;
  copied(count: number): void;
  /** Reports that the process is about to read a partition. The turn lasts until `finishedTurn`, despite any errors. */
  beganTurn(partition: number): void;
  /** Reports that a batch of the partition is written and committed, or that there was nothing to copy. */
  finishedTurn(partition: number, nextOffset: number): void;
  /**
   * Reports the input records that were processed. The call represents an external side effect, such as charging a
   * card.
   */
  worked(partition: number, offsets: readonly number[]): void;
  observed(incident: 'crash' | 'freeze' | 'thaw' | 'fenced' | 'writeFailed'): void;
};

const retryMs = 50;
const idleMs = 20;
/** How long a failing request is still retried after `stop`, so that a run always ends. */
const stopRetryMs = 5000;
const partitionMaxBytes = 65_536;

/**
 * Thrown when this process can no longer write, usually because another process has taken over the transactional id.
 */
class Fenced extends Error {
  override readonly name = 'Fenced';
}
class Ended extends Error {
  override readonly name = 'Ended';
}

const fencingCodes: ReadonlySet<number> = new Set([
  ErrorCode.PRODUCER_FENCED,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_TXN_STATE,
  ErrorCode.INVALID_PRODUCER_ID_MAPPING,
]);

type CopyBatch = {
  readonly partition: number;
  readonly offsets: readonly number[];
  readonly start: number;
  readonly next: number;
};

const spanOf = ({ start, next }: CopyBatch): OffsetSpan => ({ from: start, to: next });

export class Copier {
  readonly #options: CopierOptions;
  readonly #client: ClusterClient;
  /** The next offset to read in each input partition. */
  readonly #positions = new Map<number, number>();
  #transactions: TransactionalProducer;
  #state: 'running' | 'stopping' | 'ended' = 'running';
  #retryUntilMs = Infinity;
  #metadataExpiryMs = 0;
  #isCrashRequested = false;
  #hasCrashed = false;
  #isFreezeRequested = false;
  #thaw: (() => void) | null = null;
  #isFrozen = false;
  #done: Promise<void> = Promise.resolve();
  /** The input partitions that were read to their end since `beginDrain` was called. */
  #drainedPartitions = new Set<number>();

  constructor(options: CopierOptions) {
    this.#options = options;
    const { runtime, random, bootstrap, name, plan } = options;
    this.#client = new ClusterClient({
      runtime: { ...runtime, random },
      bootstrap,
      clientId: name,
      ...javaClientOptions(plan.requestTimeoutMs),
    });
    this.#transactions = this.#createProducer(2);
  }

  get name(): string {
    return this.#options.name;
  }

  get isEnded(): boolean {
    return this.#state === 'ended';
  }

  get hasCrashed(): boolean {
    return this.#hasCrashed;
  }

  get isFrozen(): boolean {
    return this.#isFrozen;
  }

  start(): void {
    this.#done = this.#run();
  }

  /**
   * Simulates a crash between writing the next batch and committing it. The mode determines which of those two steps
   * comes first. Resolves when the process has ended. The result is false if the process ended before the crash, for
   * example because it was fenced.
   */
  async crash(): Promise<boolean> {
    this.#isCrashRequested = true;
    await this.#done;
    return this.#hasCrashed;
  }

  /**
   * Pauses the process at the same point as `crash`, until `thaw` is called. This simulates a long garbage collection
   * pause. Resolves with false if the process stops before it reaches that point.
   */
  async freeze(): Promise<boolean> {
    this.#isFreezeRequested = true;
    while (!this.#isFrozen && this.#state === 'running') await pause(this.#options.runtime.clock, idleMs);
    return this.#isFrozen;
  }

  /** Resumes a frozen process. `isFrozen` is false as soon as this method returns. */
  thaw(): void {
    this.#isFrozen = false;
    this.#thaw?.();
  }

  /** Stops after the current batch is written and committed, or abandons the batch if its requests keep failing. */
  async stop(): Promise<void> {
    if (this.#state === 'running') {
      this.#state = 'stopping';
      this.#retryUntilMs = this.#options.runtime.clock.monotonicMs() + stopRetryMs;
    }
    this.thaw();
    await this.#done;
  }

  /** Resets `isDrained`. It becomes true again once the process has reached the end of every input partition. */
  beginDrain(): void {
    this.#drainedPartitions = new Set();
  }

  get isDrained(): boolean {
    const count = this.#client.topic(this.#options.from)?.partitions.length ?? 0;
    return count > 0 && this.#drainedPartitions.size === count;
  }

  async #run(): Promise<void> {
    this.#addMark('joined', 'started');
    while (this.#state === 'running') {
      try {
        await this.#begin();
        while (this.#state === 'running')
          if (!(await this.#copyOneRound())) await pause(this.#options.runtime.clock, idleMs);
      } catch (error) {
        if (error instanceof Ended) break;
        if (error instanceof Fenced) {
          this.#addMark('failed', `fenced: ${error.message}`);
          this.#options.observed('fenced');
          break;
        }
        this.#addMark('error', errorMessage(error));
        await pause(this.#options.runtime.clock, retryMs);
      }
    }
    this.#state = 'ended';
    this.#client.close();
  }

  async #refreshMetadata(): Promise<void> {
    const { from, to, runtime, plan } = this.#options;
    await this.#client.refresh([from, to]);
    this.#metadataExpiryMs = runtime.clock.monotonicMs() + plan.metadataMaxAgeMs;
  }

  /** Initializes the producer id, if transactional, and fetches the committed offsets. */
  async #begin(): Promise<void> {
    await this.#refreshMetadata();
    if (this.#options.plan.mode === 'exactly-once') {
      this.#transactions = this.#createProducer(await this.#fetchTransactionVersion());
      await this.#transactions.init();
    }
    await this.#withRetries('OffsetFetch', () => this.#fetchPositions());
  }

  /**
   * Returns the transaction protocol version that the cluster has enabled. Kafka 3 has only version 1, and closes the
   * connection if it receives the requests of version 2 (KIP-890).
   */
  async #fetchTransactionVersion(): Promise<1 | 2> {
    const software = { clientSoftwareName: 'highwater', clientSoftwareVersion: 'unknown' };
    const { errorCode, finalizedFeatures } = await this.#client.sendToAny(apiVersionsApi, software);
    if (errorCode !== ErrorCode.NONE) throw new Error(`ApiVersions: ${errorName(errorCode)}`);
    const level = finalizedFeatures.find(({ name }) => name === 'transaction.version')?.maxVersionLevel ?? 0;
    return level >= 2 ? 2 : 1;
  }

  #createProducer(protocolVersion: 1 | 2): TransactionalProducer {
    const { plan, identity } = this.#options;
    return new TransactionalProducer(
      {
        sendToCoordinator: async ({ keyType, key }, api, request, version) => {
          const nodeId = await (keyType === 0 ? this.#client.coordinatorOf(key) : this.#transactionCoordinator());
          return this.#client.send(nodeId, api, request, { version });
        },
        sendToLeader: (topic, partition, request, version) =>
          this.#client.send(this.#client.leaderOf(topic, partition), produceApi, request, { version }),
        retry: (step, attempt) => this.#withRetries(step, attempt),
      },
      {
        transactionalId: identity,
        version: protocolVersion,
        transactionTimeoutMs: plan.transactionTimeoutMs,
        produceTimeoutMs: plan.requestTimeoutMs,
      },
    );
  }

  async #fetchPositions(): Promise<number> {
    const { from, identity } = this.#options;
    const known = this.#client.topic(from);
    const partitionIndexes = [...(known?.partitions.keys() ?? [])];
    const response = await this.#client.send(await this.#client.coordinatorOf(identity), offsetFetchApi, {
      groups: [{ groupId: identity, topics: [{ name: from, topicId: known?.topicId ?? '', partitionIndexes }] }],
      requireStable: true,
    });
    const group = response.groups[0];
    const partitions = group?.topics[0]?.partitions ?? [];
    const failed = partitions.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
    if (group !== undefined && group.errorCode !== ErrorCode.NONE) return group.errorCode;
    if (failed !== undefined) return failed.errorCode;
    for (const { partitionIndex, committedOffset } of partitions) {
      this.#positions.set(partitionIndex, Math.max(0, committedOffset));
      const trace = this.#options.traces.of(partitionIndex);
      trace.commit(committedOffset < 0 ? null : committedOffset);
      trace.moveTo(Math.max(0, committedOffset));
    }
    return ErrorCode.NONE;
  }

  /** Copies one batch from each partition. Returns false if there was nothing to read. */
  async #copyOneRound(): Promise<boolean> {
    // An isolated leader returns no error, so only the age of the metadata leads the copier to its successor.
    if (this.#options.runtime.clock.monotonicMs() >= this.#metadataExpiryMs) {
      // Java picks any idle broker, so it does not keep requesting the isolated one's outdated metadata.
      this.#client.passOverPreferred();
      await this.#refreshMetadata();
    }
    let any = false;
    for (const [partition, position] of [...this.#positions]) {
      if (this.#state !== 'running') return any;
      this.#options.beganTurn(partition);
      const copyBatch = await this.#read(partition);
      if (copyBatch === null) {
        this.#drainedPartitions.add(partition);
        this.#options.finishedTurn(partition, position);
        continue;
      }
      any = true;
      this.#options.traces.of(partition).fetched = copyBatch.next;
      if (copyBatch.offsets.length > 0) await this.#copy(copyBatch);
      else this.#reportProcessed(copyBatch);
      this.#positions.set(partition, copyBatch.next);
      this.#options.copied(copyBatch.offsets.length);
      this.#options.finishedTurn(partition, copyBatch.next);
    }
    return any;
  }

  /**
   * Reads the next committed records, or returns null at the end of the partition. If the fetch contains only
   * transaction markers and aborted records, the result has no offsets, and its `next` skips past them.
   */
  async #read(partition: number): Promise<CopyBatch | null> {
    const { from, plan } = this.#options;
    const fetchOffset = this.#positions.get(partition) ?? 0;
    const topicId = this.#client.topic(from)?.topicId ?? '';
    const response = await this.#client.send(this.#client.leaderOf(from, partition), fetchApi, {
      maxWaitMs: 0,
      minBytes: 0,
      maxBytes: partitionMaxBytes,
      isolationLevel: 1,
      topics: [{ topic: from, topicId, partitions: [{ partition, fetchOffset, partitionMaxBytes }] }],
    });
    const part = response.responses[0]?.partitions[0];
    const code = part?.errorCode ?? response.errorCode;
    if (code !== ErrorCode.NONE) throw new Error(`${errorName(code)} from ${from}-${partition}`);
    const offsets: number[] = [];
    const transactions = trackTransactions(part);
    let fetchedEndOffset = fetchOffset;
    for (const batch of iterateBatches(part?.records ?? Buffer.alloc(0))) {
      fetchedEndOffset = batch.nextOffset;
      if (transactions.stateOf(batch, batch.baseOffset) === 'aborted' || batch.isControl) continue;
      const cursor = new RecordCursor(batch);
      while (cursor.next() && offsets.length < plan.batch)
        if (cursor.offset >= fetchOffset) offsets.push(cursor.offset);
    }
    const last = offsets.at(-1);
    const next = last === undefined ? fetchedEndOffset : last + 1;
    return next > fetchOffset ? { partition, offsets, start: fetchOffset, next } : null;
  }

  async #copy(copyBatch: CopyBatch): Promise<void> {
    switch (this.#options.plan.mode) {
      case 'at-most-once':
        await this.#commit(copyBatch);
        await this.#applyFaultBeforeCommit(copyBatch);
        this.#reportProcessed(copyBatch);
        // Do not retry the produce request in at-most-once mode, because a second attempt could write a duplicate.
        await this.#produceOnce(copyBatch).catch((error: unknown) => this.#addMark('error', String(error)));
        return;
      case 'at-least-once':
        this.#reportProcessed(copyBatch);
        await this.#withRetries('Produce', () => this.#produceOnce(copyBatch));
        await this.#applyFaultBeforeCommit(copyBatch);
        await this.#commit(copyBatch);
        return;
      case 'exactly-once':
        this.#reportProcessed(copyBatch);
        await this.#writeInTransaction(copyBatch);
        await this.#applyFaultBeforeCommit(copyBatch);
        await this.#transactions.end(true);
        this.#options.traces.of(copyBatch.partition).commit(copyBatch.next);
        return;
    }
  }

  /** Reports the batch as processed, simulating an external side effect that a transaction abort cannot undo. */
  #reportProcessed(copyBatch: CopyBatch): void {
    const { partition, offsets } = copyBatch;
    this.#options.traces.of(partition).process(spanOf(copyBatch));
    this.#options.worked(partition, offsets);
  }

  /**
   * Crashes or freezes the copier if that was requested. Called between writing a batch and committing it. In
   * at-most-once mode, the commit comes before the write.
   */
  async #applyFaultBeforeCommit({ partition, next }: CopyBatch): Promise<void> {
    const point = describeCopierFaultPoint(this.#options.plan.mode);
    if (this.#isCrashRequested) {
      this.#hasCrashed = true;
      this.#options.traces.of(partition).markFault('crash', next);
      this.#addMark('crashed', `crashed ${point}`);
      this.#options.observed('crash');
      throw new Ended();
    }
    if (!this.#isFreezeRequested) return;
    this.#isFreezeRequested = false;
    this.#addMark('frozen', `frozen ${point}`);
    this.#isFrozen = true;
    this.#options.traces.of(partition).markFault('freeze', next);
    this.#options.observed('freeze');
    await new Promise<void>((resolve) => (this.#thaw = resolve));
    this.#thaw = null;
    this.#options.observed('thaw');
    this.#addMark('frozen', 'resumed where it had stopped');
  }

  #copiesOf({ partition, offsets }: CopyBatch) {
    const { from, to, runtime } = this.#options;
    const index = partition % Math.max(1, this.#client.topic(to)?.partitions.length ?? 1);
    const values = offsets.map((offset) => outputValue(from, partition, offset));
    return { index, values, timestamp: runtime.clock.wallMs() };
  }

  async #produceOnce(copyBatch: CopyBatch): Promise<number | null> {
    const { to, plan } = this.#options;
    const { index, values, timestamp } = this.#copiesOf(copyBatch);
    const rows = values.map((value) => ({ key: null, value, timestamp }));
    const partitionData = [{ index, records: buildBatch({}, rows) }];
    const topicData = [{ name: to, topicId: this.#client.topic(to)?.topicId ?? '', partitionData }];
    const request = { transactionalId: null, acks: -1, timeoutMs: plan.requestTimeoutMs, topicData };
    const trace = this.#options.traces.of(copyBatch.partition);
    let code: number | null = null;
    try {
      code = getProduceErrorCode(await this.#client.send(this.#client.leaderOf(to, index), produceApi, request));
      return code;
    } finally {
      if (code === ErrorCode.NONE) trace.copy(spanOf(copyBatch));
      else {
        trace.hasUnknownCopies = true;
        this.#options.observed('writeFailed');
      }
    }
  }

  /** Commits without group membership, like a consumer that assigns its partitions manually. */
  async #commit(copyBatch: CopyBatch): Promise<void> {
    const { from, identity } = this.#options;
    await this.#withRetries('OffsetCommit', async () => {
      const partitions = [
        { partitionIndex: copyBatch.partition, committedOffset: copyBatch.next, committedMetadata: '' },
      ];
      const response = await this.#client.send(await this.#client.coordinatorOf(identity), offsetCommitApi, {
        groupId: identity,
        generationIdOrMemberEpoch: -1,
        memberId: '',
        topics: [{ name: from, topicId: this.#client.topic(from)?.topicId ?? '', partitions }],
      });
      return response.topics[0]?.partitions[0]?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR;
    });
    this.#options.traces.of(copyBatch.partition).commit(copyBatch.next);
  }

  async #writeInTransaction(copyBatch: CopyBatch): Promise<void> {
    const { from, to, identity } = this.#options;
    const { index, values, timestamp } = this.#copiesOf(copyBatch);
    await this.#transactions.addPartitions(to, [index]);
    await this.#transactions.produce(to, index, values, timestamp);
    this.#options.traces.of(copyBatch.partition).copyInTransaction(spanOf(copyBatch));
    const offsets = [{ partitionIndex: copyBatch.partition, committedOffset: copyBatch.next }];
    await this.#transactions.commitOffsets(identity, from, offsets);
  }

  async #transactionCoordinator(): Promise<number> {
    const coordinatorKeys = [this.#options.identity];
    const response = await this.#client.sendToAny(findCoordinatorApi, { keyType: 1, coordinatorKeys });
    const found = response.coordinators[0] ?? response;
    if (found.errorCode !== ErrorCode.NONE) throw new Error(errorName(found.errorCode));
    return found.nodeId;
  }

  /**
   * Repeats `attempt` until it succeeds. In at-most-once mode, only retriable error codes are retried.
   *
   * Throws `Fenced` on a fencing error code. After a call to `stop`, it retries for `stopRetryMs` more and then throws
   * `Ended`.
   */
  async #withRetries(operation: string, attempt: () => Promise<number | null>): Promise<void> {
    while (this.#options.runtime.clock.monotonicMs() < this.#retryUntilMs) {
      let failure: string;
      try {
        const code = (await attempt()) ?? ErrorCode.UNKNOWN_SERVER_ERROR;
        if (code === ErrorCode.NONE) return;
        if (fencingCodes.has(code)) throw new Fenced(`${operation} was rejected with ${errorName(code)}`);
        if (!isRetriable(code)) throw new Error(`${operation}: ${errorName(code)}`);
        failure = errorName(code);
      } catch (error) {
        if (error instanceof Fenced || this.#options.plan.mode === 'at-most-once') throw error;
        failure = errorMessage(error);
      }
      this.#addMark('error', `${operation}: ${failure}`);
      await pause(this.#options.runtime.clock, retryMs);
      const { from, to, identity } = this.#options;
      this.#client.forgetCoordinator(identity);
      await this.#client.refreshAfterFailure([from, to]).catch(() => undefined);
    }
    throw new Ended();
  }

  #addMark(kind: ClientTimelineEvent['kind'], text: string): void {
    const { runtime, name, addMark } = this.#options;
    addMark({ atMs: runtime.clock.monotonicMs(), client: name, kind, text });
  }
}

/**
 * Returns the value of an output record, such as `copy of orders 0 42`. It names the input record's topic, partition
 * and offset, so that lost and duplicated records can be counted.
 */
function outputValue(topic: string, partition: number, offset: number): Buffer {
  return Buffer.from(`copy of ${topic} ${partition} ${offset}`);
}

export function parseSourcePartitionAndOffset(value: string): string | null {
  return /^copy of \S+ (\d+ \d+)$/.exec(value)?.[1] ?? null;
}
