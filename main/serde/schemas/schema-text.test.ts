import { expect, test } from 'vitest';
import { extractSchemas } from './schema-text.ts';

test.each([']', '}'])('extractSchemas treats a stray %s after a schema as a separate schema text', (bracket) => {
  const texts = extractSchemas(`{"type":"int"}${bracket}`, 'Avro').map(({ text }) => text);
  expect(texts).toEqual(['{"type":"int"}', bracket]);
});
