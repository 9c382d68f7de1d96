// Remembers the settings with which the user's producers write, from the reports of all brokers.

import type { ProducerConnection, ProducerReport } from '../../broker/contract.ts';
import { disconnectedProducerListedMs, toProducerKey, type SeenProducer } from '../../contract/observed-producers.ts';
import { maxRememberedProducers } from '../../contract/producer-views.ts';
import { isDefaultClientId, namesOnlyFirstConnection } from '../../core/clients/client-libraries.ts';
import { isInternalTopic } from '../../core/partitions/internal-topics.ts';
import { isOwnToolClientId } from '../../core/clients/own-clients.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { serviceField, type ProcessClient } from '../services/senders.ts';

/** The connections that are taken to belong to one process. */
type Run = { readonly startMs: number; readonly producerId: number | null; readonly brokerIds: Set<number> };

type VersionPeriod = { readonly firstRequestMs: number; readonly lastRequestMs: number };

type Entry = Pick<SeenProducer, 'clientId' | 'topic' | 'acks' | 'isIdempotent'> & {
  /** The client of the process that wrote last, or null if the process is unknown. */
  client: ProcessClient | null;
  /** Whether its latest connection closed before its process was found. */
  isUnidentified?: boolean;
  readonly software: string | undefined;
  /** The period in which each version of the library has written. */
  readonly versions: Map<string | undefined, VersionPeriod>;
  timeoutMs: number;
  readonly firstRequestMs: number;
  /** The same moment on the wall clock. It is converted once, so that every listing has the same value. */
  firstSeenMs?: number;
  /** The first request of the newest connection. */
  connectedMs: number;
  lastRequestMs: number;
  /** The brokers to which the producer has an open connection. */
  readonly brokerIds: Set<number>;
  /** Whether a broker has reported the end of the last connection, which a broker that fails does not do. */
  hasExited: boolean;
  run: Run;
  runCount: number;
  discarded: { readonly records: number; readonly atMs: number };
};

/** A restart can look like a reconnection, so it is counted only after a run that was this short. */
const shortRunMsMax = 10_000;
/** The first requests of one process reach its brokers within this time. */
const connectionSpreadMs = 100;
const rememberedVersionsMax = 16;

export class SeenProducers {
  /** Ordered by the latest report, so that the first entry is the one to drop. */
  readonly #entries = new Map<string, Entry>();
  /** The library of each client id whose other connections do not report it. */
  readonly #softwareByClientId = new Map<string, string>();

  add(
    brokerId: number,
    { clientId, topic, connections }: ProducerReport,
    client: ProcessClient | null = null,
    isUnidentified = false,
  ): void {
    if (isOwnToolClientId(clientId) || isInternalTopic(topic)) return;
    // A producer is connected if any of its connections is open, so the open ones are applied last.
    const closedFirst = connections.toSorted((one, other) => Number(one.isConnected) - Number(other.isConnected));
    for (const connection of closedFirst) {
      const entry = this.#entryOf(clientId, topic, connection, client);
      entry.isUnidentified = isUnidentified;
      update(entry, brokerId, connection);
    }
  }

