import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { present } from '../../core/assert.ts';
import { createFirstTopics } from './first-topics.ts';

/** `late`: a broker that is neither the controller nor asked first. */
async function started() {
  const cluster = new SimulatedCluster(1);
  await cluster.startAll();
  await cluster.world.runFor(1000);
  const { controllerId } = cluster;
  const bootstrap = [{ host: `node-${controllerId}`, port: 19091 + controllerId }];
  const topics = [{ name: 'orders', partitions: 2, replicationFactor: 1 }];
  return {
    cluster,
    late: present(
      cluster.ids.find((id) => id !== controllerId),
      'another broker',
    ),
    create: () => cluster.world.settle(createFirstTopics(cluster.world.runtimeFor(200), bootstrap, { topics }), 10_000),
  };
}

test('also a broker that hears late knows the topics when the start goes on', async () => {
  const { cluster, late, create } = await started();
  cluster.world.setDelay(cluster.controllerId, late, { minMs: 150, maxMs: 150 });
  await create();
  expect((await cluster.metadata(late, 'orders')).partitions).toHaveLength(2);
});

test('a broker that is down does not hold the start up', async () => {
  const { cluster, late, create } = await started();
  cluster.world.kill(late);
  const startMs = cluster.world.nowMs;
  await create();
  expect(cluster.world.nowMs - startMs).toBeLessThan(1000);
});
