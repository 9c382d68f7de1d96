// Produces records, for example ones that were entered by the user, imported or copied. Their bytes are written
// unchanged.
//
// In a bulk write, every record gets its own result: if the broker rejects a batch because of individual records, the
// batch is resent without them. To avoid duplicates, a batch whose response was lost is retried only with the same
// producer id and sequence number.

import { assertDefined } from '../../core/assert.ts';
import { errorMessage } from '../../core/error-message.ts';
import { encodeHeaderName } from '../../core/text/header-name.ts';
import type { RecordToProduce } from '../../serde/records/packed-records.ts';
import type { InputOf } from '../../contract/contract.ts';
import {
  type RecordEndpointOutputs,
  type PerRecordProduceResult,
  perRecordErrorCodes,
  unknownOutcomeCodes,
} from '../../contract/endpoints/records.ts';
import { ErrorCode, errorName, isRetriable } from '../../wire/protocol/errors.ts';
import { produceApi, type ProduceRequest, type ProduceResponse } from '../../wire/protocol/messages/produce.ts';
import { mayHaveAppended, producerSequenceErrorCodes } from '../../wire/protocol/produce-errors.ts';
import type { SendOptions } from '../../wire/net/rpc-client.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { BatchBuilder, buildBatch, type BatchOptions, type NewRecord } from '../../wire/records/batch-builder.ts';
import { pause } from '../../runtime/pause.ts';
import { NetworkError, type Runtime } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { chooseTopicIdOrName, mayBeSameTopic } from '../../cluster/client/topic-address.ts';
import { TrackedRequestBody } from '../../cluster/client/send-tracking-body.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { ProducerIdentityPool, type ProducerIdentity } from './producer-identities.ts';
import { writeWithReadableCodec } from './readable-codec.ts';
import type { Delivery } from './deliveries.ts';
import { choosePartitionByKey } from '../../serde/records/key-placement.ts';
import { isTransientError } from '../../contract/write-account.ts';

const timeoutMs = 10_000;
const retryMs = 100;
/**
 * How long to keep retrying a batch that may already have been written. The last attempt may add 10 s, and the total
 * must stay below the UI's request timeout of 30 s.
 */
const ambiguousRetryTimeoutMs = 15_000;
/**
 * The maximum total size of the keys and values in one batch of a bulk write. A single record may exceed it. The limit
 * is below the default max.message.bytes, to leave room for headers and record overhead.
 */
const batchBytesMax = 900_000;
/** Enough for the lengths, offset and timestamp of a typical record. A batch's buffer grows if it needs more. */
const recordOverheadBytes = 20;
/**
 * A broker forgets a producer whose last batch has timestamps older than `producer.id.expiration.ms`, when it loads a log
 * and at a periodic check. This is the default of one day, less an hour for a broker whose clock is ahead.
 */
const producerExpirationMs = 23 * 3_600_000;

type ProduceInput = InputOf<'messages.produce'>;
type ProduceOptions = Pick<ProduceInput, 'topic' | 'acks' | 'partitioner'> & {
  /** `auto` lets `writeWithReadableCodec` choose. */
  readonly compression: ProduceInput['compression'] | 'auto';
  /** Without a delivery, the write retries only as much as fits into one request. */
  readonly delivery?: Delivery | undefined;
};
type Destination = ProduceOptions & { readonly partition: number; readonly identity: ProducerIdentity | null };

/**
 * A record to produce, with its key and value as raw bytes. If it has neither a partition nor a key, it is sent to a
 * random partition that has a leader.
 */
export type OutgoingRecord = RecordToProduce;
/** The broker's error message for each rejected record, by index in the batch. */
type RecordErrorMessages = ReadonlyMap<number, string | null>;
type OutgoingRecords = Pick<readonly OutgoingRecord[], 'length' | 'at'>;
type BulkWrite = {
  readonly records: OutgoingRecords;
  /** The timestamp of the records that have none. */
  readonly nowMs: number;
  readonly results: PerRecordProduceResult[];
};
/** The indexes of a batch's records in a bulk write, and the total size of their keys and values. */
type PlannedBatch = { readonly indexes: number[]; bytes: number };
/** A batch is built again if it must be resent with other options. */
type BatchContents = { readonly count: number; readonly build: (options: BatchOptions) => Buffer };
/** `baseOffset` is null with acks=0. `wasRepeated` is true if an earlier attempt may also have appended the batch. */
type SentBatch = { readonly baseOffset: number | null; readonly wasRepeated: boolean };

