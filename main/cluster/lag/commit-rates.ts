// Measures how fast a group commits and how fast its partitions grow. Both are sampled at commits, because the lag grows
// between two commits even if the group keeps up. The caller passes the time.

import { getGroupPosition, listSubscribedTopics } from '../../contract/lag-views.ts';
import type { GroupView } from '../../contract/views.ts';

const windowMs = 20_000;
/** Over a shorter time, the delays of the reports would distort the rates. */
const spanMsMin = 4000;
/** A group that commits every record must not keep a sample for each. */
const sampleIntervalMsMin = 1000;

type Sample = { readonly atMs: number; readonly position: number; readonly end: number };

export class CommitRates {
  #samples: Sample[] = [];
  #position: number | null = null;
  /** The sums of two samples are comparable only if they cover the same partitions. */
  #coverage = '';
  /** The latest time at which an offset of the group was seen to change. */
  committedMs = -Infinity;
  /** The time of the advance before the latest one. A single advance can be a commit that an outage kept from view. */
  earlierAdvanceMs = -Infinity;
  #advance = { atMs: -Infinity, position: 0 };

  /** Returns undefined until the rates are known. */
  get rates(): { readonly readPerSecond: number; readonly writtenPerSecond: number } | undefined {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)];
    if (first === undefined || last === undefined || last.atMs - first.atMs < spanMsMin) return undefined;
    const toRate = (count: number): number => Number(((1000 * count) / (last.atMs - first.atMs)).toPrecision(2));
    return { readPerSecond: toRate(last.position - first.position), writtenPerSecond: toRate(last.end - first.end) };
  }

  observe(group: GroupView, nowMs: number): void {
    const subscribed = listSubscribedTopics(group);
    const read = group.partitions.filter(({ topic }) => subscribed.size === 0 || subscribed.has(topic));
    const positions = read.flatMap((each) => getGroupPosition(each) ?? []);
    const ends = read.flatMap((each) => (each.isOld === true ? [] : (each.logEndOffset ?? [])));
    const [position, end] = [sum(positions), sum(ends)];
    // The offsets of a group without members can be reset, and skipped records must not count as read.
    const coverage = `${read.length} ${positions.length} ${ends.length} ${group.members.length > 0}`;
    const before = this.#position;
    if (coverage !== this.#coverage || position < (before ?? 0)) this.#samples = [];
    [this.#position, this.#coverage] = [position, coverage];
    if (before === null || position === before) return;
    this.committedMs = nowMs;
    if (position > before && position !== this.#advance.position)
      [this.earlierAdvanceMs, this.#advance] = [this.#advance.atMs, { atMs: nowMs, position }];
    if (ends.length < read.length || nowMs - (this.#samples.at(-1)?.atMs ?? -Infinity) < sampleIntervalMsMin) return;
    this.#samples.push({ atMs: nowMs, position, end });
    while (nowMs - (this.#samples[1]?.atMs ?? nowMs) >= windowMs) this.#samples.shift();
  }
}

const sum = (values: readonly number[]): number => values.reduce((total, each) => total + each, 0);
