// Connects the failures that run beside the user's services, and the record of the producers' losses, to a local cluster.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { DeclaredService } from '../../contract/declared-services.ts';
import type { RepetitionLink } from '../../contract/failure-runs.ts';
import type { SeenProducer } from '../../contract/observed-producers.ts';
import type { ComparedDrill } from '../../contract/service-drill.ts';
import { LossRecord } from '../../producers/losses/loss-record.ts';
import { listObservedProducers } from '../../producers/observed-producer-list.ts';
import type { SchemaRegistryProvider } from '../../records/io/schema-cache.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ServiceDrillEnvironment, ServiceHandle } from '../../service-drill/service-drill-environment.ts';
import { ServiceDrillEndpoints } from '../../service-drill/service-drill-endpoints.ts';
import { FailureRunner, type FailureControl } from '../../service-drill/failure-runner.ts';
import { Repetitions } from '../../service-drill/repeat/repetitions.ts';
import type { FailureRuns } from '../failure-runs/failure-runs.ts';
import type { ClusterViewPublisher } from './cluster-view-publisher.ts';
import { endDrillFirst } from './end-drill-first.ts';

type Options = Pick<FailureControl, 'handlers'> & {
  readonly raiseTopics: () => Promise<unknown>;
  readonly runtime: Runtime;
  readonly jobs: JobRunner;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly publisher: ClusterViewPublisher;
  readonly runs: FailureRuns;
  readonly declared: () => { list(): readonly DeclaredService[]; findRunner(name: string): ServiceHandle | undefined };
  readonly registry: SchemaRegistryProvider;
  readonly push: (drill: ComparedDrill) => void;
};

export function hostFailures(options: Options) {
  const { runtime, jobs, supervisor, directory, publisher, runs, handlers, push } = options;
  const { clock } = runtime;
  const createClient = () =>
    new ClusterClient({ runtime, bootstrap: brokerEndpoints(supervisor.topology), clientId: 'highwater-ui' });
  const client = createClient();
  const view = () => publisher.view();
  const listSeen = () => supervisor.view.producers.seen.list(clock.monotonicMs(), clock.wallMs());
  const judge = (seen: readonly SeenProducer[]) =>
    listObservedProducers({ client, clock }, seen, supervisor.view.view().partitions);
  const isDrilling = () => jobs.isRunning('serviceDrill');
  const readTopicNames = () => supervisor.topicNames();
  const losses = new LossRecord({ clock, directory, readTopicNames, listSeen, judge, isDrilling });
  const runner = new FailureRunner({ clock, view, handlers });
  const readRun = (runId: string) => runs.read(runId);
  const shared = { clock, view, jobs, runner, readRun, listProducers: () => judge(listSeen()) };
  const environment: ServiceDrillEnvironment = {
    ...shared,
    raiseTopics: options.raiseTopics,
    restoreLeaders: () => supervisor.restorePreferredLeaders(),
    connections: supervisor.view.clients.services,
    isViewBehind: () => supervisor.view.producers.areReportsOverdue(clock.monotonicMs()),
    fetches: supervisor.view.clients.fetches,
    listDeclared: () => options.declared().list(),
    client,
    services: {
      find: (name) => options.declared().findRunner(name),
      instances: supervisor.declaredServices,
      faults: supervisor,
    },
    registry: options.registry,
    connect: () => ({ runtime, client: createClient() }),
  };
  const drills = new ServiceDrillEndpoints({
    ...environment,
    jobs,
    archive: runs.serviceDrills,
    withoutQuickRejoin: (run) => supervisor.quickRejoin.suspendDuring(run),
    push,
  });
  supervisor.view.isRepairPlanned = () => isDrilling() || jobs.isRunning('repetition');
  publisher.onResults = (results) => losses.observe(results);
  return {
    environment,
    handlers: {
      'producers.losses': () => losses.list(),
      ...new Repetitions({ ...shared, losses, view: () => publisher.snapshot().view }).handlers(),
      ...drills.handlers(),
    },
    guard: <Handlers extends Partial<EndpointHandlers>>(open: Handlers): Handlers =>
      endDrillFirst(open, { view, isRunning: isDrilling, end: (problem) => drills.end(problem) }),
    findRepeatedRun: (): RepetitionLink | null => runner.link,
    close(): void {
      losses.close();
      client.close();
    },
  };
}
