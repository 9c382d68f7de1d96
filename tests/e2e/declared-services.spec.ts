// Follows a user from a project with services to the stack trace of one that crashes, and to the record that caused it.

import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test as base } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { createTemporaryDirectory, longTimeouts, TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';

const paymentsSource = `
  const { Kafka } = require(${JSON.stringify(createRequire(import.meta.url).resolve('kafkajs'))});
  const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','), logLevel: 0 });
  const consumer = kafka.consumer({ groupId: 'billing', sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 200 });
  const eachMessage = async ({ message }) => {
    try {
      console.log('paid order', JSON.parse(message.value).id);
    } catch (error) {
      console.error(error.stack);
      process.exit(3);
    }
  };
  process.on('SIGTERM', () => consumer.disconnect().then(() => process.exit()));
  consumer.subscribe({ topic: 'orders', fromBeginning: true }).then(() => consumer.run({ eachMessage, autoCommitThreshold: 1 }));`;

const writeProject = (idleText: string): string => `
name: shop
cluster: { brokers: 1 }
topics:
  orders: { partitions: 1 }
services:
  payments: { command: [${JSON.stringify(process.execPath)}, payments.cjs] }
  idle: { command: [${JSON.stringify(process.execPath)}, -e, 'console.log("${idleText}"); setInterval(Date, 1e6)'] }
`;

const test = base.extend<{ project: { readonly app: TestCluster; readonly file: string } }>({
  project: async ({}, use) => {
    const directory = createTemporaryDirectory();
    const file = join(directory.path, 'highwater.yaml');
    writeFileSync(join(directory.path, 'payments.cjs'), paymentsSource);
    writeFileSync(file, writeProject('first version'));
    const app = await TestCluster.app('--no-demo', '--file', file, ...longTimeouts);
    await use({ app, file });
    await app.down();
    directory.remove();
  },
});

test('a project opens on Services, which starts them after consent and shows a crash beside its record', async ({
  project: { app, file },
  page,
}) => {
  const map = page.getByRole('region', { name: 'Map of services' });
  const bar = page.getByRole('region', { name: 'Selected service' });
  const card = (name: string) => map.getByRole('button', { name: new RegExp(`^${name}`) });
  await page.goto(app.uiUrl);
  await expect(card('payments')).toContainText('Stopped');
  await page.getByRole('button', { name: 'Start all', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText('payments.cjs');
  await page.getByRole('button', { name: 'Allow and start' }).click();

  await expect(card('idle')).toContainText(/Has not connected\s*127\.0\.0\.1:\d+/);
  await card('idle').click();
  await expect(bar).toContainText('first version');
  writeFileSync(file, writeProject('second version'));
  await page.getByRole('region', { name: 'Project file' }).getByRole('button', { name: 'Apply…' }).click();
  await page.getByRole('button', { name: 'Allow and apply' }).click();
  await expect(bar.getByRole('region', { name: 'Output of idle' })).toContainText('second version');
  await bar.getByRole('button', { name: 'Stop idle' }).click();
  await expect(card('idle')).toContainText('Stopped');
  await bar.getByRole('button', { name: 'Clear the selection' }).click();

  const producer = createKafkaJsClient(app.ready.bootstrap, 'checkout').producer();
  await producer.connect();
  const values = ['{"id":1}', '{"id":2}', '{"id":3}', 'order four', '{"id":5}', '{"id":6}'];
  await producer.send({ topic: 'orders', messages: values.map((value) => ({ value })) });
  await producer.disconnect();
  await expect(bar).toContainText('Exited with code 3 at');
  await bar.getByRole('textbox', { name: 'Filter the output' }).fill('syntaxerror');
  await expect(bar.getByRole('region', { name: 'Output of payments' })).toContainText('SyntaxError');
  await expect(bar.getByRole('link', { name: 'orders-0 at offset 3' })).toBeVisible();
  await expectAccessible(page, 'declared services');
  await page.getByRole('button', { name: 'Open the record' }).click();
  await expect(page.getByRole('main')).toContainText('order four');
});
