// The subject and progress of a rehearsal, shared by the engine and the page.

import type { DrillProgress, DrillRunRecord } from './drill-views.ts';
import type { Finding } from './findings.ts';

/**
 * The outage to rehearse: either that of a health check finding, or a list of brokers and racks such as `broker:2` and
 * `rack:a`.
 */
export type RehearsalSubject = { readonly findingId: string } | { readonly without: readonly string[] };

/**
 * The progress of a rehearsal. Each push contains the full state, so a page that connects during a rehearsal needs no
 * earlier pushes.
 */
export type RehearsalProgress = {
  readonly subject: RehearsalSubject;
  readonly appliesFix: boolean;
  /** Describes the current preparation step, before the drill starts. */
  readonly activity: string;
  /** Null until the clone is ready. */
  readonly drill: DrillProgress | null;
  readonly isOver: boolean;
};

/**
 * The runs of the most recent rehearsal, without the fix and with it. Each run's `verdict.rehearsal` holds its result.
 */
export type RehearsalView = {
  readonly progress: RehearsalProgress;
  readonly original: DrillRunRecord | null;
  readonly fixed: DrillRunRecord | null;
  /** Why the most recent attempt produced no run, for example because it was cancelled. */
  readonly problem: { readonly code: string; readonly message: string; readonly advice: string | null } | null;
};

/** Returns a sentence that explains why the finding cannot be rehearsed, or null if it can. */
export function whyNotRehearsable({ outage }: Pick<Finding, 'outage'>): string | null {
  return outage === null ? 'This finding cannot be rehearsed, because stopping brokers does not demonstrate it.' : null;
}
