// Turns a claim into a figure of a card or a table. Live results and drills both use it.

import type { Claim } from '../../contract/claims.ts';
import { isDurationKey } from '../../contract/measures.ts';
import { formatCount, formatDuration, unknownValueText } from '../../core/text/format.ts';
import { isUnknown } from '../../core/interval.ts';
import { blindSpotTexts, formatDurationBound, toStatedDuration } from '../claims/claim-words.ts';
import { findStatedValue, selectClaim, type DrillEvidence } from '../claims/drill-claims.ts';
import { formatMeasureValue } from './measure-words.ts';
import { unknownFigure, type CardFigure } from './result-card.ts';

/** `tone` applies unless the figure is zero or unknown. */
export function toFigure(claim: Pick<Claim, 'measure' | 'bounds' | 'coverage'>, tone: CardFigure['tone']): CardFigure {
  const { measure, bounds, coverage } = claim;
  const cause = coverage === 'complete' ? undefined : blindSpotTexts[coverage];
  if (isUnknown(bounds) && bounds.estimate === undefined) return unknownFigure(cause);
  if (isDurationKey(measure)) {
    const [bound, { valueMs }] = [formatDurationBound(bounds), toStatedDuration(bounds)];
    const figure = { text: formatDuration(valueMs), tone: bounds.most === 0 ? 'muted' : tone } as const;
    return bound === undefined ? figure : { ...figure, bound, cause };
  }
  const { least, most } = bounds;
  if (most === null) return { bound: '≥', text: formatCount(least), tone, cause };
  if (least === most) return { text: formatCount(most), tone: most === 0 ? 'muted' : tone };
  // A count keeps both bounds, because its lower one is the number of records that are certainly affected.
  return { bound: least === 0 ? '≤' : `${formatCount(least)} to`, text: formatCount(most), tone };
}

const wasEndedByCleanUp = (verdict: DrillEvidence, key: string): boolean =>
  selectClaim(verdict, key)?.coverage === 'endedByCleanUp';

/** Formats a duration for a table. One that only the end of the drill limited is marked as a minimum. */
export function formatPauseLength(verdict: DrillEvidence, key: string): string {
  const lengthMs = findStatedValue(verdict, key);
  return lengthMs === null
    ? unknownValueText
    : `${wasEndedByCleanUp(verdict, key) ? '≥ ' : ''}${formatDuration(lengthMs)}`;
}

/** Formats the value against which an expectation was checked, and names what it includes besides the stated pause. */
export function formatCheckedValue(verdict: DrillEvidence, key: string, actual: number | null): string {
  const text = formatMeasureValue(key, actual);
  const stated = findStatedValue(verdict, key);
  if (actual === null || stated === null || stated >= actual || !isDurationKey(key)) return text;
  const extra = wasEndedByCleanUp(verdict, key) ? 'after the last step' : 'of slow writes';
  return `${text}, including ${formatMeasureValue(key, actual - stated)} ${extra}`;
}
