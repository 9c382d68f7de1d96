// Runs one drill of the user's services: it waits for them, causes one failure after another, and notes what each cost.

import type { FailureResultView } from '../contract/episode-views.ts';
import { toFailureRunId, type FailureRun } from '../contract/failure-runs.ts';
import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { LeaderFailure } from '../contract/producer-losses.ts';
import type {
  Absence,
  DrillCriteria,
  DrilledFailure,
  DrilledProducer,
  FailureKind,
  PlannedFailure,
  ServiceDrill,
} from '../contract/service-drill.ts';
import type { InputComparison } from '../contract/unanswered-inputs.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs, resumeMsMax } from '../core/clients/pauses.ts';
import { errorMessage } from '../core/error-message.ts';
import { formatSettings } from '../producers/common/pause-advice.ts';
import { listPauseFixes, type PauseFix } from '../producers/common/pause-fixes.ts';
import { pause } from '../runtime/pause.ts';
import { isClusterHealthy, isCountingFailure, listWeaknesses } from './cluster-fitness.ts';
import { describeService, listProducersOf, listUsedTopics, selectServices, withAbsent } from './describe-services.ts';
import type { Attempt, FailureControl, FailureRunner } from './failure-runner.ts';
import type { InputComparer } from './inputs/input-comparer.ts';
import { activeMs, Coverage, listFailureKinds, planConfirmation } from './plan-failures.ts';
import { ServiceExposure } from './service-exposure.ts';
import { selectFigures } from './service-figures.ts';
import { ServiceWatcher, type WatchedService } from './service-watcher.ts';

export type DrillEnvironment = Pick<FailureControl, 'clock' | 'view'> & {
  readonly runner: FailureRunner;
  readonly listProducers: () => Promise<readonly ObservedProducer[]>;
  readonly readRun: (runId: string) => FailureRun;
  readonly restoreLeaders: () => Promise<void>;
  readonly createComparer: () => Pick<InputComparer, 'mark' | 'compare' | 'findRepeatedResults'>;
};

const pollMs = 400;
const startWait = { quietMs: 10_000, maxMs: 5 * 60_000 };
/** A failure lasts this long beyond the failover. */
const holdMs = 10_000;
/** The rates that show a producer's progress lag behind it by up to this time. */
const rateLagMs = 2000;
/** The services work undisturbed for this long between two failures, which shows what they normally do with an input. */
const calmMs = 5000;
/** This outlasts the time for which a result follows a service. */
const recoveryMsMax = resumeMsMax + 2 * aftermathMs;

const period = { fromMs: 0, toMs: 1 };
const brokerFailures: Readonly<Record<FailureKind, LeaderFailure>> = {
  restart: { kind: 'stopped', ...period },
  crash: { kind: 'killed', ...period },
  cut: { kind: 'cut', peer: 'brokers', direction: 'both', ...period },
  freeze: { kind: 'frozen', ...period },
  rack: { kind: 'killed', ...period },
};

/** Returns a drill that has not begun. */
export function createDrill(view: ClusterView, criteria: DrillCriteria, wallMs: number): ServiceDrill {
  const startedWallMs = Math.round(wallMs);
  const cluster = { profile: view.profile ?? 'laptop', engine: view.engine, kinds: listFailureKinds(view) };
  const progress = { phase: 'waiting', elapsedMs: 0, services: [], failures: [], upcoming: [], problem: null } as const;
  return { drillId: `services.${startedWallMs}`, startedWallMs, criteria, ...cluster, ...progress };
}

export class ServiceDrillRun {
  readonly #environment: DrillEnvironment;
  readonly #onChange: (drill: ServiceDrill) => void;
  readonly #watcher = new ServiceWatcher();
  readonly #coverage = new Coverage();
  readonly #comparer: ReturnType<DrillEnvironment['createComparer']>;
  readonly #controller = new AbortController();
  readonly #startMs: number;
  readonly #producers = new Map<WatchedService, readonly DrilledProducer[]>();
  readonly #inputs = new Map<WatchedService, InputComparison | null>();
  #drill: ServiceDrill;
  /** The time of the latest view. The last comparison of inputs can take two minutes, in which no traffic is observed. */
  #observedMs = 0;
  #confirmationCount = 0;
  #awaited: readonly WatchedService[] = [];

