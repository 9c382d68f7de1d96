// Runs a drill on a simulated cluster. The same plan and seed always give the same record.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { DrillProgress, DrillRunRecord } from '../../contract/drill-views.ts';
import { simulationEngine } from '../../core/settings/broker-engine.ts';
import { moveActiveController } from '../../drills/running/active-controller.ts';
import type { DrillEnvironment } from '../../drills/running/drill-environment.ts';
import { requireSupportedDrill } from '../../drills/planning/drill-engine.ts';
import type { DrillPlan } from '../../drills/planning/drill-plan.ts';
import { buildVoterOptions } from '../../drills/planning/drill-quorum.ts';
import { DrillRun, type DrillRunOptions } from '../../drills/running/drill-run.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

export type SimulatedDrillOptions = Pick<DrillRunOptions, 'limits' | 'isOnCall'> & {
  readonly plan: DrillPlan;
  readonly seed: number;
  readonly onProgress?: (progress: DrillProgress) => void;
  /** Called when the drill starts. The caller can abort the run, or observe the cluster. */
  readonly onStart?: (run: DrillRun, cluster: SimulatedCluster) => void;
};

/**
 * Throws ClusterError if the drill cannot be simulated or its cluster cannot start. Failures during the run are
 * reported in the returned record.
 */
export async function simulateDrill(options: SimulatedDrillOptions): Promise<DrillRunRecord> {
  const { plan, seed, onProgress, onStart, limits, isOnCall = false } = options;
  requireSupportedDrill({ ...plan, engine: simulationEngine });
  const { brokers, controllers, racks = [], profile, configs } = plan;
  const cluster = new SimulatedCluster({
    seed,
    brokers,
    controllers,
    racks,
    profile,
    configs,
    ...buildVoterOptions(plan),
    ...(plan.logDirs !== undefined && { logDirs: plan.logDirs }),
  });
  await cluster.settle(cluster.start());
  cluster.publisher.tracksResults = false;
  const world = createDrillEnvironment(cluster);
  if (plan.activeController !== undefined && plan.activeController !== world.view().quorum.leaderId)
    await cluster.settle(moveActiveController(world, plan.activeController), Infinity);
  const run = new DrillRun({
    plan,
    world,
    runId: `${plan.name}-${seed}`,
    seed,
    limits,
    isOnCall,
    ...(onProgress && { onProgress }),
  });
  onStart?.(run, cluster);
  // Every wait of a drill has its own deadline.
  return cluster.settle(run.run(), Infinity);
}

/** With a `prefix`, the drill shares the cluster with other clients, and its resources are recorded as its own. */
export function createDrillEnvironment(cluster: SimulatedCluster, prefix = ''): DrillEnvironment {
  const { supervisor, publisher, bootstrap } = cluster;
  return {
    runtime: cluster.createClientRuntime(),
    isSimulated: true,
    control: supervisor,
    bootstrap,
    prefix,
    withoutQuickRejoin: (run) => supervisor.quickRejoin.suspendDuring(run),
    record: (entry) => supervisor.record(entry),
    ...publisher.forDrill(),
    programs: { start: refuseProgram, canFreeze: false },
    programSetup: {
      prepare: refuseProgram,
      readVariables: refuseProgram,
      registry: refuseProgram,
      createTemporaryFile: refuseProgram,
    },
    requests: { follow: refuseProgram, details: refuseProgram },
  };
}

function refuseProgram(): never {
  throw new ClusterError('ENGINE_UNSUPPORTED', 'a program cannot connect to simulated brokers');
}
