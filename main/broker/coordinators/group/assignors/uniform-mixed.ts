// The uniform assignor for members with different subscriptions. It keeps existing assignments, and gives each topic's
// unassigned partitions to its least loaded subscribers. It then moves partitions from the most to the least loaded
// subscribers, until no move improves the balance or the round limit is reached.

import type { PartitionsByTopicId } from '../consumer-group-member.ts';
import { addPartition, type AssignmentSpec, type MutableTopicPartitions } from './assignor.ts';

/** The maximum number of balancing passes over all topics, as in Kafka. */
const balanceRoundsMax = 16;
const noOwner = -1;

type Topic = {
  readonly topicId: string;
  /** The indexes of the members that subscribe to this topic. */
  readonly subscribers: readonly number[];
  /** The owning member's index for each partition, or `noOwner`. */
  readonly owners: Int32Array;
};

export function assignUniformHeterogeneous({
  members,
  partitionCount,
}: AssignmentSpec): Map<string, PartitionsByTopicId> {
  const subscribers = new Map<string, number[]>();
  for (const [index, { subscribedTopicIds }] of members.entries()) {
    for (const topicId of subscribedTopicIds) {
      const known = subscribers.get(topicId);
      if (known === undefined) subscribers.set(topicId, [index]);
      else known.push(index);
    }
  }
  const topics: Topic[] = [...subscribers].map(([topicId, indexes]) => ({
    topicId,
    subscribers: indexes,
    owners: new Int32Array(partitionCount(topicId)).fill(noOwner),
  }));
  topics.sort(byPartitionsPerSubscriber);
  const byId = new Map(topics.map((topic) => [topic.topicId, topic]));
  const loads = new Int32Array(members.length);
  for (const [index, { subscribedTopicIds, target }] of members.entries()) {
    for (const [topicId, partitions] of target) {
      const owners = subscribedTopicIds.has(topicId) ? byId.get(topicId)?.owners : undefined;
      for (const partition of owners === undefined ? [] : partitions) {
        if (owners?.[partition] !== noOwner) continue;
        owners[partition] = index;
        increase(loads, index, 1);
      }
    }
  }
  for (const topic of topics) assignUnownedPartitions(topic, loads);
  balance(topics, loads);

  const targets = members.map((): MutableTopicPartitions => new Map());
  for (const { topicId, owners } of topics) {
    for (const [partition, owner] of owners.entries()) {
      const target = targets[owner];
      if (target !== undefined) addPartition(target, topicId, partition);
    }
  }
  return new Map(members.map(({ memberId }, index) => [memberId, targets[index] ?? new Map<string, Set<number>>()]));
}

function increase(loads: Int32Array, index: number, delta: number): void {
  loads[index] = (loads[index] ?? 0) + delta;
}

/**
 * Puts the topics with the most partitions per subscriber first. On a tie, the topic with fewer subscribers comes
 * first.
 */
function byPartitionsPerSubscriber(a: Topic, b: Topic): number {
  const pressure = b.owners.length / b.subscribers.length - a.owners.length / a.subscribers.length;
  if (pressure !== 0) return pressure;
  return a.subscribers.length - b.subscribers.length || (a.topicId < b.topicId ? -1 : 1);
}

function assignUnownedPartitions({ subscribers, owners }: Topic, loads: Int32Array): void {
  const queue = new LoadQueue(subscribers, loads);
  for (const [partition, owner] of owners.entries()) {
    if (owner !== noOwner) continue;
    const leastLoaded = queue.takeLeast();
    owners[partition] = leastLoaded;
    increase(loads, leastLoaded, 1);
  }
}

function balance(topics: readonly Topic[], loads: Int32Array): void {
  const shared = topics.filter(({ subscribers }) => subscribers.length >= 2);
  for (let round = 0; round < balanceRoundsMax; round++) {
    let moved = 0;
    for (const topic of shared) moved += balanceTopic(topic, loads);
    if (moved === 0) return;
  }
}

/** Moves partitions of one topic from its most loaded to its least loaded subscribers. Returns the number moved. */
function balanceTopic({ subscribers, owners }: Topic, loads: Int32Array): number {
  const partitionsByOwner = new Map<number, number[]>(subscribers.map((index) => [index, []]));
  for (const [partition, owner] of owners.entries()) partitionsByOwner.get(owner)?.push(partition);
  const queue = new LoadQueue(subscribers, loads);
  let moved = 0;
  for (;;) {
    const giver = mostLoaded(subscribers, partitionsByOwner, loads);
    const receiver = queue.peekLeast();
    if (giver === noOwner || (loads[giver] ?? 0) - (loads[receiver] ?? 0) <= 1) return moved;
    const partition = partitionsByOwner.get(giver)?.pop() ?? 0;
    queue.takeLeast();
    partitionsByOwner.get(receiver)?.push(partition);
    owners[partition] = receiver;
    increase(loads, giver, -1);
    increase(loads, receiver, 1);
    moved++;
  }
}

function mostLoaded(
  subscribers: readonly number[],
  partitionsByOwner: ReadonlyMap<number, readonly number[]>,
  loads: Int32Array,
): number {
  let mostLoadedIndex = noOwner;
  for (const index of subscribers) {
    if ((partitionsByOwner.get(index)?.length ?? 0) === 0) continue;
    if (mostLoadedIndex === noOwner || (loads[index] ?? 0) >= (loads[mostLoadedIndex] ?? 0)) mostLoadedIndex = index;
  }
  return mostLoadedIndex;
}

/**
 * A queue that returns the least loaded member first. The queue assumes that each member taken from it receives one
 * more partition.
 */
class LoadQueue {
  readonly #order: number[];
  readonly #loads: Map<number, number>;
  #next = 0;
  #end = 0;
  #level: number;

  constructor(members: readonly number[], loads: Int32Array) {
    this.#loads = new Map(members.map((index) => [index, loads[index] ?? 0]));
    this.#order = [...members].sort((a, b) => this.#load(a) - this.#load(b) || a - b);
    this.#level = this.#load(this.#order[0] ?? 0);
    this.#widen();
  }

  #load(index: number): number {
    return this.#loads.get(index) ?? 0;
  }

  #widen(): void {
    while (this.#end < this.#order.length && this.#load(this.#order[this.#end] ?? 0) <= this.#level) this.#end++;
  }

  peekLeast(): number {
    return this.#order[this.#next] ?? 0;
  }

  takeLeast(): number {
    const memberIndex = this.peekLeast();
    this.#next++;
    if (this.#next >= this.#end) {
      this.#level++;
      this.#next = 0;
      this.#widen();
    }
    return memberIndex;
  }
}
