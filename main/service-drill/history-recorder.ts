// Records the history of a drill from the views of the cluster, the brokers' reports of fetches, and the drill's own actions.

import type { ServedFetch } from '../cluster/services/group-fetches.ts';
import { toPlannedFailure, type DrilledFailure } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';
import { isInternalTopic, isStreamsTopic } from '../core/partitions/internal-topics.ts';
import type { Exit, Fetch, Hold, Mark, Offsets, ServiceHistory, Step, Timeline } from './promises/history.ts';
import { countLeading, findFirstPosition } from './promises/progress.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import type { WatchedService } from './watched-service.ts';

type PartitionRecord = { readonly firstEnd: number; readonly fetches: Fetch[]; readonly commits: Step[] };

class ServiceRecord {
  readonly partitions = new Map<string, PartitionRecord>();
  readonly writesMs: number[] = [];
  readonly downtimes: [number, number | null][] = [];
  readonly exits: Exit[] = [];
  readonly holds: Hold[] = [];
  readonly verifications: ServiceHistory['verifications'][number][] = [];
  reading: ServiceHistory['reading'] = null;
  copies: ServiceHistory['copies'] = null;
  crashes: number | null = null;
}

const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));

/** A topic that a service both writes and reads, such as one for retries, holds results, which it may delay on purpose. */
export const isInputTopic = ({ writtenTopics }: WatchedService, topic: string): boolean =>
  !writtenTopics.has(topic) && !isStreamsTopic(topic) && !isInternalTopic(topic);

export class HistoryRecorder {
  readonly marks: Mark[] = [];
  readonly #environment: ServiceDrillEnvironment;
  readonly #services: readonly WatchedService[];
  readonly #listFailures: () => readonly DrilledFailure[];
  readonly #startMs: number;
  readonly #records = new Map<WatchedService, ServiceRecord>();
  readonly #failureStarts: { readonly startMs: number; readonly offsets: Offsets }[] = [];
  /** The high watermarks of each partition over time. They date a result, whose timestamp may be that of its input. */
  readonly #logEnds = new Map<string, Step[]>();
  #pendingFetches: ServedFetch[] = [];

  /** `services` grows as the drill finds them. */
  constructor(
    environment: ServiceDrillEnvironment,
    services: readonly WatchedService[],
    listFailures: () => readonly DrilledFailure[],
  ) {
    this.#environment = environment;
    this.#services = services;
    this.#listFailures = listFailures;
    this.#startMs = environment.clock.monotonicMs();
  }

  get nowMs(): number {
    return this.toDrillMs(this.#environment.clock.monotonicMs());
  }

  toDrillMs(monotonicMs: number): number {
    return Math.round(monotonicMs - this.#startMs);
  }

  get timeline(): Timeline {
    const failures = this.#listFailures().map((failure, index) => ({
      ...toPlannedFailure(failure),
      state: failure.state,
      ...(this.#failureStarts[index] ?? { startMs: this.nowMs, offsets: {} }),
      lost: Object.fromEntries(
        failure.effects.flatMap(({ serviceId, lost }) => (lost === null ? [] : [[serviceId, lost]])),
      ),
    }));
    return { failures, marks: this.marks };
  }

