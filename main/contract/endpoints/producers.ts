// Endpoints of the Producers screen, which lists preset producer configurations and benchmarks them.

import * as v from 'valibot';
import { producerLibraries, type ProducerConfigCheckView } from '../producer-config-views.ts';
import type {
  ProducerBenchmarkView,
  ProducerHistoryView,
  ProducerPresetView,
  ProducerProofView,
} from '../producer-views.ts';
import type { ObservedProducer } from '../observed-producers.ts';
import { confirmedPlanSchema, writerSchema, type ProducerLoss, type RepetitionPlan } from '../producer-losses.ts';
import { placementInputs } from '../placement.ts';

const name = v.pipe(v.string(), v.maxLength(1000));
const count = v.pipe(v.number(), v.integer(), v.minValue(1));
/** The text can hold addresses and secrets. The engine keeps only the producer settings that it derives from it. */
const config = v.object({
  text: v.pipe(v.string(), v.maxLength(1_048_576)),
  fileName: v.optional(name),
  library: v.optional(v.picklist(producerLibraries)),
  profile: v.optional(name),
  topic: v.optional(v.object({ replicas: count, minInSyncReplicas: count })),
});

/** The verdict that a preset had in its own client library when it was saved. */
export const presetVerdictSchema = v.object({ library: name, isSafe: v.boolean(), summary: v.string() });
const deletedPreset = v.object({
  name,
  definition: v.record(name, v.unknown()),
  verdict: v.optional(presetVerdictSchema),
});

export const producerEndpointInputs = {
  /** Returns the clients that have written since a local cluster was started. */
  'producers.history': v.object({}),
  /** Returns the user's recent producers, weakest first. Only a local cluster can observe them. */
  'producers.observed': v.object({}),
  /** Returns the latest real loss of each producer of a local cluster. */
  'producers.losses': v.object({}),
  'producers.planRepetition': writerSchema,
  /** Repeats the failure behind a loss, unless it would now affect something that the user has not `confirmed`. */
  'producers.repeatFailure': v.object({
    ...writerSchema.entries,
    confirmed: confirmedPlanSchema,
  }),
  /** Responds when the failure has been repaired. */
  'producers.stopRepetition': v.object({}),
  'producers.presets': v.object({}),
  'producers.measurements': v.object({}),
  'producers.measure': v.object({
    ...placementInputs,
    presets: v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(100)),
    /** The settings of those `presets` that the cluster does not have, such as an observed producer's. */
    definitions: v.optional(v.record(name, v.record(name, name))),
    withKill: v.boolean(),
    /**
     * The duration of a preset's throughput phase, summed over all rounds. The latency phase has the same duration. A
     * larger value also lengthens the phase in which a broker is killed.
     */
    seconds: v.optional(v.pipe(v.number(), v.minValue(0.5), v.maxValue(60))),
    recordBytes: v.pipe(v.number(), v.integer(), v.minValue(120), v.maxValue(100_000)),
  }),
  'producers.cancel': v.object({}),
  'producers.checkConfig': config,
  /** Writes the settings that the brokers saw in a client's requests as a configuration. */
  'producers.observedConfig': v.object({
    acks: v.number(),
    delivery: v.nullable(v.picklist(['plain', 'idempotent', 'transactional'])),
    timeoutMs: v.optional(v.number()),
  }),
  'producers.savePreset': v.object({ name, config, replace: v.boolean() }),
  'producers.deletePreset': v.object({ name }),
  /** Undoes a deletion, given its response. It never replaces a preset. */
  'producers.restorePreset': deletedPreset,
  /** Starts a proof, which is a drill on a temporary cluster. `drill.abort` stops it. */
  'producers.prove': config,
  'producers.proof': v.object({}),
} as const;

export type ProducerEndpointOutputs = {
  'producers.history': ProducerHistoryView;
  'producers.observed': readonly ObservedProducer[];
  'producers.losses': readonly ProducerLoss[];
  'producers.planRepetition': RepetitionPlan;
  'producers.repeatFailure': null;
  'producers.stopRepetition': null;
  'producers.presets': readonly ProducerPresetView[];
  'producers.measurements': ProducerBenchmarkView;
  'producers.measure': null;
  'producers.cancel': null;
  /** `canRun` is true if the settings are known and valid, so that they can be proven and saved. */
  'producers.checkConfig': ProducerConfigCheckView & { readonly canRun: boolean };
  'producers.observedConfig': string;
  'producers.savePreset': null;
  'producers.deletePreset': v.InferOutput<typeof deletedPreset>;
  'producers.restorePreset': null;
  'producers.prove': ProducerProofView;
  /** The latest proof, or null if there has been none. */
  'producers.proof': ProducerProofView | null;
};
