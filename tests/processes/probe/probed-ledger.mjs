// A service with a side effect outside Kafka: it appends each order to a file. The last argument selects whether it
// commits the offset before or after the append.
//
// Usage: probed-ledger.mjs BOOTSTRAP FILE before|after

import { appendFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import '../../support/kafkajs-idle-timer.mjs';

const [, , bootstrap = '', file = '', commits = ''] = process.argv;
const kafka = new Kafka({ clientId: 'ledger', brokers: bootstrap.split(','), logLevel: logLevel.ERROR });
const consumer = kafka.consumer({ groupId: 'ledger', maxWaitTimeInMs: 200 });
consumer.on(consumer.events.CRASH, ({ payload }) => {
  if (!payload.restart) process.exit(1);
});
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  autoCommit: false,
  eachMessage: async ({ topic, partition, message }) => {
    const commit = () => consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    if (commits === 'before') await commit();
    await pause(5);
    appendFileSync(file, `${String(message.key)}\n`);
    if (commits === 'after') await commit();
  },
});
