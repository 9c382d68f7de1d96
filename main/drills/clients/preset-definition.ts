// The form in which a user's own preset is written in a project file, a drill file and the list of saved presets. It has
// no place for free text, so it can never hold an address or a secret.

import * as v from 'valibot';
import { presetVerdictSchema } from '../../contract/endpoints/producers.ts';
import {
  findProducerPreset,
  kafkaDefaults,
  producerPropertyNames,
  type ProducerSettingName,
  type ProducerSettings,
} from './producer-presets.ts';

/** Kafka takes every value as text, so a quoted number or flag is accepted too. */
const quoted = <const Value extends number | boolean>(...values: readonly Value[]) =>
  v.pipe(
    v.picklist(values.map(String)),
    v.transform((text) => JSON.parse(text) as Value),
  );
const quotedNumber = v.pipe(v.string(), v.regex(/^-?\d+$/, 'must be a number'), v.transform(Number));
const atLeast = (min: number) =>
  v.optional(v.pipe(v.union([v.number(), quotedNumber], 'must be a number'), v.minValue(min)));

export const presetNameSchema = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9][a-z0-9-]{0,48}$/, 'a name must be at most 49 lower-case letters, digits and "-"'),
  v.check((name) => name !== 'constructor', 'this name is reserved'),
  v.check((name) => findProducerPreset(name) === null, 'this name belongs to a built-in preset'),
);

const definitionSchema = v.pipe(
  v.strictObject({
    acks: v.optional(v.union([v.picklist(['all', -1, 1, 0]), quoted(-1, 1, 0)], 'must be all, -1, 1 or 0')),
    'enable.idempotence': v.optional(v.union([v.boolean(), quoted(true, false)], 'must be true or false')),
    retries: atLeast(0),
    'max.in.flight.requests.per.connection': atLeast(1),
    'linger.ms': atLeast(0),
    'batch.size': atLeast(0),
    'compression.type': v.optional(v.picklist(['none', 'gzip', 'snappy', 'lz4', 'zstd'])),
    'delivery.timeout.ms': atLeast(0),
    'request.timeout.ms': atLeast(0),
    'buffer.memory': atLeast(0),
    'retry.backoff.ms': atLeast(0),
    'retry.backoff.max.ms': atLeast(0),
  }),
  v.check(
    (given) => given['enable.idempotence'] !== true || (given.acks !== 0 && given.acks !== 1),
    'an idempotent producer needs acks: all',
  ),
);

export const presetDefinitionsSchema = v.record(presetNameSchema, definitionSchema);
export type PresetDefinition = v.InferOutput<typeof definitionSchema>;
export type PresetDefinitions = Readonly<Record<string, PresetDefinition>>;

/** Java's settings cannot express every risk of another library, so the verdict of each saved preset is stored too. */
export const presetVerdictsSchema = v.record(presetNameSchema, presetVerdictSchema);
export type PresetVerdicts = v.InferOutput<typeof presetVerdictsSchema>;

/** Fills in the Java producer's defaults. As in Java, idempotence is off unless acks and retries allow it. */
export function resolvePresetDefinition(given: PresetDefinition): ProducerSettings {
  const acks = given.acks === undefined || given.acks === -1 ? 'all' : given.acks;
  const entries = Object.entries(producerPropertyNames).flatMap(([name, property]) => {
    const value = given[property as keyof PresetDefinition];
    return value === undefined ? [] : [[name, value]];
  });
  const implied = { enableIdempotence: acks === 'all' && given.retries !== 0 };
  return { ...kafkaDefaults, ...implied, ...(Object.fromEntries(entries) as Partial<ProducerSettings>), acks };
}

/** Lists every setting, so that the definition keeps its meaning if a default changes. */
export function toPresetDefinition(settings: ProducerSettings): PresetDefinition {
  const names = Object.keys(producerPropertyNames) as ProducerSettingName[];
  return Object.fromEntries(names.map((name) => [producerPropertyNames[name], settings[name]]));
}
