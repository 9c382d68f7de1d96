import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { commands } from './command-table.ts';
import { dataDir, securedAccess, workspacesDir } from './options.ts';
import { parse } from './parse-options.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'highwater-test-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

afterEach(() => vi.unstubAllEnvs());

const accessOf = (...args: string[]) => securedAccess(parse(args, commands.up));

it('users come from the command line, from a file, or from both, and the command line has the last word', () => {
  const file = join(folder, 'users');
  writeFileSync(file, '# who may log in\nalice:a:b\r\n\nbob:builder\n');
  expect(accessOf()).toBeUndefined();
  expect(accessOf('--sasl')).toEqual({ users: {} });
  expect(accessOf('--users-file', file)).toEqual({ users: { alice: 'a:b', bob: 'builder' } });
  expect(accessOf('--users-file', file, '--user', 'bob:secret')).toEqual({ users: { alice: 'a:b', bob: 'secret' } });
});

it('nodes are secured among each other in the way of clients', () => {
  expect(accessOf('--tls', '--secure-internal')).toEqual({ tls: {}, betweenNodes: {} });
});

it('a file that is not there, and a line that is no user, are named', () => {
  const file = join(folder, 'broken');
  writeFileSync(file, 'alice:secret\nbob\n');
  expect(() => accessOf('--users-file', file)).toThrow(`line 2 of ${file} needs name:password`);
  expect(() => accessOf('--users-file', join(folder, 'none'))).toThrow(/--users-file: .*none/);
});

it('a users file is read as Windows programs save it, and one that names nobody is refused', () => {
  const file = join(folder, 'saved');
  const lines = 'alice:secret-1\nbob:geheim:2\n\ncarol:Zürich 3\n';
  const users = { alice: 'secret-1', bob: 'geheim:2', carol: 'Zürich 3' };
  for (const bytes of [`\ufeff${lines}`, Buffer.from(`\ufeff${lines}`, 'utf16le'), Buffer.from(lines, 'latin1')]) {
    writeFileSync(file, bytes);
    expect(accessOf('--users-file', file)).toEqual({ users });
  }
  writeFileSync(file, '# nobody yet\n');
  expect(() => accessOf('--users-file', file)).toThrow(`${file} names no user`);
});

it('a cluster never lies in the root or in the folder at hand because a variable is empty', () => {
  const none = parse([], commands.up);
  vi.stubEnv('HIGHWATER_DATA', '');
  vi.stubEnv('HIGHWATER_HOME', '');
  expect(dataDir(none)).toMatch(/\.highwater.default$/);
  expect(workspacesDir()).toMatch(/\.highwater$/);
  expect(() => dataDir(parse(['--data', ''], commands.up))).toThrow('--data needs a directory');
  // The same directory from wherever it is asked for.
  vi.stubEnv('HIGHWATER_DATA', 'kafka-data');
  expect(dataDir(none)).toBe(resolve('kafka-data'));
});
