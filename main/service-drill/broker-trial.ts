// A failure of brokers in a drill. Its figures are those of the failure's ordinary results.

import type { FailureResultView } from '../contract/episode-views.ts';
import { toFailureRunId } from '../contract/failure-runs.ts';
import type { LeaderFailure } from '../contract/producer-losses.ts';
import type { BrokerFailure, BrokerFailureKind, DrilledFailure, ServiceEffect } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { listPauseFixes } from '../producers/common/pause-fixes.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import type { Attempt } from './failure-runner.ts';
import { describePauseAdvice } from './pause-advice-text.ts';
import { ServiceExposure } from './service-exposure.ts';
import { countUnattributedLoss, selectFigures } from './service-figures.ts';
import { FailureTrial, type Measurements } from './failure-trial.ts';
import type { WatchedService } from './watched-service.ts';

/** A failure lasts at most this long beyond the failover. */
export const holdMsMax = 10_000;
/** It ends sooner if every service has worked for this long. */
const workingMsMin = 3000;
/** The first view after the failover can still bring progress that was made before it. */
const viewLagMs = 1000;

const period = { fromMs: 0, toMs: 1 };
const brokerFailures: Readonly<Record<BrokerFailureKind, LeaderFailure>> = {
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

export class BrokerTrial extends FailureTrial {
  readonly planned: BrokerFailure;
  readonly attempt: Attempt;
  readonly repaired: Promise<void>;
  readonly #exposures: readonly ServiceExposure[];
  readonly #isJudged: Participants['isJudged'];
  #results: readonly FailureResultView[] = [];
  /** The crashes of each declared service at the start. A result shows an exit only if it caused a gap. */
  readonly #crashesBefore: ReadonlyMap<string, number>;
  #crashesAfter: ReadonlyMap<string, number> = new Map();
  #failoverMs = Infinity;
  #workingSinceMs = Infinity;

  /** Begins the failure. */
  constructor(environment: ServiceDrillEnvironment, planned: BrokerFailure, who: Participants, signal: AbortSignal) {
    super(environment, signal);
    const { brokerIds, kind } = planned;
    const view = environment.view();
    this.planned = planned;
    this.#isJudged = who.isJudged;
    this.#crashesBefore = this.#countCrashes();
    this.#exposures = who.services.map((each) => new ServiceExposure(each, brokerIds, view, this.nowMs - holdMsMax));
    const outage = {
      brokerIds,
      failures: [brokerFailures[kind]],
      partitions: view.partitions.filter(({ leader, replicas }) => brokerIds.includes(leader) && replicas.length > 1),
      holdMs: holdMsMax,
      link: null,
      mayEndEarly: () => this.#mayEndEarly(),
      beforeRepair: () => this.#noteRepair(),
    };
    const started = environment.runner.start(outage, this.signal);
    this.attempt = started.attempt;
    this.repaired = started.repaired;
  }

  get isCounted(): boolean {
    return this.#results.length > 0 && this.#results.every(({ isFinal, isCounted }) => isFinal || isCounted);
  }

  get isFinal(): boolean {
    return this.#results.every(({ isFinal }) => isFinal);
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

  get judged(): readonly WatchedService[] {
    return this.#exposures.map(({ service }) => service).filter(this.#isJudged);
  }

  protected get runIds(): readonly string[] {
    return this.#results.map(({ startWallMs }) => toFailureRunId(startWallMs));
  }

  override observe(view: ClusterView): void {
    if (!this.isRunning) return this.#refreshResults(view);
    const { runner, connections } = this.environment;
    this.#results = runner.listResults(this.attempt, view);
    super.observe(view);
    if (this.#failoverMs === Infinity || this.repairMs < Infinity) return;
    const isMemberAt = (memberId: string, brokerId: number): boolean => connections.isMemberAt(memberId, brokerId);
    const areWorking = this.#exposures
      .filter(({ service }) => this.#isJudged(service))
      .every((each) => each.worksAgain(this.#failoverMs + viewLagMs, view, isMemberAt));
    this.#workingSinceMs = areWorking ? Math.min(this.#workingSinceMs, this.nowMs) : Infinity;
  }

  override end(state: Exclude<DrilledFailure['state'], 'running'>): void {
    super.end(state);
    this.#crashesAfter = this.#countCrashes();
  }

  #countCrashes(): ReadonlyMap<string, number> {
    return new Map(this.environment.listDeclared().map(({ name, crashes }) => [name, crashes]));
  }

  protected measure(): Measurements {
    const effects = this.#measureEffects();
    const judgedIds = this.judged.map(({ id }) => id);
    const unattributedLost = countUnattributedLoss(this.#results, effects, judgedIds);
    return { effects, ...(unattributedLost > 0 && { unattributedLost }) };
  }

  #measureEffects(): ServiceEffect[] {
    const isComplete = this.state !== 'interrupted' && this.isCounted;
    const fixes = this.isFinished ? this.runIds.flatMap((id) => listPauseFixes(this.environment.readRun(id))) : [];
    return this.#exposures.map((exposure) => {
      const { service } = exposure;
      const { isPauseLong, mayHaveExpired, ...figures } = selectFigures(exposure, this.#results, isComplete);
      const crashes = (this.#crashesAfter.get(service.name) ?? 0) - (this.#crashesBefore.get(service.name) ?? 0);
      return this.toEffect(
        service,
        { ...figures, exitCount: Math.max(figures.exitCount, crashes) },
        {
          ...(isPauseLong && { isPauseLong }),
          // The inputs of a reader, or a hold of its writes, show whether it gave up on sends.
          ...(mayHaveExpired && service.readTopics.size === 0 && { mayHaveExpired }),
          waitAdvice: describePauseAdvice(fixes.filter((each) => each.service === service.name)),
        },
      );
    });
  }

  #refreshResults({ results = [] }: ClusterView): void {
    const wasCounted = this.isCounted;
    const finalCount = this.#results.filter(({ isFinal }) => isFinal).length;
    this.#results = this.#results.map((known) =>
      known.isFinal ? known : (results.find(({ startWallMs }) => startWallMs === known.startWallMs) ?? known),
    );
    if (this.isCounted !== wasCounted || this.#results.filter(({ isFinal }) => isFinal).length > finalCount)
      this.forgetDescription();
  }

  #mayEndEarly(): boolean {
    this.#failoverMs = Math.min(this.#failoverMs, this.nowMs);
    return this.nowMs >= this.#workingSinceMs + workingMsMin;
  }

  #noteRepair(): void {
    const { brokers, faults } = this.environment.view();
    this.repairMs = this.nowMs;
    this.wasRepairedByHand =
      faults.length === 0 &&
      brokers.some(({ id, process }) => this.planned.brokerIds.includes(id) && process === 'running');
  }
}
