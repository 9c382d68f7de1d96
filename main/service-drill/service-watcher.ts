// Follows the user's services through the views of a cluster, and notes when each of them wrote and read. No clock is read.

import { isDemoProducer, isExperimentTopic, ownerOf } from '../contract/ownership.ts';
import { listServiceWrites, nameWriter, type ServiceView } from '../contract/service-views.ts';
import type { ClusterView, GroupView, ProducerView } from '../contract/views.ts';
import { isOwnToolClientId, isSchemaRegistryWriter } from '../core/clients/own-clients.ts';
import { partitionName } from '../core/ids.ts';

/** Progress within this time counts as one step of a rhythm. */
const stepMs = 900;
/** A producer is steady if it wrote in five different seconds out of ten. A rarer one may have nothing to send. */
const steadyWrites = { count: 5, withinMs: 10_000 };
const steadyReads = { count: 5, withinMs: 40_000 };
/** This covers the commit interval of Kafka Streams. */
const steadyCommits = { count: 2, withinMs: 40_000 };

/** The times at which a producer or a group made progress. */
class Activity {
  readonly #rhythm: typeof steadyWrites;
  #stepsMs: readonly number[] = [];
  /** The time of the latest progress in each partition, by `topic-partition`. */
  readonly partitions = new Map<string, number>();
  lastMs = -Infinity;
  /** Whether it has ever made progress so regularly that a long silence cannot be chance. */
  isSteady = false;

  constructor(rhythm: typeof steadyWrites) {
    this.#rhythm = rhythm;
  }

