// Runs a probe on a cluster that is removed afterwards. For the command line and the embedded API.

import type { ProbeReport } from '../contract/probe-views.ts';
import { ProbeRun, type ProbeRunOptions } from '../rehearsal/probe/probe-run.ts';
import { makeProbeTopics, probeCluster } from '../rehearsal/probe/probe-topics.ts';
import type { DrillWorld } from '../rehearsal/drill-world.ts';
import { OwnChanges } from '../rehearsal/drills/own-changes.ts';
import { Engine } from './engine.ts';

type ProbeSettings = Omit<ProbeRunOptions, 'world'> & {
  /** Of the input and the output. */
  readonly partitions: number;
  /** Given the run, so that it can be ended early. */
  readonly onStart?: (run: ProbeRun) => void;
};

export type FreshProbeOptions = ProbeSettings & {
  /** A directory for the cluster; removed at the end. */
  readonly dataDir: string;
  readonly brokerScript: string;
};

/** Throws ClusterError when the cluster can't be started; what goes wrong later is in the report. */
export async function runProbeOnFreshCluster(options: FreshProbeOptions): Promise<ProbeReport> {
  const { dataDir, brokerScript } = options;
  const { world, close } = await Engine.openFresh(probeCluster, { dataDir, brokerScript });
  try {
    return await runProbe(world, options);
  } finally {
    await close();
  }
}

/** On a cluster that goes on: a probe that ends in the middle of a moment leaves no fault and no dead broker there. */
export async function runProbeOnUsedCluster(world: DrillWorld, settings: ProbeSettings): Promise<ProbeReport> {
  const own = new OwnChanges(world);
  try {
    return await runProbe({ ...world, control: own.control }, settings);
  } finally {
    await own.heal();
  }
}

/** Throws ClusterError when the topics can't be used. */
async function runProbe(world: DrillWorld, options: ProbeSettings): Promise<ProbeReport> {
  await makeProbeTopics(world, options.plan, options.partitions);
  const run = new ProbeRun({ ...options, world });
  options.onStart?.(run);
  return run.run();
}
