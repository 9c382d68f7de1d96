// Runs the first `npm start` of a tiny project with the real npm, offline, under settings that users commonly have.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

/** Each package has the section that lists it, the fields of its manifest, and its flags in the lock file. */
const packages = [
  { name: 'tool', section: 'devDependencies', fields: { engines: { node: '>=999' } }, flags: { dev: true } },
  {
    name: 'native',
    section: 'optionalDependencies',
    fields: { os: [process.platform], cpu: [process.arch] },
    flags: { optional: true },
  },
  {
    name: 'scripted',
    section: 'dependencies',
    fields: { scripts: { install: 'exit 0' } },
    flags: { hasInstallScript: true },
  },
];

let root: string;

function write(path: string, content: string | object): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), typeof content === 'string' ? content : JSON.stringify(content));
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'highwater-npm-'));
  const manifest: Record<string, unknown> = { name: 'app', version: '1.0.0', scripts: { start: 'node start.mjs' } };
  const locked: Record<string, object> = { '': manifest };
  for (const { name, section, fields, flags } of packages) {
    write('package/package.json', { name, version: '1.0.0', main: 'index.js', ...fields });
    write('package/index.js', '');
    execFileSync('tar', ['czf', `${name}.tgz`, 'package'], { cwd: root });
    manifest[section] = { [name]: `file:${name}.tgz` };
    locked[`node_modules/${name}`] = { version: '1.0.0', resolved: `file:${name}.tgz`, ...fields, ...flags };
  }
  write('package.json', manifest);
  write('package-lock.json', { lockfileVersion: 3, packages: locked });
  write(
    'start.mjs',
    `import { installDependenciesIfNeeded } from ${JSON.stringify(new URL('install.mjs', import.meta.url).href)};
    installDependenciesIfNeeded(process.cwd());
    for (const name of ${JSON.stringify(packages.map(({ name }) => name))}) await import(name);`,
  );
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function expectSuccess(command: string, environment: NodeJS.ProcessEnv = {}): void {
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))),
    npm_config_userconfig: join(root, 'user.npmrc'),
    npm_config_cache: join(root, 'cache'),
    npm_config_offline: 'true',
    npm_config_update_notifier: 'false',
    ...environment,
  };
  const { status, stderr } = spawnSync(command, { cwd: root, env, shell: true, encoding: 'utf8' });
  expect(status, stderr).toBe(0);
}

test('the first start installs every package despite restrictive settings in the user’s .npmrc', () => {
  const settings = [
    'allow-scripts=other',
    'strict-allow-scripts=true',
    'omit[]=dev',
    'omit[]=optional',
    'engine-strict=true',
  ];
  write('user.npmrc', settings.join('\n'));
  expectSuccess('npm start');
});

test('the first start installs every package despite restrictive settings in the environment', () => {
  expectSuccess('npm start', {
    NODE_ENV: 'production',
    NPM_CONFIG_ALLOW_SCRIPTS: 'other',
    NPM_CONFIG_IGNORE_SCRIPTS: 'true',
    NPM_CONFIG_ENGINE_STRICT: 'true',
  });
});

test('a start adds the native packages that the user’s own installation omitted', () => {
  write('user.npmrc', 'omit=optional');
  expectSuccess('npm ci --no-audit');
  expectSuccess('npm start');
});
