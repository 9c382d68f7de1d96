// The kafkajs producers of the campaign. writers.ts describes the arguments, the input and the output.

import { createInterface } from 'node:readline';
import kafkajs from 'kafkajs';

const [bootstrap, ...specs] = process.argv.slice(2);
const senders = new Map();
for (const spec of specs) {
  const [name, topic, acks, timeouts, ...settings] = spec.split(',');
  const { 'client.id': clientId = name } = Object.fromEntries(settings.map((each) => each.split('=')));
  const limits = timeouts === 'short' ? { requestTimeout: 2000 } : {};
  const kafka = new kafkajs.Kafka({ clientId, brokers: bootstrap.split(','), logLevel: 0, ...limits });
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  await producer.connect();
  senders.set(name, (value) => producer.send({ topic, acks: acks === '1' ? 1 : -1, messages: [{ value }] }));
}

const isFromBroker = (error) => error?.name === 'KafkaJSProtocolError' || (error?.cause && isFromBroker(error.cause));

for await (const line of createInterface(process.stdin)) {
  const sentMs = Date.now();
  const report = (outcome, partition = -1) =>
    console.log(`WRITE ${line} ${sentMs} ${Date.now()} ${outcome} ${partition}`);
  senders
    .get(line.split(' ')[0])(line)
    .then(
      ([result]) => report('acknowledged', result?.partition),
      (error) => report(isFromBroker(error) ? 'rejected' : 'abandoned'),
    );
}
process.exit();
