// Tests the Watch screen on a connected cluster, from the consent to the saved result.

import { expect, test as base } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';

const test = base.extend<{ url: string; staging: TestCluster }>({
  staging: async ({}, use) => {
    const cluster = await TestCluster.up('--ephemeral', '--topic', 'orders:3', '--config', 'min.insync.replicas=2');
    await use(cluster);
    await cluster.down();
  },
  url: async ({}, use) => {
    const app = await TestCluster.app('--no-cluster');
    await use(app.uiUrl);
    await app.down();
  },
});

test('a watch names what it writes, follows a restart, and saves its result', async ({ url, staging, page }) => {
  test.slow();
  const clusters = new WorkspacesPage(page);
  await clusters.open(url);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await clusters.dialog().getByLabel('Name').fill('Staging');
  await clusters.dialog().getByLabel('Bootstrap').fill(staging.ready.bootstrap);
  await clusters.dialog().getByRole('button', { name: 'Add cluster' }).click();
  await clusters.expectOpen('Staging');
  const link = page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Watch' });
  await link.click();

  await page.getByRole('button', { name: 'Start a watch…' }).click();
  await expect(clusters.dialog().getByLabel('Changes')).toContainText('Creates the topic highwater-watch-');
  await clusters.dialog().getByRole('button', { name: 'Start watching' }).click();
  const answer = page.getByRole('region', { name: 'Next restart' });
  await expect(answer).toContainText('Safe to restart: any one broker.');
  await staging.broker('kill', 2);
  await expect(answer).toContainText('Not safe: brokers 1 and 3. Down: broker 2.');
  await page.reload();
  await expect(page.getByRole('table', { name: 'Findings' })).toContainText('Without broker 2: Nothing stops');
  await staging.broker('start', 2);
  await expect(answer).toContainText('Safe to restart: any one broker.');

  await page.getByRole('button', { name: 'Finish the watch' }).click();
  await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('The canary lost no acknowledged record');
  await expect(page.getByTestId('watch-result')).toContainText(/The topic highwater-watch-\w+ was deleted\./);
  await expect(page.getByRole('group', { name: 'Replay' })).toBeVisible();
  await expectAccessible(page, 'the result of a watch');
  await link.click();
  await expect(page.getByRole('grid', { name: 'Watches' })).toContainText('The canary lost no acknowledged record');
});
