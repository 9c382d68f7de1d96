// Tests the keys and the warnings with which a drill represents the user's own Kafka.

import { expect, test } from 'vitest';
import { copyElectionRules } from '../../../main/project/clone/apply-plan.ts';
import { planClone } from '../../../main/project/clone/plan-clone.ts';
import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { hasEligibleLeaderReplicas } from '../../../main/cluster/admin/eligible-leaders.ts';
import { buildTestClusterShape } from '../../../main/contract/cluster-shape.test-kit.ts';
import { chooseEligibleLeaderReplicas } from '../../../main/drills/planning/drill-engine.ts';
import { explainTemporaryCluster } from '../../../main/drills/user-cluster/fresh-cluster.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { writeCaseDrill } from '../../../main/drills/common/explore/case-drill.ts';
import { prepareSearch } from '../../../main/host/simulation/prepare-search.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';

const writeDrill = (cluster: string, steps = 'wait: 100ms') => `name: mine
title: Mine
cluster: { ${cluster} }
topics: { t: { replicas: [[1, 2]], configs: { min.insync.replicas: 2 } } }
producers: { p: { topic: t, rate: 10, settings: { delivery.timeout.ms: 5000 } } }
steps: [wait: 1s, ${steps}]
`;

async function simulate(source: string) {
  const { verdict } = await simulateDrill({ plan: planDrill(source, 'mine'), seed: 1 });
  expect(verdict?.failure).toBeNull();
  return { measures: verdict?.measures ?? {}, notes: verdict?.assumptions?.join(' ') };
}

test.each([
  ['engine: apache-kafka@3.9', 'simulation', false],
  ['engine: apache-kafka@4.0', 'highwater', false],
  ['engine: apache-kafka@4.1', 'simulation', undefined],
  ['engine: apache-kafka@3.9', 'apache-kafka@4.3', undefined],
  ['engine: apache-kafka@4.0, eligibleLeaderReplicas: true', 'simulation', true],
  ['eligibleLeaderReplicas: false', 'apache-kafka', false],
])('a drill with "%s" on %s sets eligible leader replicas to %s', (cluster, engine, expected) => {
  expect(chooseEligibleLeaderReplicas({ ...planDrill(writeDrill(cluster), 'mine'), engine })).toBe(expected);
});

test.each([
  ['3.9', true],
  ['4.3', false],
])('in a search for Kafka %s, stalled replication and a power loss lose records: %s', async (version, loses) => {
  const subject = await prepareSearch(writeDrill(`controllers: 1, engine: apache-kafka@${version}`));
  const schedule = [
    { kind: 'loseFollowers', target: 1 },
    { kind: 'powerOff', target: 1 },
  ] as const;
  const { measures } = await simulate(writeCaseDrill(subject, schedule));
  expect(Math.sign(measures['lost'] ?? NaN)).toBe(loses ? 1 : 0);
});

test.each([true, false])(
  'a clone of a cluster whose eligible leader replicas are %s has the same',
  async (isElrEnabled) => {
    const cluster = new SimulatedCluster({ seed: 1 });
    await cluster.settle(cluster.start());
    const client = new ClusterClient({
      runtime: cluster.createClientRuntime(),
      bootstrap: cluster.bootstrap,
      clientId: 'test',
    });
    await cluster.settle(copyElectionRules(client, planClone(buildTestClusterShape({ isElrEnabled }))));
    await cluster.settle(client.refresh([]));
    await cluster.world.runFor(1000);
    expect(await cluster.settle(hasEligibleLeaderReplicas(client, 1))).toBe(isElrEnabled);
    // A drill must never change the feature on the user's own cluster.
    const plan = planDrill(writeDrill(`eligibleLeaderReplicas: ${isElrEnabled}`), 'mine');
    expect(explainTemporaryCluster(plan, cluster.view())).toContain('eligible leader replicas');
  },
);

test('a rolling restart with a downtime fails the sends that an instant one only delays', async () => {
  const between = 'between: { inSync: { of: t, size: 2 } }';
  const instant = await simulate(writeDrill('', `rollingRestart: { ${between} }`));
  expect(instant.measures['failed']).toBe(0);
  expect(instant.notes).toMatch(/No restarted broker was away for more than \d/);
  const slow = await simulate(writeDrill('', `rollingRestart: { downtime: 10s, ${between} }`));
  expect(slow.measures['failed']).toBeGreaterThanOrEqual(100);
  expect(slow.notes).not.toContain('No restarted broker');
});

test('the choice of voters does not change the replication of the offsets topic', async () => {
  const plan = planDrill(`${writeDrill('voters: [3]')}groups: { g: { topic: t } }`, 'mine');
  const { snapshot, deltas } = await simulateDrill({ plan, seed: 1 });
  expect(snapshot.quorum.voterIds).toEqual([3]);
  const partitions = deltas.flatMap(({ delta }) => delta.partitions ?? []);
  expect(partitions.find(({ topic }) => topic === '__consumer_offsets')?.replicas).toHaveLength(3);
});

test('a misspelled broker setting gets a warning with the likely name', async () => {
  const { notes } = await simulate(writeDrill('configs: { min.insync.replica: 2 }'));
  expect(notes).toContain('did you mean min.insync.replicas?');
});

test('a group with 100,000 members is refused', () => {
  expect(() => planDrill(`${writeDrill('')}groups: { g: { topic: t, members: 100000 } }`, 'mine')).toThrow(
    /members.*1,?000/,
  );
});
