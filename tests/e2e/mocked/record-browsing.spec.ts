// Tests the Records screen's browsing aids against a mock backend: the topic picker, saved queries, restoring the last
// visit, and highlighting of matches.

import { expect, test as base, type Page } from '@playwright/test';
import { type FixtureServer, startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { expectAccessibleInBothThemes } from '../../support/accessible.ts';
import { chooseTopicAction } from '../pages/navigation.ts';
import { recordRow } from '../pages/record-rows.ts';

const test = base.extend<{ server: FixtureServer }>({
  server: async ({ page }, use) => {
    const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await use(server);
    await server.close();
    expect(errors).toEqual([]);
  },
});

const searchBox = (page: Page) => page.getByRole('textbox', { name: /Text in key/ });
const screenLink = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name, exact: true });

function produce(server: FixtureServer, value: string): void {
  server.cluster.request('messages.produce', { topic: 'payments', key: null, value: btoa(value) });
}

test('Enter directly after a search text opens its first match', async ({ page, server }) => {
  produce(server, 'a needle');
  await page.goto(`${server.url}#/messages/payments`);
  await expect(page.getByRole('row').nth(1)).not.toContainText('needle');
  await page.keyboard.type('/needle\n');
  await expect(page.getByRole('complementary', { name: 'Selected record' })).toContainText('a needle');
});

test('the topic picker can be searched by keyboard, virtualizes a long list, and shows favorites first', async ({
  page,
  server,
}) => {
  for (let index = 0; index < 60; index++) {
    server.cluster.request('topic.create', { topic: `zone-${index}`, partitions: 1, replicationFactor: 1 });
  }
  await page.goto(`${server.url}#/messages/orders?from=oldest`);
  await page.getByRole('button', { name: 'Topic: orders' }).press('Enter');
  const options = page.getByRole('listbox', { name: 'Topics' }).getByRole('option');
  await page.getByRole('combobox', { name: 'Find a topic' }).fill('ZONE');
  await expect(options.first()).toHaveAttribute('aria-setsize', '60');
  expect(await options.count()).toBeLessThan(30);
  await expectAccessibleInBothThemes(page, 'topic picker', '#menus');
  for (const key of ['PageDown', 'PageDown', 'ArrowDown']) await page.keyboard.press(key);
  await expect(page.getByRole('option', { name: 'zone-25', selected: true })).toBeInViewport();
  await page.keyboard.press('Enter');
  const picker = page.getByRole('button', { name: 'Topic: zone-25' });
  await expect(picker).toBeFocused();

  await page.getByRole('button', { name: 'Favorite topic' }).click();
  await expect(page.getByRole('button', { name: 'Favorite topic' }).locator('svg')).not.toHaveCSS('fill', 'none');
  await picker.click();
  await expect(options.first()).toHaveAccessibleName('zone-25 favorite');
  await page.getByRole('option', { name: 'orders', exact: true }).click();
  await expect(page).toHaveURL(/messages\/orders\?from=oldest$/);
});

test('returning to the Records screen restores the user’s last query, but not a filter that came from a link', async ({
  page,
  server,
}) => {
  produce(server, '{"rare":1}');
  await page.goto(`${server.url}#/messages/payments?partition=0`);
  const expression = page.getByLabel('Filter expression');
  await expression.fill('value.rare == 1');
  await expression.press('Enter');
  await expect(page).toHaveURL(/where=/);
  await recordRow(page, '{"rare":1}').click();
  const address = page.url();
  await screenLink(page, 'Topics').click();
  await page.keyboard.type('gm');
  await expect(page).toHaveURL(address);
  await expect(page.getByRole('complementary', { name: 'Selected record' })).toBeVisible();

  await page.goto(`${server.url}#/messages/payments?where=size+>+1`);
  await expect(page.getByText('This link has a filter expression')).toBeVisible();
  await screenLink(page, 'Topics').click();
  await page.keyboard.type('gm');
  await expect(page).toHaveURL(address);

  await page.goto(`${server.url}#/messages/payments`);
  await expect(expression).toHaveValue('');
});

