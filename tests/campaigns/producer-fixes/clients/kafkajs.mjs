import kafkajs from 'kafkajs';
import { sendInput } from './send-input.mjs';

const topic = process.env.TOPIC;
const kafka = new kafkajs.Kafka({ brokers: process.env.BOOTSTRAP.split(','), logLevel: 0 });
const producer = kafka.producer({ idempotent: topic.endsWith('idempotent') });
await producer.connect();
// oxlint-disable-next-line no-unused-vars -- The inserted code sends the messages.
await sendInput(async (messages) => {
  // SETTINGS
});
await producer.disconnect();
