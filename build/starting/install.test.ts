import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { areDependenciesInstalled, checkNodeVersion } from './install.mjs';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'highwater-install-'));
  writeLockFile('package-lock.json', {
    '': { version: '1.0.0' },
    'node_modules/a': { version: '1.2.3' },
    'node_modules/for-windows': { version: '2.0.0', optional: true },
  });
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function writeLockFile(file: string, packages: Record<string, { version: string; optional?: boolean }>): void {
  writeFileSync(join(root, file), JSON.stringify({ packages }));
}

function installPackages(packages: Record<string, { version: string }>): void {
  mkdirSync(join(root, 'node_modules'));
  writeLockFile('node_modules/.package-lock.json', packages);
}

test('a fresh clone needs its dependencies installed', () => {
  expect(areDependenciesInstalled(root)).toBe(false);
});

test('missing optional packages for other platforms do not trigger an install', () => {
  installPackages({ 'node_modules/a': { version: '1.2.3' } });
  expect(areDependenciesInstalled(root)).toBe(true);
});

test('a package with a different version than the lock file needs an install', () => {
  installPackages({ 'node_modules/a': { version: '1.2.2' } });
  expect(areDependenciesInstalled(root)).toBe(false);
});

test('areDependenciesInstalled returns false if a required package is missing', () => {
  installPackages({});
  expect(areDependenciesInstalled(root)).toBe(false);
});

test('keeps the installed packages and prints a message when updating dependencies fails because the registry is unreachable', async () => {
  // Reserve a port and close it again, so that connections to the registry are refused.
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  await new Promise((resolve) => server.close(resolve));
  const manifest = { name: 'some-app', version: '1.0.0' };
  const lockOf = (version: string, rest: object) =>
    JSON.stringify({
      ...manifest,
      lockfileVersion: 3,
      requires: true,
      packages: {
        ...rest,
        'node_modules/a': { version, resolved: `${registry}a/-/a-${version}.tgz`, integrity: 'sha512-AAAA' },
      },
    });
  const write = (path: string, text: string): void => writeFileSync(join(root, path), text);
  write('package.json', JSON.stringify({ ...manifest, dependencies: { a: '1.2.3' } }));
  write('package-lock.json', lockOf('1.2.3', { '': { ...manifest, dependencies: { a: '1.2.3' } } }));
  mkdirSync(join(root, 'node_modules/a'), { recursive: true });
  write('node_modules/.package-lock.json', lockOf('1.2.2', {}));
  write('node_modules/a/package.json', JSON.stringify({ name: 'a', version: '1.2.2' }));
  const module = JSON.stringify(new URL('install.mjs', import.meta.url).href);
  const call = `installDependenciesIfNeeded(${JSON.stringify(root)})`;
  const script = `import(${module}).then(({ installDependenciesIfNeeded }) => ${call})`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], {
    encoding: 'utf8',
    env: {
      ...process.env,
      npm_config_registry: registry,
      npm_config_fetch_retries: '0',
      npm_config_cache: join(root, 'cache'),
    },
  });
  expect(status).not.toBe(0);
  expect(stderr).toContain('were left unchanged');
  expect(JSON.parse(readFileSync(join(root, 'node_modules/a/package.json'), 'utf8'))).toMatchObject({
    version: '1.2.2',
  });
});

test('rejects the Node.js versions before 26, and names that one', () => {
  for (const version of ['9.0.0', '20.20.2', '24.14.0', '25.9.0'])
    expect(checkNodeVersion(version)).toMatch(/needs Node\.js 26 or later/);
  for (const version of ['26.0.0', '100.0.0', process.versions.node]) expect(checkNodeVersion(version)).toBeNull();
});
