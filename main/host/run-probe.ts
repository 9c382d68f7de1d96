// Runs a probe on a temporary or an existing cluster. For the command line and the embedded API.

import type { ProbeReport } from '../contract/probe-views.ts';
import { ProbeRun, type ProbeRunOptions } from '../rehearsal/probe/probe-run.ts';
import { createProbeTopics, probeClusterRequirements } from '../rehearsal/probe/probe-topics.ts';
import type { DrillEnvironment } from '../rehearsal/drill-environment.ts';
import { RunChangeTracker } from '../rehearsal/drills/run-changes.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import type { ProgramPlan } from '../rehearsal/program/program-plan.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { Engine } from './engine.ts';
import { readProgramFiles } from './project/program-setup.ts';

const partitionsDefault = 2;

/**
 * Validates the probe's project and schema files, and returns the partition count for its topics. Without a `given`
 * count, returns the default, capped at the project file's counts because partitions cannot be removed later. Throws
 * ClusterError or ProjectFileError.
 */
export function choosePartitionCount(plan: ProgramPlan, given: number | undefined): number {
  const { project } = readProgramFiles(nodeRuntime().disk, plan);
  const own = project?.topics.filter(({ name }) => [...plan.inputs, ...plan.outputs].includes(name)) ?? [];
  const counts = own.flatMap(({ partitions, replicaAssignment }) => partitions ?? replicaAssignment?.length ?? []);
  return given ?? Math.min(partitionsDefault, ...counts);
}

type ProbeSettings = Omit<ProbeRunOptions, 'world'> & {
  /** Partition count of the input and output topics. */
  readonly partitions: number;
  /** Receives the run, so that the caller can stop it early. */
  readonly onStart?: (run: ProbeRun) => void;
};

export type TemporaryClusterProbeOptions = ProbeSettings & {
  /** The cluster's data directory, which is deleted afterwards. */
  readonly dataDir: string;
  readonly brokerScript: string;
};

/**
 * Runs a probe on a temporary cluster. Throws ClusterError if the cluster cannot start. Later failures are included in
 * the report.
 */
export async function runProbeOnFreshCluster(options: TemporaryClusterProbeOptions): Promise<ProbeReport> {
  const { dataDir, brokerScript } = options;
  const { world, close } = await Engine.openFresh(probeClusterRequirements(options.plan), { dataDir, brokerScript });
  try {
    return await runProbe(world, options);
  } finally {
    await close();
  }
}

/**
 * Runs a probe on an existing cluster. Afterwards, the probe's faults are cleared and the brokers that the probe
 * stopped are restarted, even if the probe was interrupted.
 */
export async function runProbeOnExistingCluster(
  world: DrillEnvironment,
  settings: ProbeSettings,
): Promise<ProbeReport> {
  if (settings.plan.port !== null || settings.plan.registryPort !== null) {
    throw new ClusterError('BAD_PORT', 'a running cluster keeps its ports', 'pass the port to startCluster instead');
  }
  const own = new RunChangeTracker(world);
  try {
    return await runProbe({ ...world, control: own.control }, settings);
  } finally {
    await own.heal();
  }
}

/** Creates the probe's topics and runs the probe. Throws ClusterError if the topics cannot be used. */
async function runProbe(world: DrillEnvironment, options: ProbeSettings): Promise<ProbeReport> {
  await createProbeTopics(world, options.plan, options.partitions);
  const run = new ProbeRun({ ...options, world });
  options.onStart?.(run);
  return run.run();
}
