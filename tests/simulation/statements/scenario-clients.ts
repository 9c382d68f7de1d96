// Starts the clients of a scenario that do not simply run throughout: scripts, leftover groups and a drill's clients.

import { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { assertDefined } from '../../../main/core/assert.ts';
import { DrillRun } from '../../../main/drills/running/drill-run.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { createDrillEnvironment } from '../../../main/host/simulation/simulate-drill.ts';
import type { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';
import { pause } from '../../../main/runtime/pause.ts';
import { findCoordinatorApi } from '../../../main/wire/protocol/messages/find-coordinator.ts';
import { offsetCommitApi } from '../../../main/wire/protocol/messages/offset-commit.ts';
import type { ActRecord } from './witnesses/act-record.ts';
import type { WriterPlan } from './scenario.ts';
import { toProgram } from './with-services.ts';
import { Writer } from './writers.ts';

/** Runs a script repeatedly. Each run is a new producer, which is passed to `onStart`. */
export async function repeatScript(
  cluster: SimulatedCluster,
  plan: WriterPlan,
  onStart: (writer: Writer) => void,
): Promise<never> {
  const { runMs, restMs } = assertDefined(plan.script, 'the times of a script');
  const runtime = cluster.createClientRuntime();
  for (let run = 0; ; run++) {
    const process = plan.program === undefined ? runtime : cluster.createClientRuntime(toProgram(plan.program));
    const writer = new Writer({ ...plan, application: `${plan.application}-${run}` }, process, cluster.bootstrap);
    // A script that cannot reach the cluster exits without having sent anything.
    await writer.start().then(
      () => onStart(writer),
      () => undefined,
    );
    await pause(runtime.clock, runMs);
    await writer.end();
    if (process !== runtime) cluster.world.kill(process.pid);
    await pause(runtime.clock, restMs);
  }
}

export async function createLeftoverGroup(cluster: SimulatedCluster, groupId: string, topic: string): Promise<void> {
  const runtime = cluster.createClientRuntime();
  const client = new ClusterClient({ runtime, bootstrap: cluster.bootstrap, clientId: 'test-suite' });
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset: 0 }] }];
  await client.refresh([topic]);
  for (; ; await pause(runtime.clock, 100)) {
    const { coordinators } = await client.sendToAny(findCoordinatorApi, { keyType: 0, coordinatorKeys: [groupId] });
    const nodeId = coordinators[0]?.nodeId ?? -1;
    if (nodeId < 0) continue;
    const response = await client.send(nodeId, offsetCommitApi, { groupId, topics }, { version: 8 });
    if (response.topics[0]?.partitions[0]?.errorCode === 0) return client.close();
  }
}

export async function runDrillBeside(cluster: SimulatedCluster, source: string, seed: number): Promise<DrillVerdict> {
  const world = createDrillEnvironment(cluster, 'drill-');
  const run = new DrillRun({ plan: planDrill(source, 'beside.yaml'), world, runId: 'beside', seed });
  const readImpact = world.observeUserImpact();
  const verdict = assertDefined((await run.run()).verdict, 'the verdict of a finished drill');
  const userImpact = await readImpact();
  return userImpact === null ? verdict : { ...verdict, userImpact };
}

/** Reads the kills, freezes and faults of a drill from the supervisor's events. A drill repairs them all in one step. */
export function listDrillFailures(events: readonly JournalEvent[]): ActRecord['failures'] {
  const repairs = events.filter(({ entry }) =>
    ['process.started', 'process.resumed', 'fault.cleared'].includes(entry.kind),
  );
  return events.flatMap(({ entry, monotonicMs: atMs }): ActRecord['failures'] => {
    const repairedMs = repairs.find(({ monotonicMs }) => monotonicMs > atMs)?.monotonicMs ?? Infinity;
    const times = { atMs, afterMs: 0, forMs: repairedMs - atMs };
    if (entry.kind === 'fault.added') return [{ ...times, kind: 'faults', faults: [entry.fault] }];
    if (entry.kind === 'process.killed') return [{ ...times, kind: 'kill', brokerIds: [entry.brokerId] }];
    return entry.kind === 'process.paused' ? [{ ...times, kind: 'freeze', brokerIds: [entry.brokerId] }] : [];
  });
}
