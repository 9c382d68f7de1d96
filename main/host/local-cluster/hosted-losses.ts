// Connects the record of the producers' losses, and the repetition of failures, to a local cluster.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import type { JobRunner } from '../../cluster/operations/job-runner.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Supervisor } from '../../cluster/supervisor/supervisor.ts';
import { brokerEndpoints } from '../../cluster/supervisor/topology.ts';
import type { FailureRun, RepetitionLink } from '../../contract/failure-runs.ts';
import type { SeenProducer } from '../../contract/observed-producers.ts';
import type { FailureControl } from '../../producers/trials/losses/apply-failures.ts';
import { LossService } from '../../producers/trials/losses/loss-service.ts';
import { RunRepeater } from '../../producers/trials/losses/run-repeater.ts';
import { listObservedProducers } from '../../producers/observed-producer-list.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { ClusterViewPublisher } from './cluster-view-publisher.ts';

type Options = Pick<FailureControl, 'handlers'> & {
  readonly runtime: Runtime;
  readonly jobs: JobRunner;
  readonly supervisor: Supervisor;
  readonly directory: ClusterDirectory;
  readonly publisher: ClusterViewPublisher;
  readonly readRun: (runId: string) => FailureRun;
};

export function followLosses({ runtime, supervisor, publisher, ...options }: Options) {
  const { clock } = runtime;
  const client = new ClusterClient({
    runtime,
    bootstrap: brokerEndpoints(supervisor.topology),
    clientId: 'highwater-ui',
  });
  const control = { ...options, clock, view: () => publisher.snapshot().view };
  const listSeen = () => supervisor.view.producers.seen.list(clock.monotonicMs(), clock.wallMs());
  const judge = (seen: readonly SeenProducer[]) =>
    listObservedProducers({ client, clock }, seen, supervisor.view.view().partitions);
  const service = new LossService({ ...control, readTopicNames: () => supervisor.topicNames(), listSeen, judge });
  const repeater = new RunRepeater({
    ...control,
    listProducers: () => judge(listSeen()),
    onRepeat: (runId, failures) => service.followRunRepetition(runId, failures),
  });
  publisher.onResults = (results) => service.observe(results);
  return {
    handlers: { ...service.handlers(), ...repeater.handlers() },
    findRepeatedRun: (): RepetitionLink | null => repeater.link ?? service.link,
    close(): void {
      service.close();
      client.close();
    },
  };
}
