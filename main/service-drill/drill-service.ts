// Implements the endpoints that plan, start and stop a drill of the user's services.

import { ClusterError } from '../cluster/cluster-error.ts';
import { onAbort, type JobRunner } from '../cluster/operations/job-runner.ts';
import type { InputOf } from '../contract/contract.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import {
  canLoseRecords,
  type ComparedDrill,
  type DrillCriteria,
  type ServiceDrill,
  type ServiceDrillPlan,
} from '../contract/service-drill.ts';
import { healingAdvice, isClusterHealthy, listWeaknesses } from './cluster-fitness.ts';
import { describeService, listProducersOf, listUsedTopics, selectServices, withAbsent } from './describe-services.ts';
import type { ServiceDrillArchive } from './drill-archive.ts';
import { createDrill, ServiceDrillRun, type DrillEnvironment } from './drill-run.ts';
import { Coverage } from './plan-failures.ts';
import { ServiceWatcher } from './service-watcher.ts';

type Options = DrillEnvironment & {
  readonly jobs: JobRunner;
  readonly archive: ServiceDrillArchive;
  /** Quick rejoin shortens waits that Apache Kafka would not shorten. */
  readonly withoutQuickRejoin: (run: () => Promise<void>) => Promise<void>;
  readonly push: (drill: ComparedDrill) => void;
};

export class ServiceDrillService {
  readonly #options: Options;
  #run: ServiceDrillRun | null = null;

  constructor(options: Options) {
    this.#options = options;
  }

  handlers() {
    return {
      'serviceDrill.plan': ({ names = [] }) => this.#plan({ names, maxWaitMs: null, isStrict: false }),
      'serviceDrill.start': (input) => this.#start(input),
      'serviceDrill.stop': () => this.#options.jobs.stop('serviceDrill'),
    } satisfies Partial<EndpointHandlers>;
  }

  /** Ends the running drill for a reason, and resolves when it has repaired its failure. */
  end(problem: string): Promise<null> {
    this.#run?.interrupt(problem);
    return this.#options.jobs.stop('serviceDrill');
  }

  async #plan(criteria: DrillCriteria): Promise<ServiceDrillPlan> {
    const { clock, listProducers } = this.#options;
    const observed = await listProducers();
    const [view, nowMs, watcher] = [this.#options.view(), clock.monotonicMs(), new ServiceWatcher()];
    watcher.observe(view, nowMs);
    watcher.assumeReads(view, nowMs);
    const watched = selectServices(watcher.services, criteria.names);
    const services = watched.map((each) => describeService(each, { producers: listProducersOf(each, observed) }));
    const ofHealth = isClusterHealthy(view) ? [] : [`The cluster is not healthy. First ${healingAdvice}.`];
    const upcoming = new Coverage().plan(watched, view, nowMs);
    return {
      drill: {
        ...createDrill(view, criteria, clock.wallMs()),
        services: withAbsent(services, criteria.names),
        upcoming,
      },
      // The services that no name selects are not judged, and their topics need not survive.
      obstacles: this.#options.jobs.isRunning('serviceDrill')
        ? ['Another drill of your services is running.']
        : [...listWeaknesses(view, listUsedTopics(watched)), ...ofHealth],
    };
  }

  async #start(input: InputOf<'serviceDrill.start'>): Promise<ComparedDrill> {
    const { jobs, archive, withoutQuickRejoin, push } = this.#options;
    const { store } = archive;
    const { names = [], maxWaitMs = null, isStrict = false, confirmed } = input;
    const { drill, obstacles } = await this.#plan({ names, maxWaitMs, isStrict });
    jobs.requireFree('serviceDrill');
    if (obstacles.length > 0) throw new ClusterError('CLUSTER_UNFIT', obstacles.join(' ').replace(/\.$/, ''));
    if (drill.services.some((each) => canLoseRecords(each) && confirmed?.includes(each.name) === false))
      throw new ClusterError(
        'PREVIEW_OUTDATED',
        'another service can now lose records',
        'review it, and confirm again',
      );
    store.save(drill);
    archive.prune();
    const { previous } = store.get(drill.drillId);
    let published = '';
    const publish = (next: ServiceDrill): void => {
      // The time alone is no news.
      const text = JSON.stringify({ ...next, elapsedMs: 0 });
      if (text === published) return store.update(next);
      published = text;
      store.save(next);
      push({ drill: next, previous });
    };
    void jobs.run('serviceDrill', (signal) => {
      const run = new ServiceDrillRun(this.#options, drill, publish);
      this.#run = run;
      onAbort(signal, () => run.interrupt('The drill was stopped.'));
      return withoutQuickRejoin(() => run.run());
    });
    return { drill, previous };
  }
}
