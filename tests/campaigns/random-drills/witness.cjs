// An independent witness of a drill: a kafkajs client in its own process that shares no code with Highwater.
//
//   node witness.cjs BOOTSTRAP PARTITIONS TOPIC...
//
// BOOTSTRAP lists the brokers in the order of their ids, which begin at 1.
//
// It writes to each partition of the topic `witness` five times per second, with acks=all and with acks=1, and reads
// `witness` and `invoices`. It ignores the cluster's metadata and offers each request to every broker, so its pauses show
// when no broker would serve a partition, without any time for a client to find the leader. It notes which
// broker acknowledged or rejected each write.
//
// It prints "ready" when it has started. When its input ends, it reads the committed records of every TOPIC and
// prints its notes as JSON. All times are wall-clock times.

const Broker = require('kafkajs/src/broker');
const ConnectionPool = require('kafkajs/src/network/connectionPool');
const createSocketFactory = require('kafkajs/src/network/socketFactory');
const filterAbortedMessages = require('kafkajs/src/consumer/filterAbortedMessages');
const { Kafka, logLevel } = require('kafkajs');
require('../../support/kafkajs-idle-timer.mjs');
const { setTimeout: sleep } = require('node:timers/promises');

const [bootstrap, partitionCount, ...topics] = process.argv.slice(2);
const addresses = bootstrap.split(',');
const partitions = Array.from({ length: Number(partitionCount) }, (_, partition) => partition);
const kafka = new Kafka({ clientId: 'witness', brokers: addresses, logLevel: logLevel.NOTHING });
const intervalMs = 200;
/** The interval between attempts while no broker serves them. It must be well below the duration of a failover. */
const searchIntervalMs = 40;
const notes = { writes: [], refusals: [], reads: [], stalls: [], logs: {}, inputPartitions: {}, positions: {} };
let isRunning = true;

function createBroker(address) {
  const [host, port] = address.split(':');
  const logger = kafka.logger();
  const options = { host, port: Number(port), logger, clientId: 'witness', socketFactory: createSocketFactory() };
  const connectionPool = new ConnectionPool({ ...options, connectionTimeout: 1000, requestTimeout: 10_000 });
  return new Broker({ connectionPool, logger, allowAutoTopicCreation: false });
}

/**
 * Repeats `attempt` on a separate connection to each broker. While one broker serves the attempts, the others are
 * skipped. A broker that hangs therefore delays no other.
 */
function offerToEveryBroker(everyMs, searchEveryMs, attempt) {
  let served = { address: null, atMs: 0 };
  for (const address of addresses) {
    void (async () => {
      let broker = createBroker(address);
      for (; isRunning; await sleep(served.address === address ? everyMs : searchEveryMs)) {
        if (served.address !== address && Date.now() - served.atMs < 1.5 * everyMs) continue;
        try {
          await broker.connect();
          if (await attempt(broker, address)) served = { address, atMs: Date.now() };
        } catch (error) {
          if (served.address === address) served = { address: null, atMs: 0 };
          if (error.name === 'KafkaJSProtocolError') continue;
          broker.disconnect().catch(() => undefined);
          broker = createBroker(address);
          await sleep(everyMs - searchEveryMs);
        }
      }
    })();
  }
}

async function fetchRecords(broker, topic, partition, offset) {
  const wanted = [{ topic, partitions: [{ partition, fetchOffset: String(offset), maxBytes: 1 << 20 }] }];
  const { responses } = await broker.fetch({ maxWaitTime: 0, isolationLevel: 1, topics: wanted });
  const { messages, abortedTransactions, lastStableOffset } = responses[0].partitions[0];
  const records = filterAbortedMessages({ messages, abortedTransactions }).filter(
    (message) => !message.isControlRecord && Number(message.offset) >= offset,
  );
  const nextOffset = messages.length > 0 ? Number(messages.at(-1).offset) + 1 : offset;
  return { records, nextOffset, endOffset: Number(lastStableOffset) };
}

