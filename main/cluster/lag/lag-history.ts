// The peak lag of each group in each minute of the last 24 hours, within a fixed size. Pure.

import * as v from 'valibot';
import { lagHistoryIntervalMs, lagHistorySpanMs, type LagHistoryView } from '../../contract/lag-views.ts';

export const lagHistoryBytesMax = 4 * 1024 * 1024;
/** The groups share this many runs equally, so up to 83 groups keep every minute even if their lag always changes. */
const runsMax = 120_000;
const groupsMax = 5000;
const spanMinutes = lagHistorySpanMs / lagHistoryIntervalMs;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const runSchema = v.tuple([count, v.pipe(count, v.minValue(1), v.maxValue(spanMinutes)), count, v.picklist([0, 1])]);
/** Consecutive minutes with the same peak. An idle group needs one run per session of the app. */
type Run = [firstMinute: number, minutes: number, lag: number, isLowerBound: 0 | 1];

export const storedLagHistorySchema = v.object({
  formatVersion: v.literal(1),
  clusterId: v.string(),
  groups: v.array(v.tuple([v.string(), v.array(runSchema)])),
});

const minuteOf = (wallMs: number): number => Math.floor(wallMs / lagHistoryIntervalMs);
const endOf = ([first, minutes]: Run): number => first + minutes;

export class LagHistory {
  readonly #groups: Map<string, Run[]>;
  #minute: number | null = null;

  constructor(groups: Iterable<[string, Run[]]> = []) {
    this.#groups = new Map(groups);
  }

  /** Records an observation. Beyond `groupsMax` groups, only a watched group is added. */
  add(groupId: string, wallMs: number, sample: { lag: number; isLowerBound: boolean; isWatched: boolean }): void {
    const minute = minuteOf(wallMs);
    this.#advanceTo(minute);
    if (!this.#groups.has(groupId) && this.#groups.size >= groupsMax && !sample.isWatched) return;
    const runs = this.#groups.get(groupId) ?? [];
    this.#groups.set(groupId, runs);
    const run: Run = [minute, 1, sample.lag, sample.isLowerBound ? 1 : 0];
    const last = runs.at(-1);
    if (last !== undefined && endOf(last) > minute) {
      if (sample.lag <= last[2]) return;
      // Take the current minute out of the last run, because its peak has risen.
      last[1] -= 1;
      if (last[1] === 0) runs.pop();
    }
    const previous = runs.at(-1);
    if (previous !== undefined && endOf(previous) === minute && previous[2] === run[2] && previous[3] === run[3]) {
      previous[1] += 1;
    } else runs.push(run);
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

  /** Returns at most `lagHistoryBytesMax` bytes of JSON. If some groups do not fit, watched groups take precedence. */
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

  /** Drops expired minutes, and minutes in the future, which exist if the system clock was set back. */
  #advanceTo(minute: number): void {
    if (minute === this.#minute) return;
    this.#minute = minute;
    const oldest = minute - spanMinutes + 1;
    // One run is left for the current minute.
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

/** Lowers the resolution by one run, and keeps the peak. Runs are never merged across a gap. */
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
