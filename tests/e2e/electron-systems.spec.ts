// Tests platform-specific behavior: opening a file at launch, system shutdown, data directories and updates. The tests
// run on a mock of Electron that emits each platform's events. See tests/support/electron-double/host.ts for the mock's
// limits.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { writeAutostartEntry } from '../../app/electron/autostart-entry.ts';
import { isAlive, createTemporaryDirectory } from '../support/cluster.ts';
import { launchOnElectronDouble, type RunningDesktopApp } from '../support/electron-double/launch.ts';
import { readFirstBrokerPid } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

const temporary = createTemporaryDirectory();
const small = ['--cluster-port=0', '--brokers=1', '--no-demo'];
let app: RunningDesktopApp | null = null;

test.setTimeout(120_000);
test.afterEach(async () => {
  await app?.dispose();
  app = null;
});
test.afterAll(() => temporary.remove());

async function start(name: string, args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const userData = join(temporary.path, name);
  const started = await launchOnElectronDouble({ args: [`--user-data-dir=${userData}`, ...small, ...args], env });
  app = started;
  const page = await started.window();
  return { app: started, page, userData };
}

/** Asserts that the broker wrote its clean-shutdown marker and exited. */
function expectCleanShutdown(data: string, pid: number): void {
  expect(existsSync(join(data, 'node-1/.kafka_cleanshutdown'))).toBe(true);
  expect(isAlive(pid)).toBe(false);
}

test('on macOS, launching the app with a drill file opens the editor, and an unsupported file shows an error', async () => {
  const drill = join(temporary.path, 'opened.drill.yaml');
  writeFileSync(drill, 'name: opened\ntitle: Opened by the Finder\n');
  const { page } = await start('finder', [`--data=${join(temporary.path, 'a')}`, `--open-file=${drill}`]);
  await expect(page.getByRole('textbox', { name: 'Drill file' })).toContainText('title: Opened by the Finder');
  await app?.dispose();
  const other = await start('finder-2', [`--data=${join(temporary.path, 'b')}`, '--open-file=/tmp/notes.txt']);
  await expect(new ClusterPage(other.page).header()).toContainText('Ready');
  expect(await other.app.evaluate(({ double }) => double.errorBoxes.map(({ title }) => title))).toEqual([
    'Not a drill or project file',
  ]);
});

test('a system shutdown is delayed until the brokers have stopped cleanly', async () => {
  const data = join(temporary.path, 'shutdown');
  const { app: shell, page } = await start('shutdown-user', [`--data=${data}`]);
  await expect(new ClusterPage(page).header()).toContainText('Ready');
  const pid = readFirstBrokerPid(data);
  const isHeldUp = await shell.evaluate(({ powerMonitor }) => {
    const event = { isPrevented: false, preventDefault: () => (event.isPrevented = true) };
    powerMonitor.emit('shutdown', event);
    return event.isPrevented;
  });
  expect(isHeldUp).toBe(true);
  expect(await shell.exited).toBe(0);
  expectCleanShutdown(data, pid);
});

test('on Windows, data is stored outside the roaming profile, and logging out quits the app', async () => {
  const local = join(temporary.path, 'Local');
  mkdirSync(local);
  const { app: shell, page, userData } = await start('Roaming', ['--as=win32'], { LOCALAPPDATA: local });
  await expect(new ClusterPage(page).header()).toContainText('Ready');
  const data = join(local, 'Highwater/clusters/default');
  const pid = readFirstBrokerPid(data);
  expect(existsSync(join(userData, 'clusters'))).toBe(false);
  const appSettings = await shell.evaluate(({ app: electron }) => ({
    userModelId: (electron as unknown as { userModelId: string }).userModelId,
    sessionData: electron.getPath('sessionData'),
  }));
  expect(appSettings).toEqual({ userModelId: 'io.highwater.app', sessionData: join(local, 'Highwater') });
  await shell.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.emit('query-session-end') ?? null);
  expect(await shell.exited).toBe(0);
  expectCleanShutdown(data, pid);
});

/** Starts the app as if it were installed, with `releases` as its update server. */
async function startInstalled(
  name: string,
  releases: Server,
  env: Readonly<Record<string, string>>,
  args: readonly string[] = [],
): Promise<RunningDesktopApp> {
  const { port } = releases.address() as AddressInfo;
  const resources = join(temporary.path, `${name}-resources`);
  mkdirSync(resources);
  const source = { provider: 'generic', url: `http://127.0.0.1:${port}/`, updaterCacheDirName: 'highwater-updater' };
  writeFileSync(join(resources, 'app-update.yml'), JSON.stringify(source));
  app = await launchOnElectronDouble({
    packagedMain: fileURLToPath(new URL('../../dist/electron/main.cjs', import.meta.url)),
    args: [
      `--user-data-dir=${join(temporary.path, name)}`,
      `--data=${join(temporary.path, `${name}-data`)}`,
      `--resources=${resources}`,
      ...small,
      ...args,
    ],
    env: { TERM: 'xterm', XDG_CACHE_HOME: join(temporary.path, `${name}-cache`), ...env },
  });
  return app;
}

