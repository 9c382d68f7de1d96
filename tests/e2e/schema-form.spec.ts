// Tests entering a value in a schema-based form. The form and the JSON editor must show the same value, whichever was
// edited last.

import { expect, type Locator, type Page } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/shared-cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { recordRow } from './pages/record-rows.ts';

const order = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'long', doc: 'Never used twice' },
    { name: 'note', type: ['null', 'string'], default: null },
    { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 } },
    { name: 'status', type: { type: 'enum', name: 'Status', symbols: ['NEW', 'SENT'] }, default: 'NEW' },
    { name: 'ref', type: ['string', 'int'] },
    { name: 'address', type: { type: 'record', name: 'Address', fields: [{ name: 'city', type: 'string' }] } },
    { name: 'tags', type: { type: 'array', items: 'string' } },
    { name: 'counts', type: { type: 'map', values: 'int' }, default: {} },
  ],
});

async function openProduce(page: Page, url: string, topic: string): Promise<Locator> {
  await page.goto(`${url}#/messages/${topic}`);
  await page.getByRole('button', { name: 'Produce' }).first().click();
  return page.getByRole('dialog', { name: `Produce to ${topic}` });
}

test('the form and the JSON editor of a value stay in sync', async ({ registryCluster: cluster, page }) => {
  const [ui, registry] = [cluster.ready.uiUrl ?? '', cluster.ready.schemaRegistryUrl ?? ''];
  await registerSchema(registry, 'orders-value', { schema: order });
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  for (const topic of ['orders', 'plain']) await createTopic(kafka, topic, 1, 1);

  const dialog = await openProduce(page, ui, 'orders');
  const view = dialog.getByRole('group', { name: 'Editor of the value' });
  await view.getByRole('button', { name: 'Form' }).click();
  const form = dialog.getByRole('group', { name: 'Form of the value' });
  await expect(form.getByText('decimal, 20 digits, 2 after the decimal point')).toBeVisible();
  await expect(form.getByText('Never used twice')).toBeVisible();
  const field = (name: string): Locator => form.getByRole('textbox', { name, exact: true });
  await field('id').fill('9007199254740993');
  await field('id').press('Enter');
  await expect(form.getByRole('combobox', { name: 'Type of note' })).toBeFocused();
  await field('amount').fill('0.10');
  await field('ref').fill('12');
  await field('address.city').fill('Zürich');
  await form.getByRole('button', { name: 'Item of tags' }).click();
  await field('tags[0]').fill('new');
  // Enter adds the next item instead of submitting the dialog.
  await field('tags[0]').press('Enter');
  await expect(field('tags[1]')).toBeFocused();
  await form.getByRole('combobox', { name: 'Type of note' }).selectOption('string');
  await expect(field('note')).toHaveAttribute('placeholder', 'empty');
  await expectAccessible(page, '', '[role="dialog"]');

  await view.getByRole('button', { name: 'JSON' }).click();
  const json = dialog.getByRole('textbox', { name: 'Value' });
  await expect(json).toContainText('"id": 9007199254740993');
  await expect(json).toContainText('"note": ""');
  await json.fill(
    '{"id": 9007199254740993, "amount": 12.30, "ref": "x", "address": {"city": "Oslo"}, "tags": [], "odd": 1}',
  );
  await view.getByRole('button', { name: 'Form' }).click();
  await expect(field('amount')).toHaveValue('12.30');
  await expect(form.getByText('not in the schema')).toBeVisible();
  await expect(dialog.getByText('Order has no field "odd"')).toBeVisible();
  await form.getByRole('button', { name: 'Remove odd' }).click();
  await form.getByRole('combobox', { name: 'status', exact: true }).selectOption('SENT');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByText(/^Partition 0, offset 0, in/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  const written =
    '{"id":9007199254740993,"note":null,"amount":"12.30","status":"SENT","ref":"x","address":{"city":"Oslo"},"tags":[],"counts":{}}';
  await expect(recordRow(page, written)).toBeVisible();
});

test('encodes messages with a pasted schema when there is no registry', async ({ cluster, page }) => {
  await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'plain', 1, 1);
  const dialog = await openProduce(page, cluster.ready.uiUrl ?? '', 'plain');
  await dialog.getByRole('combobox', { name: 'Value as' }).selectOption('Paste a schema…');
  const schemas = page.getByRole('dialog', { name: 'Manage saved schemas' });
  await schemas.getByLabel('Name').fill('person');
  await schemas.getByLabel('Language').selectOption('Protobuf (.proto)');
  await schemas
    .getByRole('textbox', { name: 'Schema' })
    .fill('syntax = "proto3"; message Person { string name = 1; int64 id = 2; }');
  await schemas.getByRole('button', { name: 'Save and use' }).click();
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"name": "Ada", "id": 9007199254740993}');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByText(/^Partition 0, offset 0, in/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await page.getByRole('button', { name: 'Read options' }).click();
  await page.getByLabel('Read values as').selectOption('person (Protobuf)');
  const row = recordRow(page, '{"name":"Ada","id":9007199254740993}');
  await row.click();
  await page.getByRole('button', { name: /Produce again/ }).click();
  await expect(dialog.getByRole('textbox', { name: 'Value' })).toContainText('"name": "Ada"');
});
