// Turns a claim into a figure of a result card. Live results and drills both use it.

import type { Claim } from '../contract/claims.ts';
import { isDurationKey } from '../contract/measures.ts';
import { formatCount, formatDuration } from '../core/format.ts';
import { isUnknown } from '../core/interval.ts';
import { blindSpotTexts, toStatedPause } from '../results/claims/claim-words.ts';
import { unknownFigure, type CardFigure } from './result-card.ts';

/** `tone` applies unless the figure is zero or unknown. */
export function toFigure(claim: Pick<Claim, 'measure' | 'bounds' | 'coverage'>, tone: CardFigure['tone']): CardFigure {
  const { measure, bounds, coverage } = claim;
  const cause = coverage === 'complete' ? undefined : blindSpotTexts[coverage];
  if (isUnknown(bounds)) return unknownFigure(cause);
  const format = isDurationKey(measure) ? formatDuration : formatCount;
  const { least, most } = isDurationKey(measure) ? toStatedPause(bounds) : bounds;
  if (most === null) return { bound: 'at least', text: format(least), tone, cause };
  if (least === most) return { text: format(most), tone: most === 0 ? 'muted' : tone };
  return { bound: least === 0 ? 'up to' : `${format(least)} to`, text: format(most), tone };
}
