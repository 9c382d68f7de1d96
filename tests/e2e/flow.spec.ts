// Tests the Flow screen and the lists of producers on real brokers, with a client that exits before the page is opened.

import { expect } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { openScreen } from './pages/navigation.ts';

test.setTimeout(150_000);

test('Flow shows a producer that has exited, links to its pages, and marks a topic whose broker was killed', async ({
  cluster,
  page,
}) => {
  const topic = 'orders.DLT';
  const kafka = createKafkaJsClient(cluster.ready.bootstrap, 'dead-letter-writer');
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  await admin.createTopics({
    waitForLeaders: false,
    topics: [{ topic, replicaAssignment: [{ partition: 0, replicas: [2] }] }],
  });
  await cluster.until('the topic has a leader', ({ partitions }) =>
    partitions.some((each) => each.topic === topic && each.leader === 2),
  );
  await cluster.untilMetadataPropagated();
  await producer.send({ topic, messages: [{ value: 'rejected' }] });
  await admin.setOffsets({ groupId: 'repair', topic, partitions: [{ partition: 0, offset: '0' }] });
  await Promise.all([admin.disconnect(), producer.disconnect()]);

  await page.goto(cluster.ready.uiUrl ?? '');
  await openScreen(page, 'Topics', 'Flow');
  const card = (column: string) =>
    page.getByRole('region', { name: 'Flow map' }).getByRole('group', { name: column }).getByRole('link');
  await expect(card('Producers')).toContainText(/dead-letter-writer.*orders\.DLT/s);
  await expect(card('Groups')).toContainText(/repair.*lag 1/s);
  await expectAccessible(page, 'flow');

  await card('Topics').click();
  await page.getByRole('tab', { name: 'Groups and producers' }).click();
  await page.getByRole('row', { name: /dead-letter-writer/ }).click();
  await expect(page.getByRole('grid', { name: 'Producers' })).toContainText(/dead-letter-writer\s*orders\.DLT/);

  await openScreen(page, 'Topics', 'Flow');
  await expect(card('Topics')).toContainText('1 partition');
  await cluster.broker('kill', 2);
  await expect(card('Topics')).toContainText('1 of 1 unavailable');
});
