// Tests producing with less common schemas: ones that reference other schemas, and one that cannot be used. It also
// tests the confirmation before records are written without the topic's schema, and reading binary formats that need no
// schema.

import { expect, type Locator } from '@playwright/test';
import { readSchemaFixture } from '../support/schema-fixtures.ts';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { test } from '../support/shared-cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { chooseTopicAction } from './pages/navigation.ts';
import { recordRow } from './pages/record-rows.ts';

const reference = (name: string, subject = name) => ({ name, subject, version: 1 });
const record = (name: string) => JSON.stringify({ type: 'record', name, fields: [{ name: 'id', type: 'string' }] });

test('produces with schema references, and asks for confirmation when the topic’s schema is unusable', async ({
  registryCluster: cluster,
  page,
}) => {
  const [ui, registry] = [cluster.ready.uiUrl ?? '', cluster.ready.schemaRegistryUrl ?? ''];
  for (const name of ['Placed', 'Cancelled']) await registerSchema(registry, name, { schema: record(name) });
  await registerSchema(registry, 'events-value', {
    schema: '["Placed","Cancelled"]',
    references: [reference('Placed'), reference('Cancelled')],
  });
  await registerSchema(registry, 'customer', { schemaType: 'JSON', schema: readSchemaFixture('customer.json') });
  await registerSchema(registry, 'orders-value', {
    schemaType: 'JSON',
    schema: readSchemaFixture('order.json'),
    references: [reference('customer.json', 'customer')],
  });
  await registerSchema(registry, 'unusable-value', { schemaType: 'PROTOBUF', schema: 'enum Only { A = 0; }' });
  for (const topic of ['events', 'orders', 'unusable']) {
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), topic, 1, 1);
  }

  const dialog = page.getByRole('dialog');
  const value = dialog.getByRole('textbox', { name: 'Value' });
  const button = (name: string): Locator => dialog.getByRole('button', { name, exact: true });
  const open = async (topic: string): Promise<void> => {
    await page.goto(`${ui}#/messages/${topic}`);
    await page.getByRole('button', { name: 'Produce' }).first().click();
  };
  const produceFirst = async (): Promise<void> => {
    await button('Produce').click();
    await expect(dialog.getByText(/^Partition 0, offset 0, in/)).toBeVisible();
    await button('Close').first().click();
  };

  await open('events');
  await expect(button('Insert example')).toBeVisible();
  await value.fill('{"id": "1"}');
  await expect(dialog.getByText('the value fits Placed and Cancelled')).toBeVisible();
  await dialog.getByText('Form', { exact: true }).click();
  await dialog.getByLabel('Type of Value').selectOption('Cancelled');
  await dialog.getByText('JSON', { exact: true }).click();
  await button('Another example').click();
  await produceFirst();

  await open('orders');
  await expect(button('Insert example')).toBeVisible();
  await value.fill('{"customer": {"name": 1}}');
  await expect(dialog.getByText('customer.name: "string" is needed')).toBeVisible();
  await button('Another example').click();
  await produceFirst();

  // A restored draft keeps the format that the user chose, although the topic has a schema.
  await open('orders');
  await expect(button('Insert example')).toBeVisible();
  await dialog.getByLabel('Value as').selectOption('text');
  await value.fill('plain');
  await button('Close').first().click();
  await expect(dialog).toBeHidden();
  await page.getByRole('button', { name: 'Produce' }).first().click();
  await button('Produce').click();
  await expect(dialog.getByText(/^Partition 0, offset 1, in/)).toBeVisible();
  await button('Close').first().click();

  await open('unusable');
  await expect(dialog.getByText('unusable-value can’t be used')).toBeVisible();
  await value.fill('plain');
  await button('Produce').click();
  await expect(dialog.getByText('Nothing was written')).toBeVisible();
  await dialog.getByLabel('Send without a schema').check();
  await produceFirst();

  await chooseTopicAction(page, 'Generate');
  await expect(dialog.getByText('unusable-value can’t be used')).toBeVisible();
  await button('Start').click();
  await expect(dialog.getByText('Nothing was written')).toBeVisible();
});

