import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createNodeDocker } from './node-docker.ts';

/** Makes a shell script the only `docker` on the PATH, and returns its folder. */
function installDocker(script: string | null): string {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-docker-'));
  if (script !== null) writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', script === null ? folder : `${folder}:${process.env['PATH']}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  return folder;
}

describe.skipIf(process.platform === 'win32')('the docker command', () => {
  test.each([
    [null, 'The program docker was not found.'],
    ['echo "level=warning obsolete" >&2; echo Cannot connect >&2; exit 1', 'Docker reports: Cannot connect'],
  ])('a failure gives its reason (%s)', async (script, reason) => {
    await expect(createNodeDocker(100, join(installDocker(script), 'pid')).query(['info'])).rejects.toThrow(reason);
  });

  test('the user’s variable cannot make Compose remove orphans', async () => {
    const folder = installDocker('echo $COMPOSE_REMOVE_ORPHANS');
    vi.stubEnv('COMPOSE_REMOVE_ORPHANS', 'true');
    expect(await createNodeDocker(100, join(folder, 'pid')).query(['compose'])).toBe('false\n');
  });

  test('the watchdog runs the latest steps once its owner has been killed', async () => {
    const folder = installDocker(
      'until [ -e "${0%/*}/go" ]; do sleep 0.1; done; echo "$*" >>"${0%/*}/log"; echo one; echo two',
    );
    const [log, pidFile] = [join(folder, 'log'), join(folder, 'pid')];
    const owner = `const docker = (await import(${JSON.stringify(new URL('node-docker.ts', import.meta.url))})).createNodeDocker(100, ${JSON.stringify(pidFile)});
      docker.guard([{ command: ['stop'], targets: ['outdated'] }]);
      docker.guard([{ command: ['stop'], targets: ['a'] }, { command: ['rm'], listedBy: ['ps', '{{.ID}}*'] }]);
      process.kill(process.pid, 'SIGKILL');`;
    await once(spawn(process.execPath, ['--input-type=module', '-e', owner], { stdio: 'inherit' }), 'exit');
    const isWatchdogRunning = createNodeDocker(100, pidFile).isEarlierWatchdogRunning();
    writeFileSync(join(folder, 'go'), '');
    await expect
      .poll(() => existsSync(log) && readFileSync(log, 'utf8'), { timeout: 30_000 })
      .toBe('stop a\nps {{.ID}}*\nrm one two\n');
    expect(isWatchdogRunning).toBe(true);
  });
});
