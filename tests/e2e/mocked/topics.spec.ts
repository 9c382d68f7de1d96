// Tests the topic, partition and message screens against a mock backend: their content, editing, validation errors and
// accessibility.

import { expect, test as base } from '@playwright/test';
import { type FixtureServer, startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { expectAccessible } from '../../support/accessible.ts';
import { chooseTopicAction } from '../pages/navigation.ts';
import { readRecordValues, recordRow } from '../pages/record-rows.ts';

const test = base.extend<{ server: FixtureServer; open: (route: string) => Promise<void> }>({
  server: async ({}, use) => {
    const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
    await use(server);
    await server.close();
  },
  open: async ({ page, server }, use) => {
    const browserErrors: string[] = [];
    page.on('pageerror', (error) => browserErrors.push(error.message));
    await use(async (route) => {
      await page.goto(`${server.url}${route}`);
      await expect(page.getByRole('contentinfo')).toBeVisible();
    });
    expect(browserErrors).toEqual([]);
  },
});

test('screens can be opened by URL, keyboard shortcut, browser history, command palette and sidebar', async ({
  page,
  open,
}) => {
  await open('#/topics?filter=pay');
  const topics = page.getByRole('grid', { name: 'Topics' });
  await expect(topics.getByRole('row', { name: /payments/ })).toBeVisible();
  await expect(topics.getByRole('row', { name: /orders/ })).toHaveCount(0);
  await page.keyboard.press('g');
  await page.keyboard.press('m');
  await expect(page.getByRole('grid', { name: /Records of/ })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('textbox', { name: 'Filter topics' })).toHaveValue('pay');
  await page.keyboard.press('Control+k');
  await page.getByPlaceholder('What do you want to do?').fill('open topic inventory');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'inventory.changes' })).toBeVisible();
  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Stage' })).toBeVisible();
});

test('the topic list sorts, opens a topic by keyboard, and marks under-replicated topics', async ({
  page,
  open,
  server,
}) => {
  await open('#/topics');
  const grid = page.getByRole('grid', { name: 'Topics' });
  await page.getByRole('button', { name: 'Partitions', exact: true }).click();
  await expect(grid.getByRole('columnheader', { name: /Partitions/ })).toHaveAttribute('aria-sort', 'descending');
  await expectAccessible(page, 'topics', 'body');
  await server.cluster.request('broker.kill', { brokerId: 3 });
  await expect(grid.getByRole('row', { name: /orders.*\d under-replicated/ })).toBeVisible();
  await grid.focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('grid', { name: /Records of/ })).toBeVisible();
  await page.getByRole('tab', { name: 'Records' }).press('ArrowRight');
  await expect(page.getByRole('tab', { name: /Partitions/, selected: true })).toBeFocused();
  await expect(
    page
      .getByRole('grid', { name: /Partitions of/ })
      .getByRole('row')
      .nth(1),
  ).toBeVisible();
});

test('the config editor validates a value while typing, saves a topic override, and reverts the override', async ({
  page,
  open,
}) => {
  await open('#/topics/orders?tab=configs&config=min.insync.replicas');
  const grid = page.getByRole('grid', { name: 'Configs of orders' });
  await expect(page.getByRole('button', { name: /Overridden here 1/ })).toBeVisible();
  const value = page.getByLabel('Value', { exact: true });
  await expect(value).toHaveValue('2');
  await expectAccessible(page, 'configs');
  await value.fill('0');
  await expect(page.getByRole('alert')).toContainText('Value must be at least 1');
  await expect(page.getByRole('button', { name: 'Save' })).toBeDisabled();
  await value.fill('1');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Change anyway' }).click();
  await expect(grid.getByRole('row', { name: /min\.insync\.replicas 1 this topic/ })).toBeVisible();
  await page.getByRole('button', { name: /Reset to 2/ }).click();
  // The fixture has no check, and a change that cannot be checked needs a confirmation too.
  await expect(page.getByRole('dialog')).toContainText('could not be checked');
  await page.getByRole('button', { name: 'Change anyway' }).click();
  await expect(grid.getByRole('row', { name: /min\.insync\.replicas 2 server file/ })).toBeVisible();
  await expect(value).toHaveValue('2');
  await expect(page.getByRole('button', { name: 'Save' })).toBeDisabled();
});

test('returning to a screen shows its previous data even while disconnected', async ({ page, open, server }) => {
  await open('#/topics/orders?tab=configs');
  const config = page
    .getByRole('grid', { name: 'Configs of orders' })
    .getByRole('row', { name: /min\.insync\.replicas/ });
  await expect(config).toBeVisible();
  await page.getByRole('main').getByRole('link', { name: 'Topics' }).click();
  await expect(page.getByRole('grid', { name: 'Topics' })).toBeVisible();
  server.disconnect(true);
  await page.goBack();
  await expect(config).toBeVisible();
});

