// Runs a probe, which injects faults while a user's Kafka application runs and then checks every record. The CLI and
// the embedded API call this module, with a temporary or an existing cluster.

import type { ProbeReport } from '../contract/probe-views.ts';
import { ProbeRun, type ProbeRunOptions } from '../probe/probe-run.ts';
import { createProbeTopics, buildProbeClusterRequirements } from '../probe/probe-topics.ts';
import type { DrillEnvironment } from '../drills/running/drill-environment.ts';
import { DrillChangeTracker } from '../drills/user-cluster/run-changes.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ProgramPlan } from '../drills/program-under-test/program-plan.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { Engine } from './local-cluster/engine.ts';
import { countProbePartitions, readProgramSetupFiles } from '../project/program-setup.ts';

/**
 * Returns the partition count for the input and output topics of the program under test: `given` if set, and otherwise
 * the default. Throws ClusterError or ProjectFileError if highwater.yaml or a schema file is invalid.
 */
export function choosePartitionCount(plan: ProgramPlan, given: number | undefined): number {
  const { project } = readProgramSetupFiles(nodeRuntime().disk, plan);
  return given ?? countProbePartitions(project, [...plan.inputs, ...plan.outputs]);
}

type ProbeSettings = Omit<ProbeRunOptions, 'world'> & {
  /** The partition count with which missing input and output topics are created. */
  readonly partitions: number;
  /** Receives the run, so that the caller can stop it early. */
  readonly onStart?: (run: ProbeRun) => void;
};

export type TemporaryClusterProbeOptions = ProbeSettings & {
  /** The cluster's data directory. It is deleted when the run ends. */
  readonly dataDir: string;
  readonly brokerScript: string;
  /** An engine choice (core/settings/broker-engine.ts). Defaults to `highwater`. */
  readonly engine?: string | undefined;
  /** The number of dedicated controllers. Defaults to 0. */
  readonly controllers?: number | undefined;
  /** Receives a line of text for each step of fetching and starting Apache Kafka. */
  readonly onEngineProgress?: (text: string) => void;
};

/**
 * Runs a probe (a fault-injection test of a user's program) on a temporary cluster. Throws ClusterError if the cluster
 * cannot start or the topics cannot be set up. Later failures are included in the report.
 */
export async function runProbeOnFreshCluster(options: TemporaryClusterProbeOptions): Promise<ProbeReport> {
  const { dataDir, brokerScript, engine, controllers, onEngineProgress } = options;
  const needs = { ...buildProbeClusterRequirements(options.plan), engine, controllers };
  const { world, close } = await Engine.openFresh(needs, { dataDir, brokerScript, onEngineProgress });
  try {
    return await runProbe(world, options);
  } finally {
    await close();
  }
}

/**
 * Runs a fault-injection test of a user's program on an existing cluster. Afterwards, the injected faults are cleared
 * and the brokers that the test stopped are restarted, even if the test was interrupted.
 */
export async function runProbeOnExistingCluster(
  world: DrillEnvironment,
  settings: ProbeSettings,
): Promise<ProbeReport> {
  if (settings.plan.port !== null || settings.plan.registryPort !== null) {
    throw new ClusterError('BAD_PORT', 'a running cluster keeps its ports', 'pass the port to startCluster instead');
  }
  const changeTracker = new DrillChangeTracker(world);
  try {
    return await world.withoutQuickRejoin(() => runProbe({ ...world, control: changeTracker.control }, settings));
  } finally {
    await changeTracker.heal();
  }
}

/**
 * Creates the input and output topics of the program under test, and then tests the program under injected faults.
 * Throws ClusterError if the topics cannot be used.
 */
async function runProbe(world: DrillEnvironment, options: ProbeSettings): Promise<ProbeReport> {
  await createProbeTopics(world, options.plan, options.partitions);
  const run = new ProbeRun({ ...options, world });
  options.onStart?.(run);
  return run.run();
}
