import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { ReassignmentThrottle, type SavedReassignmentThrottles } from './move-throttle.ts';

test('setting a throttle replaces an old rate that could not be removed while its broker was unreachable', async () => {
  const cluster = new SimulatedCluster(1);
  await cluster.startAll();
  const { world } = cluster;
  const topics = [{ name: 'orders', numPartitions: 1, replicationFactor: 3 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime: world.runtimeFor(200), bootstrap, clientId: 'screens' });
  let saved: SavedReassignmentThrottles = { topics: {}, rates: {} };
  const throttle = new ReassignmentThrottle(client, { read: () => saved, write: (record) => void (saved = record) });
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    const result = await world.settle(work);
    // Let every broker apply the config changes.
    await world.runFor(1000);
    return result;
  };
  await world.runFor(1000);
  await settle(throttle.set(['orders'], 1000));
  client.setUnresponsive(3, true);
  await settle(throttle.release('orders', new Set()));
  client.setUnresponsive(3, false);
  expect(await settle(throttle.set(['orders'], 2000))).toEqual(new Map());
  await settle(throttle.release('orders', new Set()));
  expect(saved).toEqual({ topics: {}, rates: {} });
});
