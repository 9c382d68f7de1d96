// Reads and writes the `_schemas` topic over the Kafka protocol, as its only writer.
//
// If a produce request gets no response, its batch is retried with the same producer id and sequence until the outcome
// is known. Idempotence prevents a duplicate. The next batch waits, because otherwise a delayed write could give the
// same id or version to two schemas.

import type { ClusterClient } from '../../../client/cluster-client.ts';
import { ClusterError } from '../../../cluster-error.ts';
import { pause } from '../../../../runtime/pause.ts';
import { NetworkError, type Clock } from '../../../../runtime/runtime.ts';
import { ErrorCode, errorName, isRetriable } from '../../../../wire/protocol/errors.ts';
import { fetchApi } from '../../../../wire/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../../../wire/protocol/messages/init-producer-id.ts';
import { listOffsetsApi } from '../../../../wire/protocol/messages/list-offsets.ts';
import { produceApi } from '../../../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../../wire/records/batch-builder.ts';
import { iterateBatches } from '../../../../wire/records/record-batch.ts';
import { readBatchRecords } from '../../../../wire/records/record.ts';
import { RegistryError } from '../../registry-error.ts';
import type { SerializedRegistryRecord } from '../state/records.ts';
import { ensureSchemasTopic } from './schemas-topic.ts';
import { schemasTopic } from '../../../../core/partitions/internal-topics.ts';

export type TimestampedRegistryRecord = SerializedRegistryRecord & { readonly timestamp: number };

/** The state machine that the records are applied to. */
export type SchemaLogStateMachine = {
  /** Receives records in log order. */
  apply(records: readonly TimestampedRegistryRecord[]): void;
  /** Discards all state. Called before the log is replayed from the start. */
  reset(): void;
};

const acksAll = -1;
const earliestTimestamp = -2;
const latestTimestamp = -1;
const requestTimeoutMs = 5000;
const retryMs = 50;
const fetchBytesMax = 4 * 1024 * 1024;

/**
 * Errors indicating that the broker no longer recognizes this producer's id or sequence. The batch is retried with a
 * new producer id.
 */
const producerLostCodes: readonly number[] = [
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_PRODUCER_ID_MAPPING,
];
const topicLostCodes: readonly number[] = [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID];
const tooLargeCodes: readonly number[] = [ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE];

type Producer = { readonly producerId: number; readonly producerEpoch: number; sequence: number };

export class SchemaLog {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #stateMachine: SchemaLogStateMachine;
  /** All records before this offset have been applied. */
  #endOffset = 0;
  #producer: Producer | null = null;
  #isClosed = false;

  constructor(client: ClusterClient, clock: Clock, replay: SchemaLogStateMachine) {
    this.#client = client;
    this.#clock = clock;
    this.#stateMachine = replay;
  }

