// The script that a Node.js developer would write for the jobs of `bench-peer`. It needs kafkajs, avsc and csv-parse on
// NODE_PATH, and takes the schema's id to be 1.
//
// peer.cjs BOOTSTRAP TOPIC produce SCHEMA LINES | csv - TABLE | consume SCHEMA [TEXT]

const { createReadStream, readFileSync, writeFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const { Kafka } = require('kafkajs');

const [bootstrap, topic, job, schema, argument] = process.argv.slice(2);
const kafka = new Kafka({ brokers: bootstrap.split(','), logLevel: 0 });
const type = schema === '-' ? null : require('avsc').Type.forSchema(JSON.parse(readFileSync(schema, 'utf8')));
const prefix = Buffer.from([0, 0, 0, 0, 1]);
const recordsPerRequest = 3000;

/** The source is opened after the connection, because readline drops the lines that it reads before they are awaited. */
async function write(open, encode) {
  const producer = kafka.producer();
  await producer.connect();
  let messages = [];
  for await (const each of open()) {
    if (messages.push({ value: encode(each) }) < recordsPerRequest) continue;
    await producer.send({ topic, messages });
    messages = [];
  }
  if (messages.length > 0) await producer.send({ topic, messages });
}

async function read() {
  const consumer = kafka.consumer({ groupId: `peer-${process.pid}`, maxWaitTimeInMs: 10 });
  const offsets = await kafka.admin().fetchTopicOffsets(topic);
  let left = offsets.reduce((sum, { high, low }) => sum + (high - low), 0);
  const { promise: finished, resolve } = Promise.withResolvers();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    eachBatch: ({ batch }) => {
      const lines = batch.messages.map(({ value }) => `${JSON.stringify(type.fromBuffer(value.subarray(5)))}\n`);
      writeFileSync(1, (argument ? lines.filter((line) => line.toLowerCase().includes(argument)) : lines).join(''));
      left -= batch.messages.length;
      if (left === 0) resolve();
    },
  });
  await finished;
}

const jobs = {
  produce: () =>
    write(
      () => createInterface({ input: createReadStream(argument) }),
      (line) => Buffer.concat([prefix, type.toBuffer(JSON.parse(line))]),
    ),
  csv: () =>
    write(
      () => createReadStream(argument).pipe(require('csv-parse').parse({ columns: true, cast: true })),
      (row) => JSON.stringify(row),
    ),
  consume: read,
};
void jobs[job]().then(() => process.exit());
