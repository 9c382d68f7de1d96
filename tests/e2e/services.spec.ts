// Tests the Services screen and the lists of producers on real brokers, with a client that disconnects before the page is opened.

import { expect } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { openScreen } from './pages/navigation.ts';

test.setTimeout(150_000);

test('Services shows a producer that has disconnected, links to its pages, and marks a topic whose broker was killed', async ({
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
  const repairer = createKafkaJsClient(cluster.ready.bootstrap, 'repairer').admin();
  await repairer.connect();
  await repairer.setOffsets({ groupId: 'repair', topic, partitions: [{ partition: 0, offset: '0' }] });
  await Promise.all([admin.disconnect(), producer.disconnect(), repairer.disconnect()]);

  await page.goto(cluster.ready.uiUrl ?? '');
  await openScreen(page, 'Cluster', 'Services');
  const map = page.getByRole('region', { name: 'Map of services' });
  const pill = map.getByRole('group', { name: 'Topics' }).getByRole('link');
  const bar = page.getByRole('region', { name: 'Selected service' });
  await map.getByRole('button', { name: /^dead-letter-writer/ }).click();
  await expect(bar).toContainText(/Writes\s*orders\.DLT, with acks=all/);
  await expect(bar.getByRole('link', { name: /^Show the/ })).toBeVisible();
  await map.getByRole('button', { name: /lag 1/i }).click();
  await expect(bar.getByRole('link', { name: 'group repair' })).toBeVisible();
  await expectAccessible(page, 'services');

  await pill.click();
  await page.getByRole('tab', { name: 'Groups and producers' }).click();
  await page.getByRole('row', { name: /dead-letter-writer/ }).click();
  await expect(page.getByRole('grid', { name: 'Producers' })).toContainText(/dead-letter-writer.*orders\.DLT/s);

  await openScreen(page, 'Cluster', 'Services');
  await expect(pill).toHaveText(/^\s*orders\.DLT\s*[\d.]+\/s\s*$/);
  await cluster.broker('kill', 2);
  await expect(pill).toContainText('1 of 1 unavailable');
});
