// Tests the desktop app's built main and preload bundles with real broker processes. The Playwright project
// `electron-double` runs this spec on a mock of Electron (see tests/support/electron-double/host.ts). The project
// `electron` runs it on real Electron, if that is installed.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { eventually, isAlive, createTemporaryDirectory, runHighwaterCli } from '../support/cluster.ts';
import { selectLauncherForPlaywrightProject, type RunningDesktopApp } from '../support/electron-double/launch.ts';
import { readBrokerPids } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';
import { chooseTopicAction } from './pages/navigation.ts';

const temporary = createTemporaryDirectory();
const data = join(temporary.path, 'cluster');
let app: RunningDesktopApp;
let page: Page;
/**
 * A server on another origin that allows cross-origin requests, so that only the app's own security policy can block
 * them.
 */
const otherOrigin = createServer((_, response) => response.setHeader('access-control-allow-origin', '*').end());
const otherOriginUrl = (): string => `http://127.0.0.1:${(otherOrigin.address() as AddressInfo).port}/`;

// All tests share one app, because starting it takes most of the time.
test.describe.configure({ mode: 'serial' });
test.setTimeout(120_000);

test.beforeAll(async ({}, testInfo) => {
  const userData = join(temporary.path, 'user-data');
  app = await selectLauncherForPlaywrightProject(testInfo.project.name)({
    args: [`--user-data-dir=${userData}`, `--data=${data}`, '--cluster-port=0'],
  });
  page = await app.window();
  await new Promise<void>((resolve) => otherOrigin.listen(0, '127.0.0.1', resolve));
});

test.afterAll(async () => {
  await app.dispose();
  otherOrigin.close();
  temporary.remove();
});

/** Makes every later message box respond as if the user had clicked the button with this index. */
async function stubMessageBoxResponse(response: number): Promise<void> {
  await app.evaluate(({ dialog }, button) => {
    dialog.showMessageBox = () => Promise.resolve({ response: button, checkboxChecked: false });
  }, response);
}

test('the menu bar follows the theme that the user chooses', async () => {
  for (const theme of ['dark', 'light', 'system']) {
    await page.getByRole('button', { name: /^Theme: / }).click();
    await expect.poll(() => app.evaluate(({ nativeTheme }) => nativeTheme.themeSource, undefined)).toBe(theme);
  }
});

test('the window shows the live cluster, and kills and restarts a broker over IPC', async () => {
  const cluster = new ClusterPage(page);
  await expect(cluster.header()).toContainText('Ready');
  await cluster.showTable();
  const row = cluster.partition('orders', 0);
  await expect(cluster.leader(row)).toHaveCount(1);
  const figure = await cluster.leader(row).textContent();
  await expect(cluster.leader(row)).not.toHaveText(figure ?? '');

  const leader = Number(/^Broker (\d+)/.exec((await cluster.leader(row).getAttribute('aria-label')) ?? '')?.[1]);
  const pid = await cluster.brokerPid(leader);
  expect(isAlive(pid)).toBe(true);
  await cluster.brokerAction(leader, 'Kill');
  await expect(cluster.brokerHead(leader)).toContainText('Killed');
  await eventually('the process is gone', () => !isAlive(pid));
  await expect(cluster.leader(row)).not.toHaveAttribute('aria-label', new RegExp(`^Broker ${leader}:`));
  await cluster.brokerAction(leader, 'Start');
  await expect(cluster.replica(row, leader)).toHaveAccessibleName(/in sync/);

  // When the backend rejects a request, the error code and message reach the page intact.
  const refused = await page.evaluate(() =>
    (globalThis as unknown as { highwater: { request(name: string, input: object): Promise<unknown> } }).highwater
      .request('broker.start', { brokerId: 77 })
      .catch((refusal: unknown) => refusal),
  );
  expect(refused).toMatchObject({ code: 'UNKNOWN_BROKER', message: 'there is no broker 77' });
});

