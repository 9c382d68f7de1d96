// Endpoints that watch a maintenance of a connected cluster. One watch runs at a time.

import * as v from 'valibot';
import type { DrillRunRecord, DrillRunSummary, DrillSample } from '../drill-views.ts';
import type { WatchPlan, WatchProgress } from '../watch-views.ts';

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(1024));
/** A watch ends by itself after this time. */
export const watchMsMax = 24 * 3_600_000;
const durationMs = v.pipe(v.number(), v.minValue(0), v.maxValue(watchMsMax));

export const watchEndpointInputs = {
  /** Determines what a watch would write, without changing anything. `topic` names an existing topic for the canary. */
  'watch.plan': v.object({ wantsCanary: v.boolean(), topic: v.optional(name) }),
  /**
   * Starts a watch, and responds once it is recording. `canaryTopic` must be the topic of the latest plan, so that the
   * watch writes only what the user has seen. If it is null, the watch only reads.
   */
  'watch.start': v.object({
    clusterName: name,
    canaryTopic: v.nullable(name),
    forMs: v.optional(durationMs),
    maxPauseMs: v.optional(durationMs),
    failsOnStall: v.optional(v.boolean()),
    /** True if the caller runs a command, whose end it reports with `watch.stop`. */
    hasCommand: v.optional(v.boolean()),
  }),
  /**
   * Ends the watch, after waiting up to `recoveryTimeoutMs` for the cluster to recover. Responds at once. A second
   * request without that timeout ends the wait.
   */
  'watch.stop': v.object({
    recoveryTimeoutMs: v.optional(durationMs),
    command: v.optional(
      v.object({
        code: v.nullable(v.number()),
        signal: v.nullable(v.string()),
        problem: v.nullable(v.string()),
      }),
    ),
  }),
  'watch.list': v.object({}),
  'watch.get': v.object({ runId: name }),
  'watch.report': v.object({ runId: name, form: v.picklist(['html', 'junit', 'journal']) }),
} as const;

/** A running watch with the canary's most recent samples. */
export type LiveWatch = WatchProgress & { readonly samples: readonly DrillSample[] };

export type WatchEndpointOutputs = {
  'watch.plan': WatchPlan;
  'watch.start': { readonly runId: string };
  'watch.stop': null;
  'watch.list': { readonly current: LiveWatch | null; readonly runs: readonly DrillRunSummary[] };
  'watch.get': DrillRunRecord;
  'watch.report': { readonly fileName: string; readonly text: string };
};
