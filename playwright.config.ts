// Browser tests. They need `npm run build`.

import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { findElectronBinary } from './build/starting/electron-binary.mjs';
import './build/testing/compile-cache.mjs';
import { nameWorkerProcess } from './build/testing/playwright-cpu-time.ts';
import { chromiumLaunchOptions } from './tests/support/chromium.ts';
import './tests/support/kafkajs-idle-timer.mjs';

nameWorkerProcess();

/** The spec can package the app only for Linux. Elsewhere it needs an installed app. */
const canTestPackagedApp = process.platform === 'linux' || process.env['HIGHWATER_INSTALLED_APP'] !== undefined;

export default defineConfig({
  testDir: 'tests/e2e',
  // Node loads every file itself. Playwright's own compiler would need half a minute of CPU time.
  build: { external: ['**/*'] },
  outputDir: 'test-results/e2e',
  // A page with its cluster keeps a core busy, and the other half of the cores is for the stages beside this one.
  workers: Math.min(2, Math.ceil(availableParallelism() / 2)),
  timeout: 180_000,
  expect: { timeout: 30_000 },
  // Windows cannot freeze a process with a signal, or send one that the process can handle.
  ...(process.platform === 'win32' && { grepInvert: /@signals/ }),
  forbidOnly: true,
  retries: 0,
  reporter: [['line']],
  projects: [
    { name: 'browser', testIgnore: ['electron*.spec.ts', 'e2e/timing/**', 'e2e/mocked/**'] },
    { name: 'timing', testDir: 'tests/e2e/timing', workers: 1 },
    // Runs the desktop app's bundles on a test double of Electron; see tests/support/electron-double/host.ts.
    { name: 'electron-double', testMatch: 'electron*.spec.ts', testIgnore: 'electron-installed.spec.ts' },
    // Runs specs on real Electron. This Playwright project is defined only if the Electron binary is installed, so that
    // no test is reported as skipped.
    ...(findElectronBinary() === null
      ? []
      : [
          {
            name: 'electron',
            testMatch: [
              'electron.spec.ts',
              'electron-windows.spec.ts',
              ...(canTestPackagedApp ? ['electron-installed.spec.ts'] : []),
            ],
          },
        ]),
    // These specs use a mock engine and start no brokers.
    { name: 'page', testDir: 'tests/e2e/mocked', fullyParallel: true },
  ],
  use: {
    browserName: 'chromium',
    viewport: { width: 1280, height: 800 },
    // Disable animations, which are expensive without a GPU.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: chromiumLaunchOptions(),
    // Tracing doubles a test's duration. Set PWTRACE=1 when you investigate a failure.
    trace: process.env['PWTRACE'] === undefined ? 'off' : 'retain-on-failure',
    screenshot: 'only-on-failure',
  },
});
