// Causes a generated failure on a simulated cluster with its own producers, and writes the drill that repeats it.

import { SimulatedCluster } from '../../../../main/host/simulation/simulated-cluster.ts';
import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';
import { writeEpisodeDrill } from '../../../../main/drills/common/what-if/episode-drill.ts';
import { LogWitness } from '../../statements/witnesses/log-witness.ts';
import { Writer } from '../../statements/writers.ts';

const kinds = ['wipe', 'kill', 'freeze', 'cut', 'stop'] as const;
const racks = ['a', 'b', 'c', 'a', 'b'];

export type LiveScenario = {
  readonly brokers: number;
  readonly kind: (typeof kinds)[number];
  readonly victims: readonly number[];
  readonly forMs: number;
  /** The placement of a busy topic and of an idle one. */
  readonly orders: readonly (readonly number[])[];
  readonly archive: readonly (readonly number[])[];
  readonly inSyncMin: number;
};

export function generateLiveScenario(seed: number): LiveScenario {
  const random = seededRandom('live failures', seed);
  const ids = [1, 2, 3, 4, 5].slice(0, 4 + random.below(2));
  const place = (factor: number) =>
    Array.from({ length: 2 + random.below(3) }, () => {
      const free = [...ids];
      return Array.from({ length: factor }).flatMap(() => free.splice(random.below(free.length), 1));
    });
  const orders = place(2 + random.below(2));
  const [victim, kind] = [orders[0]?.[0] ?? 1, kinds[seed % kinds.length] ?? 'kill'];
  const isRack = kind !== 'wipe' && kind !== 'stop' && random.below(2) === 0;
  return {
    brokers: ids.length,
    kind,
    victims: isRack ? ids.filter((id) => racks[id - 1] === racks[victim - 1]) : [victim],
    forMs: 3000 + random.below(9000),
    orders,
    archive: place(1),
    inSyncMin: 1 + random.below(2),
  };
}

/** Returns the drill, and the harms according to the producers and the log files, which the drill never sees. */
export async function causeLiveFailure(seed: number, scenario: LiveScenario) {
  const { brokers, kind, victims, forMs } = scenario;
  const topics = [
    {
      name: 'orders',
      replicaAssignment: scenario.orders,
      configs: { 'min.insync.replicas': String(scenario.inSyncMin) },
    },
    { name: 'archive', replicaAssignment: scenario.archive },
  ];
  const cluster = new SimulatedCluster({ seed, brokers, racks: racks.slice(0, brokers), firstTopics: { topics } });
  await cluster.settle(cluster.start());
  const { world, supervisor } = cluster;
  const common = {
    partition: null,
    intervalMs: 100,
    requestTimeoutMs: 30_000,
    deliveryTimeoutMs: 120_000,
    compression: 'none',
    hasEqualRecords: false,
    role: 'writer',
  } as const;
  const plans = [
    { clientId: 'shop', topic: 'orders', library: 'java', acks: -1, isIdempotent: true },
    { clientId: 'clicks', topic: 'orders', library: 'librdkafka', acks: 1, isIdempotent: false },
    { clientId: 'import', topic: 'archive', library: 'java', acks: -1, isIdempotent: true, intervalMs: 10 },
  ] as const;
  const writers = plans.map(
    (plan) => new Writer({ ...common, ...plan }, cluster.createClientRuntime(), cluster.bootstrap),
  );
  await cluster.settle(Promise.all(writers.map((writer) => writer.start())));
  await world.runFor(1000);
  for (const writer of writers) writer.isSending = writer.plan.topic === 'orders';
  await world.runFor(8000);

  const view = cluster.view();
  const fail = (brokerId: number): Promise<unknown> => {
    if (kind === 'cut') return supervisor.addFault({ kind, brokerId, peer: 'brokers', direction: 'both' });
    return kind === 'wipe' ? supervisor.wipe([brokerId]) : supervisor[kind === 'freeze' ? 'pause' : kind](brokerId);
  };
  await cluster.settle(Promise.all(victims.map(fail)));
  if (kind !== 'wipe') await world.runFor(forMs);
  const repairs: readonly Promise<unknown>[] =
    kind === 'cut'
      ? supervisor.listFaults().map(({ id }) => supervisor.clearFault(id))
      : victims.map((id) => supervisor[kind === 'freeze' ? 'resume' : 'start'](id));
  await cluster.settle(Promise.all(repairs));
  for (let second = 0; second < 60 && cluster.view().results?.[0]?.isFinal !== true; second++) await world.runFor(1000);
  const { results: [result] = [], events, monotonicMs: nowMs } = cluster.view();
  if (result === undefined) throw new Error('the failure has no result');

  for (const writer of writers) writer.isSending = false;
  await world.runFor(1000);
  const copies = new LogWitness(cluster).countCopies();
  const writes = writers.flatMap((writer) => writer.writes);
  const truth: Record<string, number> = {
    lost: writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !copies.has(id)).length,
    duplicated: writes.filter(({ id }) => (copies.get(id) ?? 0) > 1).length,
    failed: writes.filter(({ outcome }) => outcome !== 'acknowledged').length,
  };
  for (const { plan, writes: own } of writers.slice(0, 2))
    truth[`writesUnavailableMs.${plan.clientId}`] = Math.round(
      Math.max(...own.map((each) => each.doneMs - each.sentMs)),
    );
  return { truth, source: writeEpisodeDrill({ result, view, events, nowMs, isRecorded: true }, {}, 'mine') };
}
