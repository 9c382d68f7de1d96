// Tests the lock on a file system without hard links. node-disk.test.ts covers the case with hard links.

import { linkSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLockHolderPid, acquireLockFile } from './lock-file.ts';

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

test('the lock is exclusive and leaves no files after release', () => {
  const lock = acquireLockFile(path, noLinks);
  expect(readLockHolderPid(path)).toBe(process.pid);
  expect(() => acquireLockFile(path, noLinks)).toThrow(`locked by process ${process.pid}`);
  lock.release();
  expect(readdirSync(directory)).toEqual([]);
});

test('does not take over an empty lock file that another process is about to write', () => {
  writeFileSync(path, '');
  const wait = () => writeFileSync(path, `${process.ppid} -\n`);
  expect(() => acquireLockFile(path, { ...noLinks, wait })).toThrow(`locked by process ${process.ppid}`);
});

test('takes over a lock file that stays empty', () => {
  writeFileSync(path, '');
  const lock = acquireLockFile(path, noLinks);
  expect(readLockHolderPid(path)).toBe(process.pid);
  lock.release();
});

test('on a full disk, the lock is exclusive and replaces that of a dead process', () => {
  const write = (file: string, content: string) => {
    writeFileSync(file, '');
    if (content !== '') throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
  };
  writeFileSync(path, '');
  linkSync(path, `${path}.holder.2147483646%201%0A`);
  const lock = acquireLockFile(path, { write });
  for (const replaced of [{ write }, {}]) expect(() => acquireLockFile(path, replaced)).toThrow('locked by process');
  expect(readLockHolderPid(path)).toBe(process.pid);
  lock.release();
  expect(readdirSync(directory)).toEqual([]);
});

test('on a disk that refuses empty files, the lock is exclusive and leaves the file that it borrows unchanged', () => {
  const write = () => {
    throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
  };
  const borrowed = join(directory, 'cluster.json');
  writeFileSync(borrowed, '{}');
  for (const name of [path, `${path}.holder.2147483646%201%0A`]) linkSync(borrowed, name);
  const lock = acquireLockFile(path, { write });
  // A contender that was killed has left its link, which is listed before the holder's.
  const leftover = `${path}.holder.02147483645%201%0A`;
  linkSync(borrowed, leftover);
  for (const replaced of [{ write }, {}]) expect(() => acquireLockFile(path, replaced)).toThrow('locked by process');
  expect(readLockHolderPid(path)).toBe(process.pid);
  lock.release();
  rmSync(leftover);
  expect([readdirSync(directory), readFileSync(borrowed, 'utf8')]).toEqual([['cluster.json'], '{}']);
});
