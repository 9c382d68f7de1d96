// Stores the peak lag of each group for each minute of the last 24 hours. With many groups, adjacent minutes are merged
// to bound the memory use. The module does no I/O.

import * as v from 'valibot';
import { lagHistoryIntervalMs, lagHistorySpanMs, type LagHistoryView } from '../../contract/lag-views.ts';

export const lagHistoryBytesMax = 4 * 1024 * 1024;
/**
 * The maximum number of lag history entries, shared equally among the groups. An entry covers one or more minutes. If a
 * group exceeds its share, adjacent entries in its history are merged.
 */
const runsMax = 120_000;
const groupsMax = 5000;
const spanMinutes = lagHistorySpanMs / lagHistoryIntervalMs;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const runSchema = v.tuple([count, v.pipe(count, v.minValue(1), v.maxValue(spanMinutes)), count, v.picklist([0, 1])]);
/** A run-length encoded history entry: consecutive minutes that are stored with the same peak lag. */
type Run = [firstMinute: number, minutes: number, lag: number, isLowerBound: 0 | 1];

export const storedLagHistorySchema = v.object({
  formatVersion: v.literal(1),
  clusterId: v.string(),
  groups: v.array(v.tuple([v.string(), v.array(runSchema)])),
});

type LagSample = {
  readonly lag: number;
  readonly isLowerBound: boolean;
  readonly isWatched: boolean;
  /** True if the group has a consumer. */
  readonly isActive?: boolean;
};

const minuteOf = (wallMs: number): number => Math.floor(wallMs / lagHistoryIntervalMs);
const endOf = ([first, minutes]: Run): number => first + minutes;

export class LagHistory {
  readonly #groups: Map<string, Run[]>;
  /** The groups that were active or watched in this minute or the last. */
  readonly #lastUsedMinutes = new Map<string, number>();
  #minute: number | null = null;

  constructor(groups: Iterable<[string, Run[]]> = []) {
    this.#groups = new Map(groups);
  }

  /**
   * Adds a lag sample for a group. Once the history has `groupsMax` groups, an active group replaces one that has not
   * been active in this minute or the last. Samples of further groups are ignored unless the user watches the group.
   */
  add(groupId: string, wallMs: number, sample: LagSample): void {
    const minute = minuteOf(wallMs);
    this.#advanceTo(minute);
    const isInUse = sample.isWatched || sample.isActive === true;
    if (!this.#groups.has(groupId) && this.#groups.size >= groupsMax) {
      const hasRoom = isInUse && this.#evictIdleGroup();
      if (!hasRoom && !sample.isWatched) return;
    }
    if (isInUse) this.#lastUsedMinutes.set(groupId, minute);
    const run: Run = [minute, 1, sample.lag, sample.isLowerBound ? 1 : 0];
    const runs = this.#groups.get(groupId);
    if (runs === undefined) return void this.#groups.set(groupId, [run]);
    const last = runs.at(-1);
    if (last !== undefined && endOf(last) > minute) {
      if (sample.lag <= last[2]) return;
      // The last entry covers a range of minutes, including the current minute. Remove the current minute from that
      // range, because it now has a higher lag.
      last[1] -= 1;
      if (last[1] === 0) runs.pop();
    }
    const previous = runs.at(-1);
    if (previous !== undefined && endOf(previous) === minute && previous[2] === run[2] && previous[3] === run[3]) {
      previous[1] += 1;
    } else runs.push(run);
  }

  /** Returns false if every group is in use. */
  #evictIdleGroup(): boolean {
    if (this.#lastUsedMinutes.size >= this.#groups.size) return false;
    // A saved history begins with the watched groups, which may not have been sampled since it was loaded.
    const idle = [...this.#groups.keys()].findLast((groupId) => !this.#lastUsedMinutes.has(groupId));
    return idle !== undefined && this.#groups.delete(idle);
  }

  points(groupId: string, wallMs: number): LagHistoryView['points'] {
    this.#advanceTo(minuteOf(wallMs));
    return (this.#groups.get(groupId) ?? []).flatMap(([first, minutes, lag, isLowerBound]) =>
      Array.from({ length: minutes }, (_, index) => ({
        wallMs: (first + index) * lagHistoryIntervalMs,
        lag,
        isLowerBound: isLowerBound === 1,
      })),
    );
  }

  /**
   * Serializes the history to at most `lagHistoryBytesMax` bytes of JSON. If not all groups fit, the groups that the
   * user watches are kept first.
   */
  serialize(clusterId: string, watched: ReadonlySet<string>): Buffer {
    const wrap = (groups: string) =>
      `{"formatVersion":1,"clusterId":${JSON.stringify(clusterId)},"groups":[${groups}]}`;
    let bytes = Buffer.byteLength(wrap(''));
    const entries = [...this.#groups]
      .sort(([a], [b]) => Number(watched.has(b)) - Number(watched.has(a)))
      .map((entry) => JSON.stringify(entry))
      .filter((entry) => (bytes += Buffer.byteLength(entry) + 1) <= lagHistoryBytesMax);
    return Buffer.from(wrap(entries.join(',')));
  }

  /**
   * Drops lag history that is older than 24 hours or lies in the future, which happens if the system clock was set
   * back. Then merges the entries of any group that has too many.
   */
  #advanceTo(minute: number): void {
    if (minute === this.#minute) return;
    this.#minute = minute;
    for (const [groupId, used] of this.#lastUsedMinutes)
      if (Math.abs(minute - used) > 1) this.#lastUsedMinutes.delete(groupId);
    const oldest = minute - spanMinutes + 1;
    // Give each group an equal share of the history entry limit. Subtract one, because the group's next sample may add
    // an entry.
    const share = Math.floor(runsMax / Math.max(1, this.#groups.size)) - 1;
    for (const [groupId, stored] of this.#groups) {
      const runs = stored.filter((run) => endOf(run) > oldest && run[0] <= minute);
      for (const run of runs) {
        const end = Math.min(endOf(run), minute + 1);
        run[0] = Math.max(run[0], oldest);
        run[1] = end - run[0];
      }
      while (runs.length > share) mergeShortestPair(runs);
      if (runs.length === 0) this.#groups.delete(groupId);
      else this.#groups.set(groupId, runs);
    }
  }
}

/**
 * Frees one history entry by merging the adjacent pair that covers the fewest minutes. The merged entry keeps the
 * higher lag. Entries are never merged across a gap in time, and if no pair qualifies, the oldest entry is dropped.
 */
function mergeShortestPair(runs: Run[]): void {
  let best: { index: number; merged: Run } | null = null;
  for (const [index, run] of runs.entries()) {
    const next = runs[index + 1];
    if (next?.[0] !== endOf(run) || run[1] + next[1] >= (best?.merged[1] ?? Infinity)) continue;
    best = { index, merged: [run[0], run[1] + next[1], Math.max(run[2], next[2]), run[3] === 1 ? 1 : next[3]] };
  }
  if (best === null) runs.shift();
  else runs.splice(best.index, 2, best.merged);
}
