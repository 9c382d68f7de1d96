// Implements the endpoints that plan, start and stop a drill of the user's services.

import { ClusterError } from '../cluster/cluster-error.ts';
import { onAbort, type JobRunner } from '../cluster/operations/job-runner.ts';
import type { InputOf } from '../contract/contract.ts';
import { isServiceActive, type DeclaredService } from '../contract/declared-services.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import {
  canLoseRecords,
  isRestart,
  restartKinds,
  toPlannedFailure,
  type ComparedDrill,
  type ServiceDrill,
  type ServiceDrillPlan,
} from '../contract/service-drill.ts';
import { canGrow, healingAdvice, isClusterHealthy, listWeaknesses } from './cluster-fitness.ts';
import { measureUsualFailureMs } from './common/failure-words.ts';
import { planRepetition } from './common/repetition.ts';
import {
  describeExpectation,
  describeService,
  listProducersOf,
  listUsedTopics,
  selectServices,
  withAbsent,
} from './describe-services.ts';
import type { ServiceDrillArchive } from './service-drill-archive.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import { ServiceDrillRun } from './service-drill-run.ts';
import { listFailureKinds, planBrokerFailures } from './plan-failures.ts';
import { planRestarts } from './restarts/plan-restarts.ts';
import { ServiceWatcher } from './service-watcher.ts';

type Options = ServiceDrillEnvironment & {
  readonly jobs: JobRunner;
  readonly archive: ServiceDrillArchive;
  /** Quick rejoin shortens waits that Apache Kafka would not shorten. */
  readonly withoutQuickRejoin: (run: () => Promise<void>) => Promise<void>;
  readonly push: (drill: ComparedDrill) => void;
};

const listAccepted = (drill: ServiceDrill | undefined): readonly string[] =>
  drill === undefined || drill.criteria.isUncheckedImplied ? [] : drill.criteria.unchecked;

export class ServiceDrillEndpoints {
  readonly #options: Options;
  #run: ServiceDrillRun | null = null;

  constructor(options: Options) {
    this.#options = options;
  }

  handlers() {
    return {
      'serviceDrill.plan': (input) => this.#plan(input),
      'serviceDrill.start': (input) => this.#start(input),
      'serviceDrill.stop': () => this.#options.jobs.stop('serviceDrill'),
    } satisfies Partial<EndpointHandlers>;
  }

  /** Ends the running drill for a reason, and resolves when it has repaired its failure. */
  end(problem: string): Promise<null> {
    this.#run?.interrupt(problem);
    return this.#options.jobs.stop('serviceDrill');
  }

