// Admission control for one listener. It limits the number of connections and their creation rate, as Kafka does
// (KIP-308, KIP-612). Node-wide limits are in connection-quotas.ts.
//
// What happens to a new connection depends on the limit that it exceeds:
// - A limit of the listener or the node: the connection waits in a queue, or is closed if the queue is full.
// - The connection count of its IP address: the connection is closed immediately.
// - The creation rate of its IP address: the connection is left unread for the throttle time and then closed.

import type { Clock, Connection, Timer } from '../../runtime/runtime.ts';
import { noConnectionLimit, type ConnectionQuotas } from './connection-quotas.ts';
import type { ListenerAlias } from './handler.ts';
import { UnadmittedConnection } from './held-connection.ts';
import { QuotaRateMeter } from './quota-rate-meter.ts';

export type AdmissionLimits = {
  /**
   * The listener's maximum number of connections (`listener.name.<listener>.max.connections`). Connections beyond it
   * wait to be admitted.
   */
  readonly listenerCountMax: number;
  /**
   * The listener's maximum number of new connections per second
   * (`listener.name.<listener>.max.connection.creation.rate`). Connections beyond it wait to be admitted.
   */
  readonly listenerRateMax: number;
  /**
   * The connection rate is measured over `rateSampleCount` samples (`quota.window.num`). Each sample lasts
   * `rateSampleMs` (`quota.window.size.seconds`).
   */
  readonly rateSampleCount: number;
  readonly rateSampleMs: number;
};

/**
 * The maximum number of connections that wait for admission. Further connections are closed. Kafka instead leaves
 * waiting connections in the operating system's accept queue.
 */
const waitingMax = 511;
const delayedCloseMax = 511;

export type AdmissionCallbacks = {
  admit(connection: Connection, address: string, alias?: ListenerAlias): void;
  /** Called for each connection that admission control rejects. */
  onRefused(): void;
  /** Reports the number of connections waiting for admission. */
  onWaitingCountChanged(count: number): void;
};

export type AdmissionOptions = {
  readonly clock: Clock;
  /**
   * The listener's connection limits. The count and rate limits can change at run time, so they are read on every use.
   */
  readonly limits: AdmissionLimits;
  readonly quotas: ConnectionQuotas;
  /**
   * If true, the node-wide connection count and rate limits do not apply. Set for a dedicated inter-broker listener, so
   * that clients cannot lock brokers out.
   */
  readonly isProtected: boolean;
  readonly outcome: AdmissionCallbacks;
};

type WaitingConnection = {
  readonly connection: UnadmittedConnection;
  readonly address: string;
  readonly alias: ListenerAlias | undefined;
  notBeforeMs: number | null;
};

export class ConnectionAdmission {
  readonly #clock: Clock;
  readonly #limits: AdmissionLimits;
  readonly #quotas: ConnectionQuotas;
  readonly #isProtected: boolean;
  readonly #callbacks: AdmissionCallbacks;
  readonly #rate: QuotaRateMeter;
  readonly #delayedCloses = new Map<UnadmittedConnection, Timer>();
  #waiting: WaitingConnection[] = [];
  #count = 0;
  #timer: Timer | null = null;
  #isClosed = false;
  #isSuspended = false;

