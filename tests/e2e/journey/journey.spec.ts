// Tests the whole app on one shared cluster that has many features enabled. Most tests run twice: on the local cluster,
// and on an external connection to it. This finds bugs that appear only when features are combined, so add a test for
// each new screen or feature here.

import { readFile } from 'node:fs/promises';
import { expect, test as base, type Locator, type Page } from '@playwright/test';
import { screenDefinitions } from '../../../renderer/state/screen-list.ts';
import { navigateToHash } from '../../support/go-in-page.ts';
import { holdRequests } from '../../support/hold-requests.ts';
import { cacheSimulations } from '../../support/simulation-cache.ts';
import { recordedConnectorPassword } from '../../support/connect/recorded-worker.ts';
import { ConnectorsPage } from '../pages/connectors-page.ts';
import { WorkspacesPage } from '../pages/workspaces-page.ts';
import { customerRecords, SharedEndToEndCluster } from './journey-cluster.ts';
import { PageErrorWatcher } from './page-watch.ts';
import { chooseTopicAction } from '../pages/navigation.ts';
import { recordRow } from '../pages/record-rows.ts';

const test = base.extend<{ watch: PageErrorWatcher }, { journey: SharedEndToEndCluster }>({
  journey: [
    async ({ browser }, use) => {
      const journey = await SharedEndToEndCluster.start();
      try {
        await journey.seed();
        const page = await browser.newPage();
        await journey.connect(page);
        await page.close();
        await use(journey);
      } finally {
        await journey.stop();
      }
    },
    { scope: 'worker', timeout: 180_000 },
  ],
  watch: [
    async ({ page }, use) => {
      const watch = new PageErrorWatcher(page);
      await use(watch);
      expect(watch.errors).toEqual([]);
    },
    { auto: true },
  ],
});

/** A test with the demo's traffic. */
const liveTest = test.extend<{ traffic: void }>({
  traffic: [
    async ({ journey }, use) => {
      await journey.setTraffic(true);
      await use();
      await journey.setTraffic(false);
    },
    { auto: true },
  ],
});

const screenAddresses = screenDefinitions.flatMap(({ name, parts = [] }) => [
  name,
  ...parts.map(({ path = [], query }) => `${[name, ...path].join('/')}?${new URLSearchParams(query)}`),
]);

const detailAddresses = [
  'topics/customers?tab=partitions',
  'topics/customers/0',
  'schemas/customers-value',
  'groups/audit',
  'connectors/json',
  'brokers/1',
];

/** The text of a table's column, from top to bottom. */
function column(grid: Locator, label: string): Promise<string[]> {
  return grid.evaluate((table, wanted) => {
    const textOf = (cell?: { textContent: string | null }) => cell?.textContent?.trim() ?? '';
    const index = [...table.querySelectorAll('[role=columnheader]')].findIndex((head) => textOf(head) === wanted);
    const rows = [...table.querySelectorAll('[role=rowgroup] [role=row]')];
    return rows.map((row) => textOf(row.querySelectorAll('[role=rowheader], [role=gridcell]')[index]));
  }, label);
}

async function expectLoaded(page: Page): Promise<void> {
  await expect(page.locator('main:not([aria-busy=true])')).toBeVisible();
  await expect(page.getByRole('main').getByRole('alert')).toHaveCount(0);
}

/**
 * The whole search has its own spec, and would occupy a core for the rest of the tour. Its first sequence needs about six
 * seconds of CPU time, for which it must not compete with the traffic of three brokers.
 */
async function searchUntilFirstSequence(page: Page, tab: Locator, journey: SharedEndToEndCluster): Promise<void> {
  await journey.setTraffic(false);
  await tab.click();
  await expectLoaded(page);
  await expect(page.getByRole('main')).toContainText(/\b[1-9]\d* of \d+ sequences/);
  await page.getByRole('button', { name: 'Cancel', exact: true }).click();
  await journey.setTraffic(true);
}

