// Produces, reads, filters and exports Avro, Protobuf and JSON Schema messages through the UI.

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/shared-cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { chooseTopicAction } from './pages/navigation.ts';
import { recordRow } from './pages/record-rows.ts';

const avro = JSON.stringify({
  type: 'record',
  name: 'Order',
  namespace: 'shop',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'email', type: ['null', 'string'], default: null },
    { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 } },
    { name: 'createdAt', type: { type: 'long', logicalType: 'timestamp-millis' } },
  ],
});
const proto = `syntax = "proto3";
package shop;
import "google/protobuf/timestamp.proto";
message Payment { int64 id = 1; string city = 2; google.protobuf.Timestamp paid_at = 3; }
message Refund { int64 id = 1; string reason = 2; }
`;
const json = JSON.stringify({
  type: 'object',
  properties: { id: { type: 'integer' }, status: { enum: ['new', 'sent'] } },
  required: ['id', 'status'],
  additionalProperties: false,
});

async function openProduce(page: Page, topic: string): Promise<Locator> {
  await page.getByRole('button', { name: 'Produce' }).first().click();
  const dialog = page.getByRole('dialog', { name: `Produce to ${topic}` });
  // Wait until the schemas have loaded and the schema editor has replaced the plain one.
  await expect(dialog.getByRole('button', { name: 'Insert example' }).first()).toBeVisible();
  return dialog;
}

async function produce(dialog: Locator, value: string): Promise<void> {
  await dialog.getByRole('textbox', { name: 'Value' }).fill(value);
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByText(/^Partition 0, offset \d+, in/)).toBeVisible();
}

/**
 * Checks that the list shows the values `kept` and `other`. After filtering by `expression`, the list and an export
 * must contain only `kept`.
 */
async function expectReadable(page: Page, expression: string, kept: string, other: string): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).first().click();
  for (const text of [kept, other]) await expect(recordRow(page, text)).toBeVisible();
  const filterInput = page.getByRole('combobox', { name: 'Filter expression' });
  await filterInput.fill(expression);
  await filterInput.press('Enter');
  await expect(recordRow(page, other)).toBeHidden();
  await expect(recordRow(page, kept)).toBeVisible();
  await chooseTopicAction(page, 'Export');
  const dialog = page.getByRole('dialog', { name: 'Export records' });
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save' }).click();
  const lines = readFileSync(await (await download).path(), 'utf8')
    .trim()
    .split('\n');
  expect(lines).toHaveLength(1);
  expect(lines[0]).toContain(`"decoded":${kept}`);
  await dialog.getByRole('button', { name: 'Close' }).first().click();
}

