// Tests the Groups, Quorum, Brokers, Events, Producers, Access and Settings screens on a real cluster. Some tests
// cross-check the UI with kafkajs, an independent client.

import { expect, test as base, type Page } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ShareMember } from '../support/share-member.ts';
import { openFromMore, openScreen } from './pages/navigation.ts';

/** All tests share one cluster, and run one after another. */
const test = base.extend<{ app: Page }, { cluster: TestCluster }>({
  cluster: [
    async ({}, use) => {
      const cluster = await TestCluster.up('--ui', '--ephemeral');
      const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
      await admin.connect();
      await admin.createTopics({ topics: [{ topic: 'orders', numPartitions: 6, replicationFactor: 3 }] });
      await admin.disconnect();
      await use(cluster);
      await cluster.down();
    },
    { scope: 'worker', timeout: 90_000 },
  ],
  app: async ({ page, cluster }, use) => {
    const browserErrors: string[] = [];
    page.on('pageerror', (error) => browserErrors.push(error.message));
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/cluster`);
    await expect(page.getByRole('contentinfo')).toContainText('of 3 brokers up');
    await use(page);
    expect(browserErrors).toEqual([]);
  },
});

test.describe.configure({ mode: 'serial' });
test.setTimeout(150_000);

test('an offset reset is refused while the group has members, and an empty group can be reset and deleted', async ({
  app,
  cluster,
}) => {
  await openScreen(app, 'Groups');
  await app.getByRole('button', { name: 'Start the demo workload' }).click();
  await app.getByRole('grid', { name: 'Consumer groups' }).getByRole('link', { name: 'billing' }).click();
  await expect(app.getByRole('figure', { name: /Lag over the last/ })).toContainText('Lag');
  await expect(app.getByRole('img', { name: /^demo-orders-\d \(highwater-demo.*committed \d/ })).toHaveCount(6);
  await expectAccessible(app);
  await app.getByRole('button', { name: 'Table', exact: true }).click();
  const committed = app.getByRole('grid', { name: 'Partitions of the group' }).getByRole('row').nth(1);
  await expect(committed).toContainText('highwater-demo');
  await expectAccessible(app);
  await app.getByRole('tab', { name: 'Members' }).click();
  await expect(app.getByRole('grid', { name: 'Members' })).toContainText('orders: 0–5');
  await app.getByRole('tab', { name: 'Rebalances' }).click();
  await expect(app.getByRole('grid', { name: /Rebalances/ })).toContainText('RoundRobinAssigner');

  await app.getByRole('button', { name: 'Reset offsets…' }).click();
  const dialog = app.getByRole('dialog');
  await expect(dialog).toContainText('Assignments can only be reset if the group');
  await expect(dialog.getByRole('button', { name: /^Reset 6/ })).toBeDisabled();
  await app.keyboard.press('Escape');

  await app.keyboard.press('Control+k');
  await app.keyboard.type('stop workload');
  await app.keyboard.press('Enter');
  await expect(app.getByText('Empty', { exact: true })).toBeVisible();
  await app.getByRole('button', { name: 'Reset offsets…' }).click();
  await expect(dialog).toContainText(/Will read [\d,]+ again and skip 0/);
  // The submit button must be disabled until the preview reflects the latest input. Otherwise Enter would apply a reset
  // that the user has not seen.
  const isWaiting = await dialog.getByRole('textbox', { name: 'Partitions' }).evaluate(async (input) => {
    Object.assign(input, { value: '0' });
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((done) => setTimeout(done));
    return input.closest('form')?.querySelector('[type=submit]')?.matches(':disabled');
  });
  expect(isWaiting).toBe(true);
  await expect(dialog.getByRole('button', { name: 'Reset 1 partition' })).toBeEnabled();
  await dialog.getByRole('textbox', { name: 'Partitions' }).fill('');
  // An empty time field is an error, not timestamp 0.
  await dialog.getByLabel('Position').selectOption('timestamp');
  await dialog.getByLabel('Time', { exact: true }).fill('');
  await expect(dialog.getByRole('alert')).toHaveText('Choose a time.');
  await expect(dialog.getByRole('button', { name: /^Reset/ })).toBeDisabled();
  await dialog.getByLabel('Position').selectOption('earliest');
  await dialog.getByRole('button', { name: 'Reset 6 partitions' }).click();
  await expect(dialog).toBeHidden();
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  // The demo workload prefixes its group and topic with `demo-` here, because a topic named `orders` already exists.
  const [offsets] = await admin.fetchOffsets({ groupId: 'demo-billing', topics: ['demo-orders'] });
  expect(offsets?.partitions.map(({ offset }) => offset)).toEqual(['0', '0', '0', '0', '0', '0']);

  // Both the pop-up notice and the group's page offer to undo the reset. The button on the page works by keyboard.
  await expect(app.getByRole('region', { name: 'Notices' }).getByRole('button', { name: 'Undo' })).toBeVisible();
  await app.getByRole('button', { name: 'Undo reset' }).press('Enter');
  await expect(app.getByText('The previous offsets of demo-billing were restored.')).toBeVisible();
  await expect(app.getByRole('button', { name: 'Undo reset' })).toHaveCount(0);
  await expect(app.getByRole('button', { name: 'Reset offsets…' })).toBeFocused();
  const [old] = await admin.fetchOffsets({ groupId: 'demo-billing', topics: ['demo-orders'] });
  expect(old?.partitions.some(({ offset }) => Number(offset) > 0)).toBe(true);

  await app.getByRole('button', { name: 'Delete…' }).click();
  await app.getByRole('menuitem', { name: 'Delete group' }).click();
  await dialog.getByRole('button', { name: 'Delete group' }).click();
  await expect(app.getByRole('heading', { name: 'No consumer groups yet' })).toBeVisible();
  expect((await admin.listGroups()).groups).toEqual([]);
  await admin.disconnect();
});

test('labels a share group as “share”, and shows no lag before the group has fetched', async ({ app, cluster }) => {
  const member = await ShareMember.join(cluster.ready.bootstrap, 'couriers', 'orders');
  await openScreen(app, 'Groups');
  const row = app.getByRole('grid', { name: 'Consumer groups' }).getByRole('row', { name: /couriers/ });
  await expect(row).toContainText('share');
  await expect(row).toContainText('1');
  // The cells at indexes 6 and 7 are "Lag" and "Time behind".
  for (const column of [6, 7]) await expect(row.getByRole('gridcell').nth(column)).toHaveText('—');
  await app.getByRole('link', { name: 'couriers' }).click();
  await expect(app.getByRole('button', { name: 'Reset offsets…' })).toBeDisabled();
  await app.getByRole('tab', { name: 'Members' }).click();
  await expect(app.getByText('share (KIP-932)')).toBeVisible();
  await expect(app.getByRole('grid', { name: 'Members' })).toContainText('orders: 0–5');
  await expectAccessible(app);
  await member.leave();
});

test('a rebalance shows the member that joined, the moved partitions and how long they were unassigned', async ({
  app,
  cluster,
}) => {
  const join = async (clientId: string) => {
    const consumer = createKafkaJsClient(cluster.ready.bootstrap, clientId).consumer({ groupId: 'shipping' });
    const assigned = new Promise<readonly number[]>((resolve) =>
      consumer.on('consumer.group_join', ({ payload }) => resolve(payload.memberAssignment['orders'] ?? [])),
    );
    await consumer.connect();
    await consumer.subscribe({ topics: ['orders'] });
    await consumer.run({ eachMessage: () => Promise.resolve() });
    return { consumer, partitions: await assigned };
  };
  const first = await join('packer');
  const second = await join('sorter');
  await openScreen(app, 'Groups');
  await app.getByRole('grid', { name: 'Consumer groups' }).getByRole('link', { name: 'shipping' }).click();
  await app.getByRole('tab', { name: 'Rebalances' }).click();
  const newest = app
    .getByRole('grid', { name: /Rebalances/ })
    .getByRole('row')
    .nth(1);
  await expect(newest).toContainText('eager');
  await expect(newest).toContainText('+1');
  const lanes = app.getByRole('group', { name: 'Members over time' });
  await expect(lanes).toContainText('packer');
  // The timeline must show the period in which the six partitions were unassigned, however short it was.
  await expect(lanes.getByRole('img', { name: /^6 partitions for/ })).toBeVisible();
  // The table of moved partitions must list the partitions that kafkajs reports for the new member.
  const moves = app.getByRole('grid', { name: 'Moved partitions' });
  for (const partition of second.partitions) {
    await expect(moves.getByRole('row', { name: `orders-${partition}` })).toContainText(/packer.*sorter.*m?s/);
  }
  await expect(moves.getByRole('row', { name: /same member/ })).toHaveCount(6 - second.partitions.length);
  await expectAccessible(app);

  await second.consumer.disconnect();
  await expect(newest).toContainText('−1');
  await expect(moves.getByRole('row', { name: /sorter.*packer/ })).toHaveCount(second.partitions.length);
  await first.consumer.disconnect();
});

test('the broker page validates and saves a config change, and shows the broker’s log file', async ({
  app,
  cluster,
}) => {
  await openScreen(app, 'Cluster', 'Brokers');
  await app.getByRole('link', { name: 'Broker 1' }).click();
  await expect(app.getByRole('figure', { name: 'Resident memory' })).toContainText('MB');
  await expectAccessible(app);
  await app.getByRole('tab', { name: 'Configs' }).click();
  await app.keyboard.press('/');
  await app.keyboard.type('log.cleaner.threads');
  await app.getByRole('button', { name: 'Change log.cleaner.threads' }).click();
  const dialog = app.getByRole('dialog');
  await dialog.getByLabel('Value').fill('many');
  await dialog.getByRole('button', { name: 'Set', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('Not a number of type INT');
  await dialog.getByLabel('Value').fill('2');
  await dialog.getByRole('button', { name: 'Set', exact: true }).click();
  await expect(dialog).toBeHidden();
  await expect(app.getByRole('grid', { name: /Configs/ })).toContainText('this broker');
  await app.getByRole('button', { name: 'Change log.cleaner.threads' }).click();
  await expect(dialog).not.toContainText('also removes');
  await dialog.getByLabel('Scope').selectOption('All brokers');
  await expect(dialog).toContainText('Saving also removes broker 1’s own value');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const described = await admin.describeConfigs({
    includeSynonyms: false,
    resources: [{ type: 4, name: '1', configNames: ['log.cleaner.threads'] }],
  });
  expect(described.resources[0]?.configEntries[0]?.configValue).toBe('2');
  await admin.disconnect();

  await app.getByRole('tab', { name: 'Log directories' }).click();
  await expect(app.getByRole('grid', { name: /Replicas in/ })).toContainText('orders-0');
  await app.getByRole('tab', { name: 'Log file' }).click();
  await expect(app.getByRole('log')).toContainText('phase running');
});

test('the Quorum and Events screens show the elections that follow killing the active controller', async ({ app }) => {
  await openScreen(app, 'Cluster', 'KRaft');
  const nodes = app.getByRole('table');
  const leading = nodes.getByRole('row').filter({ hasText: 'leader' });
  await expect(leading).toHaveCount(1);
  const leader = Number(/Broker (\d)/.exec((await leading.textContent()) ?? '')?.[1]);
  await app.keyboard.press('Control+k');
  await app.keyboard.type(`kill broker ${leader}`);
  await app.keyboard.press('Enter');
  const row = nodes
    .getByRole('row')
    .filter({ has: app.getByRole('rowheader', { name: `Broker ${leader}`, exact: true }) });
  await expect(row).toContainText('unreachable');
  await expect(leading).toHaveCount(1);
  const winner = /Broker (\d)/.exec((await leading.textContent()) ?? '')?.[1] ?? '';
  await expect(
    app.getByRole('navigation', { name: 'Elections, newest first' }).getByRole('button').first(),
  ).toContainText(`Broker ${winner} won`);
  const ladder = app.getByRole('region', { name: /Messages of the election/ });
  await expect(ladder.getByText('vote granted').first()).toBeVisible();
  await expectAccessible(app);

  await app.getByRole('tab', { name: 'Metadata log' }).click();
  const log = app.getByRole('grid', { name: /Metadata log/ });
  await app.keyboard.press('/');
  await app.keyboard.type(`leader ${leader} →`);
  await expect(log.getByRole('row').nth(1)).toContainText(/\w-\d+: leader \d → \d, epoch \d → \d, ISR/);
  await log.getByRole('row').nth(1).click();
  await expect(app.getByRole('complementary', { name: 'Selected record' })).toContainText('"leader"');

  await openFromMore(app, 'Activity');
  await app.getByLabel('Search by text, partition, kind or id').fill('leader elected');
  const events = app.getByRole('grid', { name: 'Events, newest first' });
  await events.getByRole('row').nth(1).click();
  const chosen = app.getByRole('complementary', { name: 'Selected event' });
  await expect(chosen).toContainText('partition.leaderElected');
  await expectAccessible(app);
  const download = app.waitForEvent('download');
  await app.getByRole('button', { name: /^Export/ }).click();
  await app.getByRole('menuitem', { name: /JSON lines/ }).click();
  expect((await download).suggestedFilename()).toBe('highwater-events.jsonl');

  await app.keyboard.press('Control+k');
  await app.keyboard.type(`start broker ${leader}`);
  await app.keyboard.press('Enter');
  await expect(app.getByRole('contentinfo')).toContainText('3 of 3 brokers up');
});

test('a dialog shows client code for the cluster', async ({ app, cluster }) => {
  await openFromMore(app, 'Settings');
  await app.getByRole('button', { name: 'Connect a client' }).click();
  await app.getByRole('button', { name: 'Go', exact: true }).click();
  const code = app.getByLabel('Code for Go');
  await expect(code).toContainText('kgo.AllISRAcks()');
  await expect(code).toContainText(`"${cluster.ready.bootstrap.split(',')[0] ?? ''}"`);
  await app.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await app.getByRole('button', { name: 'Light', exact: true }).click();
  await expect(app.locator('html')).toHaveAttribute('data-theme', 'light');
  await expectAccessible(app);
});

test('the Producers screen lists a client that writes, and a group’s page traces its lag to a key and a message', async ({
  app,
  cluster,
}) => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap, 'parcel-service');
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  await admin.createTopics({ topics: [{ topic: 'parcels', numPartitions: 3, replicationFactor: 3 }] });
  await cluster.untilMetadataPropagated(1, 2, 3);
  const keys = Array.from({ length: 50 }, (_, index) => (index % 5 === 0 ? `other-${index}` : 'acme'));
  await producer.send({ topic: 'parcels', messages: keys.map((key) => ({ partition: 2, key, value: 'parcel' })) });
  const partitions = [0, 1, 2].map((partition) => ({ partition, offset: partition === 2 ? '10' : '0' }));
  await admin.setOffsets({ groupId: 'routing', topic: 'parcels', partitions });
  await openScreen(app, 'Groups');
  await app.getByRole('link', { name: 'routing' }).click();
  await expect(
    app.getByText('Partition 2 holds all of the lag, and the key acme is 80 % of its unread records.'),
  ).toBeVisible();
  await app.getByRole('link', { name: 'Open those records' }).click();
  await expect(app.getByRole('complementary', { name: 'Selected record' })).toContainText('@ 10');

  await openScreen(app, 'Producers');
  await app.getByRole('button', { name: 'Show traffic' }).click();
  const row = app.getByRole('grid', { name: 'Producers' }).getByRole('row', { name: /parcel-service/ });
  // Brokers start to report requests shortly after the screen opens, so keep writing until one has been inspected.
  await expect(row).toContainText('parcels');
  await expect
    .poll(() =>
      producer.send({ topic: 'parcels', acks: 1, messages: [{ value: 'late' }] }).then(() => row.textContent()),
    )
    .toMatch(/parcels\s*1\s*not idempotent/);
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});

test('the Transactions tab shows an open transaction, and its Fence button aborts it', async ({ app, cluster }) => {
  const producer = createKafkaJsClient(cluster.ready.bootstrap).producer({
    transactionalId: 'settlement',
    idempotent: true,
    maxInFlightRequests: 1,
    retry: { retries: 1 },
  });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'orders', messages: [{ partition: 0, value: 'half' }] });
  await openFromMore(app, 'Activity', 'Transactions');
  const row = app.getByRole('row', { name: /settlement/ });
  await expect(row).toContainText('Open');
  await row.click();
  await expect(app.getByRole('grid', { name: 'Partitions of the transaction' })).toContainText('orders-0');
  await expectAccessible(app);
  await app.getByRole('button', { name: 'Fence…' }).click();
  await app.getByRole('dialog').getByRole('button', { name: 'Fence producer' }).click();
  // Fencing aborts the open transaction, and the new producer epoch has no transaction yet.
  await expect(row).toContainText('None');
  await expect(transaction.commit()).rejects.toThrow();
  await producer.disconnect();
});

test('the Access screen adds a quota and a SCRAM user, and warns that there is no authorizer', async ({ app }) => {
  await openFromMore(app, 'Access');
  await app.getByRole('button', { name: 'Add quota…' }).first().click();
  const dialog = app.getByRole('dialog');
  await dialog.getByLabel('Client id').fill('reporting');
  await dialog.getByLabel('Fetch').fill('2000000');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(app.getByRole('row', { name: /client reporting/ })).toContainText('MB/s');
  await expectAccessible(app);
  await app.getByRole('tab', { name: 'Users' }).click();
  await app.getByRole('button', { name: 'Add a user…' }).first().click();
  await dialog.getByLabel('Name').fill('alice');
  await dialog.getByLabel('Password').fill('secret');
  await dialog.getByRole('button', { name: 'Add user' }).click();
  await expect(app.getByRole('row', { name: /alice/ })).toContainText('SCRAM-SHA-512');
  await app.getByRole('tab', { name: 'Access control lists' }).click();
  await expect(app.getByRole('heading', { name: 'Everyone has full access' })).toBeVisible();
  await expectAccessible(app);
});
