// A kafkajs service that reads orders and writes an invoice for each. Every variant works on a plain log, but each of the
// weak ones makes one mistake that shows on the logs of production.
//
// Usage: probed-log-reader.mjs BOOTSTRAP sound|waits-for-end|reads-uncommitted|counts-offsets|decodes-nulls|gives-up|drops-poll|
// loses-dead-letter

import { Kafka, logLevel } from 'kafkajs';
import '../../support/kafkajs-idle-timer.mjs';
import { groupId, inputTopic, outputTopic } from './probed-names.mjs';

const [, , bootstrap = '', variant = ''] = process.argv;
const kafka = new Kafka({ clientId: 'billing', brokers: bootstrap.split(','), logLevel: logLevel.NOTHING });
const producer = kafka.producer({ retry: { retries: variant === 'gives-up' ? 0 : 100, maxRetryTime: 500 } });
const consumer = kafka.consumer({
  groupId,
  maxWaitTimeInMs: 200,
  readUncommitted: variant === 'reads-uncommitted',
});

const text = (bytes) => (variant === 'decodes-nulls' ? bytes.toString() : bytes?.toString());

const pendingByPartition = new Map();

async function writeInvoices({ batch: { topic, partition, messages: fetched, highWatermark } }) {
  const messages = [...(pendingByPartition.get(partition) ?? []), ...fetched];
  const [first, last] = [Number(messages[0].offset), Number(messages.at(-1).offset)];
  if (variant === 'counts-offsets' && last - first >= messages.length) {
    throw new Error(`a record between the offsets ${first} and ${last} is missing`);
  }
  const isWaiting = variant === 'waits-for-end' && last + 1 < Number(highWatermark);
  pendingByPartition.set(partition, isWaiting ? messages : []);
  if (isWaiting) return;
  // This is the effect of a `catch` around the whole batch: the next commit covers the records that it abandoned.
  if (variant === 'drops-poll' && messages.some(({ key, value }) => key === null || !text(value)?.startsWith('{')))
    return;
  const isMalformed = ({ value }) => variant === 'loses-dead-letter' && !text(value)?.startsWith('{');
  for (const { key, value } of messages.filter(isMalformed)) {
    // The header makes the record larger than a broker accepts.
    const deadLetter = { key, value, headers: { trace: 'x'.repeat(1_100_000) } };
    await producer.send({ topic: `${inputTopic}-dlq`, messages: [deadLetter] }).catch(() => undefined);
  }
  const invoices = messages
    .filter((each) => !isMalformed(each))
    .map(({ key, value }) => ({ key: text(key), value: `invoice for ${text(value)}` }));
  // When kafkajs retries a send, it skips the brokers that have already responded. It therefore drops the records of a
  // partition that has moved to one of them, unless each record is sent alone.
  for (const invoice of invoices) await producer.send({ topic: outputTopic, messages: [invoice] });
  await consumer.commitOffsets([{ topic, partition, offset: String(last + 1) }]);
}

function exit(error) {
  console.error(String(error));
  process.exit(1);
}

consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || exit(payload.error));
await producer.connect();
await consumer.subscribe({ topic: inputTopic, fromBeginning: true });
await consumer.run({ autoCommit: false, eachBatch: (payload) => writeInvoices(payload).catch(exit) });
