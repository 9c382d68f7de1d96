// Tests the message generator through the UI. The first run generates from an Avro schema and is stopped manually. The
// second generates from a template and ends at its time limit.

import { expect } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/shared-cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { chooseTopicAction } from './pages/navigation.ts';

const order = JSON.stringify({
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'customerId', type: 'string' },
    { name: 'email', type: 'string' },
    { name: 'amount', type: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 } },
  ],
});

test('generates messages from a schema and from a template at the requested rate', async ({
  registryCluster: cluster,
  page,
}) => {
  const [ui, registry] = [cluster.ready.uiUrl ?? '', cluster.ready.schemaRegistryUrl ?? ''];
  await registerSchema(registry, 'orders-value', { schema: order });
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  for (const topic of ['orders', 'notes']) await createTopic(kafka, topic, 3, 1);

  await page.goto(`${ui}#/messages/orders`);
  await chooseTopicAction(page, 'Generate');
  const dialog = page.getByRole('dialog', { name: 'Generate records into orders' });
  await expect(dialog.getByLabel('Example')).toContainText('@example');
  await expect(dialog.getByLabel('Key', { exact: true })).toHaveValue('field:customerId');
  await expectAccessible(page, '', '[role="dialog"]');
  await expect(dialog).toContainText('Continues if you close this page.');
  await dialog.getByRole('button', { name: 'One hot key' }).click();
  await dialog.getByLabel('Records per second').fill('200');
  await dialog.getByRole('button', { name: 'Start' }).click();
  const bar = page.getByRole('region', { name: 'Running jobs' });
  await expect(bar).toContainText('The generator for orders is running');
  await page.reload();
  // The achieved rate must be within about 10 % of the requested 200/s.
  await expect(bar.getByText(/\b(?:1[89]\d|20\d|21\d)\/s of 200\/s wanted, [\d,]+ written/)).toBeVisible();
  await page.getByRole('button', { name: 'Refresh' }).first().click();
  await expect(page.getByRole('row', { name: /customer-\d+.*[a-z.]+@example/ }).first()).toBeVisible();
  await expectAccessible(page);
  const notices = page.getByRole('region', { name: 'Notices' });
  const noticesBottom = await notices.evaluate((list) => list.getBoundingClientRect().bottom);
  expect((await bar.boundingBox())?.y).toBeGreaterThan(noticesBottom);
  await bar.getByRole('button', { name: 'Stop' }).click();
  await expect(notices).toContainText(/The generator for orders has ended\. [\d,]+ records written/);
  await expect(bar).toBeHidden();

  await page.goto(`${ui}#/topics/notes`);
  await page.getByRole('button', { name: 'Actions for topic notes' }).click();
  await page.getByRole('menuitem', { name: 'Generate records…' }).click();
  const notes = page.getByRole('dialog', { name: 'Generate records into notes' });
  await notes.getByRole('textbox', { name: 'Template' }).fill('{"at": "{{city}}", "n": {{5..5}}, "of": "{{key}}"}');
  await expect(notes.getByLabel('Example')).toContainText('"n": 5');
  await notes.getByLabel('Duration in seconds').fill('1');
  await notes.getByLabel('Records per second').fill('50');
  await notes.getByRole('button', { name: 'Start' }).click();
  await expect(notices).toContainText('The generator for notes has ended. 50 records written.');
});
