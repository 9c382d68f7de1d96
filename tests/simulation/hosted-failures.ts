// Gives a simulated cluster the endpoints that cause failures beside the user's services, and the runs that they record.

import { JobRunner } from '../../main/cluster/operations/job-runner.ts';
import { createFaultEndpointHandlers } from '../../main/cluster/supervisor/fault-handlers.ts';
import { openFailureRunStore, recordFailures } from '../../main/host/failure-runs/failure-runs.ts';
import { hostFailures } from '../../main/host/local-cluster/hosted-failures.ts';
import type { SimulatedCluster } from '../../main/host/simulation/simulated-cluster.ts';

const done = (work: Promise<void>) => work.then(() => null);

/** The cluster must be running. */
export function hostSimulatedFailures(cluster: SimulatedCluster) {
  const { supervisor, publisher, directory } = cluster;
  const runtime = cluster.createClientRuntime();
  const runs = recordFailures(publisher, openFailureRunStore(runtime.disk, directory), () => hosted.findRepeatedRun());
  const hosted = hostFailures({
    runtime,
    supervisor,
    publisher,
    directory,
    runs,
    jobs: new JobRunner(),
    push: () => undefined,
    handlers: () => ({
      ...createFaultEndpointHandlers(supervisor, (id) => supervisor.start(id)),
      'broker.kill': ({ brokerId }) => done(supervisor.kill(brokerId)),
      'broker.stop': ({ brokerId }) => done(supervisor.stop(brokerId)),
      'broker.start': ({ brokerId }) => done(supervisor.start(brokerId)),
      'broker.pause': ({ brokerId }) => done(supervisor.pause(brokerId)),
      'broker.resume': ({ brokerId }) => done(supervisor.resume(brokerId)),
    }),
  });
  return { pid: runtime.pid, runs, handlers: { ...hosted.handlers, ...runs.serviceDrills.handlers() } };
}
