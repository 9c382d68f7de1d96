// Chooses a clone's brokers and quorum voters. If the source has too many brokers, some are left out and their replicas
// move to the others. Replicas stay in their rack where possible, so that losing a rack has the same effect as in the
// source. The module does no I/O.

import { numberControllers, requireControllerCount } from '../../cluster/supervisor/dedicated-controllers.ts';
import { listDedicatedControllers } from '../../contract/controller-racks.ts';
import { controllersMax } from '../../core/nodes.ts';
import type { ClonePlan, PlannedCloneBroker } from '../../contract/clone-views.ts';
import type { ClusterShape, ClusterShapeBroker } from '../../contract/cluster-shape.ts';
import type { CloneDifferenceCollector } from './clone-difference-collector.ts';

export type PlanBrokersForCloneOptions = {
  readonly brokersMax: number;
  readonly keptBrokerIds: readonly number[];
};

export type PlannedBrokers = {
  readonly brokers: readonly PlannedCloneBroker[];
  readonly controllers: readonly { readonly id: number }[];
  readonly isReduced: boolean;
  /** Maps a partition's replicas in the source to broker ids of the clone. */
  readonly mapReplicas: (topic: string, replicas: readonly number[]) => readonly number[];
};

const defaultVoterCount = 3;

export function planBrokersForClone(
  shape: ClusterShape,
  placements: readonly (readonly number[])[],
  choices: PlanBrokersForCloneOptions,
  notes: CloneDifferenceCollector,
): PlannedBrokers {
  const kept = chooseBrokers(shape, placements, choices);
  const dropped = shape.brokers.filter((broker) => !kept.includes(broker));
  const reason = 'Brokers that do not fit on one machine (their replicas move to the others)';
  notes.addFor('left-out', reason, dropped.map(brokerName));
  const rackless = kept.filter(({ isRackKnown }) => !isRackKnown);
  notes.addFor('changed', 'Brokers whose rack is unknown have no rack', rackless.map(brokerName));
  return {
    ...planVoters(shape, kept, notes),
    isReduced: dropped.length > 0,
    mapReplicas: createPlacer(shape.brokers, kept, choices.keptBrokerIds, notes),
  };
}

const brokerName = ({ id }: { readonly id: number }): string => `broker ${id}`;

/** Orders brokers round-robin across racks: one broker from each rack, then a second from each, and so on. */
function interleaveByRack<Broker extends Pick<ClusterShapeBroker, 'rack'>>(brokers: readonly Broker[]): Broker[] {
  const racks = [...Map.groupBy(brokers, ({ rack }) => rack).values()];
  const ranked = racks.flatMap((members) => members.map((broker, rank) => ({ broker, rank })));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ broker }) => broker);
}

function chooseBrokers(
  { brokers, quorum }: ClusterShape,
  placements: readonly (readonly number[])[],
  { brokersMax, keptBrokerIds }: PlanBrokersForCloneOptions,
): readonly ClusterShapeBroker[] {
  if (brokers.length <= brokersMax) return brokers;
  const required = new Set([...keptBrokerIds, ...(quorum?.voters.map(({ id }) => id) ?? [])]);
  const first = brokers.filter(({ id }) => required.has(id));
  const others = interleaveByRack(brokers.filter(({ id }) => !required.has(id)));
  const widest = placements.reduce((max, replicas) => Math.max(max, replicas.length), 0);
  const chosen = new Set([...first, ...others].slice(0, Math.max(brokersMax, first.length + widest)));
  return brokers.filter((broker) => chosen.has(broker));
}

function createPlacer(
  all: readonly ClusterShapeBroker[],
  kept: readonly ClusterShapeBroker[],
  unchangedIds: readonly number[],
  notes: CloneDifferenceCollector,
): PlannedBrokers['mapReplicas'] {
  const rackOf = new Map(all.map(({ id, rack }) => [id, rack]));
  const keptIds = new Set(kept.map(({ id }) => id));
  // The brokers that take over the replicas of brokers left out of the clone. `unchangedIds` are excluded, because they
  // must keep exactly the replicas that they have in the original cluster.
  const receivers = kept.filter(({ id }) => !unchangedIds.includes(id));
  return (topic, replicas) => {
    const used = new Set(replicas.filter((id) => keptIds.has(id)));
    return replicas.map((id) => {
      if (keptIds.has(id)) return id;
      const free = receivers.filter((broker) => !used.has(broker.id));
      const sameRack = free.filter(({ rack }) => rack === rackOf.get(id));
      const usedRacks = new Set([...replicas, ...used].map((each) => rackOf.get(each)));
      const otherRacks = free.filter(({ rack }) => !usedRacks.has(rack));
      const candidates = [sameRack, otherRacks].find((each) => each.length > 0) ?? free;
      if (sameRack.length === 0) notes.add('changed', 'Topics with replicas that moved to another rack', [topic]);
      const target = candidates[id % candidates.length]?.id ?? id;
      used.add(target);
      return target;
    });
  };
}

/** Keeps the source's voters. If they are unknown, brokers in different racks become the voters. */
function planVoters(
  shape: ClusterShape,
  kept: readonly ClusterShapeBroker[],
  notes: CloneDifferenceCollector,
): Pick<PlannedBrokers, 'brokers' | 'controllers'> {
  const known = shape.quorum?.voters ?? [];
  const voters = known.length > 0 ? known : interleaveByRack(kept).slice(0, defaultVoterCount);
  if (known.length === 0) {
    notes.add('changed', "The source's quorum is unknown, so these brokers are the voters", voters.map(brokerName));
  }
  const controllers = listDedicatedControllers(shape).map(({ id }) => ({ id }));
  const surplus = controllers.splice(controllersMax).map(({ id }) => `controller ${id}`);
  notes.addFor('left-out', 'Controllers that do not fit on one machine', surplus);
  return {
    brokers: kept.map(({ id, rack }) => ({ id, rack, isVoter: voters.some((voter) => voter.id === id) })),
    controllers,
  };
}

/**
 * Returns the shape with a healthy quorum of `count` dedicated controllers, or of brokers in different racks if `count`
 * is 0. Returns `shape` itself if it already has that many, or if `count` is undefined. Throws ClusterError.
 */
export function withControllerCount(shape: ClusterShape, count: number | undefined): ClusterShape {
  if (count === undefined || count === listDedicatedControllers(shape).length) return shape;
  requireControllerCount(count);
  const voterCount = shape.quorum?.voters.length ?? defaultVoterCount;
  const brokerIds = interleaveByRack(shape.brokers).map(({ id }) => id);
  const ids = count === 0 ? brokerIds.slice(0, voterCount) : numberControllers(count, brokerIds);
  return { ...shape, quorum: { leaderId: ids[0] ?? -1, voters: ids.map((id) => ({ id, isCaughtUp: true })) } };
}

/**
 * Returns the ids of the brokers that can be removed from the clone. The others are those that vote, and those that
 * would vote without dedicated controllers. The default replication factors are based on their number.
 */
export function listRemovableBrokers({ brokers, controllers }: ClonePlan): number[] {
  const others = brokers.filter(({ isVoter }) => !isVoter);
  const voterCount = brokers.length - others.length + (controllers?.length ?? 0);
  const permanent = controllers === undefined ? [] : interleaveByRack(brokers).slice(0, voterCount);
  return others.filter((broker) => !permanent.includes(broker)).map(({ id }) => id);
}
