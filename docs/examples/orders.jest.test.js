// Example for jest with kafkajs. The cluster's processes exit with the test runner, even if it is killed.
const { startCluster } = require('highwater');
const { Kafka } = require('kafkajs');

let cluster;
beforeAll(async () => (cluster = await startCluster({ topics: ['orders'] })), 60_000);
afterAll(() => cluster.stop());

test('producing an order to an empty topic stores it at offset 0', async () => {
  const producer = new Kafka({ brokers: cluster.bootstrap.split(',') }).producer();
  await producer.connect();
  const [stored] = await producer.send({ topic: 'orders', messages: [{ value: 'first' }] });
  expect(stored.baseOffset).toBe('0');
  await producer.disconnect();
});
