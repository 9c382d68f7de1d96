// Stale locks whose pid belongs to a running process, and live locks that must be respected.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, linkSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { takeLock } from './lock-file.ts';
import type { LockGuards } from './lock-guard.ts';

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

/** Windows without PowerShell: files can be locked, but start times are unknown. */
function windows() {
  const held = new Set<string>();
  const guards: LockGuards = {
    hold: (guard) => {
      writeFileSync(guard, '');
      held.add(guard);
      return { release: () => void (held.delete(guard) && rmSync(guard)) };
    },
    stateOf: (guard) => (held.has(guard) ? 'held' : existsSync(guard) ? 'abandoned' : 'unknown'),
  };
  return { means: { guards, startedMs: () => null }, killHolder: () => held.clear() };
}

test('a guarded lock blocks while its guard is held, and is stale afterwards although its pid is running', () => {
  const { means, killHolder } = windows();
  const killed = takeLock(path, means);
  expect(() => takeLock(path, means)).toThrow(`locked by process ${process.pid}`);
  killHolder();
  takeLock(path, means).release();
  expect(readdirSync(directory)).toEqual([]);
  killed.release();
});

test.each([
  ['a start time', `@${Date.now()}`],
  ['no start time', '-'],
  ['a guard file that was deleted', `@${Date.now()} guard=ab`],
])('a lock with %s blocks while its pid runs, unless it predates the boot', (_, fields) => {
  const { means } = windows();
  writeFileSync(path, `${process.ppid} ${fields}\n`);
  expect(() => takeLock(path, means)).toThrow(`locked by process ${process.ppid}`);
  utimesSync(path, 1000, 1000);
  takeLock(path, means).release();
  expect(readdirSync(directory)).toEqual([]);
});

test('the first two fields of a lock keep the form that earlier versions read', () => {
  const lock = takeLock(path, windows().means);
  expect(readFileSync(path, 'utf8')).toMatch(new RegExp(`^${process.pid} @?\\d+ `));
  lock.release();
});

test('a stale lock is not revived through a temporary link left by a process with the same pid', () => {
  writeFileSync(path, `${process.pid} @1\n`);
  linkSync(path, `${path}.${process.pid}`);
  takeLock(path).release();
  expect(readdirSync(directory)).toEqual([]);
});

test.runIf(process.platform === 'linux')('a lock from another boot is stale despite equal pid and start ticks', () => {
  const before = takeLock(path);
  const [pid, ticks] = readFileSync(path, 'utf8').trim().split(' ');
  before.release();
  writeFileSync(path, `${pid} ${ticks}\n`);
  expect(() => takeLock(path)).toThrow(`locked by process ${pid}`);
  writeFileSync(path, `${pid} ${ticks} boot=0123-abcd\n`);
  takeLock(path).release();
});

test.skipIf(process.platform === 'win32')('a frozen holder of an earlier version keeps its lock', () => {
  child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
  writeFileSync(path, `${child.pid} @${Date.now()}\n`);
  child.kill('SIGSTOP');
  expect(() => takeLock(path)).toThrow(`locked by process ${child.pid}`);
});
