// A pool of connections to other nodes, one per node id. A connection is opened on first use, and reopened after a
// failure once the backoff has passed. A long poll blocks all other responses on its connection, so fetchers and
// control requests use separate pools.

import type { Api, Encodable } from '../protocol/schema.ts';
import { NetworkError, type Clock, type Network, type Random } from '../../runtime/runtime.ts';
import type { ClientSoftware } from './handler.ts';
import type { LinkMonitor } from './link-monitor.ts';
import type { LoginGate } from './login-gate.ts';
import type { PeerSecurity } from './peer-security.ts';
import { RpcClient, type RequestBody, type SendOptions } from './rpc-client.ts';
import { LoginError } from './sasl/sasl-client.ts';

export type NodeEndpoint = { readonly host: string; readonly port: number };

export type NodeConnectionsOptions = {
  readonly clock: Clock;
  readonly network: Network;
  readonly random: Random;
  readonly clientId: string;
  readonly software?: ClientSoftware | undefined;
  /**
   * Returns a node's current endpoint, or null if it is unknown. Called for every request, in case the node has moved.
   */
  readonly endpointOf: (nodeId: number) => NodeEndpoint | null;
  readonly connectTimeoutMs?: number;
  readonly requestTimeoutMs?: number;
  /**
   * The initial and maximum reconnect backoff (`reconnect.backoff.ms`, `reconnect.backoff.max.ms`). The backoff doubles
   * with each failure, with ±20 % jitter.
   */
  readonly reconnectBackoffMs?: number;
  readonly reconnectBackoffMsMax?: number;
  readonly negotiate?: boolean;
  readonly link?: LinkMonitor | undefined;
  /** If absent, connections use plaintext without authentication. */
  readonly security?: PeerSecurity;
  /**
   * Called when a TLS handshake or SASL login fails, for example because of a bad certificate, a wrong password, or a
   * peer that does not use TLS.
   */
  readonly onRefused?: (nodeId: number, error: NetworkError) => void;
  /** Rate-limits SASL login attempts. If set, a failed login is thrown as LoginError instead of NetworkError. */
  readonly loginGate?: LoginGate;
  /** How many times a login is attempted if it fails for a transient reason. Needs `loginGate`. */
  readonly loginAttempts?: number;
};

const defaultBackoffMs = 50;
const defaultBackoffMsMax = 1000;
const jitter = 0.2;

type NodeState = {
  readonly endpoint: NodeEndpoint;
  /** The promise of the current connection attempt. It is kept after the attempt has succeeded. */
  client: Promise<RpcClient> | null;
  /**
   * The established connection, or null while connecting or after a failed attempt. It may have closed since, so check
   * `isOpen`.
   */
  open: RpcClient | null;
  failureCount: number;
  blockedUntilMs: number;
  /** The number of `send` and `sendWithoutResponse` calls that are waiting for the connection or for a response. */
  pendingCount: number;
  closesWhenIdle: boolean;
};

export class NodeConnections {
  readonly #options: NodeConnectionsOptions;
  readonly #nodes = new Map<number, NodeState>();
  #isClosed = false;

  constructor(options: NodeConnectionsOptions) {
    this.#options = options;
  }

  /**
   * Sends a request to a node. Requests are sent in call order. Rejects immediately with NetworkError during the node's
   * reconnect backoff. With the `loginGate` option, a failed SASL login rejects with LoginError.
   */
  send<Q, P>(nodeId: number, api: Api<Q, P>, body: RequestBody<Q>, options: SendOptions = {}): Promise<P> {
    return this.#withConnection(nodeId, (client) => client.send(api, body, options));
  }

  /** Sends a request that has no response. Returns false if the connection has closed in the meantime. */
  sendWithoutResponse<Q, P>(nodeId: number, api: Api<Q, P>, body: Encodable<Q>, version?: number): Promise<boolean> {
    return this.#withConnection(nodeId, (client) => client.sendWithoutResponse(api, body, version));
  }

