// Reads and writes the topic of schemas over the wire, as its only writer. A batch that got no clear answer is sent again until
// it gets one, under the same producer id and sequence: a broker that has it already does not append it twice, and nothing that
// comes later can overtake it. So what is decided next always builds on what the log holds.

import type { ClusterClient } from '../../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../../cluster/cluster-error.ts';
import { pause } from '../../../runtime/pause.ts';
import { NetworkError, type Clock } from '../../../runtime/runtime.ts';
import { ErrorCode, errorName, isRetriable } from '../../../wire/protocol/errors.ts';
import { fetchApi } from '../../../wire/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../../wire/protocol/messages/init-producer-id.ts';
import { produceApi } from '../../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../../wire/records/batch-builder.ts';
import { prepareCompression } from '../../../wire/records/compression/compression.ts';
import { requiredCodec } from '../../../wire/records/validation.ts';
import { batchesIn } from '../../../wire/records/record-batch.ts';
import { recordsOf } from '../../../wire/records/record.ts';
import { RegistryError } from '../../registry-error.ts';
import type { RecordText } from '../state/records.ts';
import { provideSchemasTopic } from './schemas-topic.ts';
import { schemasTopic } from '../../../core/internal-topics.ts';

export type LoggedRecord = RecordText & { readonly timestamp: number };

/** Who keeps what the records add up to. */
export type Replay = {
  /** In the order of the log. */
  apply(records: readonly LoggedRecord[]): void;
  /** The log is not what it was: everything comes anew. */
  reset(): void;
};

const acksAll = -1;
const requestTimeoutMs = 5000;
const retryMs = 50;
const fetchBytesMax = 4 * 1024 * 1024;

/** The broker forgot the producer, or the log behind it: the batch was not appended. */
const producerLost: readonly number[] = [
  ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
  ErrorCode.UNKNOWN_PRODUCER_ID,
  ErrorCode.INVALID_PRODUCER_EPOCH,
  ErrorCode.INVALID_PRODUCER_ID_MAPPING,
];
const topicLost: readonly number[] = [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID];
const tooLarge: readonly number[] = [ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE];

type Producer = { readonly producerId: number; readonly producerEpoch: number; sequence: number };

export class SchemaLog {
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #replay: Replay;
  /** Records before it are applied. */
  #endOffset = 0;
  #producer: Producer | null = null;
  #isClosed = false;

  constructor(client: ClusterClient, clock: Clock, replay: Replay) {
    this.#client = client;
    this.#clock = clock;
    this.#replay = replay;
  }

