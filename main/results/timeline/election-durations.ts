// Separates an election's waits for a repair from its phases, so that the columns of a table add up to its total.

import type { ElectionRecord } from '../../contract/episode-views.ts';
import { clipPeriods, durationOf } from '../episodes/periods.ts';

type Phase = 'detectionMs' | 'voteMs' | 'metadataMs' | 'discoveryMs' | 'refusedMs';
type ElectionDurations = Readonly<Record<Phase | 'repairMs', number | null>>;

/** A duration is null if its phase did not occur, or was not observed. */
export function measureElection(election: ElectionRecord): ElectionDurations {
  const {
    faultAtMs,
    decidedAtMs,
    detectionMs,
    voteMs,
    metadataMs,
    discoveryMs,
    refusedMs = null,
    waits = [],
  } = election;
  const withoutWaits = (fromMs: number, lengthMs: number | null): number | null => {
    if (lengthMs === null) return null;
    const parts = clipPeriods(waits, { fromMs, toMs: fromMs + lengthMs });
    return parts.reduce((restMs, part) => Math.max(0, restMs - durationOf(part, fromMs)), lengthMs);
  };
  const activeAtMs = decidedAtMs + (metadataMs ?? 0);
  return {
    detectionMs: withoutWaits(faultAtMs ?? decidedAtMs, detectionMs),
    voteMs: withoutWaits(decidedAtMs - (voteMs ?? 0), voteMs),
    metadataMs: withoutWaits(decidedAtMs, metadataMs),
    discoveryMs: withoutWaits(activeAtMs, discoveryMs),
    refusedMs: withoutWaits(activeAtMs + (discoveryMs ?? 0), refusedMs),
    repairMs: waits.length === 0 ? null : waits.reduce((sum, wait) => sum + durationOf(wait, decidedAtMs), 0),
  };
}
