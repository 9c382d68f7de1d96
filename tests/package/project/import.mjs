// Uses the package from an ES module. kafkajs is installed with the package.
import { startCluster } from 'highwater';
import kafkajs from 'kafkajs';

const cluster = await startCluster();
const kafka = new kafkajs.Kafka({ brokers: cluster.bootstrap.split(','), logLevel: kafkajs.logLevel.ERROR });
const producer = kafka.producer();
await producer.connect();
const [{ baseOffset }] = await producer.send({ topic: 'orders', messages: [{ value: 'first' }] });
await producer.disconnect();
await cluster.stop();
console.log(`a record at offset ${baseOffset}`);
