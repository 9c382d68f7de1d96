// Tests the sidebar, old addresses and the palette's actions for a failover, against a mock backend.

import { expect, test as base } from '@playwright/test';
import { startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { screenDefinitions } from '../../../renderer/state/screen-list.ts';
import { ClusterPage } from '../pages/cluster-page.ts';
import { openFromMore } from '../pages/navigation.ts';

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
      'Producers',
      'Groups and lag',
      'Drills',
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
  await page.getByRole('row', { name: /^retention\.ms/ }).click();
  await page.getByRole('textbox', { name: 'Value' }).fill('30d');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('row', { name: /^retention\.ms/ })).toContainText('2592000000');
  await page.getByRole('button', { name: 'Produce', exact: true }).click();
  await expect(page.getByRole('dialog', { name: /^Produce/ })).toBeVisible();
});

test('the palette replays a failure from another screen, and lists the actions of a topic’s menu', async ({
  page,
  url,
}) => {
  const cluster = new ClusterPage(page);
  await cluster.open(url);
  await page.getByRole('link', { name: 'Overview' }).click();
  await page.getByRole('button', { name: 'Kill broker 3' }).click();
  await expect(cluster.headline().getByRole('button', { name: 'Replay' })).toBeEnabled();
  await page.keyboard.press('Control+k');
  for (const name of [/^Start broker 3/, /^Create (a )?topic/])
    await expect(page.getByRole('option', { name })).toHaveCount(1);
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Topics', exact: true }).click();
  await page.getByRole('link', { name: 'orders', exact: true }).click();
  await expect(page.getByRole('grid', { name: /Records of/ })).toBeVisible();
  await cluster.run('columns');
  await page.getByRole('dialog', { name: 'Columns' }).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await cluster.run('replay');
  await expect(page.getByRole('heading', { name: 'Broker 3 was killed' })).toBeVisible();
});

test('the palette takes the keys that are typed before its first frame, and “new topic” creates one', async ({
  page,
  url,
}) => {
  await new ClusterPage(page).open(url);
  await page.evaluate('void (window.requestAnimationFrame = () => 0)');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('new topic');
  await expect(page.getByPlaceholder('What do you want to do?')).toHaveValue('new topic');
  await expect(page.getByRole('option', { name: /^Create (a )?topic/, selected: true })).toHaveCount(1);
});

test('the keys that follow a command reach its screen, and not the next palette', async ({ page, url }) => {
  // A busy browser has not yet prefetched the other screens.
  await page.addInitScript('window.requestIdleCallback = () => 0');
  await page.goto(`${url}#/messages/orders`);
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toBeVisible();
  await page.evaluate('void (window.requestAnimationFrame = () => 0)');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('payments\n/x12');
  await expect(page).toHaveURL(/payments\?text=x12$/);
  await page.keyboard.press('Control+k');
  await expect(page.getByPlaceholder('What do you want to do?')).toHaveValue('');
});

test('a sidebar click survives a change of the old screen’s query, and navigation focuses the content', async ({
  page,
  url,
}) => {
  await page.goto(`${url}#/topics`);
  await expect(page.getByRole('grid', { name: 'Topics' })).toBeVisible();
  // Like a playing replay, the filter writes the address between the click and its `hashchange` event.
  await page.evaluate(`{
    document.querySelector('nav[aria-label=Screens] a[href$=groups]').click();
    const filter = document.querySelector('[data-search]');
    filter.value = 'ord';
    filter.dispatchEvent(new Event('input', { bubbles: true }));
  }`);
  await expect(page).toHaveURL(/#\/groups$/);
  const content = page.getByRole('main');
  await expect(content).toBeFocused();
  await new ClusterPage(page).run('partitions and');
  await expect(page.getByRole('grid', { name: 'Partitions by broker' })).toBeVisible();
  await expect(content).toBeFocused();
  await openFromMore(page, 'Settings');
  await expect(content).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  expect(await page.evaluate('getSelection().toString()')).toBe('');
});

test('the whole width of the Overview is visible at a zoom level of 150 %', async ({ page, url }) => {
  await page.goto(`${url}#/cluster?view=stage`);
  const diagram = page.getByRole('group', { name: 'Cluster diagram' });
  for (const size of [
    { width: 960, height: 600 },
    { width: 733, height: 467 },
  ]) {
    await page.setViewportSize(size);
    await expect.poll(() => diagram.evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
    for (const name of ['Connect a client', 'Events', 'Live'])
      await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
  }
});
