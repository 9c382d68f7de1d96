// Tests the package that electron-builder creates. It checks the package's files and Electron fuses (build-time
// security switches), and that the app starts from the package alone. It runs on a mock of Electron, and does not cover
// signing or installers.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { createTemporaryDirectory } from '../support/cluster.ts';
import { launchOnElectronDouble } from '../support/electron-double/launch.ts';
import { packageAppWithStubElectron } from '../support/packaged-app.ts';
import { requestThroughBridge } from '../support/desktop-app.ts';
import { ClusterPage } from './pages/cluster-page.ts';

test.setTimeout(180_000);

const requiredFiles = [
  'package.json',
  'dist/electron/main.cjs',
  'dist/electron/preload.cjs',
  'dist/cli/main.js',
  'dist/electron/tray/ready.png',
  'dist/renderer/index.html',
  'node_modules/kafkajs/package.json',
];
const requiredUnpacked = [
  'package.json',
  'dist/broker/process.js',
  'dist/broker/process.cjs',
  'node_modules/@node-rs/crc32/index.js',
];
const allowed = /^(package\.json$|dist\/(electron|cli|broker|drills|renderer)\/|node_modules\/)/;
const forbidden = /\.(map|ts|mts|cts|md)$|(^|\/)(test|tests|__tests__)\/|snappyjs|valibot/;

test('the packaged app contains only the required files, and starts a cluster', async () => {
  const temporary = createTemporaryDirectory();
  try {
    const packaged = await packageAppWithStubElectron(temporary.path);
    const all = [...packaged.packed, ...packaged.unpacked];
    expect(all).toEqual(expect.arrayContaining(requiredFiles));
    expect(packaged.unpacked).toEqual(expect.arrayContaining(requiredUnpacked));
    expect(all.filter((path) => !allowed.test(path) || forbidden.test(path))).toEqual([]);
    expect(packaged.packed.filter((path) => path.endsWith('.node'))).toEqual([]);
    expect(packaged.resources).toEqual(
      expect.arrayContaining(['README.md', 'docs', 'LICENSE', 'NOTICE', 'THIRD-PARTY-LICENSES.txt']),
    );
    expect(packaged.debian.join(' ')).toMatch(/--name highwater .*--url \S+ .*=\/opt\/Highwater /s);
    expect(packaged.fuses).toEqual({
      runAsNode: true,
      enableCookieEncryption: false,
      enableNodeOptionsEnvironmentVariable: false,
      enableNodeCliInspectArguments: false,
      enableEmbeddedAsarIntegrityValidation: true,
      onlyLoadAppFromAsar: true,
      loadBrowserProcessSpecificV8Snapshot: false,
      grantFileProtocolExtraPrivileges: false,
    });

    const app = await launchOnElectronDouble({
      packagedMain: packaged.main,
      env: { HOME: temporary.path, XDG_CONFIG_HOME: join(temporary.path, 'config') },
      args: [
        `--user-data-dir=${join(temporary.path, 'user-data')}`,
        `--data=${join(temporary.path, 'data')}`,
        `--resources=${packaged.resourcesDir}`,
        '--cluster-port=0',
        '--brokers=1',
        '--no-demo',
      ],
    });
    try {
      const page = await app.window();
      await expect(new ClusterPage(page).header()).toContainText('Ready');
      const drills = (await requestThroughBridge(page, 'drill.list')) as unknown[];
      expect(drills.length).toBeGreaterThan(0);
      // The packaged app must register the highwater:// URL scheme. Development builds do not register it, so that they
      // cannot take the scheme away from an installed app.
      const clients = await app.evaluate(
        ({ app: electronApp }) => (electronApp as unknown as { protocolClients: string[] }).protocolClients,
      );
      expect(clients).toEqual(['highwater']);

      const menuClick = (id: string, checked = false) =>
        app.evaluate(
          ({ Menu }, [name, isOn]) => {
            const item = Menu.getApplicationMenu()?.getMenuItemById(name);
            if (item) Object.assign(item, { checked: isOn }).click();
            return null;
          },
          [id, checked] as const,
        );
      if (process.platform !== 'linux') return;
      const autostart = join(temporary.path, 'config', 'autostart', 'highwater.desktop');
      expect(existsSync(autostart)).toBe(false);
      await menuClick('start-at-login', true);
      expect(readFileSync(autostart, 'utf8')).toContain(`Exec="${process.execPath}" --at-login`);
      await menuClick('start-at-login', false);
      expect(existsSync(autostart)).toBe(false);

      await menuClick('install-command');
      const command = join(temporary.path, '.local', 'bin', 'highwater');
      await expect.poll(() => existsSync(command)).toBe(true);
      expect(execFileSync(command, ['version'], { encoding: 'utf8' })).toMatch(/^\d+\.\d+\.\d+/);
    } finally {
      await app.dispose();
    }
    expect(await app.exited).toBe(0);
  } finally {
    temporary.remove();
  }
});
