// Handlers of the `messages.*` endpoints: finding start positions, reading, producing, importing and copying.

import type { RecordEndpointOutputs, PartitionBounds, PartitionOffset } from '../../contract/endpoints/records.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { InputOf } from '../../contract/contract.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { listOffsetsSpecialTimestamps } from '../../wire/protocol/messages/list-offsets.ts';
import type { Clock, Runtime } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import {
  sendToLeaders,
  listLeaderOffsets,
  fetchPartitionNumbers,
  partitionsWithLeader,
} from '../../cluster/client/partition-leaders.ts';
import { compileFilter, FilterError } from './filter-expression.ts';
import type { GeneratedRecordProducer } from './generated-records.ts';
import { importRecords } from './import-records.ts';
import { fetchEpochEnds } from './epoch-ends.ts';
import { readLatestValues } from './latest-values.ts';
import { copyRecordsToTopic } from './record-copy.ts';
import { RecordProducer, decodeBase64RecordFields } from './record-producer.ts';
import { RecordReader } from './record-reader.ts';
import { RecordSearch } from './record-search.ts';
import { findNewestRecordPositions } from './newest-positions.ts';
import type { SchemaRegistryProvider } from './schema-cache.ts';
import { DeadLetterSender } from './send-back.ts';
import { SentLetters, type SentLetterStore } from '../../cluster/client/sent-letters.ts';
import { Deliveries } from './deliveries.ts';
import { fetchDetectedPartitioner } from '../common/detected-partitioner.ts';
import { checkTopicAccess, sampleKeyPlacement } from './write-checks.ts';

export class RecordEndpointHandlers {
  readonly reader: RecordReader;
  readonly search: RecordSearch;
  readonly #client: ClusterClient;
  readonly #clock: Clock;
  readonly #producer: RecordProducer;
  readonly #deliveries: Deliveries;
  readonly #deadLetters: DeadLetterSender;
  #generatedRecordProducer: Promise<GeneratedRecordProducer> | null = null;

