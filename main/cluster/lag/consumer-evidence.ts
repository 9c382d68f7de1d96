// Turns the fetches and commits that local brokers observed into evidence about one group. The caller passes the time.

import type { GroupJudgment, GroupPartitionView, GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { commitOverdueMsMin, commitStallMsMin } from '../../core/clients/pauses.ts';
import type { PartitionActivity } from '../live-state/known-consumers.ts';
import type { PartitionFetches } from '../live-state/known-group.ts';
import type { Obstacle } from './judge-group.ts';
import type { UnreadRecordLookup } from './partition-progress.ts';

export type GroupActivity = ReadonlyMap<string, Readonly<PartitionActivity>>;

/** Fewer attempts, or attempts within a shorter time, also occur in a deployment or a rebalance. */
const attemptsMin = 3;
const attemptSpanMsMin = 10_000;
/** A consumer that closes leaves its group first, so an open connection means nothing until this time has passed. */
const closingMs = 3000;

/** A consumer that has received nothing for this long is no longer working off the records of its replica. */
const starvedMs = 5000;

/** Returns the high watermark of a running broker's replica if that is out of sync and lacks a record, and otherwise null. */
export type StaleReplicaLookup = (partition: GroupPartitionView, brokerId: number) => number | null;

/** Whether the brokers have seen a client of the group close its last connection since the given time. */
export type ExitLookup = (clientId: string, sinceMs: number) => boolean;

type Attempts = { readonly count: number; readonly firstMs: number; readonly lastMs: number };
type Owner = { readonly memberId: string; readonly clientId: string; readonly seenMs: number };

const meanGapMs = ({ count, firstMs, lastMs }: Attempts): number => (lastMs - firstMs) / Math.max(1, count - 1);

/** Whether the attempts have lasted for a while, and the next one can still be expected. */
function arePersistent(attempts: Attempts, nowMs: number): boolean {
  const patienceMs = Math.min(15 * 60_000, Math.max(30_000, 3 * meanGapMs(attempts)));
  return attempts.lastMs - attempts.firstMs >= attemptSpanMsMin && nowMs - attempts.lastMs < patienceMs;
}

export class ConsumerEvidence {
  readonly #owners = new Map<string, Owner>();
  /** The partitions whose consumer left the group but stayed connected. A broker's failure does not end this. */
  readonly #departures = new Map<string, { readonly connectionId: string; readonly committedOffset: number | null }>();
  /** When each partition last had no unread record. Earlier repeats fetched only markers and aborted records. */
  readonly #allReadMs = new Map<string, number>();
  /** For each codec, the id of the last client that committed past a batch with that compression. */
  readonly #codecReaders = new Map<string, string>();

  observe(
    group: GroupView,
    activities: GroupActivity,
    nowMs: number,
    lookUp: UnreadRecordLookup,
    { findStaleEnd, hasExited }: { findStaleEnd?: StaleReplicaLookup | undefined; hasExited?: ExitLookup | undefined },
  ) {
    const views = new Map(group.partitions.map((each) => [partitionName(each.topic, each.partition), each]));
    const clientIds = new Map(group.members.map(({ memberId, clientId }) => [memberId, clientId]));
    for (const [name, { memberId }] of views)
      if (memberId !== null)
        this.#owners.set(name, { memberId, clientId: clientIds.get(memberId) ?? '', seenMs: nowMs });
    const fetches: Record<string, PartitionFetches> = {};
    const obstacles: Obstacle[] = [];
    /** The partitions whose consumer fetched the records at the committed offset, and then disconnected. */
    const interrupted = new Set<string>();
    let [commitsOften, isActive] = [false, false];
    for (const [name, activity] of activities) {
      const { run, commits } = activity;
      const [view, owner] = [views.get(name), this.#owners.get(name)];
      const isOutside = owner !== undefined && !clientIds.has(owner.memberId) && nowMs - owner.seenMs >= closingMs;
      // A run that started later belongs to another consumer, such as one that assigns its partitions.
      const hasLeft = isOutside && run?.end === null && run.startedMs < owner.seenMs + closingMs;
      const isWaiting = hasFetchedUnread(activity, view, lookUp);
      if (view !== undefined && lookUp(view)?.kind === 'none') this.#allReadMs.set(name, nowMs);
      if (run?.newCodec !== undefined && (view?.committedOffset ?? -1) > run.newCodec.offset)
        this.#codecReaders.set(run.newCodec.name, run.clientId);
      this.#trackDeparture(name, activity, view, hasLeft && isWaiting, hasExited);
      // The lag is unknown while the partition has no working leader, but the records still wait.
      const isDeserted = view?.isOld === true && this.#departures.has(name);
      fetches[name] = describeFetches(activity, view, owner, group);
      commitsOften ||=
        commits?.error === null && commits.count >= attemptsMin && meanGapMs(commits) <= commitOverdueMsMin;
      if (isWaiting && view !== undefined && wasInterrupted(activity, view, lookUp)) interrupted.add(name);
      const found =
        (isWaiting || isDeserted ? this.#findLoop(name, activity, view, nowMs) : undefined) ??
        findRefusal(activity, view, nowMs) ??
        (view && findStaleEnd && lookUp(view)?.kind !== 'none'
          ? findStaleReplica(activity, view, nowMs, findStaleEnd)
          : undefined);
      if (found !== undefined) obstacles.push({ ...found, name, memberId: view?.memberId ?? null });
      isActive ||= found !== undefined || run?.end === null;
    }
    obstacles.sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
    const lastFetch = group.members.length === 0 ? this.#findExitAtCodec(activities, views, lookUp) : undefined;
    return { fetches, obstacles, interrupted, commitsOften, isActive, lastFetch };
  }

  /** Finds a consumer that disconnected after its first batch of a codec, and neither committed nor fetched beyond it. */
  #findExitAtCodec(
    activities: GroupActivity,
    views: ReadonlyMap<string, GroupPartitionView>,
    lookUp: UnreadRecordLookup,
  ): GroupJudgment['lastFetch'] {
    for (const [partition, activity] of activities) {
      const { run } = activity;
      if (run?.end?.cause !== 'disconnected' || run.newCodec?.fetchOffset !== run.offset) continue;
      const codec = run.newCodec.name;
      if (this.#codecReaders.get(codec) === run.clientId) continue;
      const view = views.get(partition);
      if ((view?.committedOffset ?? -1) <= run.newCodec.offset && hasFetchedUnread(activity, view, lookUp))
        return { partition, offset: run.offset, codec };
    }
    return undefined;
  }

  #trackDeparture(
    name: string,
    { run }: PartitionActivity,
    view: GroupPartitionView | undefined,
    hasLeft: boolean,
    hasExited: ExitLookup | undefined,
  ): void {
    const committedOffset = view?.committedOffset ?? null;
    // The end of a run on the broker's side does not show that the consumer has exited.
    const mayBeRunning =
      run?.end?.cause === 'failed' && !view?.memberId && hasExited?.(run.clientId, run.end.atMs) !== true;
    const connectionId =
      run?.end === null || run?.end.cause === 'rewound' || mayBeRunning ? run.connectionId : undefined;
    const known = this.#departures.get(name);
    if (known?.connectionId !== connectionId || known?.committedOffset !== committedOffset)
      this.#departures.delete(name);
    if (hasLeft && connectionId !== undefined && !view?.memberId)
      this.#departures.set(name, { connectionId, committedOffset });
  }

  #findLoop(
    name: string,
    { run, repeats }: PartitionActivity,
    view: GroupPartitionView | undefined,
    nowMs: number,
  ): Finding {
    const clientId = run?.clientId ?? '';
    const connection = run?.end?.cause === 'failed' && { isConnectionUnknown: true };
    const departure: Finding = this.#departures.has(name)
      ? { cause: 'left-group', observation: { clientId, count: 1, ...connection } }
      : undefined;
    if (repeats === undefined || (view?.committedOffset ?? repeats.offset) !== repeats.offset) return departure;
    const { offset, count, disconnects, rejoins } = repeats;
    const codec = run?.startOffset === offset ? run.codec : undefined;
    const observation = { clientId, offset, count, ...(codec !== undefined && { codec }) };
    if (departure !== undefined) return count > 1 ? { cause: 'rejoining', observation } : departure;
    const spanMs = repeats.lastMs - Math.max(repeats.firstMs, this.#allReadMs.get(name) ?? -Infinity);
    if (count < attemptsMin || spanMs < attemptSpanMsMin || !arePersistent(repeats, nowMs)) return undefined;
    if (disconnects >= attemptsMin) return { cause: 'restarting', observation: { ...observation, count: disconnects } };
    // Other members cause rebalances too, so the remaining repeats count only once they have lasted as long as a stall.
    if (spanMs < commitStallMsMin || disconnects >= count - 1) return undefined;
    return { cause: rejoins > 0 ? 'rejoining' : 'refetching', observation };
  }
}

type Finding = Pick<Obstacle, 'cause' | 'observation'> | undefined;

function findRefusal(
  { commits, run }: PartitionActivity,
  view: GroupPartitionView | undefined,
  nowMs: number,
): Finding {
  if (!commits?.error || commits.count < attemptsMin) return undefined;
  // A member that receives no more records does not commit again, so its refusals count while it keeps fetching.
  const isStillFetching = commits.isFromMember && run?.end === null && run.startedMs <= commits.lastMs;
  const isUnresolved = isStillFetching && Boolean(view?.memberId) && nowMs - commits.firstMs >= attemptSpanMsMin;
  if (!isUnresolved && !arePersistent(commits, nowMs)) return undefined;
  const { clientId, count, error, offset, isFromMember } = commits;
  if (offset <= (view?.committedOffset ?? 0)) return undefined;
  return { cause: 'commits-refused', observation: { clientId, count, error, isFromMember } };
}

function wasInterrupted({ repeats }: PartitionActivity, view: GroupPartitionView, lookUp: UnreadRecordLookup): boolean {
  if (repeats?.disconnectedEnd === undefined || repeats.offset !== view.committedOffset) return false;
  // A consumer that had received only markers and aborted records had nothing to commit.
  const unread = lookUp(view);
  return unread?.kind !== 'record' || unread.offset < repeats.disconnectedEnd;
}

function findStaleReplica(
  { run, brokerId }: PartitionActivity,
  view: GroupPartitionView,
  nowMs: number,
  findStaleEnd: StaleReplicaLookup,
): Finding {
  if (run?.end !== null || brokerId === undefined || nowMs - run.movedMs < starvedMs) return undefined;
  // A commit beyond the run's offset shows that the consumer has continued elsewhere.
  if (run.offset >= (view.logEndOffset ?? 0) || (view.committedOffset ?? 0) > run.offset) return undefined;
  if (run.offset < (findStaleEnd(view, brokerId) ?? Infinity)) return undefined;
  return { cause: 'stale-replica', observation: { clientId: run.clientId, count: 1, brokerId } };
}

/** A group without members does not list the partitions in which it has no offset, so `view` can be undefined. */
function hasFetchedUnread(
  { run, repeats }: PartitionActivity,
  view: GroupPartitionView | undefined,
  lookUp: UnreadRecordLookup,
): boolean {
  if (run?.hasRecords !== true && repeats === undefined) return false;
  if (view === undefined || view.committedOffset === null) return true;
  const kind = lookUp(view)?.kind;
  // A lag of 1 is often a transaction marker.
  return kind !== 'none' && (view.lag ?? 0) > (kind === 'record' ? 0 : 1);
}

function describeFetches(
  { run, repeats, startOffset }: PartitionActivity,
  view: GroupPartitionView | undefined,
  owner: Owner | undefined,
  { awaitedMembers = [] }: GroupView,
): PartitionFetches {
  if (run === undefined) return {};
  const { clientId, end } = run;
  const committedOffset = view?.committedOffset ?? null;
  const hasMember = typeof view?.memberId === 'string';
  const isCurrent = !hasMember || owner?.clientId === clientId;
  const isRepeated = repeats !== undefined && repeats.count > 1 && repeats.offset >= (committedOffset ?? 0);
  // A member that is still in the group may only have replaced a connection.
  const isAbsent = !hasMember || awaitedMembers.some((each) => each.clientId === clientId);
  const isGone = isAbsent && isCurrent && end?.cause === 'disconnected';
  // A consumer can join and crash between two observations, so that its member id is never seen.
  const memberId = owner?.clientId === clientId ? owner.memberId : clientId;
  return {
    ...(isCurrent &&
      (end === null || end.cause === 'rewound') && { fetchedOffset: Math.max(run.offset, run.servedEnd ?? 0) }),
    ...(hasMember &&
      isCurrent &&
      committedOffset === null &&
      startOffset !== undefined && { firstFetchOffset: startOffset }),
    ...(isRepeated && { repeatedFetch: { offset: repeats.offset, count: repeats.count } }),
    ...(isGone && { lastOwner: { memberId, clientId, disconnectedMs: end.atMs } }),
  };
}
