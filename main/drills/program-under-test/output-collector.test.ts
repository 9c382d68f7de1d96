import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { RecordProducer } from '../../records/io/record-producer.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ProgramOutputCollector } from './output-collector.ts';

const decimalType = { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 };
const schemaText = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'orderId', type: decimalType }] });
const schema = { id: 1, kind: 'AVRO', text: schemaText, subject: 'results-value', version: 1 } as const;

test.each([
  ['at the end of a large value', Buffer.from(JSON.stringify({ lines: 'x'.repeat(200_000), orderId: '300001' }))],
  // The bytes are Confluent's prefix for schema id 1, then the decimal's length (`08`, the zigzag encoding of 4), then
  // its unscaled value (30000100).
  ['an Avro decimal', Buffer.from('00000000010801c9c3e4', 'hex')],
  ['a JSON number with a zero fraction', Buffer.from('{"orderId":300001.0}')],
  ['a JSON number with an exponent', Buffer.from('{"orderId":3.00001E5}')],
])('matches an output record to its input when the id is %s', async (_title, value) => {
  const cluster = new SimulatedCluster(1, 3);
  await cluster.startAll();
  const { world } = cluster;
  const topic = 'results';
  await cluster.sendWithRetry(1, createTopicsApi, {
    topics: [{ name: topic, numPartitions: 1, replicationFactor: 3, assignments: [] }],
    timeoutMs: 5000,
  });
  await cluster.waitForPartitions(1, topic, ([partition]) => (partition?.leaderId ?? -1) >= 0);
  const runtime = world.runtimeFor(200);
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'probe' });
  await world.settle(client.refresh([topic]));
  const record = { partition: 0, key: null, value, headers: [], timestamp: 1 };
  const produceOptions = { topic, acks: -1, compression: 'none' } as const;
  const written = await world.settle(new RecordProducer(client, runtime).produceMany(produceOptions, [record], [0]));
  expect(written).toEqual([{ partition: 0, offset: 0 }]);

  const results = new ProgramOutputCollector({
    client,
    clock: runtime.clock,
    plan: { outputs: [topic], match: 'value.orderId', check: ['list-ids'] },
    commands: { run: () => Promise.resolve({ lines: ['300001.00', '300001.5'], failure: null, isMissing: false }) },
    registry: () => ({ 'schemas.resolve': () => schema }),
    findId: (text) => (text === '300001' ? text : null),
  });
  await world.settle(results.poll());
  expect(results.copies.get('300001')).toMatchObject([{ topic, partition: 0, offset: 0 }, { topic: null }]);
  expect(results.foreign).toBe(1);
  client.close();
});