/** An input of the program and its result have the record's id as their key. Other records begin with their id. */
const idOf = (topic, { key, value }) => (/^(orders|invoices)$/.test(topic) ? String(key) : String(value).split(';')[0]);

function write(partition, acks) {
  let count = 0;
  offerToEveryBroker(intervalMs, acks === 1 ? searchIntervalMs : intervalMs, async (broker, address) => {
    const id = `${partition}/${acks}/${count++}`;
    const sentMs = Date.now();
    const topicData = [{ topic: 'witness', partitions: [{ partition, messages: [{ value: id }] }] }];
    const brokerId = addresses.indexOf(address) + 1;
    try {
      await broker.produce({ topicData, acks, timeout: 8000 });
    } catch (error) {
      if (acks === 1 && error.name === 'KafkaJSProtocolError') notes.refusals.push({ partition, brokerId, sentMs });
      throw error;
    }
    notes.writes.push({ id, partition, brokerId, acks, sentMs, acknowledgedMs: Date.now() });
    return true;
  });
}

function read(topic, partition, everyMs) {
  let offset = 0;
  offerToEveryBroker(everyMs, everyMs, async (broker) => {
    const fetched = await fetchRecords(broker, topic, partition, offset);
    const records = fetched.records.filter((record) => Number(record.offset) >= offset);
    for (const record of records)
      notes.reads.push({ id: idOf(topic, record), topic, createdMs: Number(record.timestamp), readMs: Date.now() });
    if (records.length > 0) offset = Number(records.at(-1).offset) + 1;
    return records.length > 0;
  });
}

/** Notes the times in which this process did not run, because it could not observe the cluster then. */
async function noteStalls() {
  while (isRunning) {
    const fromMs = Date.now() + 50;
    await sleep(50);
    if (Date.now() - fromMs > 150) notes.stalls.push({ fromMs, toMs: Date.now() });
  }
}

async function readLog(topic) {
  const brokers = new Map(addresses.map((address) => [address.split(':')[1], createBroker(address)]));
  for (const broker of brokers.values()) await broker.connect();
  const metadata = await [...brokers.values()][0].metadata([topic]);
  const ids = [];
  notes.positions[topic] = [];
  for (const { partitionId, leader } of metadata.topicMetadata[0].partitionMetadata) {
    const broker = brokers.get(String(metadata.brokers.find(({ nodeId }) => nodeId === leader).port));
    for (let offset = 0, end = 1; offset < end;) {
      const { records, nextOffset, endOffset } = await fetchRecords(broker, topic, partitionId, offset);
      ids.push(...records.map((record) => idOf(topic, record)));
      notes.positions[topic].push(...records.map((record) => `${partitionId} ${record.offset}`));
      if (topic === 'orders') for (const record of records) notes.inputPartitions[idOf(topic, record)] = partitionId;
      [offset, end] = [nextOffset, endOffset];
    }
  }
  return ids;
}

async function finish() {
  isRunning = false;
  const endMs = Date.now();
  // A write that is acknowledged from now on might be missing from the logs only because they were read too early.
  const writes = [...notes.writes];
  const reads = [...notes.reads];
  for (const topic of topics) {
    for (let attempt = 1; attempt <= 40 && notes.logs[topic] === undefined; attempt++) {
      try {
        notes.logs[topic] = await readLog(topic);
      } catch (error) {
        if (attempt === 40) console.error(`witness: could not read ${topic}: ${error.message}`);
        await sleep(500);
      }
    }
  }
  process.stdout.write(`${JSON.stringify({ ...notes, writes, reads, endMs })}\n`, () => process.exit(0));
}

for (const partition of partitions) {
  write(partition, -1);
  write(partition, 1);
  read('witness', partition, 1000);
  if (topics.includes('invoices')) read('invoices', partition, intervalMs);
}
void noteStalls();
process.stdin.on('end', finish).resume();
console.log('ready');
