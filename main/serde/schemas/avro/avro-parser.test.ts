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

test.each([true, false])('accepts a union of two type references written as {"type": name} (isNew: %s)', (isNew) => {
  expect(() => parseUnion([{ type: 'R' }, { type: 'E' }], isNew)).not.toThrow();
});

test('rejects the union ["R", "shop.R"] as a duplicate in a new schema, but not in an existing one', () => {
  expect(() => parseUnion(['R', 'shop.R'], true)).toThrow('shop.R is in a union twice');
  expect(() => parseUnion(['R', 'shop.R'], false)).not.toThrow();
});

test('checks an explicit null in a record default against the type of its field', () => {
  const parseWithNullDefault = (innerField: object) => {
    const inner = { type: 'record', name: 'I', fields: [{ name: 'a', ...innerField }] };
    const fields = [{ name: 'f', type: inner, default: { a: null } }];
    new AvroParser({ isNew: true }).parse(JSON.stringify({ type: 'record', name: 'R', fields }));
  };
  expect(() => parseWithNullDefault({ type: ['null', 'string'] })).not.toThrow();
  expect(() => parseWithNullDefault({ type: 'string', default: 'x' })).toThrow('does not fit its type');
});
