// A client connection to one node. Requests are pipelined and complete in order. Each request has a timeout. As in
// Kafka, a timeout closes the connection, because all later responses would be late too. The caller is responsible for
// reconnecting.

import { errorMessage } from '../../core/error-message.ts';
import { highwaterVersion } from '../../core/version.ts';
import { ErrorCode, errorName } from '../protocol/errors.ts';
import { FrameSplitter } from '../protocol/framing.ts';
import { encodeRequest, peekCorrelationId, readResponseHeader } from '../protocol/headers.ts';
import { latestStableVersion } from '../protocol/api-keys.ts';
import { apiVersionsApi, type ApiVersionsResponse } from '../protocol/messages/api-versions.ts';
import { ProtocolError, UnsupportedVersionError } from '../protocol/protocol-error.ts';
import type { Api, VersionRange, Encodable } from '../protocol/schema.ts';
import { WireReader } from '../protocol/wire-reader.ts';
import { NetworkError, type Clock, type Connection, type Network, type Timer } from '../../runtime/runtime.ts';
import { congestionRecheckMs, type LinkMonitor } from './link-monitor.ts';
import { maxResponseBytes, validateResponse } from './response-limits.ts';
import type { LoginChannel, PeerSecurity } from './peer-security.ts';
import { LoginError } from './sasl/sasl-client.ts';

export type RpcClientOptions = {
  readonly clock: Clock;
  readonly network: Network;
  readonly host: string;
  readonly port: number;
  readonly clientId: string;
  readonly connectTimeoutMs?: number;
  /** The default timeout for requests (`request.timeout.ms`). */
  readonly requestTimeoutMs?: number;
  /** Maximum number of pending requests. Further requests fail with NetworkError 'overloaded'. */
  readonly inFlightMax?: number;
  /** Overrides the response size limit, which by default depends on the API. */
  readonly responseBytesMax?: number;
  /**
   * If true, the client sends ApiVersions first and uses versions that the node supports. Otherwise requests default to
   * the latest stable version.
   */
  readonly negotiate?: boolean;
  /** If absent, the connection uses plaintext without authentication. */
  readonly security?: PeerSecurity | null;
  readonly software?: { readonly name: string; readonly version: string } | undefined;
  /** If given, a request does not time out while its response may be queued behind other data on the link. */
  readonly link?: LinkMonitor | undefined;
  readonly onClose?: (reason: Error | null) => void;
};

export type SendOptions = {
  readonly timeoutMs?: number;
  /** The API version to use. Defaults to the result of `RpcClient.versionOf`. */
  readonly version?: number;
  /** An upper limit on the version that is chosen when `version` is not given. */
  readonly versionMax?: number;
};

/**
 * For a response up to this size, the whole buffer is allocated as soon as the length prefix arrives. The limit is
 * twice the default of `replica.fetch.response.max.bytes`, so it covers a follower's fetches.
 */
const eagerResponseBytesMax = 20 * 1024 * 1024;

const defaults = {
  connectTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  inFlightMax: 1000,
  software: { name: 'highwater', version: highwaterVersion },
};

/**
 * A request body, or a function that builds the body for the negotiated version. Use a function if the fields differ
 * between versions.
 */
export type RequestBody<Q> = Encodable<Q> | ((version: number) => Encodable<Q>);

const correlationIdBytes = 4;

/**
 * The fraction of the SASL session lifetime after which the client re-authenticates. Kafka's Java client uses 0.85 to
 * 0.95.
 */
const loginRenewalFraction = 0.85;

type PendingRequest = {
  readonly api: Api;
  readonly version: number;
  readonly correlationId: number;
  readonly sentMs: number;
  deadlineMs: number;
  readonly resolve: (response: unknown) => void;
  readonly reject: (error: Error) => void;
};

export class RpcClient {
  readonly #options: RpcClientOptions;
  readonly #connection: Connection;
  readonly #splitter: FrameSplitter;
  readonly #pending: PendingRequest[] = [];
  /** The node's supported versions by API key, or null before negotiation. */
  #supportedVersions: Map<number, VersionRange> | null = null;
  #apiVersions: ApiVersionsResponse | null = null;
  #nextCorrelationId = 0;
  #isOpen = true;
  #deadlineTimer: Timer | null = null;
  #armedForMs = Infinity;
  /** Monotonic time after which the next request first re-authenticates (KIP-368). */
  #renewLoginAtMs = Infinity;
  /** The re-authentication in progress, if any. New requests wait for it. */
  #renewal: Promise<void> | null = null;

