import { expect, test } from 'vitest';
import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import {
  buildTestBroker,
  buildTestClusterShape,
  buildTestTopic,
} from '../../../main/contract/cluster-shape.test-kit.ts';
import { compareDesigns, readDesign, type DesignStatus } from './topic-design.ts';

const orders = buildTestTopic('orders', [[1, 2]]);
const designOf = (changes: Partial<ClusterShape>, preset?: unknown) =>
  readDesign(buildTestClusterShape({ topics: [orders], ...changes }), 'orders', preset);
const withSetting = (name: string, value: string) => ({
  topics: [buildTestTopic('orders', [[1, 2]], { [name]: value })],
});
const withVoters = (leaderId: number, ids: number[]) => ({
  quorum: { leaderId, voters: ids.map((id) => ({ id, isCaughtUp: true })) },
});

test.each<[string, DesignStatus, Partial<ClusterShape>]>([
  [
    'another leader and a smaller ISR',
    'current',
    { topics: [buildTestTopic('orders', [{ replicas: [2, 1], inSyncReplicas: [2] }])] },
  ],
  ['another active controller', 'current', withVoters(3, [3, 2, 1])],
  ['another retention', 'current', withSetting('retention.ms', '1')],
  ['an unrelated topic', 'current', { topics: [orders, buildTestTopic('other')] }],
  ['another minimum ISR', 'changed', withSetting('min.insync.replicas', '1')],
  ['unclean elections', 'changed', withSetting('unclean.leader.election.enable', 'true')],
  ['flushing', 'changed', withSetting('flush.messages', '1')],
  ['a moved replica', 'changed', { topics: [buildTestTopic('orders', [[1, 3]])] }],
  ['a weaker offsets topic', 'changed', { topics: [orders, buildTestTopic('__consumer_offsets', [[1]])] }],
  ['other racks', 'changed', { brokers: [1, 2, 3].map((id) => buildTestBroker(id, 'a')) }],
  ['fewer voters', 'changed', withVoters(1, [1])],
  ['another election rule and an unreadable quorum', 'changed', { isElrEnabled: false, quorum: null }],
  ['an unreadable quorum', 'unconfirmed', { quorum: null }],
  ['unreadable settings', 'unconfirmed', { topics: [{ ...orders, effectiveSettings: null }] }],
])('with %s, a design is %s', (_, status, changes) => {
  expect(compareDesigns(designOf({}), designOf(changes))).toBe(status);
});

test('an edited preset changes the design', () => {
  expect(compareDesigns(designOf({}, { acks: 'all' }), designOf({}, { acks: 1 }))).toBe('changed');
});
