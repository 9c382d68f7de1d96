// The lock on a file system without hard links. With them: node-disk.test.ts.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { lockHolder, takeLock } from './lock-file.ts';

const noLinks = {
  link: () => {
    throw Object.assign(new Error('operation not permitted'), { code: 'EPERM' });
  },
  wait: () => undefined,
};

let directory = '';
let path = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lock-'));
  path = join(directory, 'node.lock');
});

afterEach(() => rmSync(directory, { recursive: true }));

test('it is taken, refused to a second taker, and leaves nothing behind', () => {
  const lock = takeLock(path, noLinks);
  expect(lockHolder(path)).toBe(process.pid);
  expect(() => takeLock(path, noLinks)).toThrow(`locked by process ${process.pid}`);
  lock.release();
  expect(readdirSync(directory)).toEqual([]);
});

test('one that another process is about to fill is not taken from it', () => {
  writeFileSync(path, '');
  const wait = () => writeFileSync(path, `${process.ppid} -\n`);
  expect(() => takeLock(path, { ...noLinks, wait })).toThrow(`locked by process ${process.ppid}`);
});

test('one that stays empty is taken over', () => {
  writeFileSync(path, '');
  const lock = takeLock(path, noLinks);
  expect(lockHolder(path)).toBe(process.pid);
  lock.release();
});
