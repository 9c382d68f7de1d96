import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { PreferredLeaderElection } from './preferred-leaders.ts';

/**
 * Starts a cluster, stops broker 3 so that other brokers lead its partitions, and begins a preferred leader election.
 */
async function startClusterWithoutBroker3() {
  const cluster = new SimulatedCluster(1);
  await cluster.startAll();
  const topics = [{ name: 'orders', numPartitions: 6, replicationFactor: 3, assignments: [], configs: [] }];
  await cluster.send(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.world.runFor(500);
  await cluster.stop(3);
  await cluster.world.runFor(500);
  const election = new PreferredLeaderElection(cluster.world.runtimeFor(200), [{ host: 'node-1', port: 19092 }], {
    aroundElection: async (names, elect) => void (await elect([...names])),
  });
  const displaced = async () =>
    (await cluster.metadata(1, 'orders')).partitions.filter((each) => each.leaderId !== each.replicaNodes[0]).length;
  expect(await displaced()).toBe(2);
  return { cluster, election, displaced };
}

test('a preferred leader is elected once it has rejoined the ISR', async () => {
  const { cluster, election, displaced } = await startClusterWithoutBroker3();
  await cluster.start(3);
  await cluster.world.settle(election.finished, 10_000);
  expect(await displaced()).toBe(0);
});

test('a cancelled preferred leader election changes no leader', async () => {
  const { cluster, election, displaced } = await startClusterWithoutBroker3();
  election.cancel();
  await cluster.start(3);
  await cluster.world.runFor(5_000);
  await cluster.world.settle(election.finished, 1);
  expect(await displaced()).toBe(2);
});

test('the election times out if the preferred replica’s broker stays down', async () => {
  const { cluster, election, displaced } = await startClusterWithoutBroker3();
  await cluster.world.settle(election.finished, 35_000);
  expect(await displaced()).toBe(2);
});
