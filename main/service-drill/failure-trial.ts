// One failure of a drill: it causes the failure, follows the services through it, and measures what it cost each of them.

import type { FailureResultView } from '../contract/episode-views.ts';
import { toFailureRunId } from '../contract/failure-runs.ts';
import type { LeaderFailure } from '../contract/producer-losses.ts';
import type { DrilledFailure, FailureKind, PlannedFailure, ServiceEffect } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs } from '../core/clients/pauses.ts';
import { unknown } from '../core/interval.ts';
import { listPauseFixes } from '../producers/common/pause-fixes.ts';
import type { ServiceDrillEnvironment } from './drill-environment.ts';
import type { Attempt } from './failure-runner.ts';
import { GapDetector } from './gap-detector.ts';
import type { LogRange } from './inputs/read-logs.ts';
import { describePauseAdvice } from './pause-advice-text.ts';
import type { Coverage } from './plan-failures.ts';
import { ReadableRecords } from './readable-records.ts';
import { ServiceExposure, type FoundAbsence } from './service-exposure.ts';
import { countUnattributedLoss, selectFigures } from './service-figures.ts';
import type { WatchedService } from './watched-service.ts';

/** A failure lasts at most this long beyond the failover. */
const holdMsMax = 10_000;
/** It ends sooner if every service has worked for this long. */
const workingMsMin = 3000;
/** The first view after the failover can still bring progress that was made before it. */
const viewLagMs = 1000;
/** The rates that show a producer's progress lag behind it by up to this time. */
const rateLagMs = 2000;

const period = { fromMs: 0, toMs: 1 };
const brokerFailures: Readonly<Record<FailureKind, LeaderFailure>> = {
  restart: { kind: 'stopped', ...period },
  crash: { kind: 'killed', ...period },
  cut: { kind: 'cut', peer: 'brokers', direction: 'both', ...period },
  freeze: { kind: 'frozen', ...period },
  rack: { kind: 'killed', ...period },
};

type Participants = {
  readonly services: readonly WatchedService[];
  readonly isJudged: (service: WatchedService) => boolean;
};

export class FailureTrial {
  readonly planned: PlannedFailure;
  readonly attempt: Attempt;
  /** Resolves when the brokers are repaired. It never rejects. */
  readonly repaired: Promise<void>;
  readonly #environment: ServiceDrillEnvironment;
  readonly #exposures: readonly ServiceExposure[];
  readonly #isJudged: Participants['isJudged'];
  readonly #gaps: GapDetector;
  readonly #readable: ReadableRecords;
  /** Repairs the failure at once. */
  readonly #cancellation = new AbortController();
  readonly #absences = new Map<WatchedService, FoundAbsence>();
  #results: readonly FailureResultView[] = [];
  #state: DrilledFailure['state'] = 'running';
  #described: DrilledFailure | null = null;
  #failoverMs = Infinity;
  #workingSinceMs = Infinity;
  #durationMs: number | undefined;
  repairMs = Infinity;
  wasRepairedByHand = false;
  /** The time from which progress shows that a service has come back. */
  recoveredMs = Infinity;
  /** The time since which every service has been back. */
  backSinceMs = Infinity;

  /** Begins the failure. */
  constructor(environment: ServiceDrillEnvironment, planned: PlannedFailure, who: Participants, signal: AbortSignal) {
    const { brokerIds, kind } = planned;
    const [view, nowMs] = [environment.view(), environment.clock.monotonicMs()];
    this.planned = planned;
    this.#environment = environment;
    this.#isJudged = who.isJudged;
    this.#exposures = who.services.map((each) => new ServiceExposure(each, brokerIds, view, nowMs));
    this.#gaps = new GapDetector(nowMs);
    this.#readable = new ReadableRecords(environment.countReadable);
    const outage = {
      brokerIds,
      failures: [brokerFailures[kind]],
      partitions: view.partitions.filter(({ leader, replicas }) => brokerIds.includes(leader) && replicas.length > 1),
      holdMs: holdMsMax,
      link: null,
      mayEndEarly: () => this.#mayEndEarly(),
      beforeRepair: () => this.#noteRepair(),
    };
    const started = environment.runner.start(outage, AbortSignal.any([signal, this.#cancellation.signal]));
    this.attempt = started.attempt;
    this.repaired = started.repaired;
  }

  get hasGap(): boolean {
    return this.#gaps.hasGap || this.#readable.areUnreadable;
  }

  get isFinished(): boolean {
    return this.#state === 'finished';
  }

  get isRunning(): boolean {
    return this.#state === 'running';
  }

  /** Whether no later report can change a count of records. */
  get isCounted(): boolean {
    return this.#results.length > 0 && this.#results.every(({ isFinal, isCounted }) => isFinal || isCounted);
  }

  get isFinal(): boolean {
    return this.#results.every(({ isFinal }) => isFinal);
  }

  get hasAbsence(): boolean {
    return this.#absences.size > 0;
  }

  /** A broker that misses its heartbeats on a busy machine is a side effect, and loses no record. */
  get hasOtherFailure(): boolean {
    return this.#results
      .flatMap(({ episode }) => episode.failures)
      .some(
        ({ kind, brokerId }) =>
          kind !== 'unresponsive' && brokerId !== null && !this.planned.brokerIds.includes(brokerId),
      );
  }

  get #nowMs(): number {
    return this.#environment.clock.monotonicMs();
  }

  get #judged(): readonly ServiceExposure[] {
    return this.#exposures.filter(({ service }) => this.#isJudged(service));
  }

  /** Call this for each poll, also after the trial's end, because a result can become final only with the next failure. */
  observe(view: ClusterView): void {
    if (!this.isRunning) return this.#refreshResults(view);
    const { runner, isViewBehind, connections } = this.#environment;
    this.#results = runner.listResults(this.attempt, view);
    this.#gaps.observe(view, isViewBehind(), this.#nowMs);
    if (this.hasGap) this.#cancellation.abort();
    if (this.#failoverMs === Infinity || this.repairMs < Infinity) return;
    const isMemberAt = (memberId: string, brokerId: number): boolean => connections.isMemberAt(memberId, brokerId);
    const areWorking = this.#judged.every((each) => each.worksAgain(this.#failoverMs + viewLagMs, view, isMemberAt));
    this.#workingSinceMs = areWorking ? Math.min(this.#workingSinceMs, this.#nowMs) : Infinity;
  }

  /** Call this once the cluster is healthy again. */
  noteRecovery(): void {
    this.recoveredMs = this.#nowMs + rateLagMs;
  }

  /** Returns the services that have not come back since the recovery. */
  listMissing(): readonly (FoundAbsence & { readonly service: WatchedService; readonly isCertain: boolean })[] {
    const nowMs = this.#nowMs;
    // Most groups commit within seconds, which saves the lookups.
    const countWaiting = (range: LogRange): number | null =>
      nowMs < this.recoveredMs + aftermathMs ? null : this.#readable.count(range, nowMs);
    const missing = this.#judged.flatMap((exposure) => {
      const absence = exposure.findAbsence(this.recoveredMs, nowMs, countWaiting);
      return absence === null ? [] : { ...absence, service: exposure.service };
    });
    const areBack = missing.length === 0 && nowMs > this.recoveredMs;
    this.backSinceMs = areBack ? Math.min(this.backSinceMs, nowMs) : Infinity;
    return missing;
  }

