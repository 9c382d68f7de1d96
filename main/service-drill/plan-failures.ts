// Chooses the brokers that fail, so that every service meets each kind of failure at its leaders and at its coordinators.

import {
  brokerFailureKinds,
  isRestart,
  type BrokerFailure,
  type BrokerFailureKind,
  type DrilledFailure,
} from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';
import { transactionsTopic } from '../core/partitions/internal-topics.ts';
import { listSharedRacks } from './cluster-fitness.ts';
import type { Activity, WatchedService } from './watched-service.ts';

/** The brokers on which a service depends in one way. The failure of any one of them tests that dependency. */
type Dependency = readonly number[];

/** The state of a healthy cluster, in which the preferred leaders lead, and the failures that it has had. */
export type Situation = {
  readonly view: ClusterView;
  readonly nowMs: number;
  readonly failures: readonly DrilledFailure[];
};

/** A partition without progress for this long is no place to test a service. */
export const activeMs = 45_000;

/** Returns the coordinators of a service's groups by their ids, and those of its transactions under null. */
export function listCoordinators(service: WatchedService, { partitions }: ClusterView) {
  const ofGroups = [...service.groups.values()]
    .filter(({ members }) => members.length > 0)
    .map(({ groupId, coordinator }) => ({ groupId, brokerId: coordinator }));
  const ofTransactions = partitions
    .filter(({ topic, partition }) => topic === transactionsTopic && service.transactionPartitions.includes(partition))
    .map(({ leader }) => ({ groupId: null, brokerId: leader }));
  return [...ofGroups, ...ofTransactions];
}

function listDependencies(service: WatchedService, { view, nowMs }: Situation): Dependency[] {
  const findLeaders = (activity: Activity): Dependency => {
    const active = new Set(activity.listActive(nowMs - activeMs));
    return view.partitions.flatMap((each) =>
      active.has(partitionName(each.topic, each.partition)) ? each.leader : [],
    );
  };
  const [ofWrites, ofReads] = [findLeaders(service.writes), findLeaders(service.reads)];
  const coordinators = listCoordinators(service, view)
    .filter(({ groupId }) => (groupId === null ? ofWrites : ofReads).length > 0)
    .map(({ brokerId }) => [brokerId]);
  return [ofWrites, ofReads, ...coordinators].filter(({ length }) => length > 0);
}

export const listFailureKinds = (view: ClusterView): BrokerFailureKind[] =>
  brokerFailureKinds.filter((kind) => listCandidates(kind, view).length > 0);

/** Returns the sets of brokers that can fail together in this way. */
function listCandidates(kind: BrokerFailureKind, view: ClusterView): (readonly number[])[] {
  return kind === 'rack' ? listSharedRacks(view).map(({ brokerIds }) => brokerIds) : view.brokers.map(({ id }) => [id]);
}

const dependsOn = (dependency: Dependency, brokerIds: readonly number[]): boolean =>
  brokerIds.some((id) => dependency.includes(id));

const listFinished = (kind: BrokerFailureKind, { failures }: Situation) =>
  failures.flatMap((each) => (each.kind === kind && each.state === 'finished' && !isRestart(each) ? each : []));

/** Returns the brokers whose failures of one kind a service has met. */
const listMetBrokers = (kind: BrokerFailureKind, { id }: WatchedService, situation: Situation): number[] =>
  listFinished(kind, situation)
    .filter(({ effects }) => effects.some(({ serviceId, wasMet }) => serviceId === id && wasMet))
    .flatMap(({ brokerIds }) => brokerIds);

/** A dependency on a broker that has a rack to itself cannot meet the loss of a shared rack. */
function listUnmet(kind: BrokerFailureKind, service: WatchedService, situation: Situation): Dependency[] {
  const [candidates, met] = [listCandidates(kind, situation.view).flat(), listMetBrokers(kind, service, situation)];
  return listDependencies(service, situation).filter((each) => dependsOn(each, candidates) && !dependsOn(each, met));
}

export const listMetKinds = (service: WatchedService, situation: Situation): BrokerFailureKind[] =>
  listFailureKinds(situation.view).filter(
    (kind) => listMetBrokers(kind, service, situation).length > 0 && listUnmet(kind, service, situation).length === 0,
  );

/** Returns the failures that are still needed, on as few brokers as a greedy choice finds. */
export function planBrokerFailures(services: readonly WatchedService[], situation: Situation): BrokerFailure[] {
  if (services.every((service) => listDependencies(service, situation).length === 0)) return [];
  return listFailureKinds(situation.view).flatMap((kind) => {
    const candidates = listCandidates(kind, situation.view);
    const earlier = listFinished(kind, situation);
    const countTries = (ids: readonly number[]): number =>
      earlier.filter((each) => each.brokerIds[0] === ids[0]).length;
    // A rolling restart covers every broker. The loss of a rack runs once even if that rack leads nothing.
    const fixed =
      kind === 'restart' ? candidates : candidates.slice(0, kind === 'rack' && earlier.length === 0 ? 1 : 0);
    const chosen = fixed.filter((each) => countTries(each) === 0);
    let unmet = services.flatMap((service) => listUnmet(kind, service, situation));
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
