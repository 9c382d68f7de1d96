// `npm run campaign -- idle-requests --baseline DIR` counts the requests that an idle and a hidden page send to a
// connected cluster and its registry. DIR is a built checkout of an earlier release, which is measured at the same time.
// The cluster has one broker, where added requests weigh most. It needs `npm run build` and Chromium.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type BrowserContext, chromium } from '@playwright/test';
import { assertDefined } from '../../../main/core/assert.ts';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { authorizerConfig, cliPath, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { registerSchema } from '../../support/schema-registry.ts';
import { addConnection } from './add-connection.ts';

const { values } = parseArgs({ options: { baseline: { type: 'string' } } });
const baselineCli = join(assertDefined(values.baseline, 'the option --baseline DIR'), 'dist/cli/main.js');
const routes = ['messages/orders', 'topics/orders?tab=configs', 'access?tab=acls', 'schemas', 'schemas/orders-value'];
const settleMs = 8000;
const measuredMs = 60_000;
const ratiosMax = { idle: 1.2, hidden: 1 };
const cleanUps: (() => unknown)[] = [];

/** Starts a proxy to a local port that counts Kafka's frames or HTTP requests, and returns its address. */
async function startCountingProxy(
  port: number,
  protocol: 'kafka' | 'http',
  counter: { requests: number },
): Promise<string> {
  const server = createServer({ noDelay: true }, (client) => {
    const target = connect({ port, host: '127.0.0.1', noDelay: true });
    client.on('error', () => target.destroy()).pipe(target);
    target.on('error', () => client.destroy()).pipe(client);
    let pending = Buffer.alloc(0);
    client.on('data', (chunk: Buffer) => {
      if (protocol === 'http') counter.requests += chunk.toString().split(' HTTP/1.1\r\n').length - 1;
      else pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 4 && pending.length >= 4 + pending.readInt32BE()) {
        pending = pending.subarray(4 + pending.readInt32BE());
        counter.requests += 1;
      }
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  cleanUps.push(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Starts an app, and opens each route on a connection of its own. Returns a counter for each route. */
async function openScreens(cli: string, context: BrowserContext, bootstrap: string, registryUrl: string) {
  const args = [cli, 'app', '--json', '--no-open', '--ephemeral', '--no-cluster'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  cleanUps.push(() => child.kill());
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  const { uiUrl } = JSON.parse(line) as { uiUrl: string };
  const app = await WebSocketApiClient.connect(uiUrl);
  const counters = routes.map((route) => ({ route, requests: 0 }));
  for (const [index, counter] of counters.entries()) {
    const broker = await startCountingProxy(Number(bootstrap.split(':')[1]), 'kafka', counter);
    const registry = await startCountingProxy(Number(new URL(registryUrl).port), 'http', counter);
    const route = { kind: 'map', value: `${bootstrap}=${broker}` } as const;
    const id = await addConnection(app, `Remote ${index}`, { bootstrap, registryUrl: `http://${registry}`, route });
    const page = await context.newPage();
    await page.goto(`${uiUrl}#/@${id}/${counter.route}`);
    await page.locator('.frame > main:not([aria-busy])').waitFor();
  }
  app.close();
  return counters;
}

/** A headless browser never hides a page, so this script simulates it. */
const hidePage = `
  Object.defineProperty(document, 'hidden', { value: true });
  document.dispatchEvent(new Event('visibilitychange'));
`;

try {
  const access = ['--config', authorizerConfig, '--config', 'allow.everyone.if.no.acl.found=true'];
  const cluster = await TestCluster.up(
    '--ephemeral',
    '--brokers',
    '1',
    '--topic',
    'orders:1',
    '--schema-registry',
    ...access,
  );
  cleanUps.push(() => cluster.down());
  const registryUrl = assertDefined(cluster.ready.schemaRegistryUrl, 'the address of the registry');
  await registerSchema(registryUrl, 'orders-value', { schema: '"string"' });
  const browser = await chromium.launch(chromiumLaunchOptions());
  cleanUps.push(() => browser.close());
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  context.setDefaultTimeout(120_000);
  const open = (cli: string) => openScreens(cli, context, cluster.ready.bootstrap, registryUrl);
  const [baseline, current] = await Promise.all([open(baselineCli), open(cliPath)]);
  for (const state of ['idle', 'hidden'] as const) {
    if (state === 'hidden') await Promise.all(context.pages().map((page) => page.evaluate(hidePage)));
    await sleep(settleMs);
    for (const counter of [...baseline, ...current]) counter.requests = 0;
    await sleep(measuredMs);
    for (const [index, { route, requests }] of current.entries()) {
      const before = assertDefined(baseline[index], 'the baseline').requests;
      const isOver = requests > before * ratiosMax[state];
      if (isOver) process.exitCode = 1;
      console.log(`${state} ${route}: ${before} before, ${requests} now${isOver ? ', which is over the limit' : ''}`);
    }
  }
} finally {
  for (const cleanUp of cleanUps.toReversed()) await cleanUp();
}