for (const [kind, prefix] of [
  ['local', '#/'],
  ['external', '#/@remote/'],
] as const) {
  test.describe(`the whole app on the ${kind} cluster`, () => {
    const open = async (page: Page, journey: SharedEndToEndCluster, address: string) => {
      await page.goto(`${journey.url}${prefix}${address}`);
      await expectLoaded(page);
    };

    liveTest('every screen and detail tab opens without an error', async ({ page, journey }) => {
      await cacheSimulations(page);
      await open(page, journey, 'settings');
      const visit = async (address: string) => {
        await navigateToHash(page, `${prefix}${address}`);
        await expectLoaded(page);
      };
      for (const address of screenAddresses) await test.step(address, () => visit(address));
      for (const address of detailAddresses) {
        await test.step(address, async () => {
          await visit(address);
          for (const tab of await page.getByRole('tab').all()) {
            const isSearch = (await tab.innerText()).startsWith('Find what breaks it');
            await (isSearch ? searchUntilFirstSequence(page, tab, journey) : tab.click());
            await expectLoaded(page);
          }
        });
      }
    });

    test('the former address of Services shows a topic, and both it and Producers state when producers cannot be seen', async ({
      page,
      journey,
    }) => {
      await open(page, journey, 'flow?topic=customers');
      const map = page.getByRole('region', { name: 'Map of services' });
      await expect(map.getByRole('group', { name: 'Topics' })).toContainText('customers');
      await expect(map.getByText('Producers cannot be seen')).toHaveCount(kind === 'external' ? 1 : 0);
      await navigateToHash(page, `${prefix}producers?tab=presets`);
      await expect(page.getByRole('button', { name: 'Copy code' })).toBeVisible();
      await expect(page.getByRole('button', { name: 'Measure speed' })).toHaveCount(kind === 'external' ? 0 : 1);
      await page.getByRole('tab', { name: /^Your producers/ }).click();
      await expect(page.getByRole('region', { name: 'Your producers' })).toBeVisible();
      const notice = page.getByText(/does not report its\s+producers.*paste its configuration/s);
      await expect(notice).toHaveCount(kind === 'external' ? 1 : 0);
    });

    test('the Check screen reports a single-replica topic, offers a reassignment, and predicts the outage if the broker fails', async ({
      page,
      journey,
    }) => {
      const topic = `fragile-${kind}`;
      await journey.admin.createTopics({ topics: [{ topic, replicaAssignment: [{ partition: 0, replicas: [2] }] }] });
      await journey.cluster.untilMetadataPropagated();
      await open(page, journey, 'check?finding=single-replica');
      await expect(page.getByRole('grid', { name: 'Affected' })).toContainText(topic);
      await page.getByRole('button', { name: 'Move replicas…' }).click();
      await expect(page.getByRole('dialog').getByRole('checkbox', { checked: true })).toHaveCount(3);
      await page.keyboard.press('Escape');

      await page.getByRole('tab', { name: 'Outage impact' }).click();
      const restarts = page.getByRole('grid', { name: 'Safe to restart now' });
      await expect.poll(() => column(restarts, 'Restart')).toEqual(['Safe', 'Not safe', 'Safe']);
      await page.getByRole('button', { name: 'Broker 2' }).click();
      await expect(page).toHaveURL(/without=broker%3A2/);
      await expect(page.getByRole('row', { name: `${topic}-0 Offline` })).toBeVisible();
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: 'Save report' }).click();
      expect(await readFile(await (await download).path(), 'utf8')).toContain(`${topic}-0`);

      await journey.admin.deleteTopics({ topics: [topic] });
      await expect(page.getByText('Nothing stops.')).toBeVisible();
    });

    if (kind === 'local') {
      test('the Learn screen keeps the user’s progress after a reload and explains Kafka terms', async ({
        page,
        journey,
      }) => {
        await open(page, journey, 'learn');
        await page.getByRole('button', { name: 'Start the course' }).click();
        const lesson = page.getByRole('region', { name: 'Lesson' });
        await page.getByRole('button', { name: 'Write a record' }).click();
        await expect(lesson.getByRole('listitem').first()).toContainText('Done:');
        await lesson.getByRole('button', { name: 'It stays where it is' }).click();
        await open(page, journey, 'learn?lesson=kraft');
        await page.getByRole('button', { name: 'Play', exact: true }).click();
        await expect(lesson.getByRole('listitem').first()).toContainText('Done:');
        await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
        await expect(lesson.getByRole('listitem').last()).not.toContainText('Done:');
        await lesson.getByRole('button', { name: 'Writing to any partition' }).click();
        await expect(lesson.getByRole('status')).toContainText('Not quite. The producer kept writing.');
        await open(page, journey, 'learn');
        await page.reload();
        await expect(page.getByText(/^1 of \d+ steps done/)).toBeVisible();

        await page.getByRole('button', { name: 'Continue the course' }).click();
        await lesson.getByText('quorum', { exact: true }).hover();
        await expect(page.locator('[role=tooltip] [data-text]').first()).toHaveAttribute('data-text', 'Quorum');
        await page.keyboard.press('F1');
        await page.getByRole('dialog').getByRole('link', { name: 'Topics: see Topic' }).click();
        await expect(page.getByRole('grid', { name: 'Topics' })).toBeVisible();

        await open(page, journey, 'drills');
        await page.getByLabel('Search drills').fill('split brain');
        await expect(page.getByRole('navigation', { name: 'Drills' }).getByRole('link')).toHaveCount(2);
        await page.getByRole('link', { name: /^The leader is cut off/ }).click();
        await expect(page.getByRole('button', { name: 'Run it' })).toBeVisible();
        await open(page, journey, 'learn/drill/minority-partition');
        await expect(page.getByText('Your prediction')).toBeVisible();
        await expect(page.getByText(/never acknowledged|acknowledges no/).filter({ visible: true })).toHaveCount(0);
      });
    }

    liveTest('live updates do not restart a screen’s queries or subscriptions', async ({ page, journey, watch }) => {
      const screens: Record<string, Locator> = {
        cluster: page.getByRole('group', { name: 'Cluster diagram' }).getByText('orders').first(),
        'cluster?view=table': page.getByRole('grid').getByText('orders').first(),
        'groups/billing': page.getByRole('img', { name: /orders-\d/ }).first(),
        ...(kind === 'local' ? { requests: page.getByRole('row', { name: 'Produce' }).first() } : {}),
      };
      for (const [address, content] of Object.entries(screens)) {
        await open(page, journey, address);
        await expect(content).toBeVisible();
        await watch.expectNoQueryRestarts();
        await expectLoaded(page);
      }
    });

    liveTest(
      'the live message list grows until Pause is clicked, and does not resume by itself',
      async ({ page, journey, watch }) => {
        await open(page, journey, 'messages/orders?from=live');
        const rowCount = async () => Number(await page.getByRole('grid').getAttribute('aria-rowcount'));
        await expect.poll(rowCount).toBeGreaterThan(1);
        const before = await rowCount();
        await watch.expectNoQueryRestarts();
        expect(await rowCount()).toBeGreaterThan(before);

        const pause = page.getByRole('button', { name: 'Pause', exact: true });
        await pause.click();
        await watch.expectNoQueryRestarts();
        await expect(pause).toBeHidden();
      },
    );

    test('the leaders, offsets and lag in the UI match what kafkajs reports', async ({ page, journey }) => {
      const { admin } = journey;
      const byPartition = <T>(rows: readonly T[], partitionOf: (row: T) => number) =>
        rows.toSorted((a, b) => partitionOf(a) - partitionOf(b));
      const ends = byPartition(await admin.fetchTopicOffsets('customers'), (row) => row.partition);
      const [metadata] = (await admin.fetchTopicMetadata({ topics: ['customers'] })).topics;
      const leaders = byPartition(metadata?.partitions ?? [], (row) => row.partitionId).map(({ leader }) => leader);
      const [offsets] = await admin.fetchOffsets({ groupId: 'audit', topics: ['customers'] });
      const committed = byPartition(offsets?.partitions ?? [], (row) => row.partition).map(({ offset }) => offset);
      expect(ends.reduce((sum, { high }) => sum + Number(high), 0)).toBe(customerRecords.length);

      const grid = page.getByRole('grid');
      await open(page, journey, 'topics/customers?tab=partitions');
      await expect.poll(() => column(grid, 'High watermark')).toEqual(ends.map(({ high }) => high));
      expect((await column(grid, 'Leader')).map((text) => Number(/\d+/.exec(text)?.[0]))).toEqual(leaders);

      await open(page, journey, 'groups/audit?view=table');
      const lags = ends.map(({ high }, partition) => String(Number(high) - Number(committed[partition])));
      await expect.poll(async () => (await column(grid, 'Lag')).toSorted()).toEqual(lags.toSorted());
      expect((await column(grid, 'Committed')).toSorted()).toEqual(committed.toSorted());
      await expect.poll(async () => (await column(grid, 'Time behind')).join()).toMatch(/^[^—]+$/);
      await page.getByRole('button', { name: 'Watch', exact: true }).click();
      await page.getByRole('button', { name: 'Unwatch' }).click();
      await expect(page.getByRole('button', { name: 'Watch', exact: true })).toBeVisible();

      await open(page, journey, 'topics');
      const userTopics = (await admin.listTopics()).filter((topic) => !topic.startsWith('_'));
      await expect.poll(async () => (await column(grid, 'Topic')).toSorted()).toEqual(userTopics.toSorted());
    });

    test('a filter expression matches records written with either of two schema versions', async ({
      page,
      journey,
    }) => {
      const releaseValidation = await holdRequests(page, 'messages.checkExpression');
      // Start beyond the last record, so that no schema is loaded yet. The search must then load both schema versions
      // itself.
      await open(page, journey, 'messages/customers?from=offset&offset=1000');
      const wanted = customerRecords.filter(({ name, country }) => country === 'NO' || name === 'customer-7');
      await page.getByLabel('Filter expression').fill('value.country == "NO" or value.name == "customer-7"');
      await page.keyboard.press('Enter');
      // Changing the start position while the expression is being validated must not discard the expression.
      await page.getByLabel('Start position').selectOption('Newest');
      releaseValidation();
      await expect(page.getByText(new RegExp(`^${wanted.length} match`))).toHaveAttribute(
        'data-tip',
        new RegExp(`\\n${customerRecords.length} records`),
      );
      for (const customer of wanted) {
        await expect(recordRow(page, JSON.stringify(customer))).toBeVisible();
      }
      await expect(page.getByText('could not be decoded')).toBeHidden();
    });

    test('a new browser session restores the “Latest per key” message view and its custom column', async ({
      page,
      browser,
      journey,
    }) => {
      await open(page, journey, 'messages/accounts');
      await chooseTopicAction(page, 'Columns');
      await page.getByRole('checkbox', { name: 'value.state' }).check();
      await page.getByRole('button', { name: 'Apply columns' }).click();
      await page.getByLabel('Start position').selectOption('Latest per key');
      await expect.poll(() => column(page.getByRole('grid'), 'state')).toEqual(['open', 'closed']);
      await page.getByRole('textbox', { name: /Text in key/ }).fill('open');
      await expect.poll(() => column(page.getByRole('grid'), 'Key')).toEqual(['account-2']);

      await page.close({ runBeforeUnload: true });
      const next = await browser.newPage();
      await open(next, journey, 'messages');
      await expect(next).toHaveURL(/accounts\?from=latest&text=open$/);
      await expect.poll(() => column(next.getByRole('grid'), 'state')).toEqual(['open']);
      await next.close();
    });

    test('a failed connector shows the root cause, and a config edit preserves the hidden password', async ({
      page,
      journey,
    }) => {
      const connectors = new ConnectorsPage(page);
      await open(page, journey, 'connectors');
      await expect(connectors.row('db')).toContainText(/Degraded.*no table orders/);
      const links = connectors.row('json').getByRole('link');
      await expect(links.filter({ hasText: '51' })).toHaveAttribute('href', `${prefix}groups/audit`);
      await expect(links.last()).toHaveAttribute('href', `${prefix}messages/accounts`);

      await connectors.open('db');
      await connectors.click('Edit…');
      // A value keeps its line breaks when it is pasted, and when it is edited afterwards.
      await connectors.field('topic').clear();
      await connectors.field('topic').evaluate((input) => {
        const paste = new Event('paste', { bubbles: true, cancelable: true });
        input.dispatchEvent(Object.assign(paste, { clipboardData: { getData: () => 'one\ntwo' } }));
      });
      await expect(connectors.field('topic')).toHaveValue('one\ntwo');
      await page.keyboard.type('s');
      await expect(connectors.field('Config as JSON')).toContainText(String.raw`"one\ntwos"`);
      await connectors.field('topic').fill(kind);
      await expect(connectors.field('Config as JSON')).toContainText('"db.password": "[hidden]"');
      await connectors.submit('Save config');
      expect(journey.connectWorker.connector('db').info.config).toMatchObject({
        topic: kind,
        'db.password': recordedConnectorPassword,
      });
    });

    test('opening the app without a route restores the last screen, and forms keep their input', async ({
      page,
      journey,
    }) => {
      await open(page, journey, 'topics');
      await page.getByRole('row', { name: 'customers' }).click({ button: 'right' });
      await page.getByRole('menuitem', { name: 'Edit configs' }).click();
      await page.keyboard.press('c');
      const name = page.getByRole('dialog').getByRole('textbox').first();
      await name.fill('unfinished');

      await page.goto(journey.url);
      await expect(page).toHaveURL((url) => url.hash === `${prefix}topics/customers?tab=configs`);
      await expectLoaded(page);
      await page.keyboard.press('c');
      await expect(name).toHaveValue('unfinished');
      await page.getByRole('button', { name: 'Cancel' }).click();
    });
  });
}

