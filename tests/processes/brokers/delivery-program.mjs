// Copies numbered records from one topic to another with at-most-once, at-least-once or exactly-once semantics. The
// program kills itself halfway through the batch that contains the number DIE_AT.
//
// After an unrecoverable client error, it exits with code 1 and the test restarts it. This is safe for exactly-once
// copying: the new process fences the old producer and resumes from the committed offsets.
//
// Usage: delivery-program.mjs BOOTSTRAP SEMANTICS INPUT OUTPUT COUNT DIE_AT
//
// Pass -1 as DIE_AT to run without a crash.

import { setTimeout as pause } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import '../../support/kafkajs-idle-timer.mjs';

/** The program gives up if no batch arrives for this long. */
const idleTimeoutMs = 20_000;

function giveUp(error) {
  console.error(error);
  process.exit(1);
}

// When a connection breaks, kafkajs can reject a promise before attaching a handler, which would end the program.
// Ignore unhandled rejections for that reason.
process.on('unhandledRejection', () => undefined);

const [, , bootstrap = '', semantics = '', input = '', output = '', count = '0', dieAt = '-1'] = process.argv;
const groupId = `copy-to-${output}`;
const kafka = new Kafka({
  clientId: groupId,
  brokers: bootstrap.split(','),
  logLevel: logLevel.NOTHING,
  retry: { retries: 100, initialRetryTime: 50, maxRetryTime: 300 },
});
const isExact = semantics === 'exactly-once';
const producer = kafka.producer({
  idempotent: true,
  maxInFlightRequests: 1,
  ...(isExact ? { transactionalId: groupId, transactionTimeout: 30_000 } : {}),
});
const consumer = kafka.consumer({
  groupId,
  maxWaitTimeInMs: 100,
  sessionTimeout: 6000,
  heartbeatInterval: 500,
  // Keep fetches small, so that the input arrives in several batches.
  maxBytesPerPartition: 600,
});

const asMessage = ({ value }) => ({ value: value?.toString() ?? '' });

/** Simulates a crash if the batch contains the number DIE_AT. */
function crashIfRequested(messages) {
  if (messages.some(({ value }) => Number(value) === Number(dieAt))) process.kill(process.pid, 'SIGKILL');
}

async function copy(messages, offset, partition) {
  const half = messages.slice(0, Math.ceil(messages.length / 2));
  const rest = messages.slice(half.length);
  const position = { topic: input, partition, offset };
  if (isExact) {
    const transaction = await producer.transaction();
    await transaction.send({ topic: output, messages: half });
    crashIfRequested(messages);
    if (rest.length > 0) await transaction.send({ topic: output, messages: rest });
    await transaction.sendOffsets({
      consumerGroupId: groupId,
      topics: [{ topic: input, partitions: [{ partition, offset }] }],
    });
    await transaction.commit();
    return;
  }
  if (semantics === 'at-most-once') await consumer.commitOffsets([position]);
  await producer.send({ topic: output, acks: -1, messages: half });
  crashIfRequested(messages);
  if (rest.length > 0) await producer.send({ topic: output, acks: -1, messages: rest });
  if (semantics === 'at-least-once') await consumer.commitOffsets([position]);
}

let phase = 'connecting';
const idleTimer = setTimeout(() => giveUp(new Error(`nothing for ${idleTimeoutMs} ms, while ${phase}`)), idleTimeoutMs);

/**
 * Returns true if the group's committed offset is already at the end of the input, as it can be after a restart.
 * Without this check, the program would wait for a batch that never arrives.
 */
async function isAllCopied() {
  const admin = kafka.admin();
  await admin.connect();
  for (;;) {
    try {
      const [committed] = await admin.fetchOffsets({ groupId, topics: [input] });
      await admin.disconnect();
      return committed?.partitions.some(({ offset }) => Number(offset) === Number(count)) === true;
    } catch (error) {
      // Retry the request. kafkajs does not retry it when a new coordinator is still loading its offsets.
      phase = `asking for the committed offsets: ${error.message}`;
      await pause(100);
    }
  }
}

async function copyAll() {
  if (await isAllCopied()) return;
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: input, fromBeginning: true });
  phase = 'waiting for the first batch';
  await new Promise((resolve, reject) => {
    // After a retriable error, such as a coordinator that is still loading, kafkajs restarts the consumer itself.
    consumer.on(consumer.events.CRASH, ({ payload }) => {
      if (!payload.restart) reject(payload.error);
    });
    void consumer.run({
      autoCommit: false,
      eachBatchAutoResolve: false,
      eachBatch: async ({ batch, resolveOffset, heartbeat }) => {
        idleTimer.refresh();
        phase = `copying ${batch.firstOffset()}..${batch.lastOffset()}`;
        // If copying fails, some of the batch may have been written. Exit, so that the next process resumes from the
        // committed offsets.
        await copy(batch.messages.map(asMessage), String(Number(batch.lastOffset()) + 1), batch.partition).catch(
          giveUp,
        );
        phase = `waiting for what follows ${batch.lastOffset()}`;
        resolveOffset(batch.lastOffset());
        // Check for completion before the heartbeat, which throws if the group is rebalancing.
        if (batch.messages.some(({ value }) => Number(value) === Number(count) - 1)) resolve(undefined);
        await heartbeat();
      },
    });
  });
  await consumer.disconnect();
  await producer.disconnect();
}

await copyAll().catch(giveUp);
process.exit(0);
