// Browser tests. The renderer must have been built: `npm run build`. Playwright stays at 1.59: later ones read the whole page
// as an accessibility tree each time that something expected is not there yet, which costs more than all else in a test.

import { register } from 'node:module';
import { defineConfig } from '@playwright/test';
import { electronBinary } from './build/starting/electron-binary.mjs';
import { chromiumArguments, chromiumPath } from './tests/e2e/chromium.ts';

// What the specs import of the app is translated as for vitest, and mostly has been: Playwright's own way takes a core for
// half a minute.
const folders = ['app', 'main', 'renderer'].map((folder) => new URL(`./${folder}/`, import.meta.url).href);
register('./build/typescript/hooks.mjs', { parentURL: import.meta.url, data: { folders } });

const executablePath = chromiumPath();
/** Against a made-up cluster: they start no processes, and may run side by side. */
const ofThePage = ['renderer.spec.ts', 'topics.spec.ts', 'messages.spec.ts', 'dialogs.spec.ts'];

export default defineConfig({
  testDir: 'tests/e2e',
  outputDir: 'test-results/e2e',
  // Clusters are real processes on few cores: side by side they would measure each other.
  workers: 1,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  forbidOnly: true,
  retries: 0,
  reporter: [['line']],
  projects: [
    { name: 'page', testMatch: ofThePage, fullyParallel: true },
    { name: 'browser', testIgnore: ['electron*.spec.ts', ...ofThePage] },
    // The desktop shell's own bundles over a double of Electron; see tests/support/electron-double/host.ts.
    { name: 'electron-double', testMatch: 'electron*.spec.ts', testIgnore: 'electron-installed.spec.ts' },
    // The same on the real thing, only where it is: a skipped test proves nothing.
    ...(electronBinary() === null
      ? []
      : [
          {
            name: 'electron',
            testMatch: ['electron.spec.ts', 'electron-windows.spec.ts', 'electron-installed.spec.ts'],
          },
        ]),
  ],
  use: {
    browserName: 'chromium',
    viewport: { width: 1280, height: 800 },
    launchOptions: { args: chromiumArguments(), ...(executablePath === undefined ? {} : { executablePath }) },
    // A trace of every test doubles its time: PWTRACE=1 for the one that is looked into.
    trace: process.env['PWTRACE'] === undefined ? 'off' : 'retain-on-failure',
    screenshot: 'only-on-failure',
  },
});
