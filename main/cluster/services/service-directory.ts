// Knows the client connections of a local cluster, the process behind each, and the services that those form. The brokers
// supply the connections, and `process-resolver.ts` supplies the processes. No clock is read.

import type { ClientConnectionChange } from '../../broker/contract.ts';
import type { MemberService, ServiceView } from '../../contract/service-views.ts';
import { isHighwaterClientId } from '../../core/clients/own-clients.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import type { OwningProcess, SocketOwner } from '../../runtime/socket-owners.ts';
import { formServices, type FormedService, type Instance } from './form-services.ts';
import {
  findProcessClient,
  isInDoubt,
  serviceField,
  type KnownConnection,
  type KnownProcess,
  type ProcessClient,
  type Sender,
  type Usage,
} from './senders.ts';

/** Beyond these numbers, the oldest closed connections, exited processes and client ids are dropped. */
const closedConnectionsMax = 5000;
const exitedClientsMax = 500;
const disconnectedClientsPerProcessMax = 100;
const membersMax = 10_000;
const hiddenClientIdsMax = 1000;
/** A service stays listed for this long after its last process has exited. */
const exitedListedMs = 15 * 60_000;
/** A connection that the system did not list belongs to another account if it is still open after this time. */
const stillOpenMsMin = 1000;
/** A process without a group that exits within this time was a command rather than a service. */
const commandMsMax = 10_000;
const commandLineTools = /^(?:kcat|kafkacat|kaf|kafkactl|kcl|rpk|Console(?:Producer|Consumer))$/;

const usageNames = ['groupIds', 'transactionalIds', 'writtenTopics', 'readTopics'] as const;
const createUsage = (): Usage => ({
  groupIds: new Set(),
  transactionalIds: new Set(),
  writtenTopics: new Set(),
  readTopics: new Set(),
  acks: new Set(),
});
const isConnection = (sender: Sender): sender is KnownConnection => 'isOpen' in sender;
const keyOf = (brokerId: number, socketId: string): string => `${brokerId} ${socketId}`;

export class ServiceDirectory {
  /** Called when a connection of a process has closed, which may mean that the process has exited. */
  onDisconnect: (process: KnownProcess) => void = () => undefined;
  readonly #open = new Map<string, KnownConnection>();
  readonly #closed = new Map<string, KnownConnection>();
  /** The connections whose lookups have not ended, oldest first, each with the time at which it was opened. */
  readonly #pending = new Map<KnownConnection, number>();
  /** The connection on which each member of a group was last seen. */
  readonly #memberConnections = new Map<string, KnownConnection>();
  /** The groups whose members may have got another service or state. */
  readonly #changedGroups = new Set<string>();
  /** The open connections that the system did not list, each with the time of that lookup. */
  readonly #missing = new Map<KnownConnection, number>();
  readonly #running = new Map<string, KnownProcess>();
  /** In the order of their starts. */
  readonly #processes = new Set<KnownProcess>();
  readonly #hiddenClientIds = new Map<string, true>();
  readonly #namedClients = new WeakSet<ProcessClient>();
  readonly #unknownSenders = new Map<string, Sender>();
  /** The members of each group. It is rebuilt on demand. */
  #members: ReadonlyMap<string, readonly Sender[]> | null = null;
  #services: readonly FormedService[] = [];
  #views: readonly ServiceView[] = [];
  #declaredNames: ReadonlySet<string> = new Set();
  #isOutdated = false;
  #published = '[]';
  #hasNewServices = false;
  #nextNumber = 0;

  /** The time since which a connection has waited for its lookup, or Infinity if none does. */
  get pendingSinceMs(): number {
    const [oldestMs = Infinity] = this.#pending.values();
    return oldestMs;
  }

  /** Takes a new connection, whose origin is `pending` until `setOwner` is called. */
  open(brokerId: number, socketId: string, clientId: string, nowMs: number): KnownConnection {
    const connection: KnownConnection = { clientId, origin: 'pending', software: null, isOpen: true, ...createUsage() };
    // A client's port is used again, and its earlier connection may have ended without a report.
    this.#close(keyOf(brokerId, socketId));
    this.#open.set(keyOf(brokerId, socketId), connection);
    this.#pending.set(connection, nowMs);
    return connection;
  }

