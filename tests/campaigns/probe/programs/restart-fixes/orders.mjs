// Writes ten orders per second, each with a key of its own. The argument is the bootstrap servers.

import { randomUUID } from 'node:crypto';
import { Kafka, logLevel, Partitioners } from 'kafkajs';

const kafka = new Kafka({ brokers: process.argv[2].split(','), logLevel: logLevel.NOTHING, retry: { retries: 0 } });
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
await producer.connect();
setInterval(() => {
  producer
    .send({ topic: 'orders', messages: [{ key: randomUUID(), value: 'order' }] })
    .catch(({ name }) => console.error(name));
}, 100);
