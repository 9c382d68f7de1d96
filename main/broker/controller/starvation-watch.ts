// Distinguishes a broker that is short of CPU from one that has failed. The default profile shortens the session to one
// second, and a build on the same computer can keep a healthy broker off the cores for longer than that.
//
// All nodes run on one computer, so the active controller reads the operating system's account of a broker whose
// heartbeat is overdue. Only that measurement extends a session, and never the load as such:
// - A killed or frozen process is not runnable.
// - A process that is cut off from the network, or blocked on its disk, sleeps.
// - A process in an endless loop uses far more CPU than a heartbeat needs.
//
// An extension only delays a fencing, so it cannot break a broker's session lease.

import type { CpuStarvation } from '../../core/journal.ts';
import { createInputFirstClock } from '../../runtime/input-first-clock.ts';
import type { SchedulerReading } from '../../runtime/processes.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import type { BrokerHeartbeats } from './broker-heartbeats.ts';

/** The number of readings per session timeout while a heartbeat is overdue. */
const readingsPerSession = 10;
/** A broker that has used this much CPU without sending its overdue heartbeat is stuck, however busy the computer is. */
const cpuMsMax = 200;
/** Waiting for a core explains a missing heartbeat if it took at least this share of the observed time. */
const waitedShareMin = 1 / 3;

export type StarvationPolicy = {
  /** Returns the id of the node's current process, or null if it has none. */
  readonly findProcess: (nodeId: number) => number | null;
  /** Returns null if the process has ended, or if the platform cannot inspect it. */
  readonly readScheduling: (pid: number) => SchedulerReading | null;
  /** The longest session of a starved broker, or null if the configured timeout must be kept exactly. */
  readonly sessionMsMax: number | null;
};

type StarvationWatchOptions = {
  readonly policy: StarvationPolicy;
  readonly clock: Clock;
  readonly nodeId: number;
  readonly heartbeats: BrokerHeartbeats;
  readonly heartbeatIntervalMs: number;
};

/** The measurements of one broker since its heartbeat became overdue. */
type Observation = {
  readonly lastContactMs: number;
  readonly first: SchedulerReading;
  readonly latest: SchedulerReading;
  readonly latestAtMs: number;
  /** The time without CPU between consecutive readings that both found the process runnable. */
  readonly sampledWaitMs: number;
  /** How late this controller took its readings. A starved controller is equally late in reading heartbeats. */
  readonly ownDelayMs: number;
};

export class StarvationWatch {
  readonly #options: StarvationWatchOptions;
  readonly #overdueAfterMs: number;
  readonly #readingIntervalMs: number;
  readonly #observations = new Map<number, Observation>();
  /** The process id of each unfenced broker. A successor that is still starting must not extend its session. */
  readonly #pids = new Map<number, number | null>();
  #timer: Timer | null = null;

  constructor(options: StarvationWatchOptions) {
    const { sessionTimeoutMs } = options.heartbeats;
    this.#options = options;
    this.#overdueAfterMs = Math.max(sessionTimeoutMs / 2, 1.5 * options.heartbeatIntervalMs);
    this.#readingIntervalMs = sessionTimeoutMs / readingsPerSession;
    for (const { brokerId } of options.heartbeats.unfencedSessions()) this.identify(brokerId);
    this.#poll();
  }

