// Example for vitest with kafkajs. The cluster's processes exit with the test runner, even if the runner is killed.
import { startCluster, type RunningCluster } from 'highwater';
import { Kafka } from 'kafkajs';
import { afterAll, beforeAll, expect, test } from 'vitest';

let cluster: RunningCluster;
beforeAll(async () => void (cluster = await startCluster({ topics: ['orders'] })), 60_000);
afterAll(() => cluster.stop());

test('producing an order to an empty topic stores it at offset 0', async () => {
  const producer = new Kafka({ brokers: cluster.bootstrap.split(',') }).producer();
  await producer.connect();
  const [stored] = await producer.send({ topic: 'orders', messages: [{ value: 'first' }] });
  expect(stored?.baseOffset).toBe('0');
  await producer.disconnect();
});