  /** Returns a drill that has not begun, and has neither services nor a plan. */
  #create(input: InputOf<'serviceDrill.start'>, declared: readonly DeclaredService[]): ServiceDrill {
    const { clock, archive, services } = this.#options;
    const view = this.#options.view();
    const earlier = archive.store.list();
    const { names = [], maxWaitMs = null, isStrict = false, copiesFor } = input;
    const traffic = declared.flatMap(({ name, isTraffic }) => (isTraffic ? name : []));
    const findCheck = (name: string) => services.find(name)?.definition.check;
    const declaredUnchecked = declared.flatMap(({ name }) => (findCheck(name) === 'none' ? name : []));
    // A service that has got a check since then no longer needs its earlier acceptance.
    const inherit = (drill: ServiceDrill | undefined): string[] =>
      listAccepted(drill).filter((name) => findCheck(name) === undefined);
    const unchecked = [...new Set([...(input.unchecked ?? inherit(earlier[0])), ...declaredUnchecked])];
    const listRunning = (selected: readonly string[]): string[] =>
      declared
        .filter((each) => isServiceActive(each) && !each.isTraffic)
        .flatMap(({ name }) => (selected.length === 0 || selected.includes(name) ? name : []));
    const restarted = listRunning(names);
    const canDeploy = restarted.every((name) => services.find(name)?.canDeploy);
    const ofServices = restartKinds.filter((kind) => restarted.length > 0 && (kind !== 'deploy' || canDeploy));
    const startedWallMs = Math.round(clock.wallMs());
    const profile = view.profile ?? 'laptop';
    const usualFailureMs = earlier.values().map(measureUsualFailureMs).find(Boolean);
    const drill: ServiceDrill = {
      drillId: `services.${startedWallMs}`,
      startedWallMs,
      criteria: {
        names,
        maxWaitMs,
        isStrict,
        unchecked,
        ...(traffic.length > 0 && { traffic }),
        ...(copiesFor && { copiesFor }),
        ...(restarted.length > 0 && { restarted }),
      },
      profile,
      engine: view.engine,
      kinds: [...listFailureKinds(view), ...ofServices],
      ...(input.grownFrom !== undefined && { grownFrom: input.grownFrom }),
      ...(usualFailureMs !== undefined && { usualFailureMs }),
      phase: 'waiting',
      elapsedMs: 0,
      services: [],
      failures: [],
      upcoming: [],
      problem: null,
    };
    if (input.repeats === undefined) return drill;
    const repeated = archive.store.get(input.repeats).drill;
    const repetition = planRepetition(repeated);
    if (repetition === null) throw new ClusterError('UNKNOWN_RUN', 'that drill has no failure to repeat');
    const kinds = repeated.kinds.filter((kind) => repetition.failures.some((each) => each.kind === kind));
    const { isUncheckedImplied: _, restarted: _restarted, copiesFor: _copiesFor, ...kept } = repeated.criteria;
    const targets = repetition.failures.flatMap((each) => (isRestart(each) ? each.serviceNames : []));
    const criteria = {
      ...kept,
      unchecked: [...inherit(repeated), ...declaredUnchecked],
      ...(copiesFor && { copiesFor }),
      ...(targets.length > 0 && { restarted: listRunning(targets) }),
    };
    return { ...drill, criteria, repetition, kinds };
  }

  async #plan(input: InputOf<'serviceDrill.start'>): Promise<ServiceDrillPlan> {
    const { clock, listProducers, listDeclared, connections } = this.#options;
    const observed = await listProducers();
    const declared = listDeclared();
    const drill = this.#create(input, declared);
    const { criteria, repetition } = drill;
    const [view, nowMs, watcher] = [this.#options.view(), clock.monotonicMs(), new ServiceWatcher(connections)];
    watcher.observe(view, nowMs);
    watcher.assumeReads(view, nowMs);
    const watched = selectServices(watcher.services, criteria);
    const services = watched.map((each) =>
      describeService(each, {
        producers: listProducersOf(each, observed),
        ...describeExpectation(each, this.#options.services.find(each.name)),
      }),
    );
    const ofHealth = isClusterHealthy(view) ? [] : [`The cluster is not healthy. First ${healingAdvice}.`];
    const repeated = repetition?.failures.map((each) => toPlannedFailure(each));
    const hasLostBroker = repeated
      ?.flatMap((each) => (isRestart(each) ? [] : each.brokerIds))
      .some((id) => view.brokers.every((each) => each.id !== id));
    const ofBrokers = hasLostBroker ? ['A broker of that drill has been removed. Run a whole drill instead.'] : [];
    const active = services.filter(({ hadTraffic }) => hadTraffic);
    const upcoming = repeated ?? [
      ...planBrokerFailures(watched, { view, nowMs, failures: [] }),
      ...planRestarts(drill, active, services),
    ];
    // The services that no name selects are not judged, and their topics need not survive.
    const weaknesses = listWeaknesses(view, listUsedTopics(drill.grownFrom === undefined ? watched : []));
    const readers = watcher.services.flatMap(({ name, readTopics, endedMs }) =>
      readTopics.size > 0 && endedMs === null ? name : [],
    );
    return {
      readers,
      ...(weaknesses.length > 0 && ofHealth.length === 0 && canGrow(view) && { canGrow: true }),
      drill: { ...drill, services: withAbsent(services, criteria.names, declared, clock.wallMs()), upcoming },
      obstacles: this.#options.jobs.isRunning('serviceDrill')
        ? ['Another drill of your services is running.']
        : [...weaknesses, ...ofHealth, ...ofBrokers],
    };
  }

  async #start(input: InputOf<'serviceDrill.start'>): Promise<ComparedDrill> {
    const { jobs, archive, withoutQuickRejoin, push } = this.#options;
    const { store } = archive;
    const { confirmed } = input;
    const { drill, obstacles } = await this.#plan(input);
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
      return withoutQuickRejoin(() => run.run((history) => store.saveHistory(drill.drillId, history)));
    });
    return { drill, previous };
  }
}
