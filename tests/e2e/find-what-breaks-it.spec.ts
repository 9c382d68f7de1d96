// Searches for the failures that harm a topic, plays one of them, and applies the fix. The searches of topics simulate
// only a sample of their sequences, because tests/simulation/drills tests the verdicts. A drill's search runs in full.

import { expect, type Page } from '@playwright/test';
import { startMockService } from '../../main/check/mock-service.test-kit.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { findLayoutProblems } from '../campaigns/screenshots/layout-check.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { expectAccessibleInBothThemes } from '../support/accessible.ts';
import { createTemporaryDirectory, TestCluster } from '../support/cluster.ts';
import { test } from '../support/ui-cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { cacheSimulations } from '../support/simulation-cache.ts';

const timeout = 300_000;
test.setTimeout(600_000);

test.use({ viewport: { width: 1100, height: 700 } });

/** The titles of sequences of one, two and three failures that lose records in the designs of these tests. */
const oneFailure = /^Broker \d is cut off from the other nodes$/;
const twoFailures = /^Broker \d stops replicating to its followers and then loses power$/;
const threeFailures = /is killed.*is killed.*loses power$/;

const verdictOf = (page: Page) => page.getByRole('group', { name: 'Verdict' });
const fixOf = (page: Page) => page.getByRole('group', { name: 'Fix' });
const tabOf = (page: Page) => page.getByRole('tab', { name: 'Find what breaks it' });
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const cardsOf = (page: Page) => page.getByRole('list', { name: 'Situations' });

