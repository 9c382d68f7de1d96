// `npm run campaign -- screenshots` captures the screens listed in places.ts on a real cluster, in the dark and light
// themes. Requires `npm run build`, a JDK and Chromium (see tests/support/chromium.ts).
//
// `npm run campaign -- pictures` retakes every file in docs/images instead. To add a picture, add
// its screen to places.ts, run `pictures --only NAME`, and show docs/images/NAME-dark.png on a page.
// `pictures --only lost-records` records the README's animation (animation.ts), which needs no JDK.
//
// Options:
// - `--to DIR`: output directory (default test-results/screenshots)
// - `--only a,b`: capture only these screens; `screenshots` omits `apache-kafka` by default
// - `--theme dark|light`: capture only this theme
// - `--size WxH`: window size (default 1280x800)

import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { authorizerConfig, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { recordAnimation } from './animation.ts';
import { populateSecuredCluster, populateScreenshotCluster } from './cluster-content.ts';
import { clusterName, type ScreenshotTarget, screenshotTargets } from './places.ts';
import { startShopServices } from './shop-services.ts';
import { shrinkPng } from './small-png.ts';

const bytesMax = 200 * 1024;
const animationName = 'lost-records';
/** The header shows the end of a project's path, which must not depend on the location of this checkout. */
const exampleCopy = 'highwater/docs/examples/shop';

const { values } = parseArgs({
  options: {
    to: { type: 'string', default: 'test-results/screenshots' },
    retake: { type: 'boolean', default: false },
    only: { type: 'string' },
    theme: { type: 'string' },
    size: { type: 'string', default: '1280x800' },
  },
});
const listExisting = (): string[] => readdirSync(values.to).map((file) => file.replace(/(-dark)?\.png$/, ''));
const only = values.only?.split(',') ?? (values.retake ? listExisting() : undefined);
const unknown = only?.find((each) => each !== animationName && !screenshotTargets.some(({ name }) => name === each));
if (unknown !== undefined) throw new Error(`places.ts has no screen "${unknown}"`);
const wanted = screenshotTargets.filter(({ name }) => only?.includes(name) ?? name !== 'apache-kafka');
const [width = 1280, height = 800] = values.size.split('x').map(Number);
const root = process.cwd();
const outputDirectory = resolve(values.to);
mkdirSync(outputDirectory, { recursive: true });

const browser = await chromium.launch(chromiumLaunchOptions());
try {
  await takeAll('fresh', []);
  await takeAll(undefined, [], ({ ready }) => populateScreenshotCluster(ready.bootstrap));
  await takeAll('services', ['--no-demo'], ({ ready }) =>
    startShopServices(ready.bootstrap, ['payments', 'shipping', 'audit']),
  );
  await takeAll('drilled', ['--file', `${exampleCopy}/highwater.yaml`, '--services']);
  await takeAll('secured', ['--sasl', '--user', 'checkout:secret', '--config', authorizerConfig], async ({ uiUrl }) => {
    const client = await WebSocketApiClient.connect(uiUrl);
    await populateSecuredCluster(client);
    return () => Promise.resolve(client.close());
  });
  await takeAll('apache-kafka', ['--engine', 'apache-kafka', '--controllers', '3']);
  if (only?.includes(animationName)) await takeAnimation();
} finally {
  await browser.close();
}

async function takeAnimation(): Promise<void> {
  await withApp(['--no-demo'], async (app) => {
    const png = await recordAnimation(browser, app);
    writeFileSync(join(outputDirectory, `${animationName}.png`), png);
    console.log(`${animationName}.png ${Math.round(png.length / 1024)} KB`);
  });
}

/**
 * Captures the screens that need this kind of cluster, on a new cluster for each selected theme. `fill` adds the
 * cluster's content, and returns a function that disconnects the clients it used.
 */
async function takeAll(
  kind: ScreenshotTarget['cluster'],
  options: readonly string[],
  fill?: (app: TestCluster) => Promise<() => Promise<void>>,
): Promise<void> {
  const targets = wanted.filter(({ cluster }) => cluster === kind);
  for (const theme of ['dark', 'light'] as const) {
    if (targets.length === 0 || (values.theme ?? theme) !== theme) continue;
    await withApp(options, async (app) => {
      const leave = await fill?.(app);
      try {
        await takeScreenshots(targets, app.uiUrl, theme);
      } finally {
        await leave?.();
      }
    });
  }
}

async function withApp(options: readonly string[], use: (app: TestCluster) => Promise<void>): Promise<void> {
  const project = createTemporaryDirectory();
  const app = await startAppInProject(project.path, options);
  try {
    await use(app);
  } finally {
    await app.down();
    process.chdir(root);
    project.remove();
  }
}

/** Starts the app with a named cluster and its own home, beside the example and the probe guide's service. */
function startAppInProject(directory: string, options: readonly string[]): Promise<TestCluster> {
  const guide = readFileSync(join(root, 'docs/guides/probe.md'), 'utf8');
  writeFileSync(join(directory, 'service.mjs'), /```js\n(.*?)```/s.exec(guide)?.[1] ?? '');
  cpSync(join(root, 'docs/examples/shop'), join(directory, exampleCopy), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(directory, 'node_modules'), 'junction');
  process.chdir(directory);
  const home = join(directory, '.highwater');
  process.env['HIGHWATER_HOME'] = home;
  const data = join(home, clusterName);
  return TestCluster.start('app', '--json', '--no-open', '--data', data, '--cluster-port', '0', ...options);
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
  const skipTour = page.getByRole('button', { name: 'Skip the tour' });
  for (const { name, show, after, part, width: ownWidth, height: ownHeight } of targets) {
    await page.setViewportSize({ width: ownWidth ?? width, height: ownHeight ?? height });
    await show(page);
    if (await skipTour.isVisible()) await skipTour.click();
    await settlePage(page);
    const png = shrinkPng(await (part?.(page) ?? page).screenshot({ animations: 'disabled', caret: 'hide' }));
    writeFileSync(join(outputDirectory, `${name}-${theme}.png`), png);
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