type ProduceAttempt =
  /** The broker responded or, with acks=0, the request was sent. In the latter case `response` is null. */
  | { readonly kind: 'completed'; readonly response: ProduceResponse | null }
  /** The request was sent but no response arrived. Only the log shows whether the batch was written. */
  | { readonly kind: 'lost' }
  /** The request was never sent. */
  | { readonly kind: 'unsent'; readonly reason: string }
  /** The attempt failed for a reason other than the network, such as a failed login. It is not retried. */
  | { readonly kind: 'failed'; readonly error: unknown };

export class RecordProducer {
  readonly #client: ClusterClient;
  readonly #runtime: Runtime;
  readonly #producerIdPool: ProducerIdentityPool;

  constructor(client: ClusterClient, runtime: Runtime) {
    this.#client = client;
    this.#producerIdPool = new ProducerIdentityPool(client);
    this.#runtime = runtime;
  }

  async produceOne(
    input: ProduceInput,
    partitions: readonly number[],
  ): Promise<RecordEndpointOutputs['messages.produce']> {
    const { clock } = this.#runtime;
    const typed = decodeBase64RecordFields({ ...input, timestamp: null });
    const partition =
      input.partition ??
      (typed.key === null
        ? this.#pickAvailablePartition(input.topic, partitions)
        : choosePartitionByKey(input.partitioner ?? 'murmur2', typed.key, partitions.length));
    const record = newRecord(typed, clock.wallMs());
    const records = Array.from({ length: input.count }, () => record);
    const startedMs = clock.monotonicMs();
    const { baseOffset } = await this.#send(
      { ...input, partition, identity: null },
      { count: records.length, build: (options) => buildBatch(options, records) },
    );
    return { partition, baseOffset, tookMs: clock.monotonicMs() - startedMs };
  }

  /** Produces the records and returns one result per record, in input order. */
  async produceMany(
    produceOptions: ProduceOptions,
    records: OutgoingRecords,
    partitions: readonly number[],
  ): Promise<readonly PerRecordProduceResult[]> {
    const { clock } = this.#runtime;
    // Records with neither a key nor a partition all go to the same randomly chosen partition. Kafka's sticky
    // partitioner instead switches partitions after about `batch.size` bytes.
    const sticky = this.#pickAvailablePartition(produceOptions.topic, partitions);
    // Allocate the full length, because filling a short array out of order turns it into a slow dictionary.
    const results: PerRecordProduceResult[] = [];
    results.length = records.length;
    const partitioner = produceOptions.partitioner ?? produceOptions.delivery?.options.partitioner ?? 'murmur2';
    const known = new Set(partitions);
    const byPartition = new Map<number, PlannedBatch[]>();
    for (let index = 0; index < records.length; index++) {
      const one = assertDefined(records.at(index), 'a record');
      const partition =
        one.partition ?? (one.key === null ? sticky : choosePartitionByKey(partitioner, one.key, partitions.length));
      if (!known.has(partition)) {
        results[index] = {
          partition,
          code: 'UNKNOWN_TOPIC_OR_PARTITION',
          message: `there is no partition ${partition}`,
        };
        continue;
      }
      let batches = byPartition.get(partition);
      if (batches === undefined) byPartition.set(partition, (batches = []));
      addToBatches(batches, index, (one.key?.length ?? 0) + (one.value?.length ?? 0));
    }
    const write = { records, nowMs: clock.wallMs(), results };
    const identity = produceOptions.acks === -1 ? await this.#producerIdPool.take(produceOptions.delivery) : null;
    await Promise.all(
      [...byPartition].map(async ([partition, batches]) => {
        for (const batch of batches) await this.#sendBatch({ ...produceOptions, partition, identity }, batch, write);
      }),
    );
    if (identity !== null) this.#producerIdPool.release(identity);
    return results;
  }

  /** Picks a random partition that has a leader, as Java's producer does, or any partition if none has one. */
  #pickAvailablePartition(topic: string, partitions: readonly number[]): number {
    const available = partitions.filter((partition) => this.#client.leaderOf(topic, partition) >= 0);
    const candidates = available.length > 0 ? available : partitions;
    return candidates[this.#runtime.random.below(candidates.length)] ?? 0;
  }

  async #sendBatch(destination: Destination, batch: PlannedBatch, write: BulkWrite): Promise<void> {
    const { partition, delivery } = destination;
    const { indexes } = batch;
    const { results } = write;
    if (delivery?.failure) {
      for (const index of indexes) results[index] = { partition, ...delivery.failure, isLeft: true };
      return;
    }
    try {
      const build = (options: BatchOptions): Buffer => buildPlannedBatch(options, batch, write);
      const send = (compression: ProduceInput['compression']) =>
        this.#send(
          { ...destination, compression, hasOtherCodecs: destination.compression === 'auto' },
          { count: indexes.length, build },
        );
      const { baseOffset, wasRepeated } = await (destination.compression === 'auto'
        ? writeWithReadableCodec({ count: indexes.length, isOversized: batch.bytes > batchBytesMax }, send)
        : send(destination.compression));
      const expiredBeforeMs = this.#runtime.clock.wallMs() - producerExpirationMs;
      const isOld = (index: number) => Number(write.records.at(index)?.timestamp ?? write.nowMs) < expiredBeforeMs;
      const isResent = wasRepeated && indexes.every(isOld);
      indexes.forEach((index, at) => {
        const offset = baseOffset === null ? -1 : baseOffset + at;
        results[index] = isResent ? { partition, offset, isResent } : { partition, offset };
      });
    } catch (error) {
      const code = error instanceof ClusterError ? error.code : 'FAILED';
      const message = errorMessage(error);
      if (!perRecordErrorCodes.has(code)) {
        if (delivery !== undefined) delivery.failure ??= { code, message };
        for (const index of indexes)
          results[index] = { partition, code, message, isLeft: !unknownOutcomeCodes.has(code) };
        return;
      }
      const isPartialFailure = indexes.length > 1;
      const recordErrors: RecordErrorMessages = error instanceof BatchRejectedError ? error.recordErrors : new Map();
      const others = isPartialFailure ? indexes.filter((_, at) => !recordErrors.has(at)) : [];
      for (const [at, index] of indexes.entries()) {
        if (!isPartialFailure || recordErrors.has(at))
          results[index] = { partition, code, message: recordErrors.get(at) ?? message };
      }
      // If the broker did not identify the bad records, retry each half of the batch separately.
      const half = others.length < indexes.length ? others.length : others.length >> 1;
      for (const part of [others.slice(0, half), others.slice(half)]) {
        if (part.length > 0) await this.#sendBatch(destination, { indexes: part, bytes: 0 }, write);
      }
    }
  }

  /** Sends one batch, with retries. */
  async #send(
    destination: Destination & Pick<ProduceInput, 'compression'> & { readonly hasOtherCodecs?: boolean },
    contents: BatchContents,
  ): Promise<SentBatch> {
    const { topic, acks, partition, compression, delivery } = destination;
    const { clock } = this.#runtime;
    const identity = destination.identity?.isRetired === false ? destination.identity : null;
    const log = `${this.#client.topic(topic)?.topicId ?? topic}-${partition}`;
    const records = contents.build({ compression, ...idempotenceOptions(identity, log) });
    const startedMs = clock.monotonicMs();
    /** Becomes true once any attempt may have appended the batch. */
    let mayBeWritten = false;
    for (;;) {
      this.#requireSameTopic(destination, startedMs, mayBeWritten);
      const leader = this.#client.leaderOf(topic, partition);
      const { topicId, options } = chooseTopicIdOrName(this.#client, topic);
      const topicData = [{ name: topic, topicId, partitionData: [{ index: partition, records }] }];
      const attempt = await this.#attemptProduce(leader, { acks, timeoutMs, topicData }, options);
      if (attempt.kind === 'failed' && !mayBeWritten) throw attempt.error;
      if (attempt.kind === 'completed' && attempt.response === null) return { baseOffset: null, wasRepeated: false };
      const result = attempt.kind === 'completed' ? attempt.response?.responses[0]?.partitionResponses[0] : undefined;
      if (result?.errorCode === ErrorCode.NONE) {
        identity?.advanceSequence(log, contents.count);
        return { baseOffset: result.baseOffset, wasRepeated: mayBeWritten };
      }
      const code = result?.errorCode ?? ErrorCode.LEADER_NOT_AVAILABLE;
      mayBeWritten ||= attempt.kind === 'lost' || mayHaveAppended(code, result?.baseOffset ?? -1);
      const isProducerIdUnknown = identity !== null && producerSequenceErrorCodes.has(code);
      const isRecordError = perRecordErrorCodes.has(errorName(code));
      // A batch that may have been written is safe to retry only if it has a producer id, which lets the broker
      // deduplicate it.
      const mayRetry = mayBeWritten
        ? identity !== null && !isProducerIdUnknown && !isRecordError && attempt.kind !== 'failed'
        : isRetriedRejection(code, delivery, destination.hasOtherCodecs === true && compression !== 'none');
      const hasTime =
        delivery?.mayRetry(startedMs) ??
        clock.monotonicMs() - startedMs <= (mayBeWritten ? ambiguousRetryTimeoutMs : timeoutMs);
      if (!mayRetry || !hasTime) {
        const isUnknown = mayBeWritten && !isRecordError;
        if (identity !== null && (isUnknown || isProducerIdUnknown)) identity.isRetired = true;
        if (isUnknown) throw unknownOutcomeError(code, topic, partition);
        if (attempt.kind === 'unsent') throw notSentError(attempt.reason, { topic, partition, leader });
        // The broker rejected the producer id or sequence number and did not append this batch, so resend it without a
        // producer id.
        if (isProducerIdUnknown) return this.#send({ ...destination, identity: null }, contents);
        const recordErrors = (result?.recordErrors ?? []).map(
          (each) => [each.batchIndex, each.batchIndexErrorMessage] as const,
        );
        const batchDetails = { topic, partition, bytes: records.length };
        throw new BatchRejectedError(
          rejectionError(code, result?.errorMessage ?? null, batchDetails),
          new Map(recordErrors),
        );
      }
      await (delivery?.backOff(startedMs, `${topic}-${partition}: ${errorName(code)}`) ?? pause(clock, retryMs));
      // Ignore a failed metadata refresh if the batch may have been written. Throwing here would wrongly report the
      // batch as not written. A delivery also waits for a cluster that is unreachable.
      await this.#client.refreshAfterFailure([topic]).catch((error: unknown) => {
        const isAwaited = delivery !== undefined && error instanceof ClusterError && isTransientError(error.code);
        if (!mayBeWritten && !isAwaited) throw error;
      });
    }
  }

  /** Throws if the topic of a delivery was deleted. A broker with stale metadata can deny a topic for a short time. */
  #requireSameTopic({ topic, delivery, identity }: Destination, startedMs: number, mayBeWritten: boolean): void {
    const boundId = delivery?.options.topics.find((each) => each.topic === topic)?.topicId;
    const currentId = this.#client.topic(topic)?.topicId;
    if (boundId === undefined || mayBeSameTopic(boundId, currentId)) return;
    if (currentId === undefined && this.#runtime.clock.monotonicMs() - startedMs < timeoutMs) return;
    if (mayBeWritten && identity !== null) identity.isRetired = true;
    const change = currentId === undefined ? 'was deleted or hidden from this login' : 'was deleted and created again';
    throw new ClusterError(mayBeWritten ? 'REQUEST_TIMED_OUT' : 'PREVIEW_OUTDATED', `topic ${topic} ${change}`);
  }

  async #attemptProduce(
    leader: number,
    request: Encodable<ProduceRequest>,
    options: SendOptions,
  ): Promise<ProduceAttempt> {
    if (leader < 0) return { kind: 'unsent', reason: 'it has no leader' };
    const body = new TrackedRequestBody<ProduceRequest>(request);
    try {
      if (request.acks !== 0) {
        return { kind: 'completed', response: await this.#client.send(leader, produceApi, body.write, options) };
      }
      const isSent = await this.#client.post(leader, produceApi, request);
      return isSent
        ? { kind: 'completed', response: null }
        : { kind: 'unsent', reason: 'the connection to its leader closed' };
    } catch (error) {
      if (!(error instanceof NetworkError)) return { kind: 'failed', error };
      return body.isSent ? { kind: 'lost' } : { kind: 'unsent', reason: error.message };
    }
  }
}

