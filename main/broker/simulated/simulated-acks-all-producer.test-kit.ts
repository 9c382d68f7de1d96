// A simulated acks=all producer for tests. It writes consecutive numbers to every partition, retries failed writes, and
// remembers which numbers were acknowledged.

import type { NodeConnections } from '../../wire/net/node-connections.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { metadataApi, type MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../wire/records/record.ts';
import { pause } from '../../runtime/pause.ts';
import { NetworkError, type Clock } from '../../runtime/runtime.ts';

type Topic = MetadataResponse['topics'][number];

const attemptTimeoutMs = 2000;
const pauseMs = 30;

export class SimulatedAcksAllProducer {
  readonly acknowledged: number[][];
  readonly #topic: string;
  readonly #client: NodeConnections;
  readonly #clock: Clock;
  readonly #brokerIds: readonly number[];
  #isStopped = false;
  #loops: Promise<void>[] = [];
  /**
   * The number of Metadata requests so far. It selects the next broker round-robin, so that the producer does not keep
   * querying a dead broker.
   */
  #requestCount = 0;

  constructor(client: NodeConnections, clock: Clock, brokerIds: readonly number[], topic: string, partitions: number) {
    this.#client = client;
    this.#clock = clock;
    this.#brokerIds = brokerIds;
    this.#topic = topic;
    this.acknowledged = Array.from({ length: partitions }, () => []);
  }

  get count(): number {
    return this.acknowledged.reduce((sum, list) => sum + list.length, 0);
  }

  start(): void {
    this.#loops = this.acknowledged.map((list, partition) => this.#write(partition, list));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#loops);
  }

  /** Fetches all of the partition's values from its leader, in order. */
  async readAll(partition: number): Promise<number[]> {
    const values: number[] = [];
    for (let fetchOffset = 0; ;) {
      const { records, highWatermark } = await this.#fetch(partition, fetchOffset);
      for (const batch of iterateBatches(records)) {
        for (const { value } of readBatchRecords(batch)) values.push(Number(value?.toString()));
        fetchOffset = Number(batch.lastOffset) + 1;
      }
      if (fetchOffset >= highWatermark) return values;
    }
  }

  async #write(partition: number, list: number[]): Promise<void> {
    let leader: number | null = null;
    for (let value = 0; !this.#isStopped;) {
      const topic: Topic | null = leader === null ? await this.#describe() : null;
      leader ??= topic?.partitions.find((each) => each.partitionIndex === partition)?.leaderId ?? null;
      const isAcknowledged: boolean = leader !== null && leader >= 0 && (await this.#produce(leader, partition, value));
      if (isAcknowledged) list.push(value++);
      else leader = null;
      await pause(this.#clock, pauseMs);
    }
  }

  async #produce(leader: number, index: number, value: number): Promise<boolean> {
    const timestamp = this.#clock.wallMs();
    const records = buildBatch({}, [{ key: null, value: Buffer.from(String(value)), timestamp }]);
    const topicData = [{ name: this.#topic, partitionData: [{ index, records }] }];
    const request = { acks: -1, timeoutMs: attemptTimeoutMs, topicData };
    // Version 12 is the last to identify topics by name, so no topic id is needed.
    const options = { timeoutMs: attemptTimeoutMs, version: 12 };
    const response = await this.#client.send(leader, produceApi, request, options).catch(nullOnNetworkError);
    return response?.responses[0]?.partitionResponses[0]?.errorCode === ErrorCode.NONE;
  }

  async #describe(): Promise<Topic | null> {
    const id = this.#brokerIds[this.#requestCount++ % this.#brokerIds.length] ?? 1;
    const request = { topics: [{ name: this.#topic }], allowAutoTopicCreation: false };
    const response = await this.#client
      .send(id, metadataApi, request, { timeoutMs: attemptTimeoutMs })
      .catch(nullOnNetworkError);
    return response?.topics[0] ?? null;
  }

  async #fetch(partition: number, fetchOffset: number): Promise<{ records: Buffer; highWatermark: number }> {
    for (;;) {
      const topic = await this.#describe();
      const leader = topic?.partitions.find((each) => each.partitionIndex === partition)?.leaderId ?? -1;
      const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1024 * 1024 }];
      const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic: this.#topic, partitions }] };
      const options = { timeoutMs: attemptTimeoutMs, version: 12 };
      const response =
        leader < 0 ? null : await this.#client.send(leader, fetchApi, request, options).catch(nullOnNetworkError);
      const found = response?.responses[0]?.partitions[0];
      if (found?.errorCode === ErrorCode.NONE) {
        return { records: found.records ?? Buffer.alloc(0), highWatermark: found.highWatermark };
      }
      await pause(this.#clock, pauseMs);
    }
  }
}

export function nullOnNetworkError(error: unknown): null {
  if (error instanceof NetworkError) return null;
  throw error;
}
