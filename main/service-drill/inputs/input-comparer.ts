// Compares the inputs that a service committed during a drill with the results that it wrote. It uses only the Kafka
// protocol. Each comparison reads the logs again from the drill's start, so it keeps no records in between, and a
// truncation or an aborted transaction cannot outdate it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { ComparisonObstacle, InputComparison } from '../../contract/unanswered-inputs.ts';
import { pause, waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RecordCursor } from '../../wire/records/record.ts';
import { chooseComparison, type Judgement } from './choose-comparison.ts';
import type { ObservedEffect } from './count-results.ts';
import type { FailurePeriod } from './judge-inputs.ts';
import { listLogRanges, partitionName, readCommits, visitRecords, type LogRange } from './read-logs.ts';
import { countRepeatedResults } from './repeated-results.ts';
import { ResultMatcher } from './result-matcher.ts';

export type ComparedService = {
  readonly name: string;
  readonly groupIds: readonly string[];
  readonly inputTopics: readonly string[];
  /** Includes the topics that other members of the service's groups write. */
  readonly outputTopics: readonly string[];
  readonly effects: readonly ObservedEffect[];
  readonly isTransactional: boolean;
};

export type InputComparerOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  /** A service with more inputs and results than this is not compared. */
  readonly recordsMax?: number;
};

type Reading = (Judgement & InputComparison) | ComparisonObstacle;

const defaultRecordsMax = 500_000;
const bytesMax = 256 * 1024 * 1024;
/** This many earlier inputs of each partition are read too, because their results may be written during the drill. */
const earlierInputsMax = 500;
const attemptsMax = 4;
const retryMs = 500;
/** The last comparison waits for late results in steps of this length, until none arrives and the rest are overdue. */
const lateResultsMs = 12_000;
const lateResultStepsMax = 10;

/** Kafka Streams keeps its own state in these topics. */
const isStreamsTopic = (topic: string): boolean => /-(changelog|repartition)$/.test(topic);

export class InputComparer {
  readonly #options: InputComparerOptions;
  readonly #periods: FailurePeriod[] = [];
  readonly #repeatedResults = new Map<string, readonly number[] | null>();
  /** The number of records in the latest reading of each service. */
  readonly #recordCounts = new Map<string, number>();
  /** The services whose latest reading gave a comparison. */
  readonly #comparable = new Set<string>();
  /** One service is read at a time, which bounds the memory. */
  #latestReading: Promise<unknown> = Promise.resolve();
  #hasStarted = false;
  /** The end offsets at the drill's start, by the partition's name. Null if they could not be read. */
  #startOffsets: ReadonlyMap<string, number> | null = null;

  constructor(options: InputComparerOptions) {
    this.#options = options;
  }