  constructor({ clock, limits, quotas, isProtected, outcome }: AdmissionOptions) {
    this.#clock = clock;
    this.#limits = limits;
    this.#quotas = quotas;
    this.#isProtected = isProtected;
    this.#callbacks = outcome;
    this.#rate = new QuotaRateMeter(limits.rateSampleCount, limits.rateSampleMs);
    quotas.onCapacity(() => this.#retryWaiting());
  }

  /**
   * The number of connections by which the node exceeds `max.connections`. Always 0 for the protected inter-broker
   * listener, whose connections are not closed to meet that limit.
   */
  get excessCount(): number {
    return this.#isProtected ? 0 : this.#quotas.excessCount;
  }

  /** Admits, queues or refuses a new connection. Call it synchronously from the event that opened the connection. */
  offer(connection: Connection, alias?: ListenerAlias): void {
    const address = normalizeIpAddress(connection.remoteAddress);
    if (this.#isClosed || this.#waiting.length >= waitingMax) return this.#refuse(connection);
    // If other connections are waiting, this one joins the queue. It is counted against the creation rate later, when
    // it reaches the front.
    const waitMs = this.#waiting.length === 0 ? this.#waitMs() : null;
    if (waitMs === 0 && this.#hasCapacity()) {
      if (this.#checkAddressLimits(connection, address)) this.#admit(connection, address, alias);
      return;
    }
    const unadmitted: UnadmittedConnection = new UnadmittedConnection(connection, () => this.#onHeldClosed(unadmitted));
    const notBeforeMs = waitMs === null ? null : this.#clock.monotonicMs() + waitMs;
    this.#waiting.push({ connection: unadmitted, address, alias, notBeforeMs });
    this.#callbacks.onWaitingCountChanged(this.#waiting.length);
    this.#arm();
  }

  /** While admission is suspended, new connections wait in the queue, as they do at the connection limit. */
  setSuspended(isSuspended: boolean): void {
    this.#isSuspended = isSuspended;
    this.#retryWaiting();
  }

  /** Frees the slot of an admitted connection that has closed. */
  releaseSlot(address: string): void {
    this.#count--;
    this.#quotas.releaseSlot(address);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    for (const { connection } of this.#waiting.splice(0)) this.#refuse(connection);
    for (const [connection, timer] of this.#delayedCloses) {
      timer.cancel();
      connection.destroy();
    }
    this.#delayedCloses.clear();
  }

  /** Schedules another attempt to admit the waiting connections, if there are any. */
  #retryWaiting(): void {
    if (this.#waiting.length > 0 && !this.#isClosed) this.#arm();
  }

  /**
   * Counts one new connection against the listener's and the node's rate limits. Returns how long the connection must
   * wait, which is at most `rateSampleMs`.
   */
  #waitMs(): number {
    const nodeThrottleMs = this.#isProtected ? 0 : this.#quotas.throttleMs();
    const { listenerRateMax, rateSampleMs } = this.#limits;
    if (listenerRateMax === noConnectionLimit) return nodeThrottleMs;
    const nowMs = this.#clock.monotonicMs();
    this.#rate.record(1, nowMs);
    return Math.max(nodeThrottleMs, Math.min(this.#rate.throttleMs(listenerRateMax, nowMs), rateSampleMs));
  }

  #hasCapacity(): boolean {
    if (this.#isSuspended) return false;
    return this.#count < this.#limits.listenerCountMax && (this.#isProtected || this.#quotas.hasCapacity);
  }

  #arm(): void {
    this.#timer?.cancel();
    const notBeforeMs = this.#waiting[0]?.notBeforeMs ?? 0;
    const nowMs = this.#clock.monotonicMs();
    this.#timer =
      notBeforeMs > nowMs
        ? this.#clock.at(notBeforeMs, () => this.#admitWaiting())
        : this.#clock.soon(() => this.#admitWaiting());
  }

  #admitWaiting(): void {
    this.#timer = null;
    for (let first = this.#waiting[0]; first !== undefined; first = this.#waiting[0]) {
      first.notBeforeMs ??= this.#clock.monotonicMs() + this.#waitMs();
      if (first.notBeforeMs > this.#clock.monotonicMs()) return this.#arm();
      // Stop admitting while the connection count is at its limit. Admission resumes when a connection closes or the
      // limit is raised.
      if (!this.#hasCapacity()) return;
      this.#waiting.shift();
      this.#callbacks.onWaitingCountChanged(this.#waiting.length);
      const { connection, address, alias } = first;
      if (!this.#checkAddressLimits(connection, address)) continue;
      this.#admit(connection, address, alias);
      connection.release();
    }
  }

  #onHeldClosed(connection: UnadmittedConnection): void {
    this.#waiting = this.#waiting.filter((each) => each.connection !== connection);
    this.#callbacks.onWaitingCountChanged(this.#waiting.length);
    this.#delayedCloses.get(connection)?.cancel();
    this.#delayedCloses.delete(connection);
    if (this.#waiting.length > 0) this.#arm();
  }

  /**
   * Checks the per-address limits. If one is exceeded, closes the connection (now or after a delay) and returns false.
   */
  #checkAddressLimits(connection: Connection, address: string): boolean {
    const throttleMs = this.#quotas.addressThrottleMs(address);
    if (throttleMs > 0) {
      if (!this.#isProtected) this.#quotas.undoConnectionCount();
      if (this.#limits.listenerRateMax !== noConnectionLimit) this.#rate.record(-1, this.#clock.monotonicMs());
      this.#closeLater(connection, throttleMs);
      return false;
    }
    if (this.#quotas.hasCapacityFor(address)) return true;
    this.#refuse(connection);
    return false;
  }

  #admit(connection: Connection, address: string, alias: ListenerAlias | undefined): void {
    this.#count++;
    this.#quotas.acquireSlot(address);
    this.#callbacks.admit(connection, address, alias);
  }

  /**
   * Closes a throttled connection after `delayMs`, which slows down a client that reconnects in a loop. If too many
   * connections are already waiting to be closed, it is closed immediately.
   */
  #closeLater(connection: Connection, delayMs: number): void {
    if (this.#delayedCloses.size >= delayedCloseMax) return this.#refuse(connection);
    const unadmitted: UnadmittedConnection =
      connection instanceof UnadmittedConnection
        ? connection
        : new UnadmittedConnection(connection, () => this.#onHeldClosed(unadmitted));
    const timer = this.#clock.at(this.#clock.monotonicMs() + delayMs, () => {
      this.#delayedCloses.delete(unadmitted);
      unadmitted.destroy();
    });
    this.#delayedCloses.set(unadmitted, timer);
    this.#callbacks.onRefused();
  }

  #refuse(connection: Connection): void {
    this.#callbacks.onRefused();
    if (!(connection instanceof UnadmittedConnection)) {
      connection.handle({ onData: () => undefined, onClose: () => undefined, onDrain: () => undefined });
    }
    connection.destroy();
  }
}

/** Normalizes an address: IPv4-mapped IPv6 becomes IPv4 and `localhost` becomes 127.0.0.1. Names are not resolved. */
export function normalizeIpAddress(address: string): string {
  const text = address
    .trim()
    .toLowerCase()
    .replace(/^::ffff:(?=\d+\.)/, '');
  return text === 'localhost' ? '127.0.0.1' : text;
}