test('the batch list can be refreshed, and hides columns instead of overflowing beside a batch’s details', async ({
  page,
  open,
}) => {
  const sent: string[] = [];
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(String(payload))));
  await open('#/topics/orders/1?view=batches');
  const batches = page.getByRole('grid', { name: /Batches of segment/ });
  const producer = batches.getByRole('columnheader', { name: 'Producer' });
  await expect(producer).toBeVisible();
  await expect(batches.getByRole('row').nth(3)).toBeVisible();
  sent.length = 0;
  await page.getByRole('button', { name: /^Refresh/ }).click();
  await expect.poll(() => sent.join()).toContain('segment.batches');
  await expect.poll(() => sent.join()).toContain('partition.picture');

  await batches.getByRole('row').nth(3).click();
  await expect(producer).toHaveCount(0);
  const isCut = await batches.evaluate(
    ({ parentElement: table }) => (table?.scrollWidth ?? 0) > (table?.clientWidth ?? 0),
  );
  expect(isCut).toBe(false);
});

test('the partition page shows segments, index lookups, batches, and annotated bytes', async ({ page, open }) => {
  await open('#/topics/orders/1?view=batches');
  const batches = page.getByRole('grid', { name: /Batches of segment/ });
  await batches.getByRole('row').nth(3).click();
  const header = page.getByRole('list', { name: 'Fields of the header' });
  await expect(header.getByRole('listitem').filter({ hasText: 'crc' })).toContainText('bytes; valid');
  const hex = page.getByRole('region', { name: /Bytes of the batch/ });
  await header.getByRole('listitem').filter({ hasText: 'magic' }).hover();
  await expect(hex.locator('.byte.marked')).toHaveText(['02']);
  await hex.locator('[data-at="17"]').first().hover();
  await expect(header.locator('.pointed')).toContainText('crc');

  await page.getByRole('button', { name: /^Records/ }).click();
  await page.getByRole('grid', { name: 'Records of the batch' }).getByRole('row').nth(2).click();
  await expect(page.getByRole('list', { name: 'Fields of the record' })).toContainText('valueLength');
  await expectAccessible(page, 'segments');

  const base = Number(
    (
      await page
        .getByRole('group', { name: /^Segments of broker/ })
        .getByRole('button')
        .first()
        .textContent()
    )?.match(/\d+/)?.[0],
  );
  await page.getByRole('textbox', { name: 'Find an offset or a time' }).fill(String(base + 100));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: /^Files of segment/ })).toContainText(
    /points to byte[\s\S]*scans [1-5] batch/,
  );
  await expectAccessible(page, 'lookup');

  await page.getByRole('tab', { name: /Replicas/ }).click();
  await expect(page.getByRole('region', { name: 'Logs of the replicas' })).toContainText('Broker 2');
  await expectAccessible(page, 'replicas');
  await page.getByRole('tab', { name: /Producers/ }).click();
  await expect(page.getByRole('grid', { name: /Producers of/ })).toContainText('1001');
});

test('a manual reassignment shows a preview, its progress and its completion', async ({ page, open }) => {
  await open('#/topics/inventory.changes');
  await page.getByRole('button', { name: 'Actions for topic inventory.changes' }).click();
  await page.getByRole('menuitem', { name: 'Move replicas…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Replicas of inventory.changes' });
  const boxes = dialog.getByRole('checkbox', { name: /Partition 0 on broker/ });
  await expect(boxes).toHaveCount(3);
  const leaders = dialog.getByLabel('Preferred leader of partition 0');
  await dialog.getByLabel('Partition 0 on broker 3').check();
  await expect(dialog.getByRole('status').first()).toContainText('to broker 3');
  await expectAccessible(page, 'reassign', '[role=dialog]');
  const wanted = await leaders.getByRole('option').count();
  await dialog.getByRole('button', { name: 'Move' }).click();
  await expect(dialog.getByText('1 partition moving')).toBeVisible();
  await expect(dialog.getByText('All replicas have moved.')).toBeVisible();
  await expect(leaders.getByRole('option')).toHaveCount(wanted);
  await dialog.getByLabel('Partition 0 on broker 3').uncheck();
  await expect(dialog.getByText('All replicas have moved.')).toBeHidden();
});

