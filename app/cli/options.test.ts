import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { commands } from './command-table.ts';
import { resolveDataDir, parseSecurityOptions, resolveWorkspacesDir } from './options.ts';
import { parseArguments } from './parse-options.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'highwater-test-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

afterEach(() => vi.unstubAllEnvs());

const accessOf = (...args: string[]) => parseSecurityOptions(parseArguments(args, commands.up));

it('merges users from --users-file and --user, with --user taking precedence', () => {
  const file = join(folder, 'users');
  writeFileSync(file, '# who may log in\nalice:a:b\r\n\nbob:builder\n');
  expect(accessOf()).toBeUndefined();
  expect(accessOf('--sasl')).toEqual({ users: {} });
  expect(accessOf('--users-file', file)).toEqual({ users: { alice: 'a:b', bob: 'builder' } });
  expect(accessOf('--users-file', file, '--user', 'bob:secret')).toEqual({ users: { alice: 'a:b', bob: 'secret' } });
});

it('--secure-internal also secures the connections between nodes', () => {
  expect(accessOf('--tls', '--secure-internal')).toEqual({ tls: {}, betweenNodes: {} });
});

it('--users-file reports a file that does not exist, and gives the line number of a malformed entry', () => {
  const file = join(folder, 'broken');
  writeFileSync(file, 'alice:secret\nbob\n');
  expect(() => accessOf('--users-file', file)).toThrow(`line 2 of ${file} needs name:password`);
  expect(() => accessOf('--users-file', join(folder, 'none'))).toThrow(/--users-file: .*none/);
});

it('--users-file accepts Windows text encodings, and rejects a file that lists no users', () => {
  const file = join(folder, 'saved');
  const lines = 'alice:secret-1\nbob:geheim:2\n\ncarol:Zürich 3\n';
  const users = { alice: 'secret-1', bob: 'geheim:2', carol: 'Zürich 3' };
  for (const bytes of [`\ufeff${lines}`, Buffer.from(`\ufeff${lines}`, 'utf16le'), Buffer.from(lines, 'latin1')]) {
    writeFileSync(file, bytes);
    expect(accessOf('--users-file', file)).toEqual({ users });
  }
  writeFileSync(file, '# nobody yet\n');
  expect(() => accessOf('--users-file', file)).toThrow(`${file} contains no users`);
});

it('treats an empty $HIGHWATER_DATA or $HIGHWATER_HOME as unset, and rejects an empty --data', () => {
  const emptyArguments = parseArguments([], commands.up);
  vi.stubEnv('HIGHWATER_DATA', '');
  vi.stubEnv('HIGHWATER_HOME', '');
  expect(resolveDataDir(emptyArguments)).toMatch(/\.highwater.default$/);
  expect(resolveWorkspacesDir()).toMatch(/\.highwater$/);
  expect(() => resolveDataDir(parseArguments(['--data', ''], commands.up))).toThrow('--data needs a directory');
  // A relative path is resolved to an absolute one.
  vi.stubEnv('HIGHWATER_DATA', 'kafka-data');
  expect(resolveDataDir(emptyArguments)).toBe(resolve('kafka-data'));
});

it('puts the first cluster in $HIGHWATER_HOME, even if one already exists in the usual directory', () => {
  const usual = join(folder, 'usual', 'default');
  const firstCluster = () => resolveDataDir(parseArguments([], commands.up), usual);
  vi.stubEnv('HIGHWATER_DATA', '');
  vi.stubEnv('HIGHWATER_HOME', join(folder, 'home'));
  expect(firstCluster()).toBe(join(folder, 'home', 'default'));
  mkdirSync(join(usual, 'highwater'), { recursive: true });
  writeFileSync(join(usual, 'highwater', 'cluster.json'), '{}');
  expect(firstCluster()).toBe(join(folder, 'home', 'default'));
});

it('warns about likely mistakes in a users file without printing passwords', () => {
  const file = join(folder, 'spaces');
  writeFileSync(file, 'alice:made-up \nbob : made-up\ncarol:made-up # admin\ndave:"made-up"\ndave:made up#1\n');
  const printed = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  expect(accessOf('--users-file', file)?.users).toMatchObject({ alice: 'made-up ', dave: 'made up#1' });
  const warnings = printed.mock.calls.map(([text]) => String(text).replace(` of ${file}`, ''));
  printed.mockRestore();
  expect(warnings).toEqual([
    'highwater: line 1: the space around the password is part of the password',
    'highwater: line 2: the space around the name is part of the name',
    'highwater: line 2: the space around the password is part of the password',
    'highwater: line 3: the text from # on is part of the password, not a comment',
    'highwater: line 4: the quotes are part of the name or password',
    'highwater: line 5: it replaces the password that line 4 gives the same user',
  ]);
});