  private constructor(options: RpcClientOptions, connection: Connection) {
    this.#options = options;
    this.#connection = connection;
    const frameBytesMax = options.responseBytesMax ?? maxResponseBytes(null);
    this.#splitter = new FrameSplitter({ frameBytesMax, eagerFrameBytesMax: eagerResponseBytesMax });
    connection.handle({
      onData: (chunk) => this.#onData(chunk),
      nextReadBuffer: () => this.#splitter.directReadBuffer,
      onDrain: () => undefined,
      onClose: (reason) => this.#close(reason ?? new NetworkError('closed', `${this.#address} closed the connection`)),
    });
  }

  /**
   * Connects to a node, and then negotiates versions and logs in if the options require it. Throws NetworkError on
   * failure.
   */
  static async connect(options: RpcClientOptions): Promise<RpcClient> {
    const { host, port, network, security } = options;
    const timeoutMs = options.connectTimeoutMs ?? defaults.connectTimeoutMs;
    const tls = security?.tls() ?? null;
    const client = new RpcClient(options, await network.connect({ host, port, timeoutMs, tls }));
    if (options.negotiate === true) await client.#negotiate(timeoutMs);
    await client.#logIn();
    return client;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get inFlightCount(): number {
    return this.#pending.length;
  }

  /** The node's ApiVersions response, or null if the `negotiate` option is off. */
  get apiVersions(): ApiVersionsResponse | null {
    return this.#apiVersions;
  }

  /**
   * Returns the latest stable version of an API that both sides support. Without negotiation, the node is assumed to
   * support every version. Throws UnsupportedVersionError if there is no common version.
   */
  versionOf(api: Api): number {
    const newest = latestStableVersion(api);
    if (this.#supportedVersions === null) return newest;
    const supported = this.#supportedVersions.get(api.key);
    const version = Math.min(newest, supported?.max ?? -1);
    if (supported === undefined || version < Math.max(supported.min, api.versions.min)) {
      throw new UnsupportedVersionError(
        supported === undefined
          ? `this cluster does not support ${api.name}`
          : `${this.#address} does not serve a version of ${api.name} that Highwater supports`,
      );
    }
    return version;
  }

  /** Whether the node listed the API in its ApiVersions response. Returns true if versions were not negotiated. */
  supportsApi(api: Api): boolean {
    return this.#supportedVersions?.has(api.key) ?? true;
  }

  /**
   * Sends a request and resolves to its decoded response. Byte fields of `body` must not change until they are sent.
   */
  send<Q, P>(api: Api<Q, P>, body: RequestBody<Q>, options: SendOptions = {}): Promise<P> {
    const renewal = this.renewLoginIfDue();
    if (renewal !== null) return renewal.then(() => this.#transmit(api, body, options));
    return this.#transmit(api, body, options);
  }

  /**
   * Starts a re-authentication if one is due. Returns a promise for the re-authentication in progress, or null if there
   * is none. The promise never rejects, because a failure closes the connection instead.
   */
  renewLoginIfDue(): Promise<void> | null {
    if (this.#options.clock.monotonicMs() >= this.#renewLoginAtMs) this.#renewLogin();
    return this.#renewal;
  }

  #transmit<Q, P>(api: Api<Q, P>, body: RequestBody<Q>, options: SendOptions): Promise<P> {
    return new Promise<P>((resolve, reject) => {
      if (!this.#isOpen) throw new NetworkError('closed', `the connection to ${this.#address} is closed`);
      if (this.#pending.length >= (this.#options.inFlightMax ?? defaults.inFlightMax)) {
        throw new NetworkError(
          'overloaded',
          `${this.#pending.length} requests to ${this.#address} are already in flight`,
        );
      }
      const untyped = api as Api;
      const version = options.version ?? Math.min(this.versionOf(untyped), options.versionMax ?? Infinity);
      const correlationId = this.#nextCorrelationId;
      const written = typeof body === 'function' ? (body as (version: number) => Encodable<Q>)(version) : body;
      const { chunks } = encodeRequest(api, version, { correlationId, clientId: this.#options.clientId }, written);
      this.#nextCorrelationId = (correlationId + 1) & 0x7fffffff;
      const timeoutMs = options.timeoutMs ?? this.#options.requestTimeoutMs ?? defaults.requestTimeoutMs;
      const sentMs = this.#options.clock.monotonicMs();
      const deadlineMs = sentMs + timeoutMs;
      const settle = resolve as (response: unknown) => void;
      this.#pending.push({ api: untyped, version, correlationId, sentMs, deadlineMs, resolve: settle, reject });
      if (this.#pending.length === 1) this.#limitNextResponse();
      this.#connection.write(chunks);
      this.#armDeadline(deadlineMs);
    });
  }

  /** Sends a request that has no response (Produce with acks=0). Returns false if the connection is closed. */
  async sendWithoutResponse<Q, P>(
    api: Api<Q, P>,
    body: Encodable<Q>,
    version = this.versionOf(api as Api),
  ): Promise<boolean> {
    const renewal = this.renewLoginIfDue();
    if (renewal !== null) await renewal;
    if (!this.#isOpen) return false;
    const correlationId = this.#nextCorrelationId;
    const { chunks } = encodeRequest(api, version, { correlationId, clientId: this.#options.clientId }, body);
    this.#nextCorrelationId = (correlationId + 1) & 0x7fffffff;
    this.#connection.write(chunks);
    return true;
  }

  /** Closes the connection. Pending requests fail with NetworkError 'closed'. */
  close(): void {
    this.#close(new NetworkError('closed', `the connection to ${this.#address} was closed locally`));
  }

  get #address(): string {
    return `${this.#options.host}:${this.#options.port}`;
  }

  /**
   * Performs the SASL login, if one is configured. On failure, closes the connection and throws NetworkError. A
   * rejected login has the code 'handshake'.
   */
  async #logIn(): Promise<void> {
    const { security, clock, connectTimeoutMs } = this.#options;
    const logIn = security?.logIn ?? null;
    if (logIn === null) return;
    const timeoutMs = connectTimeoutMs ?? defaults.connectTimeoutMs;
    const channel: LoginChannel = { send: (api, body) => this.#transmit(api, body, { timeoutMs }) };
    try {
      const lifetimeMs = await logIn(channel);
      this.#renewLoginAtMs = lifetimeMs > 0 ? clock.monotonicMs() + lifetimeMs * loginRenewalFraction : Infinity;
    } catch (error) {
      this.close();
      if (error instanceof NetworkError) throw error;
      // A transient failure can be local, such as a missing token, so do not attribute it to the node.
      const isTransient = error instanceof LoginError && error.code === 'transient';
      const summary = isTransient ? `the login to ${this.#address} failed` : `${this.#address} rejected the login`;
      throw new NetworkError('handshake', `${summary}: ${errorMessage(error)}`, error);
    }
  }

  /**
   * Starts a re-authentication. It does not wait for pending responses, which is safe because the node processes
   * requests in order.
   */
  #renewLogin(): void {
    this.#renewLoginAtMs = Infinity;
    this.#renewal = this.#logIn().catch(() => undefined);
    // Clear `#renewal` in a later event-loop iteration, so that the requests that waited for the re-authentication are
    // sent before any new requests.
    void this.#renewal.then(() => this.#options.clock.soon(() => (this.#renewal = null)));
  }

  async #negotiate(timeoutMs: number): Promise<void> {
    try {
      const { name, version } = this.#options.software ?? defaults.software;
      const body = { clientSoftwareName: name, clientSoftwareVersion: version };
      const newest = latestStableVersion(apiVersionsApi as Api);
      let response = await this.send(apiVersionsApi, body, { timeoutMs, version: newest });
      if (response.errorCode === ErrorCode.UNSUPPORTED_VERSION) {
        const range = response.apiKeys.find((each) => each.apiKey === apiVersionsApi.key);
        response = await this.send(apiVersionsApi, body, {
          timeoutMs,
          version: Math.min(newest, range?.maxVersion ?? 0),
        });
      }
      if (response.errorCode !== ErrorCode.NONE) {
        throw new NetworkError(
          'damaged',
          `${this.#address} responded to ApiVersions with ${errorName(response.errorCode)}`,
        );
      }
      this.#apiVersions = response;
      this.#supportedVersions = new Map(
        response.apiKeys.map((each) => [each.apiKey, { min: each.minVersion, max: each.maxVersion }]),
      );
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /**
   * Handles received bytes, and never throws. A malformed response closes the connection and fails all pending
   * requests.
   */
  #onData(chunk: Buffer): void {
    this.#options.link?.recordBytes();
    try {
      this.#splitter.push(chunk, (frame) => {
        if (this.#isOpen) this.#onFrame(frame);
      });
    } catch (error) {
      const pending = this.#pending[0];
      const description = pending === undefined ? 'unexpected bytes' : `a malformed ${pending.api.name} response`;
      const reason = errorMessage(error);
      this.#close(new NetworkError('damaged', `${this.#address} sent ${description}: ${reason}`, error));
    }
  }

  #onFrame(frame: Buffer): void {
    const first = this.#pending[0];
    if (first === undefined) throw new ProtocolError(`${frame.length} bytes`);
    if (frame.length < correlationIdBytes) throw new ProtocolError(`the frame has only ${frame.length} bytes`);
    const correlationId = peekCorrelationId(frame);
    if (first.correlationId !== correlationId) {
      throw new ProtocolError(`its correlation id is ${correlationId}, not ${first.correlationId}`);
    }
    const response = decodeResponse(first, frame);
    validateResponse(first.api, response);
    this.#pending.shift();
    this.#options.link?.recordResponse(first.sentMs);
    this.#limitNextResponse();
    first.resolve(response);
  }

  #limitNextResponse(): void {
    this.#splitter.frameBytesMax = this.#options.responseBytesMax ?? maxResponseBytes(this.#pending[0]?.api ?? null);
  }

  #armDeadline(deadlineMs: number): void {
    if (deadlineMs >= this.#armedForMs) return;
    this.#deadlineTimer?.cancel();
    this.#armedForMs = deadlineMs;
    this.#deadlineTimer = this.#options.clock.at(deadlineMs, () => this.#checkDeadlines());
  }

  /**
   * Runs when the deadline timer fires. If a pending request has timed out, it closes the connection. Otherwise it sets
   * the timer for the earliest remaining deadline. All requests share this one timer.
   */
  #checkDeadlines(): void {
    this.#deadlineTimer = null;
    this.#armedForMs = Infinity;
    const nowMs = this.#options.clock.monotonicMs();
    for (const request of this.#pending) {
      if (request.deadlineMs <= nowMs && this.#options.link?.mayBeQueued(request.sentMs) === true)
        request.deadlineMs = nowMs + congestionRecheckMs;
    }
    const late = this.#pending.find((each) => each.deadlineMs <= nowMs);
    if (late !== undefined) {
      this.#close(new NetworkError('timeout', `${this.#address} did not respond to ${late.api.name} in time`));
      return;
    }
    let nextMs = Infinity;
    for (const { deadlineMs } of this.#pending) nextMs = Math.min(nextMs, deadlineMs);
    if (nextMs < Infinity) this.#armDeadline(nextMs);
  }

  #close(reason: Error): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#deadlineTimer?.cancel();
    this.#connection.destroy();
    for (const request of this.#pending.splice(0)) request.reject(reason);
    this.#options.onClose?.(reason);
  }
}

/**
 * Decodes a response frame. ApiVersions is a special case: a node that does not support the requested version responds
 * in version 0, with UNSUPPORTED_VERSION.
 */
function decodeResponse({ api, version }: PendingRequest, frame: Buffer): unknown {
  const reader = new WireReader(frame);
  readResponseHeader(reader, api, version);
  const start = reader.position;
  if (
    api.key !== apiVersionsApi.key ||
    new WireReader(frame.subarray(start)).int16() !== ErrorCode.UNSUPPORTED_VERSION
  ) {
    return api.response.decode(reader, version);
  }
  return api.response.decode(reader, 0);
}
