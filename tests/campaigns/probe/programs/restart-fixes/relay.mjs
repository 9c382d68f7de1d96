// Copies orders to a topic. The arguments are the bootstrap servers, the service's name and its variant.

import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners } from 'kafkajs';

const [bootstrap, topic, variant] = process.argv.slice(2);
const kafka = new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.NOTHING, retry: { retries: 20 } });
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 300 });
const pending = new Set();

if (variant !== 'abrupt') {
  process.once('SIGTERM', async () => {
    await consumer.stop();
    await Promise.all(pending);
    await consumer.disconnect();
    await producer.disconnect();
    process.exit(0);
  });
}

await producer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    const messages = [{ key: message.key, value: message.value }];
    if (variant === 'fixed') {
      await producer.send({ topic, messages });
      return;
    }
    // The delay represents work in the background, because KafkaJS has no linger.
    const work = sleep(1000).then(() => producer.send({ topic, messages }));
    pending.add(work);
    void work.then(() => pending.delete(work));
  },
});
