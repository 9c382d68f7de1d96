// Reconstructs a group's rebalances from its coordinator's events: which members joined and left, which partitions
// moved, and how long each partition was unassigned.
//
// Times are as the coordinator saw them, so they lag behind the consumers. A consumer stops reading slightly before it
// reports a revocation, and a dead consumer counts as an owner until its session expires, unless the caller provides
// the time of the crash.

import type { JournalEntry, JournalEvent } from '../../contract/views.ts';
import { buildMemberDisplayNames } from '../../core/clients/member-name.ts';

/** The rebalance protocol, or null if the events do not reveal it. */
export type RebalanceKind = 'eager' | 'cooperative' | 'KIP-848' | 'share' | 'streams' | null;

export type PartitionMove = {
  /** The partition's name, such as `orders-0`. */
  readonly partition: string;
  /**
   * The member id of the previous owner, or null if the partition had none. Likewise, `to` identifies the new owner.
   */
  readonly from: string | null;
  readonly to: string | null;
  readonly lostMs: number | null;
  readonly gainedMs: number | null;
};

export type Rebalance = {
  /**
   * The id of the `group.rebalancing` journal event that marks the start of the rebalance. If that event is missing,
   * the id of the event that marks its end.
   */
  readonly id: string;
  readonly wallMs: number;
  readonly reason: string;
  /** The generation of a classic group, or the group epoch in the newer protocols. */
  readonly generation: number;
  readonly kind: RebalanceKind;
  /** The member count once the group is stable, or null while the rebalance is in progress. */
  readonly members: number | null;
  readonly assignor: string | null;
  readonly tookMs: number | null;
  readonly joined: readonly string[];
  readonly removed: readonly { readonly memberId: string; readonly reason: string }[];
  /**
   * The partitions that members gained in this rebalance, plus the revoked partitions that are still unassigned. A
   * partition is included even if the same member gave it up and regained it, but not if the member kept it throughout.
   * Empty for a share group.
   */
  readonly moves: readonly PartitionMove[];
  /**
   * The number of partitions that were revoked in this rebalance but assigned only in a later one, as happens with the
   * two rounds of the cooperative protocol.
   */
  readonly released: number;
};

/** The partitions that a member held during one period. */
export type PartitionOwnershipSpan = {
  readonly fromMs: number;
  /** The end of the period, or null while the member still holds these partitions. */
  readonly toMs: number | null;
  readonly epoch: number;
  readonly partitions: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  readonly count: number;
};

export type MemberAssignmentHistory = {
  readonly memberId: string;
  readonly name: string;
  readonly holdings: readonly PartitionOwnershipSpan[];
  readonly joinedMs: number | null;
  readonly removed: { readonly atMs: number; readonly reason: string } | null;
};

export type GroupHistory = {
  /** The group's rebalances, newest first. */
  readonly rebalances: readonly Rebalance[];
  /** The partitions that each member held over time, sorted by member name. */
  readonly lanes: readonly MemberAssignmentHistory[];
};

/**
 * Returns the longest time from a partition's revocation to its next assignment, or null if no revoked partition was
 * assigned again.
 */
export function longestPartitionUnassignedMs({ moves }: Pick<Rebalance, 'moves'>): number | null {
  const gaps = moves.flatMap(({ lostMs, gainedMs }) =>
    lostMs === null || gainedMs === null ? [] : [gainedMs - lostMs],
  );
  return gaps.length === 0 ? null : Math.max(0, ...gaps);
}

/** Counts the partitions whose owner changed, including those that had no owner before or have none afterwards. */
export function movedPartitionCount({ moves }: Pick<Rebalance, 'moves'>): number {
  return new Set(moves.filter(({ from, to }) => from !== to).map(({ partition }) => partition)).size;
}

/** The wall-clock time at which each member crashed, by client id. The coordinator does not know these times. */
export type MemberCrashTimes = ReadonlyMap<string, number>;

type FindService = (member: Readonly<Record<'memberId' | 'clientId', string>>) => string | undefined;

/**
 * Builds a group's rebalance history from cluster events. `protocolType` is the group's protocol type, such as
 * `consumer`, `share` or `streams`.
 */
