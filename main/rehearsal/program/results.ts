// Collects the output ("results") of a user's program. It reads the output topics with read_committed, and runs the
// `check` command to list output outside Kafka.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { listOffsets } from '../../cluster/client/partition-leaders.ts';
import { compileValueExpression, type FilterScope } from '../../cluster/messages/filter-expression.ts';
import { MessageReader } from '../../cluster/messages/message-reader.ts';
import { RecordDecoder } from '../../cluster/messages/record-decoder.ts';
import { SearchableRecord } from '../../cluster/messages/record-scope.ts';
import { SchemaCache, type SchemaRegistryProvider } from '../../cluster/messages/schema-cache.ts';
import type { RawMessageView, PartitionOffset } from '../../contract/endpoints/messages.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import type { HelperCommandRunner } from './helper-commands.ts';
import type { ProgramPlan } from './program-plan.ts';

export type ProgramOutputRecord = {
  /** The output topic, or null if the output went to a system other than Kafka, such as a database. */
  readonly topic: string | null;
  /** The result's partition in the output topic, or −1 for a result outside Kafka. */
  readonly partition: number;
  readonly offset: number;
  /** The record's timestamp, capped at `seenMs`. Equal to `seenMs` for output to a system other than Kafka. */
  readonly atMs: number;
  /**
   * The wall-clock time at which this output record was first read. A transactional record can be read only after its
   * commit.
   */
  readonly seenMs: number;
  /** A lower bound for the wall-clock time at which the result was written. */
  readonly absentUntilMs: number;
  /** The id of the producer that wrote the result, or −1 if the producer is not idempotent. */
  readonly producerId: number;
};

export type ProgramOutputCollectorOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly plan: Pick<ProgramPlan, 'outputs' | 'match' | 'check'>;
  readonly commands: Pick<HelperCommandRunner, 'run'>;
  readonly registry: SchemaRegistryProvider;
  /** Returns the id of the input record that has this id or key, or null if there is none. */
  readonly findId: (text: string) => string | null;
};

const readOptions = {
  until: [],
  isolation: 'read_committed',
  limit: 1000,
  scanMax: 20_000,
  waitMs: 0,
  control: false,
  /** Read whole values, because the id of the originating input record may be anywhere in them. */
  previewBytes: Infinity,
} as const;

/** The ListOffsets timestamp that requests the end of a log. */
const latest = -1;
const checkEveryMs = 400;
const checkMsMax = 15_000;

export class ProgramOutputCollector {
  /**
   * The program's output records by input record id, in the order in which they were read from topics or from the check
   * command.
   */
  readonly copies = new Map<string, ProgramOutputRecord[]>();
  /**
   * The record ids that were already in the external sink (as listed by `plan.check`) before the program under test
   * started.
   */
  earlierIds: ReadonlySet<string> = new Set();
  /** Describes why the latest check failed. Null if it succeeded. */
  checkFailure: string | null = null;
  /** The wall-clock time at which the newest result was read. */
  lastSeenMs = 0;
  readonly #options: ProgramOutputCollectorOptions;
  /** The topics to read: the configured output topics, plus any added with `watch`. */
  readonly #topics: Set<string>;
  readonly #reader: MessageReader;
  readonly #schemas: SchemaCache;
  readonly #idOf: (scope: FilterScope) => unknown;
  readonly #positions = new Map<string, readonly PartitionOffset[]>();
  #foreignInTopics = 0;
  #foreignInCheck = 0;
  #hasCheckResults = false;
  #nextCheckMs = 0;
  /** The wall-clock time at which the latest successful check began. */
  #checkedMs = 0;

  /** Throws FilterError if `match` is not a valid expression. */
  constructor(options: ProgramOutputCollectorOptions) {
    const { client, clock, registry, plan } = options;
    this.#options = options;
    this.#topics = new Set(plan.outputs);
    this.#reader = new MessageReader(client, clock);
    this.#schemas = new SchemaCache(registry, clock);
    this.#idOf = compileValueExpression(plan.match ?? 'key');
  }

  /**
   * The number of outputs that match no input record, both in the output topics and in the external sink. Ids in
   * `earlierIds` are not counted.
   */
  get foreign(): number {
    return this.#foreignInTopics + this.#foreignInCheck;
  }