  /** A killed broker never reports the end of its connections. */
  keepConnectionsOf(isReachable: (brokerId: number) => boolean): void {
    for (const { brokerIds } of this.#entries.values())
      for (const brokerId of brokerIds) if (!isReachable(brokerId)) brokerIds.delete(brokerId);
  }

  forgetTopic(topic: string): void {
    for (const [key, entry] of this.#entries) if (entry.topic === topic) this.#entries.delete(key);
  }

  /** `nowMs` is on the clock of the reports, and `wallMs` is the same moment on the wall clock. */
  list(nowMs: number, wallMs: number): readonly SeenProducer[] {
    const listed = [...Map.groupBy([...this.#entries.values()], toClientName).values()]
      .flatMap((namesakes) =>
        namesakes.filter((entry) => isListed(entry, namesakes, nowMs)).map((entry) => ({ entry, namesakes })),
      )
      .map(({ entry, namesakes }) => {
        const isSuperseded =
          entry.brokerIds.size === 0 && namesakes.some(({ firstRequestMs }) => firstRequestMs > entry.lastRequestMs);
        const { clientId, topic, acks, isIdempotent, timeoutMs, runCount, discarded } = entry;
        const softwareVersion = findRunningVersion(entry);
        entry.firstSeenMs ??= Math.round(wallMs - (nowMs - entry.firstRequestMs));
        return {
          key: toProducerKey({ ...entry, ...serviceField(entry.client) }, entry.software),
          clientId,
          ...serviceField(entry.client),
          topic,
          acks,
          isIdempotent,
          software:
            entry.software ??
            entry.client?.software?.name ??
            (entry.client ? undefined : this.#softwareByClientId.get(clientId)) ??
            null,
          timeoutMs,
          isConnected: entry.brokerIds.size > 0,
          firstSeenMs: entry.firstSeenMs,
          runCount,
          ...(softwareVersion !== undefined && { softwareVersion }),
          ...(hasProcessExited(entry) && { hasExited: true as const }),
          ...(isSuperseded && { isSuperseded }),
          ...(nowMs - discarded.atMs < disconnectedProducerListedMs && { discardedRecords: discarded.records }),
        };
      });
    // A run whose process was not found has the key of the service that is named by its client id. The connected one wins.
    const connectedLast = listed.toSorted((one, other) => Number(one.isConnected) - Number(other.isConnected));
    const byKey = new Map(connectedLast.map((each) => [each.key, each]));
    return listed.filter((each) => byKey.get(each.key) === each);
  }

  #entryOf(clientId: string, topic: string, connection: ProducerConnection, client: ProcessClient | null): Entry {
    const { acks, producerId, connectedMs, lastRequestMs, timeoutMs } = connection;
    let { software } = connection;
    if (software !== undefined && namesOnlyFirstConnection(software)) {
      setBounded(this.#softwareByClientId, clientId, software, maxRememberedProducers);
      software = undefined;
    }
    const isIdempotent = producerId !== null;
    const key = `${toProgramKey(client)} ${toProducerKey({ clientId, topic, acks, isIdempotent }, software)}`;
    const entry = this.#findContinued(key, connection) ?? {
      clientId,
      topic,
      acks,
      isIdempotent,
      client,
      software,
      versions: new Map(),
      timeoutMs,
      firstRequestMs: connectedMs,
      connectedMs,
      lastRequestMs,
      brokerIds: new Set(),
      hasExited: false,
      run: { startMs: connectedMs, producerId, brokerIds: new Set() },
      runCount: 1,
      discarded: { records: 0, atMs: -Infinity },
    };
    if (connection.isConnected) entry.client = client;
    this.#entries.delete(key);
    setBounded(this.#entries, key, entry, maxRememberedProducers);
    return entry;
  }

  /** A producer that returns to earlier settings, or after it has left the list, starts with a new entry. */
  #findContinued(key: string, { connectedMs }: ProducerConnection): Entry | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || !entry.hasExited || connectedMs <= entry.lastRequestMs) return entry;
    const namesakes = [...this.#entries.values()].filter(
      (each) => each.clientId === entry.clientId && toClientName(each) === toClientName(entry),
    );
    return isListed(entry, namesakes, connectedMs) ? entry : undefined;
  }
}

/** The processes of one program share an entry, so that it survives a restart. Without a program, the service decides. */
const toProgramKey = (client: ProcessClient | null): string =>
  client === null ? '' : (client.process.program?.identity ?? client.service);

const hasProcessExited = ({ brokerIds, client, isUnidentified = false }: Entry): boolean =>
  brokerIds.size === 0 && (client === null ? isUnidentified : client.process.exitedMs !== null);

const toClientName = ({ client, topic, clientId, software }: Entry): string =>
  `${toProgramKey(client)} ${topic} ${software} ${clientId}`;

/**
 * A producer is taken to have restarted with other settings if a namesake connected after its last request. That does
 * not hold for a library's default client id, which unrelated programs share, unless the program is known.
 */
function isListed(
  { client, clientId, brokerIds, lastRequestMs }: Entry,
  namesakes: readonly Entry[],
  nowMs: number,
): boolean {
  if (brokerIds.size > 0) return true;
  const isOneProgram = Boolean(client?.process.program) || !isDefaultClientId(clientId);
  const isReplaced = isOneProgram && namesakes.some(({ connectedMs }) => connectedMs > lastRequestMs);
  return !isReplaced && nowMs - lastRequestMs < disconnectedProducerListedMs;
}

/**
 * A version is taken to have been replaced if another one began after its last request. While several versions write,
 * the result is undefined, so that an upgraded process does not vouch for an old one.
 */
function findRunningVersion({ versions }: Entry): string | undefined {
  const latestStartMs = Math.max(...[...versions.values()].map(({ firstRequestMs }) => firstRequestMs));
  const [running, other] = [...versions].filter(([, { lastRequestMs }]) => lastRequestMs >= latestStartMs);
  return other === undefined ? running?.[0] : undefined;
}

function updateVersion({ versions }: Entry, { softwareVersion, connectedMs, lastRequestMs }: ProducerConnection): void {
  const known = versions.get(softwareVersion);
  const period = {
    firstRequestMs: known?.firstRequestMs ?? connectedMs,
    lastRequestMs: Math.max(known?.lastRequestMs ?? lastRequestMs, lastRequestMs),
  };
  setBounded(versions, softwareVersion, period, rememberedVersionsMax);
}

function update(entry: Entry, brokerId: number, connection: ProducerConnection): void {
  const { connectedMs, lastRequestMs, producerId, discardedRecords } = connection;
  if (startsRun(entry, brokerId, connection)) {
    entry.run = { startMs: connectedMs, producerId, brokerIds: new Set() };
    entry.runCount += 1;
  }
  entry.run.brokerIds.add(brokerId);
  updateVersion(entry, connection);
  entry.timeoutMs = connection.timeoutMs;
  entry.connectedMs = Math.max(entry.connectedMs, connectedMs);
  entry.lastRequestMs = Math.max(entry.lastRequestMs, lastRequestMs);
  if (connection.isConnected) entry.brokerIds.add(brokerId);
  else entry.brokerIds.delete(brokerId);
  entry.hasExited = entry.brokerIds.size === 0;
  if (discardedRecords !== undefined)
    entry.discarded = { records: entry.discarded.records + discardedRecords, atMs: lastRequestMs };
}

function startsRun(
  { run, runCount, hasExited, lastRequestMs }: Entry,
  brokerId: number,
  connection: ProducerConnection,
): boolean {
  // With acks=0, a broker reports an error by closing the connection, so a new one does not show a new process.
  if (connection.acks === 0) return false;
  const gapMs = connection.connectedMs - lastRequestMs;
  // A failover can prolong one run of a script.
  const isScript = runCount > 1 || lastRequestMs - run.startMs <= shortRunMsMax;
  if (!hasExited || gapMs <= 0 || !isScript) return false;
  if (connection.producerId !== null) return connection.producerId !== run.producerId;
  return run.brokerIds.has(brokerId) || gapMs > connectionSpreadMs;
}
