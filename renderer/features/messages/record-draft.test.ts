import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../main/core/bytes.ts';
import { bytesOfPart, draftOfBytes, emptyPart, isTooLargeToEdit } from './record-draft.ts';

const text = encodeUtf8;

test('sends unedited bytes unchanged, however the form displays them', () => {
  const long = new Uint8Array(818 * 1024).fill(120);
  const cases = [
    text(''),
    text('two\r\nlines\rand\nmore'),
    text('\ufeff{"id":1669859068457630241}'),
    Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 42),
    Uint8Array.of(0, 0, 0, 7, 2, 255, 254),
    long,
  ];
  for (const bytes of cases) {
    for (const oneLine of [true, false]) {
      const part = draftOfBytes(bytes, oneLine);
      expect(bytesOfPart(part)).toBe(bytes);
      // Simulate the editor normalizing line endings.
      part.text = part.text.replace(/\r\n?/g, '\n');
      expect(bytesOfPart(part)).toBe(bytes);
    }
  }
  expect(isTooLargeToEdit(draftOfBytes(long, false))).toBe(true);
  expect(bytesOfPart(draftOfBytes(null, true))).toBeNull();
});

test('applies edits and preserves the original line endings', () => {
  const part = draftOfBytes(text('one\r\ntwo\r\n'), false);
  part.text = 'one\nthree\n';
  expect(bytesOfPart(part)).toEqual(text('one\r\nthree\r\n'));
  const key = draftOfBytes(Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 42), true);
  expect([key.text, key.encoder]).toEqual(['42', 'int64']);
  key.text = '43';
  expect(bytesOfPart(key)).toEqual(Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 43));
});

test('an empty key is not null', () => {
  expect(bytesOfPart(emptyPart(true))).toBeNull();
  expect(bytesOfPart(emptyPart(false))).toEqual(text(''));
});