test('an installed app downloads an update, notifies the user, and installs the update on exit @signals', async () => {
  const appImage = join(temporary.path, 'Highwater-0.1.0.AppImage');
  const autostart = join(temporary.path, 'autostart', 'highwater.desktop');
  writeAutostartEntry(autostart, appImage);
  const ran = join(temporary.path, 'ran');
  writeFileSync(appImage, 'the old version');
  const newer = `#!/bin/sh\necho installed > '${ran}'\n`;
  const sha512 = createHash('sha512').update(newer).digest('base64');
  const file = { url: 'Highwater-9.0.0.AppImage', sha512, size: newer.length };
  const release = { version: '9.0.0', files: [file], path: file.url, sha512, releaseDate: '2030-01-01T00:00:00.000Z' };
  const server = createServer((request, response) => {
    // Serve the update manifest as JSON, which is valid YAML.
    response.end(request.url?.startsWith('/latest-linux.yml') === true ? JSON.stringify(release) : newer);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const shell = await startInstalled('updated', server, { APPIMAGE: appImage, XDG_CONFIG_HOME: temporary.path });
    await expect
      .poll(() => shell.evaluate(({ double }) => double.notifications.map(({ title, body }) => `${title}. ${body}`)))
      .toEqual(['Highwater 9.0.0 is ready. It will be installed when you quit.']);
    expect(readFileSync(appImage, 'utf8')).toBe('the old version');
    shell.process.kill('SIGTERM');
    expect(await shell.exited).toBe(0);
    expect(readFileSync(ran, 'utf8')).toBe('installed\n');
    expect(readFileSync(autostart, 'utf8')).toContain('Highwater-9.0.0.AppImage" --at-login');
  } finally {
    server.close();
  }
});

test('reports the outcome of a manual update check that starts while an automatic check is in progress', async () => {
  const waiting: ServerResponse[] = [];
  const server = createServer((_request, response) => void waiting.push(response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const shell = await startInstalled('asked', server, { APPIMAGE: join(temporary.path, 'Asked.AppImage') });
    await expect.poll(() => waiting.length).toBe(1);
    await shell.evaluate(
      ({ Menu }) => Menu.getApplicationMenu()?.getMenuItemById('check-for-updates')?.click() ?? null,
    );
    waiting[0]?.writeHead(404).end();
    await expect
      .poll(() => shell.evaluate(({ double }) => double.errorBoxes.map(({ title }) => title)))
      .toEqual(['Highwater could not check for updates']);
  } finally {
    server.closeAllConnections();
    server.close();
  }
});

test('a macOS app with an ad-hoc signature links to the download page instead of updating itself', async () => {
  const home = join(temporary.path, 'ad-hoc-home');
  mkdirSync(home);
  const codesign = `#!/bin/sh\nprintf 'Identifier=io.highwater.app\\nSignature=adhoc\\nTeamIdentifier=not set\\n' >&2\n`;
  writeFileSync(join(home, 'codesign'), codesign, { mode: 0o755 });
  const release = { version: '9.0.0', files: [{ url: 'Highwater-9.0.0.zip', sha512: 'unused' }] };
  const requested: string[] = [];
  const server = createServer((request, response) => {
    requested.push(request.url ?? '');
    response.end(JSON.stringify(release));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const env = { PATH: `${home}:${process.env['PATH']}` };
    const shell = await startInstalled('ad-hoc', server, env, ['--as=darwin']);
    await expect
      .poll(() => shell.evaluate(({ double }) => double.notifications.map(({ title, body }) => `${title}. ${body}`)))
      .toEqual(['Highwater 9.0.0 is available. This build cannot update itself. Click to open the download page.']);
    await shell.evaluate(({ double }) => double.notifications[0]?.emit('click') ?? null);
    const { port } = server.address() as AddressInfo;
    expect(await shell.evaluate(({ double }) => double.opened)).toEqual([`http://127.0.0.1:${port}/`]);
    expect(requested).toEqual([expect.stringMatching(/^\/latest-mac\.yml/)]);
  } finally {
    server.close();
  }
});
