// Simulates a drill beside the witnesses of its network and its disk.

import type { DrillRunRecord, DrillVerdict } from '../../../main/contract/drill-views.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import type { DrillPlan } from '../../../main/drills/planning/drill-plan.ts';
import { MetadataWitness } from './controls/witnesses/metadata-witness.ts';
import { DiskWitness, type DiskSample, type LogRecord } from './witnesses/disk-witness.ts';
import { partitions, topic } from './generate-drill.ts';
import {
  WireWitness,
  type Commit,
  type Delivery,
  type Generation,
  type LeaderReport,
  type Write,
} from './witnesses/wire-witness.ts';

/** The witnesses' times are on the world's clock, and those of `run` count from `run.originMs`. */
export type WitnessedDrill = {
  readonly plan: DrillPlan;
  readonly run: DrillRunRecord;
  readonly verdict: DrillVerdict;
  readonly writes: readonly Write[];
  readonly deliveries: readonly Delivery[];
  readonly leaderReports: readonly LeaderReport[];
  readonly generations: readonly Generation[];
  readonly commits: readonly Commit[];
  readonly metadata: MetadataWitness;
  /** The wall time at which the world's clock was 0. */
  readonly wallStartMs: number;
  readonly samples: readonly DiskSample[];
  /** By partition. */
  readonly logs: readonly { readonly deleted: readonly LogRecord[]; readonly kept: readonly LogRecord[] }[];
};

/** Reports one statement of a kind, and whether the witnesses confirm it. */
export type Judge = (kind: string, isTrue: boolean, statement: string) => void;

export async function runWitnessedDrill(source: string, seed: number): Promise<WitnessedDrill> {
  let observe = (): Omit<WitnessedDrill, 'plan' | 'run' | 'verdict'> => {
    throw new Error('the drill did not start');
  };
  const plan = planDrill(source, `seed ${seed}`);
  const started: { metadata?: MetadataWitness } = {};
  const run = await simulateDrill({
    plan,
    seed,
    onStart: (_run, cluster) => {
      const ports = new Map(cluster.supervisor.topology.brokers.map(({ port, id }) => [port, id]));
      const { writes, deliveries, leaderReports, generations, commits } = new WireWitness(cluster.world, ports);
      const metadata = new MetadataWitness(cluster.world);
      started.metadata = metadata;
      const disk = new DiskWitness(cluster);
      const wallStartMs = cluster.view().wallMs - cluster.view().monotonicMs;
      // As in Java, a batch can expire in flight. Its records have then failed, even if the response reports a success.
      const hasExpired = ({ client, createdWallMs, endMs }: Write): boolean =>
        wallStartMs + endMs - createdWallMs >=
        (plan.producers.find(({ name }) => name === client)?.settings.deliveryTimeoutMs ?? Infinity);
      observe = () => {
        for (const write of writes) write.isAcknowledged &&= write.acks === 0 || !hasExpired(write);
        const views = cluster.view().partitions.filter((each) => each.topic === topic);
        const leaderOf = (partition: number): number =>
          views.find((each) => each.partition === partition)?.leader ?? -1;
        const logs = partitions.map((partition) => disk.readLog(partition, leaderOf(partition)));
        return {
          writes,
          deliveries,
          leaderReports,
          generations,
          commits,
          metadata,
          wallStartMs,
          samples: disk.samples,
          logs,
        };
      };
    },
  }).finally(() => started.metadata?.close());
  if (run.verdict === null) throw new Error(`seed ${seed} has no verdict`);
  return { plan, run, verdict: run.verdict, ...observe() };
}

/** Returns the ids of the acknowledged records that the log never kept, not even until retention deleted them. */
export function findLostIds({ writes, logs }: WitnessedDrill, client?: string): ReadonlySet<string> {
  const stored = new Set(logs.flatMap(({ deleted, kept }) => [...deleted, ...kept].map(({ id }) => id)));
  const acknowledged = writes.filter((each) => each.isAcknowledged && each.client === (client ?? each.client));
  return new Set(acknowledged.flatMap(({ ids }) => ids).filter((id) => !stored.has(id)));
}
