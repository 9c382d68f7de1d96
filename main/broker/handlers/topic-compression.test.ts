// Tests producing uncompressed batches to a topic with `compression.type=zstd`. The test has its own file, so that no
// earlier test has loaded the zstd codec.

import { expect, it, vi } from 'vitest';
import {
  buildTestBatch,
  ReplicationTestCluster,
  testTopic,
  testTopicId,
} from '../../../tests/support/replication-test-cluster.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { isCompressionReady } from '../../wire/records/compression/compression.ts';
import { NetworkError } from '../../runtime/runtime.ts';

it('the first uncompressed batch for a zstd topic loads the codec and is written', async () => {
  const cluster = new ReplicationTestCluster({ seed: 1, nodeCount: 1, logConfig: { compressionType: 'zstd' } });
  await cluster.createTopic();
  const produce = (value: string) => {
    const partitionData = [{ index: 0, records: buildTestBatch([value]) }];
    const topicData = [{ topicId: testTopicId, name: testTopic, partitionData }];
    return cluster.world.settle(cluster.send(1, produceApi, { acks: 1, timeoutMs: 1000, topicData }));
  };
  // Loading the codec takes real time, so this request may time out in virtual time.
  await produce('a').catch((error: unknown) => expect(error).toBeInstanceOf(NetworkError));
  await vi.waitUntil(() => isCompressionReady('zstd'), { timeout: 20_000 });
  await cluster.world.runFor(1000);
  const { responses } = await produce('b');
  expect(responses[0]?.partitionResponses[0]).toMatchObject({ errorCode: 0, baseOffset: 1 });
});