  note(partition: string, nowMs: number): void {
    this.partitions.set(partition, nowMs);
    this.lastMs = nowMs;
    if (nowMs - (this.#stepsMs.at(-1) ?? -Infinity) < stepMs) return;
    this.#stepsMs = [...this.#stepsMs.filter((each) => each > nowMs - this.#rhythm.withinMs), nowMs];
    this.isSteady ||= this.#stepsMs.length >= this.#rhythm.count;
  }
}

export class WatchedGroup {
  /** Both fetches and commits count here. */
  readonly reads = new Activity(steadyReads);
  readonly commits = new Activity(steadyCommits);
  view: GroupView;

  constructor(view: GroupView) {
    this.view = view;
  }

  /** A client can keep fetching while its handler hangs, so regular commits are the better evidence. */
  get progress(): Activity {
    return this.commits.isSteady ? this.commits : this.reads;
  }

  observe(view: GroupView, nowMs: number): void {
    if (view === this.view) return;
    const earlier = new Map(this.view.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
    const exceeds = (offset: number | null | undefined, known: number | null | undefined): boolean =>
      (offset ?? 0) > (known ?? Infinity);
    for (const now of view.partitions) {
      const name = partitionName(now.topic, now.partition);
      const before = earlier.get(name);
      const committed = before?.startOffset ?? before?.committedOffset ?? before?.firstFetchOffset;
      const hasCommitted = exceeds(now.startOffset ?? now.committedOffset, committed);
      if (hasCommitted) this.commits.note(name, nowMs);
      if (hasCommitted || exceeds(now.fetchedOffset, before?.fetchedOffset)) this.reads.note(name, nowMs);
    }
    this.view = view;
  }
}

export class WatchedService {
  readonly id: number;
  readonly firstSeenMs: number;
  readonly writes = new Activity(steadyWrites);
  readonly groups = new Map<string, WatchedGroup>();
  readonly clientIds = new Set<string>();
  readonly readTopics = new Set<string>();
  readonly writtenTopics = new Set<string>();
  /** The partitions of `__transaction_state` that hold its transactions. */
  transactionPartitions: readonly number[] = [];
  /** Whether one of the topics that it reads has received records. */
  hadInput = false;
  name: string;
  /** Null for a client whose process is unknown, which appears by its client id or its group id. */
  process: ServiceView | null = null;

  constructor(id: number, name: string, nowMs: number) {
    this.id = id;
    this.name = name;
    this.firstSeenMs = nowMs;
  }

  get lastActiveMs(): number {
    return Math.max(this.writes.lastMs, ...[...this.groups.values()].map(({ reads }) => reads.lastMs));
  }

  get isGone(): boolean {
    return this.process?.processIds.length === 0;
  }

  get isUnobservable(): boolean {
    return this.hadInput && this.groups.size === 0 && this.lastActiveMs === -Infinity;
  }

  get hadTraffic(): boolean {
    return this.lastActiveMs > -Infinity || this.isUnobservable;
  }
}

const isUsersWriter = (view: ClusterView, writer: ProducerView): boolean =>
  !isDemoProducer(view, writer) &&
  !isExperimentTopic(view, writer.topic) &&
  !isOwnToolClientId(writer.clientId) &&
  !isSchemaRegistryWriter(writer);

const isUsersClient = (view: ClusterView, clientId: string): boolean =>
  !isOwnToolClientId(clientId) && ownerOf(view, 'client', clientId) === null;

export class ServiceWatcher {
  readonly #services: WatchedService[] = [];
  #nextId = 1;
  #logEnds: ReadonlyMap<string, number> | null = null;

  /** The services in the order in which they appeared. */
  get services(): readonly WatchedService[] {
    return this.#services;
  }

  /** The first view has no predecessor, so progress is inferred from its rates. */
  observe(view: ClusterView, nowMs: number): void {
    const growing = this.#findGrowing(view);
    const growingTopics = new Set([...growing].map((name) => name.slice(0, name.lastIndexOf('-'))));
    this.#observeProcesses(view, nowMs);
    for (const writer of listServiceWrites(view)) {
      if (!isUsersWriter(view, writer) || writer.isFinishedCommand) continue;
      const isWriting = (writer.recordsPerSecond ?? 1) > 0;
      const names = isWriting ? writer.partitions.map((each) => partitionName(writer.topic, each)) : [];
      for (const service of this.#findWriters(writer, isWriting, nowMs)) {
        service.writtenTopics.add(writer.topic);
        service.transactionPartitions = writer.transactionPartitions ?? service.transactionPartitions;
        for (const name of names) if (growing.has(name)) service.writes.note(name, nowMs);
      }
    }
    for (const group of view.groups)
      if (ownerOf(view, 'group', group.groupId) === null) this.#observeGroup(group, nowMs);
    for (const service of this.#services)
      service.hadInput ||= !service.isGone && [...service.readTopics].some((topic) => growingTopics.has(topic));
  }

  /** Infers reads from a single view: a group with members counts as reading the partitions that grow. */
  assumeReads(view: ClusterView, nowMs: number): void {
    const growing = new Set(view.partitions.filter(hasRate).map((each) => partitionName(each.topic, each.partition)));
    for (const { view: group, reads } of this.#services.flatMap(({ groups }) => [...groups.values()]))
      for (const { topic, partition, memberId } of group.partitions)
        if (memberId !== null && growing.has(partitionName(topic, partition)))
          reads.note(partitionName(topic, partition), nowMs);
  }

  /** A connection whose process was not found appears by its client id. It counts for the known services with that id and topic. */
  #findWriters(writer: ProducerView, isWriting: boolean, nowMs: number): WatchedService[] {
    const named = this.#find(nameWriter(writer));
    const isUnresolved = writer.service === undefined && !named?.process;
    const candidates = this.#services.filter(
      ({ clientIds, writtenTopics }) =>
        isUnresolved && clientIds.has(writer.clientId) && writtenTopics.has(writer.topic),
    );
    if (candidates.length === 0) return named ? [named] : isWriting ? [this.#require(nameWriter(writer), nowMs)] : [];
    if (named?.writtenTopics.size === 1 && named.writtenTopics.has(writer.topic)) this.#remove(named);
    return candidates;
  }

  #remove(service: WatchedService): void {
    this.#services.splice(this.#services.indexOf(service), 1);
  }

  #findGrowing({ partitions }: ClusterView): ReadonlySet<string> {
    const [earlier, ends, growing] = [this.#logEnds, new Map<string, number>(), new Set<string>()];
    for (const each of partitions) {
      const name = partitionName(each.topic, each.partition);
      const end = each.logEndOffset ?? earlier?.get(name) ?? 0;
      ends.set(name, end);
      if (earlier === null ? hasRate(each) : end > (earlier.get(name) ?? 0)) growing.add(name);
    }
    this.#logEnds = ends;
    return growing;
  }

  #observeProcesses(view: ClusterView, nowMs: number): void {
    const names = new Set(view.services?.map(({ name }) => name));
    for (const process of view.services ?? []) {
      const renamed = this.#services.find(
        (each) => !names.has(each.name) && each.process?.processIds.some((id) => process.processIds.includes(id)),
      );
      const isNew = process.exitedMs === null && process.clients.some(({ clientId }) => isUsersClient(view, clientId));
      const service = this.#find(process.name) ?? renamed ?? (isNew ? this.#require(process.name, nowMs) : undefined);
      if (service === undefined) continue;
      service.name = process.name;
      service.process = process;
      for (const { clientId } of process.clients) service.clientIds.add(clientId);
      for (const topic of process.readTopics) service.readTopics.add(topic);
      for (const topic of process.writtenTopics) service.writtenTopics.add(topic);
    }
  }

  #observeGroup(group: GroupView, nowMs: number): void {
    const { groupId, members, partitions } = group;
    const owners = this.#services.filter(
      ({ groups, process }) => groups.has(groupId) || process?.groupIds.includes(groupId),
    );
    const hasLivingMember = members.some((each) => each.exitedMs === undefined && !isOwnToolClientId(each.clientId));
    if (owners.length === 0 && hasLivingMember) owners.push(this.#require(groupId, nowMs));
    for (const owner of owners) {
      const watched = owner.groups.get(groupId) ?? new WatchedGroup(group);
      owner.groups.set(groupId, watched);
      watched.observe(group, nowMs);
      if (owner.process === null) for (const { topic } of partitions) owner.readTopics.add(topic);
    }
    // A group represents its service only until the process behind it has been found.
    const standIn = owners.find((each) => each.process === null && each.writtenTopics.size === 0);
    if (standIn !== undefined && owners.length > 1) this.#remove(standIn);
  }

  #find(name: string): WatchedService | undefined {
    return this.#services.find((each) => each.name === name);
  }

  #require(name: string, nowMs: number): WatchedService {
    const service = this.#find(name) ?? new WatchedService(this.#nextId++, name, nowMs);
    if (!this.#services.includes(service)) this.#services.push(service);
    return service;
  }
}

const hasRate = ({ messagesInPerSecond }: ClusterView['partitions'][number]): boolean => (messagesInPerSecond ?? 0) > 0;