/** Whether a batch that was certainly not written is sent again unchanged. */
function isRetriedRejection(code: number, delivery: Delivery | undefined, isCodecOnTrial: boolean): boolean {
  if (delivery === undefined)
    return code === ErrorCode.NOT_LEADER_OR_FOLLOWER || code === ErrorCode.LEADER_NOT_AVAILABLE;
  // Some clusters reject a codec with CORRUPT_MESSAGE, and `writeWithReadableCodec` must then try the next one.
  return isRetriable(code) && !(isCodecOnTrial && code === ErrorCode.CORRUPT_MESSAGE);
}

function idempotenceOptions(identity: ProducerIdentity | null, log: string): BatchOptions {
  if (identity === null) return {};
  const { producerId, producerEpoch } = identity;
  return { producerId, producerEpoch, baseSequence: identity.nextSequence(log) };
}

/**
 * Builds the error for a batch that may have been written. `code` is the error code of the last attempt only, and an
 * earlier attempt may have succeeded.
 */
function unknownOutcomeError(code: number, topic: string, partition: number): ClusterError {
  const partitionLabel = `${topic}-${partition}`;
  const advice = `Check the end of ${topic} before you retry.`;
  if (code === ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND) {
    const message = `the leader of ${partitionLabel} has written the records, but too few replicas have them: they can still be lost`;
    return new ClusterError(errorName(code), message, advice);
  }
  return new ClusterError(
    'REQUEST_TIMED_OUT',
    `${partitionLabel} did not acknowledge the records; they may have been written`,
    advice,
  );
}

