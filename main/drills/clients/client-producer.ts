// A producer that behaves like Kafka's Java producer, for drills, labs and measurements. It supports batching with
// linger.ms, sticky and murmur2 partitioning, all acks levels, retries and idempotence, but not transactions. kafkajs
// is not used because it has no linger.ms and does not batch across sends.

import { ClusterClient, type ClusterClientOptions } from '../../cluster/client/cluster-client.ts';
import { javaClientOptions } from '../../cluster/client/java-client-options.ts';
import { pollUntil } from '../../cluster/client/poll-until.ts';
import { partitionOfKey } from '../../core/partitions/partitioning.ts';
import { BatchBuilder, type NewRecord, type NewRecordHeader } from '../../wire/records/batch-builder.ts';
import { waitAtMost } from '../../runtime/pause.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ProducerSettings } from './producer-presets.ts';
import type { SendCallback } from './producer/producer-batch.ts';
import { RecordAccumulator } from './producer/record-accumulator.ts';
import { Sender, type ProducerEvent, type SenderOptions } from './producer/sender.ts';
import { StickyPartitioner } from './producer/sticky-partitioner.ts';

export type { SendOutcome } from './producer/producer-batch.ts';
export type { ProducerEvent, ProducerTimeoutName } from './producer/sender.ts';

export type ProducerRecord = {
  readonly topic: string;
  /** If omitted, the partition is chosen by key, or by the sticky partitioner when there is no key. */
  readonly partition?: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers?: readonly NewRecordHeader[];
  /** Defaults to the current wall-clock time. */
  readonly timestamp?: number;
};

export type ProducerCounters = Readonly<Sender['counters']> & { readonly sent: number };

export type BatchingProducerOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly settings: ProducerSettings;
  readonly metadataMaxAgeMs?: number | undefined;
  readonly onEvent?: (event: ProducerEvent) => void;
  readonly onTimeout?: SenderOptions['onTimeout'];
  readonly onHeldForFormerLeader?: SenderOptions['onHeldForFormerLeader'];
  readonly onWait?: SenderOptions['onWait'];
  readonly batchObserver?: SenderOptions['batchObserver'];
} & (
  | Pick<ClusterClientOptions, 'bootstrap' | 'clientId' | 'onThrottle'>
  /** A client for this producer alone, such as one with a login. The producer closes it. */
  | { readonly client: ClusterClient }
);

/** Kafka's default for max.block.ms. */
export const maxBlockMs = 60_000;

export class BatchingProducer {
  readonly #options: BatchingProducerOptions;
  readonly #client: ClusterClient;
  readonly #partitioner: StickyPartitioner;
  readonly #accumulator: RecordAccumulator;
  readonly #sender: Sender;
  #sentCount = 0;
  /** When `send` first found the buffer full, or null if it took the last record. */
  #blockedSinceMs: number | null = null;

