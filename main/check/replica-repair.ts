// Plans the reassignments and config changes that the check suggests for a topic. The goal is to survive the
// loss of any one broker or rack, with every acknowledged record on two replicas. All replication findings share one
// plan per topic, so that their fixes do not conflict.

import type { ClusterShapeBroker, ClusterShapePartition, ClusterShapeTopic } from '../contract/cluster-shape.ts';
import type { CheckFindingFix, ReplicaMove } from '../contract/findings.ts';
import { BrokerReplicaCounts } from '../core/partitions/replica-spread.ts';
import { formatList } from '../core/text/format.ts';
import { isCordoned, listFreeBytes } from '../cluster/common/predictions/move-targets.ts';
import {
  formatCountWithPlural,
  distinct,
  buildFix,
  buildTopicSettingsFixAction,
  type ReassignmentOrConfigAction,
} from './finding.ts';

type Broker = Pick<ClusterShapeBroker, 'id' | 'rack' | 'isFenced'> & Partial<Pick<ClusterShapeBroker, 'logDirs'>>;
export type RepairedTopic = Pick<ClusterShapeTopic, 'name' | 'minInSyncReplicas' | 'allowsUncleanElection'> & {
  readonly partitions: readonly (Pick<ClusterShapePartition, 'partition' | 'leader' | 'replicas' | 'move'> &
    Partial<Pick<ClusterShapePartition, 'sizeBytes'>>)[];
};

type TopicRepair = {
  /** The value to which `min.insync.replicas` must be lowered before the reassignment, or null if it can stay. */
  readonly loweredMinimum: number | null;
  readonly moves: readonly ReplicaMove[];
  /** The configs to set after the reassignment. */
  readonly settings: Record<string, string>;
};

/** Returns the replicas without those that a reassignment is still adding. */
export function replicasBeforeReassignment({
  replicas,
  move,
}: Pick<ClusterShapePartition, 'replicas' | 'move'>): readonly number[] {
  return move === null ? replicas : replicas.filter((id) => !move.adding.includes(id));
}

export class ReplicationFixPlanner {
  readonly #brokers: ReadonlyMap<number, Broker>;
  /** Racks are taken into account only if every broker has a rack and the cluster spans at least two racks. */
  readonly #usesRacks: boolean;
  readonly #loads: BrokerReplicaCounts;
  readonly #plannedBytes = new Map<number, number>();
  readonly #repairs = new Map<string, TopicRepair>();

