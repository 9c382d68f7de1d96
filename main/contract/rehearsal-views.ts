// The subject and progress of a rehearsal, shared by the engine and the page.

import type { DrillProgress, DrillRunRecord } from './drill-views.ts';
import type { Finding } from './findings.ts';

/** A finding of the health check, or a what-if with targets such as `broker:2` and `rack:a`. */
export type RehearsalSubject = { readonly findingId: string } | { readonly without: readonly string[] };

/** Each update is complete, so a page that connects during a rehearsal needs no history. */
export type RehearsalProgress = {
  readonly subject: RehearsalSubject;
  readonly appliesFix: boolean;
  /** A sentence that says what is being done before the drill starts. */
  readonly activity: string;
  /** Null until the clone is ready. */
  readonly drill: DrillProgress | null;
  readonly isOver: boolean;
};

/** The latest subject's runs. The verdict of each run has a `rehearsal`. */
export type RehearsalView = {
  readonly progress: RehearsalProgress;
  readonly original: DrillRunRecord | null;
  readonly fixed: DrillRunRecord | null;
  /** Why the latest attempt has no run, for example because it was cancelled. */
  readonly problem: { readonly code: string; readonly message: string; readonly advice: string | null } | null;
};

/** Returns a sentence that says why the finding cannot be rehearsed, or null if it can. */
export function whyNotRehearsable({ outage }: Pick<Finding, 'outage'>): string | null {
  return outage === null ? 'This finding cannot be rehearsed, because stopping brokers does not demonstrate it.' : null;
}
