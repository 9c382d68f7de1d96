// `npm run campaign -- open-screens` leaves the management screens open while other clients change, delete and recreate
// what they show, and while a broker is killed and started again. Ten seconds after each change, a screen must have the
// facts of a fresh one, or be marked as out of date. It needs `npm run build`, Chromium, a JDK and Maven.
//
// `--seed N` repeats a run. `--engine NAME` and `--brokers N` choose the cluster, and `--connected` opens it through a
// connection. `--cache DIR` sets where the jars are kept, and `--screenshots DIR` saves the screens that are not current.
// `--only PATTERN` keeps the resources with a route that matches the regular expression, such as `messages|groups`.

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { assertDefined } from '../../../main/core/assert.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { chooseNewSeeds, requireInteger, requirePositiveNumber } from '../../support/campaign-options.ts';
import { chromiumLaunchOptions } from '../../support/chromium.ts';
import { authorizerConfig, createTemporaryDirectory, TestCluster } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';
import { navigateToHash } from '../../support/go-in-page.ts';
import { ConnectWorker, prepareConnectClassPath } from '../connect/connect-worker.ts';
import { addConnection, withoutLogin } from './add-connection.ts';
import { listResources, startJavaClient, tailRoute } from './resources.ts';
import { listRecordValues, readFacts, readFreshFacts, type ScreenFacts } from './screen-facts.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string' },
    engine: { type: 'string', default: 'highwater' },
    brokers: { type: 'string', default: '3' },
    connected: { type: 'boolean', default: false },
    cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') },
    only: { type: 'string', default: '' },
    screenshots: { type: 'string' },
  },
});
const random = seededRandom('open-screens', requireInteger('--seed', values.seed ?? chooseNewSeeds(1)));
const replicas = requirePositiveNumber('--brokers', values.brokers);
const allowedMs = 10_000;
const changeRounds = 4;

type Change = 'create' | 'change' | 'recreate' | 'delete';
type Reading = { readonly route: string; readonly change: string; readonly facts: ScreenFacts };

const pages = new Map<string, Page>();
const pageOf = (route: string): Page => assertDefined(pages.get(route), `the page of ${route}`);
const storedValues = new Set<string>();
const counts = { current: 0, outdated: 0, wrong: 0, pageErrors: 0 };

function planChanges(): readonly Change[] {
  const plans: readonly (readonly Change[])[] = [
    ['create', 'change', 'recreate', 'delete'],
    ['create', 'recreate', 'change', 'delete'],
  ];
  return assertDefined(plans[random.below(plans.length)], 'a plan');
}

async function readAtDeadline(routes: readonly string[], change: string): Promise<readonly Reading[]> {
  await sleep(allowedMs);
  return readNow(routes, change);
}

/** A worker reassigns its connector some time after a broker's restart. The allowed time begins with that change. */
async function untilConnectorDeadline(connectUrl: string): Promise<void> {
  let lastStatus: string | null = null;
  for (let changedMs = performance.now(); performance.now() - changedMs < allowedMs; await sleep(250)) {
    const response = await fetch(`${connectUrl}/connectors/archive/status`).catch(() => null);
    const status = (await response?.text()) ?? null;
    if (status !== lastStatus) changedMs = performance.now();
    lastStatus = status;
  }
}

function readNow(routes: readonly string[], change: string): Promise<readonly Reading[]> {
  return Promise.all(routes.map(async (route) => ({ route, change, facts: await readFacts(pageOf(route)) })));
}

/** An open and a fresh screen can agree and both be wrong, because they share the engine or neither has loaded. */
function contradictsWrites(route: string, text: string): boolean {
  if (text === '') return true;
  if (route.startsWith('messages/')) return listRecordValues(text).length !== storedValues.size;
  const topicExists = storedValues.size > 0;
  return route.startsWith('topics?') && text.startsWith('orders ') !== topicExists;
}

async function judge({ route, change, facts }: Reading, fresh: Page, scope: string): Promise<void> {
  const shownValues = listRecordValues(facts.text);
  // A fresh tail is empty, so the open one is compared with the records that were written.
  const shown = route === tailRoute ? shownValues.join() : facts.text;
  let expected = [...storedValues].sort().join();
  if (route !== tailRoute && !facts.saysOutdated) {
    await navigateToHash(fresh, scope + route);
    expected = await readFreshFacts(fresh, facts.text);
  }
  const hasDeletedRecords = shownValues.some((value) => !storedValues.has(value));
  const differs = shown !== expected || contradictsWrites(route, facts.text);
  const isWrong = hasDeletedRecords || (!facts.saysOutdated && differs);
  const outcome = isWrong ? 'wrong' : facts.saysOutdated ? 'outdated' : 'current';
  counts[outcome] += 1;
  console.log(`${outcome.padEnd(9)}${change.padEnd(9)}${route}: ${shown}${isWrong ? `\n  expected: ${expected}` : ''}`);
  if (outcome !== 'current' && values.screenshots !== undefined)
    await pageOf(route).screenshot({ path: join(values.screenshots, `${change}-${route.replaceAll(/\W/g, '-')}.png`) });
}

