// Reports the connections of the user's clients, so that the engine can find the process behind each. Highwater's brokers
// and the sidecars of Apache Kafka both use it.
//
// A new connection is reported at once, because a short script may exit before the next telemetry report. That message
// therefore precedes every other mention of the connection. Later changes are part of the telemetry.

import { isHighwaterClientId } from '../../core/clients/own-clients.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import type { ResponseObserver, ResponsePath } from '../../wire/net/response-observer.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { FetchRequest } from '../../wire/protocol/messages/fetch.ts';
import type { JoinGroupRequest } from '../../wire/protocol/messages/join-group.ts';
import type { ProduceRequest } from '../../wire/protocol/messages/produce.ts';
import type { ClientConnectionChange, OpenedClientConnection } from '../contract.ts';
import { isBrokerClientId } from '../listeners/connection-origin.ts';

type Entry = {
  readonly socketId: string;
  software: RequestContext['clientSoftware'];
  readonly groupIds: Set<string>;
  readonly transactionalIds: Set<string>;
  readonly writtenTopics: Set<string>;
  readonly readTopics: Set<string>;
  readonly acks: Set<number>;
  memberId: string | null;
  sessionTimeoutMs?: number;
  hasChanged: boolean;
};

/** The limit of each kind of name that is remembered for one connection. */
const namesMax = 200;
const clientIdLengthMax = 200;

/** Only a member of a group sends these requests. A member that follows a new coordinator starts with a heartbeat. */
const memberApis: ReadonlySet<number> = new Set([
  ApiKey.JoinGroup,
  ApiKey.SyncGroup,
  ApiKey.Heartbeat,
  ApiKey.ConsumerGroupHeartbeat,
  ApiKey.ShareGroupHeartbeat,
  ApiKey.StreamsGroupHeartbeat,
]);

export class ClientConnections {
  readonly #topicNameOf: (topicId: string) => string | null;
  readonly #send: (report: OpenedClientConnection) => void;
  readonly #entries = new Map<ResponsePath, Entry>();
  /** The connections of brokers and of Highwater's own tools, and those whose end has been reported. */
  readonly #ignored = new WeakSet<ResponsePath>();

  constructor(topicNameOf: (topicId: string) => string | null, send: (report: OpenedClientConnection) => void) {
    this.#topicNameOf = topicNameOf;
    this.#send = send;
  }

  wrap(observer: ResponseObserver): ResponseObserver {
    return {
      begin: (request, path) => {
        const entry = this.#entries.get(path) ?? this.#open(request.context, path);
        if (entry !== null) this.#observe(entry, request.context, request.body);
        return observer.begin(request, path);
      },
    };
  }

  /** Returns the connections that have changed. A connection that has closed is returned one last time. */
  takeChanges(): readonly ClientConnectionChange[] {
    const changes: ClientConnectionChange[] = [];
    for (const [path, entry] of this.#entries) {
      if (path.isOpen && !entry.hasChanged) continue;
      entry.hasChanged = false;
      if (!path.isOpen) {
        this.#entries.delete(path);
        this.#ignored.add(path);
      }
      changes.push({
        socketId: entry.socketId,
        isOpen: path.isOpen,
        software: entry.software,
        groupIds: [...entry.groupIds],
        transactionalIds: [...entry.transactionalIds],
        writtenTopics: [...entry.writtenTopics],
        readTopics: [...entry.readTopics],
        acks: [...entry.acks],
        memberId: entry.memberId,
        ...(entry.sessionTimeoutMs !== undefined && { sessionTimeoutMs: entry.sessionTimeoutMs }),
      });
    }
    return changes;
  }

  #open(context: RequestContext, path: ResponsePath): Entry | null {
    if (this.#ignored.has(path)) return null;
    const { connectionId: socketId, clientAddress, listenerName } = context;
    const clientId = (context.clientId ?? '').slice(0, clientIdLengthMax);
    const isOwn = context.listener !== 'client' || isBrokerClientId(clientId) || isHighwaterClientId(clientId);
    if (isOwn || path.ports === undefined) {
      this.#ignored.add(path);
      return null;
    }
    const entry: Entry = {
      socketId,
      software: null,
      groupIds: new Set(),
      transactionalIds: new Set(),
      writtenTopics: new Set(),
      readTopics: new Set(),
      acks: new Set(),
      memberId: null,
      hasChanged: false,
    };
    this.#entries.set(path, entry);
    this.#send({ type: 'client-connected', socketId, clientId, listenerName, clientAddress, ...path.ports });
    return entry;
  }

  #observe(entry: Entry, { apiKey, clientSoftware }: RequestContext, body: unknown): void {
    if (entry.software === null && clientSoftware !== null) {
      const { name, version } = clientSoftware;
      entry.software = { name: name.slice(0, clientIdLengthMax), version: version.slice(0, clientIdLengthMax) };
      entry.hasChanged = true;
    }
    if (apiKey === ApiKey.Produce) {
      const { transactionalId, topicData, acks } = body as ProduceRequest;
      addName(entry, entry.acks, acks);
      addName(entry, entry.transactionalIds, transactionalId);
      for (const { name, topicId } of topicData)
        addName(entry, entry.writtenTopics, name || this.#topicNameOf(topicId));
    } else if (apiKey === ApiKey.Fetch) {
      for (const { topic, topicId } of (body as FetchRequest).topics)
        addName(entry, entry.readTopics, topic || this.#topicNameOf(topicId));
    } else if (memberApis.has(apiKey)) {
      const { groupId, memberId } = body as Readonly<Record<'groupId' | 'memberId', string>>;
      addName(entry, entry.groupIds, groupId);
      if (apiKey === ApiKey.JoinGroup) entry.sessionTimeoutMs = (body as JoinGroupRequest).sessionTimeoutMs;
      if (memberId === '' || memberId === entry.memberId) return;
      entry.memberId = memberId;
      entry.hasChanged = true;
    }
  }
}

function addName<Name>(entry: Entry, names: Set<Name>, name: Name | null): void {
  if (name === null || names.has(name) || names.size >= namesMax) return;
  names.add(name);
  entry.hasChanged = true;
}