  /** Notes which process holds a broker's session. Call this whenever the broker becomes unfenced. */
  identify(brokerId: number): void {
    this.#pids.set(brokerId, this.#options.policy.findProcess(brokerId));
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Returns the time until which an expired session continues, or null if the broker must be fenced now. */
  extendedDeadlineMs(brokerId: number, nowMs: number): number | null {
    const { policy, heartbeats } = this.#options;
    const observation = this.#observe(brokerId, nowMs);
    if (observation === null || policy.sessionMsMax === null) return null;
    const limitMs = observation.lastContactMs + policy.sessionMsMax;
    const { cpuMs, waitedMs, observedMs } = this.#summarize(observation);
    if (nowMs >= limitMs || cpuMs >= cpuMsMax) return null;
    // The controller's own process is always runnable while it takes a reading.
    const isWaitingNow = observation.latest.state === 'runnable' && brokerId !== this.#options.nodeId;
    // A broker that has just got a core may now sleep until its new connection is accepted.
    const delayMs = waitedMs + observation.ownDelayMs;
    const isCatchingUp = delayMs >= observedMs * waitedShareMin && observedMs - delayMs < heartbeats.sessionTimeoutMs;
    return isWaitingNow || isCatchingUp ? Math.min(limitMs, nowMs + this.#readingIntervalMs / 2) : null;
  }

  /** Returns the measured wait for a core, if it explains why the broker's last session expired. */
  starvationOf(brokerId: number): CpuStarvation | null {
    const observation = this.#observations.get(brokerId);
    if (observation === undefined) return null;
    const { waitedMs, observedMs } = this.#summarize(observation);
    if (waitedMs === 0 || waitedMs < observedMs * waitedShareMin) return null;
    return { waitedMs: Math.round(waitedMs), silentMs: Math.round(observation.latestAtMs - observation.lastContactMs) };
  }

  #summarize({ first, latest, latestAtMs, lastContactMs, sampledWaitMs }: Observation) {
    const silentMs = latestAtMs - lastContactMs;
    const reportedWaitMs = (latest.waitedMs ?? 0) - (first.waitedMs ?? 0);
    return {
      cpuMs: latest.cpuMs - first.cpuMs,
      waitedMs: Math.min(silentMs, Math.max(reportedWaitMs, sampledWaitMs)),
      observedMs: silentMs - this.#overdueAfterMs,
    };
  }

  /** Takes a reading of each overdue broker. A cluster whose heartbeats arrive in time needs no readings. */
  #poll(): void {
    const { clock, heartbeats } = this.#options;
    const nowMs = clock.monotonicMs();
    let nextMs = nowMs + this.#overdueAfterMs;
    for (const { brokerId, lastContactMs } of heartbeats.unfencedSessions()) {
      const overdueAtMs = lastContactMs + this.#overdueAfterMs;
      if (nowMs >= overdueAtMs) this.#observe(brokerId, nowMs);
      nextMs = Math.min(nextMs, nowMs >= overdueAtMs ? nowMs + this.#readingIntervalMs : overdueAtMs);
    }
    this.#timer = createInputFirstClock(clock).at(nextMs, () => this.#poll());
  }

  /** Adds a reading to the broker's observation. Returns null if its process has ended or is frozen. */
  #observe(brokerId: number, nowMs: number): Observation | null {
    const { policy, heartbeats, nodeId } = this.#options;
    const lastContactMs = heartbeats.stateOf(brokerId)?.lastContactMs ?? null;
    const pid = this.#pids.get(brokerId) ?? null;
    const latest = pid === null ? null : policy.readScheduling(pid);
    const known = this.#observations.get(brokerId);
    const before = known?.lastContactMs === lastContactMs ? known : undefined;
    this.#observations.delete(brokerId);
    if (lastContactMs === null || latest === null || latest.state === 'stopped') return null;
    const dueMs =
      before === undefined ? lastContactMs + this.#overdueAfterMs : before.latestAtMs + this.#readingIntervalMs;
    const wasRunnable = brokerId !== nodeId && before?.latest.state === 'runnable' && latest.state === 'runnable';
    const waitMs = wasRunnable ? nowMs - before.latestAtMs - (latest.cpuMs - before.latest.cpuMs) : 0;
    const observation = {
      lastContactMs,
      first: before?.first ?? latest,
      latest,
      latestAtMs: nowMs,
      sampledWaitMs: (before?.sampledWaitMs ?? 0) + Math.max(0, waitMs),
      ownDelayMs: (before?.ownDelayMs ?? 0) + Math.max(0, nowMs - dueMs),
    };
    this.#observations.set(brokerId, observation);
    return observation;
  }
}