test('selected topics can be reassigned or deleted together', async ({ page, open }) => {
  await open('#/topics');
  const topics = page.getByRole('grid', { name: 'Topics' });
  await topics.getByLabel('Select orders', { exact: true }).check();
  await topics.getByLabel('Select payments', { exact: true }).check();
  await expect(page.getByText('2 topics selected')).toBeVisible();
  await page.getByRole('button', { name: 'Move replicas…' }).click();
  const plan = page.getByRole('dialog', { name: 'Replicas of 2 topics' });
  await plan.getByLabel('Replication factor').fill('2');
  await expect(plan.getByRole('status').first()).toContainText('nothing is copied');
  await plan.getByLabel('Move off broker').selectOption('3');
  await expect(plan.getByRole('status').first()).toContainText('can’t be moved');
  await expectAccessible(page, 'plan', '[role=dialog]');
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Delete…' }).click();
  const question = page.getByRole('dialog', { name: 'Delete 2 topics?' });
  await expect(question).toContainText('orders and payments');
  await question.getByRole('button', { name: 'Delete topics' }).click();
  await expect(topics.getByRole('row', { name: /payments/ })).toHaveCount(0);
  await expect(topics.getByRole('row', { name: /^orders/ })).toHaveCount(0);
});

test('a partition’s Forecast tab predicts what retention and compaction will remove', async ({ page, open }) => {
  await open('#/topics/orders/0?tab=forecast');
  const segments = page.getByRole('grid', { name: 'Segments and retention' });
  await expect(segments.getByRole('row', { name: /in \d.*|at the next check/ }).first()).toBeVisible();
  await page.getByRole('button', { name: 'in 7 d' }).click();
  // The topic's retention is two days, so the forecast for seven days from now shows all three segments as deleted.
  await expect(page.getByText(/Will be deleted in 7 d/)).toBeVisible();
  await expect(page.getByText('3 segments', { exact: false }).first()).toBeVisible();
  const records = page.getByRole('grid', { name: 'Records and compaction' });
  await expect(records.getByRole('row', { name: /customer-\d+ .*(stays|is newer)/ }).first()).toBeVisible();
  await expectAccessible(page, 'forecast');
});

test('opens a message’s details, filters messages by expression, and exports them', async ({ page, open }) => {
  await open('#/messages/orders');
  const grid = page.getByRole('grid', { name: 'Records of orders' });
  await recordRow(page, '"customer":').first().click();
  const details = page.getByRole('complementary', { name: 'Selected record' });
  await expect(details.getByRole('region', { name: 'Text of the value' })).toContainText('"customer"');
  await details.getByRole('tab', { name: 'Details' }).click();
  await expect(details).toContainText('Leader epoch');
  await expectAccessible(page, 'messages');

  const filterInput = page.getByRole('combobox', { name: 'Filter expression' });
  await filterInput.fill('value.amount >');
  await filterInput.press('Enter');
  await expect(page.getByRole('alert')).toContainText('the expression is incomplete');
  await filterInput.fill('value.amount > 850 and value.items == 3');
  await filterInput.press('Enter');
  await expect(page.getByRole('status').filter({ hasText: 'searched' })).toBeVisible();
  const smallest = async (): Promise<number> => {
    const texts = await readRecordValues(grid);
    if (texts.length === 0) return 0;
    return Math.min(...texts.map((text) => Number(/"amount":(\d+)/.exec(text)?.[1])));
  };
  // Poll, because the filtered rows arrive asynchronously.
  await expect.poll(smallest).toBeGreaterThan(850);

  const download = page.waitForEvent('download');
  await chooseTopicAction(page, 'Export');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  expect((await download).suggestedFilename()).toBe('orders.ndjson');
});

test('the live message list grows, can be paused, and shows a message produced in the UI', async ({ page, open }) => {
  await open('#/messages/inventory.changes?from=live');
  const grid = page.getByRole('grid', { name: 'Records of inventory.changes' });
  await expect(grid.getByRole('row').nth(3)).toBeVisible();
  await page.getByRole('button', { name: 'Pause' }).first().click();
  await expect(page.getByText(/paused, [1-9][\d,]* new/)).toBeVisible();
  await page.getByRole('button', { name: 'Resume' }).click();

  await page
    .getByRole('searchbox')
    .or(page.getByRole('textbox', { name: /Text in key/ }))
    .fill('hello from the page');
  await page.getByRole('button', { name: 'Produce' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Key', { exact: true }).fill('greeting');
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"text":"hello from the page"}');
  await expectAccessible(page, 'produce', 'dialog, [role=dialog]');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByRole('status')).toContainText(/Partition \d+, offset/);
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await expect(grid.getByRole('row', { name: /greeting/ })).toBeVisible();
});

