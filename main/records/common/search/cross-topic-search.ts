// Searches several topics with `messages.read` and merges the matches by timestamp. The page and `highwater search`
// share it. It records everything that it could not search, so that a failure never looks like an absent record.

import { errorMessage } from '../../../core/error-message.ts';
import { formatList, plural } from '../../../core/text/format.ts';
import { isLaterTimestamp } from '../../../core/time/timestamp.ts';
import type { EngineTransport } from '../../../contract/contract.ts';
import { type RecordEndpointOutputs, recordsPerReadMax, type RecordView } from '../../../contract/endpoints/records.ts';
import {
  accumulateTopicReadWarnings,
  describeMissingOffsets,
  describeMissingPaths,
  describeThrottling,
  mergeFilterPaths,
  noReadWarnings,
  type TopicReadWarnings,
} from './read-obstacles.ts';
import {
  type DecodeFailureCount,
  mergeDecodeFailureCounts,
  sumDecodeFailureCounts,
} from '../../../contract/undecoded.ts';
import type { TopicView } from '../../../contract/views.ts';

export type CrossTopicQuery = {
  /** Null selects every topic that is not internal. */
  readonly topics: readonly string[] | null;
  readonly text: string;
  readonly expression: string;
  readonly timeZone?: string | undefined;
  /** Each partition is searched from its first offset at or after this time. Null searches from the log start. */
  readonly sinceMs: number | null;
  readonly previewBytes: number;
};

export type SearchHit = { readonly topic: string; readonly message: RecordView };

export type SearchReport = {
  /** The matches, oldest first. */
  readonly hits: readonly SearchHit[];
  readonly topicCount: number;
  /** The number of topics that were searched to their end in every partition. */
  readonly finishedTopicCount: number;
  readonly scanned: number;
  /** The share of the known offsets that has been searched, from 0 to 1. */
  readonly fraction: number;
  /** One sentence for each part of the selected topics that was not searched, or not reliably. */
  readonly omissions: readonly string[];
  /** Remarks that do not make the search incomplete, such as the internal topics that it did not select. */
  readonly notes: readonly string[];
};

type Environment = {
  readonly request: EngineTransport['request'];
  /** Returns the cluster's current topics. Each run calls it, and therefore includes newly created topics. */
  readonly listTopics: () => readonly Pick<TopicView, 'topic' | 'internal'>[];
  readonly pause: (ms: number) => Promise<void>;
};

type RunOptions = { readonly hitsMax: number; readonly signal: AbortSignal; readonly onProgress: () => void };
type PartitionScan = { readonly start: number; position: number; end: number };
type TopicScan = {
  readonly topic: string;
  readonly partitions: Map<number, PartitionScan>;
  /** The reason for each partition that could not be read in the latest attempt. */
  readonly problems: Map<number, string>;
  /** The error of a request that failed for the whole topic. */
  failure: string | null;
  isLocated: boolean;
  undecoded: readonly DecodeFailureCount[];
  filterFailures: number;
  filterFailureReason: string | undefined;
  warnings: TopicReadWarnings;
};

export const defaultHitsMax = 1000;
const concurrentRequestsMax = 4;
/** Reads are small and the topics take turns, so that one busy topic does not use up the limit on matches. */
const [hitShareOfRead, hitsPerReadMin] = [0.01, 100];
const recordsScannedPerRead = 50_000;
/** A topic with an error is tried again, because a leader may be changing. */
const attemptsMax = 3;
const retryMs = 400;
const namesListedMax = 8;
/** Records of open and aborted transactions are included, because they often explain where a record went. */
const isolation = 'read_uncommitted';

export class CrossTopicSearch {
  readonly #query: CrossTopicQuery;
  readonly #environment: Environment;
  readonly #scans = new Map<string, TopicScan>();
  readonly #hits: SearchHit[] = [];
  #hitsMax = defaultHitsMax;
  #scanned = 0;
  #isRunning = false;

