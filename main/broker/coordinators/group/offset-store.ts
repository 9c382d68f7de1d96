// The consumer offsets of all groups in one `__consumer_offsets` partition, kept in two layers:
// - `newest` includes records that are not replicated yet. Write operations use it.
// - `committed` has the records that were loaded from the log, and later ones once they are replicated. An
// OffsetFetch without `requireStable` normally uses it.

import { assert } from '../../../core/assert.ts';
import { zeroUuid } from '../../../wire/protocol/uuid.ts';
import type { OffsetAndMetadata } from './group-records.ts';

type Entry = {
  newest: OffsetAndMetadata | null;
  /** The log offset in `__consumer_offsets` of the last record that set `newest`. */
  newestOffset: number;
  committed: OffsetAndMetadata | null;
  /** The number of unreplicated changes that refer to this entry. The entry must be kept until there are none. */
  changeCount: number;
};

type Change = {
  readonly offset: number;
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  readonly entry: Entry;
  readonly value: OffsetAndMetadata | null;
  readonly before: OffsetAndMetadata | null;
  readonly beforeOffset: number;
  /**
   * The pending transactional offsets that this change discarded, by producer id. They are saved so that the change can
   * be undone. Deleting an offset discards the pending offsets of the same group and partition. Null for other kinds of
   * change.
   */
  readonly removedPending: ReadonlyMap<number, PendingOffset> | null;
};

type Topics = Map<string, Map<number, Entry>>;
type PendingOffset = { readonly value: OffsetAndMetadata; readonly offset: number };
type PendingTopics = Map<string, Map<number, PendingOffset>>;

export type OffsetStoreLayer = 'newest' | 'committed';

export class OffsetStore {
  readonly #groups = new Map<string, Topics>();
  /** The changes that the high watermark has not passed yet, in log order. */
  #changes: Change[] = [];
  /** Offsets in open transactions, by producer id and group. */
  readonly #pending = new Map<number, Map<string, PendingTopics>>();
  /**
   * Enables rollback. When true, each change is kept in `#changes` until its record is replicated. False while the log
   * is loading, when changes are final immediately.
   */
  isTracking = false;

  get(groupId: string, topic: string, partition: number, layer: OffsetStoreLayer): OffsetAndMetadata | null {
    return this.#groups.get(groupId)?.get(topic)?.get(partition)?.[layer] ?? null;
  }

  *all(
    groupId: string,
    layer: OffsetStoreLayer,
  ): Generator<readonly [topic: string, partition: number, OffsetAndMetadata]> {
    for (const [topic, partitions] of this.#groups.get(groupId) ?? []) {
      for (const [partition, entry] of partitions) {
        const value = entry[layer];
        if (value !== null) yield [topic, partition, value];
      }
    }
  }

  /** Whether the group has an offset for the topic in either layer, or an unreplicated change to such an offset. */
  hasTopic(groupId: string, topic: string): boolean {
    return this.#groups.get(groupId)?.has(topic) ?? false;
  }

  count(): number {
    let count = 0;
    for (const topics of this.#groups.values()) {
      for (const partitions of topics.values()) {
        for (const { committed } of partitions.values()) if (committed !== null) count++;
      }
    }
    return count;
  }

