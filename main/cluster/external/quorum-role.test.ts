import { expect, test } from 'vitest';
import { deriveQuorumRole } from './quorum-role.ts';

function roles(...fetchTimes: (number | null)[]): string[] {
  const replicas = fetchTimes.map((lastFetchMs, id) => ({ id, isVoter: true, lastFetchMs }));
  return replicas.map((replica) => deriveQuorumRole(replica, 0, replicas));
}

test('a voter with an old or missing last fetch time is shown as unreachable', () => {
  expect(roles(40_000, 39_600, 3000, null)).toEqual(['leader', 'follower', 'unreachable', 'unreachable']);
});

test('voters count as followers if the cluster reports no fetch times', () => {
  expect(roles(null, null)).toEqual(['leader', 'follower']);
});
