// Tests the search across topics, saved records and Send back on a real broker.

import { expect, type Page, test } from '@playwright/test';
import { expectAccessibleInBothThemes } from '../support/accessible.ts';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';

let cluster: TestCluster;
let client: WebSocketApiClient;

test.beforeAll(async () => {
  cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1');
  client = await WebSocketApiClient.connect(cluster.ready.uiUrl ?? '');
  for (const topic of ['orders', 'invoices', 'payments', 'payments-dlt']) {
    await client.request('topic.create', { topic, partitions: 3, configs: {} });
  }
});

test.afterAll(async () => {
  client.close();
  await cluster.down();
});

async function produce(topic: string, key: string, value: string, headers: Record<string, string> = {}) {
  const encoded = Object.entries(headers).map(([name, text]) => ({ key: name, value: btoa(text) }));
  const record = { key: btoa(key), value: btoa(value), headers: encoded };
  await client.request('messages.produce', { topic, partition: 0, compression: 'none', acks: -1, count: 1, ...record });
  return record;
}

const open = (page: Page, route: string) => page.goto(`${cluster.ready.uiUrl ?? ''}#/${route}`);
const matches = (page: Page) => page.getByRole('grid', { name: 'Matches' }).getByRole('row', { name: /order-/ });

async function runInPalette(page: Page, typed: string, label: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByPlaceholder('What do you want to do?').fill(typed);
  await page.getByRole('option', { name: label }).click();
}

