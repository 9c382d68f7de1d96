import { expect, test } from 'vitest';
import { reportClusterStatus } from '../../contract/cluster-status.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

async function startCluster() {
  const topics = [
    {
      name: 'orders',
      replicaAssignment: [
        [1, 2, 3],
        [1, 3, 2],
      ],
    },
  ];
  const cluster = new SimulatedCluster({ seed: 1, firstTopics: { topics } });
  await cluster.settle(cluster.start());
  return cluster;
}

test.each(['cut', 'refuse'] as const)(
  'a cluster is not ready while a %s fault keeps clients from a leader',
  async (kind) => {
    const cluster = await startCluster();
    const { id } = await cluster.settle(
      cluster.supervisor.addFault({ kind, brokerId: 1, peer: 'clients', direction: 'both' }),
    );
    const { state, notes } = reportClusterStatus(cluster.view());
    expect([state, notes[0]]).toEqual(['degraded', 'clients cannot reach the leader of 2 partitions of orders']);
    expect(cluster.publisher.figures().status).toBe('unavailable');
    await cluster.settle(cluster.supervisor.clearFault(id));
    expect(reportClusterStatus(cluster.view())).toMatchObject({ state: 'ready', notes: [] });
  },
);

test('a broker that is cut off from the others is reported as fenced, and not as down', async () => {
  const cluster = await startCluster();
  await cluster.settle(cluster.supervisor.addFault({ kind: 'cut', brokerId: 1, peer: 'brokers', direction: 'both' }));
  await cluster.world.runFor(5000);
  expect(reportClusterStatus(cluster.view()).notes[0]).toBe('broker 1 is running, but fenced');
});

test('the status does not reveal a fault that the user has to diagnose', async () => {
  const cluster = await startCluster();
  const control = cluster.publisher.forDrill().incidentFilter.over(cluster.supervisor);
  await cluster.settle(control.addFault({ kind: 'cut', brokerId: 1, peer: 'clients', direction: 'both' }));
  expect(cluster.publisher.figures()).toMatchObject({ status: 'ready', reasons: [] });
});
