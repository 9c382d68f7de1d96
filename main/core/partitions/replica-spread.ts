// Plans the replica moves for adding or removing a broker, aiming for an even share on every broker. The module does no
// I/O.

/** A partition and its replicas. The first replica is the preferred leader. */
export type PartitionPlacement = {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
};
/** A broker that is down gets no new replica, but the replicas that it has still occupy its rack. */
export type BrokerWithRack = { readonly id: number; readonly rack: string | null; readonly isDown?: boolean };

/** Counts each broker's replicas, and the partitions for which it is the preferred leader. */
export class BrokerReplicaCounts {
  readonly #replicas = new Map<number, number>();
  readonly #preferredLeaderCounts = new Map<number, number>();

  constructor(partitions: readonly PartitionPlacement[]) {
    for (const { replicas } of partitions) {
      for (const [replicaIndex, id] of replicas.entries()) this.#count(id, replicaIndex, 1);
    }
  }

  replicas(id: number): number {
    return this.#replicas.get(id) ?? 0;
  }

  preferredLeaderships(id: number): number {
    return this.#preferredLeaderCounts.get(id) ?? 0;
  }

  /**
   * Compares two brokers by load, least loaded first. Load is the replica count. When choosing a preferred leader
   * (`replicaIndex` is 0), the number of preferred leaderships takes precedence.
   */
  compare(a: number, b: number, replicaIndex: number): number {
    const preferredLeaderships = replicaIndex === 0 ? this.preferredLeaderships(a) - this.preferredLeaderships(b) : 0;
    return preferredLeaderships || this.replicas(a) - this.replicas(b) || a - b;
  }

  add(id: number, replicaIndex: number): void {
    this.#count(id, replicaIndex, 1);
  }

  move(from: number, to: number, replicaIndex: number): void {
    this.#count(from, replicaIndex, -1);
    this.#count(to, replicaIndex, 1);
  }

  movePreferredLeadership(from: number, to: number): void {
    this.#preferredLeaderCounts.set(from, this.preferredLeaderships(from) - 1);
    this.#preferredLeaderCounts.set(to, this.preferredLeaderships(to) + 1);
  }

  #count(id: number, replicaIndex: number, change: number): void {
    this.#replicas.set(id, this.replicas(id) + change);
    if (replicaIndex === 0) this.#preferredLeaderCounts.set(id, this.preferredLeaderships(id) + change);
  }
}

/**
 * Moves every replica off a broker. Each replica goes to a broker that does not host its partition yet, preferably in a
 * rack that the partition does not use. `stuck` lists the partitions for which no target broker exists.
 */
export function planBrokerRemoval(
  partitions: readonly PartitionPlacement[],
  leaving: number,
  others: readonly BrokerWithRack[],
): { readonly moves: readonly PartitionPlacement[]; readonly stuck: readonly PartitionPlacement[] } {
  const loads = new BrokerReplicaCounts(partitions);
  const moves: PartitionPlacement[] = [];
  const stuck: PartitionPlacement[] = [];
  for (const partition of partitions) {
    const replicaIndex = partition.replicas.indexOf(leaving);
    if (replicaIndex < 0) continue;
    const remainingReplicas = partition.replicas.filter((id) => id !== leaving);
    const best = chooseBrokerForReplica(remainingReplicas, replicaIndex, others, loads);
    if (best === undefined) {
      stuck.push(partition);
      continue;
    }
    loads.move(leaving, best.id, replicaIndex);
    moves.push({
      ...partition,
      replicas: swapPreferredLeaderForBalance(partition.replicas.with(replicaIndex, best.id), replicaIndex, loads),
    });
  }
  return { moves, stuck };
}

/**
 * Reorders `replicas` to make another broker the preferred leader, if that evens out the brokers' leader counts, and
 * updates `loads`. Does nothing unless `replicaIndex` is 0: replacing a follower does not change the leader counts.
 */
export function swapPreferredLeaderForBalance(
  replicas: readonly number[],
  replicaIndex: number,
  loads: BrokerReplicaCounts,
): readonly number[] {
  const [first, ...others] = replicas;
  if (replicaIndex > 0 || first === undefined) return replicas;
  const [leastLoaded = first] = others.toSorted(
    (a, b) => loads.preferredLeaderships(a) - loads.preferredLeaderships(b),
  );
  if (loads.preferredLeaderships(leastLoaded) + 1 >= loads.preferredLeaderships(first)) return replicas;
  loads.movePreferredLeadership(first, leastLoaded);
  return [leastLoaded, ...others.map((id) => (id === leastLoaded ? first : id))];
}

/**
 * Plans the moves that give a new broker an average share of replicas and preferred leaderships, taken proportionally
 * from each topic.
 */
