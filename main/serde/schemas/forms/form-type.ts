// A format-independent description of the input form for a schema: each part's kind, type label and whether it is
// optional. The edited value itself remains JSON. Pure.

import { isArray, isObject, JsonNumber, printJson, type Json, type JsonObject } from '../../json/json-tree.ts';

export type FormType = { readonly words: string } & (
  | RecordForm
  | { readonly kind: 'list' | 'map'; readonly items: () => FormType }
  | ChoiceForm
  | { readonly kind: 'enum'; readonly symbols: readonly Json[] }
  | { readonly kind: 'number' | 'truth' | 'null' | 'any' }
  /** `isFree` means that any string is valid, including the empty one. */
  | { readonly kind: 'text'; readonly isFree?: boolean }
);

export type RecordForm = {
  readonly kind: 'record';
  /** Evaluated lazily, because a type can be recursive. */
  readonly fields: () => readonly FormField[];
};

export type FormField = {
  readonly name: string;
  /** An alternative field name that the writer accepts. */
  readonly alias?: string;
  readonly type: FormType;
  readonly doc: string | null;
  /** Describes the effect of omitting the field, or null if the field is required. */
  readonly absent: string | null;
  /** The name of the field's oneof. Only one field of a oneof can be set. */
  readonly oneof?: string | null;
};

/** A choice between several types, such as a union. */
export type ChoiceForm = {
  readonly kind: 'choice';
  readonly options: () => readonly FormType[];
  /** Returns the option that a value belongs to and the unwrapped value, or null if none matches. */
  readonly chosen: (value: Json) => ChosenOption | null;
  /** Returns the JSON that represents `value` as the option at `index`. */
  readonly written: (index: number, value: Json) => Json;
};
export type ChosenOption = { readonly index: number; readonly value: Json };

/** Whether the type has nested fields and therefore needs a wide layout. */
export function needsWideLayout(type: FormType, depth = 0): boolean {
  if (type.kind === 'record' || depth > broadDepthMax) return true;
  if (type.kind === 'list' || type.kind === 'map') return needsWideLayout(type.items(), depth + 1);
  return type.kind === 'choice' && type.options().some((option) => needsWideLayout(option, depth + 1));
}

/** Bounds the recursion, since list types can nest indefinitely. */
const broadDepthMax = 3;

/**
 * Returns the initial value for a type, such as an empty string or list. A record starts with only its required
 * containers and constants.
 */
export function initialFormValue(type: FormType, depth = 0): Json {
  switch (type.kind) {
    case 'record': {
      const blank = new Map<string, Json>();
      for (const field of type.fields()) {
        if (field.absent === null && needsNoInput(field.type) && depth < blankDepthMax) {
          blank.set(field.name, initialFormValue(field.type, depth + 1));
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
      return option === undefined ? null : type.written(index, initialFormValue(option, depth + 1));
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

/** Bounds the recursion for a type that requires itself. */
const blankDepthMax = 5;

/**
 * Whether the form needs no input for the type itself, because the type is a record, list, map or single-valued enum.
 */
function needsNoInput(type: FormType): boolean {
  if (type.kind === 'enum') return type.symbols.length === 1;
  return type.kind === 'record' || type.kind === 'list' || type.kind === 'map';
}

/** Returns the field's value under its name or alias, or undefined if it is omitted. */
export function findFieldValue(value: Json | undefined, { name, alias }: FormField): Json | undefined {
  if (!isObject(value)) return undefined;
  return value.has(name) || alias === undefined ? value.get(name) : value.get(alias);
}

/** Returns the members that are not in the schema. */
export function findUnknownMembers(
  value: JsonObject,
  fields: readonly FormField[],
): readonly (readonly [string, Json])[] {
  return [...value].filter(([key]) => !fields.some(({ name, alias }) => name === key || alias === key));
}

/**
 * Sets a field, inserting it in schema order and clearing the rest of its oneof. An undefined `next` removes the field.
 */
export function withFieldValue(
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
  const previousIndex = kept.findLastIndex(([key]) => before.some((each) => isOf(each, key)));
  return new Map(kept.toSpliced(previousIndex + 1, 0, [field.name, next]));
}

/** Whether a possibly incomplete value could belong to this type. */
export function mayMatchType(type: FormType, value: Json): boolean {
  switch (type.kind) {
    case 'record':
      return (
        isObject(value) &&
        type.fields().every((field) => {
          const member = findFieldValue(value, field);
          return member === undefined || field.type.kind !== 'enum' || mayMatchType(field.type, member);
        })
      );
    case 'list':
      return isArray(value);
    case 'map':
      return isObject(value);
    case 'choice':
      return type.options().some((option) => mayMatchType(option, value));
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

/** Parses the input of a number field. Invalid input stays a string, so that the writer's error can quote it. */
export function parseNumberInput(text: string): Json {
  return /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(text.trim()) ? new JsonNumber(text.trim()) : text;
}
