// Tests a local cluster's schema registry through the UI: checking compatibility, showing the changes between versions,
// and decoding messages by their schema id.

import { expect, test } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { recordRow } from './pages/record-rows.ts';

const avro = (...fields: object[]) => JSON.stringify({ type: 'record', name: 'Order', fields });
const id = { name: 'id', type: 'long' };
const note = { name: 'note', type: 'string' };

test('a schema can be registered, evolved compatibly and used to decode messages', async ({ page }) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
  try {
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/schemas`);
    await page.getByRole('button', { name: 'Register a schema…' }).first().click();
    const dialog = page.getByRole('dialog');
    const editor = dialog.getByRole('textbox', { name: 'Schema' });
    await dialog.getByLabel('Subject').fill('orders-value');
    await editor.fill(avro(id));
    await expect(dialog.getByText('Compatible.')).toBeVisible();
    await expectAccessible(page, '', '[role="dialog"]');
    await dialog.getByRole('button', { name: 'Register schema' }).click();
    await expect(page.getByRole('heading', { name: 'orders-value' })).toBeVisible();

    await page.getByRole('button', { name: 'New version…' }).click();
    await editor.fill(avro(id, note));
    await expect(dialog.getByText('Not compatible with version 1:')).toBeVisible();
    await expect(dialog.getByText(/field "note" has no default/)).toBeVisible();
    await expect(dialog.getByRole('button', { name: 'Register version' })).toBeDisabled();
    await editor.fill(avro(id, { ...note, default: '' }));
    await dialog.getByRole('button', { name: 'Register version' }).click();
    await expect(page.getByText('note: string, default ""')).toBeVisible();
    await expect(page.getByRole('link', { name: /Version 2/ })).toBeVisible();
    await expectAccessible(page);

    const level = page.getByLabel('Compatibility');
    await expect(level.getByRole('option', { name: 'BACKWARD (default)' })).toBeAttached();
    await level.selectOption('FULL');
    await page.getByRole('button', { name: 'Revert to default' }).click();
    await expect(page.getByText('orders-value now uses the default.')).toBeVisible();
    await expect(level).toHaveValue('default');

    const kafka = createKafkaJsClient(cluster.ready.bootstrap);
    await createTopic(kafka, 'orders', 1, 1);
    const producer = kafka.producer();
    await producer.connect();
    // Magic byte 0, schema id 2, then 5 and "hi" in Avro's binary encoding.
    const short = Buffer.from('00000000020a046869', 'hex');
    const long = Buffer.concat([Buffer.from('00000000020ad00f', 'hex'), Buffer.alloc(1000, 'x')]);
    await producer.send({ topic: 'orders', messages: [{ value: short }, { value: long }] });
    await producer.disconnect();
    await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/orders`);
    await expect(recordRow(page, '{"id":5,"note":"hi"}')).toBeVisible();
    await expect(recordRow(page, '{"id":5,"note":"xxx')).toBeVisible();
  } finally {
    await cluster.down();
  }
});
