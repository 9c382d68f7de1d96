// Tests how the UI shows an outage of an external cluster: first one frozen broker, then all brokers killed. It also
// checks that the Create topic dialog is disabled on a read-only connection.

import { expect, test as base } from '@playwright/test';
import { TestCluster } from '../support/cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { assertDefined } from '../../main/core/assert.ts';
import { ClusterPage } from './pages/cluster-page.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';

const test = base.extend<{ url: string; externalCluster: TestCluster }>({
  externalCluster: async ({}, use) => {
    const cluster = await TestCluster.up('--ephemeral', '--profile', 'kafka');
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'invoices', 3);
    await use(cluster);
    await cluster.down();
  },
  url: async ({}, use) => {
    const app = await TestCluster.app('--no-cluster');
    await use(app.uiUrl);
    await app.down();
  },
});

test('shows a frozen broker as unreachable, and keeps the last known state when all brokers die @signals', async ({
  url,
  externalCluster,
  page,
}) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  const form = clusters.dialog();
  await form.getByLabel('Name').fill('Shop');
  await form.getByLabel('Bootstrap').fill(externalCluster.ready.bootstrap);
  await form.getByRole('switch', { name: /^Read-only/ }).click();
  await form.getByRole('button', { name: 'Add cluster' }).click();
  await clusters.expectOpen('Shop');

  await expect(page.getByRole('note').filter({ hasText: /^polled every/ })).toHaveAccessibleDescription(
    /not visible from outside/,
  );
  await expect(page.getByRole('button', { name: /^Kill broker/ })).toHaveCount(0);
  await new ClusterPage(page).showTable();

  const head = (id: number) => page.getByRole('columnheader').filter({ hasText: `Broker ${id}` });
  const bar = page.getByRole('contentinfo');
  await expect(bar).toContainText('3 of 3 brokers up');
  await expect(page.getByRole('button', { name: 'Create topic' })).toBeDisabled();
  await page.keyboard.press('c');
  await expect(clusters.dialog()).toContainText('This connection is read-only');
  await expect(clusters.dialog().getByRole('button', { name: 'Create topic' })).toBeDisabled();
  await page.keyboard.press('Escape');

  // The size column is labeled "Local size", because an external cluster may keep most of a topic in tiered storage.
  await page.getByRole('link', { name: 'Topics' }).click();
  await expect(page.getByRole('columnheader', { name: 'Local size' })).toBeVisible();
  await page.goBack();

  const pids = externalCluster.ready.brokers.map(({ pid }) => pid);
  process.kill(assertDefined(pids[1], 'the pid of broker 2'), 'SIGSTOP');
  await expect(head(2)).toContainText('Unreachable');
  await expect(head(2)).toContainText(/Last seen \d\d:\d\d:\d\d/);
  await expect(bar).toContainText('2 of 3 brokers up');
  await expect(bar).toContainText('Live');
  process.kill(assertDefined(pids[1], 'the pid of broker 2'), 'SIGCONT');
  await expect(bar).toContainText('3 of 3 brokers up');

  for (const pid of pids) process.kill(pid, 'SIGKILL');
  await expect(bar).toContainText('0 of 3 brokers up');
  await expect(bar).toContainText(/last seen \d\d:\d\d:\d\d/);
  await expect(bar).not.toContainText('Live');
  await expect(page.getByRole('note').filter({ hasText: /^polled every/ })).toHaveAccessibleDescription(
    /last poll was at \d\d:\d\d:\d\d/,
  );
  await expect(page.locator('.headline .state')).toHaveText(
    'No broker is responding. The page shows the last known state.',
  );
  await expect(page.getByRole('grid', { name: 'Partitions by broker' })).toContainText('invoices');
});
