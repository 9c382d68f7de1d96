// What a form offers for a value of a schema, whatever the format is: each part with its kind, its type in words and what may be left
// out. The value itself stays JSON. Pure.

import { isArray, isObject, JsonNumber, printJson, type Json, type JsonObject } from '../../json/json-tree.ts';

export type FormType = { readonly words: string } & (
  | RecordForm
  | { readonly kind: 'list' | 'map'; readonly items: () => FormType }
  | ChoiceForm
  | { readonly kind: 'enum'; readonly symbols: readonly Json[] }
  | { readonly kind: 'number' | 'truth' | 'null' | 'any' }
  /** `isFree`: any text will do, the empty one included. */
  | { readonly kind: 'text'; readonly isFree?: boolean }
);

export type RecordForm = {
  readonly kind: 'record';
  /** Asked for when they are shown: a type may hold itself. */
  readonly fields: () => readonly FormField[];
};

export type FormField = {
  readonly name: string;
  /** Another name that the writer takes. */
  readonly alias?: string;
  readonly type: FormType;
  readonly doc: string | null;
  /** What it means to leave the field out; null: it is needed. */
  readonly absent: string | null;
  /** Of the fields with the same name here only one can be set. */
  readonly oneof?: string | null;
};

/** Several types may stand here, as in a union. */
export type ChoiceForm = {
  readonly kind: 'choice';
  readonly options: () => readonly FormType[];
  /** Which option the value is written as, and the value without the option's name; null: none fits. */
  readonly chosen: (value: Json) => ChosenOption | null;
  /** How a value of this option is written. */
  readonly written: (index: number, value: Json) => Json;
};
export type ChosenOption = { readonly index: number; readonly value: Json };

/** Whether it has fields of its own inside, which need room. */
export function isBroad(type: FormType, depth = 0): boolean {
  if (type.kind === 'record' || depth > broadDepthMax) return true;
  if (type.kind === 'list' || type.kind === 'map') return isBroad(type.items(), depth + 1);
  return type.kind === 'choice' && type.options().some((option) => isBroad(option, depth + 1));
}

/** Lists may hold lists without an end. */
const broadDepthMax = 3;

/** What is there before anybody types. Only what has no other beginning: an empty text, a list without items. */
export function blankOf(type: FormType, depth = 0): Json {
  switch (type.kind) {
    case 'record': {
      const blank = new Map<string, Json>();
      for (const field of type.fields()) {
        if (field.absent === null && isSurrounding(field.type) && depth < blankDepthMax) {
          blank.set(field.name, blankOf(field.type, depth + 1));
        }
      }
      return blank;
    }
    case 'list':
      return [];
    case 'map':
      return new Map();
    case 'choice': {
      const options = type.options();
      const index = Math.max(
        0,
        options.findIndex(({ kind }) => kind !== 'null'),
      );
      const option = options[index];
      return option === undefined ? null : type.written(index, blankOf(option, depth + 1));
    }
    case 'enum':
      return type.symbols[0] ?? null;
    case 'truth':
      return false;
    case 'number':
      return new JsonNumber('0');
    case 'text':
      return '';
    case 'null':
    case 'any':
      return null;
  }
}

/** A type that needs itself has no end. */
const blankDepthMax = 5;

/** Its own value says nothing: what is inside does. */
function isSurrounding(type: FormType): boolean {
  if (type.kind === 'enum') return type.symbols.length === 1;
  return type.kind === 'record' || type.kind === 'list' || type.kind === 'map';
}

/** The field's value under either of its names; undefined: it is left out. */
export function memberOf(value: Json | undefined, { name, alias }: FormField): Json | undefined {
  if (!isObject(value)) return undefined;
  return value.has(name) || alias === undefined ? value.get(name) : value.get(alias);
}

/** Members that the schema does not know. */
export function oddMembers(value: JsonObject, fields: readonly FormField[]): readonly (readonly [string, Json])[] {
  return [...value].filter(([key]) => !fields.some(({ name, alias }) => name === key || alias === key));
}

/** New members stand where the schema has them; undefined leaves the field out. */
export function withMember(
  value: Json | undefined,
  fields: readonly FormField[],
  field: FormField,
  next: Json | undefined,
): JsonObject {
  const members = isObject(value) ? [...value] : [];
  const isOf = ({ name, alias }: FormField, key: string): boolean => key === name || key === alias;
  const isRival = (key: string): boolean =>
    next !== undefined &&
    Boolean(field.oneof) &&
    fields.some((other) => other.name !== field.name && other.oneof === field.oneof && isOf(other, key));
  const kept = members.filter(([key]) => !isRival(key));
  const at = kept.findIndex(([key]) => isOf(field, key));
  if (next === undefined) return new Map(kept.filter(([key]) => !isOf(field, key)));
  if (at >= 0) return new Map(kept.map(([key, each], index) => [key, index === at ? next : each]));
  const before = fields.slice(
    0,
    fields.findIndex(({ name }) => name === field.name),
  );
  const place = kept.findLastIndex(([key]) => before.some((each) => isOf(each, key)));
  return new Map(kept.toSpliced(place + 1, 0, [field.name, next]));
}

/** Whether a value may be meant as this type, though it need not be whole yet. */
export function couldBe(type: FormType, value: Json): boolean {
  switch (type.kind) {
    case 'record':
      return (
        isObject(value) &&
        type.fields().every((field) => {
          const member = memberOf(value, field);
          return member === undefined || field.type.kind !== 'enum' || couldBe(field.type, member);
        })
      );
    case 'list':
      return isArray(value);
    case 'map':
      return isObject(value);
    case 'choice':
      return type.options().some((option) => couldBe(option, value));
    case 'enum':
      return type.symbols.some((symbol) => printJson(symbol) === printJson(value));
    case 'truth':
      return typeof value === 'boolean';
    case 'number':
      return value instanceof JsonNumber;
    case 'text':
      return typeof value === 'string';
    case 'null':
      return value === null;
    case 'any':
      return true;
  }
}

/** What a person typed into a field for numbers. What is none stays a text, so that it is refused in its own words. */
export function typedNumber(text: string): Json {
  return /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(text.trim()) ? new JsonNumber(text.trim()) : text;
}