  constructor(environment: DrillEnvironment, drill: ServiceDrill, onChange: (drill: ServiceDrill) => void) {
    this.#environment = environment;
    this.#drill = drill;
    this.#onChange = onChange;
    this.#comparer = environment.createComparer();
    this.#startMs = environment.clock.monotonicMs();
  }

  /** Ends the drill early, after the repair of its failure. The first reason counts. */
  interrupt(problem: string): void {
    if (this.#controller.signal.aborted) return;
    this.#drill = { ...this.#drill, problem };
    this.#controller.abort();
  }

  /** Never rejects. */
  async run(): Promise<void> {
    try {
      await this.#waitForServices();
      for (let next = await this.#chooseNext(); next !== null; next = await this.#chooseNext()) await this.#fail(next);
      await this.#watchUnlessInterrupted(activeMs, (view) =>
        this.#services.every((each) => !this.#coverage.awaitsTraffic(each, view, this.#nowMs)),
      );
      if (!this.#isInterrupted && this.#drill.failures.length > 0) await this.#compareInputs({ isLast: true });
    } catch (error) {
      this.interrupt(`The drill failed: ${errorMessage(error)}.`);
    }
    const failures = this.#drill.failures.map((each): DrilledFailure =>
      each.state === 'running' ? { ...each, state: 'interrupted' } : each,
    );
    this.#update({ phase: 'over', failures, upcoming: [] });
  }

  get #isInterrupted(): boolean {
    return this.#controller.signal.aborted;
  }

