// Reports incoming requests to the supervisor (the process that manages the brokers), for the UI's request inspector.
// Individual reports are rate-limited so that they do not slow the broker down, and requests over the limit are only
// counted. Reporting stops unless the supervisor keeps calling `watch`.

import { ApiKey } from '../../wire/protocol/api-keys.ts';
import type { RequestTap, RequestProgressCallbacks } from '../../wire/net/request-tap.ts';
import type { DecodedRequest, RequestSource } from '../../wire/net/router.ts';
import type { EncodedChunks } from '../../wire/protocol/schema.ts';
import type { Clock, Timer } from '../../runtime/runtime.ts';
import { isBrokerClientId } from '../listeners/connection-origin.ts';
import type { BrokerReport, ConnectionReport, CapturedBytes, RequestReport } from '../contract.ts';
import { captureFetchResponse } from './fetch-response.ts';
import { captureResponse, captureFrame } from './frame-capture.ts';
import { apisWithSensitiveResponses, apisWithSensitiveRequests } from './secret-apis.ts';
import { collectErrorCodesAndRecordSets, type MessageScanResult } from '../../wire/protocol/message-scan.ts';

const intervalMs = 100;
/**
 * The maximum number of requests, across all connections, that are reported individually in each `intervalMs` period.
 * Further requests are only counted, except for up to `errorReportsMax` failed ones.
 */
const detailedReportsMax = 100;
const detailedReportsPerConnectionMax = 30;
const errorReportsMax = 20;
/**
 * Once this many base64 characters have been captured in an interval, further requests are reported without their
 * bytes.
 */
const capturedCharsMax = 1024 * 1024;

type WatchedConnection = {
  readonly report: { -readonly [K in keyof ConnectionReport]: ConnectionReport[K] };
  isChanged: boolean;
  /**
   * The number of this connection's requests that count against `detailedReportsPerConnectionMax` in the current
   * interval.
   */
  described: number;
};

/** The size of the first three request header fields: API key, API version and correlation id. */
const headerBytesMin = 8;
const lengthPrefixBytes = 4;

const emptyScanResult: MessageScanResult = { errors: [], records: [] };

/** A listener whose requests can be reported: a broker's RpcServer, or the proxy in front of Apache Kafka. */
export type MonitoredServer = {
  tap: RequestTap | null;
  readonly router: { readonly listenerName: string };
  readonly connections: Iterable<RequestSource & { readonly clientId: string | null }>;
};

export class RequestMonitor implements RequestTap {
  readonly #clock: Clock;
  readonly #servers: readonly MonitoredServer[];
  readonly #send: (report: BrokerReport) => void;
  readonly #connections = new Map<string, WatchedConnection>();
  /**
   * The requests that have no response yet. Includes only requests that are reported individually, not those that are
   * just counted.
   */
  readonly #inProgress = new Set<Trace>();
  #reports: RequestReport[] = [];
  #requestCount = 0;
  #described = 0;
  #errorsDescribed = 0;
  #capturedChars = 0;
  #untilMs = 0;
  #withBrokers = false;
  #timer: Timer | null = null;

  constructor(clock: Clock, servers: readonly MonitoredServer[], send: (report: BrokerReport) => void) {
    this.#clock = clock;
    this.#servers = servers;
    this.#send = send;
  }

