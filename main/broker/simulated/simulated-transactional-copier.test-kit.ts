// A simulated read-process-write application for tests. It writes consecutive numbers, which represent the offsets of
// an input topic, to every partition of an output topic. Each transaction contains a few numbers and the input offset
// commit. About a quarter of the transactions are aborted on purpose. After a fatal error, the application restarts
// from the committed offset.

import { TransactionalProducer, type CoordinatorKey } from '../../wire/net/transactional-producer.ts';
import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../wire/protocol/messages/find-coordinator.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { offsetFetchApi } from '../../wire/protocol/messages/offset-fetch.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import type { Api, Encodable } from '../../wire/protocol/schema.ts';
import { readEndTransactionMarker } from '../../wire/records/control-records.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock, Random } from '../../runtime/runtime.ts';
import { nullOnNetworkError } from './simulated-acks-all-producer.test-kit.ts';

export type SimulatedTransactionalCopierOptions = {
  readonly transactionalId: string;
  /**
   * The transaction protocol version. In version 1, the client sends AddPartitionsToTxn. In version 2 (KIP-890),
   * brokers add the partitions, and every transaction bumps the producer epoch.
   */
  readonly version: 1 | 2;
  readonly input: string;
  readonly inputCount: number;
  readonly output: string;
  readonly outputPartitions: number;
};

const attemptTimeoutMs = 3000;
const pauseMs = 20;
const attemptsMax = 400;
const group = 'copiers';

const retriable: ReadonlySet<number> = new Set([
  ErrorCode.CONCURRENT_TRANSACTIONS,
  ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
  ErrorCode.COORDINATOR_NOT_AVAILABLE,
  ErrorCode.NOT_COORDINATOR,
  ErrorCode.NOT_LEADER_OR_FOLLOWER,
  ErrorCode.NOT_ENOUGH_REPLICAS,
  ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  ErrorCode.REQUEST_TIMED_OUT,
  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  ErrorCode.UNSTABLE_OFFSET_COMMIT,
  ErrorCode.NETWORK_EXCEPTION,
]);

/** Thrown when a request fails permanently. `run` catches it and resumes from the committed input offset. */
class FatalRequestError extends Error {}

export class SimulatedTransactionalCopier {
  /** Called just before each request is sent, so that a test can inject a fault into the broker. */
  onRequest: (brokerId: number, api: string) => void = () => {};
  commits = 0;
  aborts = 0;
  readonly restarts: string[] = [];
  readonly #client: NodeConnections;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #ids: readonly number[];
  readonly #options: SimulatedTransactionalCopierOptions;
  readonly #producer: TransactionalProducer;
  #requestCount = 0;

