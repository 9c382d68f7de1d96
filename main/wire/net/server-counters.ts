// The counters of one listener, from which telemetry computes rates. Most are cumulative. `connectionsOpen` and
// `connectionsWaiting` are current values.

import { LatencyHistogram } from './latency-histogram.ts';

export type ApiCounters = {
  requestCount: number;
  /** The number of requests, indexed by API version. */
  readonly requestCountOfVersion: number[];
  responseCount: number;
  /** Request and response sizes, including their length prefixes. */
  bytesIn: number;
  bytesOut: number;
  /**
   * The sum of all latencies. A latency is the time from the arrival of the complete request until its response is
   * handed to the connection.
   */
  latencyMsTotal: number;
  latencyMsMax: number;
  readonly latencies: LatencyHistogram;
};

export class ServerCounters {
  connectionsOpen = 0;
  connectionsAccepted = 0;
  /** The number of connections that are waiting for admission because of a connection count or rate limit. */
  connectionsWaiting = 0;
  /**
   * The number of connections closed without being served, usually because their IP address had too many connections or
   * opened them too quickly.
   */
  connectionsRefused = 0;
  connectionsIdleClosed = 0;
  handlersFailed = 0;
  authenticationsFailed = 0;
  requestCount = 0;
  bytesIn = 0;
  bytesOut = 0;
  /** Counters by API key. Only served APIs get an entry, so a client cannot grow the map without limit. */
  readonly byApi = new Map<number, ApiCounters>();

  countRequest(apiKey: number, apiVersion: number, bytesIn: number): void {
    const counters = this.#of(apiKey);
    this.requestCount++;
    counters.requestCount++;
    counters.requestCountOfVersion[apiVersion] = (counters.requestCountOfVersion[apiVersion] ?? 0) + 1;
    counters.bytesIn += bytesIn;
  }

  countResponse(apiKey: number, bytesOut: number, latencyMs: number): void {
    const counters = this.#of(apiKey);
    counters.responseCount++;
    counters.bytesOut += bytesOut;
    counters.latencyMsTotal += latencyMs;
    if (latencyMs > counters.latencyMsMax) counters.latencyMsMax = latencyMs;
    counters.latencies.record(latencyMs);
  }

  #of(apiKey: number): ApiCounters {
    const known = this.byApi.get(apiKey);
    if (known !== undefined) return known;
    const counters: ApiCounters = {
      requestCount: 0,
      requestCountOfVersion: [],
      responseCount: 0,
      bytesIn: 0,
      bytesOut: 0,
      latencyMsTotal: 0,
      latencyMsMax: 0,
      latencies: new LatencyHistogram(),
    };
    this.byApi.set(apiKey, counters);
    return counters;
  }
}
