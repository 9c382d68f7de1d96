// Collects the client requests that the brokers receive, and attributes them all to the program under test. They reveal
// its commits, its groups, the topics that it writes, and its producer settings. The log may be incomplete, because the
// brokers' request monitoring can skip requests during a burst.

import type { ApiUsageSummary } from '../../../contract/probe-views.ts';
import type { MessageField, RequestMonitorUpdate, RequestView } from '../../../contract/request-views.ts';
import type { ClientRequestFeed } from '../../running/drill-environment.ts';
import type { Clock } from '../../../runtime/runtime.ts';
import { FetchPositions } from './fetch-positions.ts';
import { extractCommits, findNestedFields, fieldValue, topicName, type ObservedCommit } from './observed-commits.ts';
import { extractWriteResults, type WriteResult } from './write-results.ts';
import type { RequestTraits } from '../faults/survivable-errors.ts';

export type ProducerSettings = {
  /** −1 means all in-sync replicas. */
  readonly acks: number;
  readonly isIdempotent: boolean;
};

const commitApis = ['OffsetCommit', 'TxnOffsetCommit', 'ShareAcknowledge', 'ShareFetch'];
const membershipApi = /^(JoinGroup|\w+GroupHeartbeat)$/;
/** The requests that a helper command, which only reads, is not expected to send. */
const writeApi = /Produce|Txn|Commit|^Share/;
/**
 * An open transaction is reported once it has held the group's offsets this long after a fault. That is well above the
 * 10 s timeout of Kafka Streams and well below the Java client's 60 s, so the program's speed does not affect the result.
 */
export const offsetBlockMsMin = 30_000;
/** A program that ends its predecessor's transaction is blocked for less than this. */
export const offsetBlockSpanMsMin = 3000;

export class RequestLog {
  /** The latest state of each request, by id. */
  readonly requests = new Map<number, RequestView>();
  /** The commits that the brokers accepted. */
  readonly commits: ObservedCommit[] = [];
  readonly groups = new Map<string, 'offsets' | 'share'>();
  /** The groups that read each topic. */
  readonly readers = new Map<string, Set<string>>();
  /** The producer settings seen in the program's Produce requests, by topic. */
  readonly writes = new Map<string, ProducerSettings>();
  readonly clientIds = new Set<string>();
  /** The topics whose records or committed offsets the program has requested. */
  readonly fetchedTopics = new Set<string>();
  readonly fetchPositions = new FetchPositions();
  /** Whether the program has joined a group, as opposed to assigning partitions to itself. */
  hasJoinedGroup = false;
  /** The wall-clock time of the latest request. */
  lastRequestMs = 0;
  /** The value of `lastRequestMs` when the brokers last reported that they had skipped requests. */
  lastSkippedMs = 0;
  /** The transactional id of the latest InitProducerId request that had one. */
  transactionalId: string | null = null;
  /** While this is a list, the result of each completed Produce request is decoded and added to it. */
  writeResults: WriteResult[] | null = null;
  #skipped = 0;
  /** The wall-clock times of the OffsetFetch requests that an open transaction made fail. */
  #unstableOffsetsMs: number[] = [];
  readonly #helperRuns: { readonly fromMs: number; toMs: number }[] = [];
  readonly #inFlight = new Map<number, RequestView>();
  readonly #decoded = new Set<string>();
  readonly #clientKeys = new Set<string>();
  readonly #software = new Set<string>();
  readonly #apisWithLeaderEpoch = new Set<string>();
  readonly #offsetQueries: { asksForStart?: boolean; requiresStable?: boolean } = {};
  readonly #source: ClientRequestFeed;
  readonly #end: () => void;

  constructor(source: ClientRequestFeed) {
    this.#source = source;
    this.#end = source.follow((push) => this.#applyUpdate(push));
  }