  constructor(query: CrossTopicQuery, environment: Environment) {
    this.#query = query;
    this.#environment = environment;
  }

  get isAtLimit(): boolean {
    return this.#hits.length >= this.#hitsMax;
  }

  /**
   * Searches up to the present end of each partition, until it has `hitsMax` matches or the signal aborts. A later run
   * continues where this one ended. Runs must not overlap. Errors appear in the report instead of being thrown.
   */
  async run(options: RunOptions): Promise<void> {
    const { signal } = options;
    const all = this.#environment.listTopics();
    for (const topic of this.#query.topics ?? all.filter(({ internal }) => !internal).map((each) => each.topic)) {
      if (!this.#scans.has(topic)) this.#scans.set(topic, createScan(topic));
    }
    this.#hitsMax = options.hitsMax;
    if (signal.aborted) return;
    this.#isRunning = true;
    options.onProgress();
    // Do not wait for the requests in flight after an abort, because an unresponsive broker can delay them for long.
    const { promise: aborted, release } = whenAborted(signal);
    try {
      await Promise.race([this.#searchWithRetries(options), aborted]);
    } finally {
      release();
      this.#isRunning = false;
    }
  }

  async #searchWithRetries(options: RunOptions): Promise<void> {
    let scans = [...this.#scans.values()];
    for (let attempt = 1; ; attempt++) {
      await this.#takeTurns(scans, options, (scan) => this.#locate(scan, options.signal));
      await this.#takeTurns(scans.filter(canRead), options, (scan) => this.#read(scan, options.signal));
      scans = scans.filter((scan) => scan.failure !== null || scan.problems.size > 0);
      if (scans.length === 0 || attempt === attemptsMax || options.signal.aborted || this.isAtLimit) return;
      await this.#environment.pause(retryMs);
    }
  }

  /** Runs `step` for a few topics at a time. A topic is queued again while its step returns true. */
  async #takeTurns(
    scans: readonly TopicScan[],
    { signal, onProgress }: RunOptions,
    step: (scan: TopicScan) => Promise<boolean>,
  ): Promise<void> {
    const queue = [...scans];
    const work = async (): Promise<void> => {
      for (let scan; !signal.aborted && !this.isAtLimit && (scan = queue.shift()) !== undefined;) {
        try {
          if (await step(scan)) queue.push(scan);
        } catch (error) {
          if (!signal.aborted) scan.failure = errorMessage(error);
        }
        if (!signal.aborted) onProgress();
      }
    };
    await Promise.all(Array.from({ length: concurrentRequestsMax }, work));
  }

  /** Fixes the end of each partition, so that the search of a busy topic finishes. */
  async #locate(scan: TopicScan, signal: AbortSignal): Promise<false> {
    const { sinceMs } = this.#query;
    const from = sinceMs === null ? ({ kind: 'oldest' } as const) : ({ kind: 'time', wallMs: sinceMs } as const);
    const input = { topic: scan.topic, partitions: null, isolation, from } as const;
    const { positions, bounds, unanswered } = await this.#environment.request('messages.positions', input);
    signal.throwIfAborted();
    [scan.failure, scan.isLocated] = [null, true];
    scan.problems.clear();
    for (const partition of unanswered) scan.problems.set(partition, 'no leader responded');
    const ends = new Map(bounds.map(({ partition, endOffset }) => [partition, endOffset]));
    for (const { partition, offset } of positions) {
      const known = scan.partitions.get(partition) ?? { start: offset, position: offset };
      scan.partitions.set(partition, { ...known, end: ends.get(partition) ?? offset });
    }
    return false;
  }

  async #read(scan: TopicScan, signal: AbortSignal): Promise<boolean> {
    const { text, expression, timeZone, previewBytes } = this.#query;
    const open = readablePartitions(scan);
    const response = await this.#environment.request('messages.read', {
      topic: scan.topic,
      positions: open.map(([partition, { position }]) => ({ partition, offset: position })),
      until: open.map(([partition, { end }]) => ({ partition, offset: end })),
      isolation,
      limit: Math.min(recordsPerReadMax, Math.max(hitsPerReadMin, Math.floor(this.#hitsMax * hitShareOfRead))),
      scanMax: recordsScannedPerRead,
      waitMs: 0,
      text,
      expression,
      timeZone,
      control: false,
      previewBytes,
    });
    signal.throwIfAborted();
    this.#hits.push(...response.messages.map((message) => ({ topic: scan.topic, message })));
    this.#scanned += response.scanned;
    applyResponse(scan, response);
    return canRead(scan);
  }

  /** Unlike `report`, this does not sort the matches, so it stays cheap however many there are. */
  progress(): Pick<SearchReport, 'fraction'> & { readonly hitCount: number } {
    const partitions = [...this.#scans.values()].flatMap((scan) => [...scan.partitions.values()]);
    const total = partitions.reduce((sum, { start, end }) => sum + Math.max(0, end - start), 0);
    const left = partitions.reduce((sum, { position, end }) => sum + Math.max(0, end - position), 0);
    const fraction = total === 0 ? 0 : Math.max(0, 1 - left / total);
    return { hitCount: Math.min(this.#hits.length, this.#hitsMax), fraction };
  }

  report(): SearchReport {
    const scans = [...this.#scans.values()];
    return {
      hits: this.#hits.sort(compareHits).slice(0, this.#hitsMax),
      topicCount: scans.length,
      finishedTopicCount: scans.filter((scan) => !isPending(scan) && scan.failure === null && scan.problems.size === 0)
        .length,
      scanned: this.#scanned,
      fraction: this.progress().fraction,
      omissions: [...this.#describeEarlyEnd(scans), ...describeUnreadable(scans), ...scans.flatMap(describeUnreliable)],
      notes: this.#describeNotes(scans),
    };
  }

  #describeEarlyEnd(scans: readonly TopicScan[]): readonly string[] {
    const pending = scans.filter(isPending).map(({ topic }) => topic);
    if (this.#isRunning || (pending.length === 0 && this.#hits.length <= this.#hitsMax)) return [];
    const cause = this.isAtLimit
      ? `The search reached its limit of ${plural(this.#hitsMax, 'match', 'matches')}, so others may be missing.`
      : 'The search was stopped.';
    return [pending.length === 0 ? cause : `${cause} Not searched to the end: ${listNames(pending)}.`];
  }

  #describeNotes(scans: readonly TopicScan[]): readonly string[] {
    const internal = this.#query.topics === null ? this.#environment.listTopics().filter((each) => each.internal) : [];
    // Topics differ in their fields, so a path is reported only if no topic has it.
    const filterPaths = scans.reduce((known, { warnings }) => mergeFilterPaths(known, warnings.filterPaths), {});
    const throttledMs = scans.reduce((longest, { warnings }) => Math.max(longest, warnings.throttledMs), 0);
    const warnings = { ...noReadWarnings, filterPaths, throttledMs };
    return [
      internal.length === 0
        ? null
        : `Internal topics are searched only if you choose them: ${listNames(internal.map(({ topic }) => topic))}.`,
      describeMissingPaths(warnings),
      describeThrottling(warnings),
    ].filter((note) => note !== null);
  }
}

/** Summarizes a search that has ended, as in "3 matches in 1,200 records of 5 topics". */
export function summarizeSearch({ hits, scanned, topicCount, finishedTopicCount }: SearchReport): string {
  const found = `${hits.length === 0 ? 'No match' : plural(hits.length, 'match', 'matches')} in ${plural(scanned, 'record')}`;
  return finishedTopicCount === topicCount
    ? `${found} of ${plural(topicCount, 'topic')}`
    : `${found}; ${finishedTopicCount} of ${plural(topicCount, 'topic')} searched to the end`;
}

function createScan(topic: string): TopicScan {
  return {
    topic,
    partitions: new Map(),
    problems: new Map(),
    failure: null,
    isLocated: false,
    undecoded: [],
    filterFailures: 0,
    filterFailureReason: undefined,
    warnings: noReadWarnings,
  };
}

function applyResponse(scan: TopicScan, response: RecordEndpointOutputs['messages.read']): void {
  let hasMoved = false;
  for (const { partition, offset } of response.positions) {
    const known = scan.partitions.get(partition);
    if (known === undefined) continue;
    hasMoved ||= known.position !== offset;
    known.position = offset;
  }
  for (const { partition, message } of response.problems) {
    scan.problems.set(partition, message.endsWith('AUTHORIZATION_FAILED') ? `access is denied (${message})` : message);
  }
  if (!hasMoved && response.problems.length === 0) {
    for (const [partition] of readablePartitions(scan)) scan.problems.set(partition, 'no further records arrived');
  }
  scan.undecoded = mergeDecodeFailureCounts(scan.undecoded, response.undecoded);
  scan.filterFailures += response.failed;
  scan.filterFailureReason ??= response.failedReason;
  scan.warnings = accumulateTopicReadWarnings(scan.warnings, response);
}

function readablePartitions({ partitions, problems }: TopicScan): readonly [number, PartitionScan][] {
  return [...partitions].filter(([partition, { position, end }]) => position < end && !problems.has(partition));
}

const canRead = (scan: TopicScan): boolean => scan.failure === null && readablePartitions(scan).length > 0;
const isPending = (scan: TopicScan): boolean => (scan.failure === null && !scan.isLocated) || canRead(scan);

function compareHits({ topic, message }: SearchHit, other: SearchHit): number {
  if (message.timestamp !== other.message.timestamp)
    return isLaterTimestamp(message.timestamp, other.message.timestamp) ? 1 : -1;
  if (topic !== other.topic) return topic < other.topic ? -1 : 1;
  return message.partition - other.message.partition || message.offset - other.message.offset;
}

/** Returns one sentence per reason, because a broker that is down affects many topics in the same way. */
function describeUnreadable(scans: readonly TopicScan[]): readonly string[] {
  const unreadable = scans.flatMap(({ topic, failure, problems }) =>
    failure === null
      ? [...problems].map(([partition, reason]) => ({ name: `${topic}-${partition}`, reason }))
      : [{ name: topic, reason: failure }],
  );
  return [...Map.groupBy(unreadable, ({ reason }) => reason)].map(
    ([reason, parts]) => `Could not search ${listNames(parts.map(({ name }) => name))}: ${withPeriod(reason)}`,
  );
}

function describeUnreliable(scan: TopicScan): readonly string[] {
  const { topic, undecoded, filterFailures, filterFailureReason = 'no reason was reported' } = scan;
  const sentences = [...describeMissingOffsets(scan.warnings)];
  if (undecoded.length > 0) {
    const records = plural(sumDecodeFailureCounts(undecoded), 'record');
    const reasons = undecoded.map(({ reason }) => reason).join('; ');
    sentences.push(`${records} could not be decoded, so matches may be missing. ${withPeriod(reasons)}`);
  }
  if (filterFailures > 0)
    sentences.push(`The filter failed on ${plural(filterFailures, 'record')}: ${withPeriod(filterFailureReason)}`);
  return sentences.map((sentence) => `${topic}: ${sentence}`);
}

const withPeriod = (text: string): string => (text.endsWith('.') ? text : `${text}.`);

function listNames(names: readonly string[]): string {
  const others = names.length - namesListedMax;
  return formatList(others > 0 ? [...names.slice(0, namesListedMax), `${others} more`] : names);
}

function whenAborted(signal: AbortSignal): { readonly promise: Promise<void>; readonly release: () => void } {
  let listener = (): void => undefined;
  const promise = new Promise<void>((resolve) => (listener = () => resolve()));
  signal.addEventListener('abort', listener);
  return { promise, release: () => signal.removeEventListener('abort', listener) };
}
