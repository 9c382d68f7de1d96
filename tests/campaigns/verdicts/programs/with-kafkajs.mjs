// The services on KafkaJS. The argument is the name of the service.

import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import '../../../support/kafkajs-idle-timer.mjs';

const name = process.argv[2];
const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  logLevel: logLevel.NOTHING,
  requestTimeout: 15_000,
  retry: { retries: 50, maxRetryTime: 2000 },
});
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
const consumer = kafka.consumer({ groupId: name, maxWaitTimeInMs: 300 });
/** The work in the background, which a stop waits for. */
const pending = new Set();
let isStopping = false;

function log(event, detail = '') {
  appendFileSync(`${name}.log`, `${Date.now()} ${event} ${detail}\n`);
}

function runInBackground(work) {
  const settled = work.catch((error) => log('send-failed', error.name)).finally(() => pending.delete(settled));
  pending.add(settled);
}

function openDatabase(table) {
  const database = new DatabaseSync(`${name}.db`, { timeout: 30_000 });
  database.exec(`pragma journal_mode = wal; pragma synchronous = normal; create table if not exists ${table}`);
  return database;
}

function send(topic, { key, value, position }) {
  return producer.send({ topic, messages: [{ key, value: JSON.stringify({ order: value.id, from: [position] }) }] });
}

/** KafkaJS commits an input after `handle` has resolved, and delivers it again if `handle` throws. */
async function consume(topic, handle) {
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ partition, message: { key, value, offset } }) => {
      await handle({ key, value: JSON.parse(value), offset: Number(offset), position: `${partition}:${offset}` });
    },
  });
}

const services = {
  async sampler() {
    await producer.connect();
    await consume('orders', (input) => (Math.random() < 1 / 3 ? send('samples', input) : log('skip', input.position)));
  },

  async profiles() {
    const upsert = openDatabase('profiles (customer text primary key, purchase text, input_offset integer)').prepare(
      `insert into profiles values (?, ?, ?) on conflict do update
       set purchase = excluded.purchase, input_offset = excluded.input_offset where excluded.input_offset > input_offset`,
    );
    await consume('purchases', ({ value, offset, position }) => {
      upsert.run(value.customer, value.id, offset);
      log('done', position);
    });
  },

  async shopper() {
    const database = openDatabase('results (id text primary key, source text)');
    const insert = database.prepare('insert or ignore into results values (?, ?)');
    await producer.connect();
    await consume('price-replies', ({ value, position }) => insert.run(value.request, position));
    // A request promises nothing until its reply has arrived, so a crash may drop one that is in flight.
    while (!isStopping) {
      const id = randomUUID();
      const value = JSON.stringify({ id, amount: Math.ceil(Math.random() * 100) });
      runInBackground(producer.send({ topic: 'price-requests', messages: [{ key: id, value }] }));
      await Promise.all([...pending, sleep(100)]);
    }
  },

  async shipper() {
    await producer.connect();
    // Defect: the handler returns, and the input is committed, while the work is still in progress.
    await consume('purchases', (input) => runInBackground(sleep(300).then(() => send('shipments', input))));
  },

  async mailer() {
    const mark = openDatabase('handled (id text primary key)').prepare('insert or ignore into handled values (?)');
    await producer.connect();
    await consume('orders', async (input) => {
      // Defect: the id counts as handled before the mail is sent.
      if (mark.run(input.value.id).changes === 0) return;
      await sleep(30);
      await send('mails', input);
    });
  },
};

consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
  if (restart) return;
  console.error(error);
  process.exit(1);
});
process.once('SIGTERM', async () => {
  isStopping = true;
  await consumer.stop();
  await Promise.all(pending);
  await consumer.disconnect();
  await producer.disconnect();
  log('stop');
  process.exit(0);
});
log('start', process.pid);
await services[name]();