  async #withConnection<T>(nodeId: number, use: (client: RpcClient) => Promise<T>): Promise<T> {
    const state = this.#state(nodeId);
    state.pendingCount += 1;
    try {
      // Await even if the connection is already open. Otherwise this request could overtake an earlier one that is
      // still awaiting the connection.
      let client = await this.#getOrConnect(nodeId, state);
      const renewal = this.#options.loginGate === undefined ? null : client.renewLoginIfDue();
      if (renewal !== null) {
        // A failed re-authentication closes the connection, which starts a reconnect backoff. Clear the backoff and log
        // in again, so that the caller gets the login's result instead of an "unreachable" error.
        await renewal;
        if (!client.isOpen) state.blockedUntilMs = 0;
        client = await this.#getOrConnect(nodeId, state);
      }
      return await use(client);
    } finally {
      state.pendingCount -= 1;
      if (state.closesWhenIdle && this.#nodes.get(nodeId) === state) this.closeWhenIdle(nodeId);
    }
  }

  /** Opens the connection if necessary. Fails immediately with NetworkError during the node's backoff. */
  async connect(nodeId: number): Promise<void> {
    await this.#getOrConnect(nodeId, this.#state(nodeId));
  }

  /** Returns the number of requests that are waiting for the node's connection or for its responses. */
  pendingCount(nodeId: number): number {
    return this.#nodes.get(nodeId)?.pendingCount ?? 0;
  }

  isConnected(nodeId: number): boolean {
    return this.#nodes.get(nodeId)?.open?.isOpen === true;
  }

  /**
   * Whether the node supports the API, according to the ApiVersions response on its latest connection. Returns true if
   * that is unknown.
   */
  supportsApi(nodeId: number, api: Api): boolean {
    return this.#nodes.get(nodeId)?.open?.supportsApi(api) ?? true;
  }

  /**
   * Returns the monotonic time at which the node's reconnect backoff ends. If there is no backoff, the result is 0 or a
   * time in the past. A backoff normally starts when a connection attempt fails or a connection is lost, even an idle
   * one.
   */
  connectableAtMs(nodeId: number): number {
    return this.#nodes.get(nodeId)?.blockedUntilMs ?? 0;
  }

  /** Closes the node's connection and resets its backoff, so that the next request does not wait for it. */
  close(nodeId: number): void {
    const state = this.#nodes.get(nodeId);
    this.#nodes.delete(nodeId);
    state?.open?.close();
  }

  /** Closes the node's connection as soon as it has no pending requests. */
  closeWhenIdle(nodeId: number): void {
    const state = this.#nodes.get(nodeId);
    if (state === undefined) return;
    state.closesWhenIdle = true;
    if (state.pendingCount === 0) this.close(nodeId);
  }

