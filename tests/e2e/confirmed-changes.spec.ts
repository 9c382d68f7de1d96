// Changes a cluster while a dialog is open, and checks with kafkajs that confirming does only what was previewed.

import { expect, test } from '@playwright/test';
import type { Admin } from 'kafkajs';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';

let cluster: TestCluster;
let client: WebSocketApiClient;
let admin: Admin;

test.beforeAll(async () => {
  cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts, '--brokers', '1', '--topic', 'orders:1');
  client = await WebSocketApiClient.connect(cluster.ready.uiUrl ?? '');
  admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
});
test.afterAll(async () => {
  await admin.disconnect();
  client.close();
  await cluster.down();
});

const topic = 'orders';
const groupId = 'billing';
const produce = (count: number) =>
  client.request('messages.produce', {
    topic,
    partition: 0,
    key: null,
    value: '',
    headers: [],
    compression: 'none',
    acks: -1,
    count,
  });
const commit = (offset: number) =>
  client.request('groups.reset', { groupId, topic, partitions: null, target: { to: 'offset', offset } });

test('a reset shows a new preview after a commit, and keeps its offsets while the log grows', async ({ page }) => {
  await produce(10);
  await commit(2);
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/groups/billing`);
  await page.getByRole('button', { name: 'Reset offsets…' }).click();
  const dialog = page.getByRole('dialog');
  const reset = dialog.getByRole('button', { name: 'Reset 1 partition' });
  await dialog.getByLabel('Position').selectOption('latest');
  await expect(dialog).toContainText('skip 8');
  await commit(4);
  await reset.click();
  await expect(dialog).toContainText('committed offset of orders-0 has changed');
  await expect(dialog).toContainText('skip 6');
  await produce(90);
  await reset.click();
  await expect(dialog).toBeHidden();
  expect(await admin.fetchOffsets({ groupId })).toMatchObject([{ partitions: [{ offset: '10' }] }]);
});

test('a refusal is not repeated as a notice after the user closes its dialog', async ({ page }) => {
  await produce(10);
  await commit(1);
  await page.goto(`${cluster.uiUrl}#/groups/billing`);
  const dialog = page.getByRole('dialog');
  const closeActions = [
    () => page.keyboard.press('Escape'),
    () => dialog.getByRole('button', { name: 'Cancel' }).click(),
    () => dialog.getByRole('button', { name: 'Close' }).click(),
  ];
  for (const [index, close] of closeActions.entries()) {
    await page.getByRole('button', { name: 'Reset offsets…' }).click();
    await dialog.getByLabel('Position').selectOption('latest');
    const [log] = await admin.fetchTopicOffsets(topic);
    await expect(dialog).toContainText(`skip ${Number(log?.high) - 1 - index}`);
    await commit(2 + index);
    await dialog.getByRole('button', { name: 'Reset 1 partition' }).click();
    await expect(dialog).toContainText('committed offset of orders-0 has changed');
    await close();
    await expect(dialog).toHaveCount(0);
    expect(await page.getByText('” failed').count()).toBe(0);
  }
});

test('Delete topic does not delete a later topic of the same name', async ({ page }) => {
  const create = () => client.request('topic.create', { topic: 'again', partitions: 1, configs: {} });
  await create();
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/topics/again`);
  await page.getByRole('button', { name: 'Actions for topic again' }).click();
  await page.getByRole('menuitem', { name: 'Delete topic' }).click();
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Delete topic' });
  await expect(confirm).toBeVisible();
  await admin.deleteTopics({ topics: ['again'] });
  await create();
  await expect(page.getByRole('dialog')).toContainText('Another client deleted or recreated again.');
  await expect(confirm).toBeDisabled();
});

test('Send to does not write to a target that was recreated after it was chosen', async ({ page }) => {
  const create = () => client.request('topic.create', { topic: 'target', partitions: 1, configs: {} });
  await create();
  await produce(1);
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/messages/orders`);
  await page
    .getByRole('grid', { name: /Records of/ })
    .getByRole('checkbox')
    .first()
    .check();
  await page.getByRole('button', { name: 'Send to…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Topic', { exact: true }).selectOption('target');
  const option = dialog.locator('option[value="target"]');
  await admin.deleteTopics({ topics: ['target'] });
  await expect(option).toHaveCount(0);
  await create();
  await expect(option).toHaveCount(1);
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(dialog).toContainText('was deleted and created again: this request changed nothing');
  expect(await admin.fetchTopicOffsets('target')).toMatchObject([{ high: '0' }]);
  // The refusal outlives a dialog that closes with its topic.
  await admin.deleteTopics({ topics: [topic] });
  await expect(page.getByRole('region', { name: 'Notices' })).toContainText('“Send” failed');
});
