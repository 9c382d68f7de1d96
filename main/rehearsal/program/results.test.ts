import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { MessageProducer } from '../../cluster/messages/message-producer.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { loadCompressionCodec } from '../../wire/records/compression/compression.ts';
import { ProgramOutputCollector } from './results.ts';

test('matches an output record to its input when the id is at the end of a large value', async () => {
  // Load the codecs first, because the virtual clock would advance during the real time that this takes.
  await loadCompressionCodec();
  const cluster = new SimulatedCluster(1, 3);
  await cluster.startAll();
  const { world } = cluster;
  const topic = 'results';
  await cluster.sendWithRetry(1, createTopicsApi, {
    topics: [{ name: topic, numPartitions: 1, replicationFactor: 3, assignments: [] }],
    timeoutMs: 5000,
  });
  await cluster.waitForPartitions(1, topic, ([only]) => (only?.leaderId ?? -1) >= 0);
  const runtime = world.runtimeFor(200);
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'probe' });
  await world.settle(client.refresh([topic]));
  const value = Buffer.from(JSON.stringify({ lines: 'x'.repeat(200_000), orderId: 'record-1' }));
  const record = { partition: 0, key: null, value, headers: [], timestamp: 1 };
  const how = { topic, acks: -1, compression: 'none' } as const;
  const written = await world.settle(new MessageProducer(client, runtime).produceMany(how, [record], [0]));
  expect(written).toEqual([{ partition: 0, offset: 0 }]);

  const results = new ProgramOutputCollector({
    client,
    clock: runtime.clock,
    plan: { outputs: [topic], match: 'value.orderId', check: null },
    commands: { run: () => Promise.reject(new Error('there is no check')) },
    registry: () => null,
    findId: (text) => (text === 'record-1' ? text : null),
  });
  await world.settle(results.poll());
  expect(results.copies.get('record-1')).toMatchObject([{ topic, partition: 0, offset: 0 }]);
  client.close();
});
