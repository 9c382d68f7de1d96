// Measures the stalls of consumer groups from the Fetch responses that the brokers report. No clock is read.
//
// A group is stalled on a partition from the first sample that shows work for it until it next receives records. If the
// work disappears first, the group may or may not be able to read again, so the stall is only a lower bound. A
// group without members is not trying to read, so it has no work.

import type { Period } from '../../contract/episode-views.ts';
import type { GroupView, PartitionView, ProducerView } from '../../contract/views.ts';
import type { Delivery, LatestDeliveries } from '../../core/deliveries.ts';
import { partitionName } from '../../core/ids.ts';
import { stallDurationMs, stallMsMin, type GroupStall } from '../../core/pauses.ts';
import { isDemoMember, isExperimentGroup, type Ownership } from '../../contract/ownership.ts';
import { subtractPeriods } from './periods.ts';

type ReadingSample = {
  readonly nowMs: number;
  readonly groups: Iterable<GroupView>;
  readonly ownership: Ownership;
  readonly isDemoRunning: boolean;
  readonly partitions: ReadonlyMap<string, PartitionView>;
  readonly producers: readonly ProducerView[];
  /** The names of the partitions that are offline. */
  readonly offline: ReadonlySet<string>;
};

/** `workMs` is the latest time at which there was work. */
type Wait = { readonly fromMs: number; workMs: number };
/** A failure can remove members from a group, so client ids and partitions stay until the measurement ends. */
type Reader = { readonly clientIds: Set<string>; readonly waits: Map<string, Wait | null>; hasMembers: boolean };

const stallsMax = 2000;

export class GroupStalls {
  readonly #deliveries: LatestDeliveries;
  readonly #readers = new Map<string, Reader>();
  #stalls: GroupStall[] = [];

  constructor(deliveries: LatestDeliveries) {
    this.#deliveries = deliveries;
  }

  observe({ nowMs, groups, ownership, isDemoRunning, partitions, producers, offline }: ReadingSample): void {
    for (const group of groups) {
      if (isExperimentGroup(ownership, group.groupId)) continue;
      // A demo that is stopped while its coordinator is down remains a member until its session expires.
      const members = group.members.filter(
        ({ clientId }) => isDemoRunning || !isDemoMember(ownership, group.groupId, clientId),
      );
      this.#addGroup({ ...group, members });
    }
    // Records that a producer cannot write, or that a former leader acknowledges, are held back from the group too.
    // A block that is only assumed does not show that the producer has anything to write.
    const heldBack = new Set(
      producers.flatMap(({ topic, blockedMs, isBlockAssumed, partitions: written, staleLeaders = [] }) =>
        (blockedMs > 0 && !isBlockAssumed ? written : staleLeaders.map((each) => each.partition)).map((id) =>
          partitionName(topic, id),
        ),
      ),
    );
    for (const [groupId, reader] of this.#readers) {
      for (const [name, wait] of reader.waits) {
        const latest = this.#findLatest(reader, name);
        if (latest === undefined) continue;
        const hasRecords =
          offline.has(name) || heldBack.has(name) || (partitions.get(name)?.logEndOffset ?? 0) > latest.highWatermark;
        const hasWork = reader.hasMembers && hasRecords;
        if (wait === null) {
          if (hasWork) reader.waits.set(name, { fromMs: nowMs, workMs: nowMs });
          continue;
        }
        if (hasWork) wait.workMs = nowMs;
        const hasRead = latest.atMs > wait.fromMs;
        if (!hasRead && nowMs - wait.workMs <= stallMsMin) continue;
        reader.waits.set(name, hasWork ? { fromMs: nowMs, workMs: nowMs } : null);
        // A report can arrive late and cover many responses, of which the first one ended the stall.
        const toMs = hasRead ? (latest.sinceMs ?? latest.atMs) : wait.workMs;
        if (toMs - wait.fromMs < stallMsMin) continue;
        const stall = { groupId, fromMs: wait.fromMs, untilMs: toMs, hasResumed: hasRead };
        this.#stalls = [...this.#stalls, stall].slice(-stallsMax);
      }
    }
  }

  /** Returns each group's longest stall among those that overlap a period. */
  findLongest(fromMs: number, toMs: number, unmeasured: readonly Period[]): ReadonlyMap<string, GroupStall> {
    const open = [...this.#readers].flatMap(([groupId, { waits }]) =>
      [...waits.values()].flatMap((wait) =>
        wait === null ? [] : { groupId, fromMs: wait.fromMs, untilMs: wait.workMs, hasResumed: false },
      ),
    );
    const stalls = [...this.#stalls, ...open]
      .flatMap((stall) =>
        subtractPeriods({ fromMs: stall.fromMs, toMs: stall.untilMs }, unmeasured).map((part) => ({
          ...stall,
          fromMs: part.fromMs,
          untilMs: part.toMs,
        })),
      )
      .filter((stall) => stall.untilMs > fromMs && stall.fromMs <= toMs && stallDurationMs(stall) >= stallMsMin)
      .sort((one, other) => stallDurationMs(one) - stallDurationMs(other));
    return new Map(stalls.map((stall) => [stall.groupId, stall]));
  }

  /** Drops the stalls that ended before a time. Infinity ends the measurement. */
  startAt(fromMs: number): void {
    this.#stalls = this.#stalls.filter(({ untilMs }) => untilMs >= fromMs);
    if (fromMs === Infinity) this.#readers.clear();
  }

  #addGroup({ groupId, members, partitions }: GroupView): void {
    const known = this.#readers.get(groupId);
    if (known !== undefined) known.hasMembers = members.length > 0;
    if (members.length === 0) return;
    const reader: Reader = known ?? { clientIds: new Set(), waits: new Map(), hasMembers: true };
    this.#readers.set(groupId, reader);
    for (const { clientId } of members) reader.clientIds.add(clientId);
    for (const { topic, partition, memberId } of partitions) {
      const name = partitionName(topic, partition);
      if (memberId !== null && !reader.waits.has(name)) reader.waits.set(name, null);
    }
  }

  #findLatest({ clientIds }: Reader, partition: string): Delivery | undefined {
    const deliveries = [...clientIds].flatMap((clientId) => this.#deliveries.find(clientId, partition) ?? []);
    return deliveries.sort((one, other) => other.atMs - one.atMs)[0];
  }
}