function notSentError(
  reason: string,
  { topic, partition, leader }: { topic: string; partition: number; leader: number },
): ClusterError {
  if (leader < 0) {
    return new ClusterError(
      'LEADER_NOT_AVAILABLE',
      `${topic}-${partition} has no leader; nothing was written`,
      'Start a broker that holds an in-sync replica of it.',
    );
  }
  return new ClusterError(
    'LEADER_NOT_AVAILABLE',
    `broker ${leader}, which leads ${topic}-${partition}, can’t be reached; nothing was written: ${reason}`,
    `Start broker ${leader}, or check its advertised address.`,
  );
}

class BatchRejectedError extends ClusterError {
  readonly recordErrors: RecordErrorMessages;
  constructor({ code, message, advice }: ClusterError, recordErrors: RecordErrorMessages) {
    super(code, message, advice);
    this.recordErrors = recordErrors;
  }
}

function rejectionError(
  code: number,
  brokerMessage: string | null,
  { topic, partition, bytes }: { topic: string; partition: number; bytes: number },
): ClusterError {
  if (code !== ErrorCode.MESSAGE_TOO_LARGE) {
    return new ClusterError(errorName(code), brokerMessage ?? `${topic}-${partition} was not written`);
  }
  return new ClusterError(
    errorName(code),
    brokerMessage ?? `the batch has ${bytes} bytes, more than ${topic} accepts`,
    `Raise max.message.bytes of ${topic}, or enable compression.`,
  );
}

