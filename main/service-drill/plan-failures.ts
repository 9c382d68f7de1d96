// Chooses the brokers that fail, so that every service meets each kind of failure at its leaders and at its coordinators.

import {
  brokerFailureKinds,
  isRestart,
  toPlannedFailure,
  type BrokerFailure,
  type BrokerFailureKind,
  type PlannedFailure,
} from '../contract/service-drill.ts';
import type { InputComparison } from '../contract/unanswered-inputs.ts';
import type { ClusterView } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';
import { transactionsTopic } from '../core/partitions/internal-topics.ts';
import { listSharedRacks } from './cluster-fitness.ts';
import type { Activity, WatchedGroup, WatchedService } from './watched-service.ts';

/** One way in which a service depends on the cluster. The failure of any one of its brokers tests it. */
export type Dependency = {
  /** It is unique within the service, and stays the same when a leader moves. */
  readonly key: string;
  readonly isCoordinator: boolean;
  readonly isSteady: boolean;
  /** Null for the writes and the transactions of the service. */
  readonly group: WatchedGroup | null;
  /** The brokers on which it depends now, each with the active partitions that it leads. */
  readonly brokers: ReadonlyMap<number, readonly string[]>;
};

/** A partition without progress for this long is no place to test a service. */
export const activeMs = 45_000;

