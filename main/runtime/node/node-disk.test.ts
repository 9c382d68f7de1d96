import { spawn } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DiskError } from '../runtime.ts';
import { nodeDisk } from './node-disk.ts';

let directory = '';
const disk = nodeDisk();

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'highwater-disk-'));
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

const code = (value: string): unknown => expect.objectContaining({ name: 'DiskError', code: value });

describe.skipIf(process.platform === 'win32')('file permissions', () => {
  const mode = (path: string): string => (statSync(path).mode & 0o777).toString(8);

  it('directories get mode 700 and files 600, even if a leftover temporary file had another mode', () => {
    disk.makeDirectory(join(directory, 'a/b'));
    expect([mode(join(directory, 'a')), mode(join(directory, 'a/b'))]).toEqual(['700', '700']);
    disk.open(join(directory, 'a/f'), 'create').close();
    writeFileSync(join(directory, 'a/g.tmp'), 'left behind');
    chmodSync(join(directory, 'a/g.tmp'), 0o666);
    disk.writeFileAtomic(join(directory, 'a/g'), Buffer.from('token'));
    expect([mode(join(directory, 'a/f')), mode(join(directory, 'a/g'))]).toEqual(['600', '600']);
  });
});

/**
 * Windows cannot rename a directory that contains an open file, and a pending sync keeps its file open. So the rename
 * must close such files first. The test runs on Linux with the Windows code path enabled, and uses /proc to find open
 * files.
 */
it.skipIf(process.platform !== 'linux')(
  'in Windows mode, renaming a directory first closes the files in it that have a pending sync',
  async () => {
    const windows = nodeDisk(true);
    const from = join(directory, 'orders-0');
    windows.makeDirectory(from);
    // Use more files than are synced concurrently, so that some syncs are still queued.
    const files = Array.from({ length: 20 }, (_, index) => windows.open(`${from}/${index}`, 'create'));
    for (const file of files) file.write(Buffer.alloc(100_000, 1), 0);
    const syncs = Promise.all(files.map((file) => file.sync()));
    windows.rename(from, join(directory, 'orders-0-delete'));
    const open = readdirSync('/proc/self/fd').filter((each) => linkOf(`/proc/self/fd/${each}`).includes('orders-0'));
    expect(open).toEqual([]);
    await syncs;
    for (const file of files) file.close();
  },
);

function linkOf(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    return '';
  }
}

describe('files', () => {
  it('a file stores data at the given positions, and rejects operations once it is closed', async () => {
    const path = join(directory, 'f');
    const file = disk.open(path, 'create');
    file.write(Buffer.from('hello'), 0);
    file.writeAll([Buffer.from(' wor'), Buffer.from('ld'), Buffer.alloc(0), Buffer.from('!')], 5);
    file.syncNow();
    await file.sync();
    const target = Buffer.alloc(20, '.');
    expect(file.read(target, 2, 18, 6)).toBe(6);
    expect(target.toString()).toBe('..world!............');
    file.truncate(5);
    expect(file.size()).toBe(5);
    file.close();
    file.close();
    expect(() => file.size()).toThrow(code('io'));
    await expect(file.sync()).rejects.toThrow(code('io'));
    expect(Buffer.from(disk.readFile(path)).toString()).toBe('hello');
  });

  it('writeAll keeps chunks in order even if there are too many for one system call', () => {
    const file = disk.open(join(directory, 'many'), 'create');
    const chunks = Array.from({ length: 3000 }, (_, index) => Buffer.from(`${index},`));
    file.writeAll(chunks, 0);
    file.close();
    expect(Buffer.from(disk.readFile(join(directory, 'many'))).toString()).toBe(Buffer.concat(chunks).toString());
  });

  it('the read and write modes require an existing file, and the create mode creates it', () => {
    const path = join(directory, 'f');
    expect(() => disk.open(path, 'read')).toThrow(code('not-found'));
    expect(() => disk.open(path, 'write')).toThrow(code('not-found'));
    disk.open(path, 'create').close();
    const file = disk.open(path, 'read');
    expect(() => file.write(Buffer.from('x'), 0)).toThrow(expect.objectContaining({ name: 'DiskError' }));
    file.close();
  });
});

