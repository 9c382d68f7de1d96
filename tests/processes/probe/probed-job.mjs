// Small stream jobs for the probe's tests. Each reads orders, and some have a known defect.
//
// Usage: probed-job.mjs BOOTSTRAP checkpoints-early|checkpoints-late|status-topic|balance-once|balance-again [FILE]
//        probed-job.mjs verify FILE INPUTS

import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { groupId, inputTopic, outputTopic } from './probed-names.mjs';

const [, , bootstrap = '', variant = '', file = ''] = process.argv;

const readState = (path) => (existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {});
function writeState(state) {
  writeFileSync(`${file}.new`, JSON.stringify(state));
  renameSync(`${file}.new`, file);
}

if (bootstrap === 'verify') {
  const inputs = readFileSync(file, 'utf8').trim().split('\n');
  const expected = inputs.reduce((sum, line) => sum + JSON.parse(line).number, 0);
  const { total = 0 } = readState(variant);
  console.log(`the balance is ${total}, and should be ${expected}`);
  process.exit(total === expected ? 0 : 1);
}

const { Kafka, logLevel } = await import('kafkajs');
await import('../../support/kafkajs-idle-timer.mjs');
const kafka = new Kafka({ clientId: 'job', brokers: bootstrap.split(','), logLevel: logLevel.ERROR });
const producer = kafka.producer();
const consumer = kafka.consumer({ groupId, maxWaitTimeInMs: 200 });
const state = readState(file);
const write = (topic, key, value) => producer.send({ topic, messages: [{ key, value }] });

function addToBalance({ partition, message }, skipsRepeats) {
  if (skipsRepeats && Number(message.offset) < (state[partition] ?? 0)) return;
  state[partition] = Number(message.offset) + 1;
  state.total = (state.total ?? 0) + JSON.parse(message.value).number;
  writeState(state);
}

const handlersByVariant = {
  // Keeps its own positions, and saves them without waiting for its writes.
  'checkpoints-early': ({ partition, message }) => {
    write(outputTopic, message.key, 'invoice').catch(() => process.exit(1));
    state[partition] = Number(message.offset) + 1;
  },
  'checkpoints-late': async ({ partition, message }) => {
    await write(outputTopic, message.key, 'invoice');
    state[partition] = Number(message.offset) + 1;
  },
  'status-topic': async ({ message }) => {
    await write(outputTopic, message.key, 'invoice');
    // The offset decides, so a record and its resent copy can differ.
    if (Number(message.offset) % 7 === 0) await write('status', 'newest', message.key);
  },
  'balance-once': (delivery) => addToBalance(delivery, true),
  'balance-again': (delivery) => addToBalance(delivery, false),
};

const keepsOwnPositions = variant.startsWith('checkpoints-');
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
if (keepsOwnPositions) {
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    for (const partition of payload.memberAssignment[inputTopic] ?? []) {
      consumer.seek({ topic: inputTopic, partition, offset: String(state[partition] ?? 0) });
    }
  });
  setInterval(() => writeState(state), 2000);
}
await producer.connect();
await consumer.connect();
await consumer.subscribe({ topic: inputTopic, fromBeginning: true });
await consumer.run({ autoCommit: !keepsOwnPositions, eachMessage: async (each) => handlersByVariant[variant](each) });
