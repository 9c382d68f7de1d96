// The active `error` faults of one broker process, and the number of requests that each has failed. An `error` fault
// makes matching client requests fail with a chosen Kafka error code.

import { isHighwaterClientId } from '../../core/own-clients.ts';
import type { BrokerErrorResponseFault } from '../../runtime/faulty/broker-faults.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { isBrokerClientId } from '../listeners/connection-origin.ts';

/**
 * A fault without a count limit reports its number of failed requests at most this often. Such a fault can fail
 * thousands of requests per second, too many to report individually.
 */
const reportIntervalMs = 100;
/**
 * The client id with which a drill (a scripted failure scenario) creates its topics and checks its results. Error
 * faults never apply to this client.
 */
const drillClientId = 'highwater-drill';

export class InjectedErrorRegistry {
  readonly #clock: Clock;
  readonly #report: (faultId: string, failedRequests: number) => void;
  #faults: readonly BrokerErrorResponseFault[] = [];
  #failed = new Map<string, number>();
  readonly #reportTimers = new Map<string, Timer>();

  constructor(clock: Clock, report: (faultId: string, failedRequests: number) => void) {
    this.#clock = clock;
    this.#report = report;
  }

  get isIdle(): boolean {
    return this.#faults.length === 0;
  }

  /**
   * Replaces the set of active faults. Each fault's count of failed requests is kept if this process already tracks it.
   * Otherwise the count starts at the fault's `failed` field, which preserves it across broker restarts.
   */
  apply(faults: readonly BrokerErrorResponseFault[]): void {
    this.#faults = faults;
    this.#failed = new Map(faults.map(({ faultId, failed }) => [faultId, this.#failed.get(faultId) ?? failed]));
  }

  /**
   * Returns the faults that apply to a request, oldest first. No fault applies to brokers or to Highwater's own
   * clients.
   */
  matching(apiKey: number, clientId: string | null): BrokerErrorResponseFault[] {
    if (isHighwaterClientId(clientId) || clientId === drillClientId || isBrokerClientId(clientId ?? '')) return [];
    return this.#faults.filter(
      (fault) => fault.apiKey === apiKey && (fault.clientId ?? clientId) === clientId && this.#isActive(fault),
    );
  }

  /**
   * Call before failing a request with this fault: increments the fault's count of failed requests. Returns false if
   * the fault has reached its limit or was removed, in which case it must not fail the request.
   */
  claim(fault: BrokerErrorResponseFault): boolean {
    if (!this.#isActive(fault)) return false;
    const { faultId, count } = fault;
    const failed = (this.#failed.get(faultId) ?? 0) + 1;
    this.#failed.set(faultId, failed);
    if (count !== null || failed === 1) this.#report(faultId, failed);
    else this.#reportSoon(faultId);
    return true;
  }

  #isActive({ faultId, count }: BrokerErrorResponseFault): boolean {
    const failed = this.#failed.get(faultId);
    return failed !== undefined && failed < (count ?? Infinity);
  }

  #reportSoon(faultId: string): void {
    if (this.#reportTimers.has(faultId)) return;
    const timer = this.#clock.at(this.#clock.monotonicMs() + reportIntervalMs, () => {
      this.#reportTimers.delete(faultId);
      const failed = this.#failed.get(faultId);
      if (failed !== undefined) this.#report(faultId, failed);
    });
    this.#reportTimers.set(faultId, timer);
  }
}
