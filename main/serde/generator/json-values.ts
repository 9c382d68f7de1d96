// Generates a candidate value for a JSON Schema. Combinations of keywords are not fully solved, so the caller validates
// the value and retries. Pure.

import { isArray, isObject, JsonNumber, type Json, type JsonObject } from '../json/json-tree.ts';
import { mergeSchemas, resolveReference } from '../schemas/json/json-parts.ts';
import { isoOfNanoseconds } from '../schemas/date-times.ts';
import { singular } from './avro-values.ts';
import type { FieldValues } from './field-values.ts';
import { textMatching } from './pattern-text.ts';

/** Beyond this depth, only required properties and items are generated. */
const depthMax = 4;
const nullShare = 0.1;

export class JsonValues {
  readonly #root: Json;

  constructor(root: Json) {
    this.#root = root;
  }

  value(values: FieldValues, name = ''): Json {
    return this.#value(this.#root, values, name, 0);
  }

  #value(schema: Json, values: FieldValues, name: string, depth: number): Json {
    const whole = this.#resolved(schema, values, depth);
    if (whole.has('const')) return whole.get('const') ?? null;
    for (const keyword of ['enum', 'examples']) {
      const choices = whole.get(keyword);
      if (isArray(choices) && choices.length > 0) return values.pick(choices);
    }
    switch (typeFor(whole, values)) {
      case 'object':
        return this.#object(whole, values, depth);
      case 'array':
        return this.#array(whole, values, name, depth);
      case 'integer':
        return numberFor(whole, values, name, true);
      case 'number':
        return numberFor(whole, values, name, false);
      case 'boolean':
        return values.truth(name);
      case 'null':
        return null;
      default:
        return textFor(whole, values, name);
    }
  }

  /** Merges the schema with its `$ref`, its `allOf` parts and one randomly chosen branch of `anyOf` and `oneOf`. */
  #resolved(schema: Json, values: FieldValues, depth: number, steps = 0): JsonObject {
    if (!isObject(schema) || steps > 50) return new Map();
    const { allOf, anyOf, oneOf, $ref } = Object.fromEntries(schema) as Readonly<Record<string, Json | undefined>>;
    const parts: Json[] = isArray(allOf) ? [...allOf] : [];
    if (typeof $ref === 'string') parts.push(resolveReference(this.#root, $ref));
    for (const choices of [anyOf, oneOf]) {
      if (!isArray(choices) || choices.length === 0) continue;
      const filled = choices.filter((each) => !(isObject(each) && each.get('type') === 'null'));
      const hasNull = filled.length < choices.length;
      const isNull = hasNull && (filled.length === 0 || depth > depthMax || values.random.next() < nullShare);
      parts.push(isNull ? new Map([['type', 'null']]) : values.pick(filled));
    }
    return parts.reduce<JsonObject>(
      (whole, part) => mergeSchemas(whole, this.#resolved(part, values, depth, steps + 1)),
      schema,
    );
  }

  #object(schema: JsonObject, values: FieldValues, depth: number): Json {
    const properties = schema.get('properties');
    const required = schema.get('required');
    const isNeeded = (name: string): boolean => isArray(required) && required.includes(name);
    const members = isObject(properties) ? [...properties] : [];
    const made = new Map<string, Json>();
    for (const [name, each] of members) {
      if (each === false || (depth > depthMax && !isNeeded(name))) continue;
      made.set(name, this.#value(each, values, name, depth + 1));
    }
    const rest = schema.get('additionalProperties') ?? true;
    for (const name of isArray(required) ? required : []) {
      if (typeof name === 'string' && !made.has(name)) made.set(name, this.#value(rest, values, name, depth + 1));
    }
    if (members.length === 0 && isObject(rest)) made.set(values.text('word'), this.#value(rest, values, '', depth + 1));
    return made;
  }

  #array(schema: JsonObject, values: FieldValues, name: string, depth: number): Json {
    const [items, prefix] = [schema.get('items'), schema.get('prefixItems')];
    const first = isArray(prefix) ? prefix : isArray(items) ? items : [];
    const rest = isArray(items) ? (schema.get('additionalItems') ?? true) : (items ?? true);
    const least = Math.max(limitOf(schema, 'minItems') ?? 0, first.length);
    const most = limitOf(schema, 'maxItems') ?? Infinity;
    const wanted = depth > depthMax ? least : Math.max(least, first.length > 0 ? 0 : 1 + values.random.below(3));
    return Array.from({ length: Math.min(most, wanted) }, (_, index) =>
      this.#value(first[index] ?? rest, values, singular(name), depth + 1),
    );
  }
}

function typeFor(schema: JsonObject, values: FieldValues): string {
  const type = schema.get('type');
  if (typeof type === 'string') return type;
  if (isArray(type)) {
    const filled = type.filter((each) => each !== 'null');
    return filled.length === 0 || (filled.length < type.length && values.random.next() < nullShare)
      ? 'null'
      : String(values.pick(filled));
  }
  if (schema.has('properties') || schema.has('required') || schema.has('additionalProperties')) return 'object';
  if (schema.has('items') || schema.has('prefixItems') || schema.has('minItems')) return 'array';
  return schema.has('minimum') || schema.has('maximum') || schema.has('multipleOf') ? 'number' : 'string';
}

function limitOf(schema: JsonObject, keyword: string): number | null {
  const value = schema.get(keyword);
  return value instanceof JsonNumber ? Number(value.text) : null;
}

function numberFor(schema: JsonObject, values: FieldValues, name: string, isWhole: boolean): Json {
  const step = limitOf(schema, 'multipleOf');
  const edge = isWhole ? 1 : 0.01;
  // Draft 4 uses a boolean `exclusiveMinimum` together with `minimum`.
  const isOpen = (keyword: string): boolean => schema.get(keyword) === true;
  const above = limitOf(schema, 'exclusiveMinimum') ?? (isOpen('exclusiveMinimum') ? limitOf(schema, 'minimum') : null);
  const below = limitOf(schema, 'exclusiveMaximum') ?? (isOpen('exclusiveMaximum') ? limitOf(schema, 'maximum') : null);
  const max = below === null ? (limitOf(schema, 'maximum') ?? Number.MAX_SAFE_INTEGER) : below - edge;
  const min = above === null ? (limitOf(schema, 'minimum') ?? -Number.MAX_SAFE_INTEGER) : above + edge;
  const number = values.number(name, { isWhole, min, max });
  if (step === null || step <= 0) return new JsonNumber(number);
  const digits = /\.(\d+)$/.exec(String(step))?.[1]?.length ?? 0;
  return new JsonNumber((Math.ceil(Math.max(Number(number), min) / step) * step).toFixed(digits));
}

function textFor(schema: JsonObject, values: FieldValues, name: string): string {
  const pattern = schema.get('pattern');
  const matching = typeof pattern === 'string' ? textMatching(pattern, values.random) : null;
  if (matching !== null) return matching;
  const text = formatted(String(schema.get('format')), values, name) ?? values.text(name);
  const min = limitOf(schema, 'minLength') ?? 0;
  const max = limitOf(schema, 'maxLength') ?? Infinity;
  return text.padEnd(min, ' and so on').slice(0, max);
}

function formatted(format: string, values: FieldValues, name: string): string | null {
  const moment = (): string => isoOfNanoseconds(BigInt(values.moment(name)) * 1_000_000n) ?? '';
  switch (format) {
    case 'date-time':
      return moment();
    case 'date':
      return moment().slice(0, 10);
    case 'time':
      return moment().slice(11);
    case 'duration':
      return `PT${1 + values.random.below(59)}M`;
    case 'email':
    case 'uuid':
      return values.text(format);
    case 'uri':
    case 'url':
    case 'iri':
    case 'uri-reference':
      return values.text('url');
    case 'hostname':
      return values.text('host');
    case 'ipv4':
      return values.text('ip');
    case 'ipv6':
      return `2001:db8::${1 + values.random.below(9999)}`;
    default:
      return null;
  }
}
