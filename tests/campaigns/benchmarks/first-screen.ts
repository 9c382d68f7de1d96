// `npm run campaign -- bench-first-screen` measures the time from starting the app until the first screen shows a ready
// cluster. It runs in Chromium, and also in Electron if Electron is installed. Every start uses new data and an empty
// browser cache.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium, type Browser, type Locator, type Page } from '@playwright/test';
import { findElectronBinary } from '../../../build/starting/electron-binary.mjs';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { selectLauncherForPlaywrightProject } from '../../support/electron-double/launch.ts';
import { writeFiguresToReport } from '../../support/reports.ts';
import { findProjectRoot, pollUntil } from './clusters/cluster.ts';
import { formatSamples } from './report.ts';

const rounds = 5;

type Times = { readonly shownMs: number; readonly readyMs: number };

/**
 * Polls until the element is visible. Playwright's `waitFor` backs off between checks, which would add up to half a
 * second to the measured time.
 */
async function waitUntilVisible(locator: Locator): Promise<void> {
  await pollUntil(String(locator), 60_000, async () => ((await locator.isVisible()) ? true : null));
}

/** Waits until the page shows its navigation, and then until it shows that the cluster is ready. */
async function timeScreen(page: Page, startedMs: number): Promise<Times> {
  await waitUntilVisible(page.getByRole('navigation').first());
  const shownMs = performance.now() - startedMs;
  await waitUntilVisible(page.getByRole('banner').getByText('Ready', { exact: true }));
  return { shownMs, readyMs: performance.now() - startedMs };
}

/**
 * Measures the startup time of `highwater app`. Launching the browser is not included, because a user's browser is
 * usually open already.
 */
async function startInBrowser(browser: Browser, home: string): Promise<Times> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const args = [join(findProjectRoot(), 'dist/cli/main.js'), 'app', '--no-open', '--cluster-port', '0'];
  const startedMs = performance.now();
  const app = spawn(process.execPath, [...args, '--data', join(home, 'data')], {
    env: { ...process.env, HOME: home },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(app, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface(app.stdout), 'line'), exited]);
    await page.goto(/http\S+/.exec(String(line))?.[0] ?? '', { waitUntil: 'commit' });
    return await timeScreen(page, startedMs);
  } finally {
    await page.close();
    app.kill('SIGTERM');
    await exited;
  }
}

async function startOnElectron(home: string): Promise<Times> {
  const args = [`--user-data-dir=${join(home, 'user-data')}`, `--data=${join(home, 'data')}`, '--cluster-port=0'];
  const startedMs = performance.now();
  const app = await selectLauncherForPlaywrightProject('electron')({ args });
  try {
    return await timeScreen(await app.window(), startedMs);
  } finally {
    await app.dispose();
  }
}

async function measure(title: string, start: (home: string) => Promise<Times>): Promise<string> {
  const samples: Times[] = [];
  for (let round = 0; round < rounds; round++) {
    const home = createTemporaryDirectory();
    samples.push(await start(home.path).finally(() => home.remove()));
  }
  const cells = [samples.map(({ shownMs }) => shownMs), samples.map(({ readyMs }) => readyMs)].map(formatSamples);
  return `| ${title} | ${cells.join(' | ')} |`;
}

const rows = [`| median and range of ${rounds} starts | page shown, ms | three brokers ready, ms |`, '| - | -: | -: |'];
const browser = await chromium.launch(chromiumLaunchOptions());
rows.push(
  await measure('`highwater app` in Chromium', (home) => startInBrowser(browser, home)).finally(() => browser.close()),
);
if (findElectronBinary() === null) console.error('Electron is not measured, because its binary is not installed.');
else rows.push(await measure('the desktop app on Electron', startOnElectron));
console.log(rows.join('\n'));
if (process.argv.includes('--write-docs'))
  writeFiguresToReport('npm run campaign -- bench-first-screen', rows.join('\n'), 'first screen');