test('a saved query and a recent one can be run again', async ({ page, server }) => {
  await page.goto(`${server.url}#/messages/payments?from=oldest`);
  const choose = async (name: string) => {
    await page.getByRole('button', { name: 'Queries' }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  await searchBox(page).fill('eur');
  await choose('Save this query');
  const name = page.getByRole('dialog').getByLabel('Name');
  await expect(name).toBeFocused();
  await page.keyboard.type('Euro payments');
  await expect(name).toHaveValue('Euro payments');
  await page.keyboard.press('Enter');
  await searchBox(page).fill('usd');
  await choose('Euro payments');
  await expect(searchBox(page)).toHaveValue('eur');
  await choose('“usd”');
  await expect(searchBox(page)).toHaveValue('usd');
});

test('a JSON value gets syntax and search highlighting, and embedded HTML is shown as plain text', async ({
  page,
  server,
}) => {
  const value = '{"n":1,"ok":true,"note":"<b>Needle</b>"}';
  produce(server, value);
  await page.goto(`${server.url}#/messages/payments?text=needle`);
  const row = page.getByRole('row', { name: '<b>Needle</b>"}' });
  await expect(page.getByRole('columnheader', { name: 'note' })).toBeVisible();
  await row.click();
  await expect(row.locator('mark').last()).toHaveText('Needle');
  await expect(row.locator('mark').last()).toBeInViewport({ ratio: 1 });
  const text = page.getByRole('region', { name: 'Text of the value' });
  await expect(text.locator('mark')).toHaveText('Needle');
  expect(await text.textContent()).toBe(JSON.stringify(JSON.parse(value), null, 2));
  await expect(text.locator('.number')).toHaveText('1');
  await expectAccessibleInBothThemes(page, 'colored JSON', 'main');
});

test('returning to the Records screen restores the scroll position and an unsent record', async ({ page, server }) => {
  for (let index = 0; index < 150; index++) produce(server, `payment-${index}.`);
  await page.goto(`${server.url}#/messages/payments?from=oldest`);
  const list = page.getByRole('grid').locator('..');
  await expect(page.getByRole('row').nth(10)).toBeVisible();
  await list.evaluate((element) => element.scrollTo({ top: 1_310 }));
  await page.getByRole('button', { name: 'Produce' }).click();
  const value = page.getByRole('dialog').getByRole('textbox', { name: 'Value' });
  await value.fill('not sent yet');
  await page.getByRole('button', { name: 'Close' }).first().click();

  await screenLink(page, 'Topics').click();
  await page.keyboard.type('gm');
  await expect.poll(() => list.evaluate((element) => element.scrollTop)).toBe(1_310);
  await page.getByRole('button', { name: 'Produce' }).click();
  await expect(value).toHaveText('not sent yet');
});

test('the Columns dialog lists the fields of messages that arrive after it was opened', async ({ page, server }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.routeWebSocket(/\/api/, (socket) => {
    const engine = socket.connectToServer();
    socket.onMessage((message) => {
      if (String(message).includes('"messages.read"')) void released.then(() => engine.send(message));
      else engine.send(message);
    });
  });
  await page.goto(`${server.url}#/messages/payments`);
  await chooseTopicAction(page, 'Columns');
  await expect(page.getByText('The loaded records have no fields or headers.')).toBeVisible();
  release();
  await expect(page.getByRole('checkbox', { name: 'value.amount' })).toBeVisible();
});

test('long names and keys stay distinct, and the screens fit at a zoom level of 150 %', async ({ page, server }) => {
  const topic = 'acme.billing.eu-west-1.invoice-events.v2';
  server.cluster.request('topic.create', { topic, partitions: 3, replicationFactor: 3 });
  const value = btoa(JSON.stringify({ note: `${'lorem ipsum '.repeat(50)}needle` }));
  for (const id of [1, 2])
    server.cluster.request('messages.produce', { topic, key: btoa(`customer-eu-west-1-account-00000${id}`), value });
  await page.goto(`${server.url}#/cluster?view=stage&topic=${topic}`);
  for (const size of [
    { width: 1440, height: 900 },
    { width: 1280, height: 720 },
    { width: 960, height: 570 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.getByRole('group', { name: 'Stage options' })).toHaveCSS('height', '36px');
    await expect(page.getByRole('button', { name: 'Show as text' })).toBeInViewport();
  }
  const diagram = page.getByRole('group', { name: 'Cluster diagram' });
  await expect.poll(() => diagram.evaluate((view) => view.scrollHeight - view.clientHeight)).toBe(0);

  await screenLink(page, 'Topics').click();
  const link = page.getByRole('link', { name: topic });
  await expect.poll(() => link.evaluate((name) => name.scrollWidth - name.clientWidth)).toBe(0);
  await link.click();
  await page.getByLabel('Filter expression').fill('value.note contains "needle"');
  await page.keyboard.press('Enter');
  await expect(page.locator('mark')).toHaveText(['needle', 'needle']);
  await expect(page.locator('.keep-end', { hasText: 'account-000001' })).toBeVisible();
  await expect(page.getByText('2 matches', { exact: true })).toBeInViewport();
});