  /** Begins to record fetches, and returns the function that ends that. */
  listen(): () => void {
    return this.#environment.fetches.listen((fetch) => {
      if (fetch.toOffset > fetch.fromOffset) this.#pendingFetches.push(fetch);
    });
  }

  /** Call this for each poll, after the services have been updated from the same view. */
  observe(view: ClusterView): void {
    const { nowMs } = this;
    for (const { topic, partition, highWatermark } of view.partitions) {
      const ends = this.#logEnds.getOrInsertComputed(partitionName(topic, partition), () => []);
      if (highWatermark !== null && highWatermark > (ends.at(-1)?.[1] ?? -1)) ends.push([nowMs, highWatermark]);
    }
    for (const fetch of this.#pendingFetches.splice(0)) this.#addFetch(fetch);
    const declared = new Map(this.#environment.listDeclared().map(({ name, crashes }) => [name, crashes]));
    for (const service of this.#services) {
      const record = this.recordOf(service);
      this.#observeGroups(service);
      const wroteMs = this.toDrillMs(service.writes.lastMs);
      if (wroteMs > (record.writesMs.at(-1) ?? -Infinity)) record.writesMs.push(wroteMs);
      const latest = record.downtimes.at(-1);
      if (service.isGone && latest?.[1] !== null) record.downtimes.push([nowMs, null]);
      if (!service.isGone && latest?.[1] === null) latest[1] = nowMs;
      const crashes = declared.get(service.name) ?? record.downtimes.length;
      if (crashes > (record.crashes ?? crashes)) this.addExit(service, 'crash');
      record.crashes = crashes;
    }
  }

  beginFailure(): void {
    const offsets = Object.fromEntries([...this.#logEnds].map(([name, ends]) => [name, ends.at(-1)?.[1] ?? 0]));
    const isRead = (name: string): boolean => this.#records.values().some(({ partitions }) => partitions.has(name));
    const ofInputs = Object.entries(offsets).filter(([name]) => isRead(name));
    this.#failureStarts.push({ startMs: this.nowMs, offsets: Object.fromEntries(ofInputs) });
  }

  addExit(service: WatchedService, how: Exit['how']): void {
    this.recordOf(service).exits.push({ atMs: this.nowMs, how });
  }

  addHold(service: WatchedService, hold: Omit<Hold, 'failure'>): void {
    this.recordOf(service).holds.push({ ...hold, failure: this.#failureStarts.length - 1 });
  }

  /** Takes commits that were requested from the coordinators, which are newer than those of the view. */
  addCommits(service: WatchedService, commits: ReadonlyMap<string, number>): void {
    for (const [name, partition] of this.recordOf(service).partitions) {
      const offset = commits.get(name);
      if (offset !== undefined && offset > (partition.commits.at(-1)?.[1] ?? -1)) this.#addCommit(partition, offset);
    }
  }

  /** Returns the time at which a record became readable. */
  dateRecord(partition: string, offset: number): number {
    const ends = this.#logEnds.get(partition) ?? [];
    return ends[countLeading(ends, ([, end]) => end <= offset)]?.[0] ?? this.nowMs;
  }

  recordOf(service: WatchedService): ServiceRecord {
    return this.#records.getOrInsertComputed(service, () => new ServiceRecord());
  }

  /** The commits of a shared group cover the inputs of all its services, so their fetches and results count for each. */
  listPartners(service: WatchedService): WatchedService[] {
    return this.#services.filter((each) => each === service || service.groups.keys().some((id) => each.groups.has(id)));
  }

  describe(service: WatchedService): ServiceHistory {
    const { crashes: _, partitions, ...lists } = this.recordOf(service);
    const { check, expect } = this.#environment.services.find(service.name)?.definition ?? {};
    const { id, name, process, writtenTopics } = service;
    return {
      ...lists,
      id,
      name,
      ...(expect && { expect }),
      isDeclared: process?.isDeclared === true && this.listPartners(service).length === 1,
      isCommand: process?.isFinishedCommand === true,
      hasCheck: typeof check === 'object',
      writesResults: writtenTopics.size > 0,
      partitions: Object.fromEntries([...partitions].filter(([each]) => isInputTopic(service, topicOf(each)))),
    };
  }

  #partitionOf(service: WatchedService, name: string): PartitionRecord {
    const create = () => ({ firstEnd: this.#logEnds.get(name)?.at(-1)?.[1] ?? 0, fetches: [], commits: [] });
    return this.recordOf(service).partitions.getOrInsertComputed(name, create);
  }

  /** A fetch whose process is unknown counts for every service that it may belong to. */
  #addFetch({ service: name, clientId, partition, fromOffset, toOffset, firstMs, lastMs }: ServedFetch): void {
    const owners = this.#services.filter((each) =>
      name === null ? each.clientIds.has(clientId) && each.readTopics.has(topicOf(partition)) : each.name === name,
    );
    const readers = owners.flatMap((each) => this.listPartners(each));
    for (const service of owners) service.reads.note(partition, lastMs);
    for (const service of new Set(readers)) {
      const { fetches } = this.#partitionOf(service, partition);
      const atMs = this.toDrillMs(firstMs);
      // A frozen broker reports its fetches after those of its successor.
      fetches.splice(
        countLeading(fetches, ([each]) => each <= atMs),
        0,
        [atMs, toOffset, fromOffset],
      );
    }
  }

  /** The groups in which a member holds a partition decide. A service that takes a new group id leaves the old one behind. */
  #observeGroups(service: WatchedService): void {
    const views = [...service.groups.values()].flatMap(({ partitions }) => partitions);
    for (const [name, own] of Map.groupBy(views, ({ topic, partition }) => partitionName(topic, partition))) {
      const assigned = own.filter(({ memberId }) => memberId !== null);
      const isKnown = this.recordOf(service).partitions.has(name);
      if (assigned.length === 0 && !isKnown) continue;
      const partition = this.#partitionOf(service, name);
      const listOffsets = (all: typeof own): number[] =>
        all.flatMap((each) => each.startOffset ?? each.committedOffset ?? []);
      const offset =
        listOffsets(assigned).length > 0 ? Math.min(...listOffsets(assigned)) : Math.max(...listOffsets(own));
      const latest = partition.commits.at(-1)?.[1];
      // While a partition has no member, the view can be older than the commits that were read at an exit.
      if (offset === -Infinity || offset === latest || (assigned.length === 0 && offset < (latest ?? 0))) continue;
      if (isKnown) this.#addCommit(partition, offset);
      else partition.commits.push([this.nowMs, offset]);
    }
  }

  #addCommit(partition: PartitionRecord, offset: number): void {
    if (partition.commits.length === 0) partition.commits.push([0, Math.min(offset, findFirstPosition(partition))]);
    partition.commits.push([this.nowMs, offset]);
  }
}
