// Comparison operators and functions of filter expressions. Numbers and decimals are compared exactly, times as points
// in time, and strings by character. Pure.

import { compareNumbers } from '../../serde/json/exact-number.ts';
import { JsonNumber } from '../../serde/json/json-tree.ts';
import { DecimalValue, MembersWithDefaults, TimeValue } from '../../serde/schemas/typed-values.ts';
import { compareWithLiteral, type TimeLiteral, parseTimePoint, timePointOfMs } from './filter-moments.ts';

/** A string literal that spells a date or time. It acts as a time when compared with one, and as text otherwise. */
export class DateLiteral {
  readonly text: string;
  readonly literal: TimeLiteral;
  readonly hasZone: boolean;

  constructor(text: string, literal: TimeLiteral) {
    this.text = text;
    this.literal = literal;
    this.hasZone = parseTimePoint(text)?.kind === 'instant';
  }
}

/** The record's timestamp, as an operand of a comparison. It is a number that can also be compared with times. */
export class RecordTime extends JsonNumber {}

export const comparisons: Readonly<Record<string, (a: unknown, b: unknown) => boolean>> = {
  '==': equal,
  '!=': (a, b) => !equal(a, b),
  '<': (a, b) => ordered(a, b, (sign) => sign < 0),
  '<=': (a, b) => ordered(a, b, (sign) => sign <= 0),
  '>': (a, b) => ordered(a, b, (sign) => sign > 0),
  '>=': (a, b) => ordered(a, b, (sign) => sign >= 0),
  contains: (a, b) =>
    Array.isArray(a) ? a.some((item) => equal(item, b)) : arePresent(a, b) && textOf(a).includes(textOf(b)),
  startsWith: (a, b) => arePresent(a, b) && textOf(a).startsWith(textOf(b)),
  endsWith: (a, b) => arePresent(a, b) && textOf(a).endsWith(textOf(b)),
};

export const functions: Readonly<Record<string, (value: unknown) => unknown>> = {
  exists: isPresent,
  length: (value) => (!isPresent(value) ? null : Array.isArray(value) ? value.length : textOf(value).length),
  lower: (value) => (isPresent(value) ? textOf(value).toLowerCase() : null),
};

/** A missing value equals only null or another missing value. A number or boolean equals a string that spells it. */
export function equal(a: unknown, b: unknown): boolean {
  if (typeof a === 'string' && typeof b === 'string') return a === b;
  if (!isPresent(a) || !isPresent(b)) return !isPresent(a) && !isPresent(b);
  const timeSign = timeDifference(a, b);
  if (timeSign !== null) return timeSign === 0;
  if (isNumber(a) || isNumber(b)) return difference(a, b) === 0;
  return isContainer(a) === isContainer(b) && textOf(a) === textOf(b);
}

function ordered(a: unknown, b: unknown, holds: (sign: number) => boolean): boolean {
  if (!isPresent(a) || !isPresent(b)) return false;
  const sign = timeDifference(a, b) ?? (isText(a) && isText(b) ? compare(textOf(a), textOf(b)) : difference(a, b));
  return sign !== null && holds(sign);
}

function compare<Value extends string | bigint>(a: Value, b: Value): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Returns a number with the sign of `a - b`, or null if either value is not numeric. */
function difference(a: unknown, b: unknown): number | null {
  if (typeof a === 'number' && typeof b === 'number') return a === b ? 0 : Number.isNaN(a - b) ? null : a - b;
  return compareNumbers(digitsOf(a), digitsOf(b));
}

/** Returns a number with the sign of `a - b`, or null unless both values are times of the same kind. */
function timeDifference(a: unknown, b: unknown): number | null {
  if (b instanceof DateLiteral) {
    // Schemaless JSON has no time type. Its strings count as instants if both sides name their zone.
    const point = typeof a === 'string' && b.hasZone ? parseTimePoint(a) : pointOf(a);
    return typeof a === 'string' && point?.kind !== 'instant' ? null : compareWithLiteral(point, b.literal);
  }
  if (a instanceof DateLiteral) {
    const sign = timeDifference(b, a);
    return sign === null ? null : -sign;
  }
  if (!(a instanceof TimeValue || b instanceof TimeValue)) return null;
  const [left, right] = [pointOf(a), pointOf(b)];
  return left !== null && left.kind === right?.kind ? compare(left.nanoseconds, right.nanoseconds) : null;
}

function pointOf(value: unknown): ReturnType<typeof parseTimePoint> {
  if (value instanceof RecordTime) return timePointOfMs(Number(value.text));
  return value instanceof TimeValue ? parseTimePoint(value.text) : null;
}

function digitsOf(value: unknown): string {
  return typeof value === 'boolean' ? String(Number(value)) : textOf(value);
}

function isNumber(value: unknown): boolean {
  const type = typeof value;
  return type === 'number' || type === 'bigint' || value instanceof JsonNumber || value instanceof DecimalValue;
}

export function isText(value: unknown): boolean {
  return typeof value === 'string' || value instanceof TimeValue || value instanceof DateLiteral;
}

function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !isNumber(value) && !isText(value);
}

export function isPresent(value: unknown): boolean {
  return value !== undefined && value !== null;
}

export function memberOf(value: unknown, name: unknown): unknown {
  const key = textOf(name);
  if (value instanceof MembersWithDefaults && !value.has(key)) return value.defaults.get(key);
  if (value instanceof Map) return value.get(key);
  if (Array.isArray(value)) return value[Number(key)];
  return isContainer(value) && Object.hasOwn(value, key) ? (value as Record<string, unknown>)[key] : undefined;
}

export const arePresent = (a: unknown, b: unknown): boolean => isPresent(a) && isPresent(b);

/** Converts a value for arithmetic. A missing value becomes NaN, so ordering comparisons on the result are false. */
export function toNumber(value: unknown): number {
  return isPresent(value) ? Number(value instanceof JsonNumber ? value.text : value) : Number.NaN;
}

export function textOf(value: unknown): string {
  if (typeof value === 'string') return value;
  if (value instanceof JsonNumber || value instanceof DateLiteral) return value.text;
  if (!isContainer(value)) return String(value);
  const text = texts.get(value) ?? serialize(value);
  texts.set(value, text);
  return text;
}

/** Caches serialized objects. Serializing is expensive, and an expression may use the same large value many times. */
const texts = new WeakMap<object, string>();

function serialize(value: object): string {
  if (Array.isArray(value)) return `[${value.map(jsonOf).join(',')}]`;
  const entries: readonly (readonly [string, unknown])[] = value instanceof Map ? [...value] : Object.entries(value);
  return `{${entries.map(([name, one]) => `${JSON.stringify(name)}:${jsonOf(one)}`).join(',')}}`;
}

function jsonOf(value: unknown): string {
  return isText(value) || value instanceof DecimalValue ? JSON.stringify(textOf(value)) : textOf(value);
}
