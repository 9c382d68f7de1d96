// A failing test for run.test.ts. It makes five common mistakes, beside clients that make none.
import { execSync } from 'node:child_process';
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { Kafka, logLevel, Partitioners } from 'kafkajs';

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
const connect = (clientId) => new Kafka({ clientId, brokers, logLevel: logLevel.NOTHING, retry: { retries: 20 } });

/** Resolves after the consumer's first fetch, or with `until`, after it has received that value. */
async function consume(groupId, topic, { fromBeginning = false, onFetch, until } = {}) {
  const consumer = connect(groupId).consumer({ groupId, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning });
  await new Promise((resolve) => {
    consumer.on(consumer.events.FETCH, until === undefined ? resolve : (onFetch ?? (() => undefined)));
    void consumer.run({ eachMessage: async ({ message }) => void (String(message.value) === until && resolve()) });
  });
  await consumer.disconnect();
}

execSync('highwater topic create payments --config cleanup.policy=compact', { stdio: 'ignore' });
const producer = connect('checkout').producer({ createPartitioner: Partitioners.DefaultPartitioner });
await producer.connect();
const send = (topic, value) => producer.send({ topic, messages: [{ value }] });
await send('orders', 'first');
await consume('correct', 'orders', { fromBeginning: true, until: 'first' });
let second;
await consume('late', 'orders', { onFetch: () => (second ??= send('orders', 'second')), until: 'second' });
await consume('misspelled', 'ordres');
await send('payments', 'no key').catch(() => undefined);
const admin = connect('setup').admin();
await admin.connect();
await admin.createTopics({ topics: [{ topic: 'invoices', replicationFactor: 5 }] }).catch(() => undefined);
// The header of a Fetch request in version 0, which Kafka 4 has removed.
const [host, port] = brokers[0].split(':');
const socket = createConnection({ host, port }).resume();
socket.write(Buffer.from('0000000a0001000000000001ffff', 'hex'));
await once(socket, 'close');
process.exit(3);
