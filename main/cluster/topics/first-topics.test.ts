import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { assertDefined } from '../../core/assert.ts';
import type { FirstTopic } from './first-topic.ts';
import { createStartupTopics } from './first-topics.ts';

/**
 * Starts a simulated cluster. In the result, `late` is the id of a broker that tests can delay or kill, because it is
 * neither the controller nor the bootstrap server.
 */
async function startCluster() {
  const cluster = new SimulatedCluster(1);
  await cluster.startAll();
  await cluster.world.runFor(1000);
  const { controllerId } = cluster;
  const bootstrap = [{ host: `node-${controllerId}`, port: 19091 + controllerId }];
  const runtime = cluster.world.runtimeFor(200);
  return {
    cluster,
    late: assertDefined(
      cluster.ids.find((id) => id !== controllerId),
      'another broker',
    ),
    create: (topics: readonly FirstTopic[] = [{ name: 'orders', partitions: 2, replicationFactor: 1 }]) =>
      cluster.world.settle(createStartupTopics(runtime, bootstrap, { topics }), 60_000),
  };
}

test('createStartupTopics waits for a broker that receives metadata late', async () => {
  const { cluster, late, create } = await startCluster();
  cluster.world.setDelay(cluster.controllerId, late, { minMs: 150, maxMs: 150 });
  await create();
  expect((await cluster.metadata(late, 'orders')).partitions).toHaveLength(2);
});

test('createStartupTopics does not wait for a broker that is down', async () => {
  const { cluster, late, create } = await startCluster();
  cluster.world.kill(late);
  const startMs = cluster.world.nowMs;
  await create();
  expect(cluster.world.nowMs - startMs).toBeLessThan(1000);
});

test('createStartupTopics fails if a partition never gets a leader', async () => {
  const { cluster, late, create } = await startCluster();
  await create([{ name: 'orders', replicaAssignment: [[cluster.controllerId], [late]] }]);
  cluster.world.kill(late);
  await cluster.world.runFor(15_000);
  await expect(create()).rejects.toThrow('orders-1 has no leader after 30 s');
});
