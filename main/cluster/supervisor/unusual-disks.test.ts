// Checks the data directory on disks that behave like a Mac's.

import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { nodeDisk } from '../../runtime/node/node-disk.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { isDiskFull, requireFreeSpace } from '../operations/free-space.ts';
import { LockedDirectory } from './locked-directory.ts';

function lockNewDirectory(disk = nodeDisk()): LockedDirectory {
  const root = mkdtempSync(join(tmpdir(), 'highwater-disks-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return LockedDirectory.lock(disk, join(root, 'other'));
}

test.each([
  { files: ['.DS_Store'], left: null },
  { files: ['.DS_Store', 'notes.txt'], left: ['.DS_Store', 'notes.txt'] },
])('deleting a cluster whose folder also holds $files leaves $left', ({ files, left }) => {
  const directory = lockNewDirectory();
  for (const name of [...files, 'highwater/.DS_Store']) writeFileSync(join(directory.path, name), '');
  directory.removeCluster('delete');
  directory.abandon();
  expect(existsSync(directory.path) ? readdirSync(directory.path) : null).toEqual(left);
});

test('operations begin and end on a disk that refuses empty files', () => {
  const open = (path: string): never => {
    throw new DiskError('no-space', path, 'no space left on the disk');
  };
  const directory = lockNewDirectory({ ...nodeDisk(), open });
  for (const argument of [1, 2]) {
    directory.journal.begin({ kind: 'reset', argument });
    expect(directory.journal.listOperations()).toEqual([{ kind: 'reset', argument }]);
    directory.journal.end({ kind: 'reset', argument }, 'finished');
    expect(directory.journal.listOperations()).toEqual([]);
  }
  directory.release();
});

test('a large disk that reports 200 MB is full only on macOS, where a refusal explains purgeable space', () => {
  const diskOf = (hasInexactFreeSpace: boolean, totalBytes: number) => ({
    ...nodeDisk(),
    hasInexactFreeSpace,
    volume: () => ({ totalBytes, usableBytes: 200e6 }),
  });
  const disks = [diskOf(true, 500e9), diskOf(true, 250e6), diskOf(false, 500e9)];
  expect(disks.map((disk) => isDiskFull(disk, '/'))).toEqual([true, false, false]);
  expect(() => requireFreeSpace(diskOf(true, 500e9), '/', 1)).toThrow(
    expect.objectContaining({ advice: expect.stringContaining('purgeable') }),
  );
});
