// Tests the desktop app with several windows, each showing a different cluster. Deep links and the menu must select the
// right window, and window bounds must be restored.
//
// The tests run on a mock of Electron, and on real Electron if it is installed (tests/README.md).

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { eventually, isAlive, createTemporaryDirectory } from '../support/cluster.ts';
import { selectLauncherForPlaywrightProject, type RunningDesktopApp } from '../support/electron-double/launch.ts';
import { requestThroughBridge } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

const temporary = createTemporaryDirectory();
const userData = join(temporary.path, 'user-data');
const data = join(temporary.path, 'rehearsal');
const args = [`--user-data-dir=${userData}`, `--data=${data}`, '--cluster-port=0', '--brokers=1', '--no-demo'];
// All bounds fit the smallest screen that runs these tests: a Mac of GitHub's has a work area of about 1024 × 680 from
// y = 25. The app would shrink a larger window.
const windowState = { bounds: { x: 10, y: 30, width: 1000, height: 660 }, maximized: true };
let app: RunningDesktopApp;
let page: Page;

test.describe.configure({ mode: 'serial' });
test.setTimeout(120_000);

test.beforeAll(async ({}, testInfo) => {
  mkdirSync(userData);
  writeFileSync(join(userData, 'shell.json'), JSON.stringify({ window: windowState }));
  app = await selectLauncherForPlaywrightProject(testInfo.project.name)({ args });
  page = await app.window();
  await expect(new ClusterPage(page).header()).toContainText('Ready');
});

test.afterAll(async () => {
  await app.dispose();
  temporary.remove();
});

const menuClick = (id: string) =>
  app.evaluate(({ Menu }, name) => Menu.getApplicationMenu()?.getMenuItemById(name)?.click() ?? null, id);

test('a deep link or menu item for a cluster focuses the window that shows that cluster', async () => {
  // Sort the windows by ID, which is their order of creation. Electron lists them in no defined order.
  const windows = () =>
    app.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()
        .sort((a, b) => a.id - b.id)
        .map((window) => ({
          id: window.id,
          place: /#[^?]*/.exec(window.webContents.getURL())?.[0],
          title: window.getTitle(),
          isFocused: window.isFocused(),
          bounds: window.getNormalBounds(),
        })),
    );
  const windowStates = async () => (await windows()).map(({ place }) => place);
  const focused = async () => (await windows()).findIndex(({ isFocused }) => isFocused);
  const newest = async () => (await windows()).at(-1)?.id ?? 0;
  const link = (url: string) =>
    app.evaluate(
      ({ app: electronApp }, address) => electronApp.emit('second-instance', {}, ['highwater', address]),
      url,
    );
  const close = (id: number) =>
    app.evaluate(({ BrowserWindow }, which) => BrowserWindow.fromId(which)?.close() ?? null, id);
  const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs: {} };
  await requestThroughBridge(page, 'workspaces.create', { name: 'Orders dev', settings });
  await menuClick('go-cluster');
  await link('highwater://cluster/orders-dev/topics');
  await expect.poll(windowStates).toEqual(['#/cluster', '#/@orders-dev/topics']);
  await expect.poll(focused).toBe(1);
  // A deep link or menu item focuses the window that already shows its cluster. The other window does not navigate.
  await link('highwater://cluster/rehearsal/groups');
  await expect.poll(windowStates).toEqual(['#/groups', '#/@orders-dev/topics']);
  await expect.poll(focused).toBe(0);
  await menuClick('workspace-orders-dev');
  await expect.poll(focused).toBe(1);
  await expect
    .poll(async () => (await windows()).map(({ title }) => title))
    .toEqual([expect.stringContaining('cluster ready'), 'Highwater: Orders dev, stopped']);
  // The Go menu navigates in the focused window.
  await menuClick('go-events');
  await expect.poll(windowStates).toEqual(['#/groups', '#/@orders-dev/events']);
  // Closing the window of the cluster "Orders dev" leaves the app and the other window running. When that cluster is
  // opened again, its window has the same bounds as before.
  const bounds = { x: 50, y: 55, width: 960, height: 640 };
  await app.evaluate(({ BrowserWindow }, [id, to]) => BrowserWindow.fromId(id)?.setBounds(to) ?? null, [
    await newest(),
    bounds,
  ] as const);
  await close(await newest());
  await expect.poll(windowStates).toEqual(['#/groups']);
  await link('highwater://cluster/orders-dev');
  await expect.poll(windowStates).toEqual(['#/groups', '#/@orders-dev/cluster']);
  expect((await windows()).at(-1)?.bounds).toEqual(bounds);
  await close(await newest());
  // After the user switches to another cluster inside a window, deep links to that cluster reuse the window.
  const goTo = (address: string) =>
    page.evaluate((to) => {
      (globalThis as unknown as { location: { hash: string } }).location.hash = to;
    }, address);
  await goTo('#/@orders-dev/topics');
  await expect.poll(windowStates).toEqual(['#/@orders-dev/topics']);
  await link('highwater://cluster/orders-dev/quorum');
  await expect.poll(windowStates).toEqual(['#/@orders-dev/quorum']);
  await goTo('#/cluster');
  await expect.poll(windowStates).toEqual(['#/cluster']);
});

test('restores the window’s bounds and maximized state, and quits on SIGTERM without prompting @signals', async ({}, testInfo) => {
  const remembered = () =>
    (JSON.parse(readFileSync(join(userData, 'shell.json'), 'utf8')) as { window: object }).window;
  const quit = async () => {
    app.process.kill('SIGTERM');
    expect(await app.exited).toBe(0);
    await eventually('no process is left', () => !isAlive(app.process.pid ?? 0));
  };
  const isMaximized = () =>
    app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.isMaximized()));
  await expect.poll(isMaximized).toEqual([true]);
  // Wait until the UI has stored the current route. That write is asynchronous and may be throttled. The next start
  // reopens the stored route.
  const preferences = () => readFileSync(join(userData, 'clusters', 'preferences.json'), 'utf8');
  await expect.poll(preferences).toContain('#/cluster');
  await quit();
  expect(remembered()).toEqual(windowState);

  app = await selectLauncherForPlaywrightProject(testInfo.project.name)({ args });
  await expect(new ClusterPage(await app.window()).header()).toContainText('Ready');
  await expect.poll(isMaximized).toEqual([true]);
  const smaller = { x: 70, y: 70, width: 920, height: 620 };
  // Unmaximize only after evaluate() has returned. Electron may lose the result of a pending evaluate() while the
  // system moves the window.
  await app.evaluate(({ BrowserWindow }) => setImmediate(() => BrowserWindow.getAllWindows()[0]?.unmaximize()) && null);
  await expect.poll(isMaximized).toEqual([false]);
  await app.evaluate(({ BrowserWindow }, to) => BrowserWindow.getAllWindows()[0]?.setBounds(to) ?? null, smaller);
  await expect
    .poll(() => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.getBounds()))
    .toEqual(smaller);
  await quit();
  expect(remembered()).toEqual({ bounds: smaller, maximized: false });
});
