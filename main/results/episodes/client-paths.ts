// Decides whether an episode touched the path of a client. Only then do the client's pauses and errors belong to it: a
// client that is slow or rejected for reasons of its own is no victim of a failure elsewhere.

import type { Episode, EpisodeFailure } from '../../contract/episode-views.ts';
import type { ProducerInstance, WritePath, WriteVisit } from '../../contract/producer-views.ts';
import { listServiceWrites, nameWriter } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { transactionsTopic } from '../../core/partitions/internal-topics.ts';
import type { ClusterState } from './episode-journal.ts';

type Route = {
  readonly clientIds: readonly string[];
  readonly topic: string;
  /** The APIs with which the client reaches the partition's leader, and those that it can send to any broker. */
  readonly apis: { readonly ofLeader: RegExp; readonly ofAnyBroker: RegExp };
  /** Whether the client waits for the followers. */
  readonly needsReplication: boolean;
  /** The brokers that the client was seen to treat as the partition's leader, which need not be replicas any longer. */
  readonly addressedIds?: readonly number[] | undefined;
};

const producerApis = {
  ofLeader: /^Produce$/,
  ofAnyBroker: /^(ApiVersions|Metadata|InitProducerId|FindCoordinator|Sasl)|Txn/,
};
const coordinatorApis = { ofLeader: /Txn/, ofAnyBroker: /^FindCoordinator$/ };
const consumerApis = {
  ofLeader: /^(Fetch|ListOffsets|OffsetForLeaderEpoch|Share(Fetch|Acknowledge))$/,
  ofAnyBroker: /^(ApiVersions|Metadata|FindCoordinator|Sasl|Offset(Commit|Fetch))|Group|Heartbeat/,
};

const toPathKey = (path: WritePath): string => `${partitionName(path.topic, path.partition)} ${nameWriter(path)}`;

/**
 * Returns the brokers to which each path sent writes during an episode, or sent its last write before it. A producer
 * learns of a new leader only from its next request, so a rare one can wait for a broker that lost the partition long ago.
 */
function findAddressedBrokers(visits: readonly WriteVisit[], startMs: number): ReadonlyMap<string, readonly number[]> {
  const entries = [...Map.groupBy(visits, toPathKey)].map(([key, own]) => {
    const earlier = own.filter(({ lastMs }) => lastMs < startMs).sort((one, other) => one.lastMs - other.lastMs);
    const lastByInstance = new Map(earlier.map((each) => [each.instance, each]));
    const addressed = [...lastByInstance.values(), ...own.filter(({ lastMs }) => lastMs >= startMs)];
    return [key, [...new Set(addressed.map(({ brokerId }) => brokerId))]] as const;
  });
  return new Map(entries);
}

export class ClientPaths {
  readonly #failures: readonly EpisodeFailure[];
  /** The cluster before the failure and at present. A leader or replica in either state is on the path. */
  readonly #states: readonly ClusterState[];
  readonly #producers: NonNullable<ClusterState['facts']['producers']>;
  /** The partitions that went offline or changed their leaders. */
  readonly #moved: ReadonlySet<string>;
  readonly #addressed: ReadonlyMap<string, readonly number[]>;

  constructor(episode: Episode, before: ClusterState, now: ClusterState, visits: readonly WriteVisit[]) {
    const { failures, outages, elections, startMs } = episode;
    this.#addressed = findAddressedBrokers(visits, startMs);
    this.#failures = failures;
    this.#states = [before, now];
    this.#producers = this.#states.flatMap(({ facts }) => listServiceWrites(facts));
    this.#moved = new Set([...outages.map(({ partition }) => partition), ...elections.map(({ of }) => of)]);
  }

  hasMoved({ topic, partition }: WritePath): boolean {
    return this.#moved.has(partitionName(topic, partition));
  }

