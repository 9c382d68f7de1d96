import { expect, test, vi } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { checkGroup } from '../lag/group-readiness.ts';
import { readUncreatableTopics } from './read-coordinator-topics.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';

/** Checks a group on a single broker that has never had one. Returns the error, and the topics that exist afterwards. */
async function checkFirstGroup(replicationFactor: string) {
  const cluster = new SimulatedCluster(1, 1, { 'offsets.topic.replication.factor': replicationFactor });
  await cluster.startAll();
  const { world } = cluster;
  const runtime = world.runtimeFor(200);
  const client = new ClusterClient({
    runtime,
    bootstrap: [{ host: 'node-1', port: 19_092 }],
    clientId: 'test',
  });
  const goal = { groupId: 'billing', members: 1, isCaughtUp: false };
  const error = await world.settle(checkGroup(client, runtime.clock, goal).catch((thrown: unknown) => thrown));
  await world.runFor(2000);
  const { topics } = await world.settle(client.metadata(5000));
  return { error, topics };
}

test('a missing group is explained if the offsets topic needs more brokers than the cluster has', async () => {
  expect((await checkFirstGroup('3')).error).toMatchObject({
    code: 'GROUP_ID_NOT_FOUND',
    advice: expect.stringContaining('offsets.topic.replication.factor is 3 and the cluster has 1 broker'),
  });
});

test('checking a group does not make the brokers create the offsets topic', async () => {
  expect(await checkFirstGroup('1')).toMatchObject({ error: { code: 'GROUP_ID_NOT_FOUND', advice: null }, topics: [] });
});

test('hidden settings are unknown, and a cluster of any size is inspected', async () => {
  const denied = vi.fn().mockResolvedValue({ results: [{ errorCode: ErrorCode.CLUSTER_AUTHORIZATION_FAILED }] });
  expect(await readUncreatableTopics(denied, [1])).toBeNull();
  // One object serves as the response to each of the four requests.
  const send = vi.fn().mockResolvedValue({
    results: [{ errorCode: 0, configs: [{ name: 'offsets.topic.replication.factor', value: '7' }] }],
    topics: [{ name: '__consumer_offsets', errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION }],
    groups: [],
    brokers: [],
  });
  expect(await readUncreatableTopics(send, [1, 2, 3, 4, 5, 6])).toMatchObject([{ topic: '__consumer_offsets' }]);
});