  constructor({ brokers, topics }: { readonly brokers: readonly Broker[]; readonly topics: readonly RepairedTopic[] }) {
    this.#brokers = new Map(brokers.map((broker) => [broker.id, broker]));
    const racks = new Set(brokers.map(({ rack }) => rack));
    this.#usesRacks = racks.size > 1 && !racks.has(null);
    this.#loads = new BrokerReplicaCounts(
      topics.flatMap(({ name, partitions }) => partitions.map((each) => ({ ...each, topic: name }))),
    );
  }

  /**
   * Plans the reassignments and config changes that make the given topics fault tolerant. The description of the plan
   * is appended to the `advice` text.
   */
  fix(advice: string, topics: readonly ClusterShapeTopic[]): CheckFindingFix {
    const repairs = topics.map((topic) => ({ topic: topic.name, ...this.repair(topic) }));
    const moves = repairs.flatMap((repair) => repair.moves);
    const down = [...this.#brokers.values()].filter(({ isFenced }) => isFenced).map(({ id }) => `broker ${id}`);
    // While brokers are down, the reassignment may be unusable: it may have too few replicas, or move an offline
    // partition and never finish. In that case, advise starting the brokers instead.
    const isPlanLimited = this.#brokers.size >= 3 && moves.some(({ replicas }) => replicas.length < 3);
    const movesOfflinePartition = topics.some((topic) =>
      this.repair(topic).moves.some(({ partition }) => topic.partitions[partition]?.leader === -1),
    );
    if (down.length > 0 && (isPlanLimited || movesOfflinePartition)) {
      return buildFix(`${advice} Start ${formatList(down)} first, and then check again to get the commands.`, []);
    }
    const changed = repairs.filter(({ settings }) => Object.keys(settings).length > 0);
    const lowered = repairs.flatMap(({ topic, loweredMinimum }) =>
      loweredMinimum === null ? [] : [{ topic, value: String(loweredMinimum) }],
    );
    const actions: ReassignmentOrConfigAction[] = [
      ...lowered.map(({ topic, value }) => buildTopicSettingsFixAction(topic, { 'min.insync.replicas': value })),
      ...(moves.length === 0 ? [] : [{ kind: 'move-replicas', moves } as const]),
      ...changed.map(({ topic, settings }) => buildTopicSettingsFixAction(topic, settings)),
    ];
    const sizes = distinct(moves.map(({ replicas }) => replicas.length)).sort((a, b) => a - b);
    const settings = distinct(changed.flatMap((each) => Object.entries(each.settings).map((pair) => pair.join('='))));
    const loweredValues = distinct(lowered.map(({ value }) => value)).sort();
    const steps = [
      ...(lowered.length === 0 ? [] : [`lowers min.insync.replicas to ${loweredValues.join(' or ')}`]),
      ...(moves.length === 0
        ? []
        : [
            `reassigns ${formatCountWithPlural(moves.length, 'partition', 'partitions')} to ${sizes.join(' or ')} replicas`,
          ]),
      ...(changed.length === 0 ? [] : [`sets ${formatList(settings)}`]),
    ];
    const isMoving = topics.some(({ partitions }) => partitions.some(({ move }) => move !== null));
    const sentences = [
      advice,
      ...(steps.length === 0 ? [] : [`The fix ${steps.join(', and then ')}.`]),
      ...(lowered.length === 0
        ? []
        : ['In another order, acks=all writes would fail until a new replica has caught up.']),
      ...(moves.length === 0 ? [] : ['New replicas need disk space, and the commands copy them without a throttle.']),
      ...(this.#brokers.size < 3 ? ['Add a third broker to have two in-sync replicas and a spare.'] : []),
      ...(isMoving ? ['A reassignment is in progress. Check again when it has finished.'] : []),
    ];
    return buildFix(sentences.join(' '), actions);
  }

  repair(topic: RepairedTopic): TopicRepair {
    const repair = this.#repairs.get(topic.name) ?? this.#plan(topic);
    this.#repairs.set(topic.name, repair);
    return repair;
  }

  #plan({ name, partitions, minInSyncReplicas, allowsUncleanElection }: RepairedTopic): TopicRepair {
    // The final minimum depends on every partition's replicas, which are not known until a running move has ended.
    if (partitions.some(({ move }) => move !== null)) return { loweredMinimum: null, moves: [], settings: {} };
    const factor = partitions.reduce((min, each) => Math.min(min, each.replicas.length), Infinity);
    const wanted = Math.max(2, Math.min(minInSyncReplicas ?? 2, factor - 1));
    const placed = partitions.map((partition) => {
      const replicas = this.#chooseAssignment(partition.replicas, wanted, partition.sizeBytes ?? 0);
      const isMoved = replicas.join() !== partition.replicas.join();
      return { partition: partition.partition, replicas, isMoved, countBefore: partition.replicas.length };
    });
    const moves = placed
      .filter(({ isMoved }) => isMoved)
      .map(({ partition, replicas }) => ({ topic: name, partition, replicas }));
    // Set `min.insync.replicas` to the target value only if every partition will have more replicas than that.
    // Otherwise restarting one broker would block writes.
    const hasSpare = placed.every(({ replicas }) => replicas.length > wanted);
    const minimum = hasSpare ? wanted : factor === 1 && moves.length > 0 ? 1 : minInSyncReplicas;
    // Lower `min.insync.replicas` first if a partition to be moved has fewer replicas than the setting. Kafka caps the
    // setting at the replica count, including replicas that are still being added. The reassignment would therefore
    // raise the effective minimum above the ISR size and block acks=all writes.
    const fewestMoved = placed.reduce((min, each) => (each.isMoved ? Math.min(min, each.countBefore) : min), Infinity);
    const loweredMinimum = minInSyncReplicas !== null && fewestMoved < minInSyncReplicas ? fewestMoved : null;
    const settings: Record<string, string> = {};
    if (minimum !== (loweredMinimum ?? minInSyncReplicas) && minInSyncReplicas !== null)
      settings['min.insync.replicas'] = String(minimum);
    if (allowsUncleanElection === true) settings['unclean.leader.election.enable'] = 'false';
    return { loweredMinimum, moves, settings };
  }

  /**
   * Returns the smallest assignment that still has `minimum` replicas after the loss of any one broker or rack. It
   * never has fewer replicas than `current`. If the live brokers allow no such assignment, the result may not survive
   * that loss.
   */
  #chooseAssignment(current: readonly number[], minimum: number, bytes: number): readonly number[] {
    const sizeMin = Math.max(current.length, minimum + 1);
    // In the worst case, it takes `2 * minimum` replicas to survive the loss of a rack: two racks with `minimum`
    // replicas each.
    const sizeMax = this.#usesRacks ? Math.max(sizeMin, 2 * minimum) : 0;
    let replicas: readonly number[] | null = null;
    for (let size = sizeMin; size <= sizeMax && replicas === null; size++) {
      const candidate = this.#fill(current, size, size - minimum, bytes);
      if (candidate.length === size) replicas = candidate;
    }
    replicas ??= this.#fill(current, sizeMin, Infinity, bytes);
    for (const [replicaIndex, id] of replicas.entries()) {
      if (current.includes(id)) continue;
      this.#loads.add(id, replicaIndex);
      this.#plannedBytes.set(id, (this.#plannedBytes.get(id) ?? 0) + bytes);
    }
    return replicas;
  }

  /**
   * Builds an assignment of up to `size` replicas, with at most `perRackMax` in each rack. Current replicas are kept
   * where possible. New ones go to live brokers, in the least used rack first and then on the least loaded broker.
   * A broker that is cordoned or lacks the space comes last, and the preview of the move then reports that.
   */
  #fill(current: readonly number[], size: number, perRackMax: number, bytes: number): readonly number[] {
    const replicas: number[] = [];
    const rackOf = (id: number) => this.#brokers.get(id)?.rack;
    const inSameRack = (id: number): number => replicas.filter((each) => rackOf(each) === rackOf(id)).length;
    const isUnfit = (broker: Broker): boolean =>
      isCordoned(broker) ||
      (this.#plannedBytes.get(broker.id) ?? 0) + bytes > Math.max(...(listFreeBytes(broker) ?? [Infinity]));
    for (const id of current) if (inSameRack(id) < perRackMax) replicas.push(id);
    while (replicas.length < size) {
      const [best] = [...this.#brokers.values()]
        .filter(({ id, isFenced }) => !isFenced && !replicas.includes(id) && inSameRack(id) < perRackMax)
        .sort(
          (a, b) =>
            Number(isUnfit(a)) - Number(isUnfit(b)) ||
            inSameRack(a.id) - inSameRack(b.id) ||
            this.#loads.compare(a.id, b.id, 1),
        );
      if (best === undefined) break;
      replicas.push(best.id);
    }
    return replicas;
  }
}
