// Tests the desktop app's integration with the operating system: tray, menu, deep links, notifications and startup
// errors. A test cannot inspect native trays and dialogs, so these tests run only on a mock of Electron. See
// tests/support/electron-double/host.ts for the mock's limits.

import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from '@playwright/test';
import type { ClusterView } from '../../main/contract/views.ts';
import type { WorkspaceList } from '../../main/contract/workspace-views.ts';
import { eventually, createTemporaryDirectory } from '../support/cluster.ts';
import { launchOnElectronDouble, type RunningDesktopApp } from '../support/electron-double/launch.ts';
import { readFirstBrokerPid, requestThroughBridge } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

const temporary = createTemporaryDirectory();
const userData = join(temporary.path, 'user-data');
const data = join(temporary.path, 'rehearsal');
let app: RunningDesktopApp;
let page: Page;

test.describe.configure({ mode: 'serial' });
test.setTimeout(120_000);

test.beforeAll(async () => {
  mkdirSync(userData);
  const windowState = { bounds: { x: 40, y: 50, width: 1300, height: 820 }, maximized: true };
  writeFileSync(join(userData, 'shell.json'), JSON.stringify({ window: windowState }));
  const cluster = [`--data=${data}`, '--cluster-port=0', '--brokers=1', '--no-demo'];
  app = await launchOnElectronDouble({ args: [`--user-data-dir=${userData}`, ...cluster] });
  page = await app.window();
  await expect(new ClusterPage(page).header()).toContainText('Ready');
});

test.afterAll(async () => {
  await app.dispose();
  temporary.remove();
});

const menuClick = (id: string) =>
  app.evaluate(({ Menu }, name) => Menu.getApplicationMenu()?.getMenuItemById(name)?.click() ?? null, id);
const hash = () => new URL(page.url()).hash;

test('the tray shows the cluster status, and clicking it restores the window', async () => {
  const tray = () =>
    app.evaluate(({ double }) => {
      const [first] = double.trays;
      const menu = first?.menu as { items: { label: string }[] } | undefined;
      return {
        toolTip: first?.toolTip,
        picture: first?.image.path.split(/[\\/]/).at(-1),
        isDrawn: first?.image.isEmpty() === false,
        menu: menu?.items.map((item) => item.label),
      };
    });
  const status = 'ready, 1 of 1 brokers up';
  await expect.poll(tray).toMatchObject({
    toolTip: `Highwater: cluster ${status}`,
    picture: process.platform === 'darwin' ? 'readyTemplate.png' : 'ready.png',
    isDrawn: true,
    menu: expect.arrayContaining([expect.stringContaining(`: ${status}`), 'Show Highwater', 'Quit Highwater']),
  });
  const isMinimized = () => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isMinimized());
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.minimize() ?? null);
  await app.evaluate(({ double }) => double.trays[0]?.emit('click') ?? null);
  expect(await isMinimized()).toBe(false);
});

test('reloading the page does not leak navigation listeners', async () => {
  const listeners = () =>
    app.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]?.webContents.listenerCount('did-start-navigation'),
    );
  const before = await listeners();
  for (const _ of [1, 2]) {
    await page.reload();
    await expect(new ClusterPage(page).header()).toContainText('Ready');
  }
  expect(await listeners()).toBe(before);
});

test('the application menu switches screens, copies the bootstrap address and opens the data and log directories', async () => {
  await menuClick('go-topics');
  await expect.poll(hash).toBe('#/topics');
  await menuClick('go-cluster');
  await expect.poll(hash).toBe('#/cluster');
  await menuClick('copy-bootstrap');
  expect(await app.evaluate(({ clipboard }) => clipboard.readText())).toMatch(/^127\.0\.0\.1:\d+$/);
  await menuClick('open-data');
  await menuClick('open-logs');
  const opened = await app.evaluate(({ double }) => [double.opened, double.errorBoxes]);
  expect(opened).toEqual([[data, join(data, 'highwater/logs')], []]);
});

