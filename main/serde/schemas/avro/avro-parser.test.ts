import { expect, test } from 'vitest';
import { AvroParser } from './avro-parser.ts';

/** Parses a record `shop.R` that defines the enum `shop.E` and has a field with the given union type. */
function parseUnion(union: readonly unknown[], isNew: boolean): void {
  const fields = [
    { name: 'level', type: { type: 'enum', name: 'E', symbols: ['LOW'] } },
    { name: 'choice', type: union },
  ];
  new AvroParser({ isNew }).parse(JSON.stringify({ type: 'record', name: 'R', namespace: 'shop', fields }));
}

test.each([true, false])('accepts a union of two references in object form (isNew: %s)', (isNew) => {
  expect(() => parseUnion([{ type: 'R' }, { type: 'E' }], isNew)).not.toThrow();
});

test('rejects a union that names one type in two ways, unless the schema is already registered', () => {
  expect(() => parseUnion(['R', 'shop.R'], true)).toThrow('shop.R is in a union twice');
  expect(() => parseUnion(['R', 'shop.R'], false)).not.toThrow();
});