const classPath = await prepareConnectClassPath(values.cache);
const directory = createTemporaryDirectory();
const cleanUps: (() => unknown)[] = [() => directory.remove()];
try {
  const settings = [authorizerConfig, 'allow.everyone.if.no.acl.found=true', 'auto.create.topics.enable=false'];
  const shape = ['--engine', values.engine, '--brokers', values.brokers, '--topic', 'ledger:1', '--schema-registry'];
  const cluster = await TestCluster.app('--no-demo', ...shape, ...settings.flatMap((each) => ['--config', each]));
  cleanUps.push(() => cluster.down());
  const { bootstrap } = cluster.ready;
  const registryUrl = assertDefined(cluster.ready.schemaRegistryUrl, 'the address of the registry');
  const [worker] = await ConnectWorker.pair({ classPath, bootstrap, directory: directory.path });
  const { run, stop } = startJavaClient(classPath, bootstrap);
  // The pages share a process, so that the app's code is compiled only once.
  const browser = await chromium.launch(chromiumLaunchOptions('--process-per-site'));
  cleanUps.push(
    stop,
    () => worker.kill(),
    () => browser.close(),
  );

  const app = await WebSocketApiClient.connect(cluster.uiUrl);
  cleanUps.push(app.close);
  const [local] = (await app.request('workspaces.list', {})).workspaces;
  const id = values.connected
    ? await addConnection(app, 'Remote', { bootstrap, registryUrl })
    : assertDefined(local, 'the local cluster').id;
  await app.request('workspaces.setConnect', { id, settings: { url: worker.url, ...withoutLogin }, secrets: {} });
  const scope = `#/@${id}/`;
  const context = await browser.newContext({ reducedMotion: 'reduce', viewport: { width: 1000, height: 640 } });
  context.setDefaultTimeout(240_000);
  context.on('weberror', (error) => {
    counts.pageErrors += 1;
    console.log(`error on ${error.page()?.url()}: ${error.error().stack}`);
  });
  const open = async (route: string): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(cluster.uiUrl + scope + route);
    await page.locator('.frame > main:not([aria-busy])').waitFor();
    return page;
  };
  const fresh = await open('workspaces');
  const judgeAll = async (readings: readonly Reading[]): Promise<void> => {
    for (const reading of readings) await judge(reading, fresh, scope);
    // Leaving the workspace discards its model and its cached responses.
    await navigateToHash(fresh, '#/workspaces');
  };

  const resources = listResources({
    run,
    random,
    replicas,
    registryUrl,
    connectUrl: worker.url,
    directory: directory.path,
    storedValues,
  }).filter((resource) => resource.routes.some((route) => new RegExp(values.only).test(route)));
  if (resources.length === 0) throw new Error(`no route matches --only ${values.only}`);
  const routes = resources.flatMap((resource) => resource.routes);
  const opened = routes.map(async (route) => pages.set(route, await open(route)));
  const workerStarted = routes.includes('connectors') ? worker.start() : Promise.resolve();
  await Promise.all([workerStarted, run('produce ledger 0 a b c d e f g h i j'), ...opened]);

  console.log(`${routes.length} screens are open.`);
  const plans = resources.map((resource) => ({ resource, changes: planChanges() }));
  for (let round = 0; round < changeRounds; round++) {
    // The broker fails before the last round, in which everything is deleted.
    if (round === changeRounds - 1) {
      const brokerId = 1 + random.below(replicas);
      await cluster.broker('kill', brokerId);
      await judgeAll(await readAtDeadline(routes, 'kill'));
      await cluster.broker('start', brokerId);
      await cluster.until('the cluster is ready', ({ state }) => state === 'ready', 240_000);
      const connectorRoutes = routes.filter((route) => route.startsWith('connectors'));
      const otherRoutes = routes.filter((route) => !connectorRoutes.includes(route));
      const [others, connectors] = await Promise.all([
        readAtDeadline(otherRoutes, 'start'),
        untilConnectorDeadline(worker.url).then(() => readNow(connectorRoutes, 'start')),
      ]);
      await judgeAll([...connectors, ...others]);
    }
    const readings: Promise<readonly Reading[]>[] = [];
    for (const { resource, changes } of plans) {
      const change = assertDefined(changes[round], 'a change');
      if (change === 'delete' || change === 'recreate') await resource.remove();
      if (change !== 'delete') await resource.write(change !== 'change');
      readings.push(readAtDeadline(resource.routes, change));
    }
    await judgeAll((await Promise.all(readings)).flat());
  }
  console.log(counts);
  process.exitCode = counts.wrong + counts.pageErrors === 0 ? 0 : 1;
} finally {
  for (const cleanUp of cleanUps.toReversed()) await cleanUp();
}