test('a second app instance passes its deep link or drill file to the first instance and exits', async () => {
  const start = async (...args: string[]) => {
    const second = await launchOnElectronDouble({ args: [`--user-data-dir=${userData}`, ...args] });
    expect(await second.exited).toBe(0);
    expect(second.output()).toContain('Highwater is already running');
  };
  await start('highwater://cluster/rehearsal/groups/billing?tab=lag');
  await expect.poll(hash).toBe('#/groups/billing?tab=lag');
  writeFileSync(join(temporary.path, 'mine.drill.yaml'), 'name: mine\n');
  await start(join(temporary.path, 'mine.drill.yaml'));
  await expect.poll(hash).toBe('#/drills/mine.drill.yaml?edit=yes');
  await start('highwater://cluster/other/topics');
  await expect
    .poll(() => app.evaluate(({ double }) => double.notifications.map((each) => each.body)))
    .toEqual(['The link refers to the cluster "other", which does not exist in this app.']);
  expect(hash()).toContain('#/drills');
});

test('a YAML file dropped on the window opens in the failure drill editor instead of replacing the page', async () => {
  const drop = (url: string) =>
    app.evaluate(({ BrowserWindow }, address) => {
      const event = { url: address, isMainFrame: true, refused: false, preventDefault: () => (event.refused = true) };
      BrowserWindow.getAllWindows()[0]?.webContents.emit('will-frame-navigate', event);
      return event.refused;
    }, url);
  const file = join(temporary.path, 'my drill.yaml');
  writeFileSync(file, 'name: mine\ntitle: Half a drill\n');
  expect(await drop(pathToFileURL(file).href)).toBe(true);
  const editor = page.getByRole('main');
  await expect(editor.getByRole('heading', { name: 'my drill.yaml' })).toBeVisible();
  await expect(editor.getByRole('textbox', { name: 'Drill file' })).toContainText('title: Half a drill');
  await expect(editor.getByRole('alert')).toContainText('steps');
  expect(hash()).toBe('#/drills/my%20drill.yaml?edit=yes');
  expect(await drop('file:///tmp/page.html')).toBe(true);
  expect(await app.evaluate(({ double }) => double.errorBoxes.splice(0))).toEqual([
    { title: 'Not a drill or project file', content: '/tmp/page.html does not end in .yaml or .yml' },
  ]);
});

test('a broker’s death triggers a notification in an unfocused app, and a click on the notification opens the Events screen', async () => {
  await app.evaluate(({ BrowserWindow, double }) => {
    double.notifications.splice(0);
    BrowserWindow.getAllWindows()[0]?.blur();
  });
  process.kill(readFirstBrokerPid(data), 'SIGKILL');
  await expect
    .poll(() => app.evaluate(({ double }) => double.notifications.map(({ title, body }) => `${title}: ${body}`)))
    .toEqual(['Broker 1 died: Its process was terminated by SIGKILL.\nNo controller is active.']);
  await app.evaluate(({ double }) => double.notifications[0]?.emit('click') ?? null);
  await expect.poll(hash).toBe('#/events');
});

test('shows a notification for one cluster while another cluster’s window is focused', async () => {
  const notificationTitles = () => app.evaluate(({ double }) => double.notifications.map(({ title }) => title));
  const other = async () => {
    type List = { workspaces: { id: string; dataDir: string; state: string }[] };
    return ((await requestThroughBridge(page, 'workspaces.list')) as List).workspaces.find(
      ({ id }) => id === 'orders-dev',
    );
  };
  const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs: {} };
  await requestThroughBridge(page, 'workspaces.create', { name: 'Orders dev', settings });
  const directory = (await other())?.dataDir ?? '';
  await app.evaluate(({ BrowserWindow, double }) => {
    double.notifications.splice(0);
    return BrowserWindow.getAllWindows()[0]?.focus() ?? null;
  });
  await requestThroughBridge(page, 'workspaces.start', { id: 'orders-dev' });
  await eventually('the other cluster runs', async () => (await other())?.state === 'running');
  process.kill(readFirstBrokerPid(directory), 'SIGKILL');
  await expect.poll(notificationTitles).toEqual(['Orders dev: Broker 1 died']);
  await app.evaluate(({ double }) => double.notifications[0]?.emit('click') ?? null);
  await expect
    .poll(() =>
      app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().map((window) => window.webContents.getURL())),
    )
    .toEqual([expect.stringContaining('#/events'), expect.stringContaining('#/@orders-dev/events')]);
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[1]?.close() ?? null);
});

