// One failure of a drill. It follows the services through the failure, and finds those that did not come back.
// A subclass causes and repairs the failure, and measures what it cost.

import type { DrilledFailure, PlannedFailure, ServiceEffect } from '../contract/service-drill.ts';
import type { ClusterView } from '../contract/views.ts';
import { aftermathMs } from '../core/clients/pauses.ts';
import { unknown } from '../core/interval.ts';
import type { ServiceDrillEnvironment } from './service-drill-environment.ts';
import type { Attempt } from './failure-runner.ts';
import { GapDetector } from './gap-detector.ts';
import type { LogRange } from './inputs/read-logs.ts';
import { ReadableRecords } from './readable-records.ts';
import type { FoundAbsence, ServiceExposure } from './service-exposure.ts';
import type { WatchedService } from './watched-service.ts';

/** The rates that show a producer's progress lag behind it by up to this time. */
const rateLagMs = 2000;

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
  protected abstract readonly judged: readonly ServiceExposure[];
  protected abstract readonly runIds: readonly string[];
  protected readonly environment: ServiceDrillEnvironment;
  /** Repairs the failure at once. */
  protected readonly signal: AbortSignal;
  protected state: DrilledFailure['state'] = 'running';
  readonly #cancellation = new AbortController();
  readonly #gaps: GapDetector;
  readonly #readable: ReadableRecords;
  readonly #absences = new Map<WatchedService, FoundAbsence>();
  #described: DrilledFailure | null = null;
  #durationMs: number | undefined;
  repairMs = Infinity;
  wasRepairedByHand = false;
  /** The time from which progress shows that a service has come back. */
  recoveredMs = Infinity;
  /** The time since which every service has been back. */
  backSinceMs = Infinity;

  constructor(environment: ServiceDrillEnvironment, signal: AbortSignal) {
    this.environment = environment;
    this.signal = AbortSignal.any([signal, this.#cancellation.signal]);
    this.#gaps = new GapDetector(this.nowMs);
    this.#readable = new ReadableRecords(environment.countReadable);
  }

  get hasGap(): boolean {
    return this.#gaps.hasGap || this.#readable.areUnreadable;
  }

  get isFinished(): boolean {
    return this.state === 'finished';
  }

  get isRunning(): boolean {
    return this.state === 'running';
  }

  get hasAbsence(): boolean {
    return this.#absences.size > 0;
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

  /** Call this once the cluster is healthy again. */
  noteRecovery(): void {
    this.recoveredMs = this.nowMs + rateLagMs;
  }

  /** Returns the services that have not come back since the recovery. */
  listMissing(): readonly (FoundAbsence & { readonly service: WatchedService; readonly isCertain: boolean })[] {
    const { nowMs } = this;
    // Most groups commit within seconds, which saves the lookups.
    const countWaiting = (range: LogRange): number | null =>
      nowMs < this.recoveredMs + aftermathMs ? null : this.#readable.count(range, nowMs);
    const missing = this.judged.flatMap((exposure) => {
      const absence = exposure.findAbsence(this.recoveredMs, nowMs, countWaiting);
      return absence === null ? [] : { ...absence, service: exposure.service };
    });
    const areBack = missing.length === 0 && nowMs > this.recoveredMs;
    this.backSinceMs = areBack ? Math.min(this.backSinceMs, nowMs) : Infinity;
    return missing;
  }

  /** Whether the trial has figures of a service. */
  abstract covers(service: WatchedService): boolean;

  /** Records that a service did not come back from this failure. */
  blame(service: WatchedService, absence: FoundAbsence): void {
    this.#absences.set(service, absence);
    this.forgetDescription();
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
    if (this.state === 'unobserved') return { ...effect, waitedMs: unknown };
    const { kind: absence, abandonedPartitions } = this.#absences.get(service) ?? {};
    return {
      ...effect,
      ...(absence && { absence }),
      ...(abandonedPartitions && { abandonedPartitions }),
      ...observations,
    };
  }
}