  /** Records that a service did not come back from this failure. */
  blame(service: WatchedService, absence: FoundAbsence): void {
    this.#absences.set(service, absence);
    this.#described = null;
  }

  end(state: Exclude<DrilledFailure['state'], 'running'>, coverage: Coverage): void {
    this.#state = state;
    if (state !== 'finished') return;
    const { planned, repairMs } = this;
    coverage.addFailure(planned);
    for (const each of this.#exposures)
      coverage.addTrial({
        kind: planned.kind,
        service: each.service,
        repairMs,
        exposures: each.listExposures(repairMs),
      });
  }

  /** Call this when the drill is ready for the next failure. */
  noteDuration(): void {
    this.#durationMs = Math.round(this.#nowMs - this.attempt.startMs);
    this.#described = null;
  }

  describe(): DrilledFailure {
    const runIds = this.#results.map(({ startWallMs }) => toFailureRunId(startWallMs));
    const failure = { ...this.planned, runIds, state: this.#state };
    if (this.isRunning) return { ...failure, effects: [] };
    if (this.#described !== null) return this.#described;
    const effects = this.#measureEffects(runIds);
    const judgedIds = this.#judged.map(({ service }) => service.id);
    const unattributedLost = countUnattributedLoss(this.#results, effects, judgedIds);
    const durationMs = this.#durationMs;
    this.#described = {
      ...failure,
      effects,
      ...(unattributedLost > 0 && { unattributedLost }),
      ...(durationMs !== undefined && { durationMs }),
    };
    return this.#described;
  }

  #measureEffects(runIds: readonly string[]): ServiceEffect[] {
    const isComplete = this.#state !== 'interrupted' && this.isCounted;
    const fixes = this.isFinished ? runIds.flatMap((runId) => listPauseFixes(this.#environment.readRun(runId))) : [];
    return this.#exposures.map((exposure): ServiceEffect => {
      const { service } = exposure;
      const { isPauseLong, mayHaveExpired, ...figures } = selectFigures(exposure, this.#results, isComplete);
      const effect = { serviceId: service.id, ...figures, wasMet: false, absence: null, waitAdvice: null };
      if (this.#state === 'unobserved') return { ...effect, waitedMs: unknown };
      const { kind = null, abandonedPartitions } = this.#absences.get(service) ?? {};
      return {
        ...effect,
        ...(isPauseLong && { isPauseLong }),
        ...(mayHaveExpired && { mayHaveExpired }),
        wasMet: this.isFinished && exposure.listExposures(this.repairMs).some((each) => each.hasContinued()),
        absence: kind,
        ...(abandonedPartitions && { abandonedPartitions }),
        waitAdvice: describePauseAdvice(fixes.filter((each) => each.service === service.name)),
      };
    });
  }

  #refreshResults({ results = [] }: ClusterView): void {
    const wasCounted = this.isCounted;
    const finalCount = this.#results.filter(({ isFinal }) => isFinal).length;
    this.#results = this.#results.map((known) =>
      known.isFinal ? known : (results.find(({ startWallMs }) => startWallMs === known.startWallMs) ?? known),
    );
    if (this.isCounted !== wasCounted || this.#results.filter(({ isFinal }) => isFinal).length > finalCount)
      this.#described = null;
  }

  #mayEndEarly(): boolean {
    this.#failoverMs = Math.min(this.#failoverMs, this.#nowMs);
    return this.#nowMs >= this.#workingSinceMs + workingMsMin;
  }

  #noteRepair(): void {
    const { brokers, faults } = this.#environment.view();
    this.repairMs = this.#nowMs;
    for (const exposure of this.#exposures) exposure.noteRepair();
    this.wasRepairedByHand =
      faults.length === 0 &&
      brokers.some(({ id, process }) => this.planned.brokerIds.includes(id) && process === 'running');
  }
}
