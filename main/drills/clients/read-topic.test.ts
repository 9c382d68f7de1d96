import { expect, test } from 'vitest';
import { singleBrokerSettings } from '../../../tests/in-process/fuzz/answers/single-broker.ts';
import { clientPortOf } from '../../../tests/simulation/ports.ts';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { readTopic } from './read-topic.ts';

test('starts at the log start offset after records were deleted', async () => {
  const cluster = new SimulatedCluster(1, 1, singleBrokerSettings);
  await cluster.startAll();
  const { world } = cluster;
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  const created = await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  const runtime = world.runtimeFor(50);
  const bootstrap = [{ host: 'node-1', port: clientPortOf(1) }];
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'reader' });
  // This read returns once the partition has a leader.
  expect(await world.settle(readTopic(client, runtime.clock, 'orders', () => undefined))).toEqual([0]);
  const rows = ['a', 'b', 'c'].map((text) => ({
    key: null,
    value: Buffer.from(text),
    timestamp: runtime.clock.wallMs(),
  }));
  const partitionData = [{ index: 0, records: buildBatch({}, rows) }];
  const topicData = [{ name: 'orders', topicId: created.topics[0]?.topicId ?? '', partitionData }];
  await cluster.sendWithRetry(1, produceApi, { transactionalId: null, acks: -1, timeoutMs: 5000, topicData });
  const deleted = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 2 }] }];
  await cluster.sendWithRetry(1, deleteRecordsApi, { topics: deleted, timeoutMs: 5000 });

  const offsets: number[] = [];
  const ends = await world.settle(readTopic(client, runtime.clock, 'orders', (_, { offset }) => offsets.push(offset)));
  expect({ offsets, ends }).toEqual({ offsets: [2], ends: [3] });
});