test('a message produced in the UI is listed at once, and the Refresh button shows how many other messages are new', async ({
  page,
  open,
  server,
}) => {
  await server.cluster.request('topic.create', { topic: 'fresh', partitions: 1, replicationFactor: 3 });
  await open('#/messages/fresh');
  await page.getByRole('button', { name: 'Write the first record' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Count').fill('0');
  await expect(dialog.getByRole('alert')).toContainText('From 1 to 10,000');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByLabel('Count')).toBeFocused();
  await expect(dialog.getByRole('status')).toBeEmpty();
  await dialog.getByLabel('Count').fill('1');
  await dialog.getByLabel('Key', { exact: true }).fill('first');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByRole('status')).toContainText('offset 0');
  await dialog.getByLabel('Count').fill('20');
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await expect(page.getByRole('grid', { name: 'Records of fresh' }).getByRole('row', { name: /first/ })).toBeVisible();

  // The second click of a double click lands on the open dialog's overlay.
  await page.getByRole('button', { name: /^Produce/ }).click();
  await expect(dialog).toBeVisible();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(dialog.getByLabel('Count')).toHaveValue('1');
  await dialog.getByRole('button', { name: 'Close' }).first().click();

  await open('#/messages/orders');
  await expect(page.getByRole('button', { name: /^Refresh \([\d,]+ new\)$/ })).toBeVisible();
});

test('Enter in the search box focuses the list, and so does ArrowDown when nothing has focus', async ({
  page,
  open,
}) => {
  await open('#/topics');
  await expect(page.getByRole('grid', { name: 'Topics' })).toBeVisible();
  await page.keyboard.press('/');
  await page.keyboard.type('pay');
  await expect(page.getByText('1 of 4 topics')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('grid', { name: 'Topics' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'payments' })).toBeVisible();

  await page.keyboard.press('g');
  await page.keyboard.press('g');
  const groups = page.getByRole('grid', { name: 'Consumer groups' });
  await expect(groups).toBeVisible();
  await page.evaluate('document.activeElement.blur()');
  await page.keyboard.press('ArrowDown');
  await expect(groups).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'billing' })).toBeVisible();
});

test('the “comfortable rows” setting makes table rows 8 pixels taller', async ({ page, open }) => {
  await open('#/topics');
  const row = page.getByRole('grid', { name: 'Topics' }).getByRole('row', { name: /orders/ });
  const compact = (await row.boundingBox())?.height ?? 0;
  await page.keyboard.press('Control+k');
  await page.getByPlaceholder('What do you want to do?').fill('comfortable rows');
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await row.boundingBox())?.height).toBe(compact + 8);
});

test('Escape closes the dialog first, then the details panel', async ({ page, open }) => {
  await open('#/messages/orders');
  await page.getByRole('grid', { name: 'Records of orders' }).getByRole('row').nth(2).click();
  const details = page.getByRole('complementary', { name: 'Selected record' });
  await details.getByRole('button', { name: 'Produce again…' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(details).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(details).toBeHidden();
});

test('the live message list keeps its scroll position while hundreds of messages arrive above it', async ({
  page,
  open,
}) => {
  await open('#/messages/orders?from=live');
  const grid = page.getByRole('grid', { name: 'Records of orders' });
  const rowCount = async () => Number(await grid.getAttribute('aria-rowcount'));
  await expect.poll(rowCount).toBeGreaterThan(200);
  await grid.evaluate((list) => list.parentElement?.scrollTo({ top: 2_000 }));
  const first = await rowCount();
  await expect(grid.getByRole('row').nth(1)).not.toHaveAttribute('aria-rowindex', '2');
  await grid
    .getByRole('row')
    .nth(15)
    .evaluate((row) => row.setAttribute('data-seen', ''));
  const seen = grid.locator('[data-seen]');
  const before = await seen.boundingBox();
  await expect.poll(rowCount).toBeGreaterThan(first + 400);
  expect(await seen.boundingBox()).toEqual(before);
});

test('in the live view, a selected message stays visible until “Jump to newest” is clicked', async ({ page, open }) => {
  // The live list drops its oldest rows when it grows too long. Use a filter, so that the selected row stays in the
  // list.
  await open('#/messages/orders?from=live&text=customer-11');
  const grid = page.getByRole('grid', { name: 'Records of orders' });
  const rowCount = async () => Number(await grid.getAttribute('aria-rowcount'));
  await expect.poll(rowCount).toBeGreaterThan(30);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  const picked = grid.getByRole('row', { selected: true });
  await expect(picked).toBeVisible();
  const count = await rowCount();
  await expect.poll(rowCount).toBeGreaterThan(count + 50);
  await expect(picked).toBeInViewport();
  await page.getByRole('button', { name: 'Jump to newest' }).click();
  await expect(picked).toHaveCount(0);
  await expect(grid.locator('[aria-rowindex="2"]')).toBeInViewport();
});

test('a search without matches reports how many older records were not searched, and offers to search further back', async ({
  page,
  open,
}) => {
  await open('#/messages/orders?text=nowhere&back=100');
  await expect(page.getByText(/the newest\. [\d,]+ older records were not searched/)).toBeVisible();
  await expect(page.getByText('0 matches so far')).toBeVisible();
  await page.getByRole('button', { name: 'Search further back' }).click();
  await expect(page).toHaveURL(/back=1000/);
  await expect(page.getByText(/Searched [1-9][\d,]{2,} records/)).toBeVisible();
});
