// Tests managing local clusters through the UI on real brokers: creating, starting, stopping, duplicating, resetting,
// deleting, importing and exporting. One cluster's data must never be shown for another.

import { existsSync } from 'node:fs';
import { expect, test as base } from '@playwright/test';
import { expectAccessibleInBothThemes } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { navigateToHash } from '../support/go-in-page.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ClusterPage } from './pages/cluster-page.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';
import { openClusterList, openScreen, switchToCluster } from './pages/navigation.ts';

const test = base.extend<{ url: string }>({
  url: async ({}, use) => {
    const app = await TestCluster.app('--no-demo', '--brokers', '1');
    await use(app.uiUrl);
    await app.down();
  },
});

async function produce(bootstrap: string, topic: string, count: number): Promise<void> {
  const producer = createKafkaJsClient(bootstrap).producer();
  await producer.connect();
  await producer.send({ topic, messages: Array.from({ length: count }, (_, index) => ({ value: `${index}` })) });
  await producer.disconnect();
}

async function endOf(bootstrap: string, topic: string): Promise<number> {
  const admin = createKafkaJsClient(bootstrap).admin();
  await admin.connect();
  const offsets = await admin.fetchTopicOffsets(topic);
  await admin.disconnect();
  return offsets.reduce((sum, { high }) => sum + Number(high), 0);
}

test('Start clean empties a running cluster, and the open topic shows the reason', async ({ url, page }) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);
  await produce(await clusters.bootstrapOf('Ephemeral cluster'), 'invoices', 5);
  await navigateToHash(page, '#/messages/invoices');
  await page.getByRole('button', { name: 'Offset', exact: true }).click();
  await expect(page.getByText('only these loaded rows are sorted')).toBeVisible();
  await page.getByRole('button', { name: 'Start clean…' }).click();
  await expect(clusters.dialog()).toContainText('About 5 records will be deleted from invoices.');
  await clusters.dialog().getByRole('button', { name: 'Start clean', exact: true }).click();
  await expect(page.getByText('The topic was emptied on request')).toBeVisible();
});

test('creates, uses, stops, duplicates, resets and deletes a cluster', async ({ url, page }) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);

  // Broker configs are validated while the user types, and errors use Kafka's wording.
  await page.getByRole('button', { name: 'Create cluster' }).click();
  const form = clusters.dialog();
  await form.getByLabel('Name').fill('Orders dev');
  await form.getByLabel('Brokers', { exact: true }).fill('1');
  await expect(form.locator('input, textarea')).toHaveCount(2);
  await form.getByText('More options').click();
  await form.getByLabel('Broker configs').fill('num.partitions=0');
  await expect(form.getByRole('alert')).toContainText('Value must be at least 1');
  await expect(form.getByRole('button', { name: 'Create cluster' })).toBeDisabled();
  await form.getByLabel('Broker configs').fill('num.partitions=2');
  await form.getByLabel('Address for other machines').fill('localhost:9092');
  await expect(form.getByText('a host name or an address, without a port')).toBeVisible();
  await form.getByLabel('Address for other machines').fill('localhost');
  await form.getByRole('button', { name: 'Create cluster' }).click();
  await clusters.returnFrom('Orders dev');
  await expect(clusters.row('Orders dev')).toContainText('Ready');
  await expect(clusters.row('Orders dev')).toContainText('1 of 1');

  const bootstrap = await clusters.bootstrapOf('Orders dev');
  await produce(bootstrap, 'invoices', 2);
  await expect(clusters.details('Orders dev')).toContainText(/localhost:\d+/);
  const fromElsewhere = /localhost:\d+/.exec((await clusters.details('Orders dev').textContent()) ?? '')?.[0] ?? '';
  await produce(fromElsewhere, 'invoices', 3);
  await clusters.details('Orders dev').getByRole('button', { name: 'Open' }).click();
  await expect(page).toHaveURL(/#\/@orders-dev\/cluster$/);
  await new ClusterPage(page).showTable();
  await expect(page.getByRole('grid', { name: 'Partitions by broker' })).toContainText('invoices');

  // The topic must not appear in the other cluster.
  await switchToCluster(page, 'Ephemeral cluster');
  await expect(page.getByRole('banner')).toContainText('local, ephemeral');
  await expect(page.getByRole('region', { name: 'Brokers and partitions' })).toBeVisible();
  await expect(page.getByText('invoices')).toHaveCount(0);

  await openClusterList(page);
  await clusters.choose('Orders dev', 'Stop');
  await expect(clusters.row('Orders dev')).toContainText('Stopped');

  await clusters.choose('Orders dev', 'Duplicate…');
  await clusters
    .dialog()
    .getByRole('switch', { name: /Copy data/ })
    .click();
  await clusters.dialog().getByRole('button', { name: 'Duplicate' }).click();
  await clusters.details('Orders dev copy').getByRole('button', { name: 'Start' }).click();
  await expect(clusters.row('Orders dev copy')).toContainText('Ready');
  const copy = await clusters.bootstrapOf('Orders dev copy');
  expect(copy).not.toBe(bootstrap);
  expect(await endOf(copy, 'invoices')).toBe(5);

  await clusters.choose('Orders dev', 'Start clean…');
  await clusters.dialog().getByRole('button', { name: 'Wipe everything' }).click();
  await expect(clusters.dialog()).toContainText('can’t be undone');
  await clusters.dialog().getByRole('button', { name: 'Wipe cluster' }).click();
  await expect(clusters.dialog()).toHaveCount(0);
  await clusters.details('Orders dev').getByRole('button', { name: 'Start' }).click();
  await expect(clusters.row('Orders dev')).toContainText('Ready');
  expect(await clusters.bootstrapOf('Orders dev')).toBe(bootstrap);
  await expect(clusters.details('Orders dev').locator('dl').first()).toContainText('Topics');
  await expect.poll(() => clusters.row('Orders dev').textContent()).toMatch(/1 of 1\s*0/);

  // Deleting the open cluster leaves it, so that the Cluster screen shows one that exists.
  await clusters.row('Orders dev copy').click();
  await clusters.details('Orders dev copy').getByRole('button', { name: 'Open' }).click();
  await expect(page.getByRole('banner')).toContainText('Ready');
  await openClusterList(page);
  await clusters.choose('Orders dev copy', 'Stop');
  await expect(clusters.row('Orders dev copy')).toContainText('Stopped');
  await clusters.choose('Orders dev copy', 'Delete…');
  await clusters.dialog().getByRole('button', { name: 'Delete cluster' }).click();
  await expect(clusters.row('Orders dev copy')).toHaveCount(0);
  await expect(clusters.dialog()).toHaveCount(0);
  await openScreen(page, 'Cluster');
  await expect(page.getByRole('banner')).toContainText('local, ephemeral');
});

