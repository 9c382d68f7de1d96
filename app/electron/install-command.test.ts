import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory } from '../../tests/support/cluster.ts';
import { installCommand, planCommand, updateCommand } from './install-command.ts';

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function prepare() {
  const { path: home, remove } = createTemporaryDirectory();
  onTestFinished(remove);
  const [resourcesDir, localDataDir] = [join(home, 'resources'), join(home, `José's $data`)];
  const installation = { platform: process.platform, env: {}, home, resourcesDir, localDataDir, version: '1.0.0' };
  const { source, path } = planCommand(installation);
  write(source, '#!/bin/sh\necho "old $1"');
  return { installation, home, source, path, run: () => execFileSync(path, ['two words'], { encoding: 'utf8' }) };
}

describe.skipIf(process.platform === 'win32')('the installed command', () => {
  test('runs without the app’s directory, and follows an update only once it is installed', async () => {
    const { installation, source, run } = prepare();
    await updateCommand(installation);
    expect(existsSync(installation.localDataDir)).toBe(false);
    await installCommand(installation);
    rmSync(source);
    expect(run()).toBe('old two words\n');
    await expect(installCommand(installation)).rejects.toThrow('packaged without');
    write(source, '#!/bin/sh\necho "new $1"');
    await updateCommand({ ...installation, version: '1.0.1' });
    expect(run()).toBe('new two words\n');
  });

  test('replaces the script of version 0.6, but no other file or link', async () => {
    const { installation, path, run } = prepare();
    write(path, 'mine');
    await expect(installCommand(installation)).rejects.toThrow('this app did not write it');
    expect(readFileSync(path, 'utf8')).toBe('mine');
    write(path, '#!/bin/sh\n# Installed by the Highwater app.\n');
    await installCommand(installation);
    expect(run()).toBe('old two words\n');
    rmSync(path);
    symlinkSync('elsewhere', path);
    await expect(installCommand(installation)).rejects.toThrow('this app did not write it');
  });

  test('comes with advice unless the PATH finds it first', async () => {
    const { installation, home } = prepare();
    const install = (PATH: string) => installCommand({ ...installation, env: { PATH } });
    write(`${home}/usr/highwater`, 'the desktop app');
    expect(await install(`${home}/usr`)).toContain(`Add ${home}/.local/bin to the start of your PATH`);
    expect(await install(`${home}/usr:${home}/.local/bin`)).toContain(`${home}/usr/highwater is found first`);
    expect(await install(`${home}/.local/bin/:${home}/usr`)).not.toContain('PATH');
  });
});

test.each(['LOCALAPPDATA', 'APPDATA'] as const)('the batch file names the user’s profile only through %s', (name) => {
  const env = {
    LOCALAPPDATA: String.raw`C:\Users\José\AppData\Local`,
    APPDATA: String.raw`C:\Users\José\AppData\Roaming`,
  };
  const localDataDir = String.raw`${env[name]}\Highwater`;
  const { path, batchText } = planCommand({
    platform: 'win32',
    env,
    home: '',
    resourcesDir: '',
    localDataDir,
    version: '',
  });
  expect(path).toBe(String.raw`${env.LOCALAPPDATA}\Microsoft\WindowsApps\highwater.cmd`);
  expect(batchText).toContain(String.raw`"%${name}%\Highwater\command\highwater.exe" %*`);
  expect(batchText).not.toContain('José');
});
