// Tests that the first expiration check after `producer.id.expiration.ms` removes an idle producer's state.

import { expect, it } from 'vitest';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { describeProducersApi } from '../../wire/protocol/messages/describe-producers.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

it('an idle producer’s state expires after producer.id.expiration.ms', async () => {
  const cluster = new SimulatedCluster(1, 1, {
    'producer.id.expiration.ms': '1000',
    'producer.id.expiration.check.interval.ms': '500',
  });
  await cluster.startAll();
  const [name, topic] = ['orders', { name: 'orders', numPartitions: 1, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics: [topic], timeoutMs: 5000 });
  await cluster.waitForPartitions(1, name, ([partition]) => partition !== undefined && partition.leaderId === 1);
  const { topicId } = await cluster.metadata(1, name);
  const timestamp = cluster.world.runtimeFor(1).clock.wallMs();
  const records = buildBatch({ producerId: 7, producerEpoch: 0, baseSequence: 0 }, [
    { key: null, value: Buffer.from('a'), timestamp },
  ]);
  const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData });
  const producers = async () => {
    const { topics } = await cluster.sendWithRetry(1, describeProducersApi, {
      topics: [{ name, partitionIndexes: [0] }],
    });
    return topics[0]?.partitions[0]?.activeProducers.map(({ producerId }) => Number(producerId));
  };
  expect(await producers()).toEqual([7]);
  await cluster.world.runFor(1600);
  expect(await producers()).toEqual([]);
});
