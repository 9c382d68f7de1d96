// Collects consumer signals (core/clients/consumer-signals.ts) from the responses to clients, for the broker's telemetry.

import {
  closedSignalRetentionMs,
  type ConsumerObservation,
  type ConsumerSignal,
} from '../../core/clients/consumer-signals.ts';
import { LatestDeliveries } from '../../core/clients/deliveries.ts';
import { partitionName } from '../../core/ids.ts';
import { reconnectGapMsMax } from '../../core/clients/refusals.ts';
import { setBounded } from '../../core/collections/set-bounded.ts';
import { isHighwaterClientId } from '../../core/clients/own-clients.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { observeResponse, type Route } from '../../wire/net/route.ts';
import { RequestRefused } from '../../wire/net/router.ts';
import type { ConnectionProblem } from '../../wire/net/server-connection.ts';
import { ApiKey } from '../../wire/protocol/api-keys.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { FetchRequest, FetchResponse } from '../../wire/protocol/messages/fetch.ts';
import type { FindCoordinatorRequest, FindCoordinatorResponse } from '../../wire/protocol/messages/find-coordinator.ts';
import type { ListOffsetsRequest, ListOffsetsResponse } from '../../wire/protocol/messages/list-offsets.ts';
import type { MetadataRequest, MetadataResponse } from '../../wire/protocol/messages/metadata.ts';
import type { OffsetCommitRequest, OffsetCommitResponse } from '../../wire/protocol/messages/offset-commit.ts';
import type { OffsetFetchRequest, OffsetFetchResponse } from '../../wire/protocol/messages/offset-fetch.ts';
import type { ShareFetchRequest, ShareFetchResponse } from '../../wire/protocol/messages/share-fetch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { isBrokerClientId } from '../listeners/connection-origin.ts';
import { collectErrorCodesAndRecordSets } from '../../wire/protocol/message-scan.ts';
import { ConsumerActivityRecorder } from './consumer-activity-recorder.ts';
import { findLackedPermission, isDenialLifted, type PermissionCheck } from './denied-permissions.ts';
import { FetchingConnections } from './fetching-connections.ts';
import { describeTlsMismatch, saslMismatchMessage, type ReportedListener } from './protocol-mismatch.ts';
import { RefusalRecorder } from './refusal-recorder.ts';
import { isRoutineCommitError } from './refusal-table.ts';
import { outcomeReaders } from './request-outcomes.ts';

/** Beyond this number, the oldest signals are dropped. It also limits the remembered log ends and each partition list. */
const signalsMax = 1000;
const latestTimestamp = -1;
const groupKeyType = 0;
const readCommitted = 1;
/**
 * The errors that show a mistake in a request of an API that `RefusalRecorder` does not observe. Other errors without a
 * retry, such as TOPIC_ALREADY_EXISTS and outdated epochs, are routine in a test that passes.
 */
const permanentError =
  /^(?:INVALID_(?!.*EPOCH|RECORD_STATE)|UNSUPPORTED_|CLUSTER_AUTH|TRANSACTIONAL_ID_AUTH)|_DISABLED$|_INSTANCE_ID$|^(?:POLICY_VIOLATION|NON_EMPTY_GROUP|OFFSET_METADATA_TOO_LARGE|PRODUCER_FENCED)$/;

type Observer = (context: RequestContext, request: never, response: never) => void;
type SignalSource = Pick<
  RequestContext,
  'connectionId' | 'clientAddress' | 'principal' | 'clientId' | 'clientSoftware'
>;

export class ConsumerSignalCollector {
  readonly activity = new ConsumerActivityRecorder();
  /** When recent connections closed. A delayed response, such as that of a fetch, can complete after that. */
  readonly #closedMs = new Map<string, number>();
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #topicNameOf: (topicId: string) => string | null;
  readonly #signals = new Map<string, ConsumerSignal>();
  /**
   * The latest offsets returned to clients that have not fetched from the partition since. They are keyed by client
   * and not by connection, because kafkajs fetches on a separate connection.
   */
  readonly #logEnds = new Map<string, number>();
  readonly #fetching = new FetchingConnections();
  readonly #served = new LatestDeliveries();
  readonly #refusals: RefusalRecorder;
  readonly #isAllowed: PermissionCheck;
  #hasChanged = false;
  onSignal: () => void = () => undefined;