describe('directories', () => {
  it('directories are created with their parents, listed in sorted order, and removed recursively', () => {
    expect(disk.makeDirectory(join(directory, 'a/b/c'))).toBe(join(directory, 'a'));
    expect(disk.makeDirectory(join(directory, 'a/b'))).toBeNull();
    disk.remove(join(directory, 'a/b/c'));
    for (const name of ['z', 'y']) disk.open(join(directory, 'a', name), 'create').close();
    expect(disk.list(join(directory, 'a'))).toEqual(['b', 'y', 'z']);
    expect(disk.isDirectory(join(directory, 'a/b'))).toBe(true);
    expect(disk.isDirectory(join(directory, 'a/y'))).toBe(false);
    expect(() => disk.remove(join(directory, 'a'))).toThrow(code('exists'));
    disk.remove(join(directory, 'a/b'));
    disk.remove(join(directory, 'a/b'));
    disk.syncDirectory(join(directory, 'a'));
    disk.removeTree(join(directory, 'a'));
    disk.removeTree(join(directory, 'a'));
    expect(disk.exists(join(directory, 'a'))).toBe(false);
    expect(() => disk.list(join(directory, 'a'))).toThrow(code('not-found'));
  });

  it('writeFileAtomic replaces a file without leaving a temporary file', () => {
    const path = join(directory, 'f');
    disk.writeFileAtomic(path, Buffer.from('a longer content'));
    disk.writeFileAtomic(path, Buffer.from('short'));
    expect(readFileSync(path, 'utf8')).toBe('short');
    expect(readdirSync(directory)).toEqual(['f']);
  });

  it.skipIf(process.platform !== 'linux')('creating a directory under /proc fails instead of looping', () => {
    expect(() => disk.makeDirectory('/proc/highwater/certificates')).toThrow(code('not-found'));
  });

  it('a directory cannot be created in place of a file or below one', () => {
    writeFileSync(join(directory, 'f'), '');
    expect(() => disk.makeDirectory(join(directory, 'f'))).toThrow(code('exists'));
    expect(() => disk.makeDirectory(join(directory, 'f/below'))).toThrow(DiskError);
  });

  it("sets a file's modification time, and reports the size of a volume", () => {
    const path = join(directory, 'f');
    // Write some data, because the assertion below needs used space, and an in-memory volume may otherwise be empty.
    disk.writeFileAtomic(path, Buffer.alloc(64 * 1024, 1));
    disk.setModifiedMs(path, 1_700_000_000_000);
    expect(disk.modifiedMs(path)).toBe(1_700_000_000_000);
    const { totalBytes, usableBytes } = disk.volume(directory);
    expect(totalBytes).toBeGreaterThan(usableBytes);
  });
});

describe('lock', () => {
  it('the lock is exclusive, identifies its holder, and is free after release', () => {
    const path = join(directory, 'node.lock');
    const lock = disk.lock(path);
    expect(readFileSync(path, 'utf8').split(' ')[0]).toBe(`${process.pid}`);
    expect(() => disk.lock(path)).toThrow(`locked by process ${process.pid}`);
    lock.release();
    expect(existsSync(path)).toBe(false);
    disk.lock(path).release();
    expect(readdirSync(directory)).toEqual([]);
  });

  it('a lock is respected while its holder is alive, and taken over once the holder is dead', async () => {
    const path = join(directory, 'node.lock');
    const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
    writeFileSync(path, `${child.pid} -\n`);
    expect(() => disk.lock(path)).toThrow(`locked by process ${child.pid}`);
    const exited = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await exited;
    disk.lock(path).release();
    expect(readdirSync(directory)).toEqual([]);
  });

  it('a lock is stale if its pid now belongs to another process', () => {
    const path = join(directory, 'node.lock');
    // A reused pid can be detected here only if /proc provides process start times.
    const isKnown = existsSync(`/proc/${process.pid}/stat`);
    writeFileSync(path, `${process.pid} 1\n`);
    if (isKnown) disk.lock(path).release();
    else expect(() => disk.lock(path)).toThrow(code('busy'));
  });

  it.skipIf(process.platform === 'win32')(
    'a lock is stale if its pid was reused by a process with a later start time',
    () => {
      const path = join(directory, 'node.lock');
      // Write a lock file in the format used on Windows and macOS. It names the current process's pid, but a start time
      // one minute before this process started.
      writeFileSync(path, `${process.pid} @${Math.round(performance.timeOrigin) - 60_000}\n`);
      disk.lock(path).release();
      writeFileSync(path, `${process.pid} @${Math.round(performance.timeOrigin)}\n`);
      expect(() => disk.lock(path)).toThrow(`locked by process ${process.pid}`);
    },
  );

  it("a lock is stale if the lock file's content cannot be parsed", () => {
    const path = join(directory, 'node.lock');
    for (const content of ['', 'garbage', '-1 2', '99999999999999999999 -']) {
      writeFileSync(path, content);
      disk.lock(path).release();
    }
  });
});

describe.skipIf(process.platform === 'win32')('markPower and hasKeptPower', () => {
  it('trusts a boot id marker file written during this boot, but not a copy of that file', () => {
    const path = join(directory, 'mark');
    expect(disk.hasKeptPower(path)).toBe(false);
    disk.markPower(path);
    disk.markPower(path);
    expect(disk.hasKeptPower(path)).toBe(true);
    copyFileSync(path, join(directory, 'copy'));
    expect(disk.hasKeptPower(join(directory, 'copy'))).toBe(false);
  });

  it('assumes a power loss if the boot id marker file is truncated or from another boot', () => {
    const path = join(directory, 'mark');
    disk.markPower(path);
    const text = readFileSync(path, 'utf8');
    for (const other of [text.replace(/^./, (first) => (first === '0' ? '1' : '0')), text.slice(0, -3), '']) {
      writeFileSync(path, other);
      expect(disk.hasKeptPower(path)).toBe(false);
    }
  });
});

it.skipIf(process.platform === 'win32')('isDirectory throws a DiskError if the path cannot be inspected', () => {
  expect(() => disk.isDirectory(join(directory, 'x'.repeat(300)))).toThrow(code('io'));
});
