// Puts `fake-ssh.mjs` on the PATH as `ssh` until the test ends.

import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished, vi } from 'vitest';
import { createTemporaryDirectory, eventually, isAlive } from '../../support/cluster.ts';

export function installFakeSsh() {
  const { path, remove } = createTemporaryDirectory();
  symlinkSync(fileURLToPath(new URL('./fake-ssh.mjs', import.meta.url)), join(path, 'ssh'));
  writeFileSync(join(path, 'calls'), '');
  vi.stubEnv('PATH', `${path}${delimiter}${process.env['PATH']}`);
  vi.stubEnv('FAKE_SSH_DIR', path);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    remove();
  });
  const calls = () => {
    const lines = readFileSync(join(path, 'calls'), 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as { pid: number; args: string[]; isLogin: boolean; askpass?: string });
  };
  const untilNoneIsLeft = () => eventually('every ssh has ended', () => !calls().some(({ pid }) => isAlive(pid)));
  const loginCount = () => calls().filter(({ isLogin }) => isLogin).length;
  return { file: (name: string) => join(path, name), calls, loginCount, untilNoneIsLeft };
}
