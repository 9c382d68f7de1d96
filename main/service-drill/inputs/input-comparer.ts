// Compares the inputs that a service committed during a drill with the results that it wrote. It uses only the Kafka
// protocol. Each comparison reads the logs again from the drill's start, so it keeps no records in between, and a
// truncation or an aborted transaction cannot outdate it.

import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { InputComparison } from '../../contract/unanswered-inputs.ts';
import { pause, waitAtMost } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RecordCursor } from '../../wire/records/record.ts';
import { judgeInputs, type FailurePeriod, type InputJudgement, type LostResults } from './judge-inputs.ts';
import { listLogRanges, partitionName, readCommits, visitRecords, type LogRange } from './read-logs.ts';
import { countRepeatedResults } from './repeated-results.ts';
import { ResultMatcher } from './result-matcher.ts';

export type ComparedService = {
  readonly name: string;
  readonly groupIds: readonly string[];
  readonly inputTopics: readonly string[];
  /** Includes the topics that other members of the service's groups write. */
  readonly outputTopics: readonly string[];
  /** The service's acknowledged results that the brokers lost. */
  readonly lostRecords: readonly LostResults[];
};

export type InputComparerOptions = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  /** A service with more inputs and results than this is not compared. */
  readonly recordsMax?: number;
};

type Reading = InputJudgement & InputComparison;

const defaultRecordsMax = 200_000;
const bytesMax = 128 * 1024 * 1024;
/** This many earlier inputs of each partition are read too, because their results may be written during the drill. */
const earlierInputsMax = 500;
const attemptsMax = 4;
const retryMs = 500;
/** The last comparison waits for late results in steps of this length, until none arrives and the rest are overdue. */
const lateResultsMs = 12_000;
const lateResultStepsMax = 10;

/** Kafka Streams keeps its own state in these topics. */
const isStreamsTopic = (topic: string): boolean => /-(changelog|repartition)$/.test(topic);

class TooManyBytesError extends Error {}

export class InputComparer {
  readonly #options: InputComparerOptions;
  readonly #periods: FailurePeriod[] = [];
  readonly #repeatedResults = new Map<string, readonly number[] | null>();
  #hasStarted = false;
  /** The end offsets at the drill's start, by the partition's name. Null if they could not be read. */
  #startOffsets: ReadonlyMap<string, number> | null = null;

  constructor(options: InputComparerOptions) {
    this.#options = options;
  }

  /**
   * Call this with null at the drill's start, with a failure's number just before it begins, and with null after the
   * recovery from it. Only the first call sends requests. It never throws.
   */
  async mark(failure: number | null): Promise<void> {
    const { client, clock } = this.#options;
    const nowMs = clock.wallMs();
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

  /**
   * Call this while the cluster is healthy. It never throws, and returns null if the service cannot be compared. Only
   * the last comparison can be certain, because it alone waits for late results.
   */
  async compare(
    service: ComparedService,
    { isLast, signal }: { readonly isLast: boolean; readonly signal: AbortSignal },
  ): Promise<InputComparison | null> {
    const read = (): Promise<Reading | null> => this.#retry(signal, () => this.#read(service, signal));
    let reading = await read();
    let isSettled = false;
    for (let step = 0; isLast && step < lateResultStepsMax; step++) {
      if (reading === null || reading.overtaken === 0) break;
      if (isSettled && reading.failures.every(({ awaited }) => awaited === 0)) break;
      const before = reading.overtaken;
      await this.#waitForLateResults(signal);
      reading = await read();
      isSettled = reading?.overtaken === before;
    }
    if (reading === null) return null;
    const { isCertain, inputTopics, outputTopics, failures } = reading;
    return { isCertain: isCertain && isSettled, inputTopics, outputTopics, failures };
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
      } catch (error) {
        if (error instanceof TooManyBytesError) break;
        this.#options.client.passOverPreferred();
      }
    }
    return null;
  }

  async #read(service: ComparedService, signal: AbortSignal): Promise<Reading | null> {
    const { client, clock, recordsMax = defaultRecordsMax } = this.#options;
    const startOffsets = this.#startOffsets;
    const outputTopics = service.outputTopics.filter((topic) => !isStreamsTopic(topic) && !topic.startsWith('__'));
    // A topic that the service both writes and reads, such as a retry topic, holds results.
    const readTopics = service.inputTopics.filter((topic) => !isStreamsTopic(topic) && !outputTopics.includes(topic));
    if (startOffsets === null || outputTopics.length === 0 || readTopics.length === 0) return null;
    const startOf = (range: LogRange): number => startOffsets.get(partitionName(range)) ?? 0;

    await client.refresh([...readTopics, ...outputTopics]);
    if (outputTopics.some((topic) => client.topic(topic) === null)) return null;
    // In this order, the outputs include the results of all commits, and the inputs include those of all results.
    const commits = await readCommits(client, service.groupIds);
    const readMs = clock.wallMs();
    const outputLogs = await listLogRanges(client, outputTopics);
    const inputLogs = await listLogRanges(client, readTopics);
    if (outputLogs.some((log) => log.from > startOf(log) || log.until < startOf(log))) return null;
    const outputs = outputLogs.map((log) => ({ ...log, from: startOf(log) }));
    const inputs = inputLogs.map((log) => ({ ...log, from: Math.max(log.from, startOf(log) - earlierInputsMax) }));
    if ([...inputs, ...outputs].reduce((sum, { from, until }) => sum + until - from, 0) > recordsMax) return null;

    const matcher = new ResultMatcher();
    let bytes = 0;
    const visit = (range: LogRange, take: (record: RecordCursor) => void): Promise<boolean> =>
      visitRecords(client, range, signal, (record) => {
        bytes += record.sizeInBytes;
        if (bytes > bytesMax) throw new TooManyBytesError();
        take(record);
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
      const isComplete = await visit(range, (record) => {
        const parts = [record.key(), record.value(), ...record.headers().map(({ value }) => value)];
        matcher.addResult(
          range.topic,
          parts.flatMap((part) => toText(part) ?? []),
          record.timestamp,
        );
      });
      if (!isComplete) return null;
    }
    const matches = matcher.finish();
    this.#repeatedResults.set(service.name, matches && countRepeatedResults(matcher.resultTimes, this.#periods));
    if (matches === null) return null;
    const judgement = judgeInputs({ ...matches, periods: this.#periods, lostRecords: service.lostRecords, readMs });
    return judgement === null ? null : { ...judgement, inputTopics: matches.inputTopics, outputTopics };
  }
}

const toText = (bytes: Buffer | null): string | null => bytes?.toString('latin1') ?? null;
