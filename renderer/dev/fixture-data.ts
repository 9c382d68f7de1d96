// Implements most of the topic, partition, segment and message endpoints of the fake backend used for UI development
// and tests. For segment requests, it writes real batches to a simulated disk and reads them with the production
// `SegmentInspector`, so the byte-level pages show Kafka's actual format.

import { parseRetentionConfigs } from '../../main/contract/retention-configs.ts';
import type { InputOf } from '../../main/contract/contract.ts';
import { createExportEncoder } from '../../main/records/common/export-records.ts';
import type { DecoderChoices, RecordEndpointOutputs } from '../../main/contract/endpoints/records.ts';
import type { ReassignmentEndpointOutputs } from '../../main/contract/endpoints/moves.ts';
import type { SegmentEndpointOutputs } from '../../main/contract/endpoints/segments.ts';
import type { ConfigKind, ConfigView, TopicEndpointOutputs } from '../../main/contract/endpoints/topics.ts';
import { compileFilter, FilterError } from '../../main/records/io/filter-expression.ts';
import { compileRecordMatcher } from '../../main/records/io/match.ts';
import { RecordDecoder } from '../../main/records/io/record-decoder.ts';
import { SearchableRecord } from '../../main/records/io/record-scope.ts';
import { summarizeResults } from '../../main/contract/write-account.ts';
import { buildRecordView } from '../../main/records/io/record-view.ts';
import { InspectionError, SegmentInspector } from '../../main/cluster/inspection/segment-inspector.ts';
import { findConfigValueError } from '../../main/broker/metadata/configs/config-definition.ts';
import { unpackRecords } from '../../main/serde/records/packed-records.ts';
import { topicConfigDefinitions } from '../../main/broker/metadata/configs/topic-config-definitions.ts';
import { buildBatch } from '../../main/wire/records/batch-builder.ts';
import { RecordBatch } from '../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../main/wire/records/record.ts';
import type { Disk } from '../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import { FixtureRequestError, type FixtureClusterState, type FixturePartition, findReplica } from './fixture-world.ts';
import { measureKeyPlacement } from '../../main/serde/records/key-placement.ts';

const recordsPerBatch = 6;
/** The simulated segment files of a partition hold at most this many records. */
const recordsOnDisk = 1_800;
const batchesPerSegment = 130;
const batchesPerEntry = 4;
const moveMs = 2500;

type Input = Record<string, unknown>;

export class FixtureTopicEndpoints {
  readonly #world: FixtureClusterState;
  readonly #overrides = new Map<string, Map<string, string>>([['orders', new Map([['retention.ms', '172800000']])]]);
  readonly #disk: Disk;
  readonly #inspector: SegmentInspector;
  readonly #written = new Set<string>();
  /**
   * The keys and values that the user has produced, by topic, partition and offset. Every other offset reads as a
   * made-up sample record.
   */
  readonly #produced = new Map<string, { key: Buffer | null; value: Buffer | null }>();

  constructor(world: FixtureClusterState) {
    this.#world = world;
    this.#disk = new SimulatedWorld({ seed: 1 }).runtimeFor(1).disk;
    this.#inspector = new SegmentInspector(this.#disk, (id) => [`/clusters/default/node-${id}`]);
  }

