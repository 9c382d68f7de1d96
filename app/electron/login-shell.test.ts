import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { nodeProcesses } from '../../main/runtime/node/node-processes.ts';
import { needsLoginShell, readLoginShellEnvironment } from './login-shell.ts';

test('the login shell is needed only on macOS and Linux, and only outside a terminal', () => {
  expect(needsLoginShell('darwin', {})).toBe(true);
  expect(needsLoginShell('linux', { TERM: 'dumb' })).toBe(true);
  expect(needsLoginShell('darwin', { TERM: 'xterm-256color' })).toBe(false);
  expect(needsLoginShell('linux', { npm_lifecycle_event: 'start' })).toBe(false);
  expect(needsLoginShell('win32', {})).toBe(false);
});

describe.skipIf(process.platform === 'win32')('readLoginShellEnvironment', () => {
  let home: string;
  beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'highwater-login-'))));
  afterEach(() => rmSync(home, { recursive: true }));

  function readWithProfile(profile: string, timeoutMs = 50_000): Promise<Record<string, string>> {
    writeFileSync(join(home, '.profile'), profile);
    return readLoginShellEnvironment({ HOME: home, SHELL: '/bin/sh', PATH: '/usr/bin:/bin' }, timeoutMs);
  }
  const savedPid = (): number => Number(readFileSync(join(home, 'pid'), 'utf8'));

  test('returns exported variables despite banners, prompts and logout messages', async () => {
    const variables = await readWithProfile(`
      echo 'Welcome {"PATH": "wrong"}'; printf 'Update now? '; read reply; trap 'echo goodbye' EXIT
      export PATH="/opt/tools/bin:$PATH" SECRET='a="b" ü\nsecond line'`);
    expect(variables['PATH']).toMatch(/^\/opt\/tools\/bin:/);
    expect(variables['SECRET']).toBe('a="b" ü\nsecond line');
    expect(Object.keys(variables).filter((name) => /^(ELECTRON|HIGHWATER|PWD)/.test(name))).toEqual([]);
  });

  test('keeps a virtual environment in front of a PATH that the profile resets', async () => {
    writeFileSync(join(home, '.profile'), 'export PATH=/opt/tools/bin:/usr/bin:/bin');
    const { PATH } = await readLoginShellEnvironment(
      { HOME: home, SHELL: '/bin/sh', PATH: '/venv/bin:/usr/bin:/sbin' },
      50_000,
    );
    expect(PATH).toBe('/venv/bin:/opt/tools/bin:/usr/bin:/bin');
  });

  test('returns the variables of Node.js without applying them to the app’s executable', async () => {
    const variables = await readWithProfile('export NODE_OPTIONS="--require ./only-in-my-project.js"');
    expect(variables['NODE_OPTIONS']).toBe('--require ./only-in-my-project.js');
    expect(variables).not.toHaveProperty('NODE_EXTRA_CA_CERTS');
  });

  test('succeeds although a background process keeps the output open, and leaves that process running', async () => {
    const variables = await readWithProfile('sleep 600 & echo $! > "$HOME/pid"; export AGENT=started');
    expect(process.kill(savedPid(), 'SIGKILL')).toBe(true);
    expect(variables['AGENT']).toBe('started');
  });

  test('rejects at the timeout if the shell hangs', async () => {
    await expect(readWithProfile('exec sleep 600', 100)).rejects.toThrow(
      '/bin/sh did not finish starting within 0.1 s',
    );
  });

  test('kills a shell that prints output endlessly', async () => {
    const profile = `echo $$ > "$HOME/pid"; trap '' TERM PIPE; while :; do printf '%100000s' x; done`;
    await expect(readWithProfile(profile)).rejects.toThrow('/bin/sh printed more than');
    await expect.poll(() => nodeProcesses().isAlive(savedPid()), { timeout: 30_000 }).toBe(false);
  });

  test('rejects if the shell exits without printing its environment', async () => {
    await expect(readWithProfile('exit 0')).rejects.toThrow('exited with code 0 before it printed its environment');
  });

  test('rejects if the shell does not exist', async () => {
    await expect(readLoginShellEnvironment({ SHELL: join(home, 'missing') })).rejects.toThrow('could not be started');
  });
});
