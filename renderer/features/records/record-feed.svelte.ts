// The messages of the Messages screen. Pages through a topic, or tails it in live mode while keeping a bounded number
// of messages. A new query cancels the previous one.

import type { EngineTransport, InputOf, OutputOf, ErrorResponse } from '../../../main/contract/contract.ts';
import type { RecordView, PartitionBounds, PartitionOffset } from '../../../main/contract/endpoints/records.ts';
import { LatestPerKeyScan } from '../../../main/records/common/search/latest-scan.ts';
import {
  accumulateTopicReadWarnings,
  noReadWarnings,
  type TopicReadWarnings,
} from '../../../main/records/common/search/read-obstacles.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount } from '../../../main/contract/undecoded.ts';
import { toDisplayableError } from '../../engine/engine-link.ts';
import {
  keepNewest,
  orderByWrite,
  readNewestRecords,
  type NewestRecordsQuery,
  type NewestRecordsState,
} from './newest-records.ts';
import type { ResponseCache } from '../../state/response-cache.ts';
import { appendRows, type ListedRecord, ListValidator, markLostRows, validateTailRead } from './lost-records.ts';
import type { PartitionView } from '../../../main/contract/views.ts';
import {
  buildPositionsRequest,
  buildReadRequest,
  changesOnlySearch,
  endOf,
  extendsSearch,
  isCacheable,
  isSortedByTime,
  limitOf,
  type RecordFeedQuery,
  type RecordFeedStartPosition,
  pageSize,
  previewBytes,
  scanMax,
} from './feed-query.ts';
import { LeaderProbe } from './leader-probe.ts';

/**
 * The maximum number of messages in a live view. Older ones are dropped and counted in `dropped`. The "Newest" and "Per
 * key" views use the same limit.
 */
export const retainedRecordsMax = 5_000;
const liveWaitMs = 5_000;
const retryMs = 1_000;
const startRetryMs = 3_000;
const noLatestScan = { unfinished: 0, keyless: 0, isLimited: false };

type OffsetRange = Readonly<Record<'from' | 'until', readonly PartitionOffset[]>>;

export class RecordFeed {
  messages = $state.raw<readonly ListedRecord[]>([]);
  /** When the current query began to read. Only a live view has records that were written later. */
  startedWallMs = $state<number | null>(null);
  bounds = $state.raw<readonly PartitionBounds[]>([]);
  positions = $state.raw<readonly PartitionOffset[]>([]);
  /** The offset at which the scanned range starts in each partition. */
  started = $state.raw<readonly PartitionOffset[]>([]);
  refusal = $state.raw<ErrorResponse | null>(null);
  /** Partitions whose offsets could not be read, for example because their leader did not respond. */
  unanswered = $state.raw<readonly number[]>([]);
  problems = $state.raw<readonly { readonly partition: number; readonly message: string }[]>([]);
  scanned = $state(0);
  scannedBytes = $state(0);
  failed = $state(0);
  failedReason = $state<string | undefined>(undefined);
  warnings = $state.raw<TopicReadWarnings>(noReadWarnings);
  undecoded = $state.raw<readonly DecodeFailureCount[]>([]);
  /** Whether `stop` interrupted a read in progress. */
  stopped = $state(false);
  /** The number of matches that the "Newest" view read but does not show, because it already has enough newer ones. */
  older = $state(0);
  dropped = $state(0);
  loading = $state(false);
  atEnd = $state(false);
  paused = $state(false);
  /**
   * The progress of the "Latest per key" view's scan. `unfinished` counts the partitions that have not been read to their end.
   */
  latest = $state.raw(noLatestScan);
  query = $state.raw<RecordFeedQuery | null>(null);
  readonly #bridge: EngineTransport;
  readonly #responses: ResponseCache;
  #generation = 0;
  /** The offsets at which reads stop. A live view has them only while it is paused and has been searched. */
  #until: readonly PartitionOffset[] = [];
  /** The result of the last backward search, kept so that "Search further back" can continue from it. */
  #newestState: NewestRecordsState | null = null;
  /** Whether `messages` came from the cache and has yet to be replaced with a fresh result. */
  #isFromCache = false;
  readonly #listValidator: ListValidator;
  readonly #leaderProbe: LeaderProbe;
  /** See `TailState.leaderEpochs`. */
  readonly #tailEpochs = new Map<number, number>();
  /** The partitions that were added to the topic during the tail. All their records are new. */
  readonly #addedPartitions = new Set<number>();

