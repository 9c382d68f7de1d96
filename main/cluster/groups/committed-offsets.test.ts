import { expect, test } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { extractCommittedOffsets } from './committed-offsets.ts';

test('a pending transactional offset commit is reported as an error, not as a missing offset', () => {
  const partition = { committedLeaderEpoch: -1, metadata: '', errorCode: ErrorCode.NONE };
  const partitions = [
    { ...partition, partitionIndex: 0, committedOffset: 7 },
    { ...partition, partitionIndex: 1, committedOffset: -1, errorCode: ErrorCode.UNSTABLE_OFFSET_COMMIT },
  ];
  const group = {
    groupId: 'billing',
    errorCode: ErrorCode.NONE,
    topics: [{ name: 'orders', topicId: '', partitions }],
  };
  expect(extractCommittedOffsets(group, () => null)).toEqual({
    errorCode: ErrorCode.UNSTABLE_OFFSET_COMMIT,
    offsets: [{ topic: 'orders', partition: 0, committedOffset: 7, committedLeaderEpoch: -1, metadata: '' }],
  });
  const stable = { ...group, topics: [{ name: 'orders', topicId: '', partitions: partitions.slice(0, 1) }] };
  expect(extractCommittedOffsets(stable, () => null).errorCode).toBe(ErrorCode.NONE);
});