/** A simulator with an empty script never responds. Simulators that have already started are not affected. */
const stallNewSimulators = (page: Page) =>
  page.route('**/simulator.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));

async function expectReadable(page: Page): Promise<void> {
  for (const size of [
    { width: 1440, height: 900 },
    { width: 1100, height: 700 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(() => findLayoutProblems(page)).toEqual([]);
  }
  await expectAccessibleInBothThemes(page, 'search', 'main');
}

async function withClient<Result>(
  app: TestCluster,
  use: (client: WebSocketApiClient) => Promise<Result>,
): Promise<Result> {
  const client = await WebSocketApiClient.connect(app.uiUrl);
  return use(client).finally(() => client.close());
}

async function createPayments(
  app: TestCluster,
  replicationFactor: number,
  configs: Record<string, string>,
): Promise<void> {
  await withClient(app, (client) =>
    client.request('topic.create', { topic: 'payments', partitions: 3, replicationFactor, configs }),
  );
  await app.untilMetadataPropagated();
}

async function readPayments(app: TestCluster) {
  await app.untilMetadataPropagated();
  const { topics } = await withClient(app, (client) => client.request('check.shape', {}));
  return topics.find(({ name }) => name === 'payments');
}

async function alterPayments(app: TestCluster, set: Record<string, string>): Promise<void> {
  await withClient(app, (client) =>
    client.request('topic.alterConfigs', { topic: 'payments', set, unset: [], validateOnly: false }),
  );
  await app.untilMetadataPropagated();
}

test('three clicks fix an unsafe topic, and the result survives a relaunch until the topic or its producer changes', async ({
  page,
}) => {
  let sample = [twoFailures, threeFailures];
  await cacheSimulations(page, (title) => sample.some((pattern) => pattern.test(title)));
  const directory = createTemporaryDirectory();
  const options = ['--json', '--no-open', '--no-demo', '--cluster-port', '0', '--data', `${directory.path}/cluster`];
  const launch = () => TestCluster.startWith({ HIGHWATER_HOME: `${directory.path}/home` }, 'app', ...options);
  let app = await launch();
  try {
    await createPayments(app, 3, { 'min.insync.replicas': '1' });
    await page.goto(`${app.uiUrl}#/topics/payments`);
    await tabOf(page).click();
    await expect(tabOf(page)).toContainText('running');
    await expect(verdictOf(page)).toContainText(
      'Two failures can lose acknowledged records of an assumed “Durable” producer.',
      { timeout },
    );
    await expect(cardsOf(page)).not.toContainText('Simulating', { timeout });
    await expect(cardsOf(page)).toBeInViewport({ ratio: 1 });
    await expect(cardsOf(page).getByRole('listitem', { name: 'Two failures overlap' })).toContainText(
      /Now.*[1-9]\d* lost.*With the fix.*writes wait\s*0 lost/s,
    );
    // The next verdict can then come only from the sequences that were simulated for the fix.
    await stallNewSimulators(page);
    await click(page, 'Apply to payments…');
    await expect(page.getByRole('dialog')).toContainText('min.insync.replicas of payments changes from 1 to 2.');
    await click(page, 'Apply');
    await expect(verdictOf(page)).toContainText('Nothing to change.', { timeout });
    await click(page, 'Cancel');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await click(page, 'Continue');
    expect(await readPayments(app)).toMatchObject({ minInSyncReplicas: 2 });
    const time = await page.getByText(/^Simulated at/).innerText({ timeout });
    const readPreferences = () =>
      withClient(app, (client) => client.request('preferences.read', { scope: { workspace: null } }));
    // The result from before the fix contains the same sentence, as the verdict of its fix.
    await expect
      .poll(async () => JSON.stringify(await readPreferences()))
      .toMatch(/^(?!.*designKey).*Nothing to change/);

    await page.goto('about:blank');
    await app.down();
    app = await launch();
    await page.goto(`${app.uiUrl}#/drills/what-if/search?topic=payments&fix=yes`);
    await expect(verdictOf(page)).toContainText('Sound');
    await expect(page.getByText(time)).toBeVisible();
    await expect(tabOf(page)).not.toContainText('running');

    const [warning] = await page.getByRole('paragraph').filter({ hasText: 'Watch it' }).allInnerTexts();
    await page.getByRole('button', { name: 'Watch it' }).first().click();
    const headline = page.getByRole('region', { name: 'Verdict' });
    await expect(headline.getByRole('paragraph').first()).toHaveText(String(warning).replace('Watch it', ''), {
      timeout,
    });
    await expect(headline).not.toContainText(/Passed|expect/);
    await page.getByRole('link', { name: 'What breaks it' }).click();
    await expect(verdictOf(page)).toContainText('Sound');

    await alterPayments(app, { 'min.insync.replicas': '1' });
    await expect(page.getByText('This result is out of date')).toBeVisible();
    await expect(verdictOf(page)).not.toContainText('Sound');

    sample = [oneFailure];
    const producer = createKafkaJsClient(app.ready.bootstrap, 'billing-api').producer();
    await producer.connect();
    await producer
      .send({ topic: 'payments', acks: 1, messages: [{ value: 'paid' }] })
      .finally(() => producer.disconnect());
    await expect(verdictOf(page)).toContainText('One failure can lose acknowledged records of “billing-api”.', {
      timeout,
    });
    await expect(tabOf(page)).not.toContainText('running', { timeout });
    await expect(fixOf(page)).toContainText(/In billing-api.*acks.*all.*On payments\s*min.insync.replicas 1 → 2/s);
    await expectReadable(page);
    await click(page, 'Show the code');
    await expect(page.getByRole('radio', { name: /^billing-api/ })).toBeChecked();
    await expect(page.getByRole('region', { name: 'Fix', exact: true })).toContainText(/acks.*min.insync.replicas=2/s);
  } finally {
    await app.down();
    directory.remove();
  }
});

test('Check links to the tab, refuses an outdated fix, and applies a reassignment with its settings', async ({
  app,
  page,
}) => {
  await createPayments(app, 1, { 'min.insync.replicas': '1', 'unclean.leader.election.enable': 'true' });
  await page.goto(`${app.uiUrl}#/check?finding=single-replica`);
  await click(page, 'Find what breaks payments');
  await expect(tabOf(page)).toHaveAttribute('aria-selected', 'true');
  await page.goBack();
  // Reloading ends the search, which this test does not need.
  await page.reload();
  await click(page, 'Apply to payments…');
  await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible();
  await alterPayments(app, { 'min.insync.replicas': '2' });
  await click(page, 'Apply');
  await expect(page.getByText('so nothing was applied')).toBeVisible();

  await page.reload();
  await click(page, 'Apply to payments…');
  await expect(page.getByRole('dialog')).toContainText(
    /from 2 to 1.*3 partitions.*to 3 replicas.*from 1 to 2.*from true to false/,
  );
  await click(page, 'Apply');
  await expect(page.getByText('The fix was applied to payments.')).toBeVisible({ timeout });
  const payments = await readPayments(app);
  expect(payments).toMatchObject({ minInSyncReplicas: 2, allowsUncleanElection: false });
  expect(payments?.partitions.map(({ replicas }) => replicas.length)).toEqual([3, 3, 3]);
});

test('a read-only connection gets the commands, and a sequence of its search runs on real brokers', async ({
  oneBrokerApp,
  page,
}) => {
  await cacheSimulations(page, (title) => oneFailure.test(title));
  const brokers = [1, 2, 3].map((id) => ({ id }));
  const topics = [
    { name: 'orders', settings: { 'min.insync.replicas': '1' }, partitions: [{ leader: 1, replicas: [1, 2, 3] }] },
  ];
  const mock = await startMockService({ brokers, voters: [101], topics }, () => ({
    ...nodeRuntime(),
    host: '127.0.0.1',
    port: 0,
  }));
  try {
    const client = await WebSocketApiClient.connect(oneBrokerApp.uiUrl);
    const login = { protocol: 'PLAINTEXT', mechanism: 'PLAIN', user: '', authority: null, certificate: null } as const;
    const bootstrap = `127.0.0.1:${mock.bootstrap[0]?.port}`;
    const { id } = await client.request('workspaces.create', {
      name: 'Remote',
      settings: { kind: 'external', bootstrap, ...login, environment: 'production', readOnly: true },
    });
    await client.request('workspaces.start', { id });
    client.close();
    await page.goto(`${oneBrokerApp.uiUrl}#/@${id}/drills/what-if/search?topic=orders&preset=leader-only`);
    await expect(page.getByRole('combobox', { name: 'Producer' })).toHaveValue('leader-only');
    await expect(verdictOf(page)).toContainText('Producers cannot be observed');
    await expect(page.getByRole('region', { name: 'Commands' })).toContainText(
      '--topic orders --add-config min.insync.replicas=2',
      { timeout },
    );
    await expect(page.getByRole('button', { name: /^Apply/ })).toHaveCount(0);
    await cardsOf(page)
      .getByRole('button', { name: /is cut off from the other nodes, the producer loses/ })
      .click({ timeout });
    // Reloading ends the search, which would take the cores from the real brokers.
    await page.reload();
    // The headline is the search's sentence, whereas the second count is measured by this run.
    await expect(page.getByTestId('verdict')).toContainText(/the producer loses ([\d,]+) .*\1 lost/s, {
      timeout,
    });
    await page.getByRole('button', { name: 'Run on real brokers' }).click();
    await expect(page.getByTestId('verdict')).toContainText('The run on real brokers', { timeout });
    // The size of the loss depends on the speed of the machine, but real brokers must lose records too.
    await expect(page.getByTestId('verdict')).toContainText(
      /The run on real brokers (agrees: [\d,]+ records? (was|were) lost|differs: .* Both runs confirm a loss\.)/,
    );
  } finally {
    await mock.close();
  }
});

test('a drill’s search can be canceled and continued, checks its expectations, and simulates its fix', async ({
  oneBrokerApp,
  page,
}) => {
  const source = `name: single
title: One broker
cluster: { brokers: 1 }
topics: { orders: {} }
producers: { app: { topic: orders, preset: no-idempotence } }
steps: [wait: 1s]
expect: { duplicated: 0 }`;
  await page.goto(`${oneBrokerApp.uiUrl}#/drills?source=${encodeURIComponent(source)}`);
  // The search must not end before it is canceled.
  await stallNewSimulators(page);
  await click(page, 'Find what breaks it');
  await click(page, 'Cancel');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await click(page, 'Continue');
  await expect(page.getByRole('heading', { name: 'One broker' })).toBeVisible({ timeout });
  await expect(fixOf(page)).toContainText('enable.idempotence=true', { timeout });
  await expect(fixOf(page).getByRole('button', { name: 'Copy the settings' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Expectations' })).toContainText(/Failed.*not met if.*Watch it/, {
    timeout,
  });
  await expect(page.getByRole('listitem', { name: 'One node fails' }).getByRole('definition')).toHaveText(
    [/[1-9]\d* lost/, /\b0 lost/],
    { timeout },
  );
  await page.getByText(/^All results/).click();
  await expect(page.getByRole('row', { name: /^Records duplicated/ })).toContainText(/“app” writes \d+ duplicate/);
  await expect(page.getByRole('columnheader', { name: 'One rack' })).toHaveCount(0);
  await expectReadable(page);
});
