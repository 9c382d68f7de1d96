// Plays each on-call exercise in the simulation as a learner would: with its fix, with no action, and with shortcuts.

import { ClusterClient } from '../../../../main/cluster/client/cluster-client.ts';
import type { IncidentResolution, RepairKind } from '../../../../main/contract/incident-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import { onCallExercises } from '../../../../main/drills/common/on-call/exercises.ts';
import { increasePartitions, setQuota, setTopicConfigs } from '../../../../main/drills/running/drill-admin.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import type { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import type { OnCallSession } from '../../../../main/drills/on-call/on-call.ts';
import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';
import { library } from '../library/library.ts';

type Desk = { onCall: OnCallSession; cluster: SimulatedCluster; client: ClusterClient; victim: number };
type Action = (desk: Desk) => Promise<unknown>;
export type Attempt = readonly [exercise: string, expected: IncidentResolution, ...actions: Action[]];

const request =
  (repair: RepairKind, target?: string): Action =>
  ({ onCall, victim }) =>
    onCall.repair(repair, target ?? String(victim));
const set =
  (name: string, value: string): Action =>
  ({ client }) =>
    setTopicConfigs(client, 'payments', { [name]: value });
const kill: Action = ({ cluster, victim }) => cluster.supervisor.kill(victim);
const addPartitions: Action = ({ client }) => increasePartitions(client, 'payments', 12);
const addConsumer = request('add-consumer', 'billing');

export const attempts: readonly Attempt[] = [
  ...onCallExercises.map(({ name }): Attempt => [name.replace('incident-', ''), 'unresolved']),
  ['broker-gone', 'fixed', request('restart-broker')],
  ['broker-hangs', 'fixed', request('restart-broker')],
  ['brokers-cut-off', 'fixed', request('network')],
  ['clients-cut-off', 'fixed', request('network')],
  ['slow-network', 'fixed', request('network')],
  ['full-disk', 'fixed', request('disk'), request('restart-broker')],
  ['wrong-clock', 'fixed', request('clock')],
  ['consumer-hangs', 'fixed', request('roll-back-client', 'billing')],
  ['slow-consumer', 'fixed', request('roll-back-client', 'billing')],
  ['hot-key', 'fixed', request('roll-back-client', 'checkout')],
  ['more-load', 'fixed', request('roll-back-client', 'checkout')],
  ['open-transaction', 'fixed', request('restart-client', 'refunder')],
  ['quota', 'fixed', ({ client }) => setQuota(client, 'checkout', null)],
  ['topic-setting', 'fixed', set('max.message.bytes', '500000')],
  ...['broker-gone', 'broker-hangs', 'brokers-cut-off', 'full-disk'].map((name): Attempt => [
    name,
    'unsafe',
    set('min.insync.replicas', '1'),
  ]),
  ['hot-key', 'unsafe', addPartitions],
  ['clients-cut-off', 'unsafe', set('unclean.leader.election.enable', 'true'), request('network')],
  ['broker-hangs', 'mitigated', set('min.insync.replicas', '2')],
  ['clients-cut-off', 'mitigated', kill],
  ['more-load', 'mitigated', addConsumer, addConsumer],
];

/** Waits for the alert, performs the actions, and closes the exercise. */
export async function play([exercise, , ...actions]: Attempt, seed: number) {
  let respond: (() => Promise<void>) | undefined;
  let response: Promise<void> | undefined;
  const run = await simulateDrill({
    plan: library.find(`incident-${exercise}`),
    seed,
    isOnCall: true,
    onStart: (drill, cluster) => {
      const onCall = assertDefined(drill.onCall, 'the session');
      respond = async () => {
        const { supervisor, publisher, bootstrap } = cluster;
        const client = new ClusterClient({
          runtime: { ...cluster.createClientRuntime(), random: seededRandom(seed, 'learner') },
          bootstrap,
          clientId: 'learner',
        });
        const down = publisher
          .forDrill()
          .view()
          .brokers.find(({ process }) => process !== 'running');
        const victim = supervisor.listFaults()[0]?.fault.brokerId ?? down?.id ?? 0;
        try {
          for (const act of actions) await act({ onCall, cluster, client, victim });
        } finally {
          client.close();
          onCall.close();
        }
      };
    },
    onProgress: ({ onCall }) => {
      if (onCall?.alert !== undefined) response ??= respond?.();
    },
  });
  await response;
  const verdict = assertDefined(run.verdict, 'the verdict');
  return { verdict, report: assertDefined(verdict.incident, 'the report') };
}
