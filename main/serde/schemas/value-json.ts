// Prints decoded values as JSON, keeping all digits of 64-bit integers and the order of members. Pure.

/** Decoded objects are Maps, because a plain object would reorder numeric keys. Large integers are bigints. */
export type Members = Map<string, unknown>;

export function jsonOfValue(value: unknown): string {
  if (typeof value === 'bigint') return value.toString();
  // JSON cannot represent NaN or Infinity, and null would be a different value.
  if (typeof value === 'number' && !Number.isFinite(value)) return `"${value}"`;
  if (Object.is(value, -0)) return '-0';
  if (Array.isArray(value)) return `[${value.map(jsonOfValue).join(',')}]`;
  if (!(value instanceof Map)) return JSON.stringify(value ?? null);
  const members = Array.from(value as Members, ([name, one]) => `${JSON.stringify(name)}:${jsonOfValue(one)}`);
  return `{${members.join(',')}}`;
}
