// Attributes the brokers' responses to groups during a failure, and gathers how long readable records waited for each
// group and which it was sent again. `partition-reads.ts` measures one partition. No clock is read.

import type { PartitionOutage, Period } from '../../contract/episode-views.ts';
import { isRebalancing } from '../../contract/group-status.ts';
import { isDemoMember, isExperimentGroup, type Ownership } from '../../contract/ownership.ts';
import type { ServiceView } from '../../contract/service-views.ts';
import type { GroupView, PartitionView } from '../../contract/views.ts';
import type { GroupFetchSource } from '../../core/clients/deliveries.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';
import type { LatestRead, Read } from '../../core/clients/reads.ts';
import { partitionName } from '../../core/ids.ts';
import { PartitionReads, type ReadWait, type ReceivedOffset, type Repeat } from './partition-reads.ts';
import { clipPeriods, durationOf, subtractPeriods } from './periods.ts';

export type ReadEvidence = {
  /** The waits that are longer than the group's usual ones. */
  readonly waits: readonly ReadWait[];
  /** The longest time for which readable records waited for the group shortly before the failure. */
  readonly usualWaitMs: number;
  /** Whether it had left records unread before the failure for longer than it usually does. */
  readonly wasStalled: boolean;
  /** Whether some responses may have gone to it or to another reader, so that its figures are only lower bounds. */
  readonly isIncomplete: boolean;
  readonly repeats: readonly Repeat[];
  /** How far it had received each partition, under each of its leaders. */
  readonly received: readonly ReceivedOffset[];
  readonly rebalances: readonly Period[];
};

type Sample = {
  readonly nowMs: number;
  readonly groups: Iterable<GroupView>;
  readonly services: readonly ServiceView[];
  readonly ownership: Ownership;
  readonly isDemoRunning: boolean;
  readonly partitions: ReadonlyMap<string, PartitionView>;
  /** The names of the partitions that are offline. */
  readonly offline: ReadonlySet<string>;
  /** The brokers whose responses may not reach their clients. */
  readonly unreliableIds: readonly number[];
};

type Reader = {
  readonly groupId: string;
  /** A failure can remove members from a group, so client ids and partitions stay until the measurement ends. */
  readonly clientIds: Set<string>;
  readonly partitions: Map<string, PartitionReads | null>;
  /** The lengths of its waits before the measurement. */
  readonly earlierWaitsMs: number[][];
  /** For how long records had waited when the first failure began. */
  unreadForMs: number;
  /** The latest sample at which it had members, or a running process that may join again. */
  presentMs: number;
  hasRead: boolean;
  /** The latest time at which a response may have been its own, or Infinity if even its position is in doubt. */
  ambiguousMs: number;
  rebalancedMs: number;
  readonly rebalances: { readonly fromMs: number; toMs: number | null }[];
};

/** A process's fetch can be reported before its coordinator reports that it has joined a group. */
const joinDelayMsMax = 1500;
/** A broker that was unreliable may still respond to requests that their clients have given up on. */
const unreliableForMs = 500;
/** A wait describes a group's habits for this long, and for three times its own length. */
const habitMs = 60_000;
/** A wait counts as usual up to this multiple of the longest earlier one. */
const usualFactor = 1.5;
/** Without a known process, a group that has lost its members is awaited for this long. KafkaJS restarts by itself. */
const restartMsMax = 10_000;
const measurementsKept = 20;
const rebalancesMax = 100;

export class GroupReads {
  readonly #fetches: GroupFetchSource;
  readonly #readers = new Map<string, Reader>();
  readonly #readersByPartition = new Map<string, Reader[]>();
  readonly #unreliableMs = new Map<number, number>();
  /** The periods of the earlier measurements, whose waits are no evidence of a group's habits. */
  #measured: { readonly fromMs: number; toMs: number }[] = [];
  #unmatched: readonly Read[] = [];
  #isMeasuring = false;
  #sampledMs = -Infinity;

  constructor(fetches: GroupFetchSource) {
    this.#fetches = fetches;
  }

