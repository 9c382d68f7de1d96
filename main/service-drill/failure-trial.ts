// One failure of a drill. A subclass causes and repairs it, and measures what it cost.

import type { DrilledFailure, PlannedFailure, ServiceEffect } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { unknown } from '../core/interval.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import type { Attempt } from './failure-runner.ts';
import { GapDetector } from './gap-detector.ts';
import type { WatchedService } from './watched-service.ts';

export type Measurements = Pick<DrilledFailure, 'effects' | 'unattributedLost'>;

export abstract class FailureTrial {
  abstract readonly planned: PlannedFailure;
  abstract readonly attempt: Attempt;
  /** Resolves when the failure is repaired. It never rejects. */
  abstract readonly repaired: Promise<void>;
  /** Whether no later report can change a count of records. */
  abstract readonly isCounted: boolean;
  abstract readonly isFinal: boolean;
  abstract readonly hasOtherFailure: boolean;
  /** The services whose return decides when the trial ends. */
  abstract readonly judged: readonly WatchedService[];
  protected abstract readonly runIds: readonly string[];
  protected readonly environment: ServiceDrillEnvironment;
  /** Repairs the failure at once. */
  protected readonly signal: AbortSignal;
  protected state: DrilledFailure['state'] = 'running';
  readonly #cancellation = new AbortController();
  readonly #gaps: GapDetector;
  #described: DrilledFailure | null = null;
  #durationMs: number | undefined;
  repairMs = Infinity;
  wasRepairedByHand = false;
  /** The time at which the cluster was healthy again. */
  recoveredMs = Infinity;

  constructor(environment: ServiceDrillEnvironment, signal: AbortSignal) {
    this.environment = environment;
    this.signal = AbortSignal.any([signal, this.#cancellation.signal]);
    this.#gaps = new GapDetector(this.nowMs);
  }

  get hasGap(): boolean {
    return this.#gaps.hasGap;
  }

  get isFinished(): boolean {
    return this.state === 'finished';
  }

  get isRunning(): boolean {
    return this.state === 'running';
  }

  protected get nowMs(): number {
    return this.environment.clock.monotonicMs();
  }

  /** Call this for each poll, also after the trial's end, because a result can become final only with the next failure. */
  observe(view: ClusterView): void {
    if (!this.isRunning) return;
    this.#gaps.observe(view, this.environment.isViewBehind(), this.nowMs);
    if (this.hasGap) this.#cancellation.abort();
  }

  /** Whether the failure itself has shown that a service will not come back, so that the drill need not wait for it. */
  hasLost(_service: WatchedService): boolean {
    return false;
  }

  end(state: Exclude<DrilledFailure['state'], 'running'>): void {
    this.state = state;
  }

  /** Call this when the drill is ready for the next failure. */
  noteDuration(): void {
    this.#durationMs = Math.round(this.nowMs - this.attempt.startMs);
    this.forgetDescription();
  }

  describe(): DrilledFailure {
    const failure = { ...this.planned, runIds: this.runIds, state: this.state };
    if (this.isRunning) return { ...failure, effects: [] };
    const durationMs = this.#durationMs;
    return (this.#described ??= { ...failure, ...this.measure(), ...(durationMs !== undefined && { durationMs }) });
  }

  protected abstract measure(): Measurements;

  protected forgetDescription(): void {
    this.#described = null;
  }

  /** `observations` are left out if Highwater could not observe the failure throughout. */
  protected toEffect(
    service: WatchedService,
    figures: Omit<ServiceEffect, 'serviceId' | 'wasMet' | 'absence' | 'waitAdvice'>,
    observations: Partial<ServiceEffect>,
  ): ServiceEffect {
    const effect = { serviceId: service.id, ...figures, wasMet: false, absence: null, waitAdvice: null };
    return this.state === 'unobserved' ? { ...effect, waitedMs: unknown } : { ...effect, ...observations };
  }
}
