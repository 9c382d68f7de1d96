// Endpoints for probes, which inject faults into a user's program to test its delivery guarantee. One probe runs at a
// time, on a dedicated cluster.

import * as v from 'valibot';
import type { ExternalVariable } from '../declared-services.ts';
import {
  deliveryGuarantees,
  probeRecordLengthMax,
  type ProbeReport,
  type ProbeSummary,
  type ProbeView,
} from '../probe-views.ts';
import { portSchema, recordIdKinds } from '../program-settings.ts';

const nonEmptyText = v.pipe(v.string(), v.minLength(1), v.maxLength(4096));
const topic = v.pipe(
  v.string(),
  v.regex(/^(?!\.{1,2}$)[A-Za-z0-9._-]{1,200}$/, 'a topic name may contain only letters, digits, ".", "_" and "-"'),
);
const topics = v.union([topic, v.pipe(v.array(topic), v.maxLength(20))]);
const helperCommand = v.optional(v.pipe(v.array(v.string()), v.minLength(1)));
const probeId = v.pipe(v.string(), v.regex(/^[a-z0-9]+$/));
const emptyInput = v.object({});

export const probeEndpointInputs = {
  /** Fills in the probe of a declared service, whose commands the user must have accepted. It starts nothing. */
  'probe.planService': v.object({ name: nonEmptyText }),
  'probe.start': v.object({
    /** The declared service that the command belongs to, under which the result is listed. */
    service: v.optional(nonEmptyText),
    /** The program and its arguments. `{bootstrap}` is replaced with the cluster's address. */
    command: v.pipe(v.array(v.pipe(v.string(), v.maxLength(4096))), v.minLength(1), v.maxLength(256)),
    /** The working directory. Defaults to the directory in which Highwater was started. */
    directory: v.optional(nonEmptyText),
    env: v.optional(v.record(v.string(), v.string())),
    from: v.optional(topics),
    to: v.optional(topics),
    match: v.optional(nonEmptyText),
    check: helperCommand,
    verify: helperCommand,
    reset: helperCommand,
    send: helperCommand,
    key: v.optional(nonEmptyText),
    headers: v.optional(v.record(v.string(), v.string())),
    ids: v.optional(v.picklist(recordIdKinds)),
    schema: v.optional(nonEmptyText),
    message: v.optional(nonEmptyText),
    file: v.optional(nonEmptyText),
    port: v.optional(portSchema),
    registryPort: v.optional(portSchema),
    record: v.optional(v.pipe(v.string(), v.maxLength(probeRecordLengthMax))),
    /** Selects the moments whose names contain this text. */
    only: v.optional(nonEmptyText),
    ready: v.optional(nonEmptyText),
    promise: v.picklist(deliveryGuarantees),
    partitions: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(12)),
    /**
     * How long to test the user's program. After this time, the test of the current fault finishes, but no other is
     * started.
     */
    forMs: v.pipe(v.number(), v.minValue(1000), v.maxValue(3_600_000)),
  }),
  /** Stops testing the user's program, and keeps the results found so far. */
  'probe.stop': emptyInput,
  'probe.list': emptyInput,
  'probe.get': v.object({ probeId }),
  /** Deletes a saved probe with its replays. */
  'probe.delete': v.object({ probeId }),
  /**
   * Exports the report of a fault-injection test of the user's program. The `drill` format is a scenario file that
   * reproduces one injected fault. `index` selects that fault, and defaults to the most reproducible example of the
   * most frequent problem.
   */
  'probe.report': v.object({
    probeId,
    form: v.picklist(['html', 'json', 'drill']),
    index: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  }),
} as const;

export type ServiceProbePlan = {
  readonly request: v.InferOutput<(typeof probeEndpointInputs)['probe.start']> & Record<'from' | 'to', string[]>;
  /** The reason why the request is incomplete, with the option of `highwater probe` that would complete it. */
  readonly obstacle: { readonly text: string; readonly option: 'in' | 'out' | 'send' | 'record' | 'schema' } | null;
  /** The inherited addresses of other machines, which the user must accept before the start. */
  readonly external?: readonly ExternalVariable[];
};

export type ProbeEndpointOutputs = {
  'probe.planService': ServiceProbePlan;
  'probe.delete': null;
  'probe.start': { readonly probeId: string };
  'probe.stop': null;
  'probe.list': { readonly current: ProbeView | null; readonly probes: readonly ProbeSummary[] };
  'probe.get': ProbeReport;
  'probe.report': { readonly fileName: string; readonly text: string };
};
