// Gives a simulated cluster the endpoints that cause failures beside the user's services, and the runs that they record.

import { JobRunner } from '../../../main/cluster/operations/job-runner.ts';
import { createFaultEndpointHandlers, createProcessHandlers } from '../../../main/cluster/supervisor/fault-handlers.ts';
import { openFailureRunStore, recordFailures } from '../../../main/host/failure-runs/failure-runs.ts';
import { hostFailures } from '../../../main/host/local-cluster/hosted-failures.ts';
import type { SimulatedCluster } from '../../../main/host/simulation/simulated-cluster.ts';

type Declared = ReturnType<Parameters<typeof hostFailures>[0]['declared']>;
const noServices: Declared = { list: () => [], findRunner: () => undefined };

/** The cluster must be running. */
export function hostSimulatedFailures(cluster: SimulatedCluster, declared: Declared = noServices) {
  const { supervisor, publisher, directory } = cluster;
  const runtime = cluster.createClientRuntime();
  const runs = recordFailures(publisher, openFailureRunStore(runtime.disk, directory), () => hosted.findRepeatedRun());
  const actions = {
    ...createFaultEndpointHandlers(supervisor, (id) => supervisor.start(id)),
    ...createProcessHandlers(supervisor, (id) => supervisor.start(id)),
  };
  const hosted = hostFailures({
    runtime,
    supervisor,
    publisher,
    directory,
    runs,
    jobs: new JobRunner(),
    declared: () => declared,
    registry: () => null,
    raiseTopics: () => Promise.reject(new Error('a simulated cluster is never grown')),
    push: () => undefined,
    handlers: () => actions,
  });
  return {
    pid: runtime.pid,
    runs,
    environment: hosted.environment,
    actions: hosted.guard(actions),
    handlers: { ...hosted.handlers, ...runs.serviceDrills.handlers() },
  };
}
