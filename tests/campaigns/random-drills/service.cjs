// The program of the random drills. It copies `orders` to `invoices` at least once, and exits on any error that kafkajs
// does not retry. Its timeouts are short, so that a drill does not take minutes.

const { Kafka, logLevel } = require('kafkajs');
require('../../support/kafkajs-idle-timer.mjs');

const kafka = new Kafka({
  clientId: 'invoicer',
  brokers: process.argv[2].split(','),
  logLevel: logLevel.NOTHING,
  requestTimeout: 4000,
  retry: { initialRetryTime: 100, maxRetryTime: 500, retries: 8 },
});
const producer = kafka.producer({ metadataMaxAge: 2000 });
const consumer = kafka.consumer({
  groupId: 'invoicer',
  sessionTimeout: 6000,
  rebalanceTimeout: 3000,
  heartbeatInterval: 1000,
  maxWaitTimeInMs: 300,
  metadataMaxAge: 2000,
});

function fail(error) {
  console.error(error.message);
  process.exit(1);
}

async function main() {
  consumer.on(consumer.events.CRASH, ({ payload }) => fail(payload.error));
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message: { key, value } }) => {
      await producer.send({ topic: 'invoices', acks: -1, messages: [{ key, value }] });
    },
  });
}

main().catch(fail);
