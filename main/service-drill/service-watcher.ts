// Follows the user's services through the views of a cluster, and notes when each of them wrote and read. No clock is read.

import { isDemoProducer, isExperimentTopic, ownerOf } from '../contract/ownership.ts';
import { listServiceWrites, nameWriter } from '../contract/service-views.ts';
import type { ClusterView, GroupView, ProducerView } from '../contract/views.ts';
import { isDefaultClientId } from '../core/clients/client-libraries.ts';
import { isOwnToolClientId, isSchemaRegistryWriter } from '../core/clients/own-clients.ts';
import { partitionName } from '../core/ids.ts';
import { isClusterHealthy } from './cluster-fitness.ts';
import type { ClientConnections } from './service-drill-environment.ts';
import { WatchedService } from './watched-service.ts';

const isUsersWriter = (view: ClusterView, writer: ProducerView): boolean =>
  !isDemoProducer(view, writer) &&
  !isExperimentTopic(view, writer.topic) &&
  !isOwnToolClientId(writer.clientId) &&
  !isSchemaRegistryWriter(writer);

const isUsersClient = (view: ClusterView, clientId: string): boolean =>
  !isOwnToolClientId(clientId) && ownerOf(view, 'client', clientId) === null;

export class ServiceWatcher {
  readonly #services: WatchedService[] = [];
  readonly #connections: Pick<ClientConnections, 'isConnected'>;
  /** The services without a known process that have been seen with an open connection. */
  readonly #connected = new WeakSet<WatchedService>();
  #nextId = 1;
  #startMs = Infinity;
  #logEnds: ReadonlyMap<string, number> | null = null;

  constructor(connections: Pick<ClientConnections, 'isConnected'>) {
    this.#connections = connections;
  }

  /** The services in the order in which they appeared. */
  get services(): readonly WatchedService[] {
    return this.#services;
  }

  /** The first view has no predecessor, so progress is inferred from its rates. */
  observe(view: ClusterView, nowMs: number): void {
    this.#startMs = Math.min(this.#startMs, nowMs);
    const growing = this.#findGrowing(view);
    this.#observeProcesses(view, nowMs);
    for (const writer of listServiceWrites(view)) {
      if (!isUsersWriter(view, writer) || writer.isFinishedCommand) continue;
      const isWriting = (writer.recordsPerSecond ?? 1) > 0;
      const names = isWriting ? writer.partitions.map((each) => partitionName(writer.topic, each)) : [];
      for (const service of this.#findWriters(writer, isWriting, nowMs)) {
        service.writtenTopics.add(writer.topic);
        if (service.process === null) service.clientIds.add(writer.clientId);
        service.transactionPartitions = writer.transactionPartitions ?? service.transactionPartitions;
        for (const name of names) if (growing.has(name)) service.writes.note(name, nowMs);
      }
    }
    for (const group of view.groups)
      if (ownerOf(view, 'group', group.groupId) === null) this.#observeGroup(group, nowMs);
    for (const service of this.#services) {
      if (service.hadTraffic) service.firstActiveMs = Math.min(service.firstActiveMs, nowMs);
      service.noteEnd(this.#findEndMs(service, nowMs), nowMs, () => isClusterHealthy(view));
    }
  }

  /** A service without a known process has ended when it has closed all its connections. */
  #findEndMs(service: WatchedService, nowMs: number): number | null {
    if (service.process !== null) return service.process.exitedMs;
    const isConnected = service.clientIds.values().some((id) => this.#connections.isConnected(id));
    if (isConnected) this.#connected.add(service);
    return isConnected || !this.#connected.has(service) ? null : (service.endedMs ?? nowMs);
  }

  /** Infers reads from a single view: a running service counts as reading the partitions of its topics that grow. */
  assumeReads(view: ClusterView, nowMs: number): void {
    for (const { topic, partition } of view.partitions.filter(hasRate))
      for (const { readTopics, reads, endedMs } of this.#services)
        if (endedMs === null && readTopics.has(topic)) reads.note(partitionName(topic, partition), nowMs);
  }

  /** A connection whose process was not found appears by its client id. It counts for the known services with that id and topic. */
  #findWriters(writer: ProducerView, isWriting: boolean, nowMs: number): WatchedService[] {
    const named = this.#find(nameWriter(writer));
    const isUnresolved = writer.service === undefined && !named?.process;
    const candidates = this.#services.filter(
      ({ process, clientIds, writtenTopics }) =>
        isUnresolved && process !== null && clientIds.has(writer.clientId) && writtenTopics.has(writer.topic),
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
      // A program that crashes at its start can have exited before any view shows it.
      const hasRun =
        process.exitedMs === null || (process.exitedMs > this.#startMs && process.writtenTopics.length > 0);
      const isNew = hasRun && process.clients.some(({ clientId }) => isUsersClient(view, clientId));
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
    const living = members.filter((each) => each.exitedMs === undefined && !isOwnToolClientId(each.clientId));
    const writer = owners.some(({ process }) => process !== null) ? undefined : this.#findWriterOf(living);
    if (writer !== undefined && !owners.includes(writer)) owners.push(writer);
    if (owners.length === 0 && living.length > 0) owners.push(this.#require(groupId, nowMs));
    for (const owner of owners) {
      noteProgress(owner, owner.groups.get(groupId) ?? group, group, nowMs);
      owner.groups.set(groupId, group);
      if (owner.process !== null) continue;
      for (const { topic } of partitions) owner.readTopics.add(topic);
      for (const { clientId } of living) owner.clientIds.add(clientId);
    }
    // A group represents its service only until the process or the writer behind it has been found.
    const standIn = owners.find((each) => each.process === null && each.writtenTopics.size === 0);
    if (standIn !== undefined && owners.length > 1) this.#remove(standIn);
  }

  /** Without a known process, only a client id that the user chose shows that a group and a writer are one program. */
  #findWriterOf(members: GroupView['members']): WatchedService | undefined {
    const [clientId, other] = new Set(members.map((each) => each.clientId));
    if (clientId === undefined || other !== undefined || isDefaultClientId(clientId)) return undefined;
    const writer = this.#find(clientId);
    return writer?.process === null && writer.writtenTopics.size > 0 ? writer : undefined;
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

function noteProgress({ reads, commits }: WatchedService, before: GroupView, now: GroupView, nowMs: number): void {
  if (now === before) return;
  const earlier = new Map(before.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  const exceeds = (offset: number | null | undefined, known: number | null | undefined): boolean =>
    (offset ?? 0) > (known ?? Infinity);
  for (const { topic, partition, startOffset, committedOffset, fetchedOffset } of now.partitions) {
    const name = partitionName(topic, partition);
    const known = earlier.get(name);
    const committed = known?.startOffset ?? known?.committedOffset ?? known?.firstFetchOffset;
    const hasCommitted = exceeds(startOffset ?? committedOffset, committed);
    if (hasCommitted) commits.note(name, nowMs);
    if (hasCommitted || exceeds(fetchedOffset, known?.fetchedOffset)) reads.note(name, nowMs);
  }
}

const hasRate = ({ messagesInPerSecond }: ClusterView['partitions'][number]): boolean => (messagesInPerSecond ?? 0) > 0;
