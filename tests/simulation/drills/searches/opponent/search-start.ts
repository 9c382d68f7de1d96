// The two inputs from which a user starts a search: a drill file, or a topic of a running cluster.

import { ClusterClient } from '../../../../../main/cluster/client/cluster-client.ts';
import { readClusterSnapshot, type ClusterSnapshot } from '../../../../../main/cluster/inventory/read-shape.ts';
import { assertDefined } from '../../../../../main/core/assert.ts';
import { planDrill } from '../../../../../main/drills/planning/plan-drill.ts';
import { writeTopicDrill, type TopicDrill } from '../../../../../main/drills/common/explore/topic-drill.ts';
import { simulateDrill } from '../../../../../main/host/simulation/simulate-drill.ts';
import { printDesign, type DesignFile } from './designs.ts';

/** By this virtual time, the drill has created its topics and its group has committed. */
const readAfterMs = 6000;

export const startFromFile = (file: DesignFile): TopicDrill => ({
  source: printDesign(file, [{ wait: '1s' }]),
  caveats: [],
  notes: [],
});

/** The copy of a topic has no copier, and its group has the default settings. */
export const canStartFromTopic = ({ copiers, groups }: DesignFile): boolean =>
  copiers === undefined && groups?.billing.offsetReset !== 'latest';

/** Runs the design, reads its cluster over the Kafka protocol as the app does, and copies the topic from that reading. */
export async function startFromTopic(file: DesignFile): Promise<TopicDrill> {
  let snapshot: ClusterSnapshot | undefined;
  await simulateDrill({
    plan: planDrill(printDesign(file, [{ wait: `${readAfterMs + 1000}ms` }]), 'the design'),
    seed: 1,
    onStart: (_run, cluster) => {
      const runtime = cluster.createClientRuntime();
      const { clock } = runtime;
      const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'opponent' });
      clock.at(clock.monotonicMs() + readAfterMs, () => {
        void readClusterSnapshot(client, clock).then((read) => (snapshot = read));
      });
    },
  });
  const { shape } = assertDefined(snapshot, 'the reading of the cluster');
  return writeTopicDrill(shape, 'orders', { name: file.producers.app.preset });
}