test('the connection form asks which profile of an imported config file to use, and switching profiles clears the password', async ({
  page,
  journey,
}) => {
  await page.goto(`${journey.url}#/workspaces`);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  const form = page.getByRole('dialog');
  await form
    .locator('input[type=file][multiple]')
    .setInputFiles('main/serde/client-config/fixtures/spring-profiles.yml');
  const profile = form.getByLabel('Configuration profile');
  await expect(profile).toBeVisible();
  await expect(form.getByLabel('Bootstrap')).toHaveValue('');
  await profile.selectOption('prod');
  await expect(form.getByLabel('Password')).toHaveValue('made-up-prod');
  await profile.selectOption('test');
  await expect(form.getByLabel('Bootstrap')).toHaveValue('test.example:9092');
  await form.getByRole('button', { name: 'SASL_SSL' }).click();
  await expect(form.getByLabel('Password')).toHaveValue('');
});

test('the clone dialog previews the selected topics', async ({ page, journey }) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(journey.url);
  await clusters.choose('Ephemeral cluster', 'Clone to a local cluster');
  await clusters.dialog().getByLabel('Topics').fill('customers');
  await expect(clusters.dialog().getByRole('status')).toContainText('3 brokers, 1 topic');
  await clusters.dialog().getByLabel('Topics').fill('typo');
  await expect(clusters.dialog().getByRole('alert')).toContainText('no topic of the source matches typo');
  await expect(clusters.dialog().getByRole('button', { name: 'Clone', exact: true })).toBeDisabled();
});

