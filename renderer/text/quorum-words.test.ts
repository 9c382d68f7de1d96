import { expect, test } from 'vitest';
import type { ExternalClusterStatus, QuorumView } from '../../main/contract/views.ts';
import { describeQuorum } from './quorum-words.ts';

const emptyQuorum: QuorumView = { leaderId: null, epoch: 0, highWatermark: null, nodes: [] };
const node = { id: 3, role: 'leader', epoch: 7, votedFor: null, logEndOffset: 9, deadlineInMs: null };
const external: ExternalClusterStatus = {
  environment: 'test',
  isReadOnly: true,
  everyMs: 2000,
  lookedWallMs: 0,
  gaps: [],
};

test.each([
  ['an external cluster that does not report its quorum', external, emptyQuorum, 'not reported', false, ''],
  [
    'an external cluster whose controllers do not respond',
    { ...external, isControllerSilent: true },
    emptyQuorum,
    'no controller',
    true,
    '',
  ],
  [
    'an external cluster in ZooKeeper mode',
    external,
    { ...emptyQuorum, leaderId: 2 },
    'broker 2 is the controller',
    false,
    '',
  ],
  [
    'an external cluster with a quorum leader',
    external,
    { ...emptyQuorum, leaderId: 3, epoch: 7, nodes: [node] },
    'controller 3 leads',
    false,
    ', epoch 7',
  ],
  ['a local cluster without a quorum leader', null, emptyQuorum, 'no leader', true, ', epoch 0'],
])('describeQuorum summarizes %s', (_name, facts, quorum, leader, isLeaderless, epoch) => {
  expect(describeQuorum({ external: facts, quorum })).toEqual({ leader, isLeaderless, epoch });
});
