// Tests that an open screen follows what other clients and failures do to the cluster, and keeps what the user typed.

import { expect, type Page, test } from '@playwright/test';
import kafkajs, { type Admin } from 'kafkajs';
import { TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { registerSchema } from '../support/schema-registry.ts';
import { recordRow } from './pages/record-rows.ts';

let cluster: TestCluster;
let admin: Admin;

test.beforeAll(async () => {
  const nodes = ['--brokers', '2', '--controllers', '1', '--config', 'auto.create.topics.enable=false'];
  cluster = await TestCluster.up('--ui', '--ephemeral', '--schema-registry', ...nodes);
  admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
});
test.afterAll(async () => {
  await admin.disconnect();
  await cluster.down();
});

async function untilBrokersKnow(topic: string, partitionCount: number): Promise<void> {
  for (const address of cluster.brokerAddresses) {
    await expect(async () => {
      const client = createKafkaJsClient(address).admin();
      await client.connect();
      const offsets = await client.fetchTopicOffsets(topic).finally(() => client.disconnect());
      expect(offsets).toHaveLength(partitionCount);
    }).toPass();
  }
}

async function createTopic(topic: string): Promise<void> {
  const configEntries = [
    { name: 'unclean.leader.election.enable', value: 'true' },
    { name: 'min.insync.replicas', value: '1' },
  ];
  const replicaAssignment = [{ partition: 0, replicas: [1, 2] }];
  await admin.createTopics({ topics: [{ topic, replicaAssignment, configEntries }], waitForLeaders: false });
  await untilBrokersKnow(topic, 1);
}

async function produce(topic: string, prefix: string, count: number, partition = 0): Promise<void> {
  const producer = createKafkaJsClient(cluster.ready.bootstrap).producer({ allowAutoTopicCreation: false });
  await producer.connect();
  await producer.send({
    topic,
    messages: Array.from({ length: count }, (_, index) => ({ partition, value: `${prefix}-${index}` })),
  });
  await producer.disconnect();
}

const rows = (page: Page, hasText: string | RegExp) => page.getByRole('row').filter({ hasText });

async function openTail(page: Page, topic: string): Promise<void> {
  await page.goto(`${cluster.uiUrl}#/messages/${topic}?from=live`);
  await expect(page.locator('[data-tip$="scanned"]')).toBeVisible();
}

test('a tail follows an added partition and a recreated topic', async ({ page }) => {
  await createTopic('orders');
  await openTail(page, 'orders');
  await admin.createPartitions({ topicPartitions: [{ topic: 'orders', count: 2 }] });
  await untilBrokersKnow('orders', 2);
  await produce('orders', 'old', 3, 1);
  await expect(rows(page, 'old-')).toHaveCount(3);

  await admin.deleteTopics({ topics: ['orders'] });
  await createTopic('orders');
  await produce('orders', 'new', 5);
  await expect(rows(page, 'new-')).toHaveCount(5);
  await expect(rows(page, 'old-')).toHaveCount(0);
  await expect(page.getByText('it was deleted and created again')).toBeVisible();
});

test('a tail that was opened before its topic existed shows the first records', async ({ page }) => {
  await page.goto(`${cluster.uiUrl}#/messages/awaited?from=live`);
  await expect(page.getByText('There is no topic awaited')).toBeVisible();
  // While the view is paused, the records are written before the page learns of their topic.
  await page.getByRole('button', { name: 'Live', exact: true }).click();
  await createTopic('awaited');
  await produce('awaited', 'first', 3);
  await page.getByRole('button', { name: 'Paused', exact: true }).click();
  await expect(rows(page, 'first-')).toHaveCount(3);
  await expect(page.getByText('it was deleted and created again')).toHaveCount(0);
});

async function openTopicDialog(page: Page, topic: string, name: string): Promise<void> {
  await page.getByRole('button', { name: `Actions for topic ${topic}` }).click();
  await page.getByRole('menuitem', { name }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
}

test('the page stays usable after a topic is recreated under an open dialog', async ({ page }) => {
  await createTopic('covered');
  await page.goto(`${cluster.uiUrl}#/messages/covered`);
  await openTopicDialog(page, 'covered', 'Add partitions…');
  await admin.deleteTopics({ topics: ['covered'] });
  await createTopic('covered');
  await expect(page.getByText('it was deleted and created again')).toBeVisible();
  await openTopicDialog(page, 'covered', 'Delete topic');
});

test('the import dialog keeps its text when the topic is recreated, until it is imported', async ({ page }) => {
  await createTopic('imported');
  await page.goto(`${cluster.uiUrl}#/messages/imported`);
  await openTopicDialog(page, 'imported', 'Import records…');
  const field = page.getByRole('dialog').getByRole('textbox', { name: 'Records', exact: true });
  await field.fill('first\nsecond');
  await admin.deleteTopics({ topics: ['imported'] });
  await createTopic('imported');
  await expect(page.getByText('Import records still has your text.')).toBeVisible();
  await openTopicDialog(page, 'imported', 'Import records…');
  await expect(field).toHaveValue('first\nsecond');
  await page.getByRole('button', { name: 'Import 2' }).click();
  await expect(rows(page, '0 @ 1')).toBeVisible();
  expect(await admin.fetchTopicOffsets('imported')).toMatchObject([{ high: '2' }]);
  await page.keyboard.press('Escape');
  for (const name of ['Configs', 'Records']) await page.getByRole('tab', { name }).click();
  await openTopicDialog(page, 'imported', 'Import records…');
  await expect(field).toHaveValue('');
});

test('deleting everything keeps the records that arrived after the preview', async ({ page }) => {
  await createTopic('busy');
  await produce('busy', 'old', 20);
  await page.goto(`${cluster.uiUrl}#/messages/busy`);
  await expect(rows(page, 'old-19')).toBeVisible();
  await expect(page.getByText(/Records: \D*20/)).toBeVisible();
  await openTopicDialog(page, 'busy', 'Delete records…');
  await page.getByText('Everything', { exact: true }).click();
  await produce('busy', 'new', 7);
  await expect(page.getByText('Refresh (7 new)')).toBeVisible();
  await page.getByRole('button', { name: 'Delete records' }).click();
  await expect(page.getByText('20 since deleted')).toBeVisible();
  expect(await admin.fetchTopicOffsets('busy')).toMatchObject([{ low: '20', high: '27' }]);
  await admin.deleteTopicRecords({ topic: 'busy', partitions: [{ partition: 0, offset: '25' }] });
  await expect(page.getByText('Refresh (2 new)')).toBeVisible();
});

test('the config editor follows the cluster until the user types, and then keeps the text', async ({ page }) => {
  await createTopic('configs');
  const setRetention = (value: string) =>
    admin.alterConfigs({
      validateOnly: false,
      resources: [
        { type: kafkajs.ConfigResourceTypes.TOPIC, name: 'configs', configEntries: [{ name: 'retention.ms', value }] },
      ],
    });
  await page.goto(`${cluster.uiUrl}#/topics/configs?tab=configs&configs=overridden&config=retention.ms`);
  const field = page.getByRole('textbox', { name: 'Value' });
  await expect(field).toBeVisible();
  await setRetention('3600000');
  await expect(field).toHaveValue('3600000');
  await field.fill('123456');
  await setRetention('7200000');
  await expect(rows(page, '7200000')).toBeVisible();
  await admin.deleteTopics({ topics: ['configs'] });
  await createTopic('configs');
  await expect(page.getByText('it was deleted and created again')).toBeVisible();
  await expect(field).toHaveValue('123456');
});

test('a draft follows its subject, and cannot be sent while the subject is deleted', async ({ page }) => {
  const registryUrl = cluster.ready.schemaRegistryUrl ?? '';
  const register = (...names: string[]): Promise<number> => {
    const fields = names.map((name) => ({ name, type: 'int', default: 0 }));
    return registerSchema(registryUrl, 'drafts-value', {
      schema: JSON.stringify({ type: 'record', name: 'R', fields }),
    });
  };
  await createTopic('drafts');
  await register('a');
  await page.goto(`${cluster.uiUrl}#/messages/drafts`);
  await page.getByRole('button', { name: 'Produce' }).first().click();
  const dialog = page.getByRole('dialog');
  const submit = dialog.getByRole('button', { name: 'Produce', exact: true });
  await expect(dialog.getByRole('button', { name: 'Insert example' })).toBeVisible();
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"a": 1, "b": 2}');
  await expect(submit).toBeDisabled();
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await register('a', 'b');
  await page.getByRole('button', { name: 'Produce' }).first().click();
  await expect(submit).toBeEnabled();

  for (const query of ['', '?permanent=true'])
    await fetch(`${registryUrl}/subjects/drafts-value${query}`, { method: 'DELETE' });
  await expect(dialog).toContainText('drafts-value was deleted');
  await expect(submit).toBeDisabled();
  await register('a', 'b', 'added');
  await expect(dialog.getByLabel('Fields of the value')).toContainText('added');
  await submit.click();
  await expect(dialog).toContainText('Partition 0, offset 0');
  await page.keyboard.press('Escape');
  await expect(recordRow(page, '{"a":1,"b":2,"added":0}')).toBeVisible();
});

test('an error while rendering is shown, and the other screens still work', async ({ page }) => {
  await createTopic('rendering');
  let isCorrupted = false;
  await page.routeWebSocket(/\/api\?/, (socket) => {
    socket.connectToServer().onMessage((frame) => {
      socket.send(isCorrupted ? String(frame).replaceAll('"source":"default"', '"source":"corrupted"') : frame);
    });
  });
  await page.goto(`${cluster.uiUrl}#/topics/rendering?tab=configs`);
  await expect(rows(page, 'cleanup.policy')).toBeVisible();
  isCorrupted = true;
  await expect(page.getByRole('heading', { name: 'This screen could not be shown' })).toBeVisible();
  await page.getByRole('link', { name: 'Topics' }).click();
  await expect(rows(page, 'rendering')).toBeVisible();
});

test('a tail and a list mark the records that an unclean election removed', async ({ page, context }) => {
  await createTopic('unclean');
  await openTail(page, 'unclean');
  await produce('unclean', 'kept', 1);
  await cluster.broker('stop', 2);
  await produce('unclean', 'gone', 3);
  const list = await context.newPage();
  await list.goto(`${cluster.uiUrl}#/messages/unclean`);
  for (const each of [page, list]) await expect(rows(each, 'gone-')).toHaveCount(3);

  // While the tail is paused, the new log grows past its position, so no fetch is ever out of range.
  await page.getByRole('main').getByRole('button', { name: 'Pause' }).click();
  await cluster.broker('kill', 1);
  await cluster.broker('start', 2);
  await expect(rows(list, /lost.*gone-/s)).toHaveCount(3);
  await produce('unclean', 'new', 7);
  await page.getByRole('main').getByRole('button', { name: 'Resume' }).click();
  await expect(rows(page, 'new-')).toHaveCount(7);
  await expect(rows(page, /lost.*gone-/s)).toHaveCount(3);
  await expect(rows(page, 'lost')).toHaveCount(3);
});
