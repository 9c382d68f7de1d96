// Adds a broker through the UI, checks that it receives its share of the replicas, and removes it again. Afterwards
// every partition must still have three replicas, and clients must see only the remaining brokers.

import { expect, test } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { openScreen } from './pages/navigation.ts';

test('replicas move to an added broker, and move away again when the broker is removed', async ({ page }) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral');
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: 'orders', numPartitions: 12, replicationFactor: 3 }] });
  await page.goto(cluster.ready.uiUrl ?? '');
  await openScreen(page, 'Cluster', 'Brokers');

  await page.getByRole('button', { name: 'Add broker' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('About 9 replicas move to it from the others');
  await expectAccessible(page, 'add a broker', '[role=dialog]');
  await dialog.getByLabel('Rack').fill('b');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  const brokers = page.getByRole('grid', { name: 'Brokers' });
  const added = brokers.getByRole('row', { name: /Broker 4/ });
  await expect(added).toContainText(/Active.*b39/);
  await expect(page.getByRole('contentinfo')).toContainText('4 of 4 brokers up');
  await expect(page.getByRole('progressbar', { name: 'Replicas that have moved' })).toHaveCount(0);
  expect((await admin.describeCluster()).brokers.map(({ nodeId }) => nodeId).sort()).toEqual([1, 2, 3, 4]);

  await added.getByRole('link', { name: 'Broker 4' }).click();
  await page.getByRole('button', { name: 'Actions', exact: true }).click();
  await page.getByRole('menuitem', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: /^Remove/ }).click();
  await expect(dialog).toContainText('9 replicas');
  await dialog.getByRole('button', { name: 'Remove broker' }).click();
  await expect(page.getByText('There is no broker 4')).toBeVisible();
  await page.getByRole('button', { name: 'All brokers' }).click();
  await expect(brokers.getByRole('row')).toHaveCount(4);
  await expect
    .poll(async () => (await admin.describeCluster()).brokers.map(({ nodeId }) => nodeId).sort())
    .toEqual([1, 2, 3]);
  await cluster.untilMetadataPropagated();
  const { topics } = await admin.fetchTopicMetadata({ topics: ['orders'] });
  expect(topics.flatMap(({ partitions }) => partitions.map(({ replicas }) => replicas.length))).toEqual(
    Array.from({ length: 12 }, () => 3),
  );
  await admin.disconnect();
  await cluster.down();
});
