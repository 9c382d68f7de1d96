// The requests on the Requests screen: those from before it was opened, then pushed ones. Bounded. Brokers report
// requests only while someone follows them.

import type { Bridge } from '../../../main/contract/contract.ts';
import type { ClientView, RequestsPush, RequestView } from '../../../main/contract/request-views.ts';

/** Requests kept; older ones leave the view, and the screen says how many. */
export const requestsShownMax = 5_000;

type Clients = Pick<RequestsPush, 'clientCount'> & { readonly clients: readonly ClientView[] };
const nobody: Clients = { clients: [], clientCount: 0 };

export class RequestFeed {
  /** Oldest first. */
  requests = $state.raw<readonly RequestView[]>([]);
  dropped = $state(0);
  #own = $state.raw(nobody);
  #brokers = $state.raw(nobody);
  /** What was cleared away does not come back with a late end. */
  #clearedTo = 0;
  readonly #bridge: Bridge;

  constructor(bridge: Bridge) {
    this.#bridge = bridge;
  }

  get clients(): readonly ClientView[] {
    return [...this.#own.clients, ...this.#brokers.clients];
  }

  get clientCount(): number {
    return this.#own.clientCount + this.#brokers.clientCount;
  }

  /** Returns the function that ends it. */
  follow(): () => void {
    const end = this.#bridge.subscribe('requests.clients', (push) => {
      if (push.clients !== null) this.#own = { clients: push.clients, clientCount: push.clientCount };
      this.#add(push.requests);
    });
    // A link that breaks asks again by itself; what was before is then not told.
    this.#bridge.request('requests.recent', {}).then(
      (recent) => this.#add(recent),
      () => undefined,
    );
    return end;
  }

  /** What brokers ask each other, besides. */
  followBrokers(): () => void {
    const end = this.#bridge.subscribe('requests.brokers', (push) => {
      if (push.clients !== null) this.#brokers = { clients: push.clients, clientCount: push.clientCount };
      this.#add(push.requests);
    });
    return () => {
      end();
      this.#brokers = nobody;
    };
  }

  clear(): void {
    this.#clearedTo = this.requests.reduce((last, { id }) => Math.max(last, id), this.#clearedTo);
    this.requests = [];
    this.dropped = 0;
  }

  #add(arrived: readonly RequestView[]): void {
    if (arrived.length === 0) return;
    const merged = mergeRequests(this.requests, arrived, this.#clearedTo);
    const over = Math.max(0, merged.length - requestsShownMax);
    this.dropped += over;
    this.requests = over > 0 ? merged.slice(over) : merged;
  }
}

/** By the time at which each came; what comes again replaces what was known of it. */
function mergeRequests(
  known: readonly RequestView[],
  arrived: readonly RequestView[],
  clearedTo: number,
): readonly RequestView[] {
  const oldest = known.length >= requestsShownMax ? (known[0]?.wallMs ?? 0) : 0;
  const newer = new Map<number, RequestView>();
  for (const request of arrived) {
    if (request.id > clearedTo && request.wallMs >= oldest) newer.set(request.id, request);
  }
  // Thousands are known, hundreds come five times a second: only these are put into a map.
  const merged = known.map((request) => {
    const now = newer.get(request.id) ?? request;
    newer.delete(request.id);
    return now;
  });
  merged.push(...newer.values());
  return merged.sort((a, b) => a.wallMs - b.wallMs || a.id - b.id);
}
