// Prints decoded values as JSON, keeping all digits of 64-bit integers and the order of members. The module does no
// I/O.

import { DecodedProtoMessage } from './typed-values.ts';

/** Decoded objects are Maps, because a plain object would reorder numeric keys. Large integers are bigints. */
export type DecodedObject = Map<string, unknown>;

export function printDecodedValue(value: unknown): string {
  if (typeof value === 'bigint') return value.toString();
  // Print NaN and Infinity as strings. JSON has no such numbers, and JSON.stringify would print null.
  if (typeof value === 'number' && !Number.isFinite(value)) return `"${value}"`;
  if (Object.is(value, -0)) return '-0';
  if (Array.isArray(value)) return `[${value.map(printDecodedValue).join(',')}]`;
  if (!(value instanceof Map)) return JSON.stringify(value ?? null);
  const members = Array.from(
    value as DecodedObject,
    ([name, one]) => `${JSON.stringify(name)}:${printDecodedValue(one)}`,
  );
  return `{${members.join(',')}}`;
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
