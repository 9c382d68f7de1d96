// Distinguishes the processes that write to one topic with one client id. No clock is read.
//
// If the operating system names the process, each has an object of this class. The rules below then separate only the
// producers within that process. Otherwise they must separate the processes too.
//
// A client id is only a label, and most libraries have a default one. If the acknowledgements of two processes were
// measured together, a healthy one would hide the other's pause. An idempotent producer is identified by its producer id.
// The connections of any other are linked by their library and `acks`, until they show that they belong to several
// processes: one process has a single connection to each broker, and does not write after it has exited.

import type { ProducerConnection, WriteOutcome } from '../../broker/contract.ts';
import type { Gap, ProducerIdentity, ProducerInstance, WriteGap, WriteVisit } from '../../contract/producer-views.ts';
import { retriesInSamePartition } from '../../core/clients/client-libraries.ts';
import { ConnectionVisits } from './connection-visits.ts';
import { ConnectionWaits } from './connection-waits.ts';
import { ProducerGaps } from './producer-gaps.ts';
import type { WriteConditions } from './write-conditions.ts';

type Instance = {
  identity: ProducerIdentity;
  readonly software: string | undefined;
  readonly acks: Set<number>;
  readonly gaps: ProducerGaps;
  readonly firstSeenMs: number;
  lastSeenMs: number;
  sharedMs: number;
  isConnected: boolean;
  /** When a connection was closed although nothing had failed, unless a later request has been seen. */
  exitedMs: number | null;
  /** Whether a broker has refused the producer id, so that the process continues with a new one. */
  isIdRefused: boolean;
  /** The first obstacle on each partition since its last connection was closed. They count only if it returns. */
  readonly missedObstacles: Map<number, number>;
};

type Link = {
  readonly instance: Instance;
  readonly brokerId: number;
  readonly waits: ConnectionWaits;
  readonly visits: ConnectionVisits;
  /** Since when the broker and the requests on this connection have been healthy, or Infinity while they are not. */
  healthySinceMs: number;
};

const instancesMax = 64;
/** A client that replaces a connection can have both open for a moment. */
const overlapMsMin = 1000;
const scriptMsMax = 5000;
const refusedIdErrors: ReadonlySet<string | null> = new Set(['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID']);

export class ProducerInstances {
  readonly topic: string;
  readonly #clientId: string;
  readonly #readConditions: () => WriteConditions;
  readonly #onVisitEnd: (visit: WriteVisit) => void;
  /** Oldest first. */
  #instances: Instance[] = [];
  /** The open connections, by broker and connection id. */
  readonly #links = new Map<string, Link>();
  readonly #takeNumber: () => number;
  #nextConnection = 0;

  constructor(
    clientId: string,
    topic: string,
    readConditions: () => WriteConditions,
    onVisitEnd: (visit: WriteVisit) => void,
    takeNumber: () => number,
  ) {
    this.#takeNumber = takeNumber;
    this.#clientId = clientId;
    this.topic = topic;
    this.#readConditions = readConditions;
    this.#onVisitEnd = onVisitEnd;
  }

