// Logs TLS and SASL authentication failures, and records those between nodes in the journal. A rejected peer retries
// almost immediately, so identical failures are reported only once a minute.

import type { Journal } from '../../core/journal.ts';
import type { Clock, NetworkError } from '../../runtime/runtime.ts';

export type RefusalReportsOptions = {
  readonly clock: Clock;
  readonly journal: Journal;
  readonly log: (text: string) => void;
};

const againAfterMs = 60_000;
/** The number of distinct failures to remember. When it is exceeded, all are forgotten and may be reported again. */
const rememberedMax = 1000;

export class RefusalReports {
  readonly #options: RefusalReportsOptions;
  readonly #toldMs = new Map<string, number>();

  constructor(options: RefusalReportsOptions) {
    this.#options = options;
  }

  /** Returns a callback that reports authentication failures on outgoing connections to other nodes over `listener`. */
  towards(listener: string): (peer: number, error: NetworkError) => void {
    return (peer, { message: reason }) => {
      if (!this.#isNews(`${listener} ${peer} ${reason}`)) return;
      this.#options.log(`can't reach node ${peer} over ${listener}: ${reason}`);
      this.#options.journal.record({ kind: 'node.refused', listener, peer, reason });
    };
  }

  /**
   * Reports an incoming connection that failed authentication. Set `isForNodes` if the listener mainly serves other
   * nodes, to record the failure in the journal too.
   */
  here(listener: string, address: string, reason: string, isForNodes: boolean): void {
    if (!this.#isNews(`${listener} ${address} ${reason}`)) return;
    this.#options.log(`refused ${address} on ${listener}: ${reason}`);
    if (isForNodes) this.#options.journal.record({ kind: 'node.refused', listener, peer: null, reason });
  }

  #isNews(what: string): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    const toldMs = this.#toldMs.get(what);
    if (toldMs !== undefined && nowMs - toldMs < againAfterMs) return false;
    if (this.#toldMs.size >= rememberedMax) this.#toldMs.clear();
    this.#toldMs.set(what, nowMs);
    return true;
  }
}
