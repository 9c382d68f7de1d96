// Collects the output ("results") of the program under test. Output topics are read with read_committed. If the program
// writes to another system, such as a database, a user-supplied command (`plan.check`) lists the record ids stored
// there.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { listOffsets } from '../../cluster/client/partition-leaders.ts';
import { RecordReader } from '../../records/io/record-reader.ts';
import type { SchemaRegistryProvider } from '../../records/io/schema-cache.ts';
import type { RawRecordView, PartitionOffset } from '../../contract/endpoints/records.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { listPossibleIds } from '../common/possible-ids.ts';
import type { HelperCommandRunner } from './helper-command-runner.ts';
import type { ProgramPlan } from './program-plan.ts';
import { listPrintedIds, RecordIds, toPlainId } from './record-ids.ts';

export type ProgramOutputRecord = {
  /** The output topic, or null if the output went to a system other than Kafka, such as a database. */
  readonly topic: string | null;
  /** The partition in the output topic, or −1 if the output went to another system, such as a database. */
  readonly partition: number;
  readonly offset: number;
  /**
   * The record's timestamp, capped at the time when it was first read (`seenMs`). Output to another system, such as a
   * database, has no timestamp and uses `seenMs`.
   */
  readonly atMs: number;
  /**
   * The wall-clock time at which this output record was first read. A transactional record can be read only after its
   * commit.
   */
  readonly seenMs: number;
  /** A lower bound for the wall-clock time at which this output was written. */
  readonly absentUntilMs: number;
  /**
   * The id of the producer that wrote the output, or −1 if the producer is not idempotent or the output went to another
   * system.
   */
  readonly producerId: number;
};

export type ProgramOutputCollectorOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly plan: Pick<ProgramPlan, 'outputs' | 'match' | 'check'>;
  readonly commands: Pick<HelperCommandRunner, 'run'>;
  readonly registry: SchemaRegistryProvider;
  /**
   * Resolves `text`, which may be the id or the key of an input record, to the record's id. Returns null if no record
   * matches.
   */
  readonly findId: (text: string) => string | null;
};

const readOptions = {
  until: [],
  isolation: 'read_committed',
  limit: 1000,
  scanMax: 20_000,
  waitMs: 0,
  control: false,
  /** Do not truncate values: the id that links an output record to its input record may be anywhere in the value. */
  previewBytes: Infinity,
} as const;

/** The ListOffsets timestamp that requests the end of a log. */
const latest = -1;
const checkIntervalMs = 400;
const checkMsMax = 15_000;

