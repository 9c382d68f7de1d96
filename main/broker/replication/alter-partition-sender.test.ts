import { expect, test } from 'vitest';
import { toBrokerId, toLeaderEpoch, toPartitionId, toTopicId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { AlterPartitionSender, type IsrChangeProposer } from './alter-partition-sender.ts';

test('splits thousands of ISR changes into sequential requests of at most 1000 each', async () => {
  const world = new SimulatedWorld({ seed: 1 });
  const topicId = toTopicId('AAAAAAAAAAAAAAAAAAAAAQ');
  const requested: number[][] = [];
  const done: number[] = [];
  const sender = new AlterPartitionSender({
    nodeId: toBrokerId(1),
    clock: world.runtimeFor(1).clock,
    brokerEpoch: () => 7,
    afterResponse: () => undefined,
    channel: {
      alterPartition: ({ topics }) => {
        const partitions = topics.flatMap((topic) => topic.partitions);
        requested.push(partitions.map(({ partitionIndex }) => partitionIndex));
        const responses = partitions.map(({ partitionIndex, leaderEpoch }) => ({
          partitionIndex,
          errorCode: ErrorCode.NONE,
          leaderId: 1,
          leaderEpoch,
          isr: [1, 2],
          leaderRecoveryState: 0,
          partitionEpoch: 2,
        }));
        const response = { throttleTimeMs: 0, errorCode: ErrorCode.NONE, topics: [{ topicId, partitions: responses }] };
        return Promise.resolve(response);
      },
    },
  });
  const proposal = { kind: 'committed', inSync: [] } as const;
  for (let index = 0; index < 2500; index++) {
    const partition: IsrChangeProposer = {
      topicId,
      partition: toPartitionId(index),
      isProposing: () => true,
      handleAlterPartitionResult: () => done.push(index) > 0,
    };
    const epochs = { leaderEpoch: toLeaderEpoch(0), partitionEpoch: 1 };
    sender.submit({ partition, proposal, ...epochs, inSyncReplicas: [{ brokerId: toBrokerId(2), brokerEpoch: 3 }] });
  }
  await world.runFor(10);
  expect(requested.map(({ length }) => length)).toEqual([1000, 1000, 500]);
  expect(done).toEqual(Array.from({ length: 2500 }, (_, index) => index));
});
