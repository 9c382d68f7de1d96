// Starts the packaged app on real Electron, with the sandbox on and the release's Electron fuses (build-time security
// switches). To test an installed app, set HIGHWATER_INSTALLED_APP to its executable. Otherwise this spec packages the
// app for Linux first.

import { spawn, spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { chromium, expect, test } from '@playwright/test';
import { installCommand, planCommand } from '../../app/electron/install-command.ts';
import { findElectronBinary } from '../../build/starting/electron-binary.mjs';
import { isAlive, createTemporaryDirectory } from '../support/cluster.ts';
import { electronArguments } from '../support/electron-double/launch.ts';
import { packageAppWithElectron } from '../support/packaged-app.ts';
import { readBrokerPids } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

/** The installed command works without Node.js on the PATH, also inside `highwater run`. */
async function expectCommandToWork(executable: string, home: string): Promise<void> {
  const { platform } = process;
  const env = { HOME: home, USERPROFILE: home, LOCALAPPDATA: home, PATH: home };
  const resourcesDir = join(dirname(executable), platform === 'darwin' ? '../Resources' : 'resources');
  const installation = { platform, env, home, resourcesDir, localDataDir: home, version: '' };
  await installCommand(installation);
  const line = `"${planCommand(installation).path}" run --topic sales -- highwater status`;
  const result = spawnSync(line, { env, shell: true, encoding: 'utf8' });
  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining('sales-0') });
}

test('the packaged app shows its cluster, kills and restarts a broker, and shuts down cleanly', async () => {
  const temporary = createTemporaryDirectory();
  const executable =
    process.env['HIGHWATER_INSTALLED_APP'] ??
    (await packageAppWithElectron(dirname(findElectronBinary() ?? ''), temporary.path));
  const args = [...electronArguments, '--remote-debugging-port=0', '--cluster-port=0'];
  const userData = `--user-data-dir=${join(temporary.path, 'user')}`;
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
  const child = spawn(executable, [...args, userData, `--data=${join(temporary.path, 'data')}`], {
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = new Promise<number | null>((resolve, reject) => child.once('exit', resolve).once('error', reject));
  try {
    let output = '';
    const debuggerAddress = new Promise<string>((resolve, reject) => {
      child.stderr.on('data', (text: Buffer) => {
        output += text.toString();
        const [, address] = /DevTools listening on (ws:\S+)/.exec(output) ?? [];
        if (address !== undefined) resolve(address);
      });
      exited.then((code) => reject(new Error(`the app ended with code ${code}: ${output}`)), reject);
    });
    const browser = await chromium.connectOverCDP(await debuggerAddress);
    const windows = () => browser.contexts().flatMap((context) => context.pages());
    await expect.poll(() => windows().length).toBe(1);
    const [page] = windows();
    if (page === undefined) throw new Error('the window is gone');
    const cluster = new ClusterPage(page);
    await expect(cluster.header()).toContainText('Ready');
    await cluster.brokerAction(2, 'Kill');
    await expect(cluster.brokerOnStage(2)).toContainText('Killed');
    await cluster.brokerAction(2, 'Start');
    await expect(cluster.brokerOnStage(2)).not.toContainText('Killed');
    await browser.close();

    const refused = spawnSync(executable, [...args, userData, 'run', '--', 'false'], { env, encoding: 'utf8' });
    expect(refused).toMatchObject({ status: 2, stderr: expect.stringContaining('nothing was run') });
    // An AppImage's resources are inside the image.
    if (!executable.endsWith('.AppImage')) await expectCommandToWork(executable, temporary.path);
    const pids = readBrokerPids(join(temporary.path, 'data'));
    child.kill('SIGTERM');
    // On Windows, SIGTERM terminates the app at once, so there is no exit code. On every platform the brokers must exit
    // with the app.
    expect(await exited).toBe(process.platform === 'win32' ? null : 0);
    await expect.poll(() => pids.filter((pid) => isAlive(pid))).toEqual([]);
  } finally {
    child.kill('SIGKILL');
    await exited;
    temporary.remove();
  }
});
