// Comparison operators and functions of filter expressions. Numbers are compared exactly, strings by character. Pure.

import { compareNumbers } from '../../serde/json/exact-number.ts';
import { JsonNumber } from '../../serde/json/json-tree.ts';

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
  exists: present,
  length: (value) => (!present(value) ? null : Array.isArray(value) ? value.length : textOf(value).length),
  lower: (value) => (present(value) ? textOf(value).toLowerCase() : null),
};

/** A missing value equals only null or another missing value. A number or boolean equals a string that spells it. */
export function equal(a: unknown, b: unknown): boolean {
  if (!present(a) || !present(b)) return !present(a) && !present(b);
  if (isNumber(a) || isNumber(b)) return difference(a, b) === 0;
  if (typeof a === 'object' || typeof b === 'object') return typeof a === typeof b && textOf(a) === textOf(b);
  return textOf(a) === textOf(b);
}

function ordered(a: unknown, b: unknown, holds: (sign: number) => boolean): boolean {
  if (!present(a) || !present(b)) return false;
  if (typeof a === 'string' && typeof b === 'string') return holds(a < b ? -1 : a > b ? 1 : 0);
  const sign = difference(a, b);
  return sign !== null && holds(sign);
}

/** Returns a number with the sign of `a - b`, or null if either value is not numeric. */
function difference(a: unknown, b: unknown): number | null {
  if (typeof a === 'number' && typeof b === 'number') return Number.isNaN(a - b) ? null : a - b;
  return compareNumbers(digitsOf(a), digitsOf(b));
}

function digitsOf(value: unknown): string {
  return typeof value === 'boolean' ? String(Number(value)) : textOf(value);
}

function isNumber(value: unknown): boolean {
  return typeof value === 'number' || value instanceof JsonNumber;
}

export function present(value: unknown): boolean {
  return value !== undefined && value !== null;
}

export function memberOf(value: unknown, name: unknown): unknown {
  if (Array.isArray(value)) return value[Number(name)];
  if (typeof value !== 'object' || value === null || value instanceof JsonNumber) return undefined;
  return Object.hasOwn(value, String(name)) ? (value as Record<string, unknown>)[String(name)] : undefined;
}

export const arePresent = (a: unknown, b: unknown): boolean => present(a) && present(b);

/** Converts a value for arithmetic. A missing value becomes NaN, so ordering comparisons on the result are false. */
export function toNumber(value: unknown): number {
  return present(value) ? Number(value instanceof JsonNumber ? value.text : value) : Number.NaN;
}

export function textOf(value: unknown): string {
  if (typeof value === 'string') return value;
  if (value instanceof JsonNumber) return value.text;
  if (typeof value !== 'object' || value === null) return String(value);
  const text = texts.get(value) ?? serialize(value);
  texts.set(value, text);
  return text;
}

/** Caches serialized objects. Serializing is expensive, and an expression may use the same large value many times. */
const texts = new WeakMap<object, string>();

function serialize(value: object): string {
  if (Array.isArray(value)) return `[${value.map(jsonOf).join(',')}]`;
  const members = Object.entries(value).map(([name, one]) => `${JSON.stringify(name)}:${jsonOf(one)}`);
  return `{${members.join(',')}}`;
}

function jsonOf(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(value) : textOf(value);
}