/** Returns the dependencies that have ever had traffic. One that has none now has no brokers. */
export function listDependencies(service: WatchedService, view: ClusterView, nowMs: number): Dependency[] {
  const partitions = new Map(view.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
  const isActive = (lastMs: number): boolean => lastMs > nowMs - activeMs;
  const findLeaders = (progress: Activity['partitions']): Dependency['brokers'] => {
    const leaders = new Map<number, string[]>();
    for (const [name, { lastMs }] of progress) {
      const leader = partitions.get(name)?.leader;
      if (leader !== undefined && isActive(lastMs)) leaders.set(leader, [...(leaders.get(leader) ?? []), name]);
    }
    return leaders;
  };
  const atCoordinator = (key: string, brokerId: number, group: WatchedGroup | null): Dependency => {
    const { lastMs } = group?.reads ?? service.writes;
    const brokers = new Map(isActive(lastMs) ? [[brokerId, []]] : []);
    return { key, isCoordinator: true, isSteady: (group?.progress ?? service.writes).isSteady, group, brokers };
  };
  const ofGroups = [...service.groups].flatMap(([groupId, group]): Dependency[] => {
    if (group.reads.partitions.size === 0) return [];
    const reads = {
      key: `reads ${groupId}`,
      isCoordinator: false,
      isSteady: group.progress.isSteady,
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
  const writes = {
    key: 'writes',
    isCoordinator: false,
    isSteady: service.writes.isSteady,
    group: null,
    brokers: findLeaders(service.writes.partitions),
  };
  return [writes, ...ofTransactions, ...ofGroups];
}

export const listFailureKinds = (view: ClusterView): BrokerFailureKind[] =>
  brokerFailureKinds.filter((kind) => listCandidates(kind, view).length > 0);

/** Returns the sets of brokers that can fail together in this way. */
function listCandidates(kind: BrokerFailureKind, view: ClusterView): (readonly number[])[] {
  return kind === 'rack' ? listSharedRacks(view).map(({ brokerIds }) => brokerIds) : view.brokers.map(({ id }) => [id]);
}

export const dependsOn = ({ brokers }: Dependency, brokerIds: readonly number[]): boolean =>
  brokerIds.some((id) => brokers.has(id));

/** A rare side flow, such as a listener for dead letters, would miss some failure and leave its busy service undecided. */
function listRequired(service: WatchedService, view: ClusterView, nowMs: number): Dependency[] {
  const active = listDependencies(service, view, nowMs).filter(({ brokers }) => brokers.size > 0);
  const steady = active.filter(({ isSteady }) => isSteady);
  return steady.length > 0 ? steady : active;
}

/** A dependency that was on a failed broker. It has met the failure once the service has continued on it, however much later. */
export type Exposure = { readonly key: string; readonly hasContinued: () => boolean };

type Trial = {
  readonly kind: BrokerFailureKind;
  readonly service: WatchedService;
  readonly repairMs: number;
  readonly exposures: readonly Exposure[];
};

/** Remembers which dependencies have met which kinds of failure. */
export class Coverage {
  readonly #failures: BrokerFailure[] = [];
  readonly #trials: Trial[] = [];

  addFailure(failure: BrokerFailure): void {
    this.#failures.push(failure);
  }

  addTrial(trial: Trial): void {
    this.#trials.push(trial);
  }

  listMetKinds(service: WatchedService, view: ClusterView, nowMs: number): BrokerFailureKind[] {
    const required = listRequired(service, view, nowMs);
    return listFailureKinds(view).filter((kind) => {
      const trials = this.#listTrials(kind, service).filter(({ repairMs }) => service.lastActiveMs >= repairMs);
      const met = trials.flatMap(({ exposures }) => exposures).filter((each) => each.hasContinued());
      // A service meets the loss of a rack that leads none of its partitions through their followers.
      const hasEvidence = (kind === 'rack' ? trials : met).length > 0;
      return hasEvidence && listUnmet(kind, required, met, view).length === 0;
    });
  }

  /** Whether a service with rare traffic has yet to show that it continued after a failure. */
  awaitsTraffic(service: WatchedService, view: ClusterView, nowMs: number): boolean {
    const required = listRequired(service, view, nowMs);
    const metKinds = this.listMetKinds(service, view, nowMs);
    return listFailureKinds(view).some((kind) => {
      const isExposed = listUnmet(kind, required, this.#listExposures(kind, service), view).length === 0;
      return required.length > 0 && isExposed && !metKinds.includes(kind);
    });
  }

  /** Returns the failures that are still needed, on as few brokers as a greedy choice finds. */
  plan(services: readonly WatchedService[], view: ClusterView, nowMs: number): BrokerFailure[] {
    const active = services
      .map((service) => ({ service, required: listRequired(service, view, nowMs) }))
      .filter(({ required }) => required.length > 0);
    if (active.length === 0) return [];
    return listFailureKinds(view).flatMap((kind) => {
      const candidates = listCandidates(kind, view);
      const earlier = this.#failures.filter((each) => each.kind === kind);
      const countTries = (ids: readonly number[]): number =>
        earlier.filter((each) => each.brokerIds[0] === ids[0]).length;
      // A rolling restart covers every broker. The loss of a rack runs once even if that rack leads nothing.
      const fixed =
        kind === 'restart' ? candidates : candidates.slice(0, kind === 'rack' && earlier.length === 0 ? 1 : 0);
      const chosen = fixed.filter((each) => countTries(each) === 0);
      let unmet = active.flatMap(({ service, required }) =>
        listUnmet(kind, required, this.#listExposures(kind, service), view),
      );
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

  #listTrials(kind: BrokerFailureKind, service: WatchedService): Trial[] {
    return this.#trials.filter((each) => each.kind === kind && each.service === service);
  }

  #listExposures(kind: BrokerFailureKind, service: WatchedService): Exposure[] {
    return this.#listTrials(kind, service).flatMap(({ exposures }) => exposures);
  }
}

/** A dependency on a broker that has a rack to itself cannot meet the loss of a shared rack. */
function listUnmet(
  kind: BrokerFailureKind,
  required: readonly Dependency[],
  met: readonly Exposure[],
  view: ClusterView,
): Dependency[] {
  const brokerIds = listCandidates(kind, view).flat();
  return required.filter((each) => met.every(({ key }) => key !== each.key) && dependsOn(each, brokerIds));
}

/** Missing inputs in fewer failures than this are rarely enough to rule out a filter. */
const convincingFailures = 4;

const isOfBrokers = (failure: PlannedFailure | undefined): boolean => failure !== undefined && !isRestart(failure);

/**
 * Returns a failure to repeat, because a service left inputs without a result in it, but too rarely to be blamed. `earlier` has
 * all failures so far, of which the last `repeatCount` are such repetitions. They end as soon as one misses no input.
 */
export function planConfirmation(
  comparisons: readonly (InputComparison | null)[],
  earlier: readonly PlannedFailure[],
  repeatCount: number,
): PlannedFailure[] {
  for (const comparison of comparisons) {
    // A further failure adds nothing to the certainty of a count.
    if (comparison === null || comparison.isByCount) continue;
    const harmful = comparison.failures.filter(({ count, failure }) => count > 0 && isOfBrokers(earlier[failure]));
    const isRefuted = repeatCount > 0 && harmful.at(-1)?.failure !== earlier.length - 1;
    const [worst] = harmful.toSorted((one, other) => other.count - one.count);
    const failure = worst && earlier[worst.failure];
    if (failure && !isRefuted && harmful.length < convincingFailures) return [toPlannedFailure(failure)];
  }
  return [];
}