test('Import encodes with the chosen version of the topic’s schema, and Import and “Send to” ask before they write without it', async ({
  page,
}) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
  try {
    await registerSchema(cluster.ready.schemaRegistryUrl ?? '', 'pay-value', { schema: record('Pay') });
    const fields = [
      { name: 'id', type: 'string' },
      { name: 'note', type: 'string', default: 'new' },
    ];
    await registerSchema(cluster.ready.schemaRegistryUrl ?? '', 'pay-value', {
      schema: JSON.stringify({ type: 'record', name: 'Pay', fields }),
    });
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'pay', 1, 1);
    const dialog = page.getByRole('dialog');
    const consent = dialog.getByLabel('Send without a schema');
    const records = dialog.getByRole('textbox', { name: 'Records', exact: true });
    const button = (name: string): Locator => dialog.getByRole('button', { name, exact: true });
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/pay`);
    await chooseTopicAction(page, 'Import');

    await records.fill('{"key":"plain","value":{"id":1}}');
    await expect(dialog).toContainText('its value does not match pay-value');
    await expect(dialog.getByLabel('Value schema')).toHaveValue('2');
    await dialog.getByLabel('Value schema').selectOption('none');
    await button('Import 1').click();
    await expect(dialog.getByText('Nothing was written')).toBeVisible();
    await consent.check();
    await button('Import 1').click();
    await expect(dialog.getByText('0 @ 0')).toBeVisible();

    await records.fill('{"key":"framed","value":{"base64":"AAAAAAECYQ=="}}');
    await expect(consent).toBeHidden();
    await button('Import 1').click();
    await expect(dialog.getByText('0 @ 1')).toBeVisible();

    for (const version of [1, 2]) {
      await records.fill(`{"key":"k","value":{"id":"v${version}"}}`);
      await dialog.getByLabel('Value schema').selectOption(String(version));
      await expect(dialog).toContainText('1 to encode with the schema');
      await button('Import 1').click();
      await expect(dialog.getByText(`0 @ ${version + 1}`)).toBeVisible();
    }
    await button('Close').first().click();
    await expect(recordRow(page, '{"id":"v1"}')).toBeVisible();
    await expect(recordRow(page, '{"id":"v2","note":"new"}')).toBeVisible();

    await page.getByRole('row', { name: 'framed' }).click();
    await expect(page.getByText('7 B, Avro, pay-value')).toBeVisible();
    await page.getByRole('row', { name: 'plain' }).getByRole('checkbox').check();
    await page.getByRole('button', { name: 'Send to' }).click();
    await dialog.getByLabel('Topic', { exact: true }).selectOption('pay');
    await button('Send').click();
    await expect(dialog.getByText('Nothing was written')).toBeVisible();
  } finally {
    await cluster.down();
  }
});

test('shows and filters MessagePack values, CBOR values, and JSON values in AWS Glue’s framing', async ({
  cluster,
  page,
}) => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'packs', 1, 1);
  const values = {
    msgpack: '82a463697479a44f736c6fa16e05',
    cbor: 'a26463697479644f736c6f616e05',
    glue: `0300${'ab'.repeat(16)}${Buffer.from('{"city":"Oslo","n":5}').toString('hex')}`,
    other: '81a16101',
  };
  const producer = kafka.producer();
  await producer.connect();
  const messages = Object.entries(values).map(([key, hex]) => ({ key, value: Buffer.from(hex, 'hex') }));
  await producer.send({ topic: 'packs', messages });
  await producer.disconnect();

  await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/packs`);
  await expect(recordRow(page, '{"a":1}')).toBeVisible();
  const filter = page.getByRole('combobox', { name: 'Filter expression' });
  await filter.fill('value.city == "Oslo" and value.n > 4');
  await filter.press('Enter');
  await expect(recordRow(page, '{"a":1}')).toBeHidden();
  await expect(recordRow(page, '{"city":"Oslo","n":5}')).toHaveCount(3);
});