  get hasMixedAcks(): boolean {
    return new Set(this.#instances.flatMap(({ isConnected, acks }) => (isConnected ? [...acks] : []))).size > 1;
  }

  /** Returns the gaps that a response ends or begins. `failureMs` is the time of the latest failure or repair. */
  add(brokerId: number, connection: ProducerConnection, outcome: WriteOutcome, failureMs: number): readonly WriteGap[] {
    const link = this.#linkOf(brokerId, connection);
    const { instance } = link;
    if (instance.exitedMs !== null && outcome.receivedMs > instance.exitedMs) {
      this.#markShared(instance, outcome.receivedMs);
      instance.exitedMs = null;
    }
    if (connection.producerId !== null) instance.identity = identify(connection);
    instance.acks.add(connection.acks);
    instance.isConnected = true;
    for (const [partition, atMs] of instance.missedObstacles) instance.gaps.obstruct(partition, atMs);
    instance.missedObstacles.clear();
    instance.lastSeenMs = Math.max(instance.lastSeenMs, outcome.atMs);
    instance.isIdRefused ||= refusedIdErrors.has(outcome.error);
    instance.gaps.timeoutMs = connection.timeoutMs;
    const isSuccess = outcome.kind === 'accepted' || outcome.kind === 'sent';
    link.healthySinceMs = isSuccess ? Math.min(link.healthySinceMs, outcome.atMs) : Infinity;

    const leadership = this.#readConditions().assignmentOf(this.topic, outcome.partition);
    const endedVisit = link.visits.add(outcome, connection.acks, leadership, failureMs);
    if (endedVisit !== null) this.#onVisitEnd(endedVisit);
    if (!retriesInSamePartition(connection.software)) instance.gaps.followRetry(outcome);
    const ended = instance.gaps.add(brokerId, outcome, failureMs);
    const held = link.waits.add(outcome);
    return held === null ? ended : [...ended, instance.gaps.locate(held, outcome.partition, 'connection')];
  }

  /** Takes all of a broker's connections, after the outcomes of the same report. */
  updateConnections(brokerId: number, connections: readonly ProducerConnection[], nowMs: number): void {
    this.checkBrokers(nowMs);
    const openKeys = new Set(connections.filter(({ isConnected }) => isConnected).map((each) => keyOf(brokerId, each)));
    const connected = new Set<Instance>();
    for (const [key, link] of this.#links) {
      if (link.brokerId !== brokerId) continue;
      if (!openKeys.has(key)) this.#close(key, link, nowMs);
      else if (nowMs - link.healthySinceMs < overlapMsMin) continue;
      else if (connected.has(link.instance)) this.#markShared(link.instance, nowMs);
      else connected.add(link.instance);
    }
  }

  /** Notes the connections whose brokers have failed. Their end does not show that a process has exited. */
  checkBrokers(nowMs: number): void {
    const { isAlive, isHealthy, isReachable } = this.#readConditions();
    for (const [key, link] of this.#links) {
      if (isHealthy(link.brokerId)) continue;
      link.healthySinceMs = Infinity;
      if (!isReachable(link.brokerId)) link.waits.noteUnreachable(nowMs);
      if (!isAlive(link.brokerId)) this.#removeLink(key, link, nowMs);
    }
  }

  /** Takes the end of the process, which its connections do not show while their brokers are frozen or cut off. */
  markExited(atMs: number): void {
    for (const instance of this.#instances) {
      instance.isConnected = false;
      instance.exitedMs ??= atMs;
    }
  }

  /** Records that a write to the partition could not have succeeded promptly at this time. */
  obstruct(partition: number, nowMs: number): void {
    for (const { isConnected, gaps, missedObstacles } of this.#instances) {
      if (!gaps.hasPartition(partition)) continue;
      if (isConnected) gaps.obstruct(partition, nowMs);
      // A broker that shuts down closes its connections, which looks like the exit of their clients.
      else if (!missedObstacles.has(partition)) missedObstacles.set(partition, nowMs);
    }
  }

  /** Records an obstacle for the processes that still write to a silent former leader, and returns whether there are any. */
  obstructAtFormerLeader(partition: number, brokerId: number, silentSinceMs: number): boolean {
    const waiting = this.#instances.filter(
      ({ isConnected, gaps }) => isConnected && gaps.findLatestBrokerId(partition) === brokerId,
    );
    for (const { gaps } of waiting) gaps.obstruct(partition, silentSinceMs);
    return waiting.length > 0;
  }

  listOpenGaps(nowMs: number): readonly WriteGap[] {
    return this.#instances.flatMap(({ gaps }) => gaps.listOpen(nowMs));
  }

  /** Returns the open gaps on one partition of the processes that are still connected. */
  listOpenGapsOn(partition: number, nowMs: number): readonly Gap[] {
    return this.#instances.flatMap(({ isConnected, gaps }) => (isConnected && gaps.findOpen(partition, nowMs)) || []);
  }

  listLatestVisits(): readonly WriteVisit[] {
    return [...this.#links.values()].flatMap(({ visits }) => visits.listLatest());
  }

  /** Returns the instances that a broker has seen since a time. */
  listSince(fromMs: number): readonly ProducerInstance[] {
    return this.#instances
      .filter(({ lastSeenMs }) => lastSeenMs >= fromMs)
      .map(({ identity, software, acks, gaps, firstSeenMs, lastSeenMs, sharedMs, exitedMs }) => ({
        clientId: this.#clientId,
        topic: this.topic,
        instance: gaps.instance,
        identity,
        software,
        acks: [...acks],
        partitions: gaps.listPartitions(),
        firstSeenMs,
        lastSeenMs,
        sharedMs,
        exitedMs,
      }));
  }

  /** Returns the usual interval of a process whose next write is not overdue, or null if there is none. */
  findCurrentIntervalMs(nowMs: number): number | null {
    return this.#instances.findLast(({ isConnected }) => isConnected)?.gaps.findCurrentIntervalMs(nowMs) ?? null;
  }

  #removeLink(key: string, { visits }: Link, closedMs: number): void {
    this.#links.delete(key);
    for (const visit of visits.listLatest()) this.#onVisitEnd({ ...visit, closedMs });
  }

