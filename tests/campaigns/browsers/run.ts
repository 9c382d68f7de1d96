// `npm run campaign -- browsers [webkit] [firefox]`, after `npm run build`: opens every screen in WebKit and in Firefox,
// kills and starts a broker, and rewinds a simulated drill. Any error in the page fails the campaign.
//
// WebKit needs WebKitWebDriver (Debian's webkit2gtk-driver) and a display, such as that of xvfb-run. Firefox needs
// firefox and geckodriver on the PATH.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import * as v from 'valibot';
import { errorMessage } from '../../../main/core/error-message.ts';
import { screenDefinitions } from '../../../renderer/state/screen-list.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { withBrowser, type BrowserSession } from './web-driver.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const errorCollector = `
  window.pageErrors = [];
  addEventListener('error', ({ message, target }) => {
    // This notice is not an exception: the browser delivers the remaining sizes in the next frame.
    if (message?.startsWith('ResizeObserver loop')) return;
    // Firefox reports errors for the preload hints of modules that do load. A missing module fails its screen instead.
    if (target.rel !== 'modulepreload') pageErrors.push(message ?? 'could not load ' + target.outerHTML);
  }, true);
  addEventListener('unhandledrejection', (event) => pageErrors.push(String(event.reason)));
  addEventListener('securitypolicyviolation', (event) => pageErrors.push('blocked by ' + event.violatedDirective));
  console.error = (...parts) => pageErrors.push(parts.join(' '));`;

/** WebDriver cannot run a script before the page's own, so the app runs from a copy whose page collects its errors. */
async function withApp(use: (url: string) => Promise<void>): Promise<void> {
  const { path, remove } = createTemporaryDirectory();
  for (const name of ['dist', 'package.json']) cpSync(join(root, name), join(path, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(path, 'node_modules'), 'junction');
  const page = join(path, 'dist/renderer/index.html');
  writeFileSync(join(path, 'dist/renderer/assets/errors.js'), errorCollector);
  writeFileSync(
    page,
    readFileSync(page, 'utf8').replace('<script', '<script src="./assets/errors.js"></script><script'),
  );
  const options = ['--json', '--no-open', '--ephemeral', '--cluster-port=0', '--with-stdin'];
  const app = spawn(process.execPath, [join(path, 'dist/cli/main.js'), 'app', ...options], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(app, 'exit');
  try {
    const first = await createInterface(app.stdout)[Symbol.asyncIterator]().next();
    if (first.done === true) throw new Error('the app exited before it was ready');
    await use(v.parse(v.object({ uiUrl: v.string() }), JSON.parse(first.value)).uiUrl);
  } finally {
    app.stdin.end();
    await exited;
    remove();
  }
}

async function tourApp(browser: BrowserSession, url: string): Promise<void> {
  const expectNoErrors = async (step: string): Promise<void> => {
    const errors = v.parse(v.array(v.string()), await browser.evaluate('return window.pageErrors'));
    if (errors.length > 0) throw new Error(`${step}: ${[...new Set(errors)].join('; ')}`);
  };
  const navigate = async (route: string): Promise<void> => {
    await browser.evaluate(`
      location.hash = ${JSON.stringify(`#/${route}`)};
      return new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));`);
    await browser.waitFor('//main[not(@aria-busy="true") and not(@role="alert")]');
    await expectNoErrors(route);
  };
  await browser.open(url);
  await browser.waitFor('//header[contains(., "Ready")]');
  for (const { name, parts = [] } of screenDefinitions) {
    await navigate(name);
    for (const { path = [], query } of parts)
      await navigate(`${[name, ...path].join('/')}?${new URLSearchParams(query).toString()}`);
  }

  await navigate('cluster?view=stage');
  for (const [action, state] of [
    ['Kill', 'contains(., "Killed")'],
    ['Start', 'not(contains(., "Killed"))'],
  ]) {
    await browser.click('//button[@aria-label="Actions for broker 2"]');
    await browser.click(`//*[@role="menuitem"][starts-with(normalize-space(), "${action}")]`);
    await browser.waitFor(`//li[starts-with(normalize-space(), "Broker 2:") and ${state}]`);
  }
  await expectNoErrors('a failover');

  await navigate('drills/unclean-election-loses');
  await browser.click('//button[@aria-label="Choose a cluster"]');
  await browser.click('//*[@role="menuitem"][starts-with(normalize-space(), "Simulate")]');
  await browser.click('//button[starts-with(@aria-label, "Skip: Force an unclean election") and not(@disabled)]');
  await browser.waitFor('//*[@aria-label="Verdict"][contains(., "lost records fell from")]');
  await expectNoErrors('a simulated drill');
}

// Firefox contacts its vendor in the background. This proxy drops those requests; loopback addresses bypass it.
const sink = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
await once(sink, 'listening');
const proxy = `127.0.0.1:${(sink.address() as AddressInfo).port}`;
const browsers: Readonly<Record<string, { readonly driver: string; readonly capabilities: object }>> = {
  webkit: {
    driver: 'WebKitWebDriver',
    capabilities: { 'webkitgtk:browserOptions': { args: ['--automation', '--geometry=1280x900'] } },
  },
  firefox: {
    driver: 'geckodriver',
    capabilities: {
      proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy },
      'moz:firefoxOptions': {
        args: ['-headless'],
        prefs: { 'network.proxy.failover_direct': false, 'network.proxy.allow_bypass': false },
      },
    },
  },
};

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(browsers)) {
  try {
    const chosen = browsers[name];
    if (chosen === undefined) throw new Error(`the browsers are ${Object.keys(browsers).join(' and ')}`);
    await withBrowser(chosen.driver, chosen.capabilities, async (browser) => {
      await withApp((url) => tourApp(browser, url));
      console.log(`✓ ${name} ${browser.version}`);
    });
  } catch (error) {
    console.log(`✗ ${name}: ${errorMessage(error)}`);
    process.exitCode = 1;
  }
}
sink.close();