  /**
   * Call this with null at the drill's start, with a failure's number just before it begins, and with null after the
   * recovery from it, which may have been `agoMs` earlier. Only the first call sends requests. It never throws.
   */
  async mark(failure: number | null, agoMs = 0): Promise<void> {
    const { client, clock } = this.#options;
    const nowMs = clock.wallMs() - agoMs;
    const last = this.#periods.pop();
    if (last !== undefined) this.#periods.push({ ...last, untilMs: Math.min(last.untilMs, nowMs) });
    if (failure !== null) this.#periods.push({ failure, fromMs: nowMs, untilMs: Infinity });
    if (this.#hasStarted) return;
    this.#hasStarted = true;
    this.#startOffsets = await this.#retry(null, async () => {
      await client.refresh(null);
      const topics = client.topics().flatMap(({ name, isInternal }) => (isInternal ? [] : name));
      return new Map((await listLogRanges(client, topics)).map((range) => [partitionName(range), range.until]));
    });
  }

  /** The number of records that a comparison of all services has to read, as of their latest readings. */
  get recordCount(): number {
    return this.#recordCounts.values().reduce((sum, count) => sum + count, 0);
  }

  /**
   * Call this while the cluster is healthy. It never throws. Only the last comparison can be certain, because it alone
   * waits for late results.
   */
  async compare(
    service: ComparedService,
    { isLast, signal }: { readonly isLast: boolean; readonly signal: AbortSignal },
  ): Promise<InputComparison | ComparisonObstacle> {
    const wasComparable = this.#comparable.has(service.name);
    let reading = await this.#readInTurn(service, signal);
    if (isLast && wasComparable && reading === 'irregular') {
      // It may only have been behind at that moment.
      await this.#waitForLateResults(signal);
      reading = await this.#readInTurn(service, signal);
    }
    let isSettled = false;
    for (let step = 0; isLast && step < lateResultStepsMax; step++) {
      if (typeof reading === 'string' || reading.missingCount === 0 || (isSettled && !reading.isPending)) break;
      const before = reading.missingCount;
      await this.#waitForLateResults(signal);
      reading = await this.#readInTurn(service, signal);
      isSettled = typeof reading !== 'string' && reading.missingCount === before;
    }
    if (typeof reading === 'string') return reading;
    const { missingCount: _missingCount, isPending: _isPending, ...comparison } = reading;
    return { ...comparison, isCertain: comparison.isCertain && isSettled };
  }

  async #readInTurn(service: ComparedService, signal: AbortSignal): Promise<Reading> {
    const attempt = this.#latestReading.then(() => this.#retry(signal, () => this.#read(service, signal)));
    this.#latestReading = attempt;
    const reading = (await attempt) ?? 'unreadable';
    if (typeof reading === 'string') this.#comparable.delete(service.name);
    else this.#comparable.add(service.name);
    return reading;
  }

  /** Returns the results that a service wrote again in each failure, as of its latest comparison. A filter has such counts too. */
  findRepeatedResults(name: string): readonly number[] | null {
    return this.#repeatedResults.get(name) ?? null;
  }

  async #waitForLateResults(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    let onAbort = (): void => undefined;
    const aborted = new Promise<void>((resolve) => (onAbort = () => resolve()));
    signal.addEventListener('abort', onAbort);
    await waitAtMost(this.#options.clock, lateResultsMs, aborted);
    signal.removeEventListener('abort', onAbort);
  }

  async #retry<Result>(signal: AbortSignal | null, attempt: () => Promise<Result>): Promise<Result | null> {
    for (let count = 0; count < attemptsMax && signal?.aborted !== true; count++) {
      if (count > 0) await pause(this.#options.clock, retryMs);
      try {
        return await attempt();
      } catch {
        this.#options.client.passOverPreferred();
      }
    }
    return null;
  }

  async #read(service: ComparedService, signal: AbortSignal): Promise<Reading> {
    const { client, clock, recordsMax = defaultRecordsMax } = this.#options;
    const startOffsets = this.#startOffsets;
    const outputTopics = service.outputTopics.filter((topic) => !isStreamsTopic(topic) && !topic.startsWith('__'));
    // A topic that the service both writes and reads, such as a retry topic, holds results.
    const readTopics = service.inputTopics.filter((topic) => !isStreamsTopic(topic) && !outputTopics.includes(topic));
    if (outputTopics.length === 0) return 'noResults';
    if (readTopics.length === 0) return 'irregular';
    if (startOffsets === null) return 'unreadable';
    const startOf = (range: LogRange): number => startOffsets.get(partitionName(range)) ?? 0;

    await client.refresh([...readTopics, ...outputTopics]);
    if (outputTopics.some((topic) => client.topic(topic) === null)) return 'unreadable';
    // In this order, the outputs include the results of all commits, and the inputs include those of all results.
    const commits = await readCommits(client, service.groupIds);
    const readMs = clock.wallMs();
    const outputLogs = await listLogRanges(client, outputTopics);
    const inputLogs = await listLogRanges(client, readTopics);
    if (outputLogs.some((log) => log.from > startOf(log) || log.until < startOf(log))) return 'unreadable';
    const outputs = outputLogs.map((log) => ({ ...log, from: startOf(log) }));
    const inputs = inputLogs.map((log) => ({ ...log, from: Math.max(log.from, startOf(log) - earlierInputsMax) }));
    const recordCount = [...inputs, ...outputs].reduce((sum, { from, until }) => sum + until - from, 0);
    this.#recordCounts.set(service.name, recordCount > recordsMax ? 0 : recordCount);
    if (recordCount > recordsMax) return 'tooLarge';

    const matcher = new ResultMatcher();
    const overLimit = new AbortController();
    let bytes = 0;
    const visit = (range: LogRange, take: (record: RecordCursor, isOpen: boolean) => void): Promise<boolean> =>
      visitRecords(client, range, AbortSignal.any([signal, overLimit.signal]), (record, isOpen) => {
        bytes += record.sizeInBytes;
        if (bytes > bytesMax) overLimit.abort();
        else take(record, isOpen);
      }).catch((error: unknown) => {
        if (bytes <= bytesMax) throw error;
        return false;
      });
    for (const range of inputs) {
      const { topic, partition } = range;
      const [start, committed] = [startOf(range), commits.get(partitionName(range)) ?? 0];
      await visit(range, (record) => {
        const { offset, timestamp: writtenMs } = record;
        const status = offset < start ? 'earlier' : offset < committed ? 'committed' : 'uncommitted';
        matcher.addInput({ topic, partition, offset, writtenMs, status, key: toText(record.key()) });
      });
    }
    for (const range of outputs) {
      const isComplete = await visit(range, (record, isOpen) => {
        const parts = [record.key(), record.value(), ...record.headers().map(({ value }) => value)];
        matcher.addResult(range.topic, parts.map(toText), record.timestamp, isOpen);
      });
      if (bytes > bytesMax) return 'tooLarge';
      if (!isComplete) return 'unreadable';
    }
    const [matches, periods] = [matcher.finish(), this.#periods];
    this.#repeatedResults.set(service.name, matches && countRepeatedResults(matcher.resultTimes, periods));
    const { effects, isTransactional } = service;
    const circumstances = { periods, effects, isTransactional, readMs, inputTopics: readTopics };
    const judgement = chooseComparison(matcher, matches, circumstances);
    return judgement === null ? 'irregular' : { ...judgement, outputTopics };
  }
}

const toText = (bytes: Buffer | null): string | null => bytes?.toString('latin1') ?? null;
