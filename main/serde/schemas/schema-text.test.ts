import { expect, test } from 'vitest';
import { schemaTexts } from './schema-text.ts';

test.each([']', '}'])('a stray %s after a schema becomes a text of its own for the parser to reject', (bracket) => {
  const texts = schemaTexts(`{"type":"int"}${bracket}`, 'Avro').map(({ text }) => text);
  expect(texts).toEqual(['{"type":"int"}', bracket]);
});