  affectsWrites(path: WritePath): boolean {
    const { clientId, topic, partition } = path;
    const own = this.#producers.filter((each) => nameWriter(each) === nameWriter(path) && each.topic === topic);
    const needsReplication = own.length === 0 || own.some(({ acks, hasMixedAcks }) => acks === -1 || hasMixedAcks);
    const route = { clientIds: [clientId], topic, apis: producerApis, needsReplication };
    return (
      this.#affects({ ...route, addressedIds: this.#addressed.get(toPathKey(path)) }, partition) ||
      own
        .flatMap(({ transactionPartitions = [] }) => transactionPartitions)
        .some((each) => this.#affects({ ...route, topic: transactionsTopic, apis: coordinatorApis }, each))
    );
  }

  /** Whether a slow link can have delayed a client's traffic for this partition, which no broker can measure. */
  hasSlowLink({ topic, partition }: Pick<WritePath, 'topic' | 'partition'>): boolean {
    const leaders = this.#states.map((state) => state.partitions.get(topic)?.[partition]?.leader);
    return this.#failures.some((failure) => {
      if (failure.kind !== 'fault' || !leaders.includes(failure.fault.brokerId)) return false;
      const { fault } = failure;
      const isSlow = fault.kind === 'delay' || fault.kind === 'loss' || fault.kind === 'bandwidth';
      return isSlow && (fault.peer === 'clients' || fault.peer === 'everyone');
    });
  }

  /**
   * A producer that starts during the failure can ask any broker for its metadata. One that exits may have waited for a
   * partition that it never reached.
   */
  affectsInstance({ clientId, service, topic, partitions, firstSeenMs, exitedMs }: ProducerInstance): boolean {
    if (this.#failures.some(({ kind, atMs }) => kind !== 'fault' && atMs < firstSeenMs)) return true;
    const isPassing = this.#failures.some(({ atMs }) => atMs < (exitedMs ?? firstSeenMs));
    const all = this.#states.flatMap((state) => state.partitions.get(topic) ?? []).map(({ partition }) => partition);
    return (isPassing ? all : partitions).some((partition) =>
      this.affectsWrites({ clientId, service, topic, partition }),
    );
  }

  /**
   * Whether a write can have waited without any sign of it. A transaction also waits for its coordinator, and a broker
   * that is frozen or has a fault can hold any request. One that has exited refuses connections at once.
   */
  mayHideObstacle(path: WritePath): boolean {
    const isTransactional = this.#producers.some(
      (each) => nameWriter(each) === nameWriter(path) && each.transactionPartitions,
    );
    const holdsRequests = this.#failures.some(
      ({ kind }) => kind === 'frozen' || kind === 'unresponsive' || kind === 'fault',
    );
    return (isTransactional || holdsRequests) && this.affectsWrites(path);
  }

  /**
   * Whether a fault can have delayed, dropped or replaced a response with a group's records after a broker had recorded
   * it. Only the replicas of the group's topics can send such a response.
   */
  mayWithholdRecords({ partitions }: GroupView): boolean {
    const topics = [...new Set(partitions.map(({ topic }) => topic))];
    const views = this.#states.flatMap((state) => topics.flatMap((topic) => state.partitions.get(topic) ?? []));
    return this.#failures.some(
      (failure) =>
        mayWithholdFetches(failure) &&
        views.some(({ replicas }) => replicas.some(({ brokerId }) => brokerId === failure.brokerId)),
    );
  }

  affectsGroup({ members, partitions, coordinator }: GroupView): boolean {
    const clientIds = members.map(({ clientId }) => clientId);
    return (
      this.#failures.some(
        (each) => each.brokerId === coordinator && (each.kind !== 'fault' || !('api' in each.fault)),
      ) ||
      partitions.some(({ topic, partition }) =>
        this.#affects({ clientIds, topic, apis: consumerApis, needsReplication: true }, partition),
      )
    );
  }

  #affects(route: Route, partition: number): boolean {
    if (this.#moved.has(partitionName(route.topic, partition))) return true;
    const views = this.#states.flatMap((state) => state.partitions.get(route.topic)?.[partition] ?? []);
    // A client that has not written since an earlier failover still sends to the preferred leader.
    const leaders = views.flatMap(({ leader, replicas }) => [leader, replicas[0]?.brokerId ?? leader]);
    const addressed = [...leaders, ...(route.addressedIds ?? [])];
    const replicas = route.needsReplication
      ? views.flatMap((view) => view.replicas.map(({ brokerId }) => brokerId))
      : [];
    return this.#failures.some((failure) => touches(failure, route, addressed, replicas));
  }
}

function mayWithholdFetches(failure: EpisodeFailure): boolean {
  if (failure.kind !== 'fault') return false;
  const { fault } = failure;
  if ('api' in fault) return fault.api === 'Fetch';
  const isOfClients = 'peer' in fault && (fault.peer === 'clients' || fault.peer === 'everyone');
  return isOfClients && !(fault.kind === 'cut' && fault.direction === 'both');
}

function touches(
  failure: EpisodeFailure,
  route: Route,
  leaders: readonly number[],
  replicas: readonly number[],
): boolean {
  if (failure.brokerId === null) return false;
  const [isLeader, isReplica] = [leaders.includes(failure.brokerId), replicas.includes(failure.brokerId)];
  if (failure.kind !== 'fault') return isLeader || isReplica;
  const { fault } = failure;
  // An injected error has no peer, and affects only clients. Any other fault without a peer affects the whole broker.
  const peer = 'peer' in fault ? fault.peer : 'api' in fault ? 'clients' : 'everyone';
  if (peer !== 'clients' && isReplica && (typeof peer !== 'number' || replicas.includes(peer))) return true;
  if (peer !== 'clients' && peer !== 'everyone') return false;
  if (!('api' in fault)) return isLeader;
  const { api, clientId = null } = fault;
  const topic = 'topic' in fault ? (fault.topic ?? route.topic) : route.topic;
  if (topic !== route.topic || (clientId !== null && !route.clientIds.includes(clientId))) return false;
  return route.apis.ofAnyBroker.test(api) || (isLeader && route.apis.ofLeader.test(api));
}