export function buildGroupHistory(
  groupId: string,
  protocolType: string,
  events: readonly JournalEvent[],
  crashTimes: MemberCrashTimes = new Map(),
  findService: FindService = () => undefined,
): GroupHistory {
  const fold = new GroupHistoryBuilder(protocolType, crashTimes);
  for (const event of events) {
    if ('groupId' in event.entry && event.entry.groupId === groupId) fold.add(event);
  }
  return fold.end(findService);
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };
type OpenRebalance = Writable<Omit<Rebalance, 'joined' | 'removed' | 'moves'>> & {
  readonly joined: string[];
  readonly removed: { memberId: string; reason: string }[];
  readonly moves: PartitionMove[];
};
type OpenLane = Writable<Omit<MemberAssignmentHistory, 'holdings' | 'name'>> & {
  readonly clientId: string;
  readonly holdings: Writable<PartitionOwnershipSpan>[];
};
type MemberHoldsEntry = Extract<JournalEntry, { kind: 'group.memberHolds' }>;
type OwnershipLoss = { readonly from: string; readonly atMs: number; readonly during: OpenRebalance };

const newerTypes: ReadonlySet<string> = new Set(['consumer', 'share', 'streams']);

class GroupHistoryBuilder {
  readonly #protocolType: string;
  readonly #crashTimes: MemberCrashTimes;
  readonly #rebalances: OpenRebalance[] = [];
  readonly #lanes = new Map<string, OpenLane>();
  readonly #held = new Map<string, ReadonlySet<string>>();
  readonly #owners = new Map<string, string>();
  readonly #lost = new Map<string, OwnershipLoss>();
  /**
   * The rebalance in progress, or null. While it is null, member changes are collected in `#next`, which becomes the
   * next rebalance.
   */
  #open: OpenRebalance | null = null;
  #next: OpenRebalance = newRebalance();

  constructor(protocolType: string, crashTimes: MemberCrashTimes) {
    this.#protocolType = protocolType;
    this.#crashTimes = crashTimes;
  }

  add({ id, wallMs, entry }: JournalEvent): void {
    switch (entry.kind) {
      case 'group.rebalancing': {
        // A second trigger before the group is stable belongs to the same rebalance.
        if (this.#open !== null) break;
        const { reason, generation } = entry;
        this.#open = Object.assign(this.#next, { id, wallMs, reason, generation });
        this.#next = newRebalance();
        this.#rebalances.push(this.#open);
        break;
      }
      case 'group.stable':
      case 'group.empty':
        this.#completeRebalance(id, wallMs, entry);
        break;
      case 'group.memberJoined':
        this.#join(wallMs, entry);
        break;
      case 'group.memberRemoved':
        this.#current.removed.push({ memberId: entry.memberId, reason: entry.reason });
        this.#remove(wallMs, entry.memberId, entry.reason);
        break;
      case 'group.memberHolds':
        this.#applyAssignment(wallMs, entry);
        break;
      default:
        break;
    }
  }

  end(findService: FindService): GroupHistory {
    for (const [partition, { from, atMs, during }] of this.#lost) {
      during.moves.push({ partition, from, to: null, lostMs: atMs, gainedMs: null });
    }
    const opened = [...this.#lanes.values()];
    const names = buildMemberDisplayNames(opened.map((lane) => ({ ...lane, service: findService(lane) })));
    const lanes = opened
      .map(({ clientId, ...lane }) => ({ ...lane, name: names.get(lane.memberId) ?? clientId }))
      .sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
    return { rebalances: this.#rebalances.toReversed(), lanes };
  }

  get #current(): OpenRebalance {
    return this.#open ?? this.#next;
  }

  #completeRebalance(
    id: string,
    wallMs: number,
    entry: Extract<JournalEntry, { kind: 'group.stable' | 'group.empty' }>,
  ): void {
    // If the start of this rebalance was not seen (`#open` is null), record it at its end time and leave `tookMs` null.
    const rebalance = this.#open ?? Object.assign(this.#next, { id, wallMs });
    if (this.#open === null) {
      this.#rebalances.push(rebalance);
      this.#next = newRebalance();
    } else rebalance.tookMs = wallMs - rebalance.wallMs;
    rebalance.generation = entry.generation;
    rebalance.members = entry.kind === 'group.empty' ? 0 : entry.members;
    this.#open = null;
    if (entry.kind === 'group.empty') return;
    // In this event, `protocol` is the assignor for a classic group, and the group type for the newer protocols.
    if (newerTypes.has(entry.protocol)) rebalance.kind = this.#serverKind();
    else rebalance.assignor = entry.protocol;
    if (rebalance.kind === null && rebalance.assignor?.startsWith('cooperative') === true)
      rebalance.kind = 'cooperative';
  }

  #join(wallMs: number, { memberId, clientId, replaces }: Extract<JournalEntry, { kind: 'group.memberJoined' }>): void {
    const lane = this.#lane(memberId, clientId);
    lane.joinedMs = wallMs;
    if (replaces === null) {
      this.#current.joined.push(memberId);
      return;
    }
    // A static member rejoined under a new member id and keeps its partitions.
    const ownedPartitions = this.#held.get(replaces) ?? new Set<string>();
    this.#held.delete(replaces);
    this.#held.set(memberId, ownedPartitions);
    for (const partition of ownedPartitions) this.#owners.set(partition, memberId);
    const before = this.#lanes.get(replaces);
    const last = before?.holdings.at(-1);
    if (before !== undefined) before.removed = { atMs: wallMs, reason: 'rejoined with a new member id' };
    if (last === undefined || last.toMs !== null) return;
    last.toMs = wallMs;
    lane.holdings.push({ ...last, fromMs: wallMs, toMs: null });
  }