test('dropping a properties or YAML file on the connection form fills in the form without an error', async ({
  page,
  journey,
}) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(journey.url);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await expect(clusters.dialog()).toBeVisible();
  const drop = async (name: string, text: string): Promise<void> => {
    const dataTransfer = await page.evaluateHandle(`(() => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([${JSON.stringify(text)}], ${JSON.stringify(name)}));
      return transfer;
    })()`);
    await clusters.dialog().dispatchEvent('drop', { dataTransfer });
  };
  await drop('client.properties', 'bootstrap.servers=localhost:19092');
  await expect(clusters.dialog().getByLabel('Bootstrap')).toHaveValue('localhost:19092');
  await drop('application.yml', 'spring:\n  kafka:\n    bootstrap-servers: localhost:29092\n');
  await expect(clusters.dialog().getByLabel('Bootstrap')).toHaveValue('localhost:29092');
  expect(page.url()).not.toContain('drills');
  expect(await page.getByText('Not a drill file').count()).toBe(0);
});

test('dropping a highwater.yaml file and a records file on the window starts a new cluster with those records', async ({
  page,
  journey,
}) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(journey.url);
  const project = 'name: shop\ncluster: { brokerIds: [7] }\ntopics:\n  gifts: { seed: data/gifts.jsonl }\n';
  // The script is a string because the tests are compiled without DOM types.
  const dataTransfer = await page.evaluateHandle(`(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['{"id":"teapot"}'], 'gifts.jsonl'));
    transfer.items.add(new File([${JSON.stringify(project)}], 'highwater.yaml'));
    return transfer;
  })()`);
  await page.dispatchEvent('main', 'drop', { dataTransfer });
  await expect(clusters.dialog()).toContainText('1 broker, 1 topic');
  await clusters.dialog().getByRole('button', { name: 'Create cluster' }).click();
  await clusters.returnFrom('shop');
  await expect(clusters.row('shop')).toContainText('Ready', { timeout: 90_000 });
  await page.goto(`${journey.url}#/@shop/messages/gifts`);
  await expect(recordRow(page, '{"id":"teapot"}')).toBeVisible();

  const update = await page.evaluateHandle(`(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['name: shop\\ntopics: { refunds: {} }'], 'highwater.yaml'));
    return transfer;
  })()`);
  await page.dispatchEvent('main', 'drop', { dataTransfer: update });
  await clusters.dialog().getByRole('button', { name: 'Preview changes' }).click();
  await expect(clusters.dialog()).toContainText(/Adds refunds.*It no longer lists gifts, which stays\./s);
  await clusters.dialog().getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByText('Applied highwater.yaml: created topic refunds.')).toBeVisible();
});
