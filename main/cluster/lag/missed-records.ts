// Counts the records that were deleted before a group read them. A consumer that retention overtakes jumps to the start
// of the log, after which its offsets look like progress, so the count must be taken while it happens and then be kept.

import * as v from 'valibot';
import { getGroupPosition } from '../../contract/lag-views.ts';
import type { GroupPartitionView, GroupView, MissedRecords } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import type { GroupActivity } from './consumer-evidence.ts';
import type { UnreadRecordLookup } from './partition-progress.ts';

const missedRangeSchema = v.object({
  partition: v.string(),
  /** The latest counted offsets. A later commit among them shows that the consumer had already fetched some. */
  from: v.number(),
  until: v.number(),
  /** All counted offsets since the last dismissal, including those of earlier ranges. */
  count: v.number(),
  /** False if only commits were visible, so the consumer may have read records that it had not committed. */
  isObserved: v.boolean(),
  wallMs: v.number(),
});
export const storedMissedRecordsSchema = v.object({
  clusterId: v.string(),
  groups: v.array(v.tuple([v.string(), v.array(missedRangeSchema)])),
});
export type MissedRange = Readonly<v.InferOutput<typeof missedRangeSchema>>;

export type MissedRecordEvidence = {
  readonly wallMs: number;
  readonly activity: GroupActivity | undefined;
  readonly lookUp: UnreadRecordLookup;
  /** True if a consumer is known to read without membership. */
  readonly isRead: boolean;
  /** True while Start clean deletes records, which is no loss. */
  readonly isCleaning: boolean;
};

export class MissedRecordCounter {
  #previous = new Map<string, GroupPartitionView>();
  /** The log start offsets that Start clean has set. */
  readonly #cleanedUntil = new Map<string, number>();
  /** The size of each partition's last commit within its missed range. */
  readonly #lastSteps = new Map<string, number>();

  /** Call this after a gap in the observations, in which the group may have read what was then deleted. */
  interrupt(): void {
    this.#previous = new Map([...this.#previous].filter(([, view]) => view.deletedUnread !== undefined));
  }

  /** Returns the group's ranges after this observation. That is `known` itself if nothing has changed. */
  observe(group: GroupView, known: readonly MissedRange[], evidence: MissedRecordEvidence): readonly MissedRange[] {
    const ranges = new Map(known.map((each) => [each.partition, each]));
    const previous = this.#previous;
    this.#previous = new Map();
    let hasChanged = false;
    for (const view of group.partitions) {
      const name = partitionName(view.topic, view.partition);
      this.#previous.set(name, view);
      const range = this.#update(name, ranges.get(name), previous.get(name) ?? view, view, evidence);
      if (range === undefined || range === ranges.get(name)) continue;
      ranges.set(name, range);
      hasChanged = true;
    }
    return hasChanged ? [...ranges.values()] : known;
  }

  #update(
    name: string,
    known: MissedRange | undefined,
    before: GroupPartitionView,
    view: GroupPartitionView,
    { wallMs, activity, lookUp, isRead, isCleaning }: MissedRecordEvidence,
  ): MissedRange | undefined {
    const [earlier, position, start] = [getGroupPosition(before), getGroupPosition(view), view.logStartOffset ?? null];
    if (earlier === null || position === null || start === null) return known;
    if (isCleaning && start > 0) this.#cleanedUntil.set(name, start);
    // A log that is shorter than before belongs to a new topic or a restored checkpoint.
    const end = view.logEndOffset ?? Infinity;
    if (end < (this.#cleanedUntil.get(name) ?? 0)) this.#cleanedUntil.delete(name);
    if (known !== undefined && end < known.until) return { ...known, from: 0, until: 0 };
    const hasConsumer = view.memberId !== null || isRead;
    const range = known !== undefined && hasConsumer ? this.#subtractCommitted(known, earlier, position) : known;
    // An abandoned group needs no count, because its offset stays behind the log's start and shows the same.
    if (!hasConsumer && position === earlier && !range?.count) return range;
    const lastRead = position <= start && hasConsumer ? position : earlier;
    const from = Math.max(lastRead, range?.until ?? 0, this.#cleanedUntil.get(name) ?? 0);
    if (start <= from) return range;
    const run = activity?.get(name)?.run;
    const isFetching = run !== undefined && run.end?.cause !== 'disconnected';
    if (isFetching && run.startOffset <= from && Math.max(run.offset, run.servedEnd ?? 0) >= start) return range;
    // A single offset after the last record is often a transaction marker.
    const unread = lookUp(before)?.kind;
    const wasAllRead = unread === 'none' && before.deletedUnread === undefined && start <= (before.logEndOffset ?? 0);
    if (wasAllRead || (start - earlier === 1 && unread !== 'record')) return range;
    const { count = 0, isObserved = true } = range?.count ? range : {};
    return {
      partition: name,
      from: range !== undefined && range.until === from && position <= range.from ? range.from : from,
      until: start,
      count: count + start - from,
      isObserved: isObserved && (run !== undefined || before.memberId === null),
      wallMs,
    };
  }

  /**
   * A consumer that commits inside the range had fetched those records before their deletion. If it continues past the
   * range's end at the same pace, it had fetched all of them.
   */
  #subtractCommitted(range: MissedRange, earlier: number, position: number): MissedRange {
    const step = position - earlier;
    if (step <= 0 || position <= range.from || range.from === range.until) return range;
    const isInside = position < range.until;
    const hasContinued = step <= 2 * (this.#lastSteps.get(range.partition) ?? 0);
    this.#lastSteps.set(range.partition, isInside ? step : 0);
    const from = isInside ? position : range.until;
    return { ...range, from, count: Math.max(0, range.count - (isInside || hasContinued ? from - range.from : 0)) };
  }
}

/** Returns undefined if the group has missed nothing since the last dismissal. */
export function summarizeMissedRanges(all: readonly MissedRange[]): MissedRecords | undefined {
  const ranges = all.filter(({ count }) => count > 0);
  if (ranges.length === 0) return undefined;
  return {
    count: ranges.reduce((sum, { count }) => sum + count, 0),
    partitions: ranges.map(({ partition }) => partition),
    isObserved: ranges.every(({ isObserved }) => isObserved),
    lastWallMs: Math.max(...ranges.map(({ wallMs }) => wallMs)),
  };
}

/** A slow group is overtaken again at the next retention check, which is every five minutes by default. */
const overtakenForMs = 6 * 60_000;

/** Replaces a status that counts the jumps to the log's start as progress. */
export function judgeOvertaken<Verdict extends Pick<GroupView, 'status' | 'judgment'>>(
  verdict: Verdict,
  missed: MissedRecords | undefined,
  wallMs: number,
): Verdict {
  const { judgment } = verdict;
  const causes = ['keeping-up', 'shrinking', 'growing', 'fetching', 'unobserved'];
  if (missed === undefined || judgment === undefined || wallMs - missed.lastWallMs >= overtakenForMs) return verdict;
  if (!causes.includes(judgment.cause)) return verdict;
  const { length } = missed.partitions;
  const partitions = missed.partitions.slice(0, 3);
  const subject = { memberId: null, partitions, partitionCount: length, otherPartitionCount: 0 };
  return {
    ...verdict,
    status: 'falling-behind',
    judgment: { coverage: judgment.coverage, cause: 'overtaken', subject },
  };
}