  /**
   * Saves the record ids that are already in the external sink, so that they are not attributed to this run. Call this
   * before starting the program under test.
   */
  async open(): Promise<void> {
    this.earlierIds = new Set(await this.#runCheck());
  }

  /**
   * Fetches new output. A failed topic read is retried by the next poll, because a broker may be temporarily down.
   * Throws if the user's command for listing external output (`plan.check`) is missing, or fails although an earlier
   * poll found output with it.
   */
  async poll(): Promise<void> {
    await Promise.allSettled([...this.#topics].map((topic) => this.#pollTopic(topic)));
    await this.#pollCheck();
  }

  /**
   * Adds a topic to read besides the output topics, such as a dead-letter topic. Only its records that contain an input
   * record's id are collected.
   */
  watch(topic: string): void {
    this.#topics.add(topic);
  }

  /**
   * Fetches new output and returns whether it has reached the end of every topic. It may not have, for example if a
   * partition is unavailable or a transaction is open.
   */
  async readToEnd(): Promise<boolean> {
    const { client } = this.#options;
    const topics = [...this.#topics];
    const findEnds = async () => {
      await client.refresh(topics);
      const topicPartitions = topics.flatMap((topic) =>
        (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ topic, partition })),
      );
      return listOffsets(client, topicPartitions, { timestamp: latest });
    };
    const ends = await findEnds().catch(() => null);
    if (ends === null) return false;
    this.#nextCheckMs = 0;
    await this.poll();
    return ends.every(({ topic, partition, offset, errorCode }) => {
      const position = this.#positions.get(topic)?.find((each) => each.partition === partition);
      return errorCode === ErrorCode.NONE && (position?.offset ?? 0) >= offset;
    });
  }

  async #pollTopic(topic: string): Promise<void> {
    const { client, clock, findId, plan } = this.#options;
    const isOutput = plan.outputs.includes(topic);
    let positions = this.#positions.get(topic) ?? [];
    if (positions.length === 0) {
      await client.refresh([topic]);
      positions = (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ partition, offset: 0 }));
    }
    const response = await this.#reader.read({ ...readOptions, topic, positions });
    const seenMs = clock.wallMs();
    const decoder = await this.#decoderFor(topic, response.messages);
    this.#positions.set(topic, response.positions);
    for (const message of response.messages) {
      const { partition, offset, timestamp, batch } = message;
      const text = this.#idIn(new SearchableRecord(partition, storedRecordOf(message), decoder));
      const id = (text === null ? null : findId(text)) ?? (isOutput ? null : this.#searchId(message));
      if (id === null) {
        if (isOutput) this.#foreignInTopics += 1;
        continue;
      }
      // Cap the timestamp at the time of the read, because the program can set any timestamp in a topic that does not
      // use LogAppendTime.
      const atMs = Math.min(seenMs, Number(timestamp));
      this.#add(id, { topic, partition, offset, atMs, seenMs, absentUntilMs: atMs, producerId: batch.producerId });
    }
  }

  /**
   * Returns a decoder that has the schemas of these messages. Throws if a schema lookup fails, so that the next poll
   * reads the messages again instead of counting them as unmatched.
   */
  async #decoderFor(topic: string, messages: readonly RawMessageView[]): Promise<RecordDecoder> {
    const table = this.#schemas.tableFor(topic);
    const decoder = new RecordDecoder(topic, undefined, table);
    const records = messages.map(storedRecordOf);
    for (let missing = decoder.missingSchemas(records); missing !== null; missing = decoder.missingSchemas(records)) {
      await this.#schemas.resolve(topic, table, missing);
    }
    for (const lookup of [...table.key.known.values(), ...table.value.known.values()]) {
      if (lookup.status === 'failed') throw new Error(lookup.reason);
    }
    return decoder;
  }

  #idIn(scope: FilterScope): string | null {
    try {
      const id = this.#idOf(scope);
      return ['string', 'number', 'bigint'].includes(typeof id) ? String(id) : null;
    } catch {
      // The `match` expression failed for this record, so it has no id.
      return null;
    }
  }

  /**
   * Searches the whole key and value for an input record's id. This is needed for dead-letter records, which usually do
   * not have the output format that the `match` expression expects.
   */
  #searchId({ key, value }: RawMessageView): string | null {
    const texts = [key, value].map((part) => Buffer.from(part ?? '', 'base64').toString('latin1'));
    const words = texts.flatMap((text) => [text, ...text.split(/[^\w-]+/)]);
    return words.map(this.#options.findId).find((id) => id !== null) ?? null;
  }

  async #pollCheck(): Promise<void> {
    const { clock, findId } = this.#options;
    if (clock.monotonicMs() < this.#nextCheckMs) return;
    const [absentUntilMs, startMs] = [this.#checkedMs, clock.wallMs()];
    const words = await this.#runCheck();
    if (this.checkFailure === null) this.#checkedMs = startMs;
    this.#nextCheckMs = clock.monotonicMs() + checkEveryMs;
    const counts = new Map<string, number>();
    this.#foreignInCheck = 0;
    for (const word of words) {
      const id = findId(word);
      if (id !== null) counts.set(id, (counts.get(id) ?? 0) + 1);
      else if (!this.earlierIds.has(word)) this.#foreignInCheck += 1;
    }
    this.#hasCheckResults ||= counts.size > 0;
    const seenMs = clock.wallMs();
    for (const [id, count] of counts) {
      const known = this.copies.get(id)?.filter(({ topic }) => topic === null).length ?? 0;
      for (let copy = known; copy < count; copy++) {
        this.#add(id, { topic: null, partition: -1, offset: -1, atMs: seenMs, seenMs, absentUntilMs, producerId: -1 });
      }
    }
  }

  /**
   * Runs the user's command for listing external output (`plan.check`), and returns the record ids that it prints.
   * Failures are tolerated until the command has found output once, because it may query a table that the program has
   * not created yet.
   */
  async #runCheck(): Promise<readonly string[]> {
    const { plan, commands } = this.#options;
    if (plan.check === null) return [];
    const { lines, failure, isMissing } = await commands.run(plan.check, checkMsMax);
    this.checkFailure = failure;
    if (failure === null) return lines.flatMap((line) => line.split(/[\s,]+/).filter((word) => word !== ''));
    if (isMissing || this.#hasCheckResults) throw new Error(`the check command failed with ${failure}`);
    return [];
  }

  #add(id: string, result: ProgramOutputRecord): void {
    this.lastSeenMs = result.seenMs;
    const known = this.copies.get(id);
    if (known === undefined) this.copies.set(id, [result]);
    else known.push(result);
  }
}

function storedRecordOf({ offset, timestamp, sequence, key, value, headers }: RawMessageView): StoredRecord {
  const bytes = (text: string | null): Buffer | null => (text === null ? null : Buffer.from(text, 'base64'));
  return {
    offset,
    timestamp: Number(timestamp),
    exactTimestamp: timestamp,
    sequence,
    key: bytes(key),
    value: bytes(value),
    headers: headers.map((header) => ({ key: header.key, value: bytes(header.value) })),
    sizeInBytes: 0,
  };
}
