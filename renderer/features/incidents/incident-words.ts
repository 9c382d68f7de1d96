// Texts of incidents: places, times and results.

import type { ClientMark } from '../../../main/contract/drill-views.ts';
import type { IncidentReport, IncidentTargetKind } from '../../../main/contract/incident-views.ts';
import { formatCount, formatDuration } from '../../text/format.ts';

export const gradeWords = { first: 'Easy', basic: 'Medium', advanced: 'Hard' } as const;

/** `broker 2`; topics and clients have names. */
export function placeText(kind: IncidentTargetKind, place: string): string {
  return kind === 'broker' ? `broker ${place}` : place;
}

/** `noticed after 8 s`; null: it never came to that. */
export function afterText(report: IncidentReport, atMs: number | null): string | null {
  return atMs === null || report.brokeAtMs === null ? null : formatDuration(Math.max(0, atMs - report.brokeAtMs));
}

/** `4:07`, as a stopwatch: whole seconds, so that it can be read while it runs. */
export function formatWatch(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** What is said again within this time goes on. */
const goesOnMs = 2_500;

/** How often a client said it, and whether it still does; empty: once. */
export function repeatedText({ atMs, count, untilMs }: ClientMark, nowMs: number): string {
  if (count === 1) return '';
  const times = `${formatCount(count)} times`;
  if (nowMs - untilMs < goesOnMs) return `${times}, still`;
  return untilMs - atMs < 100 ? times : `${times}, for ${formatDuration(untilMs - atMs)}`;
}