  constructor(options: BatchingProducerOptions) {
    this.#options = options;
    const {
      runtime,
      settings,
      onEvent = () => undefined,
      onTimeout = () => undefined,
      onWait,
      metadataMaxAgeMs,
    } = options;
    const likeJava = javaClientOptions(settings.requestTimeoutMs, settings.maxInFlightRequestsPerConnection);
    this.#client =
      'client' in options
        ? options.client
        : new ClusterClient({
            runtime,
            bootstrap: options.bootstrap,
            clientId: options.clientId,
            onThrottle: options.onThrottle,
            ...likeJava,
          });
    this.#partitioner = new StickyPartitioner(runtime.random, settings.batchSize);
    this.#accumulator = new RecordAccumulator(settings);
    const accumulator = this.#accumulator;
    this.#sender = new Sender({
      runtime,
      client: this.#client,
      settings,
      accumulator,
      onEvent,
      onTimeout,
      onHeldForFormerLeader: options.onHeldForFormerLeader,
      batchObserver: options.batchObserver,
      onWait,
      metadataMaxAgeMs,
    });
  }

  get counters(): ProducerCounters {
    return { ...this.#sender.counters, sent: this.#sentCount };
  }

  /** Why an idempotent producer has no id yet. It sends nothing until it has one. */
  get producerIdError(): string | null {
    return this.#sender.producerIdError;
  }

  /** Fetches the metadata of the topics. Throws if no broker responds or a topic does not exist. */
  async start(topics: readonly string[]): Promise<void> {
    // Poll, because the metadata of a new topic takes a moment to reach every broker.
    await pollUntil(this.#options.runtime.clock, async () => {
      await this.#client.refresh(topics);
      return topics.every((topic) => this.#client.topic(topic) !== null);
    });
    for (const topic of topics) {
      if (this.#client.topic(topic) === null) throw new Error(`topic ${topic} does not exist`);
      this.#accumulator.addTopic(topic);
    }
    this.#sender.start();
  }

  /** Returns the partition count of a topic that was passed to `start`. */
  partitionCount(topic: string): number {
    return this.#client.topic(topic)?.partitions.length ?? 0;
  }

  /**
   * Queues a record, and later calls `settled` exactly once with its offset or error. Returns false without queuing the
   * record if the producer is closed or buffer.memory is full. In the latter case, await `waitForBufferSpace()` and try
   * again. A record fails once the caller has been blocked in this way for max.block.ms.
   */
  send(record: ProducerRecord, settled: SendCallback | null = null): boolean {
    if (this.#sender.isClosed) return false;
    if (!this.#accumulator.hasRoom) return this.#failIfBlockedTooLong(record, settled);
    this.#blockedSinceMs = null;
    const { clock } = this.#options.runtime;
    const { topic, key, value, headers, timestamp = clock.wallMs() } = record;
    const entry: NewRecord = { key, value, timestamp, ...(headers === undefined ? {} : { headers }) };
    const recordBytes = BatchBuilder.sizeOfRecordMax(entry);
    const partition = record.partition ?? this.#partitionFor(record, recordBytes);
    const topicPartition = { topic, partition };
    const bytesBefore = this.#accumulator.estimatedBytes;
    const dueMs = this.#accumulator.append(topicPartition, entry, recordBytes, settled, clock.monotonicMs());
    if (key === null && record.partition === undefined)
      this.#partitioner.onAppended(topic, this.#accumulator.estimatedBytes - bytesBefore);
    this.#sentCount += 1;
    if (dueMs !== null) this.#sender.wakeAt(dueMs);
    return true;
  }

  #failIfBlockedTooLong(record: ProducerRecord, settled: SendCallback | null): boolean {
    const nowMs = this.#options.runtime.clock.monotonicMs();
    this.#blockedSinceMs ??= nowMs;
    if (nowMs - this.#blockedSinceMs < maxBlockMs) return false;
    this.#blockedSinceMs = null;
    this.#sentCount += 1;
    this.#sender.counters.failed += 1;
    settled?.({
      type: 'failed',
      topic: record.topic,
      partition: record.partition ?? this.#partitionFor(record, 0),
      error: 'REQUEST_TIMED_OUT',
      message: `the buffer had no room within max.block.ms (${maxBlockMs} ms)`,
      reason: 'blocked',
      mayBeWritten: false,
      attempts: 0,
    });
    return true;
  }

  #partitionFor(record: ProducerRecord, recordBytes: number): number {
    const partitions = this.#client.topic(record.topic)?.partitions ?? [];
    if (record.key !== null) return partitionOfKey(record.key, Math.max(1, partitions.length));
    const all = partitions.map((_, index) => index);
    const withLeader = all.filter((index) => (partitions[index]?.leader ?? -1) >= 0);
    return this.#partitioner.choose(record.topic, withLeader.length > 0 ? withLeader : all, (partition) => {
      const fits = this.#accumulator.offer(record.topic, partition, recordBytes);
      if (!fits) this.#sender.wakeAt(this.#options.runtime.clock.monotonicMs());
      return fits;
    });
  }

  /** Resolves when `send` may be tried again. */
  waitForBufferSpace(): Promise<void> {
    return this.#accumulator.waitForBufferSpace();
  }

  /** Sends all queued records without lingering, and resolves when each is acknowledged or has failed. */
  async flush(): Promise<void> {
    const flushed = this.#accumulator.flush();
    this.#sender.wakeAt(this.#options.runtime.clock.monotonicMs());
    await flushed;
  }

  /** Flushes for at most `timeoutMs`, then closes the connections. Records that are still pending fail. */
  async close(timeoutMs = 30_000): Promise<void> {
    if (this.#sender.isClosed) return;
    await waitAtMost(this.#options.runtime.clock, timeoutMs, this.flush());
    this.abort();
  }

  /** Closes the connections at once. All pending records fail before this returns. */
  abort(): void {
    this.#client.close();
    this.#sender.close();
  }
}
