// Tests that the UI treats the schema registry's topic `_schemas` as internal, although Kafka's metadata does not mark
// it as internal.

import { expect, test } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { countWebSocketFrames } from '../support/count-frames.ts';
import { navigateToHash } from '../support/go-in-page.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { chooseTopicAction } from './pages/navigation.ts';

test('the _schemas topic is not selected by default, and writes to the topic require confirmation', async ({
  page,
}) => {
  const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--schema-registry');
  try {
    await registerSchema(cluster.ready.schemaRegistryUrl ?? '', 'other-value', { schema: '"string"' });
    await createTopic(createKafkaJsClient(cluster.ready.bootstrap), 'invoices', 1, 1);
    const produced = countWebSocketFrames(page, '"messages.produce"');

    await page.goto(`${cluster.ready.uiUrl ?? ''}#/topics`);
    await expect(page.getByRole('row', { name: /invoices/ })).toBeVisible();
    await expect(page.getByRole('row', { name: /_schemas/ })).toBeHidden();
    await navigateToHash(page, '#/messages');
    await expect(page.getByRole('grid', { name: 'Records of invoices' })).toBeVisible();
    await navigateToHash(page, '#/settings?section=snippets');
    await expect(page.getByLabel(/^Code for/)).toContainText('"invoices"');
    await expect(page.getByLabel(/^Code for/)).not.toContainText('_schemas');

    await navigateToHash(page, '#/messages/_schemas');
    const dialog = page.getByRole('dialog');
    const consent = dialog.getByRole('checkbox', { name: 'Write to _schemas anyway' });
    for (const action of ['Generate', 'Import']) {
      await chooseTopicAction(page, action);
      await expect(consent).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
    }
    await page.getByRole('button', { name: 'Produce', exact: true }).click();
    await dialog.getByRole('button', { name: 'Produce' }).click();
    await expect(dialog.getByRole('alert')).toContainText('Nothing was written');
    await expectAccessible(page, '', '[role="dialog"]');
    await consent.check();
    await dialog.getByRole('textbox', { name: 'Key', exact: true }).fill('compacted topics need a key');
    await dialog.getByRole('button', { name: 'Produce' }).click();
    await expect(dialog.getByText(/^Partition 0, offset \d+, in/)).toBeVisible();
    expect(produced.sent).toBe(1);
  } finally {
    await cluster.down();
  }
});
