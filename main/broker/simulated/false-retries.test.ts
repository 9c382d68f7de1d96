import { expect, test } from 'vitest';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { SimulatedCluster } from './simulated-cluster.test-kit.ts';

test.each(['producer', 'gzip'])(
  'with compression.type=%s, a retry with other records is acknowledged like any retry, and reported once',
  async (compression) => {
    const cluster = new SimulatedCluster(1, 1, { 'compression.type': compression });
    await cluster.startAll();
    const topic = { name: 'orders', numPartitions: 1, replicationFactor: 1 };
    await cluster.sendWithRetry(1, createTopicsApi, { topics: [topic], timeoutMs: 5000 });
    await cluster.waitForPartitions(1, 'orders', ([partition]) => partition?.leaderId === 1);
    const { topicId } = await cluster.metadata(1, 'orders');
    const countDiscardedAfter = async (...values: readonly string[]): Promise<number> => {
      const timestamp = cluster.world.runtimeFor(1).clock.wallMs();
      const records = buildBatch(
        { producerId: 7, producerEpoch: 0, baseSequence: 0 },
        values.map((value) => ({ key: null, value: Buffer.from(value), timestamp })),
      );
      const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
      const { responses } = await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData });
      expect(responses[0]?.partitionResponses).toMatchObject([{ errorCode: 0, baseOffset: 0 }]);
      await cluster.world.runFor(3000);
      const connections = cluster.producerReports.flatMap((each) => ('connections' in each ? each.connections : []));
      return connections.reduce((sum, { discardedRecords = 0 }) => sum + discardedRecords, 0);
    };
    expect(await countDiscardedAfter('a', 'b', 'c')).toBe(0);
    expect(await countDiscardedAfter('a', 'b', 'c')).toBe(0);
    expect(await countDiscardedAfter('a', 'x', 'y')).toBe(2);
    expect(await countDiscardedAfter('a', 'b', 'c')).toBe(2);
  },
);