  /** `failureMs` is the time of the first failure that is being measured. */
  observe(sample: Sample, failureMs: number): void {
    const { nowMs, partitions, offline } = sample;
    const source = this.#fetches.reads;
    if (!this.#isMeasuring) this.#measured = [...this.#measured, { fromMs: failureMs, toMs: nowMs }];
    this.#isMeasuring = true;
    this.#sampledMs = nowMs;
    for (const brokerId of sample.unreliableIds) this.#unreliableMs.set(brokerId, nowMs);
    const groups = [...sample.groups].filter((group) => this.#addGroup(group, sample));
    const reads = [...this.#unmatched, ...source.take()].sort((one, other) => one.firstMs - other.firstMs);
    this.#unmatched = reads.filter((read) => !this.#addRead(read, sample) && nowMs - read.lastMs < joinDelayMsMax);
    const committed = new Map<string, number | null>();
    for (const { groupId, partitions: own } of groups)
      for (const each of own)
        committed.set(`${partitionName(each.topic, each.partition)} ${groupId}`, each.committedOffset);
    for (const reader of this.#readers.values())
      for (const [name, known] of reader.partitions) {
        const reads = known ?? this.#startPartition(reader, name, sample, failureMs);
        reader.partitions.set(name, reads);
        reads?.observe(
          partitions.get(name),
          committed.get(`${name} ${reader.groupId}`) ?? null,
          offline.has(name),
          nowMs,
        );
      }
  }

  /** Returns whether the group is measured. */
  #addGroup({ groupId, members, partitions, state }: GroupView, sample: Sample): boolean {
    const { ownership, isDemoRunning, services, nowMs } = sample;
    // A demo that is stopped while its coordinator is down remains a member until its session expires.
    const active = members.filter(({ clientId }) => isDemoRunning || !isDemoMember(ownership, groupId, clientId));
    const known = this.#readers.get(groupId);
    if (known !== undefined) trackRebalances(known, state, nowMs);
    const isRunning = services.some(({ groupIds, exitedMs }) => exitedMs === null && groupIds.includes(groupId));
    if (known !== undefined && isRunning) known.presentMs = nowMs;
    if (active.length === 0 || isExperimentGroup(ownership, groupId)) return known !== undefined;
    const reader: Reader = known ?? {
      groupId,
      clientIds: new Set(),
      partitions: new Map(),
      earlierWaitsMs: [],
      unreadForMs: 0,
      presentMs: nowMs,
      hasRead: false,
      ambiguousMs: -Infinity,
      rebalancedMs: -Infinity,
      rebalances: [],
    };
    this.#readers.set(groupId, reader);
    reader.presentMs = nowMs;
    for (const { clientId } of active) reader.clientIds.add(clientId);
    for (const { topic, partition, memberId } of partitions) {
      const name = partitionName(topic, partition);
      if (memberId === null || reader.partitions.has(name)) continue;
      reader.partitions.set(name, null);
      this.#readersByPartition.set(name, [...(this.#readersByPartition.get(name) ?? []), reader]);
    }
    return true;
  }

  /** Returns the groups to which a read may belong. It certainly belongs to the only one if `isCertain` is set. */
  #findOwners({ partition, clientId, groupIds }: Read): { readonly owners: Reader[]; readonly isCertain: boolean } {
    const readers = this.#readersByPartition.get(partition) ?? [];
    if (typeof groupIds !== 'string' && groupIds.size > 0)
      return { owners: readers.filter(({ groupId }) => groupIds.has(groupId)), isCertain: true };
    const named = readers.filter(({ clientIds }) => clientIds.has(clientId));
    const lacksProcess = ({ groupId }: Reader): boolean => this.#fetches.lacksProcess(groupId, clientId);
    if (groupIds === 'unresolved') return { owners: named, isCertain: named.every(lacksProcess) };
    return { owners: named.filter(lacksProcess), isCertain: groupIds === 'hidden' };
  }

  /** Returns false if the read may still turn out to be that of a group. */
  #addRead(read: Read, { partitions, nowMs }: Sample): boolean {
    const { owners, isCertain } = this.#findOwners(read);
    const [owner] = owners;
    if (owner === undefined) return false;
    if (owners.length > 1 || !isCertain) {
      for (const each of owners) {
        each.ambiguousMs = Math.max(each.ambiguousMs, nowMs);
        each.partitions.get(read.partition)?.addPossible(read.firstMs);
      }
      return true;
    }
    const view = partitions.get(read.partition);
    const wasUnreliable = read.firstMs <= (this.#unreliableMs.get(read.brokerId) ?? -Infinity) + unreliableForMs;
    owner.hasRead = true;
    owner.partitions.get(read.partition)?.add(read, view?.leaderEpoch ?? -1, wasUnreliable);
    return true;
  }

  /** Returns null until the group's position is known. */
  #startPartition(
    reader: Reader,
    name: string,
    { partitions, nowMs }: Sample,
    failureMs: number,
  ): PartitionReads | null {
    const view = partitions.get(name);
    const possible = this.#fetches.reads
      .listLatest(name)
      .map((latest) => ({ latest, ...this.#findOwners(latest.read) }))
      .filter(({ owners }) => owners.includes(reader))
      .sort((one, other) => other.latest.read.lastMs - one.latest.read.lastMs);
    const [newest] = possible;
    if (newest === undefined) {
      // A group that has received nothing from a partition is not charged for the records that were there before.
      const toOffset = view?.highWatermark ?? null;
      if (toOffset === null) return null;
      const reads = new PartitionReads(name, { toOffset, lastMs: nowMs }, view?.leaderEpoch ?? -1);
      return Object.assign(reads, { unreadBelow: toOffset });
    }
    const { latest, owners, isCertain } = newest;
    if (owners.length > 1 || !isCertain) reader.ambiguousMs = Infinity;
    reader.hasRead = true;
    reader.earlierWaitsMs.push(this.#listHabitualWaitsMs(latest, nowMs));
    if (latest.unreadSinceMs !== null && !this.#wasMeasured(latest.unreadSinceMs, latest.unreadSinceMs))
      reader.unreadForMs = Math.max(reader.unreadForMs, failureMs - latest.unreadSinceMs);
    const isOfLeader = latest.read.brokerId === view?.leader;
    return new PartitionReads(name, latest.read, isOfLeader ? view.leaderEpoch : -1);
  }

  #listHabitualWaitsMs({ waits }: LatestRead, nowMs: number): number[] {
    return waits
      .filter(({ fromMs, toMs }) => nowMs - toMs < habitMs + 3 * (toMs - fromMs) && !this.#wasMeasured(fromMs, toMs))
      .map(({ fromMs, toMs }) => toMs - fromMs);
  }

  #wasMeasured(fromMs: number, toMs: number): boolean {
    const current = this.#measured.at(-1);
    return this.#measured.some((each) => each.fromMs <= toMs && (each === current || each.toMs >= fromMs));
  }

  /** Returns the waits of a group that are longer than its usual ones. A single earlier wait is no habit. */
  #listWaits(reader: Reader): Pick<ReadEvidence, 'waits' | 'usualWaitMs' | 'wasStalled'> {
    const usualWaitMs = Math.max(0, ...reader.earlierWaitsMs.flat());
    const habitualMs = usualFactor * Math.max(0, ...reader.earlierWaitsMs.filter(({ length }) => length > 1).flat());
    const end = reader.presentMs < this.#sampledMs ? 'deserted' : 'open';
    const waits = [...reader.partitions.values()]
      .flatMap((each) => (each === null ? [] : [...each.waits, each.findOpenWait(reader.presentMs, end) ?? []].flat()))
      .filter((each) => each.end === 'deserted' || each.toMs - each.fromMs > habitualMs);
    return { waits, usualWaitMs, wasStalled: reader.unreadForMs > Math.max(2 * stallMsMin, habitualMs) };
  }

  /** Whether a group that was reading before the failure has yet to receive records that were readable before a time. */
  isWaitingSince(groupId: string, atMs: number): boolean {
    const reader = this.#readers.get(groupId);
    if (reader === undefined || !isIdentified(reader)) return false;
    if (this.#sampledMs - reader.presentMs > restartMsMax) return false;
    const { waits, wasStalled } = this.#listWaits(reader);
    if (wasStalled) return false;
    if (waits.some(({ end, proven }) => end !== 'read' && proven !== null && proven.fromMs < atMs)) return true;
    return [...reader.partitions.values()].some((each) => each?.isRelapsing(atMs, this.#sampledMs));
  }

  /**
   * Returns the waits that began between `fromMs` and `untilMs`, or lasted into that period. Whatever follows `nextMs`
   * belongs to the next failure. Returns null if the group's fetches cannot be identified.
   */
  find(groupId: string, fromMs: number, untilMs: number, nextMs: number): ReadEvidence | null {
    const reader = this.#readers.get(groupId);
    if (reader === undefined || !isIdentified(reader)) return null;
    const partitions = [...reader.partitions.values()].filter((each) => each !== null);
    const clip = <Period extends { fromMs: number; toMs: number }>(period: Period): Period => ({
      ...period,
      fromMs: Math.max(period.fromMs, fromMs),
      toMs: Math.min(period.toMs, nextMs),
    });
    const { waits, ...habits } = this.#listWaits(reader);
    // A consumer moves back only when it joins its group again.
    const hasRejoined = reader.rebalancedMs >= fromMs;
    return {
      ...habits,
      isIncomplete: reader.ambiguousMs >= fromMs,
      waits: waits
        .filter((each) => each.toMs > fromMs && each.fromMs <= untilMs)
        .map((each) => {
          const proven = each.proven && clip(each.proven);
          const end = each.toMs > nextMs ? 'cut' : each.end;
          return { ...clip(each), end, proven: proven !== null && proven.toMs > proven.fromMs ? proven : null };
        }),
      repeats: partitions
        .flatMap(({ repeats, unreported }) => (hasRejoined ? [...repeats, ...unreported] : repeats))
        .filter(({ atMs }) => atMs >= fromMs && atMs <= nextMs),
      received: partitions.flatMap(({ received }) => received),
      rebalances: reader.rebalances.map((each) => ({ ...each })),
    };
  }

  /** Returns the last time at which a group had members or a running process, or −Infinity if it was not measured. */
  findPresentMs(groupId: string): number {
    return this.#readers.get(groupId)?.presentMs ?? -Infinity;
  }

  /** Whether a stalled high watermark kept records from a group for a part of a period. */
  wasHeldBack(groupId: string, period: Period): boolean {
    const partitions = [...(this.#readers.get(groupId)?.partitions.values() ?? [])];
    const heldBack = partitions.flatMap((each) => each?.heldBack ?? []);
    return clipPeriods(heldBack, period).some((each) => durationOf(each, this.#sampledMs) >= stallMsMin);
  }

  /** Returns the periods in which the group was receiving records from any partition. */
  listServed(groupId: string): readonly Period[] {
    const partitions = [...(this.#readers.get(groupId)?.partitions.values() ?? [])];
    return partitions.flatMap((each) => each?.served ?? []).map((each) => ({ ...each }));
  }

  /** Returns the longest part of an outage in which the group received nothing from its partition. */
  excludeReads(groupId: string, outage: PartitionOutage): PartitionOutage | undefined {
    const served = this.#readers.get(groupId)?.partitions.get(outage.partition)?.served ?? [];
    const reads = served.map(({ fromMs, toMs }) => ({ fromMs, toMs: Math.max(toMs, fromMs + 1) }));
    return subtractPeriods(outage, reads)
      .filter((part) => durationOf(part, this.#sampledMs) >= stallMsMin)
      .sort((one, other) => durationOf(other, this.#sampledMs) - durationOf(one, this.#sampledMs))[0];
  }

  /** Infinity ends the measurement. */
  startAt(fromMs: number): void {
    if (fromMs !== Infinity || !this.#isMeasuring) return;
    const current = this.#measured.at(-1);
    if (current !== undefined) current.toMs = this.#sampledMs;
    this.#measured = this.#measured.slice(-measurementsKept);
    this.#isMeasuring = false;
    this.#unmatched = [];
    this.#readers.clear();
    this.#readersByPartition.clear();
    this.#fetches.reads.stopCollecting();
  }
}

const isIdentified = ({ hasRead, ambiguousMs }: Reader): boolean => hasRead && ambiguousMs < Infinity;

function trackRebalances(reader: Reader, state: GroupView['state'], nowMs: number): void {
  if (state !== 'Stable') reader.rebalancedMs = nowMs;
  const latest = reader.rebalances.at(-1);
  if (latest?.toMs === null && !isRebalancing(state)) latest.toMs = nowMs;
  else if (latest?.toMs !== null && isRebalancing(state)) reader.rebalances.push({ fromMs: nowMs, toMs: null });
  if (reader.rebalances.length > rebalancesMax) reader.rebalances.shift();
}
