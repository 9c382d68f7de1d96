// The sentences and the age of a result in the Cluster screen's band.

import type { JournalEvent } from '../../../../main/contract/views.ts';
import type { FailureResult } from './failure-result.ts';

type BandResult = Pick<FailureResult, 'summary' | 'headline' | 'cause' | 'isUneventful' | 'statedMs' | 'ongoingMs'>;

export type Band = { readonly headline: string; readonly note: string };

const fadesAfterMs = 60_000;
/** Producers return one after the other in any failover, which must not make the headline flicker. */
const outlastsByMs = 2000;

export const isFaded = (endMs: number, nowMs: number): boolean => nowMs - endMs >= fadesAfterMs;

/** A broker that fails by itself gets no result at first, and an earlier result would be mistaken for its own. */
export function hasFencingAfter(
  endMs: number | null,
  events: readonly Pick<JournalEvent, 'entry' | 'monotonicMs'>[],
): boolean {
  return events.some(({ entry, monotonicMs }) => entry.kind === 'broker.fenced' && monotonicMs > (endMs ?? Infinity));
}

/** Returns the band's headline and the quieter line below it. `ongoing` describes the writes that are still blocked. */
export function arrangeBand(result: BandResult, ongoing: string): Band {
  const { summary, headline = summary, cause = '', isUneventful, statedMs = Infinity, ongoingMs = 0 } = result;
  // The worse news leads, because the band's color describes it.
  const isOngoingWorse = isUneventful === true || ongoingMs > statedMs + outlastsByMs;
  if (isOngoingWorse && ongoing !== '') return { headline: ongoing, note: summary };
  return { headline, note: `${cause} ${ongoing}`.trim() };
}
