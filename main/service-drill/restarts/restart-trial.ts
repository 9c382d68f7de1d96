// A deploy or a crash of several services in a drill.

import type { DrilledFailure, Restart } from '../../contract/service-drill.ts';
import { errorMessage } from '../../core/error-message.ts';
import type { ServiceDrillEnvironment } from '../service-drill-environment.ts';
import type { Attempt } from '../failure-runner.ts';
import { FailureTrial, type Measurements } from '../failure-trial.ts';
import type { WatchedService } from '../watched-service.ts';
import { ServiceRestart, type RestartWitness } from './service-restart.ts';

export class RestartTrial extends FailureTrial {
  readonly planned: Restart;
  readonly attempt: Attempt;
  readonly repaired: Promise<void>;
  readonly isCounted = true;
  readonly isFinal = true;
  readonly judged: readonly WatchedService[];
  protected readonly runIds = [];
  readonly #restarts: readonly ServiceRestart[];

  /** Begins the restarts. */
  constructor(
    environment: ServiceDrillEnvironment,
    planned: Restart,
    services: readonly WatchedService[],
    witness: RestartWitness,
    signal: AbortSignal,
  ) {
    super(environment, signal);
    const targets = services.filter(({ name }) => planned.serviceNames.includes(name));
    this.planned = planned;
    this.attempt = { link: null, startMs: this.nowMs, endMs: Infinity, problem: null };
    this.judged = targets;
    this.#restarts = targets.flatMap((service) => {
      const handle = environment.services.find(service.name);
      return handle === undefined ? [] : new ServiceRestart(environment, service, handle, witness, this.signal);
    });
    for (const service of targets) service.isBeingRestarted = true;
    const noteProblem = (error: unknown): void => void (this.attempt.problem ??= errorMessage(error));
    this.repaired = Promise.all(this.#restarts.map((each) => each.run(planned).catch(noteProblem))).then(() => {
      this.attempt.endMs = this.nowMs;
      this.repairMs = this.nowMs;
    });
  }

  /** A broker that misses its heartbeats on a busy machine is a side effect, and loses no record. */
  get hasOtherFailure(): boolean {
    return this.environment.runner
      .listResults(this.attempt)
      .flatMap(({ episode }) => episode.failures)
      .some(({ kind, brokerId }) => kind !== 'unresponsive' && brokerId !== null);
  }

  override hasLost(service: WatchedService): boolean {
    return this.#restarts.some((each) => each.service === service && each.observations.absence !== null);
  }

  override end(state: Exclude<DrilledFailure['state'], 'running'>): void {
    super.end(state);
    for (const service of this.judged) service.isBeingRestarted = false;
    for (const each of this.#restarts) each.conclude();
  }

  protected measure(): Measurements {
    const effects = this.#restarts.map((each) => {
      const { wasMet, absence, ...observations } = each.observations;
      const outcome = this.isFinished && { wasMet, ...(absence && { absence }) };
      return this.toEffect(each.service, each.figures, { ...observations, ...outcome });
    });
    return { effects };
  }
}