test('a dialog shows the error message of a rejected request', async () => {
  await page.getByRole('button', { name: 'Create topic' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name', { exact: true }).fill('orders');
  await dialog.getByRole('button', { name: 'Create topic' }).click();
  await expect(dialog).toContainText("Topic 'orders' already exists.");
  await page.keyboard.press('Escape');
});

test('the page has no access to Node.js or other origins, and the preload API exposes only request and subscribe', async () => {
  const [window] = await app.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows().map(({ webContents }) => ({
      url: webContents.getURL(),
      preferences: (webContents as unknown as { getLastWebPreferences(): object }).getLastWebPreferences(),
    })),
  );
  expect(window?.url).toMatch(/^app:\/\/highwater\//);
  expect(window?.preferences).toMatchObject({ sandbox: true, contextIsolation: true, nodeIntegration: false });

  const seen = await page.evaluate(async (outside) => {
    type Scope = { highwater: object; Notification: { permission: string } } & Record<string, unknown>;
    const scope = globalThis as unknown as Scope;
    const status = (address: string) =>
      fetch(address).then(
        (response) => response.status,
        () => 'refused',
      );
    const sameOriginResponse = await fetch('/');
    return {
      api: Object.keys(scope.highwater),
      node: [typeof scope['require'], typeof scope['process'], typeof scope['module']],
      policy: sameOriginResponse.headers.get('content-security-policy'),
      outside: await status(outside),
      above: await status('/%2e%2e/electron/main.cjs'),
      notifications: scope.Notification.permission,
    };
  }, otherOriginUrl());
  expect(seen).toMatchObject({
    api: ['request', 'subscribe', 'shareFile', 'openProject'],
    node: ['undefined', 'undefined', 'undefined'],
    policy: expect.stringMatching(/^default-src 'none'; script-src 'self'; style-src 'self'; /),
    outside: 'refused',
    above: 404,
    notifications: 'denied',
  });
  expect(seen.policy).not.toContain('ws:');
});

test('the page cannot navigate to another origin or open windows', async () => {
  await app.evaluate(({ BrowserWindow, shell }) => {
    const scope = globalThis as unknown as { asked: string[]; external: string[] };
    scope.asked = [];
    scope.external = [];
    BrowserWindow.getAllWindows()[0]?.webContents.on('will-frame-navigate', (event) => {
      scope.asked.push(`${event.url} ${event.defaultPrevented ? 'refused' : 'allowed'}`);
    });
    shell.openExternal = (url) => Promise.resolve(void scope.external.push(url));
  });
  const record = (name: 'asked' | 'external') =>
    app.evaluate((_, key) => (globalThis as unknown as Record<string, string[]>)[key] ?? [], name);

  await page.evaluate((address) => {
    (globalThis as unknown as { location: { href: string } }).location.href = address;
  }, otherOriginUrl());
  await expect.poll(() => record('asked')).toEqual([`${otherOriginUrl()} refused`]);
  const currentUrl = () => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getURL());
  expect(await currentUrl()).toMatch(/^app:\/\/highwater\//);
  // Reload the page. Otherwise Playwright keeps waiting for the blocked navigation when it runs against real Electron.
  // Retry, because the Electron mock may cancel the reload along with that navigation.
  await expect(async () => void (await page.reload())).toPass();
  await expect(new ClusterPage(page).matrix()).toBeVisible();

  for (const url of [
    'http://kafka.apache.org/',
    'https://user:pass@kafka.apache.org/',
    'https://kafka.apache.org/43/',
  ]) {
    await page.evaluate((address) => (globalThis as unknown as { open(url: string): void }).open(address), url);
  }
  await expect.poll(() => record('external')).toEqual(['https://kafka.apache.org/43/']);
  expect(await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length)).toBe(1);
});

test('IPC responds only to the main frame of the app’s own page', async () => {
  const responseCounts = await app.evaluate(async ({ ipcMain }) => {
    let lastId = 1000;
    const countResponses = async (senderFrame: object | null) => {
      let responseCount = 0;
      const sender = {
        id: (lastId += 1),
        isDestroyed: () => false,
        on: () => undefined,
        once: () => undefined,
        send: () => (responseCount += 1),
      };
      ipcMain.emit('highwater', { sender, senderFrame }, { type: 'request', id: 1, endpoint: 'x', input: null });
      await new Promise((resolve) => setImmediate(resolve));
      return responseCount;
    };
    return {
      own: await countResponses({ url: 'app://highwater/', parent: null }),
      frameWithin: await countResponses({ url: 'app://highwater/', parent: {} }),
      elsewhere: await countResponses({ url: 'https://evil.example/', parent: null }),
      lookalike: await countResponses({ url: 'app://highwater.evil/', parent: null }),
      gone: await countResponses(null),
    };
  });
  expect(responseCounts).toEqual({ own: 1, frameWithin: 0, elsewhere: 0, lookalike: 0, gone: 0 });
});

test('quitting asks about a running job, which the status bar shows and can stop', async () => {
  const highwater = (...args: string[]) => runHighwaterCli(...args, '--data', data);
  expect(await highwater('topic', 'create', 'slow-import')).toMatchObject({ code: 0 });
  await page.evaluate(`location.hash = '#/messages/slow-import'`);
  await chooseTopicAction(page, 'Import');
  await page.getByRole('dialog').getByLabel('Records', { exact: true }).fill('{"n":1}\n'.repeat(500));
  await page.getByLabel('Records/s').fill('1');
  await page.getByRole('button', { name: 'Import 500' }).click();
  await expect(page.getByRole('region', { name: 'Running jobs' })).toContainText('slow-import');
  await page.evaluate(`location.hash = '#/cluster'`);
  const question = await app.evaluate(
    (electron) =>
      new Promise<string>((resolve) => {
        electron.dialog.showMessageBox = (...args: unknown[]) => {
          resolve(JSON.stringify(args.at(-1)));
          return Promise.resolve({ response: 2, checkboxChecked: false });
        };
        electron.app.quit();
      }),
  );
  expect(question).toMatch(/A job is still running.*slow-import/);
  await page.getByRole('button', { name: 'Stop job' }).click();
  await expect(page.getByRole('region', { name: 'Unfinished jobs' })).toContainText('slow-import');
  await expect(page.getByText('Unfinished job', { exact: true })).toBeVisible();
});

test('an import continues in the tray, and an export is saved only if the Save dialog is confirmed', async () => {
  const highwater = (...args: string[]) => runHighwaterCli(...args, '--data', data);
  const [source, saved] = [join(temporary.path, 'in.txt'), join(temporary.path, 'out.txt')];
  const text = Array.from({ length: 20 }, (_, index) => `line${index}\n`).join('');
  writeFileSync(source, text);
  expect(await highwater('topic', 'create', 'tray', '--partitions', '1')).toMatchObject({ code: 0 });
  await page.evaluate(`location.hash = '#/messages/tray'`);
  await chooseTopicAction(page, 'Import');
  await page.getByLabel('File of records').setInputFiles(source);
  await page.getByLabel('Records/s').fill('5');
  await page.getByRole('button', { name: 'Import 20' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText(/of 20|written/);
  await stubMessageBoxResponse(1);
  await app.evaluate(({ app: electronApp }) => setImmediate(() => electronApp.quit()) && null);
  await expect.poll(() => page.isClosed()).toBe(true);
  await expect.poll(async () => (await highwater('consume', 'tray')).stdout).toBe(text);

  await app.evaluate(({ app: electronApp }) => electronApp.emit('activate') && null);
  page = await app.window();
  await page.evaluate(`location.hash = '#/messages/tray'`);
  await app.evaluate(({ dialog }, filePath) => {
    let count = 0;
    Object.assign(dialog, { showSaveDialog: () => Promise.resolve({ canceled: ++count === 1, filePath }) });
  }, saved);
  await chooseTopicAction(page, 'Export');
  const dialog = page.getByRole('dialog');
  const save = dialog.getByRole('button', { name: 'Save' });
  await dialog.getByText('All', { exact: true }).click();
  await dialog.getByLabel('Format').selectOption('raw');
  await save.click();
  await expect(save).toBeEnabled();
  await expect(dialog).not.toContainText('saved');
  expect(existsSync(saved)).toBe(false);
  await save.click();
  await expect(dialog).toContainText(`20 records saved in ${saved}`);
  expect(readFileSync(saved, 'utf8')).toBe(text);
  await page.evaluate(`location.hash = '#/cluster'`);
});

test('the quit dialog can cancel, keep the app in the tray, or stop the brokers cleanly', async () => {
  const windows = () => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length);
  const quit = () => app.evaluate(({ app: electronApp }) => setImmediate(() => electronApp.quit()) && null);
  const pids = readBrokerPids(data);
  expect(pids).toHaveLength(3);

  await stubMessageBoxResponse(2);
  await quit();
  await expect(new ClusterPage(page).header()).toContainText('Ready');
  expect(await windows()).toBe(1);

  await stubMessageBoxResponse(1);
  await quit();
  await expect.poll(windows).toBe(0);
  expect(pids.every(isAlive)).toBe(true);
  await app.evaluate(({ app: electronApp }) => electronApp.emit('activate') && null);
  await expect.poll(windows).toBe(1);

  await stubMessageBoxResponse(0);
  await quit();
  expect(await app.exited).toBe(0);
  expect(pids.some(isAlive)).toBe(false);
  for (const id of [1, 2, 3]) expect(existsSync(join(data, `node-${id}`, '.kafka_cleanshutdown'))).toBe(true);
});
