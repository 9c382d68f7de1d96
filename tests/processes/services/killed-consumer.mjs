// A kafkajs consumer that prints each record's value. Its session outlasts the test, which kills it.

import { Kafka, logLevel } from 'kafkajs';

const kafka = new Kafka({ brokers: process.argv[2].split(','), logLevel: logLevel.NOTHING });
const consumer = kafka.consumer({ groupId: 'restarted', sessionTimeout: 600_000, rebalanceTimeout: 600_000 });
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({ autoCommit: false, eachMessage: async ({ message }) => console.log(`${message.value}`) });
