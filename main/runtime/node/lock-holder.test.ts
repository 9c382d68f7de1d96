// Tests how stale locks are distinguished from live ones when the lock's pid belongs to a running process.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, linkSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { acquireLockFile } from './lock-file.ts';
import type { GuardFileOperations } from './lock-guard.ts';

let directory = '';
let path = '';
let child: ChildProcess | null = null;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lock-'));
  path = join(directory, 'lock');
});

afterEach(async () => {
  if (child?.kill('SIGKILL') === true) await once(child, 'exit');
  child = null;
  rmSync(directory, { recursive: true });
});

/** Simulates Windows without PowerShell: files can be locked, but process start times are unknown. */
function windows() {
  const lockedFiles = new Set<string>();
  const guards: GuardFileOperations = {
    hold: (guard) => {
      writeFileSync(guard, '');
      lockedFiles.add(guard);
      return { release: () => void (lockedFiles.delete(guard) && rmSync(guard)) };
    },
    stateOf: (guard) => (lockedFiles.has(guard) ? 'held' : existsSync(guard) ? 'abandoned' : 'unknown'),
  };
  return { means: { guards, startedMs: () => null }, killHolder: () => lockedFiles.clear() };
}

test("takes over a lock file whose owner has died, even if the owner's pid is in use again", () => {
  const { means, killHolder } = windows();
  const killed = acquireLockFile(path, means);
  expect(() => acquireLockFile(path, means)).toThrow(`locked by process ${process.pid}`);
  killHolder();
  acquireLockFile(path, means).release();
  expect(readdirSync(directory)).toEqual([]);
  killed.release();
});

test.each([
  ['a start time', `@${Date.now()}`],
  ['no start time', '-'],
  ['a guard file that was deleted', `@${Date.now()} guard=ab`],
])('without process start times, a lock file with %s is stale if it was written before boot', (_, fields) => {
  const { means } = windows();
  writeFileSync(path, `${process.ppid} ${fields}\n`);
  expect(() => acquireLockFile(path, means)).toThrow(`locked by process ${process.ppid}`);
  utimesSync(path, 1000, 1000);
  acquireLockFile(path, means).release();
  expect(readdirSync(directory)).toEqual([]);
});

test('the pid and start time in a lock file stay readable by earlier Highwater versions', () => {
  const lock = acquireLockFile(path, windows().means);
  expect(readFileSync(path, 'utf8')).toMatch(new RegExp(`^${process.pid} @?\\d+ `));
  lock.release();
});

test("takes over a stale lock whose dead owner had the current process's pid and left a temporary file", () => {
  writeFileSync(path, `${process.pid} @1\n`);
  linkSync(path, `${path}.${process.pid}`);
  acquireLockFile(path).release();
  expect(readdirSync(directory)).toEqual([]);
});

test.runIf(process.platform === 'linux')(
  'a lock from another boot is stale even if its pid and start time match a running process',
  () => {
    const before = acquireLockFile(path);
    const [pid, ticks] = readFileSync(path, 'utf8').trim().split(' ');
    before.release();
    writeFileSync(path, `${pid} ${ticks}\n`);
    expect(() => acquireLockFile(path)).toThrow(`locked by process ${pid}`);
    writeFileSync(path, `${pid} ${ticks} boot=0123-abcd\n`);
    acquireLockFile(path).release();
  },
);

test.skipIf(process.platform === 'win32')(
  'does not take over an old-format lock file whose owner is alive but suspended',
  () => {
    child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
    writeFileSync(path, `${child.pid} @${Date.now()}\n`);
    child.kill('SIGSTOP');
    expect(() => acquireLockFile(path)).toThrow(`locked by process ${child.pid}`);
  },
);
