// Tests an installed app that is started from the Finder or a Linux launcher, without a shell's environment.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { createTemporaryDirectory } from '../support/cluster.ts';
import { launchOnElectronDouble, type RunningDesktopApp } from '../support/electron-double/launch.ts';
import { requestThroughBridge } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

const temporary = createTemporaryDirectory();
const packagedMain = fileURLToPath(new URL('../../dist/electron/main.cjs', import.meta.url));
const small = ['--cluster-port=0', '--brokers=1', '--no-demo'];
let app: RunningDesktopApp | null = null;

test.afterEach(async () => {
  await app?.dispose();
  app = null;
});
test.afterAll(() => temporary.remove());

/**
 * Starts the built app on the Electron mock, as if it were installed and started from a desktop launcher. `profile` is
 * the content of the user's `.profile`.
 */
async function startFromLauncher(name: string, profile: string) {
  const home = join(temporary.path, name);
  mkdirSync(join(home, 'bin'), { recursive: true });
  writeFileSync(join(home, '.profile'), profile);
  // Set the fake HOME only inside the login shell. The Electron mock needs the real HOME to find Chromium.
  writeFileSync(join(home, 'shell'), `#!/bin/sh\nHOME='${home}' exec /bin/sh "$@"\n`, { mode: 0o755 });
  const started = await launchOnElectronDouble({
    packagedMain,
    args: [`--user-data-dir=${join(home, 'user-data')}`, `--data=${join(home, 'data')}`, ...small],
    env: { TERM: '', SHELL: join(home, 'shell') },
  });
  app = started;
  return { app: started, page: await started.window(), home };
}

test('a slow login shell does not delay the window, and launched programs still inherit the shell’s environment', async () => {
  const { page, home } = await startFromLauncher(
    'launcher',
    'until [ -e "$HOME/proceed" ]; do sleep 0.1; done; export PATH="$HOME/bin:$PATH" SERVICE_TOKEN=secret',
  );
  const token = join(home, 'token');
  const service = `#!/bin/sh\necho "$SERVICE_TOKEN" > '${token}'\nexec sleep 60\n`;
  writeFileSync(join(home, 'bin/my-service'), service, { mode: 0o755 });
  await expect(new ClusterPage(page).header()).toContainText('Ready');
  const probe = {
    command: ['my-service'],
    from: 'orders',
    to: 'invoices',
    promise: 'at-least-once',
    partitions: 1,
    forMs: 60_000,
  };
  const started = requestThroughBridge(page, 'probe.start', probe);
  // Requests are received in order, so once this one is answered, `probe.start` has arrived too.
  await requestThroughBridge(page, 'workspaces.list', {});
  writeFileSync(join(home, 'proceed'), '');
  await started;
  await expect.poll(() => existsSync(token) && readFileSync(token, 'utf8')).toBe('secret\n');
});

test('reports a failing login shell once, and still serves requests', async () => {
  const { app: shell, page } = await startFromLauncher('broken-shell', 'exit 3');
  await expect(new ClusterPage(page).header()).toContainText('Ready');
  const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs: {} };
  for (const name of ['One', 'Two']) await requestThroughBridge(page, 'workspaces.create', { name, settings });
  expect(await shell.evaluate(({ double }) => double.questions.map(({ box }) => box))).toMatchObject([
    { message: 'Highwater could not read your shell environment', detail: expect.stringContaining('code 3') },
  ]);
});
