// Kills a partition leader through the UI on real brokers. The UI must show the election, the ISR change and the
// recovery without a reload. Its data is cross-checked with kafkajs, an independent client.

import { expect, test as base } from '@playwright/test';
import { TestCluster, eventually, isAlive } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ClusterPage } from './pages/cluster-page.ts';

/** Both tests share one app. The first test leaves all brokers running. */
const test = base.extend<object, { app: TestCluster }>({
  app: [
    async ({}, use) => {
      const app = await TestCluster.app();
      await use(app);
      await app.down();
    },
    { scope: 'worker', timeout: 90_000 },
  ],
});

test.setTimeout(120_000);

test('killing a leader shows a new leader and a smaller ISR, and restarting the broker restores the ISR', async ({
  app,
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(app.uiUrl);
  await expect(cluster.header()).toContainText('Ready');
  const row = cluster.partition('orders', 0);
  await expect(cluster.leader(row)).toHaveCount(1);
  await cluster.showEvents();

  const leaderName = (await cluster.leader(row).getAttribute('aria-label')) ?? '';
  const leader = Number(/^Broker (\d+)/.exec(leaderName)?.[1]);
  const epoch = await cluster.leaderEpoch(row);
  const pid = await cluster.brokerPid(leader);
  expect(isAlive(pid)).toBe(true);

  await cluster.brokerAction(leader, 'Kill');
  await expect(cluster.brokerHead(leader)).toContainText('Killed');
  await eventually('the process is gone', () => !isAlive(pid));
  await expect(cluster.leader(row)).not.toHaveAttribute('aria-label', new RegExp(`^Broker ${leader}:`));
  await expect.poll(() => cluster.leaderEpoch(row)).toBeGreaterThan(epoch);
  await expect(cluster.event(/ISR|in sync/i).first()).toBeVisible();

  // kafkajs must see the same leader.
  const shown = Number(/^Broker (\d+)/.exec((await cluster.leader(row).getAttribute('aria-label')) ?? '')?.[1]);
  const admin = createKafkaJsClient(app.ready.bootstrap).admin();
  await admin.connect();
  const fetchPartition = async () => {
    const { topics } = await admin.fetchTopicMetadata({ topics: ['orders'] });
    return topics[0]?.partitions.find((each) => each.partitionId === 0);
  };
  await expect.poll(fetchPartition).toMatchObject({ leader: shown, isr: expect.not.arrayContaining([leader]) });

  await cluster.brokerAction(leader, 'Start');
  await expect(cluster.replica(row, leader)).toHaveAccessibleName(/in sync/, { timeout: 30_000 });
  await expect.poll(() => cluster.brokerPid(leader)).not.toBe(pid);
  await cluster.showStage();
  await expect(cluster.card('Demo')).toHaveAccessibleName(/[1-9]\d* records\/s/);
  await expect(cluster.card('billing')).toHaveAccessibleName(/reads orders/);
  await expect(cluster.workload()).toHaveAttribute('data-tip', /failed 0,/);
  await admin.disconnect();
});

test('a topic created in the UI is visible to clients, and a duplicate name shows Kafka’s error', async ({
  app,
  page,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(app.uiUrl);
  await page.getByRole('button', { name: 'Create topic' }).click();
  const dialog = cluster.dialog();
  await dialog.getByLabel('Name', { exact: true }).fill('from-the-page');
  await dialog.getByRole('button', { name: 'Create topic' }).click();
  await expect(cluster.partition('from-the-page', 0)).toBeVisible();
  await expect(dialog).toBeHidden();
  const admin = createKafkaJsClient(app.ready.bootstrap).admin();
  await admin.connect();
  // Poll, because kafkajs may ask a broker that has not learned of the new topic yet.
  await expect.poll(() => admin.listTopics()).toContain('from-the-page');
  await admin.disconnect();

  await page.getByRole('button', { name: 'Create topic' }).click();
  await dialog.getByLabel('Name', { exact: true }).fill('from-the-page');
  await dialog.getByRole('button', { name: 'Create topic' }).click();
  await expect(dialog).toContainText("Topic 'from-the-page' already exists.");
});