test('menu actions apply to the focused window’s cluster, and the tray starts, stops and copies any cluster', async () => {
  await menuClick('workspace-orders-dev');
  await expect
    .poll(() => app.evaluate(({ BrowserWindow }) => BrowserWindow.getFocusedWindow()?.webContents.getURL()))
    .toContain('#/@orders-dev/');
  const copied = () => app.evaluate(({ clipboard }) => clipboard.readText());
  await menuClick('copy-bootstrap');
  const shown = await copied();
  await menuClick('open-logs');
  expect(await app.evaluate(({ double }) => double.opened.at(-1))).toMatch(/orders-dev.highwater.logs$/);
  const tray = (name: string, action: string | null) =>
    app.evaluate(
      ({ double }, [cluster, label]) => {
        type Item = { label: string; click(): void; submenu?: { items: Item[] } };
        const menu = double.trays[0]?.menu as { items: Item[] };
        const item = menu.items.find((each) => each.label.startsWith(`${cluster}: `));
        item?.submenu?.items.find((each) => each.label === label)?.click();
        return item?.label;
      },
      [name, action] as const,
    );
  await tray('rehearsal', 'Copy Address');
  expect(await copied()).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(await copied()).not.toBe(shown);
  await tray('Orders dev', 'Stop');
  await expect.poll(() => tray('Orders dev', null)).toBe('Orders dev: stopped');
  await tray('Orders dev', 'Start');
  await expect.poll(() => tray('Orders dev', null)).toBe('Orders dev: ready, 1 of 1 brokers up');
});

test('the tray tooltip shows that the default cluster has stopped, and that it is ready again after a restart', async () => {
  const toolTip = () => app.evaluate(({ double }) => double.trays[0]?.toolTip);
  const { workspaces } = (await requestThroughBridge(page, 'workspaces.list', {})) as WorkspaceList;
  const id = workspaces.find(({ isHome }) => isHome)?.id;
  await requestThroughBridge(page, 'workspaces.stop', { id });
  await expect.poll(toolTip).toBe('Highwater: cluster stopped');
  await requestThroughBridge(page, 'workspaces.start', { id });
  await expect.poll(toolTip).toBe('Highwater: cluster ready, 1 of 1 brokers up');
});

test('the demo slows down while the window is minimized, and returns to its rate when it is restored', async () => {
  const rate = async () => {
    const { view } = (await requestThroughBridge(page, 'cluster.snapshot', {})) as { view: ClusterView };
    return view.workload.acknowledgedPerSecond;
  };
  const patiently = { timeout: 30_000 };
  await requestThroughBridge(page, 'workload.start', { messagesPerSecond: 200 });
  await expect.poll(rate, patiently).toBeGreaterThan(100);
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().forEach((window) => window.minimize()));
  await expect.poll(rate, patiently).toBeLessThan(50);
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().forEach((window) => window.restore()));
  await expect.poll(rate, patiently).toBeGreaterThan(100);
  await requestThroughBridge(page, 'workload.stop', {});
});