  /**
   * Creates the topic if it is missing and replays its records. Throws ClusterError, or RegistryError if the log was
   * closed.
   */
  async open(): Promise<void> {
    await ensureSchemasTopic(this.#client, this.#clock);
    await this.#reload();
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * Appends the records atomically. Resolves once all in-sync replicas have the records and they are applied to the
   * registry's state. Calls must not overlap. Throws RegistryError on a non-retriable error or when the log is closed.
   */
  async append(texts: readonly SerializedRegistryRecord[]): Promise<void> {
    const timestamp = Math.floor(this.#clock.wallMs());
    const records = texts.map(({ key, value }) => ({
      key: Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
      timestamp,
    }));
    const baseOffset = await this.#produce(records);
    if (baseOffset === this.#endOffset) {
      this.#stateMachine.apply(texts.map((text) => ({ ...text, timestamp })));
      this.#endOffset += records.length;
    } else {
      // The broker returned an unexpected base offset, so rebuild the state from the log. For example, another writer
      // appended records, or the log lost its tail when all brokers failed at once.
      await this.#reload();
    }
  }

  async #produce(records: Parameters<typeof buildBatch>[1] & readonly unknown[]): Promise<number> {
    for (;;) {
      if (this.#isClosed) throw new RegistryError('storeFailed', 'the schema registry is shutting down');
      const { errorCode, baseOffset, message } = await this.#attempt(records);
      if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
        if (this.#producer !== null) this.#producer.sequence += records.length;
        return baseOffset;
      }
      if (tooLargeCodes.includes(errorCode)) {
        throw new RegistryError('tooLarge', `the schema exceeds the size limit of topic ${schemasTopic}: ${message}`);
      }
      if (producerLostCodes.includes(errorCode)) this.#producer = null;
      else if (topicLostCodes.includes(errorCode))
        await ensureSchemasTopic(this.#client, this.#clock).catch(() => undefined);
      else if (!isRetriable(errorCode)) throw new RegistryError('storeFailed', `topic ${schemasTopic}: ${message}`);
      await pause(this.#clock, retryMs);
      await this.#client.refreshAfterFailure([schemasTopic]).catch(() => undefined);
    }
  }

  /** Sends the batch once. Any failure to get a response is reported as a retriable error. */
  async #attempt(records: Parameters<typeof buildBatch>[1]) {
    const noResponse = { errorCode: ErrorCode.NETWORK_EXCEPTION as number, baseOffset: -1, message: '' };
    const leader = this.#client.leaderOf(schemasTopic, 0);
    if (leader < 0) return noResponse;
    try {
      this.#producer ??= await this.#newProducer();
      const { producerId, producerEpoch, sequence } = this.#producer;
      const batch = buildBatch({ producerId, producerEpoch, baseSequence: sequence }, records);
      const topicId = this.#client.topic(schemasTopic)?.topicId ?? '';
      const topicData = [{ name: schemasTopic, topicId, partitionData: [{ index: 0, records: batch }] }];
      const request = { acks: acksAll, timeoutMs: requestTimeoutMs, topicData };
      const response = await this.#client.send(leader, produceApi, request, { timeoutMs: 2 * requestTimeoutMs });
      const result = response.responses[0]?.partitionResponses[0];
      if (result === undefined) return noResponse;
      const { errorCode, baseOffset } = result;
      return { errorCode, baseOffset, message: result.errorMessage ?? errorName(errorCode) };
    } catch (error) {
      if (error instanceof NetworkError || error instanceof ClusterError) return noResponse;
      throw error;
    }
  }

  async #newProducer(): Promise<Producer> {
    const initRequest = { transactionalId: null, transactionTimeoutMs: requestTimeoutMs };
    const { errorCode, producerId, producerEpoch } = await this.#client.sendToAny(initProducerIdApi, initRequest);
    if (errorCode !== ErrorCode.NONE)
      throw new ClusterError(errorName(errorCode), 'the broker returned no producer id');
    return { producerId, producerEpoch, sequence: 0 };
  }

  /**
   * Reads the whole log and then replaces the registry's state in one step, so that concurrent requests never see a
   * partial state.
   */
  async #reload(): Promise<void> {
    const records: TimestampedRegistryRecord[] = [];
    let offset = 0;
    for (;;) {
      const fetched = (await this.#isHighWatermarkCurrent()) ? await this.#fetch(offset) : null;
      if (fetched === null) {
        if (this.#isClosed) throw new RegistryError('storeFailed', 'the schema registry is shutting down');
        await pause(this.#clock, retryMs);
        await this.#client.refreshAfterFailure([schemasTopic]).catch(() => undefined);
        continue;
      }
      records.push(...fetched.records);
      offset = fetched.nextOffset;
      if (offset >= fetched.endOffset) break;
    }
    this.#stateMachine.reset();
    this.#stateMachine.apply(records);
    this.#endOffset = offset;
  }

  /**
   * Whether the leader's high watermark is up to date. The check is a ListOffsets request, which a new leader rejects
   * until its high watermark has caught up (KIP-207).
   *
   * Until then, a fetch omits some acknowledged records. A replay would miss those schemas and reuse their ids.
   */
  async #isHighWatermarkCurrent(): Promise<boolean> {
    return (await this.#listOffset(latestTimestamp)) !== null;
  }

  /** Sends a ListOffsets request to the leader. Returns null if it failed and should be retried. */
  async #listOffset(timestamp: number): Promise<number | null> {
    const leader = this.#client.leaderOf(schemasTopic, 0);
    if (leader < 0) return null;
    const topics = [{ name: schemasTopic, partitions: [{ partitionIndex: 0, timestamp }] }];
    const response = await this.#client.send(leader, listOffsetsApi, { replicaId: -1, topics }).catch(() => null);
    const found = response?.topics[0]?.partitions[0];
    return found?.errorCode === ErrorCode.NONE ? found.offset : null;
  }

  /** Fetches records from `fetchOffset`. Returns null if the fetch failed and should be retried. */
  async #fetch(fetchOffset: number) {
    const leader = this.#client.leaderOf(schemasTopic, 0);
    if (leader < 0) return null;
    const topicId = this.#client.topic(schemasTopic)?.topicId ?? '';
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: fetchBytesMax }];
    const topics = [{ topic: schemasTopic, topicId, partitions }];
    const request = { maxWaitMs: 0, minBytes: 0, maxBytes: fetchBytesMax, isolationLevel: 0, topics };
    const response = await this.#client.send(leader, fetchApi, request).catch(() => null);
    const found = response?.responses[0]?.partitions[0];
    if (found?.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE) {
      // Kafka omits the log start offset and the high watermark from an OFFSET_OUT_OF_RANGE response. Request the log
      // start offset separately. The next fetch returns the high watermark.
      const logStartOffset = await this.#listOffset(earliestTimestamp);
      if (logStartOffset === null || logStartOffset <= fetchOffset) return null;
      return { records: [], nextOffset: logStartOffset, endOffset: Infinity };
    }
    if (found?.errorCode !== ErrorCode.NONE) return null;
    const bytes = Array.isArray(found.records)
      ? Buffer.concat(found.records as Buffer[])
      : (found.records as Buffer | null);
    const records: TimestampedRegistryRecord[] = [];
    let nextOffset = fetchOffset;
    for (const batch of bytes === null ? [] : iterateBatches(bytes)) {
      if (!batch.isControl) {
        for (const { key, value, timestamp } of readBatchRecords(batch, { fromOffset: fetchOffset })) {
          if (key !== null)
            records.push({ key: key.toString('utf8'), value: value?.toString('utf8') ?? null, timestamp });
        }
      }
      nextOffset = batch.nextOffset;
    }
    // A fetch returns no batches if the log is empty or compaction removed the remaining records. In that case, skip to
    // the high watermark.
    return {
      records,
      nextOffset: nextOffset === fetchOffset ? found.highWatermark : nextOffset,
      endOffset: found.highWatermark,
    };
  }
}