export function planBrokerAddition(
  partitions: readonly PartitionPlacement[],
  joining: BrokerWithRack,
  others: readonly BrokerWithRack[],
): readonly PartitionPlacement[] {
  const loads = new BrokerReplicaCounts(partitions);
  const brokers = [...others, joining];
  const moves: PartitionPlacement[] = [];
  // Accumulate these counts across topics. If the new broker's share were computed per topic, it would round down to
  // zero for small topics.
  const total = { replicas: 0, preferredLeaderships: 0 };
  const given = { replicas: 0, preferredLeaderships: 0 };
  for (const ofTopic of Map.groupBy(partitions, ({ topic }) => topic).values()) {
    total.preferredLeaderships += ofTopic.length;
    total.replicas += ofTopic.reduce((sum, { replicas }) => sum + replicas.length, 0);
    for (const { replicas } of ofTopic) if (replicas.includes(joining.id)) given.replicas++;
    for (const { replicas } of ofTopic) if (replicas[0] === joining.id) given.preferredLeaderships++;
    const free = ofTopic.filter(({ replicas }) => !replicas.includes(joining.id));
    while (given.replicas < Math.floor(total.replicas / brokers.length)) {
      const isFirst = given.preferredLeaderships < Math.floor(total.preferredLeaderships / brokers.length);
      const choice = chooseDonor(free, joining, brokers, loads, isFirst);
      if (choice === null) break;
      const { index, replicaIndex } = choice;
      const [partition] = free.splice(index, 1);
      const donor = partition?.replicas[replicaIndex];
      if (partition === undefined || donor === undefined) break;
      loads.move(donor, joining.id, replicaIndex);
      given.replicas++;
      if (replicaIndex === 0) given.preferredLeaderships++;
      moves.push({ ...partition, replicas: partition.replicas.with(replicaIndex, joining.id) });
    }
  }
  return moves;
}

/** Adds replicas to the partitions that have fewer than `factor`. The existing replicas and leaders stay. */
export function planAddedReplicas(
  partitions: readonly PartitionPlacement[],
  factor: number,
  brokers: readonly BrokerWithRack[],
): readonly PartitionPlacement[] {
  const loads = new BrokerReplicaCounts(partitions);
  const short = partitions.filter(({ replicas }) => replicas.length < factor);
  return short.map((partition) => {
    const replicas = [...partition.replicas];
    while (replicas.length < factor) {
      const broker = chooseBrokerForReplica(replicas, replicas.length, brokers, loads);
      if (broker === undefined) break;
      loads.add(broker.id, replicas.length);
      replicas.push(broker.id);
    }
    return { ...partition, replicas };
  });
}

/**
 * Picks a replica to move to the new broker, taking it from the most loaded broker. The replica is a preferred leader
 * if `isFirst` is true, and a follower otherwise.
 */
function chooseDonor(
  partitions: readonly PartitionPlacement[],
  joining: BrokerWithRack,
  brokers: readonly BrokerWithRack[],
  loads: BrokerReplicaCounts,
  isFirst: boolean,
): { readonly index: number; readonly replicaIndex: number } | null {
  let best: { readonly index: number; readonly replicaIndex: number; readonly donor: number } | null = null;
  for (const [index, { replicas }] of partitions.entries()) {
    for (const [replicaIndex, donor] of replicas.entries()) {
      if ((replicaIndex === 0) !== isFirst) continue;
      if (!canMoveReplica(replicas, brokerOf(brokers, donor), joining, brokers)) continue;
      if (best === null || loads.compare(donor, best.donor, replicaIndex) > 0) best = { index, replicaIndex, donor };
    }
  }
  return best;
}

/**
 * Whether a replica can move from one broker to another. The target must not host the partition yet, and the move must
 * not reduce the number of racks that the partition spans.
 */
export function canMoveReplica(
  replicas: readonly number[],
  from: BrokerWithRack,
  to: BrokerWithRack,
  brokers: readonly BrokerWithRack[],
): boolean {
  if (!replicas.includes(from.id) || replicas.includes(to.id)) return false;
  const remainingReplicas = replicas.filter((id) => id !== from.id);
  return (
    isRackUnusedByReplicas(to, remainingReplicas, brokers) || !isRackUnusedByReplicas(from, remainingReplicas, brokers)
  );
}

/**
 * Chooses the broker for a new replica from those that are not among `replicas`. An unused rack takes precedence over a
 * low load.
 */
export function chooseBrokerForReplica(
  replicas: readonly number[],
  replicaIndex: number,
  brokers: readonly BrokerWithRack[],
  loads: BrokerReplicaCounts,
): BrokerWithRack | undefined {
  const free = brokers.filter(({ id, isDown }) => !isDown && !replicas.includes(id));
  const elsewhere = free.filter((broker) => isRackUnusedByReplicas(broker, replicas, brokers));
  return (elsewhere.length > 0 ? elsewhere : free).toSorted((a, b) => loads.compare(a.id, b.id, replicaIndex))[0];
}

export function brokerOf(brokers: readonly BrokerWithRack[], id: number): BrokerWithRack {
  return brokers.find((each) => each.id === id) ?? { id, rack: null };
}

/** Whether the broker's rack holds none of the given replicas. Returns false for a broker without a rack. */
export function isRackUnusedByReplicas(
  { rack }: BrokerWithRack,
  replicas: readonly number[],
  brokers: readonly BrokerWithRack[],
): boolean {
  return rack !== null && replicas.every((id) => brokerOf(brokers, id).rack !== rack);
}
