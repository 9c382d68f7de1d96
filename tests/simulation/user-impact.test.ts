// Tests the count of the user's losses when an experiment ends while the leaders of the user's topic are changing.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../main/cluster/client/cluster-client.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import { none, unknown } from '../../main/core/interval.ts';
import { SimulatedCluster } from '../../main/host/simulation/simulated-cluster.ts';
import { electLeadersApi } from '../../main/wire/protocol/messages/elect-leaders.ts';

async function startExperiment(replicationFactor: number) {
  const topics = [{ name: 'orders', partitions: 3, replicationFactor }];
  const cluster = new SimulatedCluster({ seed: 1, firstTopics: { topics } });
  const until = async (description: string, condition: (view: ClusterView) => boolean) => {
    const deadlineMs = cluster.world.nowMs + 60_000;
    while (!condition(cluster.view())) {
      expect(cluster.world.nowMs, description).toBeLessThan(deadlineMs);
      await cluster.world.runFor(5);
    }
  };
  await cluster.settle(cluster.start());
  await until(
    'the topic is ready',
    ({ partitions }) => partitions.filter(({ highWatermark }) => highWatermark !== null).length === 3,
  );
  const readImpact = cluster.publisher.forDrill().observeUserImpact();
  return { cluster, until, readLosses: async () => (await cluster.settle(readImpact()))?.lost };
}

test('losses are known if the leader of a preferred election reports its takeover late', async () => {
  const { cluster, until, readLosses } = await startExperiment(3);
  const hasIsrOf = (size: number) => (view: ClusterView) =>
    view.partitions.every(({ inSyncReplicas }) => inSyncReplicas.length === size);
  await cluster.settle(cluster.supervisor.kill(2));
  await until('the broker has left every ISR', hasIsrOf(2));
  await cluster.settle(cluster.supervisor.start(2));
  await until('the broker has rejoined every ISR', hasIsrOf(3));
  const { bootstrap } = cluster;
  const client = new ClusterClient({ runtime: cluster.createClientRuntime(), bootstrap, clientId: 'admin' });
  await cluster.settle(client.refresh([]));
  await cluster.settle(cluster.supervisor.pause(2));
  await cluster.settle(client.send(1, electLeadersApi, { electionType: 0, topicPartitions: null, timeoutMs: 5000 }));
  await until('the broker leads again', ({ partitions }) => partitions.some(({ leader }) => leader === 2));
  await cluster.settle(cluster.supervisor.resume(2));
  expect(await readLosses()).toEqual(none);
});

test('losses are known if the experiment ends during a failover', async () => {
  const { cluster, readLosses } = await startExperiment(3);
  await cluster.settle(cluster.supervisor.kill(2));
  expect(await readLosses()).toEqual(none);
});

test('losses stay unknown if no leader takes over', async () => {
  const { cluster, readLosses } = await startExperiment(1);
  await cluster.settle(cluster.supervisor.kill(2));
  expect(await readLosses()).toEqual(unknown);
});