  constructor(bridge: EngineTransport, responses: ResponseCache) {
    this.#bridge = bridge;
    this.#responses = responses;
    this.#listValidator = new ListValidator(bridge);
    this.#leaderProbe = new LeaderProbe(bridge);
  }

  /** Restores the cached result of this query, so that a revisited screen has content in its first frame. */
  restoreFromCache(query: RecordFeedQuery): void {
    const begin = isCacheable(query) ? this.#responses.last('messages.positions', buildPositionsRequest(query)) : null;
    const input = begin && buildReadRequest(query, begin.positions, endOf(query, begin.bounds));
    const known = input && this.#responses.last('messages.read', { ...input, limit: limitOf(query), waitMs: 0 });
    const messages = known?.messages ?? [];
    this.messages = query.from.kind === 'last' ? keepNewest(orderByWrite(messages), query.from.count) : messages;
    this.#isFromCache = this.messages.length > 0;
    if (begin !== null) this.bounds = begin.bounds;
  }

  /**
   * Runs a query. If it only extends the last completed search further back, the offsets already scanned are skipped.
   *
   * `wanted` lists positions to load even if they are beyond the first page, such as that of the selected message.
   * Loading stops at about `retainedRecordsMax` messages. The "Newest", "Latest per key" and live views ignore `wanted`.
   */
  async runQuery(query: RecordFeedQuery, ...wanted: readonly (PartitionOffset | null)[]): Promise<void> {
    const number = ++this.#generation;
    const known = this.query !== null && extendsSearch(this.query, query) ? this.#newestState : null;
    const pausedRange =
      this.paused && this.query?.live && changesOnlySearch(this.query, query) ? this.#findPausedRange() : null;
    this.query = query;
    this.#newestState = null;
    this.stopped = false;
    if (known !== null && query.from.kind === 'last') {
      this.loading = true;
      return this.#readNewest(number, query, query.from, known);
    }
    this.restoreFromCache(query);
    if (pausedRange === null) this.startedWallMs = Date.now();
    this.#tailEpochs.clear();
    this.#addedPartitions.clear();
    if (query.live) this.positions = pausedRange?.from ?? [];
    this.scanned = 0;
    this.scannedBytes = 0;
    this.failed = 0;
    this.failedReason = undefined;
    this.undecoded = [];
    this.warnings = noReadWarnings;
    this.dropped = 0;
    this.older = 0;
    this.latest = noLatestScan;
    this.atEnd = false;
    this.refusal = null;
    this.problems = [];
    this.loading = true;
    if (pausedRange !== null) return this.#searchPausedRange(number, pausedRange);
    this.unanswered = [];
    this.#until = [];
    this.paused = false;
    if (query.from.kind === 'last') return this.#readNewest(number, query, query.from);
    try {
      const begin = await this.#responses.request('messages.positions', buildPositionsRequest(query));
      if (number !== this.#generation) return;
      this.positions = begin.positions;
      this.started = begin.positions;
      this.bounds = begin.bounds;
      this.unanswered = begin.unanswered;
      this.#until = endOf(query, begin.bounds);
    } catch (error) {
      if (number !== this.#generation) return;
      this.messages = [];
      this.refusal = toDisplayableError(error);
      this.loading = false;
      if (query.live) void this.#retryStart(number, query);
      return;
    }
    if (query.live) void this.#follow(number);
    else if (query.from.kind === 'latest') await this.#scanLatest(number, query);
    else {
      await this.more();
      for (const position of wanted) {
        if (position !== null && number === this.#generation) await this.#loadMoreUntil(position);
      }
    }
  }

  /** Returns the offsets that a paused live view has read, without the records that it has dropped. */
  #findPausedRange(): OffsetRange {
    const until = this.#until.length > 0 ? this.#until : this.positions;
    const hasDropped = this.dropped > 0 && this.#until.length === 0;
    const starts = hasDropped ? this.messages : this.started;
    const from = until.map(({ partition, offset }) => ({
      partition,
      offset: starts.find((each) => each.partition === partition)?.offset ?? offset,
    }));
    return { from, until };
  }

  /** Reads the range again with the new search. The view stays paused, and later resumes at the end of the range. */
  async #searchPausedRange(number: number, { from, until }: OffsetRange): Promise<void> {
    [this.started, this.#until] = [from, until];
    let hasMoved = until.length > 0;
    while (hasMoved && number === this.#generation && !this.atEnd) hasMoved = await this.#read(number, pageSize, 0);
    if (number === this.#generation) this.loading = false;
  }

  async #scanLatest(number: number, { topic, text, expression, timeZone, decoders }: RecordFeedQuery): Promise<void> {
    const scan = new LatestPerKeyScan(this.bounds);
    const input = { topic, text, expression, timeZone, decoders, scanMax, previewBytes, keysMax: retainedRecordsMax };
    const publish = (): void => {
      this.messages = scan.messages;
      this.positions = scan.positions;
      this.latest = { unfinished: scan.unfinished.length, keyless: scan.keyless, isLimited: scan.isLimited };
      this.atEnd = scan.unfinished.length === 0;
    };
    publish();
    try {
      for (let hasMoved = true; hasMoved && !this.atEnd; publish()) {
        const state = { positions: scan.unfinished, heldKeyIds: scan.heldKeyIds };
        const step = await this.#bridge.request('messages.latest', { ...input, ...state });
        if (number !== this.#generation) return;
        hasMoved = scan.apply(step);
        this.bounds = mergeBounds(this.bounds, step.bounds);
        this.problems = step.problems;
        this.scanned += step.scanned;
        this.failed += step.failed;
        this.warnings = accumulateTopicReadWarnings(this.warnings, step);
        this.failedReason ??= step.failedReason;
        this.undecoded = mergeDecodeFailureCounts(this.undecoded, step.undecoded);
      }
    } catch (error) {
      if (number === this.#generation) this.refusal = toDisplayableError(error);
    } finally {
      if (number === this.#generation) this.loading = false;
    }
  }

  async #readNewest(
    number: number,
    query: RecordFeedQuery,
    from: RecordFeedStartPosition & { readonly kind: 'last' },
    known: NewestRecordsState | null = null,
  ): Promise<void> {
    const sender: Pick<EngineTransport, 'request'> = isCacheable(query) ? this.#responses : this.#bridge;
    const newest = {
      count: from.count,
      backMax: from.back ?? Infinity,
      positions: (count) =>
        sender.request('messages.positions', { ...buildPositionsRequest(query), from: { kind: 'last', count } }),
      read: (positions, until) =>
        sender.request('messages.read', {
          ...buildReadRequest(query, positions, until),
          limit: limitOf(query),
          waitMs: 0,
        }),
    } satisfies NewestRecordsQuery;
    try {
      for await (const state of readNewestRecords(newest, known)) {
        if (number !== this.#generation) return;
        // Keep showing the cached messages until the new result is complete.
        if (this.#isFromCache && isCacheable(query) && !state.isDone) continue;
        this.#isFromCache = false;
        this.messages = state.messages;
        this.bounds = state.bounds;
        this.unanswered = state.unanswered;
        this.started = state.started;
        this.positions = state.ends;
        this.problems = state.problems;
        this.older = state.older;
        this.scanned = state.scanned;
        this.scannedBytes = state.scannedBytes;
        this.failed = state.failed;
        this.failedReason = state.failedReason;
        this.undecoded = state.undecoded;
        this.warnings = state.warnings;
        this.atEnd = true;
        if (state.isDone && !state.isStuck) this.#newestState = state;
      }
    } catch (error) {
      if (number !== this.#generation) return;
      this.messages = [];
      this.refusal = toDisplayableError(error);
    } finally {
      if (number === this.#generation) this.loading = false;
    }
  }

  /** Reads until a page is full or the end is reached. A large search may take several requests. */
  async more(): Promise<void> {
    const number = this.#generation;
    this.loading = true;
    this.stopped = false;
    const count = (): number => (this.#isFromCache ? 0 : this.messages.length);
    const wanted = count() + pageSize;
    try {
      while (number === this.#generation && !this.atEnd && count() < wanted) {
        const progress = await this.#read(number, wanted - count(), 0);
        if (!progress) break;
      }
    } finally {
      if (number === this.#generation) this.loading = false;
    }
  }

  /**
   * Reads further pages, up to about `retainedRecordsMax` messages, to reach the given offset. This restores the
   * selection and scroll position when the user returns to the list.
   */
  async #loadMoreUntil({ partition, offset }: PartitionOffset): Promise<void> {
    const number = this.#generation;
    const isBefore = (): boolean => this.positions.some((one) => one.partition === partition && one.offset <= offset);
    let count = -1;
    while (number === this.#generation && !this.atEnd && isBefore() && count < this.messages.length) {
      count = this.messages.length;
      if (count < retainedRecordsMax) await this.more();
    }
  }

  stop(): void {
    this.#generation += 1;
    this.stopped = this.loading;
    this.loading = false;
  }

  togglePause(): void {
    this.paused = !this.paused;
    if (this.paused || !this.query?.live) return;
    this.#until = [];
    if (this.#knownPartitions().size === 0) void this.runQuery(this.query);
    else void this.#follow(++this.#generation);
  }

  /** Returns the number of unread offsets that are still in the log, summed over all partitions. */
  behind(partitions: readonly PartitionView[]): number {
    const logs = new Map(partitions.map((each) => [each.partition, each]));
    const added = this.#listUnknownPartitions([...logs.keys()]).map((partition) => ({ partition, offset: 0 }));
    return [...this.positions, ...added].reduce((sum, { partition, offset }) => {
      const log = logs.get(partition);
      const firstUnread = Math.max(offset, log?.logStartOffset ?? 0);
      return sum + Math.max(0, (log?.highWatermark ?? 0) - firstUnread);
    }, 0);
  }

  /**
   * Applies changes to the topic's partitions: a live view starts to read the added ones, and a list marks the records
   * that an election removed, or is read again once a missing leader responds. It sends no request if nothing has changed.
   */
  async followPartitions(
    partitions: readonly Pick<PartitionView, 'partition' | 'leader' | 'leaderEpoch'>[],
  ): Promise<void> {
    const { query } = this;
    if (query?.live) return this.#tailAddedPartitions(partitions.map(({ partition }) => partition));
    const online = partitions.filter(({ leader }) => leader >= 0);
    const epochs = new Map(online.map(({ partition, leaderEpoch }) => [partition, leaderEpoch]));
    if (query !== null && !this.loading && !this.stopped && this.unanswered.length > 0) {
      const generation = this.#generation;
      const hasReturned = await this.#leaderProbe.hasAnyReturned(query, this.unanswered, epochs);
      if (generation !== this.#generation) return;
      if (hasReturned) return this.runQuery(query);
    }
    const rows = this.loading || query === null ? [] : this.messages;
    const gaps = await this.#listValidator.findTruncations(query?.topic ?? '', rows, epochs);
    if (gaps.length === 0 || this.loading || rows !== this.messages) return;
    const resumeOffsets = new Map(gaps.map(({ partition, fromOffset }) => [partition, fromOffset]));
    this.positions = this.positions.map((each) => ({
      ...each,
      offset: resumeOffsets.get(each.partition) ?? each.offset,
    }));
    this.messages = markLostRows(rows, gaps);
    this.#newestState = null;
  }

  #tailAddedPartitions(partitions: readonly number[]): void {
    const added = this.#listUnknownPartitions(partitions);
    if (added.length === 0 || this.paused) return;
    for (const partition of added) this.#addedPartitions.add(partition);
    // Abandon the read in flight, which may wait several seconds for records in the other partitions.
    this.unanswered = [...this.unanswered, ...added];
    void this.#follow(++this.#generation);
  }

  #knownPartitions(): ReadonlySet<number> {
    return new Set([...this.positions.map(({ partition }) => partition), ...this.unanswered]);
  }

  /** Returns those of `partitions` that the query covers, but that did not exist when it started. */
  #listUnknownPartitions(partitions: readonly number[]): readonly number[] {
    const known = this.#knownPartitions();
    if (this.query?.partitions !== null || this.loading || known.size === 0) return [];
    return partitions.filter((partition) => !known.has(partition));
  }

  async #retryStart(number: number, query: RecordFeedQuery): Promise<void> {
    await sleep(startRetryMs);
    if (number === this.#generation && !this.paused) await this.runQuery(query);
  }

  async #follow(number: number): Promise<void> {
    this.loading = false;
    // The first read does not wait, so that the leader epochs of the positions are known before they can change.
    for (let waitMs = 0; number === this.#generation && !this.paused; waitMs = liveWaitMs) {
      const added = this.unanswered.filter((partition) => this.#addedPartitions.has(partition));
      const others = this.unanswered.filter((partition) => !this.#addedPartitions.has(partition));
      await this.#locatePartitions(number, added, { kind: 'oldest' });
      await this.#locatePartitions(number, others, null);
      const succeeded = await this.#read(
        number,
        pageSize,
        this.unanswered.length > 0 ? Math.min(waitMs, retryMs) : waitMs,
      );
      if (!succeeded && number === this.#generation) await sleep(retryMs);
    }
  }

  /**
   * Looks up the start offsets of partitions in `unanswered`, at `from` or else at the query's start position. Each
   * partition whose lookup succeeds is added to the live view.
   */
  async #locatePartitions(number: number, partitions: number[], from: RecordFeedStartPosition | null): Promise<void> {
    const { query } = this;
    if (query === null || partitions.length === 0) return;
    const input = buildPositionsRequest({ ...query, partitions, from: from ?? query.from });
    const found = await this.#bridge.request('messages.positions', input).catch(() => null);
    if (found === null || number !== this.#generation) return;
    this.positions = [...this.positions, ...found.positions].sort((a, b) => a.partition - b.partition);
    this.started = [...this.started, ...found.positions];
    this.bounds = mergeBounds(this.bounds, found.bounds);
    const located = new Set(found.positions.map(({ partition }) => partition));
    this.unanswered = this.unanswered.filter((partition) => !located.has(partition));
  }

  /**
   * Sends one read request and applies the response. Returns false if the request failed or made no progress. When
   * tailing the topic, an empty response counts as success, unless a partition could not be read.
   */
  async #read(number: number, limit: number, waitMs: number): Promise<boolean> {
    const { query } = this;
    if (query === null) return false;
    const isTail = query.live && this.#until.length === 0;
    const input = { ...buildReadRequest(query, this.positions, this.#until), limit, waitMs };
    try {
      // Cache only the first page of an unfiltered view. That page is shown immediately when the user returns to the
      // topic.
      const isFirst = this.positions === this.started && isCacheable(query);
      const response = await (isFirst
        ? this.#responses.request('messages.read', input)
        : this.#requestRecords({ ...query, live: isTail }, input));
      // Discard the response if the query was replaced or stopped, or the view is paused. No records are skipped by a
      // pause, because `positions` is not advanced.
      if (number !== this.#generation || (this.paused && isTail)) return true;
      const moved = response.positions.some((one, index) => one.offset !== this.positions[index]?.offset);
      this.positions = response.positions;
      if (response.bounds.length > 0) this.bounds = mergeBounds(this.bounds, response.bounds);
      this.problems = response.problems;
      this.scanned += response.scanned;
      this.scannedBytes += response.scannedBytes;
      this.failed += response.failed;
      this.failedReason ??= response.failedReason;
      this.warnings = accumulateTopicReadWarnings(this.warnings, response);
      if (response.undecoded.length > 0) this.undecoded = mergeDecodeFailureCounts(this.undecoded, response.undecoded);
      this.atEnd = response.atEnd;
      this.refusal = null;
      if (this.#isFromCache) this.messages = [];
      this.#isFromCache = false;
      for (const { partition, leaderEpoch } of response.leaderEpochs ?? [])
        this.#tailEpochs.set(partition, Math.max(leaderEpoch, this.#tailEpochs.get(partition) ?? 0));
      this.messages = markLostRows(this.messages, response.gaps);
      this.#add(response.messages);
      const isTailing = response.positions.length > 0 && response.problems.length === 0;
      return moved || (isTail ? isTailing : response.atEnd);
    } catch (error) {
      if (number !== this.#generation) return false;
      if (this.#isFromCache) this.messages = [];
      this.refusal = toDisplayableError(error);
      return false;
    }
  }

  async #requestRecords(
    { live, topic }: RecordFeedQuery,
    input: InputOf<'messages.read'>,
  ): Promise<OutputOf<'messages.read'>> {
    if (!live) return this.#bridge.request('messages.read', input);
    const response = await this.#bridge.request('messages.read', { ...input, reportsEpochs: true });
    const tail = { topic, rows: this.messages, positions: input.positions, leaderEpochs: this.#tailEpochs };
    return validateTailRead(this.#bridge, tail, response);
  }

  #add(messages: readonly RecordView[]): void {
    if (messages.length === 0) return;
    const all = appendRows(this.messages, messages);
    const over = this.query?.live ? Math.max(0, all.length - retainedRecordsMax) : 0;
    this.dropped += over;
    if (this.query !== null && isSortedByTime(this.query, this.positions.length)) this.messages = orderByWrite(all);
    else this.messages = over > 0 ? all.slice(over) : all;
  }
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

function mergeBounds(known: readonly PartitionBounds[], newer: readonly PartitionBounds[]): readonly PartitionBounds[] {
  const byPartition = new Map(known.map((one) => [one.partition, one]));
  for (const one of newer) byPartition.set(one.partition, one);
  return [...byPartition.values()].sort((a, b) => a.partition - b.partition);
}