  constructor(
    client: NodeConnections,
    clock: Clock,
    random: Random,
    ids: readonly number[],
    options: SimulatedTransactionalCopierOptions,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#random = random;
    this.#ids = ids;
    this.#options = options;
    this.#producer = new TransactionalProducer(
      {
        sendToCoordinator: (to, api, request, version) => this.#sendToCoordinator(to, api, request, version),
        sendToLeader: async (topic, partition, request, version) =>
          this.#send(await this.#leader(topic, partition), produceApi, request, version),
        retry: (step, attempt) => this.#retry(step, attempt),
      },
      { ...options, transactionTimeoutMs: 60_000, produceTimeoutMs: 2000 },
    );
  }

  /** Runs until all input has been copied. */
  async run(): Promise<void> {
    for (let isDone = false; !isDone;) {
      try {
        await this.#producer.init();
        for (let from = await this.#committedOffset(); from < this.#options.inputCount;) from = await this.#copy(from);
        isDone = true;
      } catch (error) {
        if (!(error instanceof FatalRequestError)) throw error;
        this.restarts.push(error.message);
      }
    }
  }

  /** Returns the values that a read_committed consumer would see. */
  async readCommitted(partition: number): Promise<number[]> {
    const values: number[] = [];
    const aborting = new Set<number>();
    for (let offset = 0; ;) {
      const found = await this.#fetch(partition, offset);
      if (offset >= found.lastStableOffset) return values;
      const aborted = [...(found.abortedTransactions ?? [])].sort((a, b) => a.firstOffset - b.firstOffset);
      for (const batch of iterateBatches(found.records ?? Buffer.alloc(0))) {
        while ((aborted[0]?.firstOffset ?? Infinity) <= batch.lastOffset)
          aborting.add(aborted.shift()?.producerId ?? -1);
        if (batch.isControl) {
          if (readEndTransactionMarker(batch)?.type === 'ABORT') aborting.delete(batch.producerId);
        } else if (!batch.isTransactional || !aborting.has(batch.producerId)) {
          for (const { value } of readBatchRecords(batch)) values.push(Number(value?.toString()));
        }
        offset = batch.nextOffset;
      }
    }
  }

  async #fetch(partition: number, fetchOffset: number) {
    for (;;) {
      const topic = this.#options.output;
      const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1024 * 1024 }];
      const request = { maxWaitMs: 0, minBytes: 0, isolationLevel: 1, topics: [{ topic, partitions }] };
      const response = await this.#send(await this.#leader(topic, partition), fetchApi, request, 12);
      const found = response?.responses[0]?.partitions[0];
      if (found?.errorCode === ErrorCode.NONE) return found;
      await pause(this.#clock, pauseMs);
    }
  }

  async #committedOffset(): Promise<number> {
    let offset = -1;
    await this.#retry('OffsetFetch', async () => {
      const topics = [{ name: this.#options.input, partitionIndexes: [0] }];
      const request = { groups: [{ groupId: group, topics }], requireStable: true };
      const found = (await this.#sendToCoordinator({ keyType: 0, key: group }, offsetFetchApi, request, 9))?.groups[0];
      const row = found?.topics[0]?.partitions[0];
      offset = row?.committedOffset ?? -1;
      return found === undefined ? null : found.errorCode || (row?.errorCode ?? null);
    });
    return Math.max(0, offset);
  }

  async #copy(from: number): Promise<number> {
    const { input, inputCount, output, outputPartitions } = this.#options;
    const to = Math.min(inputCount, from + 1 + this.#random.below(4));
    const isCommit = this.#random.below(4) > 0;
    const partitions = Array.from({ length: outputPartitions }, (_, index) => index);
    const values = Array.from({ length: to - from }, (_, index) => Buffer.from(String(from + index)));
    await this.#producer.addPartitions(output, partitions);
    for (const partition of partitions) await this.#producer.produce(output, partition, values, this.#clock.wallMs());
    await this.#producer.commitOffsets(group, input, [{ partitionIndex: 0, committedOffset: to }]);
    await this.#producer.end(isCommit);
    if (isCommit) this.commits++;
    else this.aborts++;
    return isCommit ? to : from;
  }

  /**
   * Retries `attempt` until it returns NONE. `attempt` returns an error code, or null if there was no response. Throws
   * FatalRequestError after a non-retriable error or too many attempts.
   */
  async #retry(operation: string, attempt: () => Promise<number | null>): Promise<void> {
    for (let count = 0; count < attemptsMax; count++) {
      const code = await attempt();
      if (code === ErrorCode.NONE) return;
      if (code !== null && !retriable.has(code)) throw new FatalRequestError(`${operation}: ${errorName(code)}`);
      await pause(this.#clock, pauseMs);
    }
    throw new FatalRequestError(`${operation}: still failing after ${attemptsMax} attempts`);
  }

  async #sendToCoordinator<Q, P>(
    { keyType, key }: CoordinatorKey,
    api: Api<Q, P>,
    request: Encodable<Q>,
    version: number,
  ): Promise<P | null> {
    const found = await this.#send(this.#nextBroker(), findCoordinatorApi, { keyType, coordinatorKeys: [key] }, 4);
    const [coordinator] = found?.coordinators ?? [];
    if (coordinator?.errorCode !== ErrorCode.NONE) return null;
    return this.#send(coordinator.nodeId, api, request, version);
  }

  async #leader(topic: string, partition: number): Promise<number> {
    const request = { topics: [{ name: topic }], allowAutoTopicCreation: false };
    const response = await this.#send(this.#nextBroker(), metadataApi, request, 12);
    return response?.topics[0]?.partitions.find((each) => each.partitionIndex === partition)?.leaderId ?? -1;
  }

  async #send<Q, P>(id: number, api: Api<Q, P>, request: Encodable<Q>, version: number): Promise<P | null> {
    if (id < 0) return null;
    this.onRequest(id, api.name);
    return this.#client.send(id, api, request, { timeoutMs: attemptTimeoutMs, version }).catch(nullOnNetworkError);
  }

  #nextBroker(): number {
    return this.#ids[this.#requestCount++ % this.#ids.length] ?? 1;
  }
}