function newRecord({ key, value, headers, timestamp }: OutgoingRecord, nowMs: number): NewRecord {
  const encodedHeaders =
    headers.length === 0
      ? headers
      : headers.map((header) => ({ key: encodeHeaderName(header.key), value: header.value }));
  return { key, value, headers: encodedHeaders, timestamp: timestamp ?? nowMs };
}

function addToBatches(batches: PlannedBatch[], index: number, bytes: number): void {
  const last = batches.at(-1);
  if (last === undefined || last.bytes + bytes > batchBytesMax) batches.push({ indexes: [index], bytes });
  else {
    last.indexes.push(index);
    last.bytes += bytes;
  }
}

function buildPlannedBatch(options: BatchOptions, { indexes, bytes }: PlannedBatch, write: BulkWrite): Buffer {
  const builder = new BatchBuilder({ ...options, initialBytes: bytes + indexes.length * recordOverheadBytes });
  for (const index of indexes)
    builder.append(newRecord(assertDefined(write.records.at(index), 'a record'), write.nowMs));
  return builder.build();
}

/** Decodes the Base64 fields of a record in an API request. */
export function decodeBase64RecordFields(record: InputOf<'messages.produceMany'>['records'][number]): OutgoingRecord {
  return {
    partition: record.partition,
    key: decodeBase64OrNull(record.key),
    value: decodeBase64OrNull(record.value),
    headers: record.headers.map(({ key, value }) => ({ key, value: decodeBase64OrNull(value) })),
    timestamp: record.timestamp,
  };
}

function decodeBase64OrNull(text: string | null): Buffer | null {
  return text === null ? null : Buffer.from(text, 'base64');
}
