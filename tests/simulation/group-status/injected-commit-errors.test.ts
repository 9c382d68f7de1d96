// Tests that simulated brokers report the commits that an injected fault refuses.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { GroupCoordinatorClient } from '../../../main/cluster/groups/group-coordinator.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';

test.each(['OFFSET_METADATA_TOO_LARGE', 'REBALANCE_IN_PROGRESS'])(
  'a commit that a fault refuses with %s counts as a refused commit of its group',
  async (code) => {
    const topics = [{ name: 'orders', partitions: 1, replicationFactor: 3 }];
    const cluster = new SimulatedCluster({ seed: 1, firstTopics: { topics } });
    await cluster.settle(cluster.start());
    for (const brokerId of [1, 2, 3])
      await cluster.settle(cluster.supervisor.addFault({ kind: 'error', brokerId, api: 'OffsetCommit', code }));
    const runtime = cluster.createClientRuntime();
    const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'billing-1' });
    await cluster.settle(client.refresh(['orders']));
    const offset = { topic: 'orders', partition: 0, committedOffset: 7, committedLeaderEpoch: -1, metadata: '' };
    await cluster.settle(new GroupCoordinatorClient(client, runtime.clock).commit('billing', [offset]));
    await cluster.world.runFor(5000);
    const { commits } = cluster.supervisor.view.consumers.find('billing')?.get('orders-0') ?? {};
    expect(commits).toMatchObject({ clientId: 'billing-1', error: code, offset: 7, count: 1 });
  },
);
