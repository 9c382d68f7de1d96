import { expect, test } from 'vitest';
import { UnsyncedFile } from './unsynced-file.ts';

test('bytes appended after a sync are unsynced, even if the file was truncated during that sync', () => {
  const read = (_position: number, length: number): Buffer => Buffer.alloc(length);
  const file = new UnsyncedFile(0);
  file.beforeWrite(0, 100, read, 0);
  const mark = file.beginSync();
  file.beforeTruncate(40, read, 0);
  file.finishSync(mark);
  expect(file.isDurable).toBe(true);
  file.beforeWrite(40, 100, read, 0);
  expect(file).toMatchObject({ lostBytes: 60, keptBytes: 0 });
});