  closeAll(): void {
    this.#isClosed = true;
    for (const nodeId of [...this.#nodes.keys()]) this.close(nodeId);
  }

  #state(nodeId: number): NodeState {
    if (this.#isClosed) throw new NetworkError('closed', 'the connections of this node are closed');
    const endpoint = this.#options.endpointOf(nodeId);
    if (endpoint === null) throw new NetworkError('unreachable', `the endpoint of node ${nodeId} is unknown`);
    const known = this.#nodes.get(nodeId);
    if (known !== undefined && known.endpoint.host === endpoint.host && known.endpoint.port === endpoint.port)
      return known;
    known?.open?.close();
    const state: NodeState = {
      endpoint,
      client: null,
      open: null,
      failureCount: 0,
      blockedUntilMs: 0,
      pendingCount: 0,
      closesWhenIdle: false,
    };
    this.#nodes.set(nodeId, state);
    return state;
  }

  #getOrConnect(nodeId: number, state: NodeState): Promise<RpcClient> {
    const isUsable = state.open === null || state.open.isOpen;
    if (state.client !== null && isUsable) return state.client;
    const { clock } = this.#options;
    if (clock.monotonicMs() < state.blockedUntilMs) {
      throw new NetworkError('refused', `node ${nodeId} was unreachable; retrying after the backoff`);
    }
    state.open = null;
    const { loginGate } = this.#options;
    state.client = loginGate === undefined ? this.#connect(nodeId, state) : this.#logIn(nodeId, state, loginGate);
    return state.client;
  }

  /**
   * Connects and logs in as soon as the login rate limit allows. After a transient login failure it tries again, up to
   * `loginAttempts` attempts in total.
   */
  async #logIn(nodeId: number, state: NodeState, gate: LoginGate): Promise<RpcClient> {
    const address = `${state.endpoint.host}:${state.endpoint.port}`;
    for (let attempt = 1; ; attempt++) {
      try {
        await gate.admit(address, { failsFast: this.#options.loginAttempts === 1 });
        if (this.#nodes.get(nodeId) !== state) throw closedLocallyError(nodeId);
        return await this.#open(nodeId, state);
      } catch (error) {
        const failure = error instanceof NetworkError && error.cause instanceof LoginError ? error.cause : null;
        if (failure !== null) gate.noteFailure(address, failure);
        if (failure?.code === 'transient' && attempt < (this.#options.loginAttempts ?? 1)) continue;
        this.#noteFailedConnect(nodeId, state, error);
        // Skip the reconnect backoff after a failed login. Login attempts are already rate-limited by `LoginGate`, and
        // during a backoff callers would get a network error instead of the login error.
        if (failure !== null || error instanceof LoginError) state.blockedUntilMs = 0;
        throw failure ?? error;
      }
    }
  }

  async #connect(nodeId: number, state: NodeState): Promise<RpcClient> {
    try {
      return await this.#open(nodeId, state);
    } catch (error) {
      this.#noteFailedConnect(nodeId, state, error);
      throw error;
    }
  }

  async #open(nodeId: number, state: NodeState): Promise<RpcClient> {
    const { clock, network, clientId, negotiate, connectTimeoutMs, requestTimeoutMs, security } = this.#options;
    const client = await RpcClient.connect({
      clock,
      network,
      clientId,
      link: this.#options.link,
      software: this.#options.software,
      ...state.endpoint,
      ...(negotiate === undefined ? {} : { negotiate }),
      ...(connectTimeoutMs === undefined ? {} : { connectTimeoutMs }),
      ...(requestTimeoutMs === undefined ? {} : { requestTimeoutMs }),
      ...(security === undefined ? {} : { security }),
      onClose: (reason) => {
        this.#noteRefusal(nodeId, reason);
        state.blockedUntilMs = clock.monotonicMs() + this.#backoffMs(state.failureCount);
      },
    });
    if (this.#nodes.get(nodeId) !== state) {
      client.close();
      throw closedLocallyError(nodeId);
    }
    state.open = client;
    state.failureCount = 0;
    return client;
  }

  #noteFailedConnect(nodeId: number, state: NodeState, error: unknown): void {
    this.#noteRefusal(nodeId, error);
    state.client = null;
    state.blockedUntilMs = this.#options.clock.monotonicMs() + this.#backoffMs(state.failureCount++);
  }

  #noteRefusal(nodeId: number, error: unknown): void {
    if (error instanceof NetworkError && error.code === 'handshake') this.#options.onRefused?.(nodeId, error);
  }

  #backoffMs(failureCount: number): number {
    const { random, reconnectBackoffMs, reconnectBackoffMsMax } = this.#options;
    const maxMs = reconnectBackoffMsMax ?? defaultBackoffMsMax;
    const baseMs = Math.min((reconnectBackoffMs ?? defaultBackoffMs) * 2 ** failureCount, maxMs);
    return baseMs * (1 - jitter + 2 * jitter * random.next());
  }
}

function closedLocallyError(nodeId: number): NetworkError {
  return new NetworkError('closed', `the connection to node ${nodeId} was closed locally`);
}
