import { expect, test } from 'vitest';
import { extractSchemas } from './schema-text.ts';

test.each([']', '}'])(
  'extractSchemas does not drop a stray %s after a schema, but returns it separately',
  (bracket) => {
    const texts = extractSchemas(`{"type":"int"}${bracket}`, 'Avro').map(({ text }) => text);
    expect(texts).toEqual(['{"type":"int"}', bracket]);
  },
);