  #remove(wallMs: number, memberId: string, reason: string): void {
    const lane = this.#lanes.get(memberId);
    const endedMs = Math.min(wallMs, this.#crashTimes.get(lane?.clientId ?? '') ?? wallMs);
    if (lane !== undefined) {
      lane.removed = { atMs: wallMs, reason };
      closeLast(lane, endedMs);
    }
    this.#setPartitions(endedMs, memberId, new Set());
    this.#held.delete(memberId);
  }

  #applyAssignment(wallMs: number, entry: MemberHoldsEntry): void {
    const { memberId, clientId, epoch, told, partitions } = entry;
    const lane = this.#lane(memberId, clientId);
    closeLast(lane, wallMs);
    const now = new Set(partitions.flatMap((each) => each.partitions.map((number) => `${each.topic}-${number}`)));
    if (now.size > 0) lane.holdings.push({ fromMs: wallMs, toMs: null, epoch, partitions, count: now.size });
    const had = this.#held.get(memberId)?.size ?? 0;
    const { kind } = this.#current;
    if (told === 'reconciled') this.#current.kind = this.#serverKind();
    // If any member keeps a partition while it rejoins, the protocol is cooperative, because an eager consumer revokes
    // all its partitions first.
    else if (told === 'rejoined' && had > 0 && kind !== 'cooperative') {
      this.#current.kind = now.size > 0 ? 'cooperative' : 'eager';
    }
    this.#setPartitions(wallMs, memberId, now);
  }

  #serverKind(): RebalanceKind {
    if (this.#protocolType === 'share' || this.#protocolType === 'streams') return this.#protocolType;
    return 'KIP-848';
  }

  /** Sets the member's partitions and records the resulting moves. */
  #setPartitions(atMs: number, memberId: string, now: ReadonlySet<string>): void {
    const before = this.#held.get(memberId) ?? new Set<string>();
    this.#held.set(memberId, now);
    // Members of a share group read the same partitions concurrently, so nothing moves.
    if (this.#protocolType === 'share') return;
    for (const partition of before) {
      if (now.has(partition) || this.#owners.get(partition) !== memberId) continue;
      this.#owners.delete(partition);
      this.#lost.set(partition, { from: memberId, atMs, during: this.#current });
    }
    for (const partition of now) {
      if (before.has(partition)) continue;
      const owner = this.#owners.get(partition);
      const lost = this.#lost.get(partition);
      this.#lost.delete(partition);
      this.#owners.set(partition, memberId);
      if (lost !== undefined && lost.during !== this.#current) lost.during.released += 1;
      const from = lost?.from ?? owner ?? null;
      const lostMs = lost?.atMs ?? (owner === undefined ? null : atMs);
      this.#current.moves.push({ partition, from, to: memberId, lostMs, gainedMs: atMs });
    }
  }

  #lane(memberId: string, clientId: string): OpenLane {
    const known = this.#lanes.get(memberId);
    if (known !== undefined) return known;
    const lane: OpenLane = { memberId, clientId, holdings: [], joinedMs: null, removed: null };
    this.#lanes.set(memberId, lane);
    return lane;
  }
}

function closeLast(lane: OpenLane, atMs: number): void {
  const last = lane.holdings.at(-1);
  if (last?.toMs === null) last.toMs = atMs;
}

function newRebalance(): OpenRebalance {
  return {
    id: '',
    wallMs: 0,
    reason: '',
    generation: 0,
    kind: null,
    members: null,
    assignor: null,
    tookMs: null,
    joined: [],
    removed: [],
    moves: [],
    released: 0,
  };
}
