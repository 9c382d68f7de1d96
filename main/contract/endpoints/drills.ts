// Endpoints for drills, which are scripted failure scenarios. They cover the drill library, the current run (one at a
// time), saved runs and reports.

import * as v from 'valibot';
import { countedMeasures, type CountedRecordPage } from '../counted-records.ts';
import { decoderChoices } from './records.ts';
import type { DrillGrammar } from '../drill-grammar.ts';
import type { DrillProgress, DrillRunRecord, DrillRunSummary, DrillSummary } from '../drill-views.ts';
import { confirmedPlanSchema, type FailurePlan } from '../producer-losses.ts';
import type { FailureRun, FailureRunSummary, RunRepetition } from '../failure-runs.ts';
import { placementInputs, type PlacementLimits } from '../placement.ts';
import type { FileProblem } from '../../core/text/file-problems.ts';

const source = v.pipe(v.string(), v.maxLength(262_144));
const statedText = v.pipe(v.string(), v.maxLength(1000));
const runId = v.pipe(v.string(), v.regex(/^[a-z0-9.-]+$/));
const emptyInput = v.object({});

export const drillEndpointInputs = {
  'drill.list': emptyInput,
  /** Validates a drill file and returns its problems with line numbers. */
  'drill.check': v.object({ source }),
  'drill.grammar': emptyInput,
  /** Reports whether a valid drill can run on the open cluster, and whether it could destroy records there. */
  'drill.placement': v.object({ source }),
  /**
   * Runs a drill (a scripted failure scenario). If the drill is not suited to the current cluster, it runs on a
   * temporary one. See `needsTemporaryCluster`.
   */
  'drill.run': v.object({
    source,
    seed: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
    ...placementInputs,
    /** The user's guesses about the outcome of the run, one for each quiz question in the drill file. */
    predictions: v.optional(v.array(v.nullable(v.string()))),
    /** Confirms that the user has reviewed the commands that the drill runs. */
    mayRunPrograms: v.optional(v.boolean()),
    /** The directory in which the programs run. If it is absent or empty, they run in the engine's working directory. */
    directory: v.optional(v.pipe(v.string(), v.maxLength(4096))),
  }),
  /** Ends the run and clears its faults. */
  'drill.abort': emptyInput,
  'drill.runs': emptyInput,
  'drill.get': v.object({ runId }),
  /** Also accepts the id of a failure's run, except for `junit`. */
  'drill.report': v.object({ runId, form: v.picklist(['html', 'json', 'junit']) }),
  /** Lists the runs of the cluster's own failures, newest first. */
  'failure.list': emptyInput,
  /** Returns the run of a failure, which may still be in progress. */
  'failure.get': v.object({ runId }),
  /** Deletes a finished run with its result and its copy of lost records. */
  'failure.delete': v.object({ runId }),
  'drill.deleteRun': v.object({ runId }),
  'failure.planRepetition': v.object({ runId }),
  /** Repeats a run's failure, unless it would now affect something that the user has not `confirmed`. */
  'failure.repeat': v.object({
    runId,
    confirmed: confirmedPlanSchema,
    statedChanges: v.pipe(
      v.array(v.object({ service: statedText, activity: v.picklist(['reads', 'writes']), change: statedText })),
      v.maxLength(100),
    ),
  }),
  /** Returns the latest repetition of a run. `producers.stopRepetition` ends it. */
  'failure.repetition': emptyInput,
  /** Returns the records behind a count of a failure's run, in pages. `client` names the row, and is null for the demo. */
  'failure.records': v.object({
    runId,
    client: v.nullable(v.string()),
    measure: v.picklist(countedMeasures),
    decoders: v.optional(decoderChoices),
    skip: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  }),
} as const;

export type DrillEndpointOutputs = {
  'drill.list': readonly DrillSummary[];
  'drill.check': {
    readonly problems: readonly FileProblem[];
    readonly summary: DrillSummary | null;
    readonly canSimulate?: boolean;
  };
  'drill.grammar': DrillGrammar;
  'drill.placement': PlacementLimits;
  'drill.run': { readonly runId: string };
  'drill.abort': null;
  'drill.runs': {
    /** The progress of the current run, or null if no drill is running. */
    readonly current: DrillProgress | null;
    readonly runs: readonly DrillRunSummary[];
  };
  'drill.get': DrillRunRecord;
  'drill.report': { readonly fileName: string; readonly text: string };
  'failure.list': readonly FailureRunSummary[];
  'failure.get': FailureRun;
  'failure.delete': null;
  'drill.deleteRun': null;
  'failure.planRepetition': FailurePlan;
  'failure.repeat': null;
  'failure.repetition': RunRepetition | null;
  'failure.records': CountedRecordPage;
};