test('opening a project’s folder starts its cluster, and a bar offers to apply a change of its file', async () => {
  const folder = join(temporary.path, 'shop');
  const write = (topics: string) =>
    writeFileSync(join(folder, 'highwater.yaml'), `cluster: { brokers: 1 }\ntopics: { ${topics} }\n`);
  mkdirSync(folder);
  write('coupons: {}');
  await app.evaluate(({ app: electronApp, BrowserWindow }, path) => {
    for (const window of BrowserWindow.getAllWindows().slice(1)) window.close();
    BrowserWindow.getAllWindows()[0]?.focus();
    electronApp.emit('open-file', { preventDefault: () => undefined }, path);
  }, folder);
  await expect.poll(hash).toBe('#/@shop/cluster');
  await eventually('the project’s cluster runs', async () => {
    const { workspaces } = (await requestThroughBridge(page, 'workspaces.list')) as WorkspaceList;
    return workspaces.some(({ id, state }) => id === 'shop' && state === 'running');
  });
  await expect(
    new ClusterPage(page)
      .header()
      .getByRole('note')
      .filter({ hasText: /[\\/]shop/ }),
  ).toBeVisible();

  write('refunds: {}');
  const bar = page.getByRole('region', { name: 'Project file' });
  await expect(bar).toContainText(
    'highwater.yaml differs from the cluster. It adds refunds. It no longer lists coupons, which stays.',
  );
  await bar.getByRole('button', { name: 'Dismiss' }).click();
  await expect(bar).toBeHidden();
  await page.getByRole('button', { name: /shop · differs$/ }).click();
  await bar.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByText('Applied highwater.yaml: created topic refunds.')).toBeVisible();
  await expect(bar).toBeHidden();
});

test('shows an error box with advice and exits when the data directory is unusable', async () => {
  const file = join(temporary.path, 'a-file');
  writeFileSync(file, '');
  const failing = await launchOnElectronDouble({
    args: [`--user-data-dir=${join(temporary.path, 'other-user')}`, `--data=${file}`],
  });
  expect(await failing.exited).toBe(1);
  expect(failing.output()).toContain('[error box] Highwater could not start the cluster');
  expect(failing.output()).toContain('specify a directory that you own with --data');
});

test('offers free ports when the cluster’s ports are in use', async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  const cluster = [`--data=${join(temporary.path, 'moved')}`, `--cluster-port=${port}`, '--brokers=1', '--no-demo'];
  const promptingApp = await launchOnElectronDouble({
    args: [`--user-data-dir=${join(temporary.path, 'third-user')}`, ...cluster],
  });
  await expect
    .poll(() => promptingApp.evaluate(({ double }) => double.questions.map(({ box }) => box.buttons)))
    .toEqual([[expect.stringMatching(/^Start on port \d+$/), 'Leave it stopped']]);
  await promptingApp.evaluate(
    ({ double }) => double.questions[0]?.answer({ response: 0, checkboxChecked: false }) ?? null,
  );
  await expect(new ClusterPage(await promptingApp.window()).header()).toContainText('Ready');
  await promptingApp.dispose();
  other.close();
});

test('on macOS, a click on the tray leaves the window alone, and the quit dialog always has a parent', async () => {
  const cluster = [`--data=${join(temporary.path, 'mac')}`, '--cluster-port=0', '--brokers=1', '--no-demo'];
  const mac = await launchOnElectronDouble({
    args: ['--as=darwin', `--user-data-dir=${join(temporary.path, 'mac-user-data')}`, ...cluster],
  });
  try {
    await expect(new ClusterPage(await mac.window()).header()).toContainText('Ready');
    expect(await mac.evaluate(({ double }) => double.trays[0]?.listenerCount('click'))).toBe(0);
    await mac.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close() ?? null);
    await expect.poll(() => mac.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length)).toBe(0);
    await mac.evaluate((electron) => electron.app.quit() ?? null);
    await expect.poll(() => mac.evaluate(({ double }) => double.questions[0]?.hasParent)).toBe(true);
  } finally {
    await mac.dispose();
  }
});
