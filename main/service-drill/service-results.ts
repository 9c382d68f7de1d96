// Adds the results of the services to the history of a drill, and keeps the latest judgement of each.

import type { DrilledFailure, ResultJudgement } from '../contract/service-drill.ts';
import type { InputPlace } from '../contract/unanswered-inputs.ts';
import { isStreamsTopic } from '../core/partitions/internal-topics.ts';
import { RecordIds } from '../drills/program-under-test/record-ids.ts';
import { pause } from '../runtime/pause.ts';
import { isInputTopic, type HistoryRecorder } from './history-recorder.ts';
import { CheckedResults } from './inputs/checked-results.ts';
import { findReadableEnds, listLogRanges, nameRange } from './inputs/read-logs.ts';
import { readService, withoutLogs, type ServiceReading } from './inputs/service-reader.ts';
import { hasCompactedTopic, writeCopies } from './inputs/write-copies.ts';
import type { Copies, InputLog, Mark, Offsets } from './promises/history.ts';
import { judgeHistory, withEffects, type Judgement } from './promises/judge-history.ts';
import { findFailureAt } from './promises/progress.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import { verifyResults } from './verify-results.ts';
import type { WatchedService } from './watched-service.ts';

/** Each reading begins at the drill's start. Beyond this many records, only those at the end are worth their time. */
const cheapRecordsMax = 100_000;
const retries = { count: 3, pauseMs: 500 };

const namePlace = (place: InputPlace): string => `${nameRange(place)} ${place.offset}`;

const groupOffsets = (places: readonly InputPlace[]): Copies['written'] =>
  Object.fromEntries(
    [...Map.groupBy(places, nameRange)].map(([name, own]) => [name, [...new Set(own.map((each) => each.offset))]]),
  );

