// Lists the fields of records, and finds those that can serve as ids. The probe and the drill of services both learn
// the id of an input in this way. The module does no I/O.

import { JsonNumber } from '../../serde/json/json-tree.ts';
import { DecimalValue } from '../../serde/schemas/typed-values.ts';

/** The texts and numbers of a record by their expressions, such as `value.orderId`. The key is first. */
export type Fields = ReadonlyMap<string, string>;

/** Returns null for anything but a text or a number. */
export function toFieldText(value: unknown): string | null {
  if (value instanceof JsonNumber) return value.text;
  const isScalar = ['string', 'number', 'bigint'].includes(typeof value) || value instanceof DecimalValue;
  return isScalar ? String(value) : null;
}

export const pathOf = (parent: string, name: string): string =>
  /^[A-Za-z_]\w*$/.test(name) ? `${parent}.${name}` : `${parent}[${JSON.stringify(name)}]`;

function listMembers(value: unknown): [string, unknown][] {
  if (value instanceof Map) return [...(value as Map<unknown, unknown>)].map(([name, each]) => [String(name), each]);
  if (typeof value !== 'object' || value === null) return [];
  return [Object.prototype, null].includes(Object.getPrototypeOf(value) as object | null) ? Object.entries(value) : [];
}

function listScalars(value: unknown, path: string): [string, string][] {
  const text = toFieldText(value);
  if (text !== null) return text === '' ? [] : [[path, text]];
  return listMembers(value).flatMap(([name, each]) => listScalars(each, pathOf(path, name)));
}

export const listFields = ({ key, value }: { readonly key: unknown; readonly value: unknown }): Fields =>
  new Map([...listScalars(key, 'key'), ...listScalars(value, 'value')]);

export const isNamedAsId = (path: string): boolean =>
  path === 'key' || /(?:[._](?:id|uuid)|[a-z](?:Id|ID|Uuid))"?\]?$/.test(path);

/** Whether the values differ enough to be ids. A retry may repeat a few of them. */
export const areUnique = (distinctCount: number, count: number): boolean => distinctCount >= count * 0.9;

/** Returns the fields that differ between the records, with the likeliest ids first. */
export function listUniquePaths(records: readonly Fields[]): string[] {
  const unique = [...new Set(records.flatMap((fields) => [...fields.keys()]))].filter((path) => {
    const values = records.flatMap((fields) => fields.get(path) ?? []);
    return values.length > records.length / 2 && areUnique(new Set(values).size, values.length);
  });
  return unique.toSorted((one, other) => Number(isNamedAsId(other)) - Number(isNamedAsId(one)));
}
