// Values that a schema made of bytes, as a JSON text: numbers of 64 bits with all their digits, members in the order of
// the message. Pure.

/** Objects are maps, since names that look like numbers change places in an object; long numbers are bigints. */
export type Members = Map<string, unknown>;

export function jsonOfValue(value: unknown): string {
  if (typeof value === 'bigint') return value.toString();
  // JSON has no word for these; null would be another value.
  if (typeof value === 'number' && !Number.isFinite(value)) return `"${value}"`;
  if (Object.is(value, -0)) return '-0';
  if (Array.isArray(value)) return `[${value.map(jsonOfValue).join(',')}]`;
  if (!(value instanceof Map)) return JSON.stringify(value ?? null);
  const members = Array.from(value as Members, ([name, one]) => `${JSON.stringify(name)}:${jsonOfValue(one)}`);
  return `{${members.join(',')}}`;
}
