// Browser tests. They need `npm run build`.

import { defineConfig } from '@playwright/test';
import { findElectronBinary } from './build/starting/electron-binary.mjs';
import { registerTypeScript } from './build/typescript/hooks.mjs';
import { chromiumLaunchOptions } from './tests/support/chromium.ts';

// Compile the app's modules with the same hooks as Vitest, to reuse their cached output. Playwright's own compiler
// would need half a minute of CPU time.
const folders = ['app', 'main', 'renderer'].map((folder) => new URL(`./${folder}/`, import.meta.url).href);
registerTypeScript(folders);

/** These specs use a fixture and start no brokers, so they can run in parallel. */
const fixtureSpecs = [
  'renderer.spec.ts',
  'topics.spec.ts',
  'messages.spec.ts',
  'message-browsing.spec.ts',
  'dialogs.spec.ts',
  'navigation.spec.ts',
];

/** These specs need a drill on a busy cluster to pass, so they start late, when the process tests have usually ended. */
const lateSpecs = ['long-use.spec.ts'];

/** The spec can package the app only for Linux. Elsewhere it needs an installed app. */
const canTestPackagedApp = process.platform === 'linux' || process.env['HIGHWATER_INSTALLED_APP'] !== undefined;

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results/e2e',
  // Use one worker by default. The tests start real clusters, which distort each other's timing on a machine with few
  // cores.
  workers: 1,
  // Each assertion and action has its own deadline, which ends a test that hangs. The deadline of the whole test is
  // generous, because a journey of a hundred steps takes several times as long beside the process tests as alone.
  timeout: 600_000,
  expect: { timeout: 120_000 },
  forbidOnly: true,
  retries: 0,
  reporter: [['line']],
  projects: [
    { name: 'browser', testIgnore: ['electron*.spec.ts', ...lateSpecs, ...fixtureSpecs] },
    { name: 'browser-late', testMatch: lateSpecs },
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
    // Projects start in this order. These short tests come last, so that the workers finish together.
    { name: 'page', testMatch: fixtureSpecs, fullyParallel: true },
  ],
  use: {
    browserName: 'chromium',
    actionTimeout: 180_000,
    viewport: { width: 1280, height: 800 },
    // Disable animations, which are expensive without a GPU.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: chromiumLaunchOptions(),
    // Tracing doubles a test's duration. Set PWTRACE=1 when you investigate a failure.
    trace: process.env['PWTRACE'] === undefined ? 'off' : 'retain-on-failure',
    screenshot: 'only-on-failure',
  },
});
