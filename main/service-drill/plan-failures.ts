// Chooses the brokers that fail, so that every service meets each kind of failure at its leaders and at its coordinators.

import { failureKinds, type FailureKind, type PlannedFailure } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';
import { transactionsTopic } from '../core/partitions/internal-topics.ts';
import { listSharedRacks } from './cluster-fitness.ts';
import type { WatchedGroup, WatchedService } from './service-watcher.ts';

/** One way in which a service depends on the cluster. The failure of any one of its brokers tests it. */
export type Dependency = {
  /** It is unique within the service, and stays the same when a leader moves. */
  readonly key: string;
  readonly isCoordinator: boolean;
  /** Null for the writes and the transactions of the service. */
  readonly group: WatchedGroup | null;
  /** The brokers on which it depends now, each with the active partitions that it leads. */
  readonly brokers: ReadonlyMap<number, readonly string[]>;
};

/** A partition without progress for this long is no place to test a service. */
const activeMs = 45_000;

/** Returns the dependencies that have ever had traffic. One that has none now has no brokers. */
export function listDependencies(service: WatchedService, view: ClusterView, nowMs: number): Dependency[] {
  const partitions = new Map(view.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  const isActive = (lastMs: number): boolean => lastMs > nowMs - activeMs;
  const findLeaders = (progress: ReadonlyMap<string, number>): Dependency['brokers'] => {
    const leaders = new Map<number, string[]>();
    for (const [name, lastMs] of progress) {
      const leader = partitions.get(name)?.leader;
      if (leader !== undefined && isActive(lastMs)) leaders.set(leader, [...(leaders.get(leader) ?? []), name]);
    }
    return leaders;
  };
  const atCoordinator = (key: string, brokerId: number, group: WatchedGroup | null): Dependency => {
    const { lastMs } = group?.reads ?? service.writes;
    return { key, isCoordinator: true, group, brokers: new Map(isActive(lastMs) ? [[brokerId, []]] : []) };
  };
  const ofGroups = [...service.groups].flatMap(([groupId, group]): Dependency[] => {
    if (group.reads.partitions.size === 0) return [];
    const reads = {
      key: `reads ${groupId}`,
      isCoordinator: false,
      group,
      brokers: findLeaders(group.reads.partitions),
    };
    return [reads, atCoordinator(`group ${groupId}`, group.view.coordinator, group)];
  });
  if (service.writes.partitions.size === 0) return ofGroups;
  // A program can invent any number of transactional ids, so their coordinators are distinguished by broker.
  const ofTransactions = service.transactionPartitions.flatMap((index) => {
    const log = partitions.get(partitionName(transactionsTopic, index));
    return log === undefined ? [] : atCoordinator(`transactions ${log.replicas[0]?.brokerId}`, log.leader, null);
  });
  const writes = { key: 'writes', isCoordinator: false, group: null, brokers: findLeaders(service.writes.partitions) };
  return [writes, ...ofTransactions, ...ofGroups];
}

export const listFailureKinds = (view: ClusterView): FailureKind[] =>
  failureKinds.filter((kind) => listCandidates(kind, view).length > 0);

/** Returns the sets of brokers that can fail together in this way. */
function listCandidates(kind: FailureKind, view: ClusterView): (readonly number[])[] {
  return kind === 'rack' ? listSharedRacks(view).map(({ brokerIds }) => brokerIds) : view.brokers.map(({ id }) => [id]);
}

export const dependsOn = ({ brokers }: Dependency, brokerIds: readonly number[]): boolean =>
  brokerIds.some((id) => brokers.has(id));

/** Remembers which dependencies have met which kinds of failure. */
export class Coverage {
  readonly #met = new Set<string>();
  /** The services that had traffic through a failure of each kind, wherever it was. */
  readonly #passed = new Set<string>();
  readonly #failures: PlannedFailure[] = [];

  addFailure(failure: PlannedFailure): void {
    this.#failures.push(failure);
  }

  addService(kind: FailureKind, { id }: WatchedService, met: readonly Dependency[]): void {
    this.#passed.add(`${kind} ${id}`);
    for (const { key } of met) this.#met.add(`${kind} ${id} ${key}`);
  }

  listMetKinds(service: WatchedService, view: ClusterView, nowMs: number): FailureKind[] {
    const dependencies = listDependencies(service, view, nowMs);
    return listFailureKinds(view).filter(
      (kind) =>
        this.#passed.has(`${kind} ${service.id}`) && this.#listUnmet(kind, service, dependencies, view).length === 0,
    );
  }

  /** Returns the failures that are still needed, on as few brokers as a greedy choice finds. */
  plan(services: readonly WatchedService[], view: ClusterView, nowMs: number): PlannedFailure[] {
    const active = services
      .map((service) => ({ service, dependencies: listDependencies(service, view, nowMs) }))
      .filter(({ dependencies }) => dependencies.some(({ brokers }) => brokers.size > 0));
    if (active.length === 0) return [];
    return listFailureKinds(view).flatMap((kind) => {
      const candidates = listCandidates(kind, view);
      const earlier = this.#failures.filter((each) => each.kind === kind);
      const countTries = (ids: readonly number[]): number =>
        earlier.filter((each) => each.brokerIds[0] === ids[0]).length;
      // A rolling restart covers every broker. The loss of a rack runs once even if that rack leads nothing.
      const required =
        kind === 'restart' ? candidates : candidates.slice(0, kind === 'rack' && earlier.length === 0 ? 1 : 0);
      const chosen = required.filter((each) => countTries(each) === 0);
      let unmet = active.flatMap(({ service, dependencies }) => this.#listUnmet(kind, service, dependencies, view));
      // A service with rare traffic can miss every failure, so the number of further tries is limited.
      while (earlier.length + chosen.length <= candidates.length) {
        unmet = unmet.filter((each) => !chosen.some((ids) => dependsOn(each, ids)));
        const [best] = candidates
          .map((ids) => ({ ids, gain: unmet.filter((each) => dependsOn(each, ids)).length }))
          .sort((one, other) => other.gain - one.gain || countTries(one.ids) - countTries(other.ids));
        if (best === undefined || best.gain === 0) break;
        chosen.push(best.ids);
      }
      return chosen.map((brokerIds) => ({ kind, brokerIds }));
    });
  }

  /** A dependency on a broker that has a rack to itself cannot meet the loss of a shared rack. */
  #listUnmet(kind: FailureKind, { id }: WatchedService, dependencies: readonly Dependency[], view: ClusterView) {
    const brokerIds = listCandidates(kind, view).flat();
    return dependencies.filter(
      (each) => !this.#met.has(`${kind} ${id} ${each.key}`) && (kind !== 'rack' || dependsOn(each, brokerIds)),
    );
  }
}
