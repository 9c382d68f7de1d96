// Builds the result card of a what-if, or of any two runs. A figure that differs shows both of its values.

import { assertDefined } from '../core/assert.ts';
import { buildDrillCard } from '../wording/drill-card.ts';
import type { ResultCard } from '../wording/result-card.ts';
import type { Future } from './branches.ts';

export type RunComparison = {
  readonly sentence: string;
  /** The differences between the steps of the runs besides the change itself. */
  readonly sideEffects: string | null;
  /** The last two runs are compared. `isShown` marks the run on the stage. */
  readonly sides: readonly { readonly name: string; readonly run: Future['run']; readonly isShown: boolean }[];
};

export function buildComparisonCard({ sentence, sideEffects, sides }: RunComparison): ResultCard {
  const { verdict } = assertDefined(sides.at(-1), 'the changed run').run;
  const card = buildDrillCard(verdict, { before: sides.at(-2)?.run.verdict });
  // The figures show the outcome of the changed run. Its cause needs the sentence that it explains.
  const outcome = card.tone === 'ok' ? [] : [card.headline, card.cause ?? []].flat();
  return { ...card, headline: sentence, cause: [...outcome, sideEffects ?? []].flat().join(' ') || null };
}
