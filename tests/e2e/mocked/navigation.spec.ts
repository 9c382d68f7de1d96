// Tests the sidebar, old addresses and the palette's actions for a failover, against a mock backend.

import { expect, test as base } from '@playwright/test';
import { startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { screenDefinitions } from '../../../renderer/state/screen-list.ts';
import { ClusterPage } from '../pages/cluster-page.ts';

const test = base.extend<{ url: string }>({
  url: async ({}, use) => {
    const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
    await use(server.url);
    await server.close();
  },
});
test.use({ viewport: { width: 1100, height: 730 } });

test('a narrow window names the main tasks, and each is one click from the first screen', async ({ page, url }) => {
  await page.goto(`${url}#/cluster`);
  const sidebar = page.getByRole('navigation', { name: 'Sidebar' });
  await expect(sidebar.locator('.item')).toHaveText(
    [
      'Cluster',
      'Topics',
      'Groups and lag',
      'Presets',
      'Drills',
      'Activity',
      'Check',
      'Learn',
      'More',
      'Clusters',
      'New cluster',
      'Connect cluster',
    ],
    { useInnerText: true },
  );
  await expect(sidebar.getByRole('link', { name: 'fixture Ready' })).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'Partitions and replicas' }).click();
  await expect(page.getByRole('grid', { name: 'Partitions by broker' })).toBeVisible();
  await sidebar.getByRole('button', { name: 'New cluster' }).click();
  await expect(page.getByRole('dialog', { name: 'Create a cluster' }).getByLabel('Name')).toBeFocused();
});

test('every screen opens with its shortcut, and an address that names a topic’s tab keeps its meaning', async ({
  page,
  url,
}) => {
  await page.goto(`${url}#/cluster`);
  await expect(page.getByRole('contentinfo')).toBeVisible();
  for (const { name, key } of screenDefinitions) {
    await page.keyboard.type(`g${key}`);
    await expect(page).toHaveURL(new RegExp(`#/${name}\\b`));
  }
  for (const [address, tab] of [
    ['topics/orders?tab=partitions', 'Partitions'],
    ['topics/orders?tab=groups', 'Groups and producers'],
    ['topics/orders', 'Records'],
    ['topics/orders?tab=producers', 'Groups and producers'],
    ['messages/orders?from=oldest', 'Records'],
    ['topics/orders?tab=configs', 'Configs'],
  ] as const) {
    await page.goto(`${url}#/${address}`);
    await expect(page.getByRole('tab', { selected: true })).toContainText(tab);
  }
});

test('the palette replays a failure from another screen, and lists the actions of a topic’s menu', async ({
  page,
  url,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(url);
  await cluster.run('kill 3');
  await expect(cluster.headline().getByRole('button', { name: 'Replay' })).toBeEnabled();
  await page.getByRole('link', { name: 'Topics', exact: true }).click();
  await page.getByRole('link', { name: 'orders', exact: true }).click();
  await expect(page.getByRole('grid', { name: /Records of/ })).toBeVisible();
  await cluster.run('columns');
  await page.getByRole('dialog', { name: 'Columns' }).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await cluster.run('replay');
  await expect(page.getByRole('dialog', { name: /broker 3/ })).toBeVisible();
});