  get #nowMs(): number {
    return this.#environment.clock.monotonicMs();
  }

  get #services(): readonly WatchedService[] {
    const effects = this.#drill.failures.flatMap((each) => each.effects);
    const isHarmed = ({ id }: WatchedService): boolean =>
      effects.some(({ serviceId, lost }) => serviceId === id && (lost?.least ?? 0) > 0);
    return selectServices(this.#watcher.services, this.#drill.criteria.names, isHarmed);
  }

  /** Observes the cluster until `isDone` returns true, and returns false after `maxMs`. */
  async #watch(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    const { clock, view: readView } = this.#environment;
    for (const deadlineMs = this.#nowMs + maxMs; ; await pause(clock, pollMs)) {
      const view = readView();
      this.#observedMs = this.#nowMs;
      this.#watcher.observe(view, this.#observedMs);
      if (
        view.events.some(({ entry, monotonicMs }) => entry.kind === 'cluster.suspended' && monotonicMs > this.#startMs)
      )
        this.interrupt('The computer slept during the drill.');
      if (isDone(view)) return true;
      if (this.#nowMs >= deadlineMs) return false;
      this.#update({});
    }
  }

  #watchUnlessInterrupted(maxMs: number, isDone: (view: ClusterView) => boolean): Promise<boolean> {
    return this.#watch(maxMs, (view) => this.#isInterrupted || isDone(view));
  }

  #update(change: Partial<ServiceDrill>): void {
    const view = this.#environment.view();
    const drill = { ...this.#drill, ...change };
    const effects = drill.failures.flatMap((each) => each.effects);
    const services = this.#services.map((service) => {
      const hasFailed = effects.some(({ serviceId, absence }) => serviceId === service.id && absence !== null);
      const isPending = drill.phase === 'failing' || drill.phase === 'recovering';
      // A script that runs again and again has no process between its runs.
      const hasEnded = service.isGone && !(service.process?.isFinishedCommand && service.writes.isSteady);
      const known = drill.services.find(({ id }) => id === service.id);
      return describeService(service, {
        presence: hasEnded && !hasFailed && (!isPending || known?.presence === 'ended') ? 'ended' : 'present',
        metKinds: this.#coverage.listMetKinds(service, view, this.#observedMs),
        ...(this.#awaited.includes(service) && { isAwaited: true }),
        producers: this.#producers.get(service) ?? [],
        inputs: this.#inputs.get(service) ?? null,
        repeatedResults: this.#comparer.findRepeatedResults(service.name),
      });
    });
    const elapsedMs = Math.round(this.#nowMs - this.#startMs);
    this.#drill = { ...drill, elapsedMs, services: withAbsent(services, drill.criteria.names) };
    this.#onChange(this.#drill);
  }

  /** The wait ends when traffic has been seen for a while, and no service is missing or has just appeared. */
  async #waitForServices(): Promise<void> {
    const { names } = this.#drill.criteria;
    let trafficSinceMs = Infinity;
    await this.#comparer.mark(null);
    await this.#watchUnlessInterrupted(startWait.maxMs, () => {
      const services = this.#services;
      if (services.some(({ lastActiveMs }) => lastActiveMs > -Infinity))
        trafficSinceMs = Math.min(trafficSinceMs, this.#nowMs);
      const changedMs = Math.max(trafficSinceMs, ...services.map(({ firstSeenMs }) => firstSeenMs));
      const isComplete = names.every((name) => services.some((each) => each.name === name));
      return isComplete && this.#nowMs >= changedMs + startWait.quietMs;
    });
  }

  /** Returns null if the drill is over. */
  async #chooseNext(): Promise<PlannedFailure | null> {
    const { view: readView, listProducers } = this.#environment;
    if (this.#isInterrupted) return null;
    const observed = await listProducers();
    for (const service of this.#services) {
      const producers = listProducersOf(service, observed);
      if (producers.length > 0) this.#producers.set(service, producers);
    }
    const isReady = (view: ClusterView): boolean => isClusterHealthy(view) && !isCountingFailure(view);
    if (!(await this.#watchUnlessInterrupted(recoveryMsMax, isReady))) this.interrupt('The cluster did not recover.');
    const weaknesses = listWeaknesses(readView(), listUsedTopics(this.#services));
    if (weaknesses.length > 0) this.interrupt(weaknesses.join(' '));
    const planned = this.#coverage.plan(this.#services, readView(), this.#nowMs);
    const confirmations =
      planned.length > 0
        ? []
        : planConfirmation([...this.#inputs.values()], this.#drill.failures, this.#confirmationCount);
    this.#confirmationCount += confirmations.length;
    const [next = null, ...upcoming] = [...planned, ...confirmations];
    this.#drill = { ...this.#drill, upcoming };
    return this.#isInterrupted ? null : next;
  }

  async #fail(planned: PlannedFailure): Promise<void> {
    const { runner, view: readView, restoreLeaders } = this.#environment;
    const { kind, brokerIds } = planned;
    const earlier = this.#drill.failures;
    await this.#comparer.mark(earlier.length);
    if (this.#isInterrupted) return;
    const view = readView();
    const exposures = this.#watcher.services.map((each) => new ServiceExposure(each, brokerIds, view, this.#nowMs));
    const partitions = view.partitions.filter(
      ({ leader, replicas }) => brokerIds.includes(leader) && replicas.length > 1,
    );
    let repairMs = Infinity;
    const beforeRepair = (): void => {
      repairMs = this.#nowMs;
      for (const exposure of exposures) exposure.noteRepair();
      if (!isStillFailing(readView(), brokerIds)) this.interrupt('A failure was repaired by hand during the drill.');
    };
    const outage = { brokerIds, failures: [brokerFailures[kind]], partitions, holdMs, link: null, beforeRepair };
    const setFailure = (facts: Partial<DrilledFailure>): void => {
      const runIds = runner.listResults(attempt).map(({ startWallMs }) => toFailureRunId(startWallMs));
      const failure = { ...planned, runIds, state: 'running', effects: [], ...facts } as const;
      this.#drill = { ...this.#drill, failures: [...earlier, failure] };
    };
    const { attempt, repaired } = runner.start(outage, this.#controller.signal);
    this.#coverage.addFailure(planned);
    await this.#watch(Infinity, () => {
      setFailure({});
      this.#drill = { ...this.#drill, phase: repairMs === Infinity ? 'failing' : 'recovering' };
      return attempt.endMs < Infinity;
    });
    await repaired;
    if (attempt.problem !== null) this.interrupt(`The drill failed: ${attempt.problem}.`);
    if (!(await this.#watchUnlessInterrupted(recoveryMsMax, isClusterHealthy)))
      this.interrupt('The cluster did not recover.');
    if (!this.#isInterrupted) await restoreLeaders();
    const absences = await this.#waitForRecovery(attempt, exposures);

    const results = runner.listResults(attempt);
    if (results.some((each) => hasOtherFailure(each, brokerIds)))
      this.interrupt('Another failure overlapped with one of the drill.');
    const isFinished = !this.#isInterrupted;
    const isComplete = isFinished && results.length > 0 && results.every(({ isFinal }) => isFinal);
    const fixes = isComplete ? this.#listPauseFixes(results) : [];
    const effects = exposures.map((exposure) => {
      const { service } = exposure;
      const met = isFinished ? exposure.listExposures(repairMs) : [];
      if (isFinished) this.#coverage.addTrial({ kind, service, repairMs, exposures: met });
      return {
        serviceId: service.id,
        wasMet: met.some((each) => each.hasContinued()),
        ...selectFigures(exposure, results, isComplete),
        absence: isFinished ? (absences.get(exposure) ?? null) : null,
        waitAdvice: describeAdvice(fixes.find((each) => each.service === service.name)),
      };
    });
    setFailure({ state: isFinished ? 'finished' : 'interrupted', effects });
    if (!isFinished) return;
    await this.#comparer.mark(null);
    const calmUntilMs = this.#nowMs + calmMs;
    await this.#compareInputs({ isLast: false });
    await this.#watchUnlessInterrupted(calmUntilMs - this.#nowMs, () => false);
  }

  /** Waits for the final results and for the services, and returns those that did not come back. */
  async #waitForRecovery(attempt: Attempt, exposures: readonly ServiceExposure[]) {
    const sinceMs = this.#nowMs + rateLagMs;
    const judged = exposures.filter(({ service }) => this.#services.includes(service));
    const absences = new Map<ServiceExposure, Absence>();
    await this.#watchUnlessInterrupted(recoveryMsMax, () => {
      absences.clear();
      const found = judged.map((exposure) => ({ exposure, absence: exposure.findAbsence(sinceMs, this.#nowMs) }));
      for (const { exposure, absence } of found) if (absence?.isCertain) absences.set(exposure, absence.kind);
      if (this.#nowMs > sinceMs + aftermathMs)
        this.#awaited = found.flatMap(({ exposure, absence }) => (absence ? exposure.service : []));
      const isCounted = this.#environment.runner.listResults(attempt).every(({ isFinal }) => isFinal);
      return isCounted && this.#nowMs > sinceMs && found.every(({ absence }) => absence === null);
    });
    this.#awaited = [];
    return absences;
  }

  #listPauseFixes(results: readonly FailureResultView[]): readonly PauseFix[] {
    return results.flatMap(({ startWallMs }) => listPauseFixes(this.#environment.readRun(toFailureRunId(startWallMs))));
  }

  /** The last comparison waits for late results, so all services are compared at the same time. */
  async #compareInputs({ isLast }: { readonly isLast: boolean }): Promise<void> {
    const compare = async (service: WatchedService): Promise<void> => {
      const groupIds = [...service.groups.keys()];
      const lostRecords = this.#drill.failures.flatMap(({ effects }, failure) => {
        const lost = effects.find(({ serviceId }) => serviceId === service.id)?.lost;
        return lost ? { failure, ...lost } : [];
      });
      // The commits of a shared group cover the inputs of all its services.
      const partners = this.#watcher.services.filter(({ groups }) => groupIds.some((id) => groups.has(id)));
      const outputTopics = [...new Set(partners.flatMap(({ writtenTopics }) => [...writtenTopics]))];
      const compared = {
        name: service.name,
        groupIds,
        inputTopics: [...service.readTopics],
        outputTopics,
        lostRecords,
      };
      this.#inputs.set(service, await this.#comparer.compare(compared, { isLast, signal: this.#controller.signal }));
    };
    await Promise.all(
      this.#services.filter(({ groups, writtenTopics }) => groups.size > 0 && writtenTopics.size > 0).map(compare),
    );
  }
}

const isStillFailing = ({ brokers, faults }: ClusterView, brokerIds: readonly number[]): boolean =>
  faults.length > 0 || brokers.every(({ id, process }) => !brokerIds.includes(id) || process !== 'running');

/** A broker that misses its heartbeats on a busy machine is a side effect, and loses no record. */
const hasOtherFailure = ({ episode }: FailureResultView, brokerIds: readonly number[]): boolean =>
  episode.failures.some(
    ({ kind, brokerId }) => kind !== 'unresponsive' && brokerId !== null && !brokerIds.includes(brokerId),
  );

function describeAdvice(fix: PauseFix | undefined): string | null {
  if (fix === undefined) return null;
  const { advice } = fix;
  if (advice.kind === 'none') return advice.reason;
  // The drill repairs a failure after about the time that the settings promise, so they may not shorten this very wait.
  const lead = 'It kept waiting for the replaced leader, which matters most in a longer failure.';
  return `${lead} Set ${formatSettings(advice.settings).join(' and ')}. ${advice.effect} ${advice.price}`;
}
