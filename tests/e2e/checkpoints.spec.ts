// Tests saving, restoring and undoing a checkpoint in the app, on real brokers.

import { expect } from '@playwright/test';
import { createKafkaJsClient, createTopic, startRetryingProducer } from '../support/kafkajs.ts';
import { test } from '../support/ui-cluster.ts';

test('restoring a checkpoint names the connected clients, removes a later topic, and can be undone', async ({
  cluster,
  page,
}) => {
  test.setTimeout(150_000);
  const kafka = createKafkaJsClient(cluster.ready.bootstrap, 'checkout');
  const restarted = { timeout: 60_000 };
  const openCheckpoints = async () => {
    await page.getByRole('button', { name: /show its menu/ }).click();
    await page.getByRole('menuitem', { name: 'Checkpoints…' }).click();
  };
  await createTopic(kafka, 'early', 1);
  await page.goto(cluster.uiUrl);
  await page.getByRole('link', { name: 'Topics' }).first().click();
  await openCheckpoints();
  await page.getByLabel('New checkpoint').fill('clean');
  await page.getByRole('button', { name: 'Save checkpoint' }).click();
  await expect(page.getByText('Saved the checkpoint “clean”.')).toBeVisible(restarted);

  await createTopic(kafka, 'later', 1);
  const laterTopic = page.getByRole('row', { name: /later/ });
  await expect(laterTopic).toBeVisible();
  const producer = await startRetryingProducer(kafka);
  await openCheckpoints();
  await page.getByRole('button', { name: 'Restore clean' }).click();
  await expect(page.getByRole('dialog')).toContainText(/Stop these clients first.*checkout/);
  await producer.disconnect();
  await page.getByRole('button', { name: 'Restore', exact: true }).click();
  await expect(page.getByText('Restored the checkpoint “clean”.')).toBeVisible(restarted);
  await expect(page.getByRole('row', { name: /early/ })).toBeVisible();
  await expect(laterTopic).toBeHidden();

  await openCheckpoints();
  await page.getByRole('button', { name: 'Undo restore…' }).click();
  await page.getByRole('button', { name: 'Undo restore', exact: true }).click();
  await expect(laterTopic).toBeVisible(restarted);
});