  async request(endpoint: string, input: Input): Promise<unknown> {
    const topic = String(input['topic']);
    switch (endpoint) {
      case 'topic.validate':
        return this.#validate(input);
      case 'topic.configs':
        return { configs: this.#configs(topic) } satisfies TopicEndpointOutputs['topic.configs'];
      case 'topic.activity':
        return this.#world.topics.map(({ topic: name }, index) => ({
          topic: name,
          lastWrite: { kind: 'observed', wallMs: Date.now() },
          growth: { bytes: index * 1e6, periodMs: 600_000 },
          ...((input['topics'] as readonly string[]).includes(name) && {
            keeps: { kind: 'known', ...parseRetentionConfigs(this.#configs(name)) },
          }),
        })) satisfies TopicEndpointOutputs['topic.activity'];
      case 'topic.configDefaults':
        return { configs: this.#configs('') } satisfies TopicEndpointOutputs['topic.configDefaults'];
      case 'topic.alterConfigs':
        return this.#alterConfigs(topic, input);
      case 'topic.addPartitions':
        return this.#addPartitions(topic, input);
      case 'topic.electLeaders':
        return { results: [] } satisfies TopicEndpointOutputs['topic.electLeaders'];
      case 'topic.electionLosses':
        return { losses: this.#losses(topic) } satisfies TopicEndpointOutputs['topic.electionLosses'];
      case 'moves.preview':
        return { steps: ['The replicas move.'], warnings: [], obstacles: [], conclusions: [] };
      case 'moves.start':
        this.#move((input['request'] as { plan: Input }).plan);
        return { jobId: 'move' };
      case 'partitions.move':
        return this.#move(input);
      case 'topic.offsetsAt':
        return {
          offsets: this.#partitions(topic).map((one) => ({
            partition: one.partition,
            offset: Math.max(0, endOf(one) - 500),
            timestamp: Number(input['wallMs']),
          })),
        } satisfies TopicEndpointOutputs['topic.offsetsAt'];
      case 'topic.deleteRecords':
        return { results: [] } satisfies TopicEndpointOutputs['topic.deleteRecords'];
      case 'messages.positions':
        return this.#positions(topic, input);
      case 'messages.read':
        return this.#read(topic, input);
      case 'messages.lines':
        return this.#readLines(topic, input);
      case 'messages.one':
        return this.#message(
          this.#partition(topic, Number(input['partition'])),
          Number(input['offset']),
          Infinity,
          decoderFor(topic, input),
        );
      case 'messages.checkExpression':
        return {
          problem: problemOf(String(input['expression'])),
        } satisfies RecordEndpointOutputs['messages.checkExpression'];
      case 'messages.produce':
        return this.#produce(topic, input);
      case 'messages.produceMany':
        return {
          results: (input['records'] as Input[]).map((record) => {
            const { partition, baseOffset } = this.#produce(topic, record);
            return { partition, offset: baseOffset ?? -1 };
          }),
        } satisfies RecordEndpointOutputs['messages.produceMany'];
      case 'messages.import': {
        const results = unpackRecords(input['records'] as Uint8Array).map(({ partition, key, value }) => {
          const base64 = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString('base64');
          const produced = this.#produce(topic, { partition, key: base64(key), value: base64(value) });
          return { partition: produced.partition, offset: produced.baseOffset ?? -1 };
        });
        return summarizeResults(results, Number(input['firstTold']));
      }
      case 'messages.checkAccess':
        return { topic, topicId: topic } satisfies RecordEndpointOutputs['messages.checkAccess'];
      case 'messages.keyPlacement':
        return { topic, partitionCount: this.#partitions(topic).length, ...measureKeyPlacement([], null) };
      case 'messages.copy':
        return {
          results: (input['places'] as Input[]).map((source) => {
            const from = this.#partition(topic, Number(source['partition']));
            const { key, value } = this.#message(from, Number(source['offset']), Infinity, new RecordDecoder(topic));
            const { partition, baseOffset } = this.#produce(String(input['target']), { key, value });
            return { partition, offset: baseOffset ?? -1 };
          }),
        } satisfies RecordEndpointOutputs['messages.copy'];
      default:
        return this.#inspect(endpoint, input);
    }
  }

  #partitions(topic: string): readonly FixturePartition[] {
    return this.#world.partitions.filter((one) => one.topic === topic);
  }

  #partition(topic: string, number: number): FixturePartition {
    const found = this.#partitions(topic).find((one) => one.partition === number);
    if (!found) throw requestError('UNKNOWN_TOPIC_OR_PARTITION', `There is no ${topic}-${number}.`);
    return found;
  }

  #validate(input: Input): null {
    const replicationFactor = Number(input['replicationFactor']);
    const topic = String(input['topic']);
    if (this.#world.topics.some((one) => one.topic === topic))
      throw requestError('TOPIC_ALREADY_EXISTS', `Topic '${topic}' already exists.`);
    if (replicationFactor > 3)
      throw requestError(
        'INVALID_REPLICATION_FACTOR',
        `Unable to replicate the partition ${replicationFactor} time(s): The target replication factor of ${replicationFactor} cannot be reached because only 3 broker(s) are registered.`,
      );
    return null;
  }

  #configs(topic: string): readonly ConfigView[] {
    const overrides = this.#overrides.get(topic);
    return topicConfigDefinitions
      .filter((definition) => definition.isInternal !== true)
      .map((definition): ConfigView => {
        const override = overrides?.get(definition.name);
        const inherited =
          definition.name === 'min.insync.replicas'
            ? { name: definition.name, value: '2', source: 'static' as const }
            : {
                name: definition.brokerDefaultFrom ?? definition.name,
                value: definition.default ?? null,
                source: 'default' as const,
              };
        return {
          name: definition.name,
          value: override ?? inherited.value,
          source: override === undefined ? inherited.source : 'topic',
          kind: definition.type.toLowerCase() as ConfigKind,
          readOnly: false,
          sensitive: false,
          documentation: null,
          synonyms: [
            ...(override === undefined ? [] : [{ name: definition.name, value: override, source: 'topic' as const }]),
            inherited,
          ],
        };
      });
  }

  #alterConfigs(topic: string, input: Input): null {
    const overrides = new Map(this.#overrides.get(topic));
    for (const [name, value] of Object.entries(input['set'] as Record<string, string>)) {
      const definition = topicConfigDefinitions.find((one) => one.name === name);
      if (!definition) throw requestError('INVALID_CONFIG', `Unknown topic config name: ${name}`);
      const problem = findConfigValueError(definition, value);
      if (problem !== null) throw requestError('INVALID_CONFIG', problem);
      overrides.set(name, value);
    }
    for (const name of input['unset'] as string[]) overrides.delete(name);
    if (input['validateOnly'] !== true) this.#overrides.set(topic, overrides);
    return null;
  }

  #addPartitions(topic: string, input: Input): null {
    const now = this.#partitions(topic).length;
    const count = Number(input['count']);
    if (count <= now)
      throw requestError(
        'INVALID_PARTITIONS',
        `The topic ${topic} currently has ${now} partition(s); ${count} would not be an increase.`,
      );
    return null;
  }

  #losses(topic: string): TopicEndpointOutputs['topic.electionLosses']['losses'] {
    return this.#partitions(topic)
      .filter(({ leader }) => leader < 0)
      .map((one) => {
        const candidate = one.replicas.find(({ brokerId }) => !this.#world.isOffline(brokerId));
        const lastEndOffset = Math.max(...one.replicas.map(({ leo }) => Math.floor(leo)));
        return {
          partition: one.partition,
          lastEndOffset,
          brokerId: candidate?.brokerId ?? null,
          logEndOffset: candidate === undefined ? null : Math.floor(candidate.leo),
        };
      });
  }

  /**
   * Simulates reassignments that complete after `moveMs`, with no intermediate progress. A move whose `replicas` is
   * null cancels the partition's reassignment.
   */
  #move(input: Input): ReassignmentEndpointOutputs['partitions.move'] {
    const moves = input['moves'] as { topic: string; partition: number; replicas: number[] | null }[];
    for (const { topic, partition, replicas } of moves) {
      const one = this.#partition(topic, partition);
      const end = endOf(one);
      const before = one.replicas.filter(({ brokerId }) => one.move?.adding.includes(brokerId) !== true);
      const settle = (after: FixturePartition['replicas']): void => {
        delete one.move;
        one.replicas = after;
        one.isr = after.map(({ brokerId }) => brokerId);
        if (!one.isr.includes(one.leader)) one.leader = one.isr[0] ?? -1;
        one.changed = true;
      };
      if (replicas === null) {
        settle(before);
        continue;
      }
      const now = before.map(({ brokerId }) => brokerId);
      const move = {
        adding: replicas.filter((id) => !now.includes(id)),
        removing: now.filter((id) => !replicas.includes(id)),
      };
      one.move = move;
      one.replicas = [...before, ...move.adding.map((brokerId) => ({ brokerId, leo: end / 3 }))];
      one.changed = true;
      this.#world.after(moveMs, () => {
        if (one.move === move) settle(replicas.map((brokerId) => ({ brokerId, leo: endOf(one) })));
      });
    }
    return { refused: [], limitedBefore: [] };
  }

  #positions(topic: string, input: Input): RecordEndpointOutputs['messages.positions'] {
    const wanted = input['partitions'] as number[] | null;
    const partitions = this.#partitions(topic).filter((one) => wanted === null || wanted.includes(one.partition));
    const bounds = partitions.map((one) => ({
      partition: one.partition,
      logStartOffset: Math.max(0, endOf(one) - recordsOnDisk),
      endOffset: endOf(one),
    }));
    const from = input['from'] as { kind: string; offset?: number; count?: number };
    const positions = bounds.map(({ partition, logStartOffset, endOffset }) => {
      const countPerPartition = Math.ceil((from.count ?? 0) / Math.max(1, bounds.length));
      const offset =
        from.kind === 'oldest'
          ? logStartOffset
          : from.kind === 'last' || from.kind === 'time'
            ? endOffset - (from.kind === 'time' ? 60 : countPerPartition)
            : from.kind === 'offset'
              ? Math.min(endOffset, from.offset ?? 0)
              : endOffset;
      return { partition, offset: Math.max(logStartOffset, offset) };
    });
    return { positions, bounds, unanswered: [] };
  }

  async #read(topic: string, input: Input): Promise<RecordEndpointOutputs['messages.read']> {
    const positions = input['positions'] as { partition: number; offset: number }[];
    const until = new Map((input['until'] as typeof positions).map((one) => [one.partition, one.offset]));
    const endFor = (partition: number): number =>
      Math.min(until.get(partition) ?? Infinity, endOf(this.#partition(topic, partition)));
    if (Number(input['waitMs']) > 0 && positions.every((one) => one.offset >= endFor(one.partition)))
      await new Promise((resolve) => setTimeout(resolve, 100));
    const match = compileRecordMatcher({ text: String(input['text']), expression: String(input['expression']) });
    const decoder = decoderFor(topic, input);
    const messages: RecordEndpointOutputs['messages.read']['messages'][number][] = [];
    const share = Math.ceil(Number(input['limit']) / Math.max(1, positions.length));
    let scanned = 0;
    let scannedBytes = 0;
    const next = positions.map(({ partition, offset }) => {
      const view = this.#partition(topic, partition);
      let found = 0;
      let at = offset;
      for (; at < endFor(partition) && found < share && scanned < Number(input['scanMax']); at += 1) {
        const { record } = this.#record(view, at);
        scanned += 1;
        scannedBytes += record.sizeInBytes;
        if (match(new SearchableRecord(partition, record, decoder)) !== 'yes') continue;
        found += 1;
        messages.push(this.#message(view, at, Number(input['previewBytes']), decoder));
      }
      return { partition, offset: at };
    });
    return {
      messages: messages.sort((a, b) => Number(a.timestamp) - Number(b.timestamp) || a.partition - b.partition),
      positions: next,
      bounds: next.map(({ partition }) => {
        const end = endOf(this.#partition(topic, partition));
        return { partition, logStartOffset: Math.max(0, end - recordsOnDisk), endOffset: end };
      }),
      scanned,
      scannedBytes,
      failed: 0,
      undecoded: [],
      atEnd: next.every((one) => one.offset >= endFor(one.partition)),
      problems: [],
      gaps: [],
      throttledMs: 0,
    };
  }

  async #readLines(topic: string, input: Input): Promise<RecordEndpointOutputs['messages.lines']> {
    const { format, csvColumns } = input as InputOf<'messages.lines'>;
    const { messages, ...read } = await this.#read(topic, {
      ...input,
      limit: 1000,
      scanMax: 20_000,
      previewBytes: Infinity,
    });
    const exportFormat = ({ json: 'ndjson', csv: 'csv', values: 'raw', raw: 'raw' } as const)[format];
    const parts = createExportEncoder(exportFormat, csvColumns?.decoded === true).encodeChunk(messages);
    const lines = Buffer.concat(parts.map((part) => Buffer.from(part)));
    const counts = { count: messages.length, tombstones: 0, uncommitted: 0, guessed: 0, failedLookups: 0, flawed: [] };
    return { ...read, ...counts, lines };
  }

  #produce(topic: string, input: Input): RecordEndpointOutputs['messages.produce'] {
    const partition = this.#partition(topic, Number(input['partition'] ?? 0));
    const bytes = (name: string): Buffer | null =>
      input[name] === null ? null : Buffer.from(String(input[name]), 'base64');
    const offset = endOf(partition);
    this.#produced.set(`${topic}-${partition.partition}-${offset}`, { key: bytes('key'), value: bytes('value') });
    for (const replica of partition.replicas) replica.leo = Math.floor(replica.leo) + 1;
    partition.changed = true;
    return { partition: partition.partition, baseOffset: offset, tookMs: 3.2 };
  }

  #message(
    partition: FixturePartition,
    offset: number,
    previewBytes: number,
    decoder: RecordDecoder,
  ): RecordEndpointOutputs['messages.one'] {
    const { batch, record } = this.#record(partition, offset);
    const view = buildRecordView({ ...partition, transaction: 'none' }, batch, record, previewBytes);
    return { ...view, decoded: decoder.view(record, previewBytes) };
  }

  #record(partition: FixturePartition, offset: number) {
    const base = offset - (offset % recordsPerBatch);
    const batch = new RecordBatch(this.#batch(partition, base));
    for (const record of readBatchRecords(batch)) if (record.offset === offset) return { batch, record };
    throw requestError('NO_RECORD', `There is no record at offset ${offset}.`);
  }

  /**
   * Generates the batch at `baseOffset`. Keys and values are derived from the offset, so they are stable across calls.
   * Records that the user has produced keep their own key and value.
   */
  #batch(partition: FixturePartition, baseOffset: number): Buffer {
    const { topic } = partition;
    const records = Array.from({ length: recordsPerBatch }, (_, index) => {
      const offset = baseOffset + index;
      const produced = this.#produced.get(`${topic}-${partition.partition}-${offset}`);
      const customer = (offset * 7919 + partition.partition) % 500;
      const order = {
        order: offset,
        customer: `customer-${customer}`,
        items: (offset % 5) + 1,
        amount: (offset * 37) % 900,
      };
      return {
        key: produced ? produced.key : Buffer.from(`customer-${customer}`),
        value: produced ? produced.value : offset % 97 === 0 ? null : Buffer.from(JSON.stringify(order)),
        headers: offset % 5 === 0 ? [{ key: 'trace-id', value: Buffer.from(`t-${offset}`) }] : [],
        timestamp: this.#world.wallStartMs - (endOf(partition) - offset) * 5,
      };
    });
    const compression = Math.floor(baseOffset / recordsPerBatch) % 5 === 0 ? 'gzip' : 'none';
    return buildBatch(
      {
        baseOffset,
        partitionLeaderEpoch: partition.leaderEpoch,
        compression,
        producerId: 1000 + partition.partition,
        producerEpoch: 0,
        baseSequence: baseOffset,
      },
      records,
    );
  }

  async #inspect(endpoint: string, input: Input): Promise<unknown> {
    const partition = this.#partition(String(input['topic']), Number(input['partition']));
    const location = {
      topic: partition.topic,
      partition: partition.partition,
      brokerId: Number(input['brokerId']),
      baseOffset: Number(input['baseOffset']),
      position: Number(input['position']),
    };
    try {
      if (endpoint === 'partition.replicas') return this.#replicas(partition);
      this.#write(partition, location.brokerId);
      if (endpoint === 'partition.segments') return this.#inspector.segments(location);
      if (endpoint === 'partition.compaction') return await this.#inspector.compaction(location);
      if (endpoint === 'segment.batches')
        return this.#inspector.batches(location, location.position, Number(input['limit']));
      if (endpoint === 'partition.picture')
        return await this.#inspector.picture(input as Parameters<SegmentInspector['picture']>[0]);
      if (endpoint === 'segment.batch') return await this.#inspector.batch(location);
      if (endpoint === 'segment.record') return await this.#inspector.record(location, Number(input['index']));
    } catch (error) {
      if (error instanceof InspectionError) throw requestError(error.code, error.message);
      throw error;
    }
    throw requestError('UNKNOWN_ENDPOINT', `There is no ${endpoint}.`);
  }

  #replicas(partition: FixturePartition): SegmentEndpointOutputs['partition.replicas'] {
    for (const { brokerId } of partition.replicas) this.#write(partition, brokerId);
    const { topic } = partition;
    return {
      replicas: partition.replicas.map(({ brokerId }) =>
        this.#inspector.replica({ topic, partition: partition.partition, brokerId }),
      ),
      producers: [
        {
          producerId: 1000 + partition.partition,
          producerEpoch: 0,
          lastSequence: endOf(partition) - 1,
          lastTimestamp: this.#world.wallMs(),
          coordinatorEpoch: -1,
          currentTxnStartOffset: -1,
        },
      ],
      producersProblem: null,
    };
  }

  /**
   * Writes a replica's directory on first access: up to three segments, their indexes and the leader epoch checkpoint.
   */
  #write(partition: FixturePartition, brokerId: number): void {
    const directory = `/clusters/default/node-${brokerId}/${partition.topic}-${partition.partition}`;
    if (this.#written.has(directory)) return;
    if (findReplica(partition, brokerId) === null) return;
    this.#written.add(directory);
    this.#disk.makeDirectory(directory);
    const end = endOf(partition) - (endOf(partition) % recordsPerBatch);
    const start = Math.max(0, end - recordsOnDisk);
    for (let base = start; base < end || base === start; base += batchesPerSegment * recordsPerBatch)
      this.#writeSegment(partition, directory, base, Math.min(end, base + batchesPerSegment * recordsPerBatch));
    const epochs = Array.from({ length: partition.leaderEpoch + 1 }, (_, epoch) => {
      const from = epoch === 0 ? 0 : end - (partition.leaderEpoch - epoch + 1) * 120;
      return `${epoch} ${Math.max(0, from)}`;
    });
    this.#disk.writeFileAtomic(
      `${directory}/leader-epoch-checkpoint`,
      Buffer.from(`0\n${epochs.length}\n${epochs.join('\n')}\n`),
    );
  }

  #writeSegment(partition: FixturePartition, directory: string, base: number, end: number): void {
    const chunks: Buffer[] = [];
    const entries: number[][] = [];
    let position = 0;
    for (let offset = base; offset < end; offset += recordsPerBatch) {
      const bytes = this.#batch(partition, offset);
      const last = offset + recordsPerBatch - 1;
      if (chunks.length > 0 && chunks.length % batchesPerEntry === 0)
        entries.push([last - base, position, new RecordBatch(bytes).maxTimestamp]);
      chunks.push(bytes);
      position += bytes.length;
    }
    const index = Buffer.alloc(entries.length * 8);
    const times = Buffer.alloc(entries.length * 12);
    for (const [at, [offset = 0, entryPosition = 0, time = 0]] of entries.entries()) {
      index.writeInt32BE(offset, at * 8);
      index.writeInt32BE(entryPosition, at * 8 + 4);
      times.writeBigInt64BE(BigInt(time), at * 12);
      times.writeInt32BE(offset, at * 12 + 8);
    }
    const name = String(base).padStart(20, '0');
    this.#disk.writeFileAtomic(`${directory}/${name}.log`, Buffer.concat(chunks));
    this.#disk.writeFileAtomic(`${directory}/${name}.index`, index);
    this.#disk.writeFileAtomic(`${directory}/${name}.timeindex`, times);
  }
}

function endOf(partition: FixturePartition): number {
  return Math.floor(findReplica(partition, partition.leader)?.leo ?? partition.replicas[0]?.leo ?? 0);
}

function decoderFor(topic: string, input: Input): RecordDecoder {
  return new RecordDecoder(topic, input['decoders'] as DecoderChoices | undefined);
}

function problemOf(expression: string): string | null {
  try {
    if (expression.trim() !== '') compileFilter(expression);
    return null;
  } catch (error) {
    if (error instanceof FilterError) return `${error.message} (at character ${error.at + 1})`;
    throw error;
  }
}

function requestError(code: string, message: string): FixtureRequestError {
  return new FixtureRequestError({ code, message, advice: null });
}