  constructor(
    clock: Pick<Clock, 'monotonicMs'>,
    topicNameOf: (topicId: string) => string | null,
    settingOf: (name: string) => string | null,
    isAllowed: PermissionCheck = () => true,
  ) {
    this.#isAllowed = isAllowed;
    this.#clock = clock;
    this.#topicNameOf = topicNameOf;
    this.#refusals = new RefusalRecorder({
      nowMs: () => clock.monotonicMs(),
      nameOf: (name, topicId) => this.#nameOf(name, topicId),
      settingOf,
      isAllowed,
      closedMsOf: (connectionId) => this.#closedMs.get(connectionId) ?? null,
      onChange: (isUrgent = false) => {
        this.#hasChanged = true;
        if (isUrgent) this.onSignal();
      },
    });
  }

  /** The routes must already check ACLs, so that denials are observed. */
  wrapRoutes(routes: readonly Route[]): Route[] {
    const observers = new Map<number, Observer>([
      [ApiKey.FindCoordinator, this.#onFindCoordinator],
      [ApiKey.JoinGroup, this.#onJoin],
      [ApiKey.ConsumerGroupHeartbeat, this.#onJoin],
      [ApiKey.ShareGroupHeartbeat, this.#onJoin],
      [ApiKey.StreamsGroupHeartbeat, this.#onJoin],
      [ApiKey.SaslHandshake, this.#onSaslHandshake],
      [ApiKey.Metadata, this.#onMetadata],
      [ApiKey.OffsetFetch, this.#onOffsetFetch],
      [ApiKey.ListOffsets, this.#onListOffsets],
      [ApiKey.Fetch, this.#onFetch],
      [ApiKey.ShareFetch, this.#onShareFetch],
    ]);
    return routes.map((route) => {
      const observe = observers.get(route.api.key);
      // Scanning a response with records would slow down the data path.
      const isScanned = !outcomeReaders.has(route.api.key) && route.api.key !== ApiKey.ShareFetch;
      const handler: Route['handler'] = (context, request) => {
        const result = route.handler(context, request);
        if (isFromFollower(route, request) || isHighwaterClientId(context.clientId)) return result;
        return observeResponse(result, (response) => {
          observe?.(context, request as never, response as never);
          if (isScanned) this.#noteRejections(context, route.api.name, response);
          else this.#refusals.observe(context, route.api, request, response);
        });
      };
      return { ...route, handler };
    });
  }

  /**
   * The routes must already inject errors, because a group whose commits a fault refuses is stalled like any other. An
   * injected error counts even if it is routine otherwise.
   */
  wrapCommitRoute(
    routes: readonly Route[],
    listInjectedCodes: (clientId: string | null) => readonly number[],
  ): Route[] {
    return routes.map((route) => {
      if (route.api.key !== ApiKey.OffsetCommit) return route;
      const handler: Route['handler'] = (context, request) => {
        const result = route.handler(context, request);
        if (isHighwaterClientId(context.clientId)) return result;
        return observeResponse(result, (response) =>
          this.#onOffsetCommit(context, request as never, response as never, listInjectedCodes(context.clientId)),
        );
      };
      return { ...route, handler };
    });
  }

  noteProblem(problem: ConnectionProblem, listener: ReportedListener): void {
    const { kind, clientAddress, message, error } = problem;
    const mismatch = describeTlsMismatch(problem, listener);
    if (mismatch !== null) this.#noteTlsMismatch(clientAddress, mismatch);
    else if (error instanceof RequestRefused && error.kind === 'unsupported-version')
      this.#noteDisconnect(clientAddress, { kind: 'unsupportedVersion', message });
    else if (kind === 'authentication-failed')
      this.#noteDisconnect(clientAddress, { kind: 'authenticationFailed', message });
  }

  #noteTlsMismatch(clientAddress: string, message: string): void {
    const nowMs = this.#clock.monotonicMs();
    const last = this.#signals.get(signalKey(disconnectId(message), 'authenticationFailed', ''));
    const isRetry = last?.kind === 'authenticationFailed' && nowMs - last.sinceMs < reconnectGapMsMax;
    const firstAttemptMs = (isRetry ? last.firstAttemptMs : undefined) ?? nowMs;
    this.#noteDisconnect(clientAddress, { kind: 'authenticationFailed', message, firstAttemptMs });
  }

  #noteDisconnect(clientAddress: string, observation: Extract<ConsumerObservation, { message: string }>): void {
    // The client is unknown, and it reconnects again and again. Its latest attempt therefore replaces the earlier ones.
    const connectionId = disconnectId(observation.message);
    const source = { connectionId, clientAddress, clientId: null, clientSoftware: null, principal: '' };
    for (const isPresent of [false, true]) this.#update(source, '', observation, isPresent);
    this.connectionClosed(connectionId);
  }

  connectionClosed(connectionId: string, isClosedByClient = true): void {
    setBounded(this.#closedMs, connectionId, this.#clock.monotonicMs(), signalsMax);
    this.activity.connectionClosed(connectionId, this.#clock.monotonicMs(), isClosedByClient);
    this.#refusals.connectionClosed(connectionId);
    if (this.#fetching.remove(connectionId)) this.onSignal();
    for (const [key, signal] of this.#signals) {
      if (signal.connectionId !== connectionId) continue;
      this.#signals.set(key, { ...signal, closedMs: this.#clock.monotonicMs() });
      this.#hasChanged = true;
    }
  }

  /** Returns all signals, or null if they have not changed since the last call. */
  takeReport(): readonly ConsumerSignal[] | null {
    this.#forgetLiftedDenials();
    if (!this.#fetching.takeChange(this.#clock.monotonicMs()) && !this.#hasChanged) return null;
    this.#hasChanged = false;
    const oldestMs = this.#clock.monotonicMs() - closedSignalRetentionMs;
    for (const [key, { closedMs }] of this.#signals) if ((closedMs ?? Infinity) < oldestMs) this.#signals.delete(key);
    return [...this.#signals.values(), ...this.#refusals.signals(), ...this.#fetching.signals()];
  }

  #forgetLiftedDenials(): void {
    this.#refusals.forgetLiftedDenials();
    for (const [key, signal] of this.#signals) {
      if (!isDenialLifted(this.#isAllowed, signal)) continue;
      this.#signals.delete(key);
      this.#hasChanged = true;
    }
  }

  readonly #onFindCoordinator = (
    context: RequestContext,
    { key, keyType }: FindCoordinatorRequest,
    { errorCode, coordinators = [{ key, errorCode: errorCode ?? ErrorCode.NONE }] }: Encodable<FindCoordinatorResponse>,
  ): void => {
    if (keyType !== groupKeyType) return;
    for (const each of coordinators) this.#onJoin(context, { groupId: each.key ?? '' }, each);
  };

  readonly #onJoin = (
    context: RequestContext,
    { groupId }: { readonly groupId: string },
    { errorCode }: { readonly errorCode?: number | undefined },
  ): void => {
    this.#update(context, groupId, { kind: 'groupLookup', groupId });
    if (context.apiKey !== ApiKey.FindCoordinator) this.#update(context, groupId, { kind: 'joined', groupId });
    const isDenied = errorCode === ErrorCode.GROUP_AUTHORIZATION_FAILED;
    // Finding the coordinator needs only Describe, so its success does not end a denial of Read.
    if (!isDenied && context.apiKey === ApiKey.FindCoordinator) return;
    const api = context.apiKey === ApiKey.FindCoordinator ? 'FindCoordinator' : 'JoinGroup';
    const lacked = isDenied ? this.#findLacked(context, api, 'group', groupId) : undefined;
    this.#update(context, groupId, { kind: 'groupDenied', groupId, lacked }, isDenied);
  };

  /** A listener with SASL answers the handshake before any route does. */
  readonly #onSaslHandshake = ({ clientAddress, principal }: RequestContext): void => {
    if (principal === 'User:ANONYMOUS')
      this.#noteDisconnect(clientAddress, { kind: 'authenticationFailed', message: saslMismatchMessage });
  };

  readonly #onMetadata = (
    context: RequestContext,
    request: MetadataRequest,
    response: Encodable<MetadataResponse>,
  ): void => {
    const allowsCreation = request.allowAutoTopicCreation;
    for (const { name: topic, errorCode } of response.topics ?? []) {
      if (typeof topic !== 'string') continue;
      const isMissing = errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      if (isMissing) this.#update(context, topic, { kind: 'topicMissing', topic, allowsCreation });
      const isDenied = errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED;
      const lacked = isDenied ? this.#findLacked(context, 'Metadata', 'topic', topic) : undefined;
      const denial = { kind: 'topicDenied', topic, operation: 'Describe', allowsCreation, lacked } as const;
      this.#update(context, `Describe ${topic}`, denial, isDenied);
    }
  };

  readonly #onOffsetFetch = (
    context: RequestContext,
    request: OffsetFetchRequest,
    response: Encodable<OffsetFetchResponse>,
  ): void => {
    const groups = response.groups ?? [{ groupId: request.groupId, topics: response.topics ?? [] }];
    // A consumer names its partitions, whereas a monitoring tool requests all offsets of a group.
    const namesPartitions = (response.groups === undefined ? request : request.groups[0])?.topics !== null;
    for (const { groupId = '', topics = [] } of groups) {
      const rows = topics.flatMap(
        ({ partitions = [] }): readonly { readonly errorCode?: number | undefined }[] => partitions,
      );
      const isHeld = rows.some(({ errorCode }) => errorCode === ErrorCode.UNSTABLE_OFFSET_COMMIT);
      this.#update(context, groupId, { kind: 'offsetsRead', groupId });
      this.#update(context, groupId, { kind: 'offsetsHeld', groupId }, isHeld);
      for (const each of topics) {
        const topic = this.#nameOf(each.name, 'topicId' in each ? String(each.topicId) : '');
        const { connectionId } = context;
        const [clientId, atMs] = [context.clientId ?? '', this.#clock.monotonicMs()];
        for (const { partitionIndex = 0, committedOffset: offset = -1, errorCode } of each.partitions ?? []) {
          if (errorCode || !namesPartitions) continue;
          const partition = partitionName(topic, partitionIndex);
          this.activity.noteOffsetRead({ groupId, connectionId, clientId, partition, offset, atMs });
          this.onSignal();
        }
        const partitions = (each.partitions ?? [])
          .filter(({ committedOffset = -1, errorCode }) => committedOffset < 0 && !errorCode)
          .slice(0, signalsMax)
          .map(({ partitionIndex = 0 }) => partitionName(topic, partitionIndex));
        const requested = (each.partitions ?? []).map(({ partitionIndex = 0 }) => partitionName(topic, partitionIndex));
        this.#noteUncommitted(context, groupId, new Set(requested), partitions);
      }
    }
  };

  /**
   * A response replaces only what is known about its own partitions, because sarama requests each partition separately.
   * The signals of a connection and a group share no partition, so the first partition identifies each.
   */
  #noteUncommitted(
    context: RequestContext,
    groupId: string,
    requested: ReadonlySet<string>,
    partitions: readonly string[],
  ): void {
    const { connectionId } = context;
    const subjectOf = ([first]: readonly string[]): string => `${groupId} ${first}`;
    for (const [key, known] of this.#signals) {
      if (known.kind !== 'uncommitted' || known.connectionId !== connectionId || known.groupId !== groupId) continue;
      const rest = known.partitions.filter((name) => !requested.has(name));
      if (rest.length === known.partitions.length || known.partitions.join() === partitions.join()) continue;
      this.#signals.delete(key);
      if (rest.length > 0)
        this.#signals.set(signalKey(connectionId, known.kind, subjectOf(rest)), { ...known, partitions: rest });
      this.#hasChanged = true;
    }
    if (partitions.length > 0)
      this.#update(context, subjectOf(partitions), { kind: 'uncommitted', groupId, partitions });
  }

  readonly #onOffsetCommit = (
    context: RequestContext,
    request: OffsetCommitRequest,
    { topics = [] }: Encodable<OffsetCommitResponse>,
    injectedCodes: readonly number[],
  ): void => {
    const { groupId } = request;
    const isFromMember = request.generationIdOrMemberEpoch >= 0;
    for (const { name, topicId, partitions = [] } of topics) {
      for (const { partitionIndex = 0, errorCode } of partitions) {
        const error = errorCode ? errorName(errorCode) : null;
        if (errorCode ? isRoutineCommitError(errorCode) && !injectedCodes.includes(errorCode) : isFromMember) continue;
        const topic = this.#nameOf(name, topicId);
        const requested = request.topics.find((each) => this.#nameOf(each.name, each.topicId) === topic)?.partitions;
        const offset = requested?.find((each) => each.partitionIndex === partitionIndex)?.committedOffset ?? -1;
        const [clientId, partition] = [context.clientId ?? '', partitionName(topic, partitionIndex)];
        this.activity.noteCommit(
          { groupId, clientId, partition, offset, error, isFromMember },
          this.#clock.monotonicMs(),
        );
      }
    }
    if (isFromMember) return;
    if (!topics.some(({ partitions = [] }) => partitions.some(({ errorCode }) => !errorCode))) return;
    this.#update(context, groupId, {
      kind: 'committed',
      groupId,
      second: Math.floor(this.#clock.monotonicMs() / 1000),
    });
  };

  readonly #onListOffsets = (
    context: RequestContext,
    request: ListOffsetsRequest,
    response: Encodable<ListOffsetsResponse>,
  ): void => {
    for (const { name = '', partitions = [] } of response.topics ?? []) {
      const requested = request.topics.find((each) => each.name === name)?.partitions ?? [];
      const latest = new Set(
        requested.flatMap((each) => (each.timestamp === latestTimestamp ? each.partitionIndex : [])),
      );
      for (const { partitionIndex = 0, offset = -1 } of partitions) {
        const [partition, atMs] = [partitionName(name, partitionIndex), this.#clock.monotonicMs()];
        if (offset >= 0) this.#update(context, partition, { kind: 'listed', partition, atMs });
        if (offset > 0 && latest.has(partitionIndex))
          setBounded(this.#logEnds, logEndKey(context, partition), offset, signalsMax);
      }
    }
  };

  readonly #onFetch = (context: RequestContext, request: FetchRequest, response: Encodable<FetchResponse>): void => {
    const topics = request.topics.map(({ topic, topicId }) => this.#nameOf(topic, topicId));
    const [clientId, atMs] = [context.clientId ?? '', this.#clock.monotonicMs()];
    if (!this.#closedMs.has(context.connectionId)) {
      this.#fetching.add(context, topics, request.sessionEpoch > 0, atMs);
      for (const [index, { partitions }] of request.topics.entries())
        for (const { partition, fetchOffset } of partitions)
          this.activity.noteFetch(context, topics[index] ?? '', partition, fetchOffset, atMs);
    }
    if (this.#logEnds.size > 0) this.#noteStartsAtEnd(context, request);
    for (const each of response.responses ?? []) {
      const topic = this.#nameOf(each.topic, each.topicId);
      const rows = each.partitions ?? [];
      const isDenied = rows.some(({ errorCode }) => errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      const lacked = isDenied ? this.#findLacked(context, 'Fetch', 'topic', topic) : undefined;
      this.#update(context, `Read ${topic}`, { kind: 'topicDenied', topic, operation: 'Read', lacked }, isDenied);
      for (const { partitionIndex = 0, highWatermark = 0, records, errorCode, preferredReadReplica = -1 } of rows) {
        // A consumer that is sent to a follower continues there, as it does with a new leader after an error.
        if (errorCode || preferredReadReplica >= 0) this.activity.noteFetchError(context, topic, partitionIndex, atMs);
        if (!records?.length) continue;
        this.activity.noteBatches(context, topic, partitionIndex, records);
        this.#served.add({ clientId, partition: partitionName(topic, partitionIndex), highWatermark, atMs });
      }
      if (request.isolationLevel !== readCommitted) continue;
      for (const { partitionIndex = 0, lastStableOffset: offset = -1, highWatermark = -1 } of rows) {
        const partition = partitionName(topic, partitionIndex);
        this.#update(
          context,
          partition,
          { kind: 'heldBack', partition, offset },
          offset >= 0 && offset < highWatermark,
        );
      }
    }
  };

  readonly #onShareFetch = (
    context: RequestContext,
    { groupId }: ShareFetchRequest,
    response: Encodable<ShareFetchResponse>,
  ): void => {
    if (groupId === null) return;
    for (const { topicId, partitions = [] } of response.responses ?? []) {
      for (const { partitionIndex = 0, errorCode } of partitions) {
        const partition = partitionName(this.#nameOf('', topicId), partitionIndex);
        if (!errorCode) this.#update(context, `${groupId} ${partition}`, { kind: 'shareFetched', groupId, partition });
      }
    }
  };

  #noteRejections(context: RequestContext, api: string, response: unknown): void {
    if (typeof response !== 'object' || response === null || isBrokerClientId(context.clientId ?? '')) return;
    for (const error of collectErrorCodesAndRecordSets(response).errors.map(errorName))
      if (permanentError.test(error)) this.#update(context, `${api} ${error}`, { kind: 'rejected', api, error });
  }

  #noteStartsAtEnd(context: RequestContext, request: FetchRequest): void {
    for (const { topic, topicId, partitions } of request.topics) {
      for (const { partition: index, fetchOffset: offset } of partitions) {
        const partition = partitionName(this.#nameOf(topic, topicId), index);
        const key = logEndKey(context, partition);
        if (this.#logEnds.get(key) === offset) {
          const servedMs = this.#served.find(context.clientId ?? '', partition)?.atMs;
          this.#update(context, partition, { kind: 'startedAtEnd', partition, offset, servedMs });
        }
        this.#logEnds.delete(key);
      }
    }
  }

  #findLacked(context: RequestContext, api: string, kind: 'group' | 'topic', name: string): ConsumerSignal['lacked'] {
    return findLackedPermission(this.#isAllowed, context, api, { kind, name });
  }

  /** The newer versions of Fetch and OffsetFetch identify topics only by id. */
  #nameOf(name = '', topicId = ''): string {
    return name === '' ? (this.#topicNameOf(topicId) ?? '') : name;
  }

  /** Sets or clears the connection's signal of this kind about `subject`. An unchanged signal keeps its time. */
  #update(
    context: SignalSource,
    subject: string,
    observation: ConsumerObservation & Pick<ConsumerSignal, 'lacked'>,
    isPresent = true,
  ): void {
    const { connectionId, clientAddress: address, principal } = context;
    const key = signalKey(connectionId, observation.kind, subject);
    const known = this.#signals.get(key);
    if (!isPresent) {
      if (this.#signals.delete(key)) this.#hasChanged = true;
      return;
    }
    if (known !== undefined && JSON.stringify({ ...known, ...observation }) === JSON.stringify(known)) return;
    const software = context.clientSoftware?.name;
    const source = { clientId: context.clientId ?? '', software, address, principal, connectionId };
    // A lag monitor lists every partition, which must not push the rarer signals out.
    if (known === undefined && this.#signals.size >= signalsMax) this.#makeRoom();
    const signal = {
      ...observation,
      ...source,
      sinceMs: this.#clock.monotonicMs(),
      closedMs: this.#closedMs.get(connectionId) ?? null,
    };
    setBounded(this.#signals, key, signal, signalsMax);
    this.#hasChanged = true;
    this.onSignal();
  }

  #makeRoom(): void {
    for (const [key, { kind }] of this.#signals)
      if (kind === 'listed' || kind === 'shareFetched') return void this.#signals.delete(key);
    // The oldest signal may be that of a long-running consumer, which exited clients must not displace.
    for (const [key, { closedMs }] of this.#signals) if (closedMs !== null) return void this.#signals.delete(key);
  }
}

function signalKey(connectionId: string, kind: ConsumerSignal['kind'], subject: string): string {
  return `${connectionId} ${kind} ${subject}`;
}

function disconnectId(message: string): string {
  return `refused ${message}`;
}

function isFromFollower(route: Route, request: unknown): boolean {
  if (route.api.key !== ApiKey.Fetch) return false;
  const { replicaId, replicaState } = request as FetchRequest;
  return replicaId >= 0 || replicaState.replicaId >= 0;
}

function logEndKey({ clientAddress, clientId }: RequestContext, partition: string): string {
  return `${clientAddress} ${partition} ${clientId ?? ''}`;
}
