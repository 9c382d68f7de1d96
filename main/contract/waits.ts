// Creates the waits of a producer, and converts a pause to its public form.

import { atLeast, exactly, unknown, upTo, type Interval } from '../core/interval.ts';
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
