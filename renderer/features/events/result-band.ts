// The sentences and the age of a result in the Cluster screen's band.

import type { EpisodeResult } from '../../../main/contract/episode-views.ts';

const fadesAfterMs = 60_000;

export const isFaded = (endMs: number, nowMs: number): boolean => nowMs - endMs >= fadesAfterMs;

/** Returns the band's headline and the quieter note after it. `ongoing` describes the writes that are still blocked. */
export function arrangeBand(
  { summary, lossNote = '', isUneventful }: Pick<EpisodeResult, 'summary' | 'lossNote' | 'isUneventful'>,
  ongoing: string,
): { readonly headline: string; readonly note: string } {
  // The worse news leads, because the band's color describes it.
  if (isUneventful && ongoing !== '') return { headline: ongoing, note: summary };
  return { headline: summary, note: `${ongoing} ${lossNote}`.trim() };
}
