// Joins the waits of a producer into pauses.

import { atLeast, between, exactly, unknown, upTo, type Interval } from '../core/interval.ts';
import { pauseMsMin } from '../core/pauses.ts';
import type { PublicClientResult } from './episode-views.ts';
import type { Wait } from './producer-views.ts';
import type { ProducerView } from './views.ts';

/** A wait that a broker saw. If `isWhole` is false, it saw only a part. */
export const seenWait = (fromMs: number, toMs: number, isWhole = true): Wait => ({
  fromMs,
  toMs,
  durationMs: (isWhole || toMs - fromMs < pauseMsMin ? exactly : atLeast)(Math.max(0, toMs - fromMs)),
});

/** A period in which no broker could see whether a write waited. If `isWhole` is false, such a wait can outlast it. */
export const possibleWait = (fromMs: number, toMs: number, isWhole = true): Wait => ({
  fromMs,
  toMs,
  durationMs: isWhole ? upTo(Math.max(0, toMs - fromMs)) : unknown,
});

export const isSeen = ({ durationMs: { least, most } }: Wait): boolean => least > 0 || most === 0;

/** Groups the waits that overlap, oldest first. */
function groupOverlapping(waits: readonly Wait[]): readonly { fromMs: number; toMs: number; waits: Wait[] }[] {
  const groups: { fromMs: number; toMs: number; waits: Wait[] }[] = [];
  for (const wait of waits.toSorted((one, other) => one.fromMs - other.fromMs)) {
    const last = groups.at(-1);
    if (last === undefined || wait.fromMs > last.toMs) groups.push({ ...wait, waits: [wait] });
    else {
      last.toMs = Math.max(last.toMs, wait.toMs);
      last.waits.push(wait);
    }
  }
  return groups;
}

/**
 * Returns the pauses from a time on. A pause lasts at least as long as its longest seen wait, and at most as long as all of
 * its waits together. `unseenMs` is the part of it that no seen wait covers.
 */
export function findPauses(
  waits: readonly Wait[],
  sinceMs = -Infinity,
): readonly (Wait & { readonly unseenMs: number })[] {
  return groupOverlapping(waits).flatMap((group) => {
    const [fromMs, toMs] = [Math.max(sinceMs, group.fromMs), group.toMs];
    if (toMs - fromMs < pauseMsMin) return [];
    const lengthOf = (each: Pick<Wait, 'fromMs' | 'toMs'>): number =>
      Math.max(0, each.toMs - Math.max(fromMs, each.fromMs));
    const seen = group.waits.filter(isSeen);
    const longestMs = Math.round(seen.reduce((longest, each) => Math.max(longest, lengthOf(each)), 0));
    const isBounded = group.waits.every(({ durationMs }) => durationMs.most !== null);
    return {
      fromMs,
      toMs,
      durationMs: between(longestMs < pauseMsMin ? 0 : longestMs, isBounded ? Math.round(toMs - fromMs) : null),
      unseenMs: groupOverlapping(seen).reduce((rest, each) => rest - lengthOf(each), toMs - fromMs),
    };
  });
}

/** A pause counts as exact if its bounds are this close. */
const toleranceMs = 400;

/** Returns a pause as one value, in the form of the public JSON. */
export function toPublicPause({
  least,
  most,
}: Interval): Pick<PublicClientResult, 'pauseMs' | 'isPauseMinimum' | 'isPauseMaximum'> {
  if (most === null) return { pauseMs: least === 0 ? null : least, isPauseMinimum: least > 0, isPauseMaximum: false };
  return { pauseMs: most, isPauseMinimum: false, isPauseMaximum: most - least > toleranceMs };
}

/** Returns the words before the length of a producer's last block, with their trailing space. */
export const nameLastBlockBound = (view: Pick<ProducerView, 'isLastBlockMaximum' | 'isLastBlockMinimum'>): string =>
  view.isLastBlockMaximum ? 'up to ' : view.isLastBlockMinimum ? 'at least ' : '';