  #close(key: string, link: Link, nowMs: number): void {
    const { instance, brokerId, healthySinceMs } = link;
    const { isReachable } = this.#readConditions();
    this.#removeLink(key, link, nowMs);
    // A network cut also closes connections, but does not mean that the producer has exited.
    if (isReachable(brokerId))
      instance.isConnected = this.#linksOf(instance).some((each) => isReachable(each.brokerId));
    if (healthySinceMs === Infinity) return;
    instance.exitedMs ??= nowMs;
    // A script that runs repeatedly may also have exited and started again while its broker was down.
    const previous = this.#instances.findLast((each) => each !== instance && isSame(each.identity, instance.identity));
    const isScript = previous !== undefined && previous.lastSeenMs - previous.firstSeenMs < scriptMsMax;
    if (isScript) this.#markShared(instance, instance.lastSeenMs);
  }

  #markShared(instance: Instance, atMs: number): void {
    if (instance.identity.kind === 'connections') instance.sharedMs = Math.max(instance.sharedMs, atMs);
  }

  #linksOf(instance: Instance): readonly Link[] {
    return [...this.#links.values()].filter((link) => link.instance === instance);
  }

  #linkOf(brokerId: number, connection: ProducerConnection): Link {
    const key = keyOf(brokerId, connection);
    const known = this.#links.get(key);
    if (known !== undefined) return known;
    const instance = this.#findInstance(connection) ?? this.#addInstance(connection);
    const visits = new ConnectionVisits({
      clientId: this.#clientId,
      topic: this.topic,
      instance: instance.gaps.instance,
      brokerId,
      connection: this.#nextConnection++,
    });
    const link = {
      instance,
      brokerId,
      visits,
      waits: new ConnectionWaits(connection.software),
      healthySinceMs: Infinity,
    };
    this.#links.set(key, link);
    return link;
  }

  #findInstance(connection: ProducerConnection): Instance | undefined {
    const identity = identify(connection);
    const same = this.#instances.findLast((each) => isSame(each.identity, identity));
    if (identity.kind === 'connections') {
      const hasEnded = same !== undefined && connection.connectedMs > (same.exitedMs ?? Infinity);
      return hasEnded && this.#linksOf(same).length === 0 ? undefined : same;
    }
    if (same !== undefined) return same;
    // A new producer id continues a process only if that process was the only one, and had to give up its id.
    const [only, second] = this.#instances.filter(({ exitedMs }) => exitedMs === null);
    if (only?.isIdRefused !== true || second !== undefined) return undefined;
    only.isIdRefused = false;
    return only;
  }

  #addInstance(connection: ProducerConnection): Instance {
    const { connectedMs } = connection;
    const instance: Instance = {
      identity: identify(connection),
      software: connection.software,
      acks: new Set(),
      gaps: new ProducerGaps(
        { clientId: this.#clientId, topic: this.topic, instance: this.#takeNumber() },
        connectedMs,
      ),
      firstSeenMs: connectedMs,
      lastSeenMs: connectedMs,
      sharedMs: -Infinity,
      isConnected: true,
      exitedMs: null,
      isIdRefused: false,
      missedObstacles: new Map(),
    };
    if (this.#instances.length >= instancesMax) {
      const dropped = this.#instances.find(({ isConnected }) => !isConnected) ?? this.#instances[0];
      this.#instances = this.#instances.filter((each) => each !== dropped);
      // The pauses of a process that is no longer followed must not pass for those of the others.
      if (dropped?.isConnected === true) instance.sharedMs = Infinity;
    }
    this.#instances.push(instance);
    return instance;
  }
}

/** A restarted broker numbers its connections from zero again. */
const keyOf = (brokerId: number, { id, connectedMs }: ProducerConnection): string => `${brokerId} ${id} ${connectedMs}`;

function identify({ producerId, software, acks }: ProducerConnection): ProducerIdentity {
  return producerId === null ? { kind: 'connections', software, acks } : { kind: 'producerId', producerId };
}

function isSame(one: ProducerIdentity, other: ProducerIdentity): boolean {
  if (one.kind === 'producerId') return other.kind === 'producerId' && one.producerId === other.producerId;
  return other.kind === 'connections' && one.software === other.software && one.acks === other.acks;
}
