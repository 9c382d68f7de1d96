// The data types of a timeline. Each broker, client and transactional id has a row ("lane") with spans and marks on the
// run's time axis.

import type { ClientTimelineEvent, DrillSample, DrillStepRecord, ClientOutage } from '../../contract/drill-views.ts';
import type { JournalEvent } from '../../contract/views.ts';

/**
 * The colors that indicate a state: green (`ok`), amber (`degraded`) and red (`lost`). A verdict uses these colors for
 * nothing else. `muted` is neutral.
 */
export type StateTone = 'ok' | 'degraded' | 'lost' | 'muted';
/**
 * Six colors without a meaning, which are assigned cyclically to epochs and chart lines. Because the colors repeat, an
 * epoch is always shown with its number.
 */
export const epochTones = ['epoch-0', 'epoch-1', 'epoch-2', 'epoch-3', 'epoch-4', 'epoch-5'] as const;
export type LaneTone = StateTone | 'accent' | 'frozen' | (typeof epochTones)[number];

export type LaneSpan = {
  readonly fromMs: number;
  /** Null while the span is still open. */
  readonly toMs: number | null;
  readonly tone: LaneTone;
  readonly text: string;
  /** Shown inside the span, as far as there is room. */
  readonly label: string;
};

export type LaneMark = {
  readonly atMs: number;
  readonly shape: 'diamond' | 'crown' | 'disc' | 'tick' | 'cross';
  readonly tone: LaneTone;
  readonly text: string;
};

export type TimelineLane = {
  readonly id: string;
  readonly label: string;
  readonly kind: 'steps' | 'leader' | 'broker' | 'client' | 'transaction';
  readonly spans: readonly LaneSpan[];
  readonly marks: readonly LaneMark[];
};

export type TimedEvent = JournalEvent & { readonly atMs: number };

export type TimelineInput = {
  readonly steps: readonly DrillStepRecord[];
  readonly samples: readonly DrillSample[];
  readonly marks: readonly ClientTimelineEvent[];
  readonly events: readonly TimedEvent[];
  readonly brokers: readonly number[];
  readonly topics: readonly string[];
  /** The active controller at the start of the run, or null if unknown. */
  readonly controllerBefore: { readonly leader: number; readonly epoch: number } | null;
  /** The client outages from the run's verdict, or null while the run is in progress. */
  readonly gaps: readonly ClientOutage[] | null;
};
