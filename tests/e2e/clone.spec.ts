// Tests cloning a cluster and comparing two clusters through the UI, on real brokers.

import { expect, test as base } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { createCommandRunner } from '../support/terminal-commands.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';
import { clickWhenRendered } from '../support/click-when-rendered.ts';

const test = base.extend<{ source: TestCluster }>({
  source: async ({}, use) => {
    const cluster = await TestCluster.up('--ui', '--ephemeral', '--brokers', '1', '--schema-registry');
    await use(cluster);
    await cluster.down();
  },
});

test('a cluster clone can be stopped, resumed and compared with its source, and masks the chosen field', async ({
  page,
  source,
}) => {
  const run = createCommandRunner('--data', source.ready.dataDir);
  await run('topic create people --config preallocate=true');
  const people = Array.from({ length: 2000 }, (_, index) => JSON.stringify({ email: `user${index}@private.test` }));
  await run('produce people', { stdin: people.join('\n') });
  const clusters = new WorkspacesPage(page);
  await clusters.open(source.ready.uiUrl ?? '');
  await clusters.choose('Ephemeral cluster', 'Clone to a local cluster');
  const dialog = clusters.dialog();
  await dialog.getByLabel('Name').fill('Copy');
  await expect(dialog).toContainText('1 broker, 1 topic with 1 partition');
  await expect(dialog.getByRole('list', { name: 'Left out' })).toContainText('preallocate');
  await dialog.getByRole('button', { name: 'All', exact: true }).click();
  await dialog.getByLabel('Read limit').fill('0.008');
  await expect(dialog.getByLabel('Fields to keep')).toBeVisible();
  await dialog.getByRole('button', { name: 'Mask these fields' }).click();
  await dialog.getByRole('button', { name: 'Mask value.email' }).click();
  await expect(dialog).toContainText('1 broker, 1 topic with 1 partition');
  await expectAccessible(page, 'the clone dialog', '[role=dialog]');

  await clickWhenRendered(page, 'Stop', 'Copying people');
  await dialog.getByRole('button', { name: 'Clone', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('The clone is incomplete', { timeout: 180_000 });
  await page.keyboard.press('Escape');
  await expect(clusters.row('Copy')).toContainText('Incomplete');
  await clusters.row('Copy').click();
  await clusters.details('Copy').getByRole('button', { name: 'Show progress' }).click();
  await dialog.getByRole('button', { name: 'Resume' }).click();
  await expect(dialog).toContainText('2,000 records copied', { timeout: 90_000 });
  await dialog.getByRole('button', { name: 'Start cluster' }).click();
  await expect(clusters.row('Copy')).toContainText('Ready', { timeout: 90_000 });
  const { stdout } = await createCommandRunner('--bootstrap', await clusters.bootstrapOf('Copy'))('consume people');
  expect(stdout.match(/"email"/g)).toHaveLength(2000);
  expect(stdout).not.toContain('@private.test');

  await run('topic create later');
  await clusters.choose('Ephemeral cluster', 'Compare with');
  await dialog.getByRole('button', { name: 'Compare' }).click();
  await expect(dialog.getByRole('row', { name: /later/ })).toContainText('exists');
  await expect(dialog.getByRole('row', { name: /people/ })).toContainText('preallocate');
  await expect(dialog).toContainText('2 differences in 2 topics');
  await expectAccessible(page, 'the comparison', '[role=dialog]');
});