function countResults(logs: readonly InputLog[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const log of logs)
    for (const offset of Object.values(log.results).flatMap(({ offsets }) => offsets)) {
      const name = namePlace({ ...log, offset });
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  return counts;
}

export class ServiceResults {
  readonly #environment: ServiceDrillEnvironment;
  readonly #recorder: HistoryRecorder;
  readonly #signal: AbortSignal;
  readonly #checks = new Map<WatchedService, CheckedResults>();
  readonly #judgements = new Map<WatchedService, Judgement>();
  readonly #recordCounts = new Map<WatchedService, number>();
  /** The ids of the inputs that a judgement lists. They are content, and so not part of the history. */
  readonly #keys = new Map<string, string | undefined>();
  #startOffsets: Offsets = {};
  #startMs = 0;
  #latestEnds: Offsets = {};

  constructor(environment: ServiceDrillEnvironment, recorder: HistoryRecorder, signal: AbortSignal) {
    this.#environment = environment;
    this.#recorder = recorder;
    this.#signal = signal;
  }

  get areCheap(): boolean {
    return this.#recordCounts.values().reduce((sum, count) => sum + count, 0) <= cheapRecordsMax;
  }

  /** Call this before the first fetch is recorded, so that the results of all recorded inputs follow these offsets. */
  async begin(): Promise<void> {
    const { client } = this.#environment;
    const logs = await this.#retry(async () => {
      await client.refresh(null);
      return listLogRanges(
        client,
        client.topics().flatMap(({ name, isInternal }) => (isInternal ? [] : name)),
      );
    });
    this.#startOffsets = Object.fromEntries(logs.map((log) => [nameRange(log), log.until]));
    this.#startMs = this.#recorder.nowMs;
  }

  /** Call this while the cluster is healthy. */
  async findMark(services: readonly WatchedService[], failure: number | null): Promise<Mark> {
    const topics = [...new Set(services.flatMap((service) => this.#listInputTopics(service)))];
    const { client } = this.#environment;
    const offsets = await this.#retry(() => findReadableEnds(client, topics, this.#latestEnds, this.#signal));
    this.#latestEnds = offsets;
    return { failure, atMs: this.#recorder.nowMs, offsets, untilMs: this.#recorder.nowMs };
  }

  /** Call this for each poll. A service's table may not exist before its first commit. */
  runChecks(services: readonly WatchedService[]): void {
    const isCalmOver = this.#recorder.marks.length > 0;
    for (const service of services)
      if (service.hadTraffic && (isCalmOver || service.groups.size === 0 || service.commits.lastMs > -Infinity))
        this.#findCheck(service)?.runIfDue();
  }

  /** Ends the checks that are still running. */
  async close(): Promise<void> {
    await Promise.all(this.#checks.values().map((each) => each.close()));
  }

  findJudgement(service: WatchedService): Judgement | undefined {
    return this.#judgements.get(service);
  }

  /** Whether its results repeat the ids of its inputs. */
  hasIds(service: WatchedService): boolean {
    return this.#recorder.recordOf(service).reading?.logs.some(({ hasIds }) => hasIds) === true;
  }

  judge(service: WatchedService, findKey?: ServiceReading['findKey']): void {
    const addKey = (place: InputPlace): InputPlace => {
      const name = `${service.id} ${namePlace(place)}`;
      if (findKey !== undefined) this.#keys.set(name, findKey(place));
      return { ...place, key: this.#keys.get(name) };
    };
    this.#judgements.set(service, judgeHistory(this.#recorder.timeline, this.#recorder.describe(service), addKey));
  }

  describe(service: WatchedService): ResultJudgement {
    return this.#judgements.get(service)?.results ?? { inputs: null };
  }

  addEffects(failures: readonly DrilledFailure[]): DrilledFailure[] {
    return withEffects(failures, new Map(this.#judgements.entries().map(([{ id }, judgement]) => [id, judgement])));
  }

  /** Reads one service at a time, which bounds the memory. Only the inputs before the latest mark count. */
  async read(services: readonly WatchedService[]): Promise<void> {
    for (const service of services.filter(({ hadTraffic }) => hadTraffic)) {
      const { findKey, recordCount, atMs, ...reading } = await this.#read(service);
      // An interrupted reading is no evidence about the service.
      if (this.#signal.aborted) return;
      const record = this.#recorder.recordOf(service);
      record.reading = { ...reading, atMs, sinceMs: this.#startMs };
      const topics = [...new Set(reading.logs.map(({ topic }) => topic))];
      if (await this.#retry(() => hasCompactedTopic(this.#environment.client, topics))) record.copies = 'compacted';
      this.#recordCounts.set(service, recordCount);
      this.judge(service, findKey);
    }
  }

  /** Runs the `verify` commands that have passed so far, of the services that have had a failure since. */
  async verify(services: readonly WatchedService[]): Promise<void> {
    const [environment, recorder, signal] = [this.#environment, this.#recorder, this.#signal];
    const runs = services.map(async (service) => {
      const handle = environment.services.find(service.name);
      const { verifications } = recorder.recordOf(service);
      if (handle?.definition.verify === undefined || !service.hadTraffic || service.isGone) return;
      const failure = findFailureAt(recorder.timeline, recorder.describe(service), Infinity);
      if (verifications.some((each) => !each.hasPassed || each.failure === failure)) return;
      const hasPassed = await verifyResults({ environment, recorder, service, handle, signal });
      if (!signal.aborted) verifications.push({ failure, hasPassed });
      this.judge(service);
    });
    for (const outcome of await Promise.allSettled(runs)) if (outcome.status === 'rejected') throw outcome.reason;
  }

  /** The services that read the same topic share its copies. Resolves with their number. */
  async writeCopies(services: readonly WatchedService[]): Promise<number> {
    const shared = new Map<string, readonly InputPlace[]>();
    for (const service of services)
      for (const [name, own] of Map.groupBy(this.#judgements.get(service)?.copies ?? [], namePlace))
        if (own.length > (shared.get(name)?.length ?? 0)) shared.set(name, own);
    const places = [...shared.values()].flat();
    await writeCopies(this.#environment.connect(), places, this.#signal);
    return places.length;
  }

  /** Notes which copies got a result. The earlier reading stays, because the copies must change no other count. */
  async readCopies(service: WatchedService): Promise<void> {
    const record = this.#recorder.recordOf(service);
    const copies = this.#judgements.get(service)?.copies ?? [];
    const { logs, obstacle, findKey } = await this.#read(service);
    if (this.#signal.aborted || obstacle !== undefined) return;
    const [before, after] = [countResults(record.reading?.logs ?? []), countResults(logs)];
    const answered = copies.filter((place) => (after.get(namePlace(place)) ?? 0) > (before.get(namePlace(place)) ?? 0));
    record.copies = { written: groupOffsets(copies), answered: groupOffsets(answered) };
    this.judge(service, findKey);
  }

  #listInputTopics(service: WatchedService): string[] {
    return [...service.readTopics].filter((topic) => isInputTopic(service, topic));
  }

  #findCheck(service: WatchedService): CheckedResults | null {
    const handle = this.#environment.services.find(service.name);
    if (typeof handle?.definition.check !== 'object') return null;
    const create = () =>
      new CheckedResults(this.#environment.clock, this.#signal, (...limits) => handle.check(...limits));
    return this.#checks.getOrInsertComputed(service, create);
  }

  /** Never rejects. */
  async #read(service: WatchedService): Promise<ServiceReading & { readonly atMs: number }> {
    const { client, clock, registry, services } = this.#environment;
    const [recorder, check, atMs] = [this.#recorder, this.#findCheck(service), this.#recorder.nowMs];
    const written = recorder.listPartners(service).flatMap(({ writtenTopics }) => [...writtenTopics]);
    const wallStartMs = clock.wallMs() - recorder.nowMs;
    const attempt = async (): Promise<ServiceReading> => {
      const mark = recorder.marks.at(-1);
      await check?.refresh();
      if (check?.obstacle === 'checkHangs') return withoutLogs(check.obstacle);
      // A locked table, for example, may be readable at the next attempt.
      if (check?.obstacle || mark === undefined) throw new Error('the check failed');
      const sightings = check?.sightings
        .entries()
        .map(([id, all]) => [id, all.map((each) => recorder.toDrillMs(each))] as const);
      return readService({
        client,
        history: recorder.describe(service),
        inputTopics: this.#listInputTopics(service),
        outputTopics: [...new Set(written)].filter((topic) => !isStreamsTopic(topic) && !topic.startsWith('__')),
        isReader: service.readTopics.size > 0,
        startOffsets: this.#startOffsets,
        mark,
        printed: sightings ? new Map(sightings) : null,
        firstCheckMs: recorder.toDrillMs(check?.firstMs ?? 0),
        match: services.find(service.name)?.definition.match,
        select: (expression) => new RecordIds(expression, registry, clock),
        dateResult: (log, { offset }) => recorder.dateRecord(nameRange(log), offset),
        dateTimestamp: (timestamp) => Math.round(timestamp - wallStartMs),
        signal: this.#signal,
      });
    };
    return { ...(await this.#retry(attempt).catch(() => withoutLogs(check?.obstacle ?? 'unreadable'))), atMs };
  }

  async #retry<Result>(attempt: () => Promise<Result>): Promise<Result> {
    for (let count = 0; ; count++) {
      try {
        return await attempt();
      } catch (error) {
        if (count === retries.count || this.#signal.aborted) throw error;
        this.#environment.client.passOverPreferred();
        await pause(this.#environment.clock, retries.pauseMs);
      }
    }
  }
}
