// Tests the keys that fix a drill's placement and its first active controller.

import { expect, test } from 'vitest';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

const planWith = (cluster: object, topic: object) =>
  planDrill(JSON.stringify({ name: 'a', title: 'A', cluster, topics: { t: topic }, steps: [{ wait: 100 }] }), 'a.yaml');

test.each([
  ...[1, 2, 3].map((activeController) => ({ brokers: 3, activeController })),
  { brokers: 5, activeController: 3 },
  { brokers: 5, voters: [2, 4, 5], activeController: 4 },
  { brokers: 3, controllers: 2, voters: [3], activeController: 3 },
  ...[101, 105].map((activeController) => ({ brokers: 3, controllers: 5, activeController })),
])('a drill on %j starts with that controller and its own placement', async (cluster) => {
  const plan = planWith(cluster, {
    replicas: [
      [3, 1],
      [3, 2],
    ],
  });
  const { snapshot, deltas, verdict } = await simulateDrill({ plan, seed: 1 });
  expect(snapshot.quorum.leaderId).toBe(cluster.activeController);
  expect(verdict).toMatchObject({ passed: true, episodes: [] });
  const last = deltas.flatMap(({ delta }) => delta.partitions ?? []).findLast(({ partition }) => partition === 1);
  expect(last).toMatchObject({ leader: 3, replicas: [{ brokerId: 3 }, { brokerId: 2 }] });
});

test.each([
  [{ activeController: 4 }, {}, 'must be a voter: 1, 2, 3'],
  [{ activeController: 2, voters: [1] }, {}, 'must be a voter: 1'],
  [{ voters: [1, 1] }, {}, 'different brokers from 1 to 3'],
  [{ voters: [4] }, {}, 'different brokers from 1 to 3'],
  [{}, { replicas: [[4]] }, 'no broker 4'],
  [{}, { replicas: [[1, 1]] }, 'twice'],
  [{}, { replicas: [[1], [1, 2]], replicationFactor: 2 }, 'replication factor'],
  [{}, { replicas: [[1]], partitions: 2 }, 'each of the 2 partitions'],
  [{}, { replicas: [[1]], leadBy: 'broker 2' }, 'cannot be combined'],
])('the cluster %j with the topic %j is rejected', (cluster, topic, message) => {
  expect(() => planWith(cluster, topic)).toThrow(message);
});
