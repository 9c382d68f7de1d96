// A typical small kafkajs service that reads orders and writes an invoice for each. Some of its variants have a known
// defect.
//
// Usage: probed-service.mjs BOOTSTRAP commits-first|writes-first|transactions|swallows-errors|hangs|stalls|
// gives-up|rewinds|pool|ordered-pool

import { setTimeout as pause } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import '../../support/kafkajs-idle-timer.mjs';
import { groupId, inputTopic, outputTopic } from './probed-names.mjs';

const [, , bootstrap = '', variant = ''] = process.argv;
const kafka = new Kafka({ clientId: 'billing', brokers: bootstrap.split(','), logLevel: logLevel.ERROR });
const isExact = variant === 'transactions' || variant === 'hangs';
const plainSettings = variant === 'gives-up' ? { retry: { retries: 0 } } : { idempotent: !variant.endsWith('pool') };
const producer = kafka.producer(
  isExact ? { transactionalId: 'billing', idempotent: true, maxInFlightRequests: 1 } : plainSettings,
);
// The `stalls` variant's consumer gives up after an error, such as the loss of its coordinator, but only once it has
// written a result. On a new cluster, its first JoinGroup can get NOT_COORDINATOR while the coordinator is starting.
let hasWritten = false;
const retry = variant === 'stalls' ? { retry: { retries: 0, restartOnFailure: async () => !hasWritten } } : {};
const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200, ...retry });

const workMs = 5;
const invoiceOf = ({ key, value }) => ({ key, value: JSON.stringify({ for: String(value) }) });

async function write(message) {
  await pause(workMs);
  await producer.send({ topic: outputTopic, messages: [invoiceOf(message)] });
  hasWritten = true;
}

const offsetsInProgress = new Set();
const nextOffsets = new Map();
const commitTimers = new Map();

/** Handles records concurrently. `pool` commits a finished record even if an earlier one is still in progress. */
function startWorker({ topic, partition, message }) {
  const entry = { partition, offset: Number(message.offset) };
  offsetsInProgress.add(entry);
  void pause(entry.offset % 3 === 0 ? 30 : 0)
    .then(() => write(message))
    .then(() => {
      offsetsInProgress.delete(entry);
      const open = [...offsetsInProgress].filter((each) => each.partition === partition).map(({ offset }) => offset);
      nextOffsets.set(partition, Math.max(nextOffsets.get(partition) ?? 0, entry.offset + 1));
      const offset = Math.min(nextOffsets.get(partition), ...(variant === 'pool' ? [] : open));
      // Only the last record of a burst commits, late enough that no commit is early without a fault.
      clearTimeout(commitTimers.get(partition));
      const commit = () =>
        consumer.commitOffsets([{ topic, partition, offset: String(offset) }]).catch(() => undefined);
      commitTimers.set(partition, setTimeout(commit, 100));
    })
    .catch(() => process.exit(1));
}

const handlersByVariant = {
  pool: async (delivery) => startWorker(delivery),
  'ordered-pool': async (delivery) => startWorker(delivery),
  'commits-first': async ({ topic, partition, message }) => {
    await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    await write(message);
  },
  'writes-first': ({ message }) => write(message),
  stalls: ({ message }) => write(message),
  rewinds: ({ message }) => write(message),
  'gives-up': ({ message }) => write(message).catch(() => process.exit(1)),
  'swallows-errors': async ({ message }) => {
    try {
      await write(message);
    } catch (error) {
      console.error('could not write the invoice', error.message);
    }
  },
};

async function inTransaction({ batch: { topic, partition, messages } }) {
  const transaction = await producer.transaction();
  try {
    // kafkajs 2.2.4 drops part of a send to several partitions if one of them moves to a broker that has responded.
    for (const message of messages) await transaction.send({ topic: outputTopic, messages: [invoiceOf(message)] });
    const partitions = [{ partition, offset: String(Number(messages.at(-1).offset) + 1) }];
    await transaction.sendOffsets({ consumerGroupId: groupId, topics: [{ topic, partitions }] });
    await transaction.commit();
  } catch (error) {
    await transaction.abort().catch(() => undefined);
    throw error;
  }
}

// After an unrecoverable error, kafkajs stops the consumer but leaves the process running. Every variant except `hangs`
// and `stalls` exits in that case.
if (variant !== 'hangs' && variant !== 'stalls') {
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) process.exit(1);
  });
}
if (variant === 'stalls') {
  // A real service stays alive without its consumer, for example because of its HTTP server.
  setInterval(() => undefined, 60_000);
  // If the old coordinator responds with NOT_COORDINATOR just before it exits, kafkajs rejoins without an error. Give
  // up in that case too, so that the stall does not depend on timing.
  let hasLostCoordinator = false;
  consumer.on(consumer.events.GROUP_JOIN, () => {
    if (hasLostCoordinator) consumer.pause([{ topic: inputTopic }]);
  });
  consumer.on(consumer.events.REQUEST, ({ payload }) => {
    hasLostCoordinator ||= hasWritten && payload.apiName === 'GroupCoordinator';
  });
}
if (variant === 'rewinds') {
  const stopListening = consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    stopListening();
    for (const partition of payload.memberAssignment[inputTopic])
      consumer.seek({ topic: inputTopic, partition, offset: '0' });
  });
}
await producer.connect();
await consumer.connect();
await consumer.subscribe({ topic: inputTopic, fromBeginning: true });
await consumer.run(
  isExact
    ? { autoCommit: false, eachBatch: inTransaction }
    : { autoCommit: !/commits-first|pool/.test(variant), eachMessage: handlersByVariant[variant] },
);
