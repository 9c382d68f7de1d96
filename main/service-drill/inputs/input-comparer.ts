// Compares the inputs that a service committed during a drill with the results that it wrote. It uses only the Kafka
// protocol. Each comparison reads the logs again from the drill's start, so it keeps no records in between, and a
// truncation or an aborted transaction cannot outdate it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { ComparisonObstacle, InputComparison, UnansweredInputs } from '../../contract/unanswered-inputs.ts';
import { decodeUtf8 } from '../../core/encoding/bytes.ts';
import { isStreamsTopic } from '../../core/partitions/internal-topics.ts';
import { RecordIds, toPlainId } from '../../drills/program-under-test/record-ids.ts';
import { pause, waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RecordCursor, StoredRecord } from '../../wire/records/record.ts';
import type { CheckedResults } from './checked-results.ts';
import { chooseComparison, type Judgement } from './choose-comparison.ts';
import type { ObservedEffect } from './count-results.ts';
import type { FailurePeriod, ServiceExit } from './judge-inputs.ts';
import { listLogRanges, partitionName, readCommits, visitRecords, type LogRange } from './read-logs.ts';
import { countRepeatedResults } from './repeated-results.ts';
import { ResultMatcher, type ComparedInput } from './result-matcher.ts';

export type ComparedService = {
  readonly name: string;
  readonly groupIds: readonly string[];
  readonly inputTopics: readonly string[];
  /** Includes the topics that other members of the service's groups write. */
  readonly outputTopics: readonly string[];
  readonly effects: readonly ObservedEffect[];
  readonly isTransactional: boolean;
  /** The failures during which the service was undisturbed. */
  readonly otherFailures?: readonly number[];
  /** The exits that the drill caused, by the number of their failure. */
  readonly exits?: ReadonlyMap<number, readonly ServiceExit[]>;
  /** If this is set, its ids are the results, and the output topics are not read. */
  readonly check?: CheckedResults | null;
};

export type InputComparerOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly registry?: ConstructorParameters<typeof RecordIds>[1];
  /** A service with more inputs and results than this is not compared. */
  readonly recordsMax?: number;
};

type CheckedInput = { readonly input: Omit<ComparedInput, 'key'>; readonly record: StoredRecord };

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
    if (!isLast && service.check?.obstacle === 'checkHangs') return service.check.obstacle;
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
    const reading = (await attempt) ?? service.check?.obstacle ?? 'unreadable';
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
    const { check = null } = service;
    const writtenTopics = service.outputTopics.filter((topic) => !isStreamsTopic(topic) && !topic.startsWith('__'));
    const outputTopics = check === null ? writtenTopics : [];
    // A topic that the service both writes and reads, such as a retry topic, holds results.
    const readTopics = service.inputTopics.filter((topic) => !isStreamsTopic(topic) && !writtenTopics.includes(topic));
    if (outputTopics.length === 0 && check === null) return 'noResults';
    if (readTopics.length === 0) return 'irregular';
    if (startOffsets === null) return 'unreadable';
    const startOf = (range: LogRange): number => startOffsets.get(partitionName(range)) ?? 0;

    await client.refresh([...readTopics, ...outputTopics]);
    if (outputTopics.some((topic) => client.topic(topic) === null)) return 'unreadable';
    // In this order, the outputs include the results of all commits, and the inputs include those of all results.
    const commits = await readCommits(client, service.groupIds);
    const readMs = clock.wallMs();
    await check?.refresh();
    if (check?.obstacle === 'checkHangs') return check.obstacle;
    // A locked table, for example, may be readable at the next attempt.
    if (check?.obstacle) throw new Error('the check failed');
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
    const periods = this.#periods
      .filter(({ failure }) => !service.otherFailures?.includes(failure))
      .map((period) => ({ ...period, exits: service.exits?.get(period.failure) ?? [] }));
    const checkedInputs: CheckedInput[] = [];
    for (const range of inputs) {
      const { topic, partition } = range;
      const [start, committed] = [startOf(range), commits.get(partitionName(range)) ?? 0];
      await visit(range, (record) => {
        const { offset, timestamp: writtenMs } = record;
        const status = offset < start ? 'earlier' : offset < committed ? 'committed' : 'uncommitted';
        const input = { topic, partition, offset, writtenMs, status } as const;
        if (check === null) matcher.addInput({ ...input, key: toText(record.key()) });
        else checkedInputs.push({ input, record: record.toRecord() });
      });
      if (bytes > bytesMax) return 'tooLarge';
    }
    if (check !== null && !(await this.#matchChecked(matcher, check, checkedInputs, periods)))
      return 'checkMatchesNothing';
    for (const range of outputs) {
      const isComplete = await visit(range, (record, isOpen) => {
        const parts = [record.key(), record.value(), ...record.headers().map(({ value }) => value)];
        matcher.addResult(range.topic, parts.map(toText), record.timestamp, isOpen);
      });
      if (bytes > bytesMax) return 'tooLarge';
      if (!isComplete) return 'unreadable';
    }
    const matches = matcher.finish();
    this.#repeatedResults.set(service.name, matches && countRepeatedResults(matcher.resultTimes, periods));
    const { effects, isTransactional } = service;
    const timeErrorMs = check?.resolutionMs ?? 0;
    const circumstances = { periods, effects, isTransactional, readMs, timeErrorMs, inputTopics: readTopics };
    const judgement = chooseComparison(matcher, matches, circumstances);
    if (judgement === null) return 'irregular';
    const failures = check === null ? judgement.failures.map(withReadableKeys) : judgement.failures;
    return { ...judgement, failures, outputTopics };
  }

  /** Gives the matcher the inputs with their ids, and the results of those ids. Returns false if no input has a result. */
  async #matchChecked(
    matcher: ResultMatcher,
    check: CheckedResults,
    inputs: readonly CheckedInput[],
    periods: readonly FailurePeriod[],
  ): Promise<boolean> {
    const { clock, registry = () => null } = this.#options;
    const ids = new RecordIds(check.match, registry, clock);
    const writtenTimes = new Map<string, number[]>();
    for (const [topic, own] of Map.groupBy(inputs, ({ input }) => input.topic)) {
      const readIds = await ids.prepare(
        topic,
        own.map(({ record }) => record),
      );
      for (const { input, record } of own) {
        const [key = null] = readIds(input.partition, record).map(toPlainId);
        matcher.addInput({ ...input, key, isKeyTaken: key !== null && check.wasPresent(key, input.writtenMs) });
        if (key === null) continue;
        const times = writtenTimes.get(key) ?? [];
        times.push(input.writtenMs);
        writtenTimes.set(key, times);
      }
    }
    let hasResults = false;
    for (const [id, times] of writtenTimes)
      for (const atMs of check.dateResults(
        id,
        times.sort((one, other) => one - other),
        periods,
      )) {
        matcher.addStoredResult(id, atMs);
        hasResults = true;
      }
    return hasResults;
  }
}

const toText = (bytes: Buffer | null): string | null => bytes?.toString('latin1') ?? null;

/** Keys are compared with one character per byte. They are shown as UTF-8 text, or in hexadecimal if they are binary. */
function withReadableKeys(inputs: UnansweredInputs): UnansweredInputs {
  const places = inputs.places.map((place) => {
    const bytes = Buffer.from(place.key ?? '', 'latin1');
    const text = decodeUtf8(bytes);
    return { ...place, key: text === null || /\p{Cc}/u.test(text) ? `0x${bytes.toString('hex')}` : text };
  });
  return { ...inputs, places };
}