test('a search survives a change of topic, and extends to all or chosen topics', async ({ page }) => {
  await produce('orders', 'order-1', 'placed');
  await client.request('groups.reset', {
    groupId: 'billing',
    topic: 'orders',
    partitions: null,
    target: { to: 'latest' },
  });
  await produce('invoices', 'invoice-9', 'for order-1');
  await open(page, 'messages/orders');
  const searchBox = page.getByRole('textbox', { name: /Text in key/ });
  await searchBox.fill('order-1');
  await page.getByRole('button', { name: 'Topic: orders' }).click();
  await page.getByRole('option', { name: 'invoices' }).click();
  await expect(page.getByRole('row', { name: 'invoice-9' })).toBeVisible();
  await expect(searchBox).toHaveValue('order-1');

  await page.getByRole('button', { name: 'Search all topics' }).click();
  await expect(matches(page)).toHaveText([/orders\s*billing.*placed/s, /invoices\s*no group/]);
  await expect(page.getByText(/2 matches in \d+ records of 4 topics/)).toBeVisible();
  await expectAccessibleInBothThemes(page, 'search across topics', 'main');
  await page.getByRole('button', { name: 'All topics' }).click();
  await page.getByRole('checkbox', { name: 'invoices' }).check();
  await page.keyboard.press('Escape');
  await expect(matches(page)).toHaveText([/invoices/]);
  await matches(page).click();
  await page.getByRole('button', { name: 'Open in topic' }).click();
  await expect(page.getByRole('button', { name: 'Topic: invoices' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Text of the value' })).toHaveText('for order-1');
});

test('a saved record is sent from the palette, and the records of its trace appear as they follow', async ({
  page,
}) => {
  const trace = '00-4bf92f3577b34da6a3ce929d0e0e4736';
  await produce('orders', 'order-2', 'placed', { traceparent: `${trace}-00f067aa0ba902b7-01` });
  await open(page, 'messages/orders');
  await page.getByRole('row', { name: 'order-2' }).click();
  await page.getByRole('button', { name: 'Save by name…' }).click();
  await page.getByRole('dialog').getByLabel('Name').fill('Big order');
  await page.getByRole('button', { name: 'Save record' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();

  await runInPalette(page, 'send big', 'Send “Big order”');
  await expect(page.getByText('Waiting for new records')).toBeVisible();
  await produce('invoices', 'invoice-3', 'for order-2', { traceparent: `${trace}-e457b5a2e4d86bd1-01` });
  await expect(matches(page)).toHaveText([/orders/, /invoices/]);
  await page.getByRole('main').getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Continue search' })).toBeVisible();

  await runInPalette(page, 'delete big', 'Delete saved record “Big order”');
  await expect(page.getByText('Deleted the saved record')).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByPlaceholder('What do you want to do?').fill('send big');
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('Search all topics for “send big”');
});

test('Send back previews dead letters, and returns their bytes to the original partitions', async ({ page }) => {
  const spring = { 'kafka_dlt-original-topic': 'payments', 'kafka_dlt-original-partition': '\0\0\0\x02' };
  const connect = { '__connect.errors.topic': 'payments', '__connect.errors.partition': '1', own: '\xff' };
  const fromSpring = await produce('payments-dlt', 'spring', '\xff\0\xfe', spring);
  const fromConnect = await produce('payments-dlt', 'connect', '{ "a" : 1.0 }', connect);
  await produce('payments-dlt', 'plain', 'no headers');
  await open(page, 'messages/payments-dlt');
  await page.getByRole('row', { name: 'plain' }).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'Select all shown' }).click();
  const sendBack = page.getByRole('group', { name: 'Selected records' }).getByRole('button', { name: 'Send back…' });
  await sendBack.click();
  const dialog = page.getByRole('dialog', { name: 'Send 2 records back to payments' });
  await expect(dialog.getByRole('row', { name: 'spring' })).toContainText('payments, partition 2');
  await expect(dialog.getByText('1 record will not be sent: no header names an original topic.')).toBeVisible();
  await expectAccessibleInBothThemes(page, 'send back', '[role="dialog"]');
  const submit = dialog.getByRole('button', { name: 'Send back' });
  await submit.click();
  await expect(dialog.getByText('2 of 2 records sent back')).toBeVisible();
  await expect(submit).toBeDisabled();
  const read = (partition: number, offset: number) =>
    client.request('messages.one', { topic: 'payments', partition, offset });
  expect(await read(2, 0)).toMatchObject(fromSpring);
  expect(await read(1, 0)).toMatchObject(fromConnect);

  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await sendBack.click();
  const repeated = page.getByRole('dialog', { name: 'Send back' });
  await expect(repeated.getByRole('row', { name: 'spring' })).toContainText('Sent back at');
  await expect(repeated.getByRole('button', { name: 'Send back' })).toBeDisabled();
  await repeated.getByRole('switch', { name: 'Send again' }).click();
  await dialog.getByRole('switch', { name: 'Remove the dead-letter headers' }).click();
  await submit.click();
  await expect(dialog.getByText('2 of 2 records sent back')).toBeVisible();
  expect(await read(1, 1)).toMatchObject({ ...fromConnect, headers: [{ key: 'own', value: btoa('\xff') }] });
});

test('a saved record needs consent on a production connection, and is refused on a read-only one', async ({ page }) => {
  await produce('orders', 'order-4', 'guarded');
  for (const readOnly of [true, false]) {
    const login = { protocol: 'PLAINTEXT', mechanism: 'PLAIN', user: '', authority: null, certificate: null } as const;
    const { id } = await client.request('workspaces.create', {
      name: readOnly ? 'Locked' : 'Live',
      settings: { kind: 'external', bootstrap: cluster.ready.bootstrap, environment: 'production', readOnly, ...login },
      secrets: {},
    });
    await client.request('workspaces.start', { id });
    await open(page, `@${id}/messages?topics=*&text=guarded`);
    await expect(page.getByText(/^1 match in/)).toBeVisible();
    await matches(page).click();
    await page.getByRole('button', { name: 'Save by name…' }).click();
    await page.getByRole('dialog').getByLabel('Name').fill('Guarded');
    await page.getByRole('button', { name: 'Save record' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await runInPalette(page, 'send guarded', 'Send “Guarded”');
    if (readOnly) await expect(page.getByText('“Guarded” was not sent (READ_ONLY)')).toBeVisible();
  }
  const dialog = page.getByRole('dialog', { name: 'Send “Guarded” to orders' });
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(dialog.getByText('Nothing was written')).toBeVisible();
  await dialog.getByLabel('Write to production').check();
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(page.getByText('Waiting for new records')).toBeVisible();
  await expect(matches(page)).toHaveText([/guarded/]);
});

test('a saved record is not sent after a restore has removed its schema', async ({ page }) => {
  test.setTimeout(150_000);
  const own = await TestCluster.up(
    '--ui',
    '--ephemeral',
    ...longTimeouts,
    '--brokers',
    '1',
    '--schema-registry',
    '--topic',
    'orders:1',
  );
  const { request, close } = await WebSocketApiClient.connect(own.uiUrl);
  const register = (name: string) => {
    const text = JSON.stringify({ type: 'record', name, fields: [{ name: 'item', type: 'string' }] });
    return request('schemas.register', { subject: 'orders-value', kind: 'AVRO', text, references: [] });
  };
  try {
    await request('checkpoints.save', { name: 'empty', replace: false });
    expect(await register('Order')).toMatchObject({ id: 1 });
    const record = { key: btoa('order-1'), value: btoa('\0\0\0\0\x01\x08lamp'), headers: [] };
    await request('messages.produce', {
      topic: 'orders',
      partition: 0,
      compression: 'none',
      acks: -1,
      count: 1,
      ...record,
    });
    await page.goto(`${own.uiUrl}#/messages/orders`);
    await page.getByRole('row', { name: 'order-1' }).click();
    await page.getByRole('button', { name: 'Save by name…' }).click();
    await page.getByRole('dialog').getByLabel('Name').fill('Lamp');
    await page.getByRole('button', { name: 'Save record' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();

    await request('checkpoints.restore', { name: 'empty' });
    expect(await register('Refund')).toMatchObject({ id: 2 });
    await expect(page.getByRole('row', { name: 'order-1' })).toBeHidden();
    await runInPalette(page, 'send lamp', 'Send “Lamp”');
    await expect(
      page.getByText('Its value was encoded with schema 1, which the registry no longer has.'),
    ).toBeVisible();
  } finally {
    close();
    await own.down();
  }
});