  /**
   * The names and versions of the client libraries, as reported in ApiVersions (KIP-511), such as `librdkafka 2.0.2`.
   */
  get clients(): readonly string[] {
    return [...this.#software];
  }

  close(): void {
    this.#end();
  }

  /**
   * Summarizes the requests by API, in order of first use. `workingMs` is the wall-clock time at which the program
   * under test finished starting up. An API that was not used after that time is marked as a startup API.
   */
  steps(workingMs: number): readonly ApiUsageSummary[] {
    const steps = new Map<string, ApiUsageSummary>();
    // Sort by time, because reports from different brokers arrive in any order.
    const inOrder = [...this.requests.values()].sort((one, other) => one.wallMs - other.wallMs);
    for (const { api, subject, wallMs } of inOrder) {
      const known = steps.get(api);
      const phase = wallMs > workingMs ? 'work' : 'start';
      steps.set(api, {
        api,
        subject: known?.subject ?? subject,
        count: (known?.count ?? 0) + 1,
        phase: known?.phase === 'work' ? 'work' : phase,
      });
    }
    return [...steps.values()];
  }

  /** Returns the time since the last request began, or 0 while one is in flight. */
  idleMs(nowMs: number): number {
    return this.#inFlight.size > 0 ? 0 : nowMs - this.lastRequestMs;
  }

  /** Returns the wall-clock time of the first request after `sinceMs`, or Infinity if there is none. */
  firstRequestAfter(sinceMs: number): number {
    let firstMs = Infinity;
    for (const { wallMs } of this.requests.values()) if (wallMs > sinceMs) firstMs = Math.min(firstMs, wallMs);
    return firstMs;
  }

  hasSent(api: string): boolean {
    return [...this.requests.values()].some((each) => each.api === api);
  }

  /** Returns what limits the errors that the program can get at an API, or null if it has not used the API. */
  traitsOf(api: string): RequestTraits | null {
    const latest = [...this.requests.values()].findLast((each) => each.api === api);
    if (latest === undefined) return null;
    return {
      version: latest.apiVersion,
      hasLeaderEpoch: this.#apisWithLeaderEpoch.has(api),
      acks: api === 'Produce' ? Math.max(-1, ...[...this.writes.values()].map(({ acks }) => acks)) : null,
      usesTransactions: this.hasSent('EndTxn'),
      hasMemberEpoch: this.hasSent('ConsumerGroupHeartbeat') || this.hasSent('StreamsGroupHeartbeat'),
      ...this.#offsetQueries,
    };
  }

  /** Returns the different requests since `sinceMs` in order of first use. A failed one is followed by its error. */
  listRequestsSince(sinceMs: number): readonly string[] {
    const recent = [...this.requests.values()].filter(({ wallMs }) => wallMs >= sinceMs);
    const names = recent
      .sort((one, other) => one.wallMs - other.wallMs)
      .map(({ api, errors: [error] }) => (error === undefined ? api : `${api} ${error.name}`));
    return [...new Set(names)];
  }

  /** The wall-clock time at which an open transaction last kept the program from fetching its offsets, or 0. */
  get lastOffsetBlockMs(): number {
    return this.#unstableOffsetsMs.at(-1) ?? 0;
  }

  /**
   * Returns how long after `faultMs` an open transaction still held the group's offsets, or null if that was brief.
   * Each block is returned only once.
   */
  takeOffsetBlockMs(faultMs: number): number | null {
    const times = this.#unstableOffsetsMs.filter((atMs) => atMs >= faultMs);
    this.#unstableOffsetsMs = [];
    const [firstMs = 0, lastMs = 0] = [times[0], times.at(-1)];
    const isLong = lastMs - faultMs >= offsetBlockMsMin && lastMs - firstMs >= offsetBlockSpanMsMin;
    return isLong ? lastMs - faultMs : null;
  }

  /** Runs a helper command, which may read from Kafka. Its requests must not be mistaken for the program's. */
  async ignoreReadsDuring<Result>(clock: Clock, run: () => Promise<Result>): Promise<Result> {
    const period = { fromMs: clock.wallMs(), toMs: Infinity };
    this.#helperRuns.push(period);
    return run().finally(() => (period.toMs = clock.wallMs()));
  }

  /** Whether a Produce request is in flight. */
  get isWriting(): boolean {
    return [...this.#inFlight.values()].some(({ api }) => api === 'Produce');
  }

  /** Whether a broker has completed, without an error, a request that it received after `sinceMs`. */
  hasAccepted(api: string, sinceMs: number, brokerId?: number): boolean {
    return [...this.requests.values()].some(
      (each) =>
        each.api === api && each.brokerId === (brokerId ?? each.brokerId) && each.wallMs >= sinceMs && isAccepted(each),
    );
  }

  #applyUpdate({ requests, clients }: RequestMonitorUpdate): void {
    for (const { key, kind, software } of clients ?? []) {
      const mayBeHelper = this.#helperRuns.length > 0 && !this.#clientKeys.has(key);
      if (kind === 'client' && software !== null && !mayBeHelper) this.#software.add(software);
    }
    for (const request of requests) {
      if (request.kind !== 'client') continue;
      const { id, api, state, clientId, wallMs } = request;
      const known = this.requests.get(id);
      this.lastRequestMs = Math.max(this.lastRequestMs, wallMs);
      if (api === 'Fetch' && known === undefined) this.#noteFetch(request);
      const mayBeHelper = this.#helperRuns.some(({ fromMs, toMs }) => fromMs <= wallMs && wallMs <= toMs);
      if (mayBeHelper && known === undefined && !writeApi.test(api)) continue;
      this.requests.set(id, request);
      this.#clientKeys.add(request.client);
      this.hasJoinedGroup ||= membershipApi.test(api);
      if (api === 'OffsetFetch' && request.errors.some(({ name }) => name === 'UNSTABLE_OFFSET_COMMIT')) {
        this.#unstableOffsetsMs.push(wallMs);
      }
      if (clientId !== null) this.clientIds.add(clientId);
      if (state === 'under way') this.#inFlight.set(id, request);
      else this.#inFlight.delete(id);
      if (api === 'InitProducerId' && request.subject !== '') this.transactionalId = request.subject;
      if (known === undefined) this.#noteTopics(request);
      if (known === undefined) this.#noteFetchedTopics(request);
      if (known === undefined) this.#noteLeaderEpoch(request);
      if (known === undefined) this.#noteOffsetQuery(request);
      if (commitApis.includes(api) && isAccepted(request) && known?.state !== state) this.#noteCommits(request);
      if (api === 'Produce' && isHandled(request) && known?.state !== state) this.#noteWriteResults(request);
    }
    if (clients === null) return;
    const skipped = clients.reduce((sum, { kind, unlisted }) => sum + (kind === 'client' ? unlisted : 0), 0);
    if (skipped > this.#skipped) this.lastSkippedMs = this.lastRequestMs;
    this.#skipped = skipped;
  }

  #noteFetch({ id, wallMs }: RequestView): void {
    this.fetchPositions.add(this.#fieldsOf(id), wallMs);
  }

  #noteCommits({ id, api, wallMs }: RequestView): void {
    const commits = extractCommits(api, this.#fieldsOf(id), wallMs);
    this.commits.push(...commits);
    for (const { group, topic } of commits) this.#noteReader(api, group, topic);
  }

  #noteWriteResults(view: RequestView): void {
    if (this.writeResults === null) return;
    const { request, answer } = this.#source.details(view.id);
    this.writeResults.push(...extractWriteResults(view, request?.fields ?? [], answer?.fields ?? []));
  }

  #noteTopics({ id, api, client, subject }: RequestView): void {
    const key = `${api} ${client} ${subject}`;
    if (!['Produce', 'OffsetFetch', 'ShareFetch'].includes(api) || this.#decoded.has(key)) return;
    const fields = this.#fieldsOf(id);
    if (fields.length > 0) this.#decoded.add(key);
    if (api === 'Produce') return this.#noteWrite(fields);
    // Newer versions of OffsetFetch have a list of groups, and older ones have a single group.
    for (const groupFields of [fields, ...findNestedFields(fields, 'groups').map((each) => each.fields)]) {
      const group = fieldValue(groupFields, 'groupId');
      for (const topic of findNestedFields(groupFields, 'topics').map(topicName)) this.#noteReader(api, group, topic);
    }
  }

  #noteFetchedTopics({ id, api, client, subject }: RequestView): void {
    const key = `topics of ${api} ${client} ${subject}`;
    if (!['Fetch', 'OffsetFetch', 'ShareFetch'].includes(api) || this.#decoded.has(key)) return;
    const fields = this.#fieldsOf(id);
    if (fields.length > 0) this.#decoded.add(key);
    for (const holder of [fields, ...findNestedFields(fields, 'groups').map((each) => each.fields)]) {
      // Before version 13, Fetch has the name in a field called `topic`.
      for (const topic of findNestedFields(holder, 'topics'))
        this.fetchedTopics.add(topicName(topic) || fieldValue(topic.fields, 'topic'));
    }
  }

  #noteLeaderEpoch({ id, api, client, subject }: RequestView): void {
    const key = `${api} ${client} ${subject}`;
    if (!['Fetch', 'ListOffsets', 'OffsetForLeaderEpoch'].includes(api) || this.#decoded.has(key)) return;
    const partitions = findNestedFields(this.#fieldsOf(id), 'topics').flatMap(({ fields }) =>
      findNestedFields(fields, 'partitions'),
    );
    if (partitions.length > 0) this.#decoded.add(key);
    if (partitions.some(({ fields }) => /^\d/.test(fieldValue(fields, 'currentLeaderEpoch')))) {
      this.#apisWithLeaderEpoch.add(api);
    }
  }

  /** Only the first request of each API matters, because an injected error hits the first one after a start. */
  #noteOffsetQuery({ id, api }: RequestView): void {
    const queries = this.#offsetQueries;
    if (api === 'OffsetFetch') queries.requiresStable ??= fieldValue(this.#fieldsOf(id), 'requireStable') === 'true';
    if (api !== 'ListOffsets') return;
    queries.asksForStart ??= findNestedFields(this.#fieldsOf(id), 'topics')
      .flatMap(({ fields }) => findNestedFields(fields, 'partitions'))
      .some(({ fields }) => /^[-−]2\b/.test(fieldValue(fields, 'timestamp')));
  }

  #noteReader(api: string, group: string, topic: string): void {
    this.groups.set(group, api.startsWith('Share') ? 'share' : 'offsets');
    this.readers.set(topic, (this.readers.get(topic) ?? new Set<string>()).add(group));
  }

  #noteWrite(fields: readonly MessageField[]): void {
    const acks = Number(fieldValue(fields, 'acks'));
    for (const topic of findNestedFields(fields, 'topicData')) {
      const batches = findNestedFields(topic.fields, 'partitionData').flatMap((each) =>
        findNestedFields(each.fields, 'records'),
      );
      const isIdempotent = batches.some(({ hasProducerId }) => hasProducerId === true);
      this.writes.set(topicName(topic), { acks, isIdempotent });
    }
  }

  #fieldsOf(id: number): readonly MessageField[] {
    return this.#source.details(id).request?.fields ?? [];
  }
}

function isHandled({ state }: RequestView): boolean {
  return state === 'answered' || state === 'none';
}

function isAccepted(request: RequestView): boolean {
  return isHandled(request) && request.errors.length === 0;
}
