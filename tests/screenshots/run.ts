// `npm run campaign -- screenshots` captures the screens listed in places.ts on a real cluster, in the dark and light
// themes. It also updates the images that already exist in docs/images. Requires `npm run build` and Chromium (see
// tests/support/chromium.ts).
//
// Options:
// - `--to DIR`: output directory (default test-results/screenshots)
// - `--only a,b`: capture only these screens
// - `--theme dark|light`: capture only this theme
// - `--size WxH`: window size (default 1280x800)

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { chromiumLaunchOptions } from '../support/chromium.ts';
import { authorizerConfig, TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { populateSecuredCluster, populateScreenshotCluster } from './cluster-content.ts';
import { type ScreenshotTarget, screenshotTargets } from './places.ts';
import { shrinkPng } from './small-png.ts';

const bytesMax = 200 * 1024;

const { values } = parseArgs({
  options: {
    to: { type: 'string', default: 'test-results/screenshots' },
    only: { type: 'string' },
    theme: { type: 'string' },
    size: { type: 'string', default: '1280x800' },
  },
});
const only = values.only?.split(',');
const wanted = screenshotTargets.filter(({ name }) => only === undefined || only.includes(name));
const [width = 1280, height = 800] = values.size.split('x').map(Number);
mkdirSync(values.to, { recursive: true });

const browser = await chromium.launch(chromiumLaunchOptions());
try {
  await takeAll(
    wanted.filter(({ isFresh }) => isFresh),
    [],
    () => Promise.resolve(() => Promise.resolve()),
  );
  await takeAll(
    wanted.filter(({ isSecured, isFresh }) => !isSecured && !isFresh),
    [],
    ({ ready }) => populateScreenshotCluster(ready.bootstrap),
  );
  await takeAll(
    wanted.filter(({ isSecured }) => isSecured),
    ['--sasl', '--user', 'checkout:secret', '--config', authorizerConfig],
    async ({ uiUrl }) => {
      const client = await WebSocketApiClient.connect(uiUrl);
      await populateSecuredCluster(client);
      return () => Promise.resolve(client.close());
    },
  );
} finally {
  await browser.close();
}

/**
 * Starts a fresh cluster and captures the given screens in each selected theme. `fill` adds the cluster's content, and
 * returns a function that disconnects the clients it used.
 */
async function takeAll(
  targets: readonly ScreenshotTarget[],
  options: readonly string[],
  fill: (app: TestCluster) => Promise<() => Promise<void>>,
): Promise<void> {
  if (targets.length === 0) return;
  const app = await TestCluster.app(...options);
  let leave = (): Promise<void> => Promise.resolve();
  try {
    leave = await fill(app);
    for (const theme of ['dark', 'light'] as const) {
      if (values.theme === undefined || values.theme === theme) await takeScreenshots(targets, app.uiUrl, theme);
    }
  } finally {
    await leave();
    await app.down();
  }
}

async function takeScreenshots(
  targets: readonly ScreenshotTarget[],
  url: string,
  theme: 'dark' | 'light',
): Promise<void> {
  const context = await browser.newContext({ viewport: { width, height }, colorScheme: theme });
  const page = await context.newPage();
  await page.goto(`${url}#/cluster`);
  await page.getByRole('contentinfo').waitFor();
  await page.getByRole('button', { name: 'Don’t show again' }).click();
  for (const { name, show, after } of targets) {
    await show(page);
    await settlePage(page);
    const png = shrinkPng(await page.screenshot({ animations: 'disabled', caret: 'hide' }));
    writeFileSync(join(values.to, `${name}-${theme}.png`), png);
    const shown = join('docs/images', `${name}-${theme}.png`);
    if (existsSync(shown)) writeFileSync(shown, png);
    await after?.(page);
    const size = `${Math.round(png.length / 1024)} KB`;
    console.log(`${name}-${theme}.png ${size}${png.length > bytesMax ? ' (more than 200 KB)' : ''}`);
  }
  await context.close();
}

/** Moves the pointer away, dismisses notices, and waits for the fonts and two painted frames. */
async function settlePage(page: Page): Promise<void> {
  await page.mouse.move(0, 0);
  await page.evaluate(
    'document.querySelectorAll(`[aria-label="Notices"] [aria-label="Dismiss"]`).forEach((button) => button.click())',
  );
  await page.evaluate(
    'document.fonts.ready.then(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))',
  );
}
