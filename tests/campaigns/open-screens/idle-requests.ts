// `npm run campaign -- idle-requests --baseline DIR` counts the requests that an idle and a hidden page send to a
// connected cluster and its registry. DIR is a built checkout of an earlier release, which is measured at the same time.
// The cluster has one broker, where added requests weigh most. It needs `npm run build` and Chromium.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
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
import {
  comparedPolls,
  countRequests,
  type RequestCounts,
  type LoggedRequest,
  startCountingProxy,
} from './request-counts.ts';

const { values } = parseArgs({ options: { baseline: { type: 'string' } } });
const baselineCli = join(assertDefined(values.baseline, 'the option --baseline DIR'), 'dist/cli/main.js');
const routes = ['messages/orders', 'topics/orders?tab=configs', 'access?tab=acls', 'schemas', 'schemas/orders-value'];
const settleMs = 8000;
const measuredMs = 60_000;
const firstPollMsMax = 3000;
const ratiosMax = { idle: 1.2, hidden: 1 };
const cleanUps: (() => unknown)[] = [];

function describeCounts({ polls, healthChecks, perCycle }: RequestCounts): string {
  return `${polls} polls, ${healthChecks} health checks, ${perCycle ?? 'unknown'} requests per ${comparedPolls} polls`;
}

/** Starts an app, and opens each route on a connection of its own. Returns a counter for each route. */
async function openScreens(cli: string, context: BrowserContext, bootstrap: string, registryUrl: string) {
  const args = [cli, 'app', '--json', '--no-open', '--ephemeral', '--no-cluster'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  cleanUps.push(() => child.kill());
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  const { uiUrl } = JSON.parse(line) as { uiUrl: string };
  const app = await WebSocketApiClient.connect(uiUrl);
  const counters = routes.map((route) => ({ route, log: [] as LoggedRequest[] }));
  for (const [index, counter] of counters.entries()) {
    const broker = await startCountingProxy(Number(bootstrap.split(':')[1]), 'kafka', counter.log);
    const registry = await startCountingProxy(Number(new URL(registryUrl).port), 'http', counter.log);
    cleanUps.push(broker.close, registry.close);
    const route = { kind: 'map', value: `${bootstrap}=${broker.address}` } as const;
    const id = await addConnection(app, `Remote ${index}`, {
      bootstrap,
      registryUrl: `http://${registry.address}`,
      route,
    });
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
  const browser = await chromium.launch(chromiumLaunchOptions('--process-per-site'));
  cleanUps.push(() => browser.close());
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  context.setDefaultTimeout(120_000);
  const open = (cli: string) => openScreens(cli, context, cluster.ready.bootstrap, registryUrl);
  const [baseline, current] = await Promise.all([open(baselineCli), open(cliPath)]);
  for (const state of ['idle', 'hidden'] as const) {
    if (state === 'hidden') await Promise.all(context.pages().map((page) => page.evaluate(hidePage)));
    await sleep(settleMs);
    for (const counter of [...baseline, ...current]) counter.log.length = 0;
    await sleep(firstPollMsMax + measuredMs);
    for (const [index, { route, log }] of current.entries()) {
      const before = countRequests(assertDefined(baseline[index], 'the baseline').log, measuredMs);
      const now = countRequests(log, measuredMs);
      const isOver = now.total > before.total * ratiosMax[state];
      if (isOver) process.exitCode = 1;
      console.log(
        `${state} ${route}: ${before.total} before, ${now.total} now${isOver ? ', which is over the limit' : ''}`,
      );
      console.log(`  before: ${describeCounts(before)}\n  now:    ${describeCounts(now)}`);
    }
  }
} finally {
  for (const cleanUp of cleanUps.toReversed()) await cleanUp();
}
