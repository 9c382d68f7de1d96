// Collects the evidence from which a verdict explains a consumer group's stalls, repeated reads and skipped records.

import { stallMsMin } from '../../core/clients/pauses.ts';
import type { FatalConsumerError } from './consumer/fatal-consumer-error.ts';
import type { GroupMember } from './group-member.ts';
import type { ConsumerIncident } from './consumer/group-member-options.ts';

/** The obstacle between a group and a partition's unread records. */
export type StallReason = 'unowned' | 'hung' | 'transaction' | 'replication' | 'fetch';

type Period = { readonly fromMs: number; toMs: number };
type Acknowledgement = { readonly endOffset: number; readonly atMs: number };

/** A period in which a partition had no reader because its static member had stopped or crashed. */
type StaticAbsence = {
  readonly member: string;
  readonly partition: number;
  readonly fromMs: number;
  /** The number of generations that the group had had at `fromMs`. */
  readonly generations: number;
  toMs: number | null;
  /** Whether the same member got the partition back without a rebalance. */
  hasReturned: boolean;
};

export type MemberFailure = {
  readonly member: Pick<GroupMember, 'name' | 'instanceId' | 'plan'>;
  readonly error: FatalConsumerError;
  readonly atMs: number;
  /** Whether it was the only running member that read the group's topic. */
  readonly wasLast: boolean;
};

/** A reason that is not seen again within this time has ended. The drill samples it ten times per second. */
const continuationMsMax = 300;
const acknowledgementsMax = 100;

/** `owners` has the owner of each partition, or null for a partition without one. */
export function areEvenlyDivided(owners: readonly (string | null)[], memberCount: number): boolean {
  if (owners.includes(null)) return false;
  const shares = [...Map.groupBy(owners, (owner) => owner).values()].map(({ length }) => length);
  return Math.max(...shares) - Math.min(...shares) <= 1 && shares.length >= Math.min(memberCount, owners.length);
}

export class GroupObservations {
  readonly incidents: { readonly kind: ConsumerIncident; readonly atMs: number }[] = [];
  /** The periods in which a member's heartbeats or commits failed or got no response. */
  readonly coordinatorWaits: Period[] = [];
  /** The longest time after its acknowledgement at which a fetch response still had a record above the high watermark. */
  unreplicatedMs = 0;
  /** The records that were written before a group with auto.offset.reset=latest first joined. */
  skippedAtStart = 0;
  /**
   * The time at which the first members had divided the partitions evenly, or null until then. With KIP-848 and
   * cooperative assignors, that is later than the first complete assignment.
   */
  balancedAtMs: number | null = null;
  /** The time at which every partition first had an owner, or null until then. */
  assignedAtMs: number | null = null;
  /** Each time at which a member gave up a partition, or lost it by leaving or crashing. */
  readonly releases: { readonly member: string; readonly partition: number; readonly atMs: number }[] = [];
  /** The members that each `restartMembers` step restarted, and the rebalances during it. */
  readonly rollingRestarts: { readonly members: number; readonly rebalances: number }[] = [];
  readonly staticAbsences: StaticAbsence[] = [];
  /** The periods in which a `resetOffsets` step had stopped the running members. */
  readonly stopsForReset: Period[] = [];
  /** The times at which a member of a classic group started with the instance id of a running one. */
  readonly takeoversMs: number[] = [];
  /** The members that an exception from poll() has ended. */
  readonly failures: MemberFailure[] = [];
  /** The topics, other than the group's own, to which added members subscribed. */
  readonly otherTopics = new Set<string>();
  readonly #reasons = new Map<number, (Period & { readonly reason: StallReason })[]>();
  readonly #unreplicated = new Map<number, readonly Acknowledgement[]>();

  addAssignment(owners: readonly (string | null)[], memberCount: number, nowMs: number): void {
    if (!owners.includes(null)) this.assignedAtMs ??= nowMs;
    if (this.balancedAtMs === null && areEvenlyDivided(owners, memberCount)) this.balancedAtMs = nowMs;
  }

  endStaticAbsence(partition: number, newOwner: string, generations: number, nowMs: number): void {
    const absence = this.staticAbsences.find((each) => each.partition === partition && each.toMs === null);
    if (absence === undefined) return;
    absence.toMs = nowMs;
    absence.hasReturned = absence.member === newOwner && absence.generations === generations;
  }

  /** A wait that has continued since it was added is extended. */
  addCoordinatorWait(fromMs: number, toMs: number): void {
    if (toMs - fromMs < stallMsMin) return;
    const earlier = this.coordinatorWaits.findLast((each) => each.fromMs === fromMs);
    if (earlier !== undefined) earlier.toMs = toMs;
    else this.coordinatorWaits.push({ fromMs, toMs });
  }

  addAcknowledgedEnd(partition: number, endOffset: number, atMs: number): void {
    const known = this.#unreplicated.get(partition) ?? [];
    if (known.at(-1)?.endOffset === endOffset) return;
    // Only the oldest entries can set a new maximum, and a lower end means that the later ones were truncated.
    const kept = known.filter((each) => each.endOffset < endOffset).slice(0, acknowledgementsMax);
    this.#unreplicated.set(partition, [...kept, { endOffset, atMs }]);
  }

  addHighWatermark(partition: number, highWatermark: number, nowMs: number): void {
    const above = this.#unreplicated.get(partition)?.filter(({ endOffset }) => endOffset > highWatermark) ?? [];
    this.#unreplicated.set(partition, above);
    this.unreplicatedMs = Math.max(this.unreplicatedMs, nowMs - (above[0]?.atMs ?? nowMs));
  }

  addStallReason(partition: number, reason: StallReason, nowMs: number): void {
    const periods = this.#reasons.get(partition) ?? [];
    this.#reasons.set(partition, periods);
    const last = periods.at(-1);
    if (last?.reason === reason && nowMs - last.toMs <= continuationMsMax) last.toMs = nowMs;
    else periods.push({ reason, fromMs: nowMs, toMs: nowMs });
  }

  /** Returns the reason that held for at least half of a period, or null if none did. */
  findStallReason(partition: number, period: Period): StallReason | null {
    const halfMs = (period.toMs - period.fromMs) / 2;
    return [...this.measureStallReasons(partition, period)].find(([, totalMs]) => totalMs >= halfMs)?.[0] ?? null;
  }

  /** Returns the time for which each reason held during a period. */
  measureStallReasons(partition: number, { fromMs, toMs }: Period): ReadonlyMap<StallReason, number> {
    const totalsMs = new Map<StallReason, number>();
    for (const each of this.#reasons.get(partition) ?? []) {
      const overlapMs = Math.max(0, Math.min(toMs, each.toMs) - Math.max(fromMs, each.fromMs));
      totalsMs.set(each.reason, (totalsMs.get(each.reason) ?? 0) + overlapMs);
    }
    return totalsMs;
  }
}