  constructor(
    client: ClusterClient,
    runtime: Runtime,
    registry: SchemaRegistryProvider = () => null,
    sentLetters: SentLetterStore | null = null,
  ) {
    this.#client = client;
    this.#clock = runtime.clock;
    this.#producer = new RecordProducer(client, runtime);
    this.#deliveries = new Deliveries(runtime.clock);
    this.reader = new RecordReader(client, runtime.clock);
    this.search = new RecordSearch(this.reader, runtime.clock, registry);
    this.#deadLetters = new DeadLetterSender({
      client,
      clock: runtime.clock,
      reader: this.reader,
      producer: this.#producer,
      sent: new SentLetters(sentLetters),
      detectPartitioner: (topic) => this.#detectPartitioner(topic),
    });
  }

  handlers(): Pick<EndpointHandlers, keyof RecordEndpointOutputs> {
    return {
      'messages.positions': (input) => this.#resolvePositions(input),
      'messages.read': (input) => this.search.read(input).catch(rethrowAsInvalidFilter),
      'messages.lines': (input) => this.search.readLines(input).catch(rethrowAsInvalidFilter),
      'messages.latest': (input) => readLatestValues(input, this.reader, this.search).catch(rethrowAsInvalidFilter),
      'messages.epochEnds': (input) => fetchEpochEnds(this.#client, input),
      'messages.one': (input) => this.#readOne(input),
      'messages.checkExpression': ({ expression }) => ({ problem: findExpressionProblem(expression) }),
      'messages.produce': async (input) => {
        const partitions = await fetchPartitionNumbers(this.#client, input.topic);
        const isOpen = input.partitioner === undefined && input.partition === null && input.key !== null;
        const detected = isOpen ? await this.#detectPartitioner(input.topic) : undefined;
        if (detected === undefined) return this.#producer.produceOne(input, partitions);
        return { ...(await this.#producer.produceOne({ ...input, partitioner: detected }, partitions)), detected };
      },
      'messages.produceMany': async (input) => ({
        results: await this.#producer.produceMany(
          input,
          input.records.map(decodeBase64RecordFields),
          await fetchPartitionNumbers(this.#client, input.topic),
        ),
      }),
      'messages.import': async (input) => {
        const partitions = await fetchPartitionNumbers(this.#client, input.topic);
        return this.#deliveries.start(input.delivery, (delivery) =>
          importRecords(input, this.#producer, partitions, delivery),
        );
      },
      'messages.generate': async (input) =>
        (await this.#loadGeneratedRecordProducer()).write(
          input,
          await fetchPartitionNumbers(this.#client, input.topic),
        ),
      'messages.copy': async (input) => {
        const partitions = await fetchPartitionNumbers(this.#client, input.target);
        return this.#deliveries.start(input.delivery, (delivery) =>
          copyRecordsToTopic(input, this.reader, this.#producer, partitions, delivery),
        );
      },
      'messages.previewSendBack': (input) => this.#deadLetters.preview(input),
      'messages.sendBack': (input) =>
        this.#deliveries.start(input.delivery, (delivery) => this.#deadLetters.send(input, delivery)),
      'messages.awaitWrite': ({ id, stops }) => this.#deliveries.poll(id, stops),
      'messages.checkAccess': (input) => checkTopicAccess(this.#client, input),
      'messages.keyPlacement': ({ topic }) => this.#sampleKeys(topic),
    };
  }

  async #sampleKeys(topic: string): Promise<RecordEndpointOutputs['messages.keyPlacement']> {
    const ends = { topic, partitions: null, from: { kind: 'newest' }, isolation: 'read_uncommitted' } as const;
    return sampleKeyPlacement(this.reader, topic, await this.#resolvePositions(ends));
  }

  #detectPartitioner(topic: string) {
    return fetchDetectedPartitioner(() => this.#sampleKeys(topic), topic);
  }

  /** Returns the producer of test messages. Its module is rarely needed, so it is imported lazily. */
  #loadGeneratedRecordProducer(): Promise<GeneratedRecordProducer> {
    this.#generatedRecordProducer ??= import('./generated-records.ts').then(
      (module) => new module.GeneratedRecordProducer(this.#producer, this.#clock),
    );
    return this.#generatedRecordProducer;
  }

  async #resolvePositions(input: InputOf<'messages.positions'>): Promise<RecordEndpointOutputs['messages.positions']> {
    const { topic, from, isolation } = input;
    const all = await fetchPartitionNumbers(this.#client, topic);
    const partitions = input.partitions?.filter((partition) => partition < all.length) ?? all;
    const isolationLevel = isolation === 'read_committed' ? 1 : 0;
    const [starts, ends] = await Promise.all([
      this.#listOffsets(topic, partitions, listOffsetsSpecialTimestamps.earliest, isolationLevel),
      this.#listOffsets(topic, partitions, listOffsetsSpecialTimestamps.latest, isolationLevel),
    ]);
    // Omit partitions whose leader did not respond. Otherwise they would look empty or fully read.
    const bounds = partitions.flatMap((partition): PartitionBounds[] => {
      const [logStartOffset, endOffset] = [starts.get(partition), ends.get(partition)];
      return logStartOffset === undefined || endOffset === undefined ? [] : [{ partition, logStartOffset, endOffset }];
    });
    const positions = await this.#startPositions(topic, from, bounds, isolationLevel);
    const located = new Set(positions.map(({ partition }) => partition));
    return {
      positions,
      bounds: bounds.filter(({ partition }) => located.has(partition)),
      unanswered: partitions.filter((partition) => !located.has(partition)),
    };
  }

  async #startPositions(
    topic: string,
    from: InputOf<'messages.positions'>['from'],
    bounds: readonly PartitionBounds[],
    isolationLevel: number,
  ): Promise<readonly PartitionOffset[]> {
    const at = (offsetOf: (bound: PartitionBounds) => number): readonly PartitionOffset[] =>
      bounds.map((bound) => ({ partition: bound.partition, offset: offsetOf(bound) }));
    switch (from.kind) {
      case 'oldest':
        return at((bound) => bound.logStartOffset);
      case 'newest':
        return at((bound) => bound.endOffset);
      case 'offset':
        return at((bound) => Math.min(bound.endOffset, Math.max(bound.logStartOffset, from.offset)));
      case 'last': {
        const partitions = bounds.map((bound) => bound.partition);
        return findNewestRecordPositions(from.count, bounds, this.#clock.wallMs(), (wallMs) =>
          this.#listOffsets(topic, partitions, wallMs, isolationLevel),
        );
      }
      case 'time': {
        const partitions = bounds.map((bound) => bound.partition);
        const found = await this.#listOffsets(topic, partitions, from.wallMs, isolationLevel);
        // If a partition has no record at or after the requested time, start at its log end. Omit partitions whose
        // ListOffsets request failed, so that they are not mistaken for partitions without such a record.
        return at((bound) => {
          const offset = found.get(bound.partition) ?? -1;
          return offset < 0 ? bound.endOffset : offset;
        }).filter(({ partition }) => found.has(partition));
      }
    }
  }

  async #readOne(input: InputOf<'messages.one'>): Promise<RecordEndpointOutputs['messages.one']> {
    const { topic, partition, offset } = input;
    const message = await this.search.readOne(input);
    if (message !== null) return message;
    throw new ClusterError(
      'NO_RECORD',
      `${topic}-${partition} has no record at offset ${offset}`,
      'retention or compaction may have removed it',
    );
  }

  /** Lists each partition's offset for a timestamp. A partition is omitted if it has no leader or its lookup fails. */
  async #listOffsets(
    topic: string,
    partitions: readonly number[],
    timestamp: number,
    isolationLevel: number,
  ): Promise<ReadonlyMap<number, number>> {
    const client = this.#client;
    const requested = partitions.map((partition) => ({ topic, partition }));
    const responses = await sendToLeaders(client, partitionsWithLeader(client, requested), (leader, topics) =>
      listLeaderOffsets(client, leader, topics, { timestamp, isolationLevel }).catch(() => []),
    );
    const found = responses.flat().filter(({ errorCode }) => errorCode === ErrorCode.NONE);
    return new Map(found.map(({ partition, offset }) => [partition, offset]));
  }
}

function findExpressionProblem(expression: string): string | null {
  if (expression.trim() === '') return null;
  try {
    compileFilter(expression);
    return null;
  } catch (error) {
    if (error instanceof FilterError) return describeFilterError(error);
    throw error;
  }
}

export function rethrowAsInvalidFilter(error: unknown): never {
  if (!(error instanceof FilterError)) throw error;
  throw new ClusterError('INVALID_FILTER', describeFilterError(error), null, error);
}

function describeFilterError({ message, at }: FilterError): string {
  return `${message} (at character ${at + 1})`;
}
