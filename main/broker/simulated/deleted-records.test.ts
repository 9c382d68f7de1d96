// Tests that deleted records do not return after the brokers end without a shutdown.

import { expect, test } from 'vitest';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { deleteRecordsApi } from '../../wire/protocol/messages/delete-records.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { readOffsetCheckpoint } from '../log/checkpoints.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

const topic = 'orders';

test.each([[[1]], [[1, 2, 3]]])('DeleteRecords is acknowledged once replicas %j have saved the start', async (ids) => {
  const cluster = new SimulatedCluster(1, ids.length, { 'log.dirs': '/data' });
  await cluster.startAll();
  const assignments = [{ partitionIndex: 0, brokerIds: ids }];
  const created = [{ name: topic, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics: created, timeoutMs: 5000 });
  await cluster.world.runFor(500);
  const { topicId } = await cluster.metadata(1, topic);
  const record = { key: null, value: Buffer.from('a'), timestamp: cluster.world.runtimeFor(1).clock.wallMs() };
  const topicData = [{ topicId, partitionData: [{ index: 0, records: buildBatch({}, [record, record, record]) }] }];
  await cluster.send(1, produceApi, { acks: -1, timeoutMs: 1000, topicData });
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset: 2 }] }];
  const deleted = await cluster.send(1, deleteRecordsApi, { topics, timeoutMs: 1000 });
  expect(deleted.topics[0]?.partitions[0]).toMatchObject({ errorCode: 0, lowWatermark: 2 });
  for (const id of ids) {
    cluster.world.kill(id);
    cluster.world.disk(id).losePower(null);
    const saved = readOffsetCheckpoint(cluster.world.runtimeFor(id).disk, '/data/log-start-offset-checkpoint');
    expect(saved?.get('orders-0')).toBe(2);
  }
});
