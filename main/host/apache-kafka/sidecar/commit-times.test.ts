import { expect, test } from 'vitest';
import { CommitTimes } from './commit-times.ts';

const fencing = { lastOffset: 10, partitionLeaderEpoch: 1, maxTimestamp: 1000 };
const election = { lastOffset: 11, partitionLeaderEpoch: 2, maxTimestamp: 5000 };

test.each([
  ['was committed at once', 1015, [fencing], [1000]],
  ['waited for a majority', 1900, [fencing], [1900]],
  ['waited for a new leader', 1900, [fencing, election], [5000, 5000]],
  ['may have been committed just before its leader froze', 1015, [fencing, election], [1000, 5000]],
])('dates a decision that %s', (_, uncommittedWallMs, batches, expected) => {
  const times = new CommitTimes();
  expect(times.takeCommitted([fencing], 10, uncommittedWallMs)).toEqual([]);
  expect(times.takeCommitted(batches, -1, 5005)).toEqual([]);
  expect(times.takeCommitted(batches, 12, 5020).map(([, wallMs]) => wallMs)).toEqual(expected);
});
