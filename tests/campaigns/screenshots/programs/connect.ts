// The client of the programs in the pictures. It sets no client id, so the app names each after its script.

import { Kafka, logLevel } from 'kafkajs';

export const kafka = new Kafka({
  brokers: (process.env['BROKERS'] ?? '').split(','),
  logLevel: logLevel.NOTHING,
  retry: { retries: 100, initialRetryTime: 50, maxRetryTime: 300 },
});

export async function readTopic(groupId: string, topic: string): Promise<void> {
  const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200 });
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: () => Promise.resolve() });
}