  /** A connection that no broker has reported may belong to any process with the client id. */
  findSender(brokerId: number, socketId: string | undefined, clientId: string): Sender {
    const key = keyOf(brokerId, socketId ?? '');
    const known = this.#open.get(key) ?? this.#closed.get(key);
    if (known?.clientId === clientId) return known;
    const sender = this.#unknownSenders.get(clientId) ?? { clientId, origin: 'unresolved' };
    setBounded(this.#unknownSenders, clientId, sender, hiddenClientIdsMax);
    return sender;
  }

  /** Takes one telemetry report of a broker. All its other connections were unchanged at `nowMs`. */
  apply(brokerId: number, changes: readonly ClientConnectionChange[], nowMs: number): void {
    for (const change of changes) {
      const key = keyOf(brokerId, change.socketId);
      const connection = this.#open.get(key);
      if (connection === undefined) continue;
      connection.software = change.software;
      if (change.sessionTimeoutMs !== undefined) connection.sessionTimeoutMs = change.sessionTimeoutMs;
      for (const name of usageNames) for (const each of change[name]) connection[name].add(each);
      for (const acks of change.acks) connection.acks.add(acks);
      if (change.memberId !== null) setBounded(this.#memberConnections, change.memberId, connection, membersMax);
      this.#passOnUsage(connection);
      if (!change.isOpen) this.#close(key);
    }
    if (this.#missing.size === 0) return;
    for (const [key, connection] of this.#open) {
      const isStillOpen = nowMs - (this.#missing.get(connection) ?? Infinity) >= stillOpenMsMin;
      if (isStillOpen && key.startsWith(`${brokerId} `)) this.setOwner(connection, { kind: 'hidden' }, nowMs);
    }
  }

  /** A broker whose process has exited cannot report the end of its connections. */
  closeConnectionsOf(brokerId: number): void {
    for (const key of this.#open.keys()) if (key.startsWith(`${brokerId} `)) this.#close(key);
  }

  /** No other service can have one of these names. */
  setDeclaredNames(names: readonly string[]): void {
    this.#declaredNames = new Set(names);
    this.#isOutdated = true;
  }

  /** Adds the process of a declared service that Highwater has started. Call `markExited` when it ends. */
  addLaunch(name: string, pid: number, nowMs: number): KnownProcess {
    const program = { name, file: name, identity: `declared ${name}` };
    const created = createProcess({ pid, startTime: `launch ${this.#nextNumber++}`, program }, nowMs);
    const launch: KnownProcess = { ...created, declaredName: name, isLaunch: true };
    this.#running.set(processKeyOf(launch), launch);
    this.#processes.add(launch);
    this.#isOutdated = true;
    return launch;
  }

  /** Gives a connection to a launch, which may have exited. */
  setLaunch(connection: KnownConnection, launch: KnownProcess): void {
    this.#pending.delete(connection);
    this.#processes.add(launch);
    this.#attach(connection, this.#clientOf(launch, connection.clientId));
  }

  /** Makes a process that Highwater has not started a part of a declared service. */
  setDeclaredOwner(connection: KnownConnection, owner: OwningProcess, name: string, nowMs: number): void {
    this.#processOf(owner, nowMs).declaredName ??= name;
    this.#isOutdated = true;
    this.setOwner(connection, { kind: 'process', ...owner }, nowMs);
  }

  /** Returns a service as `takeViews` last returned it. */
  findView(name: string): ServiceView | undefined {
    return this.#views.find((each) => each.name === name);
  }

  /** `owner` is null if the lookup failed. */
  setOwner(connection: KnownConnection, owner: SocketOwner | null, nowMs: number): void {
    this.#missing.delete(connection);
    this.#pending.delete(connection);
    if (owner?.kind === 'process')
      return this.#attach(connection, this.#clientOf(this.#processOf(owner, nowMs), connection.clientId));
    connection.origin = owner?.kind === 'hidden' ? 'hidden' : 'unresolved';
    connection.wasMissing = owner?.kind === 'missing';
    if (connection.wasMissing && connection.isOpen) this.#missing.set(connection, nowMs);
    this.#passOnUsage(connection);
  }

  /** Gives an unresolved connection the client to which other evidence shows that it belongs. */
  adopt(sender: Sender, client: ProcessClient): void {
    if (sender.origin === 'unresolved' && isConnection(sender)) this.#attach(sender, client);
  }

  findMemberClient(memberId: string): ProcessClient | null {
    const connection = this.#memberConnections.get(memberId);
    return connection === undefined ? null : findProcessClient(connection);
  }

  listConnectionsOf(process: KnownProcess): KnownConnection[] {
    return [...this.#open.values()].filter((each) => findProcessClient(each)?.process === process);
  }

  /** Returns the service of a group's member, or nothing if its process is unknown. */
  identifyMember(memberId: string): MemberService {
    const client = this.findMemberClient(memberId);
    if (client === null) return {};
    const { exitedMs } = client.process;
    return { ...serviceField(client), ...(exitedMs !== null && { exitedMs }) };
  }

  /** Whether a member's process is known to be gone. A child may have inherited its sockets, so those must be closed. */
  isMemberGone(memberId: string): boolean {
    const process = this.findMemberClient(memberId)?.process;
    return process !== undefined && process.exitedMs !== null && process.openConnections === 0;
  }

  /** Whether a client id has an open connection to any broker. */
  isConnected(clientId: string): boolean {
    return this.#open.values().some((each) => each.clientId === clientId);
  }

  /** Whether a member last joined or sent its heartbeats on a connection to this broker that is still open. */
  isMemberAt(memberId: string, brokerId: number): boolean {
    const connection = this.#memberConnections.get(memberId);
    return this.#open.entries().some(([key, each]) => each === connection && key.startsWith(`${brokerId} `));
  }

  /** Returns the groups for whose members `identifyMember` may have changed since the last call. */
  takeChangedGroups(): readonly string[] {
    const groupIds = [...this.#changedGroups];
    this.#changedGroups.clear();
    return groupIds;
  }

  markExited(process: KnownProcess, nowMs: number): void {
    process.exitedMs = nowMs;
    if (this.#running.get(processKeyOf(process)) === process) this.#running.delete(processKeyOf(process));
    for (const client of process.clients.values()) this.#touchGroupsOf(client);
    this.#isOutdated = true;
  }

  /** Returns the senders that have joined a group with a client id, and may still be running. */
  listMembers(groupId: string, clientId: string): readonly Sender[] {
    this.#members ??= this.#indexMembers();
    return (this.#members.get(groupId) ?? []).filter((each) => each.clientId === clientId);
  }

  /** Whether all processes that joined a group with a client id are gone. Null unless every such member has a process. */
  haveMembersExited(groupId: string, clientId: string): boolean | null {
    const members = this.listMembers(groupId, clientId);
    if (members.length > 0) return members.some((each) => findProcessClient(each) === null) ? null : false;
    const hadMember = [...this.#processes].some(({ clients }) => clients.get(clientId)?.groupIds.has(groupId));
    return hadMember && !this.#hiddenClientIds.has(clientId) ? true : null;
  }

  /** Returns when each process that joined a group was found to be gone, or nothing while a member may be running. */
  listGroupExitsMs(groupId: string): readonly number[] {
    if ((this.#members ??= this.#indexMembers()).has(groupId)) return [];
    return [...this.#processes].flatMap(({ clients, exitedMs }) =>
      [...clients.values()].some((each) => each.groupIds.has(groupId) && !this.#hiddenClientIds.has(each.clientId))
        ? (exitedMs ?? [])
        : [],
    );
  }

  /** Returns a function that reports whether a client's process also consumes. It takes null for an unknown process. */
  inspectConsumption(): (client: ProcessClient | null) => 'seen' | 'possible' | undefined {
    const consumes = ({ groupIds, readTopics }: Usage): boolean => groupIds.size + readTopics.size > 0;
    const strangers = [...this.#open.values()].filter(
      (each) => findProcessClient(each) === null && consumes(each) && !isHighwaterClientId(each.clientId),
    );
    return (client) => {
      if (client !== null && [...client.process.clients.values()].some(consumes)) return 'seen';
      return strangers.some((each) => client === null || isInDoubt(each)) ? 'possible' : undefined;
    };
  }

  /** Brings the `service` of every client up to date. Call it before reading those names. */
  updateNames(): void {
    if (!this.#isOutdated) return;
    this.#isOutdated = false;
    this.#hasNewServices = true;
    const earlierName = (client: ProcessClient) => (this.#namedClients.has(client) ? client.service : undefined);
    const reservedNames = new Set([...this.#declaredNames, ...this.#hiddenClientIds.keys()]);
    this.#services = formServices([...this.#processes], reservedNames, earlierName);
    for (const { name, instances } of this.#services)
      for (const client of instances.flatMap(({ clients }) => clients)) {
        if (client.service !== name) this.#touchGroupsOf(client);
        client.service = name;
        this.#namedClients.add(client);
      }
  }

  /** Returns the services if they have changed since the last call, and otherwise null. */
  takeViews(nowMs: number): readonly ServiceView[] | null {
    this.#forgetExited(nowMs);
    this.updateNames();
    if (!this.#hasNewServices) return null;
    this.#hasNewServices = false;
    const views = this.#services
      .map((service) => buildServiceView(service, this.#declaredNames.has(service.name)))
      .sort((one, other) => rankService(one) - rankService(other));
    const text = JSON.stringify(views);
    if (text === this.#published) return null;
    this.#published = text;
    this.#views = views;
    return views;
  }

  #forgetExited(nowMs: number): void {
    const exited = [...this.#processes].filter(({ exitedMs }) => exitedMs !== null);
    let excess = exited.reduce((sum, { clients }) => sum + clients.size, -exitedClientsMax);
    for (const process of exited) {
      if (excess <= 0 && nowMs - (process.exitedMs ?? nowMs) < exitedListedMs) continue;
      excess -= process.clients.size;
      this.#processes.delete(process);
      this.#isOutdated = true;
    }
  }

  #indexMembers(): ReadonlyMap<string, readonly Sender[]> {
    const members = new Map<string, Sender[]>();
    const add = (sender: Sender, { groupIds }: Usage): void => {
      for (const groupId of groupIds) members.set(groupId, [...(members.get(groupId) ?? []), sender]);
    };
    for (const { clients } of this.#running.values())
      for (const client of clients.values()) add({ clientId: client.clientId, origin: client }, client);
    for (const connection of this.#open.values())
      if (findProcessClient(connection) === null) add(connection, connection);
    return members;
  }

  #touchGroupsOf({ groupIds }: Usage): void {
    if (groupIds.size > 0) this.#members = null;
    for (const groupId of groupIds) this.#changedGroups.add(groupId);
  }

  #attach(connection: KnownConnection, client: ProcessClient): void {
    this.#missing.delete(connection);
    connection.origin = client;
    this.#passOnUsage(connection);
    this.#countConnection(client, connection.isOpen ? 1 : 0);
  }

  /** A process that invents a client id for each connection keeps only the latest of those that have disconnected. */
  #countConnection(client: ProcessClient, change: number): void {
    const { process } = client;
    client.openConnections += change;
    process.openConnections += change;
    if (change > 0) return;
    this.onDisconnect(process);
    if (process.clients.size <= disconnectedClientsPerProcessMax) return;
    const disconnected = [...process.clients.values()].filter(({ openConnections }) => openConnections === 0);
    for (const { clientId } of disconnected.slice(0, -disconnectedClientsPerProcessMax)) {
      process.clients.delete(clientId);
      this.#isOutdated = true;
    }
  }

  #passOnUsage(connection: KnownConnection): void {
    const { origin, clientId, software } = connection;
    this.#touchGroupsOf(connection);
    const hasWork = usageNames.some((name) => connection[name].size > 0);
    if (origin === 'hidden' && hasWork && !this.#hiddenClientIds.has(clientId)) {
      setBounded(this.#hiddenClientIds, clientId, true, hiddenClientIdsMax);
      this.#isOutdated = true;
    }
    if (typeof origin === 'string') return;
    const countFacts = (): number =>
      usageNames.reduce((sum, name) => sum + origin[name].size, origin.acks.size + Number(origin.software !== null));
    const before = countFacts();
    origin.software ??= software;
    if (connection.sessionTimeoutMs !== undefined) origin.sessionTimeoutMs = connection.sessionTimeoutMs;
    for (const name of usageNames) for (const each of connection[name]) origin[name].add(each);
    for (const acks of connection.acks) origin.acks.add(acks);
    this.#isOutdated ||= countFacts() > before;
  }

  #close(key: string): void {
    const connection = this.#open.get(key);
    if (connection === undefined) return;
    connection.isOpen = false;
    this.#open.delete(key);
    this.#missing.delete(connection);
    setBounded(this.#closed, key, connection, closedConnectionsMax);
    if (connection.groupIds.size > 0) this.#members = null;
    const client = findProcessClient(connection);
    if (client !== null) this.#countConnection(client, -1);
  }

  #processOf({ pid, startTime, program }: OwningProcess, nowMs: number): KnownProcess {
    const key = processKeyOf({ pid, startTime });
    const known = this.#running.get(key);
    if (known !== undefined && known.program?.identity === program?.identity) return known;
    // `exec` has replaced the program, and kept the pid and the start time.
    if (known !== undefined) this.markExited(known, nowMs);
    const process = createProcess({ pid, startTime, program }, nowMs);
    this.#running.set(key, process);
    this.#processes.add(process);
    return process;
  }

  #clientOf(process: KnownProcess, clientId: string): ProcessClient {
    const client = process.clients.get(clientId) ?? {
      number: this.#nextNumber++,
      process,
      clientId,
      software: null,
      openConnections: 0,
      service: process.declaredName ?? clientId,
      ...createUsage(),
    };
    process.clients.delete(clientId);
    process.clients.set(clientId, client);
    return client;
  }
}

function createProcess(owner: OwningProcess, nowMs: number): KnownProcess {
  return { ...owner, firstSeenMs: nowMs, exitedMs: null, openConnections: 0, clients: new Map() };
}

/** Running services come first, and finished commands last. */
const rankService = ({ exitedMs, isFinishedCommand }: ServiceView): number =>
  Number(exitedMs !== null) + Number(isFinishedCommand ?? false);

const processKeyOf = ({ pid, startTime }: Pick<OwningProcess, 'pid' | 'startTime'>): string => `${pid} ${startTime}`;

function buildServiceView({ name, instances }: FormedService, isDeclared: boolean): ServiceView {
  const running = instances.filter(({ process }) => process.exitedMs === null);
  // A launch is known before it has done anything, and may exit without ever connecting.
  const working = instances.filter(({ work }) => work.size > 0);
  const current = running.some(({ work }) => work.size > 0) ? running : working.slice(-1);
  const clients = current.flatMap((each) => each.clients);
  // A restarted service keeps the groups and topics of its predecessor until it has used them again.
  const recent = [...new Set([...working.slice(-2), ...running])].flatMap((each) => each.clients);
  const list = (usage: (typeof usageNames)[number]): readonly string[] =>
    [...new Set(recent.flatMap((each) => [...each[usage]]))].sort();
  return {
    name,
    program: current[0]?.process.isLaunch ? null : (current[0]?.process.program?.file ?? null),
    processIds: running.map(({ process }) => process.pid),
    exitedMs: running.length > 0 ? null : Math.max(...instances.map(({ process }) => process.exitedMs ?? 0)),
    clients: [...new Map(clients.map(({ clientId, software }) => [clientId, { clientId, software }])).values()],
    groupIds: list('groupIds'),
    writtenTopics: list('writtenTopics'),
    readTopics: list('readTopics'),
    ...(isDeclared ? { isDeclared } : instances.every(wasCommand) && { isFinishedCommand: true }),
  };
}

function wasCommand({ process: { program, firstSeenMs, exitedMs }, clients }: Instance): boolean {
  if (exitedMs === null || clients.some(({ groupIds }) => groupIds.size > 0)) return false;
  return exitedMs - firstSeenMs < commandMsMax || commandLineTools.test(program?.name ?? '');
}