test('produces, reads, filters and exports Avro, Protobuf and JSON Schema messages', async ({
  registryCluster: cluster,
  page,
}) => {
  const [ui, registry] = [cluster.ready.uiUrl ?? '', cluster.ready.schemaRegistryUrl ?? ''];
  await registerSchema(registry, 'orders-value', { schema: avro });
  await registerSchema(registry, 'orders-key', { schema: '"string"' });
  await registerSchema(registry, 'payments-value', { schema: proto, schemaType: 'PROTOBUF' });
  await registerSchema(registry, 'parcels-value', { schema: json, schemaType: 'JSON' });
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  for (const topic of ['orders', 'payments', 'parcels']) await createTopic(kafka, topic, 1, 1);

  await page.goto(`${ui}#/messages/orders`);
  const orders = await openProduce(page, 'orders');
  const value = orders.getByRole('textbox', { name: 'Value' });
  // Wait until the key and the value each have an "Insert example" button. The value's schema may load later than the
  // key's.
  const examples = orders.getByRole('button', { name: 'Insert example' });
  await expect(examples).toHaveCount(2);
  await examples.last().click();
  await expect(value).toContainText('"createdAt": "2026-');
  await expectAccessible(page, '', '[role="dialog"]');
  await value.fill('{"id": 1, "amount": 12.345, "createdAt": "2026-01-31T12:00:00Z"}');
  await expect(orders.getByText('amount: 12.345 has more than 2 digits after the decimal point')).toBeVisible();
  await expect(orders.getByRole('button', { name: 'Produce' })).toBeDisabled();
  await produce(orders, '{"id": 9007199254740992, "amount": 1, "createdAt": "2026-01-31T12:00:00Z"}');
  await produce(orders, '{"id": 9007199254740993, "amount": 12.3, "createdAt": "2026-01-31T12:00:00Z"}');
  await expectReadable(
    page,
    'value.id == 9007199254740993',
    '{"id":9007199254740993,"email":null,"amount":"12.30","createdAt":"2026-01-31T12:00:00.000Z"}',
    '{"id":9007199254740992,"email":null,"amount":"1.00","createdAt":"2026-01-31T12:00:00.000Z"}',
  );

  await page.goto(`${ui}#/messages/payments`);
  const payments = await openProduce(page, 'payments');
  await produce(payments, '{"id": "7", "city": "Oslo", "paidAt": "2026-01-31T12:00:00Z"}');
  await payments.getByLabel('Message').selectOption('shop.Refund');
  await payments.getByLabel('Schema id').selectOption('in a header');
  await produce(payments, '{"id": 5, "reason": "broken"}');
  await expectReadable(
    page,
    'value.reason == "broken"',
    '{"id":5,"reason":"broken"}',
    '{"id":7,"city":"Oslo","paid_at":"2026-01-31T12:00:00.000Z"}',
  );

  // "Produce again" keeps the header that identifies the value's schema.
  await recordRow(page, '{"id":5,"reason":"broken"}').click();
  await page.getByRole('button', { name: /Produce again/ }).click();
  const refund = page.getByRole('dialog', { name: 'Produce to payments' });
  await expect(refund.getByRole('textbox', { name: 'Value' })).toContainText('"reason": "broken"');
  await expect(refund.getByText('__value_schema_id identifies the schema of the value')).toBeVisible();
  await produce(refund, '{"id": 6, "reason": "broken"}');
  await refund.getByRole('button', { name: 'Close' }).first().click();
  await expect(recordRow(page, '{"id":6,"reason":"broken"}')).toBeVisible();

  await page.goto(`${ui}#/messages/parcels`);
  const parcels = await openProduce(page, 'parcels');
  await parcels.getByRole('textbox', { name: 'Value' }).fill('{"id": 5, "status": "lost"}');
  await expect(parcels.getByText('status: one of "new","sent" is needed')).toBeVisible();
  await produce(parcels, '{"id": 5, "status": "sent"}');
  await parcels.getByLabel('Schema id').selectOption('in a header');
  await produce(parcels, '{"id": 6, "status": "new"}');
  await expectReadable(page, 'value.id < 6', '{"id":5,"status":"sent"}', '{"id":6,"status":"new"}');

  // "Produce again" shows the value decoded with its schema, ready for editing.
  await recordRow(page, '{"id":5,"status":"sent"}').click();
  await page.getByRole('button', { name: /Produce again/ }).click();
  const reopenedDialog = page.getByRole('dialog', { name: 'Produce to parcels' });
  await expect(reopenedDialog.getByRole('textbox', { name: 'Value' })).toContainText('"status": "sent"');
  await produce(reopenedDialog, '{"id": 4, "status": "new"}');
  await reopenedDialog.getByRole('button', { name: 'Close' }).first().click();
  await expect(recordRow(page, '{"id":4,"status":"new"}')).toBeVisible();
});

test('produces with an older version of a subject, which a reopened draft keeps', async ({
  registryCluster: cluster,
  page,
}) => {
  const [ui, registry] = [cluster.ready.uiUrl ?? '', cluster.ready.schemaRegistryUrl ?? ''];
  const fields = [
    { name: 'id', type: 'int' },
    { name: 'note', type: 'string', default: 'new' },
  ];
  for (const count of [1, 2]) {
    const schema = JSON.stringify({ type: 'record', name: 'Ticket', fields: fields.slice(0, count) });
    await registerSchema(registry, 'tickets-value', { schema });
  }
  await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'tickets', 1, 1);
  await page.goto(`${ui}#/messages/tickets`);
  const dialog = await openProduce(page, 'tickets');
  const version = dialog.getByLabel('Schema version of the value');
  await expect(version).toHaveValue('2');
  await version.selectOption('1');
  await expect(version).toHaveValue('1');
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"id": 7}');
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await page.getByRole('button', { name: 'Produce' }).first().click();
  await produce(dialog, '{"id": 7}');
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await expect(recordRow(page, '{"id":7}')).toBeVisible();
});
