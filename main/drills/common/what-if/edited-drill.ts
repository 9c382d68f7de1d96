// The type of a drill file that is being edited. It names the keys that an edit reads or writes. The value keeps all its
// other keys, in their order and without defaults, so that printing it changes only the edited lines.

import * as v from 'valibot';
import { readYamlMap } from '../../../serde/yaml/edit-yaml.ts';

const number = v.optional(v.number());
const text = v.optional(v.string());
const map = v.record(v.string(), v.unknown());
const settings = v.optional(v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])));

const cluster = v.object({
  brokers: number,
  racks: v.optional(v.array(v.union([v.string(), v.number()]))),
  controllers: number,
  voters: v.optional(v.array(v.number())),
  offsetsReplicas: v.optional(v.array(v.number())),
  activeController: number,
  profile: text,
});

const topic = v.object({
  partitions: number,
  replicationFactor: number,
  replicas: v.optional(v.array(v.array(v.number()))),
  leadBy: v.optional(v.unknown()),
  without: v.optional(v.unknown()),
  rotateLeaders: v.optional(v.boolean()),
  configs: settings,
});

const producer = v.object({ topic: text, preset: text, timeouts: text, settings, keys: v.optional(v.unknown()) });
const group = v.object({
  topic: v.string(),
  members: number,
  protocol: text,
  assignor: text,
  offsetReset: text,
  settings,
  deadLetters: text,
  background: v.optional(v.boolean()),
  maxPollInterval: v.optional(v.unknown()),
});
const condition = v.object({ inSync: v.optional(v.object({ of: v.string(), size: v.number() })) });

const step = v.object({
  wait: v.optional(v.union([v.string(), v.number(), condition])),
  rollingRestart: v.optional(v.object({ between: v.optional(condition) })),
});

const editedDrillSchema = v.object({
  name: v.string(),
  title: v.string(),
  teaches: text,
  cluster: v.optional(cluster),
  topics: v.record(v.string(), topic),
  presets: v.optional(map),
  producers: v.optional(v.record(v.string(), producer)),
  groups: v.optional(v.record(v.string(), group)),
  copiers: v.optional(v.record(v.string(), v.object({ mode: text }))),
  steps: v.array(step),
  expect: v.optional(map),
  remedy: v.optional(v.object({ say: v.string(), change: map, expect: map })),
});

export type EditedDrill = v.InferInput<typeof editedDrillSchema>;
export type EditedTopic = v.InferInput<typeof topic>;
export type EditedProducer = v.InferInput<typeof producer>;
export type EditedStep = v.InferInput<typeof step>;
export type EditedCondition = v.InferInput<typeof condition>;

/** Returns null if the text is not a drill file, which is the case for the source of some saved runs. */
export function readEditedDrill(source: string): EditedDrill | null {
  const file: unknown = readYamlMap(source);
  return v.is(editedDrillSchema, file) ? file : null;
}

/** Throws if the value is not a drill file. */
export function requireEditedDrill(file: unknown): EditedDrill {
  if (v.is(editedDrillSchema, file)) return file;
  throw new Error('the drill cannot be changed, because it is not a valid drill file');
}
