// Applies the lists of a delta to a copy of the cluster's state. Each function returns a new value that reuses the
// unchanged objects, so an older copy stays valid.

import { applyPartitionMetrics } from './partition-metrics.ts';
import type { ClusterDelta, PartitionView } from './views.ts';

/** Each topic's partitions, sorted by partition number. */
export type PartitionsByTopic = ReadonlyMap<string, readonly PartitionView[]>;

/** The position of each key in a list. Lists that have the same keys share one index. */
const positionsByList = new WeakMap<readonly unknown[], ReadonlyMap<unknown, number>>();

/** `items` must be sorted by `order`, and an item's place in that order must depend only on its key. */
export function merge<Item, Key>(
  items: readonly Item[],
  changed: readonly Item[] | undefined,
  removed: readonly Key[] | undefined,
  keyOf: (item: Item) => Key,
  order: (a: Item, b: Item) => number = () => 0,
): readonly Item[] {
  if (!changed?.length && !removed?.length) return items;
  const replaced = removed?.length ? null : replaceKnown(items, changed ?? [], keyOf);
  if (replaced !== null) return replaced;
  const byKey = new Map(items.map((item) => [keyOf(item), item]));
  for (const key of removed ?? []) byKey.delete(key);
  for (const item of changed ?? []) byKey.set(keyOf(item), item);
  return [...byKey.values()].sort(order);
}

/** Replaces items without reading the unchanged ones. Returns null if one of `changed` is new. */
function replaceKnown<Item>(
  items: readonly Item[],
  changed: readonly Item[],
  keyOf: (item: Item) => unknown,
): readonly Item[] | null {
  const positions = positionsByList.get(items) ?? new Map(items.map((item, index) => [keyOf(item), index]));
  const replaced = items.slice();
  for (const item of changed) {
    const position = positions.get(keyOf(item));
    if (position === undefined) return null;
    replaced[position] = item;
  }
  positionsByList.set(replaced, positions);
  return replaced;
}

export function reducePartitions(partitions: PartitionsByTopic, delta: ClusterDelta): PartitionsByTopic {
  if (
    !delta.partitions?.length &&
    !delta.figures?.length &&
    !delta.removedPartitions?.length &&
    !delta.removedTopics?.length
  ) {
    return partitions;
  }
  const remaining = new Map(partitions);
  for (const topic of delta.removedTopics ?? []) remaining.delete(topic);
  for (const { topic, partitions: moved } of delta.figures ?? []) {
    const known = remaining.get(topic);
    if (known === undefined) continue;
    const list = [...known];
    for (const [number, figures] of moved) {
      const index = indexOf(list, number);
      const view = list[index];
      if (view !== undefined) list[index] = applyPartitionMetrics(view, figures);
    }
    remaining.set(topic, list);
  }
  return replacePartitions(remaining, delta.partitions ?? [], delta.removedPartitions ?? []);
}

/**
 * Returns the partition's index in `list`, or −1. Partition numbers are contiguous, so this is almost always `number`.
 */
function indexOf(list: readonly PartitionView[], number: number): number {
  return list[number]?.partition === number ? number : list.findIndex((other) => other.partition === number);
}

export function replacePartitions(
  partitions: Map<string, readonly PartitionView[]>,
  changed: readonly PartitionView[],
  removedKeys: readonly string[],
): ReadonlyMap<string, readonly PartitionView[]> {
  const copies = new Map<string, PartitionView[]>();
  const copyOf = (topic: string): PartitionView[] => {
    const known = copies.get(topic);
    if (known) return known;
    const copy = [...(partitions.get(topic) ?? [])];
    copies.set(topic, copy);
    return copy;
  };
  for (const key of removedKeys) {
    // A topic name may contain dashes, so split at the last one.
    const dash = key.lastIndexOf('-');
    const number = Number(key.slice(dash + 1));
    const list = copyOf(key.slice(0, dash));
    const index = indexOf(list, number);
    if (index >= 0) list.splice(index, 1);
  }
  for (const partition of changed) {
    const list = copyOf(partition.topic);
    const index = indexOf(list, partition.partition);
    if (index >= 0) list[index] = partition;
    else list.push(partition);
  }
  for (const [topic, list] of copies) {
    if (list.length === 0) partitions.delete(topic);
    else partitions.set(topic, isSorted(list) ? list : list.sort((a, b) => a.partition - b.partition));
  }
  return partitions;
}

function isSorted(list: readonly PartitionView[]): boolean {
  return list.every((partition, index) => index === 0 || (list[index - 1]?.partition ?? -1) < partition.partition);
}
