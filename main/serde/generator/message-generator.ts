// Generates messages from a plan that describes keys, values and the key distribution. Each message depends only on the
// seed and its index, so that a run can be repeated or resumed. Pure.

import { encodeUtf8 } from '../../core/bytes.ts';
import { isObject, JsonProblem, parseJson, printJson, type Json } from '../json/json-tree.ts';
import { addConfluentFraming } from '../schemas/framing.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import { createMessageWriter, type WriterSchema } from '../schemas/message-writer.ts';
import type { Random } from './field-values.ts';
import { hotKeyCountBySkew, hotKeyTrafficShare, type KeySkew } from './key-skews.ts';
import { fillTemplate } from './text-template.ts';
import { createValueGenerator } from './value-generator.ts';

/** How to generate a key or value: from a schema, or from a template with placeholders. */
export type KeyOrValuePlan =
  | {
      readonly kind: 'schema';
      /** If the schema has no id, messages are written without framing. */
      readonly schema: WriterSchema & { readonly id: number | null };
      readonly message: string | null;
    }
  | { readonly kind: 'template'; readonly template: string };

export type MessagePlan = {
  readonly value: KeyOrValuePlan;
  /** `field` copies the key from that field of the value. `number` generates key-1, key-2 and so on. */
  readonly key:
    KeyOrValuePlan | { readonly kind: 'field'; readonly field: string } | { readonly kind: 'number' | 'none' };
  readonly keyCount: number;
  readonly skew: KeySkew;
  readonly seed: string;
};

export type GeneratedMessage = { readonly key: Uint8Array | null; readonly value: Uint8Array };

/** How many values to sample when looking for the key field, since optional fields appear only in some. */
const samples = 20;

type MakePart = (
  random: Random,
  key: string | null,
) => { readonly value: Json; readonly bytes: (value: Json) => Uint8Array };

/**
 * `randomOf` must return a deterministic random source for its arguments. Throws InvalidSchema. The returned function
 * throws InvalidSchema or ValueProblem.
 */
export function createMessageGenerator(
  plan: MessagePlan,
  randomOf: (...words: (string | number)[]) => Random,
): (index: number) => GeneratedMessage {
  const { key, seed } = plan;
  const makeText = partMaker(plan.value);
  const makeValue: MakePart = key.kind === 'field' ? (...given) => withFields(makeText(...given)) : makeText;
  if (key.kind === 'field') {
    requireField(
      key.field,
      Array.from({ length: samples }, (_, index) => makeValue(randomOf(seed, 'sample', index), null).value),
    );
  }
  const makeKey = key.kind === 'schema' || key.kind === 'template' ? partMaker(key, 'key id') : null;
  return (index) => {
    const random = randomOf(seed, 'message', index);
    const number = keyNumber(plan, random);
    const randomOfKey = (): Random => randomOf(seed, 'key', number);
    const madeKey = key.kind === 'number' ? plainKey(number) : (makeKey?.(randomOfKey(), null) ?? null);
    const keyText = madeKey && textOf(madeKey.value);
    const made = makeValue(random, keyText);
    if (key.kind !== 'field') {
      return { key: madeKey && madeKey.bytes(madeKey.value), value: made.bytes(made.value) };
    }
    // Derive the key field from the key number, so that it is identical in all messages with that key.
    const own = memberOf(makeValue(randomOfKey(), null).value, key.field);
    const value = own === undefined || !isObject(made.value) ? made.value : new Map([...made.value, [key.field, own]]);
    return { key: own === undefined || own === null ? null : encodeUtf8(textOf(own)), value: made.bytes(value) };
  };
}

/** Parses a template's output as JSON if possible, so that a field can be used as the key. */
function withFields(made: ReturnType<MakePart>): ReturnType<MakePart> {
  if (typeof made.value !== 'string') return made;
  try {
    return { ...made, value: parseJson(made.value) };
  } catch (error) {
    if (error instanceof JsonProblem) return made;
    throw error;
  }
}

/** Throws if no sampled value has the field. Otherwise a typo in its name would send every message without a key. */
function requireField(field: string, values: readonly Json[]): void {
  if (values.some((value) => memberOf(value, field) !== undefined)) return;
  const names = new Set(values.flatMap((value) => (isObject(value) ? [...value.keys()] : [])));
  const there = names.size === 0 ? 'they have no fields' : `there are ${[...names].join(', ')}`;
  throw new InvalidSchema(`the values have no field "${field}" for the key; ${there}`);
}

function partMaker(plan: KeyOrValuePlan, name = ''): MakePart {
  if (plan.kind === 'template') {
    return (random, key) => ({
      value: fillTemplate(plan.template, random, key),
      bytes: (value) => encodeUtf8(textOf(value)),
    });
  }
  const generate = createValueGenerator(plan.schema, plan.message, name);
  const { write, places } = createMessageWriter(plan.schema).writing(plan.message);
  const { id } = plan.schema;
  const bytes = (value: Json): Uint8Array =>
    id === null ? write(value) : addConfluentFraming(id, places, write(value));
  return (random) => ({ value: generate(random), bytes });
}

function plainKey(number: number): ReturnType<MakePart> {
  return { value: `key-${number + 1}`, bytes: (value) => encodeUtf8(textOf(value)) };
}

function keyNumber({ keyCount, skew }: MessagePlan, random: Random): number {
  const hot = skew === 'even' ? 0 : Math.min(keyCount, hotKeyCountBySkew[skew]);
  return random.next() < (hot === 0 ? 0 : hotKeyTrafficShare) ? random.below(hot) : random.below(keyCount);
}

function memberOf(value: Json, name: string): Json | undefined {
  return isObject(value) ? value.get(name) : undefined;
}

function textOf(value: Json): string {
  return typeof value === 'string' ? value : printJson(value);
}
