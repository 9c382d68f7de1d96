// Tests reassignments, topics, configs, messages and segments through the UI on real brokers. The results are
// cross-checked with kafkajs, an independent client.

import { expect, test as base } from '@playwright/test';
import { longTimeouts, TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';

/** Both tests share one cluster, and each uses its own topic. */
const test = base.extend<object, { cluster: TestCluster }>({
  cluster: [
    async ({}, use) => {
      const cluster = await TestCluster.up('--ui', '--ephemeral', ...longTimeouts);
      await use(cluster);
      await cluster.down();
    },
    { scope: 'worker', timeout: 90_000 },
  ],
});

test.setTimeout(150_000);

test('kafkajs sees a reassignment made in the UI, and the throttle is removed afterwards', async ({
  cluster,
  page,
}) => {
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  await admin.createTopics({
    waitForLeaders: true,
    topics: [{ topic: 'moving', replicaAssignment: [{ partition: 0, replicas: [1, 2] }] }],
  });
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/topics/moving`);
  await page.getByRole('button', { name: 'Actions for topic moving' }).click();
  await page.getByRole('menuitem', { name: 'Move replicas…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Partition 0 on broker 3').check();
  await dialog.getByLabel('Partition 0 on broker 1').uncheck();
  await dialog.getByLabel('Preferred leader of partition 0').selectOption('broker 3');
  await dialog.getByLabel('Throttle, MB/s').fill('5');
  await dialog.getByRole('button', { name: 'Move' }).click();
  const fetchReplicas = async () => {
    const { topics } = await admin.fetchTopicMetadata({ topics: ['moving'] });
    const [partition] = topics[0]?.partitions ?? [];
    return { replicas: partition?.replicas, isr: partition?.isr.toSorted() };
  };
  await expect.poll(fetchReplicas).toEqual({ replicas: [3, 2], isr: [2, 3] });
  await expect(dialog.getByRole('alert')).toHaveCount(0);
  // Leave the UI. The throttle must still be removed once the reassignment has ended.
  await page.goto('about:blank');
  const throttled = async () => {
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [
        { type: 2, name: 'moving', configNames: ['follower.replication.throttled.replicas'] },
        { type: 4, name: '3', configNames: ['follower.replication.throttled.rate'] },
      ],
    });
    return resources.map(({ configEntries }) => configEntries[0]?.configValue ?? '');
  };
  const unlimited = String(2n ** 63n - 1n);
  await expect.poll(async () => (await throttled()).map((value) => value.replace(unlimited, ''))).toEqual(['', '']);
  await admin.disconnect();
});

test('a topic, config and record created in the UI are visible to clients, and the segment view shows the record', async ({
  cluster,
  page,
}) => {
  await page.goto(`${cluster.ready.uiUrl ?? ''}#/topics`);
  await page.getByRole('button', { name: 'Create topic' }).first().click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('group', { name: 'Default configs' })).toContainText('retention.ms');
  await dialog.getByLabel('Name', { exact: true }).fill('shipments');
  await dialog.getByLabel('Replication factor').fill('4');
  // Validation shows Kafka's error before the form is submitted.
  await expect(dialog.getByRole('alert')).toContainText('INVALID_REPLICATION_FACTOR');
  await dialog.getByLabel('Replication factor').fill('3');
  await dialog.getByRole('button', { name: 'Create topic' }).click();
  await page
    .getByRole('grid', { name: 'Topics' })
    .getByRole('row', { name: /shipments/ })
    .click();

  await page.getByRole('tab', { name: 'Configs' }).click();
  await page.getByRole('textbox', { name: 'Filter configs' }).fill('retention.ms');
  await page.getByRole('row', { name: /^retention\.ms/ }).click();
  await page.getByLabel('Value', { exact: true }).fill('7200000');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Change anyway' }).click();
  await expect(page.getByRole('row', { name: /^retention\.ms 7200000 2 h this topic/ })).toBeVisible();
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  const admin = kafka.admin();
  await admin.connect();
  const described = await admin.describeConfigs({
    includeSynonyms: false,
    resources: [{ type: 2, name: 'shipments', configNames: ['retention.ms'] }],
  });
  expect(described.resources[0]?.configEntries[0]?.configValue).toBe('7200000');

  await page.getByRole('tab', { name: 'Records' }).click();
  await page.getByRole('button', { name: 'Produce' }).click();
  await dialog.getByLabel('Key', { exact: true }).fill('box-7');
  const choice = dialog.getByLabel('Partition', { exact: true }).locator('option').first();
  await expect(choice).toHaveText(/^By key: \d+$/);
  const byKey = await choice.textContent();
  await dialog.getByRole('textbox', { name: 'Value' }).fill('{"weight":12}');
  await dialog.getByLabel('Compression').selectOption('gzip');
  await dialog.getByRole('button', { name: 'Produce' }).click();
  await expect(dialog.getByRole('status')).toContainText(/Partition \d+, offset 0/);
  const partition = Number(/Partition (\d+)/.exec((await dialog.getByRole('status').textContent()) ?? '')?.[1]);
  expect(byKey).toBe(`By key: ${partition}`);
  await dialog.getByRole('button', { name: 'Close' }).first().click();

  const consumer = kafka.consumer({ groupId: 'outside' });
  await consumer.connect();
  await consumer.subscribe({ topic: 'shipments', fromBeginning: true });
  const read = await new Promise<{ partition: number; key: string; value: string }>((resolve) => {
    void consumer.run({
      eachMessage: async ({ partition: from, message }) =>
        resolve({ partition: from, key: String(message.key), value: String(message.value) }),
    });
  });
  expect(read).toEqual({ partition, key: 'box-7', value: '{"weight":12}' });
  await consumer.disconnect();
  await admin.disconnect();

  const filterInput = page.getByRole('combobox', { name: 'Filter expression' });
  await filterInput.fill('value.weight >= 12 and key == "box-7"');
  await filterInput.press('Enter');
  await page.getByRole('grid', { name: 'Records of shipments' }).getByRole('row', { name: /box-7/ }).click();
  await page.getByRole('button', { name: 'In segment' }).click();
  const fields = page.getByRole('list', { name: 'Fields of the header' });
  await expect(fields.getByRole('listitem').filter({ hasText: 'crc' })).toContainText('bytes; valid');
  await page.getByRole('button', { name: /^Records/ }).click();
  await expect(page.getByRole('grid', { name: 'Records of the batch' })).toContainText('{"weight":12}');
});
