import { expect, test } from 'vitest';
import { previewBytesAsText } from './batch-fields.ts';

test.each(['é', '€', '😀'])('a truncated text preview does not split the multi-byte character %s', (character) => {
  const start = 'a'.repeat(121 - Buffer.byteLength(character));
  expect(previewBytesAsText(Buffer.from(`${start}${character}more`))).toBe(`${start}… (125 bytes)`);
});

test('a value that ends with an incomplete character is previewed as hex', () => {
  expect(previewBytesAsText(Buffer.from([0x61, 0xc3]))).toBe('0x61c3');
});