  /**
   * Reports this broker's incoming requests for the next `forMs`, or stops reporting if `forMs` is 0. Requests from
   * other brokers are included only if `withBrokers` is true.
   */
  watch(forMs: number, withBrokers: boolean): void {
    if (forMs === 0) return this.stop();
    this.#untilMs = this.#clock.monotonicMs() + forMs;
    this.#withBrokers = withBrokers;
    if (this.#timer !== null) return;
    for (const server of this.#servers) {
      server.tap = this;
      for (const each of server.connections) {
        // A connection has no client id until its first request.
        if (each.clientId === null) continue;
        const { connectionId, clientId, clientSoftware, clientAddress, principal } = each;
        const { listenerName } = server.router;
        this.#trackConnection({ connectionId, clientId, clientSoftware, clientAddress, principal, listenerName });
      }
    }
    this.#schedule();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    for (const server of this.#servers) server.tap = null;
    this.#connections.clear();
    this.#inProgress.clear();
    this.#reports = [];
  }

  begin(request: DecodedRequest): RequestProgressCallbacks | null {
    const { context } = request;
    const watched = this.#connections.get(context.connectionId) ?? this.#trackConnection(context);
    const { report } = watched;
    if (report.isBroker && !this.#withBrokers) return null;
    report.requests++;
    report.bytesIn += context.requestFrame.length;
    report.principal = context.principal;
    report.software = context.clientSoftware;
    watched.isChanged = true;
    const isDescribed = this.#described < detailedReportsMax && watched.described < detailedReportsPerConnectionMax;
    const trace = new Trace(this, watched, request, ++this.#requestCount, this.#clock.monotonicMs());
    if (isDescribed) {
      this.#described++;
      watched.described++;
      trace.request = this.captureRequest(request);
      trace.isDescribed = true;
      this.#inProgress.add(trace);
    } else report.unreported++;
    return trace;
  }

  onRequestRefused(frame: Buffer, source: RequestSource): void {
    if (frame.length < headerBytesMin) return;
    const { connectionId, clientAddress, principal, clientSoftware } = source;
    const client = { connectionId, clientAddress, principal, clientSoftware, clientId: null, listenerName: '' };
    const watched = this.#connections.get(connectionId) ?? this.#trackConnection(client);
    watched.report.requests++;
    watched.report.errors++;
    watched.isChanged = true;
    if (!this.reserveErrorSlot()) {
      watched.report.unreported++;
      return;
    }
    const emptyOutcome = { handledMs: 0, waitedMs: 0, heldMs: 0, bytes: 0, errors: [], throttleMs: 0, answer: null };
    this.#reports.push({
      number: ++this.#requestCount,
      connection: connectionId,
      apiKey: frame.readInt16BE(0),
      apiVersion: frame.readInt16BE(2),
      correlationId: frame.readInt32BE(4),
      receivedMs: this.nowMs,
      queuedMs: 0,
      bytes: frame.length,
      request: null,
      outcome: { kind: 'refused', ...emptyOutcome },
    });
  }

  /** Counts a request that the proxy relayed but could not decode, so that the list is known to be incomplete. */
  countUndecodedRequest(source: RequestSource & { readonly clientId: string | null }, listenerName: string): void {
    if (this.#timer === null) return;
    const watched = this.#connections.get(source.connectionId) ?? this.#trackConnection({ ...source, listenerName });
    watched.report.requests++;
    watched.report.unreported++;
    watched.isChanged = true;
  }

  onConnectionClosed(connectionId: string): void {
    const watched = this.#connections.get(connectionId);
    if (watched === undefined) return;
    watched.report.isOpen = false;
    watched.isChanged = true;
    for (const trace of this.#inProgress) if (trace.watched === watched) trace.reportLost();
  }

  get nowMs(): number {
    return this.#clock.monotonicMs();
  }

  captureRequest({ context, body, route }: DecodedRequest): CapturedBytes | null {
    if (this.#capturedChars >= capturedCharsMax || apisWithSensitiveRequests.has(route.api.key)) return null;
    const { records } =
      route.api.key === ApiKey.Produce ? collectErrorCodesAndRecordSets(body as object) : emptyScanResult;
    return this.#countCaptured(captureFrame(context.requestFrame, records));
  }

  captureResponse(
    { context, route }: DecodedRequest,
    encodedResponse: EncodedChunks,
    records: readonly Buffer[],
  ): CapturedBytes | null {
    const { key } = route.api;
    if (this.#capturedChars >= capturedCharsMax || apisWithSensitiveResponses.has(key)) return null;
    if (key !== ApiKey.Fetch || context.listener === 'client')
      return this.#countCaptured(captureResponse(encodedResponse, records));
    const frame = Buffer.concat(encodedResponse.chunks, encodedResponse.size).subarray(lengthPrefixBytes);
    const kept = captureFetchResponse(frame, context.apiVersion);
    return kept && this.#countCaptured(kept);
  }

  /**
   * Whether one more failed request may be reported individually. Returns true for the first `errorReportsMax` calls in
   * each `intervalMs` period.
   */
  reserveErrorSlot(): boolean {
    return this.#errorsDescribed++ < errorReportsMax;
  }

  onRequestEnded(trace: Trace, report: RequestReport | null): void {
    // Ignore requests that finish after the watch has stopped.
    if (this.#timer === null) return;
    this.#inProgress.delete(trace);
    if (report !== null) this.#reports.push(report);
  }

  #countCaptured(bytes: CapturedBytes): CapturedBytes {
    this.#capturedChars += bytes.bytes.length;
    return bytes;
  }

  #trackConnection(
    client: Pick<DecodedRequest['context'], 'connectionId' | 'clientAddress' | 'principal' | 'clientSoftware'> & {
      readonly clientId: string | null;
      readonly listenerName: string;
    },
  ): WatchedConnection {
    const { connectionId, clientId, clientSoftware, clientAddress, principal, listenerName } = client;
    const watched: WatchedConnection = {
      report: {
        connection: connectionId,
        clientId,
        software: clientSoftware,
        address: clientAddress,
        principal,
        listener: listenerName,
        // Apache Kafka's nodes use their bare node id as the client id of heartbeats and forwarded requests.
        isBroker: isBrokerClientId(clientId ?? '') || (listenerName === 'CONTROLLER' && /^\d+$/.test(clientId ?? '')),
        isOpen: true,
        requests: 0,
        unreported: 0,
        errors: 0,
        bytesIn: 0,
        bytesOut: 0,
        throttledMs: 0,
      },
      isChanged: true,
      described: 0,
    };
    this.#connections.set(connectionId, watched);
    return watched;
  }

  #schedule(): void {
    this.#timer = this.#clock.at(this.#clock.monotonicMs() + intervalMs, () => {
      this.#report();
      if (this.#clock.monotonicMs() >= this.#untilMs) this.stop();
      else this.#schedule();
    });
  }

  #report(): void {
    const beforeMs = this.#clock.monotonicMs() - intervalMs;
    for (const trace of this.#inProgress) {
      const report = trace.startedMs < beforeMs ? trace.inProgressReport() : null;
      if (report !== null) this.#reports.push(report);
    }
    const connections: ConnectionReport[] = [];
    for (const [id, watched] of this.#connections) {
      watched.described = 0;
      if (!watched.isChanged || (watched.report.isBroker && !this.#withBrokers)) continue;
      watched.isChanged = false;
      connections.push({ ...watched.report });
      if (!watched.report.isOpen) this.#connections.delete(id);
    }
    const requests = this.#reports;
    this.#reports = [];
    this.#described = 0;
    this.#errorsDescribed = 0;
    this.#capturedChars = 0;
    if (connections.length + requests.length > 0) this.#send({ type: 'requests', connections, requests });
  }
}

class Trace implements RequestProgressCallbacks {
  readonly watched: WatchedConnection;
  readonly startedMs: number;
  isDescribed = false;
  request: CapturedBytes | null = null;
  readonly #watch: RequestMonitor;
  readonly #decodedRequest: DecodedRequest;
  readonly #number: number;
  #isReported = false;
  #delayedAtMs: number | null = null;
  #responseReadyAtMs = 0;
  #responseContents = emptyScanResult;
  #throttleMs = 0;

  constructor(
    watch: RequestMonitor,
    watched: WatchedConnection,
    opened: DecodedRequest,
    number: number,
    startedMs: number,
  ) {
    this.#watch = watch;
    this.watched = watched;
    this.#decodedRequest = opened;
    this.#number = number;
    this.startedMs = startedMs;
  }

  onResponseDelayed(): void {
    this.#delayedAtMs = this.#watch.nowMs;
  }

  onResponseReady(response: unknown): void {
    this.#responseReadyAtMs = this.#watch.nowMs;
    if (typeof response !== 'object' || response === null) return;
    this.#responseContents = collectErrorCodesAndRecordSets(response);
    const { throttleTimeMs } = response as { readonly throttleTimeMs?: number };
    this.#throttleMs = throttleTimeMs ?? 0;
  }

  onResponseQueued(encodedResponse: EncodedChunks | null): void {
    const { report } = this.watched;
    const { errors, records } = this.#responseContents;
    const bytes = encodedResponse?.size ?? 0;
    report.bytesOut += bytes;
    report.throttledMs += this.#throttleMs;
    this.watched.isChanged = true;
    if (errors.length > 0) {
      report.errors++;
      if (!this.isDescribed && this.#watch.reserveErrorSlot()) {
        this.isDescribed = true;
        this.request = this.#watch.captureRequest(this.#decodedRequest);
        report.unreported--;
      }
    }
    if (!this.isDescribed) return;
    const outcome = {
      ...this.#durations(this.#responseReadyAtMs),
      kind: encodedResponse === null ? ('none' as const) : ('answered' as const),
      heldMs: this.#watch.nowMs - this.#responseReadyAtMs,
      bytes,
      errors,
      throttleMs: this.#throttleMs,
      answer:
        encodedResponse === null ? null : this.#watch.captureResponse(this.#decodedRequest, encodedResponse, records),
    };
    this.#watch.onRequestEnded(this, this.#report(outcome));
  }

  /** Reports the request as lost, because its connection closed before the response was sent. */
  reportLost(): void {
    const durations = this.#durations(this.#watch.nowMs);
    const rest = { heldMs: 0, bytes: 0, errors: [], throttleMs: 0, answer: null };
    this.#watch.onRequestEnded(this, this.#report({ kind: 'lost', ...durations, ...rest }));
  }

  /** Returns a report for a request that has no response yet. Returns null if the request has already been reported. */
  inProgressReport(): RequestReport | null {
    return this.#isReported ? null : this.#report(null);
  }

  #durations(untilMs: number): { handledMs: number; waitedMs: number } {
    const handledUntilMs = this.#delayedAtMs ?? untilMs;
    return { handledMs: handledUntilMs - this.startedMs, waitedMs: untilMs - handledUntilMs };
  }

  #report(outcome: RequestReport['outcome']): RequestReport {
    const { context } = this.#decodedRequest;
    const request = this.#isReported ? null : this.request;
    this.#isReported = true;
    return {
      number: this.#number,
      connection: this.watched.report.connection,
      apiKey: context.apiKey,
      apiVersion: context.apiVersion,
      correlationId: context.correlationId,
      receivedMs: context.receivedMs,
      queuedMs: this.startedMs - context.receivedMs,
      bytes: context.requestFrame.length,
      request,
      outcome,
    };
  }
}