  /** Makes the topic where it is missing, and replays what it holds. Throws ClusterError; RegistryError when it was closed. */
  async open(): Promise<void> {
    await provideSchemasTopic(this.#client, this.#clock);
    await this.#reload();
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * All of the records or none. Resolves when every in-sync replica has them and they are applied. Call it again only then.
   * Throws RegistryError when they can't be written, and then they are not.
   */
  async append(texts: readonly RecordText[]): Promise<void> {
    const timestamp = Math.floor(this.#clock.wallMs());
    const records = texts.map(({ key, value }) => ({
      key: Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
      timestamp,
    }));
    const baseOffset = await this.#produce(records);
    if (baseOffset === this.#endOffset) {
      this.#replay.apply(texts.map((text) => ({ ...text, timestamp })));
      this.#endOffset += records.length;
    } else {
      // Somebody else wrote, or the end of the log was lost with all brokers at once.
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
      if (tooLarge.includes(errorCode)) {
        throw new RegistryError('tooLarge', `the schema is larger than topic ${schemasTopic} takes: ${message}`);
      }
      if (producerLost.includes(errorCode)) this.#producer = null;
      else if (topicLost.includes(errorCode))
        await provideSchemasTopic(this.#client, this.#clock).catch(() => undefined);
      else if (!isRetriable(errorCode)) throw new RegistryError('storeFailed', `topic ${schemasTopic}: ${message}`);
      await pause(this.#clock, retryMs);
      await this.#client.refresh([schemasTopic]).catch(() => undefined);
    }
  }

  /** Whatever prevents an answer is one that can be tried again. */
  async #attempt(records: Parameters<typeof buildBatch>[1]) {
    const unanswered = { errorCode: ErrorCode.NETWORK_EXCEPTION as number, baseOffset: -1, message: '' };
    const leader = this.#client.leaderOf(schemasTopic, 0);
    if (leader < 0) return unanswered;
    try {
      this.#producer ??= await this.#newProducer();
      const { producerId, producerEpoch, sequence } = this.#producer;
      const batch = buildBatch({ producerId, producerEpoch, baseSequence: sequence }, records);
      const topicId = this.#client.topic(schemasTopic)?.topicId ?? '';
      const topicData = [{ name: schemasTopic, topicId, partitionData: [{ index: 0, records: batch }] }];
      const request = { acks: acksAll, timeoutMs: requestTimeoutMs, topicData };
      const answer = await this.#client.send(leader, produceApi, request, { timeoutMs: 2 * requestTimeoutMs });
      const result = answer.responses[0]?.partitionResponses[0];
      if (result === undefined) return unanswered;
      const { errorCode, baseOffset } = result;
      return { errorCode, baseOffset, message: result.errorMessage ?? errorName(errorCode) };
    } catch (error) {
      if (error instanceof NetworkError || error instanceof ClusterError) return unanswered;
      throw error;
    }
  }

  async #newProducer(): Promise<Producer> {
    const asked = { transactionalId: null, transactionTimeoutMs: requestTimeoutMs };
    const { errorCode, producerId, producerEpoch } = await this.#client.sendToAny(initProducerIdApi, asked);
    if (errorCode !== ErrorCode.NONE) throw new ClusterError(errorName(errorCode), 'no producer id was given');
    return { producerId, producerEpoch, sequence: 0 };
  }

  /** Everything that the log holds, in one step at the end. */
  async #reload(): Promise<void> {
    const records: LoggedRecord[] = [];
    let offset = 0;
    for (;;) {
      const fetched = await this.#fetch(offset);
      if (fetched === null) {
        if (this.#isClosed) throw new RegistryError('storeFailed', 'the schema registry is shutting down');
        await pause(this.#clock, retryMs);
        await this.#client.refresh([schemasTopic]).catch(() => undefined);
        continue;
      }
      records.push(...fetched.records);
      offset = fetched.nextOffset;
      if (offset >= fetched.endOffset) break;
    }
    this.#replay.reset();
    this.#replay.apply(records);
    this.#endOffset = offset;
  }

  /** null: no answer, ask again. */
  async #fetch(fetchOffset: number) {
    const leader = this.#client.leaderOf(schemasTopic, 0);
    if (leader < 0) return null;
    const topicId = this.#client.topic(schemasTopic)?.topicId ?? '';
    const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: fetchBytesMax }];
    const topics = [{ topic: schemasTopic, topicId, partitions }];
    const request = { maxWaitMs: 0, minBytes: 0, maxBytes: fetchBytesMax, isolationLevel: 0, topics };
    const answer = await this.#client.send(leader, fetchApi, request).catch(() => null);
    const found = answer?.responses[0]?.partitions[0];
    if (found?.errorCode === ErrorCode.OFFSET_OUT_OF_RANGE && found.logStartOffset > fetchOffset) {
      return { records: [], nextOffset: found.logStartOffset, endOffset: found.highWatermark };
    }
    if (found?.errorCode !== ErrorCode.NONE) return null;
    const bytes = Array.isArray(found.records)
      ? Buffer.concat(found.records as Buffer[])
      : (found.records as Buffer | null);
    // Loading one takes longer than all the rest of a start, and registries don't compress.
    const codec = bytes === null ? null : requiredCodec(bytes);
    if (codec !== null) await prepareCompression(codec);
    const records: LoggedRecord[] = [];
    let nextOffset = fetchOffset;
    for (const batch of bytes === null ? [] : batchesIn(bytes)) {
      if (!batch.isControl) {
        for (const { key, value, timestamp } of recordsOf(batch, { fromOffset: fetchOffset })) {
          if (key !== null)
            records.push({ key: key.toString('utf8'), value: value?.toString('utf8') ?? null, timestamp });
        }
      }
      nextOffset = batch.nextOffset;
    }
    // Compaction may have left nothing between here and the end.
    return {
      records,
      nextOffset: nextOffset === fetchOffset ? found.highWatermark : nextOffset,
      endOffset: found.highWatermark,
    };
  }
}