  /**
   * Sets a group's committed offset for a partition, or removes it if `value` is null.
   *
   * The last two parameters are positions in the `__consumer_offsets` log:
   * - `recordOffset`: the record that holds `value`.
   * - `offset`: the record that must be replicated before the change is final. In a transaction, this is the COMMIT
   *   marker.
   */
  set(
    groupId: string,
    topic: string,
    partition: number,
    value: OffsetAndMetadata | null,
    recordOffset: number,
    offset = recordOffset,
  ): void {
    const entry = this.#entry(groupId, topic, partition);
    const removedPending = value === null ? this.#removePending(groupId, topic, partition) : null;
    if (this.isTracking) {
      const before = { before: entry.newest, beforeOffset: entry.newestOffset, removedPending };
      assert(offset >= (this.#changes.at(-1)?.offset ?? 0), `offsets of ${groupId} change out of order at ${offset}`);
      this.#changes.push({ offset, groupId, topic, partition, entry, value, ...before });
      entry.changeCount++;
    }
    entry.newest = value;
    entry.newestOffset = recordOffset;
    if (!this.isTracking) {
      entry.committed = value;
      this.#dropIfEmpty(groupId, topic, partition, entry);
    }
  }

  /**
   * Marks the changes before log position `offset` as replicated, which makes them visible to OffsetFetch. Returns the
   * ids of the affected groups.
   */
  commitUpTo(offset: number): ReadonlySet<string> {
    const groups = new Set<string>();
    let count = 0;
    for (const change of this.#changes) {
      if (change.offset >= offset) break;
      count++;
      change.entry.committed = change.value;
      change.entry.changeCount--;
      groups.add(change.groupId);
      this.#dropIfEmpty(change.groupId, change.topic, change.partition, change.entry);
    }
    if (count > 0) this.#changes = this.#changes.slice(count);
    return groups;
  }

  revertFrom(offset: number): void {
    for (let change = this.#changes.at(-1); change !== undefined && change.offset >= offset;) {
      this.#changes.pop();
      change.entry.newest = change.before;
      change.entry.newestOffset = change.beforeOffset;
      const { groupId, topic, partition, entry } = change;
      for (const [producerId, pending] of change.removedPending ?? []) {
        this.setPending(producerId, groupId, topic, partition, pending);
      }
      entry.changeCount--;
      this.#dropIfEmpty(groupId, topic, partition, entry);
      change = this.#changes.at(-1);
    }
  }

  // ── transactions ──

  setPending(producerId: number, groupId: string, topic: string, partition: number, pending: PendingOffset): void {
    const groups = getOrCreateMap(this.#pending, producerId);
    const topics = getOrCreateMap(groups, groupId);
    getOrCreateMap(topics, topic).set(partition, pending);
  }

  hasPending(groupId: string, topic: string, partition: number): boolean {
    for (const groups of this.#pending.values()) {
      if (groups.get(groupId)?.get(topic)?.has(partition) === true) return true;
    }
    return false;
  }

  hasOpenTransaction(groupId: string): boolean {
    for (const groups of this.#pending.values()) if (groups.has(groupId)) return true;
    return false;
  }

  /**
   * Iterates over the group's offsets in open transactions. A partition appears once for each transaction that has an
   * offset for it.
   */
  *allPending(groupId: string): Generator<readonly [topic: string, partition: number, OffsetAndMetadata]> {
    for (const groups of this.#pending.values()) {
      for (const [topic, partitions] of groups.get(groupId) ?? []) {
        for (const [partition, { value }] of partitions) yield [topic, partition, value];
      }
    }
  }

  /**
   * Applies a transaction's pending offsets on COMMIT, or discards them on ABORT. A pending offset is skipped if a
   * later record in the log has already set that partition's offset. `markerOffset` is the log offset of the
   * transaction marker.
   */
  endTransaction(producerId: number, type: 'COMMIT' | 'ABORT', markerOffset: number): void {
    const groups = this.#pending.get(producerId);
    this.#pending.delete(producerId);
    if (groups === undefined || type === 'ABORT') return;
    for (const [groupId, topics] of groups) {
      for (const [topic, partitions] of topics) {
        for (const [partition, { value, offset }] of partitions) {
          const entry = this.#groups.get(groupId)?.get(topic)?.get(partition);
          if (entry !== undefined && entry.newest !== null && entry.newestOffset > offset) continue;
          this.set(groupId, topic, partition, value, offset, markerOffset);
        }
      }
    }
  }

  /** Removes a partition's offsets from all open transactions, and returns them by producer id. */
  #removePending(groupId: string, topic: string, partition: number): ReadonlyMap<number, PendingOffset> {
    const removed = new Map<number, PendingOffset>();
    for (const [producerId, groups] of this.#pending) {
      const partitions = groups.get(groupId)?.get(topic);
      const pending = partitions?.get(partition);
      if (pending !== undefined) removed.set(producerId, pending);
      partitions?.delete(partition);
    }
    return removed;
  }

  #entry(groupId: string, topic: string, partition: number): Entry {
    const partitions = getOrCreateMap(getOrCreateMap(this.#groups, groupId), topic);
    let entry = partitions.get(partition);
    if (entry === undefined) {
      entry = { newest: null, newestOffset: -1, committed: null, changeCount: 0 };
      partitions.set(partition, entry);
    }
    return entry;
  }

  #dropIfEmpty(groupId: string, topic: string, partition: number, entry: Entry): void {
    if (entry.newest !== null || entry.committed !== null || entry.changeCount > 0) return;
    const topics = this.#groups.get(groupId);
    const partitions = topics?.get(topic);
    if (partitions?.get(partition) !== entry) return;
    partitions.delete(partition);
    if (partitions.size > 0) return;
    topics?.delete(topic);
    if (topics?.size === 0) this.#groups.delete(groupId);
  }
}

/** Returns the nested map under `key`, creating it if necessary. */
function getOrCreateMap<K, V extends Map<unknown, unknown>>(map: Map<K, V>, key: K): V {
  let value = map.get(key);
  if (value === undefined) {
    value = new Map() as V;
    map.set(key, value);
  }
  return value;
}

/** Whether two topic ids belong to different topics. The zero UUID means "unknown" and matches any id. */
export function areDifferentTopicIds(a: string, b: string): boolean {
  return a !== zeroUuid && b !== zeroUuid && a !== b;
}
