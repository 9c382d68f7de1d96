// Prints decoded values as JSON, keeping all digits of 64-bit integers and the order of members. The module does no
// I/O.

import { quoteJsonString } from '../json/exact-json.ts';
import { DecodedProtoMessage } from './typed-values.ts';

/** Decoded objects are Maps, because a plain object would reorder numeric keys. Large integers are bigints. */
export type DecodedObject = Map<string, unknown>;

export function printDecodedValue(value: unknown): string {
  if (typeof value === 'string') return quoteJsonString(value);
  if (typeof value === 'bigint') return value.toString();
  if (typeof value === 'number') {
    // Print NaN and Infinity as strings. JSON has no such numbers, and JSON.stringify would print null.
    if (!Number.isFinite(value)) return `"${value}"`;
    return Object.is(value, -0) ? '-0' : String(value);
  }
  if (Array.isArray(value)) return `[${value.map(printDecodedValue).join(',')}]`;
  if (!(value instanceof Map)) return JSON.stringify(value ?? null);
  let members = '';
  for (const [name, one] of value as DecodedObject) {
    members += `${members === '' ? '' : ','}${quoteJsonString(name)}:${printDecodedValue(one)}`;
  }
  return `{${members}}`;
}

/**
 * The maximum number of default values added to one record. Without a limit, a small record with many empty nested
 * messages could expand to a huge text.
 */
const defaultsMax = 2000;

/**
 * Prints a value as JSON, adding the default values of omitted Protobuf fields. Returns undefined if there are no
 * defaults to add. Returns null if there are more than `defaultsMax`.
 */
export function printWithProtoDefaults(value: unknown): string | null | undefined {
  let added = 0;
  const complete = (node: unknown): unknown => {
    if (added > defaultsMax) return node;
    if (Array.isArray(node)) return node.map(complete);
    if (!(node instanceof Map)) return node;
    const members: DecodedObject = new Map(Array.from(node as DecodedObject, ([name, one]) => [name, complete(one)]));
    if (!(node instanceof DecodedProtoMessage)) return members;
    for (const [name, one] of node.defaults) if (!members.has(name)) members.set(name, one);
    added += members.size - node.size;
    return members;
  };
  const completed = complete(value);
  if (added === 0) return undefined;
  return added > defaultsMax ? null : printDecodedValue(completed);
}
