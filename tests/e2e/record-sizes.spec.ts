// Tests large messages (up to 15 MB) through the UI on a real cluster. Their bytes must stay intact when they are
// produced, read, exported and copied. It also tests reading past deleted records.

import { expect, type Locator, type Page } from '@playwright/test';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { parseJsonRecord } from '../../main/serde/records/record-text.ts';
import { test } from '../support/shared-cluster.ts';
import { createTopic, createKafkaJsClient } from '../support/kafkajs.ts';
import { chooseTopicAction } from './pages/navigation.ts';

const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
const values = [Buffer.from('ten bytes!'), randomBytes(1_000_000), Buffer.from(randomBytes(7_500_000).toString('hex'))];
const hashes = values.map(hashOf);

async function downloadFile(page: Page, button: Locator): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return download.path();
}

/** Exports the topic through the UI and returns the hashes of all values in offset order. */
async function exportedHashes(page: Page): Promise<string[]> {
  await chooseTopicAction(page, 'Export');
  const dialog = page.getByRole('dialog', { name: 'Export records' });
  await dialog.getByRole('button', { name: 'All', exact: true }).click();
  const path = await downloadFile(page, dialog.getByRole('button', { name: 'Save' }));
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  const records = readFileSync(path, 'utf8').trimEnd().split('\n').map(parseJsonRecord);
  return records
    .toSorted((a, b) => Number(a.offset) - Number(b.offset))
    .map(({ value }) => hashOf(value ?? Buffer.of()));
}

test('messages of 10 bytes, 1 MB and 15 MB stay intact when produced, read, exported, produced again and copied', async ({
  cluster,
  page,
}) => {
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const configEntries = [{ name: 'max.message.bytes', value: '16000000' }];
  const topics = ['large', 'target'].map((topic) => ({ topic, numPartitions: 1, configEntries }));
  await admin.createTopics({ waitForLeaders: true, topics: [...topics, { topic: 'small', numPartitions: 1 }] });
  await admin.disconnect();

  await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/large`);
  const grid = page.getByRole('grid', { name: 'Records of large' });
  const produce = page.getByRole('dialog', { name: 'Produce to' });
  await page.getByRole('button', { name: 'Produce', exact: true }).click();
  for (const [offset, buffer] of values.entries()) {
    await produce.getByLabel('Key', { exact: true }).fill(`key-${offset}`);
    // Playwright copies a buffer into the page through Base64, whereas the browser reads a file itself.
    const file = test.info().outputPath(`value-${offset}`);
    writeFileSync(file, buffer);
    await produce.getByLabel('From a file').setInputFiles(file);
    await produce.getByRole('button', { name: 'Produce' }).click();
    await expect(produce.getByRole('status')).toContainText(`offset ${offset}`);
  }
  await produce.getByRole('button', { name: 'Close' }).first().click();

  const details = page.getByRole('complementary', { name: 'Selected record' });
  for (const [offset, hash] of hashes.entries()) {
    await grid.getByRole('row', { name: new RegExp(`key-${offset}`) }).click();
    await expect(details.getByText(`@ ${offset}`)).toBeVisible();
    const [save, load] = ['Save', 'Load all'].map((name) => details.getByRole('button', { name, exact: true }));
    if (save === undefined || load === undefined) throw new Error('two names, two buttons');
    await expect(save.or(load)).toBeVisible();
    if (await load.isVisible()) await load.click();
    expect(hashOf(readFileSync(await downloadFile(page, save)))).toBe(hash);
  }
  expect(await exportedHashes(page)).toEqual(hashes);

  await page.getByRole('button', { name: 'Produce again…' }).click();
  await expect(produce.getByText(/sent unchanged/)).toBeVisible();
  await produce.getByRole('button', { name: 'Produce' }).click();
  await expect(produce.getByRole('status')).toContainText('offset 3');
  await produce.getByRole('button', { name: 'Close' }).first().click();

  await expect(grid.getByRole('row', { name: /key-\d/ })).toHaveCount(4);
  for (const row of await grid.getByRole('checkbox').all()) await row.check();
  const send = page.getByRole('dialog', { name: 'Send 4 records' });
  await page.getByRole('button', { name: 'Send to…' }).click();
  await send.getByLabel('Topic', { exact: true }).selectOption('small');
  await send.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(send.getByRole('alert')).toContainText('MESSAGE_TOO_LARGE');
  await send.getByLabel('Topic', { exact: true }).selectOption('target');
  await send.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(send.getByText('4 records written to target')).toBeVisible();
  await send.getByRole('button', { name: 'Show them' }).click();
  await expect(page.getByRole('grid', { name: 'Records of target' }).getByRole('row')).toHaveCount(5);
  expect((await exportedHashes(page)).toSorted()).toEqual([...hashes, hashes[2]].toSorted());
});

test('exports a hundred messages of 90 KB without truncation', async ({ cluster, page }) => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'reports', 3, 1);
  const messages = Array.from({ length: 100 }, () => ({ value: randomBytes(90_000) }));
  const producer = kafka.producer();
  await producer.connect();
  for (const message of messages) await producer.send({ topic: 'reports', messages: [message] });
  await producer.disconnect();

  await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/reports`);
  await expect(page.getByRole('grid', { name: 'Records of reports' }).getByRole('row').nth(1)).toBeVisible();
  expect((await exportedHashes(page)).toSorted()).toEqual(messages.map(({ value }) => hashOf(value)).toSorted());
});

test('reports the missing offsets when records are deleted before they can be paged or exported', async ({
  cluster,
  page,
}) => {
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  await admin.createTopics({ waitForLeaders: true, topics: [{ topic: 'trimmed', numPartitions: 1 }] });
  // Each batch fills exactly one page of the list (200 records). The second page then needs a new fetch, because
  // nothing is left over from the first.
  const messages = Array.from({ length: 200 }, () => ({ value: 'x'.repeat(2000) }));
  for (let batch = 0; batch < 8; batch++) await producer.send({ topic: 'trimmed', messages });
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/trimmed?from=oldest`);
  const next = page.getByRole('button', { name: 'Next 200' });
  await expect(next).toBeVisible();
  // Load the topic's metadata first, because kafkajs needs it to delete records.
  await admin.fetchTopicOffsets('trimmed');
  await admin.deleteTopicRecords({ topic: 'trimmed', partitions: [{ partition: 0, offset: '1500' }] });
  // The export must include a record that arrives after the list was loaded.
  await producer.send({ topic: 'trimmed', messages: [{ partition: 0, value: 'late' }] });
  await Promise.all([admin.disconnect(), producer.disconnect()]);

  await chooseTopicAction(page, 'Export');
  const dialog = page.getByRole('dialog', { name: 'Export records' });
  await dialog.getByRole('button', { name: 'All', exact: true }).click();
  await downloadFile(page, dialog.getByRole('button', { name: 'Save' }));
  await expect(dialog).toContainText('101 records sent to the browser');
  await expect(dialog).not.toContainText('Range: offsets');
  await dialog.getByRole('button', { name: 'Close' }).first().click();

  await next.click();
  await expect(page.getByText('Deleted before they could be read: offsets 200 to 1499 of partition 0.')).toBeVisible();
});