test('imports and exports a cluster’s settings, and starts a stopped cluster from the Topics screen', async ({
  url,
  page,
}) => {
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);
  await page.getByRole('button', { name: 'Import' }).click();
  await clusters.dialog().getByLabel('Content').fill('{"format":"highwater-workspace","version":9}');
  await clusters.dialog().getByRole('button', { name: 'Import cluster' }).click();
  await expect(clusters.dialog().getByRole('alert')).toContainText('WORKSPACE_TOO_NEW');
  const settings = { kind: 'local', brokers: 1, racks: ['a'], profile: 'kafka', port: null, configs: {} };
  const file = JSON.stringify({ format: 'highwater-workspace', version: 1, name: 'Staging', settings });
  await clusters.dialog().getByLabel('Content').fill(file);
  await clusters.dialog().getByRole('button', { name: 'Import cluster' }).click();
  await expect(clusters.details('Staging')).toContainText('1: a');

  const download = page.waitForEvent('download');
  await clusters.choose('Staging', 'Export as a file');
  expect((await download).suggestedFilename()).toBe('staging.highwater.json');

  await expectAccessibleInBothThemes(page);

  await page.goto(`${url}#/@staging/topics`);
  await expect(page.getByRole('heading', { name: 'Staging: stopped' })).toBeVisible();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('banner')).toContainText('Ready');
  await expect(page.getByRole('grid', { name: 'Topics' })).toBeVisible();
});

test('an imported cluster writes outside its directory only after the user allows it, even after a reload', async ({
  url,
  page,
}, testInfo) => {
  const outside = testInfo.outputPath('outside');
  const configs = { 'metadata.log.dir': outside };
  const settings = { kind: 'local', brokers: 1, racks: [], profile: 'laptop', port: null, configs };
  const file = JSON.stringify({ format: 'highwater-workspace', version: 1, name: 'Theirs', settings });
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);
  await page.getByRole('button', { name: 'Import' }).click();
  await clusters.dialog().getByLabel('Content').fill(file);
  await clusters.dialog().getByRole('button', { name: 'Import cluster' }).click();
  const start = clusters.details('Theirs').getByRole('button', { name: 'Start' });
  const question = page.getByRole('dialog', { name: 'Trust the settings of Theirs?' });
  await start.click();
  await question.getByRole('button', { name: 'Cancel' }).click();
  await start.click();
  await expect(question).toBeVisible();
  await page.reload();
  await expect(question).toContainText(/metadata log to .*outside/);
  expect(existsSync(outside)).toBe(false);
  await question.getByRole('button', { name: 'Allow and start' }).click();
  await expect.poll(() => existsSync(outside)).toBe(true);
});