export class ProgramOutputCollector {
  /**
   * The output records of the program under test, keyed by input record id. Each list is in the order in which its
   * records were read.
   */
  readonly copies = new Map<string, ProgramOutputRecord[]>();
  /**
   * The record ids that were already in the external sink (as listed by `plan.check`) before the program under test
   * started.
   */
  earlierIds: ReadonlySet<string> = new Set();
  /** Describes why the latest check failed. Null if it succeeded. */
  checkFailure: string | null = null;
  /** Whether a result that `plan.match` could not attribute has the id of an input record elsewhere in it. */
  hasMisplacedIds = false;
  /** The wall-clock time at which the newest result was read. */
  lastSeenMs = 0;
  readonly #options: ProgramOutputCollectorOptions;
  /** The topics to read: the configured output topics, plus any added with `watch`. */
  readonly #topics: Set<string>;
  readonly #reader: RecordReader;
  readonly #ids: RecordIds;
  readonly #positions = new Map<string, readonly PartitionOffset[]>();
  readonly #ignoredTopics = new Set<string>();
  #lastPoll: Promise<void> = Promise.resolve();
  #pendingPolls = 0;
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
    this.#reader = new RecordReader(client, clock);
    this.#ids = new RecordIds(plan.match ?? 'key', registry, clock);
  }

  /**
   * The number of outputs whose id matches none of this run's input records. Ids that the `plan.check` command already
   * listed before the run are not counted.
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
   * Throws if the user's `plan.check` command fails fatally (see `#runCheck`).
   */
  poll(): Promise<void> {
    // Polls run one after another. Two at once would read from the same positions, and count each result twice.
    this.#pendingPolls += 1;
    const polled = this.#lastPoll
      .then(() => Promise.allSettled([...this.#topics].map((topic) => this.#pollTopic(topic))))
      .then(() => this.#pollCheck())
      .finally(() => (this.#pendingPolls -= 1));
    this.#lastPoll = polled.catch(() => undefined);
    return polled;
  }

  get isPolling(): boolean {
    return this.#pendingPolls > 0;
  }

  /**
   * Adds a topic to read besides the output topics, such as a dead-letter topic. Records in it that did not originate
   * from this test are ignored.
   */
  watch(topic: string): void {
    if (!this.#ignoredTopics.has(topic)) this.#topics.add(topic);
  }

  /** Stops reading a topic that `watch` added, and forgets what it held. */
  ignore(topic: string): void {
    this.#ignoredTopics.add(topic);
    this.#topics.delete(topic);
    for (const [id, copies] of this.copies) {
      const kept = copies.filter((copy) => copy.topic !== topic);
      if (kept.length === 0) this.copies.delete(id);
      else this.copies.set(id, kept);
    }
  }

  /**
   * Fetches new output. Returns false if a topic could not be read to its end, for example because a partition is
   * unavailable or a transaction is open.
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
    const { client, clock, plan } = this.#options;
    const isOutput = plan.outputs.includes(topic);
    let positions = this.#positions.get(topic) ?? [];
    if (positions.length === 0) {
      await client.refresh([topic]);
      positions = (client.topic(topic)?.partitions ?? []).map((_, partition) => ({ partition, offset: 0 }));
    }
    const response = await this.#reader.read({ ...readOptions, topic, positions });
    const seenMs = clock.wallMs();
    const readIds = await this.#ids.prepare(topic, response.messages.map(storedRecordOf));
    if (this.#ignoredTopics.has(topic)) return;
    this.#positions.set(topic, response.positions);
    for (const message of response.messages) {
      const { partition, offset, timestamp, batch } = message;
      const texts = readIds(partition, storedRecordOf(message));
      const matched = texts.flatMap((text) => this.#findId(text) ?? []);
      const ids = matched.length > 0 ? matched : [this.#searchId(message) ?? []].flat();
      if (isOutput && matched.length === 0) {
        this.#foreignInTopics += 1;
        this.hasMisplacedIds ||= ids.length > 0;
        continue;
      }
      // Cap the timestamp at the time of the read, because the program can set any timestamp in a topic that does not
      // use LogAppendTime.
      const atMs = Math.min(seenMs, Number(timestamp));
      for (const id of ids)
        this.#add(id, { topic, partition, offset, atMs, seenMs, absentUntilMs: atMs, producerId: batch.producerId });
    }
  }

  #findId(text: string): string | null {
    const { findId } = this.#options;
    return findId(text) ?? findId(toPlainId(text));
  }

  /**
   * Searches the whole key and value for the id of a test record. Dead-letter records need this, because they usually
   * do not have the id in the same field as normal output.
   */
  #searchId({ key, value }: RawRecordView): string | null {
    const texts = [key, value].map((part) => Buffer.from(part ?? '', 'base64').toString('latin1'));
    return (
      listPossibleIds(texts)
        .map(this.#options.findId)
        .find((id) => id !== null) ?? null
    );
  }

  async #pollCheck(): Promise<void> {
    const { clock } = this.#options;
    if (clock.monotonicMs() < this.#nextCheckMs) return;
    const [absentUntilMs, startMs] = [this.#checkedMs, clock.wallMs()];
    const words = await this.#runCheck();
    if (this.checkFailure === null) this.#checkedMs = startMs;
    this.#nextCheckMs = clock.monotonicMs() + checkIntervalMs;
    const counts = new Map<string, number>();
    this.#foreignInCheck = 0;
    for (const word of words) {
      const id = this.#findId(word);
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
   * Runs the user's `plan.check` command and returns the ids that it prints. These are the ids of the records stored in
   * an external system, such as a database.
   *
   * Failures are tolerated until the command has listed a record of this run, because the program under test may not
   * have created its table yet. This method always throws if the command is missing.
   */
  async #runCheck(): Promise<readonly string[]> {
    const { plan, commands } = this.#options;
    if (plan.check === null) return [];
    const { lines, failure, isMissing } = await commands.run(plan.check, checkMsMax);
    this.checkFailure = failure;
    if (failure === null) return listPrintedIds(lines);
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

function storedRecordOf({ offset, timestamp, sequence, key, value, headers }: RawRecordView): StoredRecord {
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
