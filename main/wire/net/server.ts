// The request server of one listener. It serves admitted connections, closes idle ones and keeps counters.

import {
  NetworkError,
  type Clock,
  type Connection,
  type Listener,
  type Network,
  type Timer,
} from '../../runtime/runtime.ts';
import type { TlsContext } from '../../runtime/tls.ts';
import { ResponseMemoryLimiter } from './response-memory.ts';
import type { ListenerAuthentication } from './authentication.ts';
import { ConnectionAdmission, type AdmissionLimits } from './connection-admission.ts';
import { ConnectionQuotas, noConnectionLimit, type ConnectionQuotaLimits } from './connection-quotas.ts';
import type { ListenerAlias, ListenerKind } from './handler.ts';
import type { RequestTap } from './request-tap.ts';
import type { ResponseObserver } from './response-observer.ts';
import type { Route } from './route.ts';
import { Router } from './router.ts';
import {
  ServerConnection,
  type ServerConnectionDependencies,
  type ConnectionLimits,
  type ConnectionProblem,
} from './server-connection.ts';
import { RequestMemoryLimiter } from './request-memory.ts';
import { ServerCounters } from './server-counters.ts';
import type { ListenerTls } from './tls/listener-tls.ts';

export type ServerLimits = ConnectionLimits &
  AdmissionLimits &
  ConnectionQuotaLimits & {
    /**
     * A connection with no traffic for this long is closed (`connections.max.idle.ms`). A negative value disables the
     * timeout.
     */
    readonly connectionIdleMsMax: number;
    /** `queued.max.request.bytes`, across all connections of this listener. −1 means unlimited. */
    readonly queuedRequestBytesMax: number;
  };

/** The default limits. Limits that correspond to a Kafka setting have Kafka's default value. */
export const defaultServerLimits: ServerLimits = {
  requestBytesMax: 104_857_600,
  connectionInFlightMax: 64,
  connectionWaitingBytesMax: 16 * 1024 * 1024,
  connectionCountMax: noConnectionLimit,
  connectionsPerAddressMax: noConnectionLimit,
  connectionsPerAddressOverrides: new Map(),
  connectionRateMax: noConnectionLimit,
  connectionRateMaxOf: () => noConnectionLimit,
  listenerCountMax: noConnectionLimit,
  listenerRateMax: noConnectionLimit,
  rateSampleCount: 11,
  rateSampleMs: 1000,
  connectionIdleMsMax: 600_000,
  queuedRequestBytesMax: -1,
};

export type ServerOptions = {
  readonly clock: Clock;
  readonly network: Network;
  readonly host: string;
  readonly port: number;
  readonly listener: ListenerKind;
  /**
   * The listener's name in the `listeners` setting. Defaults to PLAINTEXT for a client listener and CONTROLLER for a
   * controller listener.
   */
  readonly name?: string;
  /** If absent, clients are served without a SASL login. */
  readonly authentication?: ListenerAuthentication | null;
  /** If absent, the listener uses plaintext. */
  readonly tls?: ListenerTls | null;
  readonly routes: readonly Route[];
  readonly limits?: Partial<ServerLimits>;
  /** Connection quotas to share with other listeners. If absent, the server creates its own. */
  readonly quotas?: ConnectionQuotas;
  /**
   * Limits the memory held by responses that clients have not read yet. Pass one limiter to all listeners that share
   * the limit. If absent, the server creates its own.
   */
  readonly responseMemory?: ResponseMemoryLimiter;
  /**
   * If true, this listener is exempt from the node-wide connection count and rate limits. Set for a dedicated
   * inter-broker listener.
   */
  readonly isProtected?: boolean;
  readonly responseObserver?: ResponseObserver;
  /** Returns the monotonic time until which a connection is throttled, or 0 if it is not. */
  readonly mutedUntilMs?: (connectionId: string) => number;
  /** Called when a connection has closed, so that any state kept for it can be released. */
  readonly onConnectionClosed?: (connectionId: string, isClosedByClient: boolean) => void;
  /**
   * Called when a connection is closed because of a problem, such as a bad request, a failed login or a failed handler.
   */
  onProblem(problem: ConnectionProblem): void;
};

const defaultNames = { client: 'PLAINTEXT', controller: 'CONTROLLER' } as const;

/**
 * How many times the server checks for idle connections per `connections.max.idle.ms` period. Checks are at least
 * `idleCheckMsMin` apart.
 */
const idleChecksPerPeriod = 4;
const idleCheckMsMin = 100;

export class RpcServer {
  readonly counters = new ServerCounters();
  readonly router: Router;
  readonly #options: ServerOptions;
  /** The current limits. All connections share this object, so `updateLimits` modifies it in place. */
  readonly #limits: { -readonly [K in keyof ServerLimits]: ServerLimits[K] };
  readonly #environment: ServerConnectionDependencies;
  readonly #memory = new RequestMemoryLimiter();
  /** The open connections, each with the IP address that its connection quotas are charged to. */
  readonly #connections = new Map<ServerConnection, string>();
  readonly #admission: ConnectionAdmission;
  readonly #quotas: ConnectionQuotas;
  #listener: Listener | null = null;
  readonly #aliases = new Map<number, Listener>();
  #isAccepting = true;
  #tls: TlsContext | undefined;
  #idleTimer: Timer | null = null;
  #nextConnectionNumber = 0;

  constructor(options: ServerOptions) {
    this.#options = options;
    this.#tls = options.tls?.context;
    this.#limits = { ...defaultServerLimits, ...options.limits };
    this.#memory.setLimit(this.#limits.queuedRequestBytesMax);
    this.router = new Router(options.routes, options.listener, options.name ?? defaultNames[options.listener]);
    this.#quotas = options.quotas ?? new ConnectionQuotas(options.clock, this.#limits);
    this.#admission = new ConnectionAdmission({
      clock: options.clock,
      limits: this.#limits,
      quotas: this.#quotas,
      isProtected: options.isProtected ?? false,
      outcome: {
        admit: (connection, address, alias) => this.#serve(connection, address, alias),
        onRefused: () => void this.counters.connectionsRefused++,
        onWaitingCountChanged: (count) => void (this.counters.connectionsWaiting = count),
      },
    });
    this.#environment = {
      clock: options.clock,
      router: this.router,
      limits: this.#limits,
      counters: this.counters,
      memory: this.#memory,
      responseMemory: options.responseMemory ?? new ResponseMemoryLimiter(),
      authentication: options.authentication ?? null,
      tls: options.tls ?? null,
      tap: null,
      responseObserver: options.responseObserver ?? null,
      mutedUntilMs: options.mutedUntilMs ?? (() => 0),
      onProblem: (problem) => options.onProblem(problem),
      onClosed: (connection) => this.#removeConnection(connection),
    };
  }

  /** Installs an observer for all subsequent requests. Pass null to remove it. */
  set tap(tap: RequestTap | null) {
    this.#environment.tap = tap;
  }

  get connections(): Iterable<ServerConnection> {
    return this.#connections.keys();
  }

  /**
   * Changes limits at run time. If the node-wide connection count now exceeds `max.connections`, this listener closes
   * its own connections to reduce it. A dedicated inter-broker listener closes none.
   */
  updateLimits(limits: Partial<ServerLimits>): void {
    Object.assign(this.#limits, limits);
    this.#memory.setLimit(this.#limits.queuedRequestBytesMax);
    this.#quotas.changeLimits(this.#limits);
    this.#closeExcess();
  }

  /** Replaces the certificate and trusted authorities for new connections. */
  changeTls(tls: TlsContext): void {
    this.#tls = tls;
    for (const listener of [this.#listener, ...this.#aliases.values()]) listener?.changeTls?.(tls);
  }

  /**
   * Closes the connections above `max.connections`. As in Kafka, those that have been idle the longest are closed
   * first.
   */
  #closeExcess(): void {
    const { excessCount } = this.#admission;
    if (excessCount === 0) return;
    const longestIdleFirst = [...this.#connections.keys()].sort((one, other) => one.lastActiveMs - other.lastActiveMs);
    for (const connection of longestIdleFirst.slice(0, excessCount)) connection.destroy();
  }

  /** Opens the port. Throws NetworkError if it cannot be bound. */
  async listen(): Promise<void> {
    const { host, port, network } = this.#options;
    this.#listener = await network.listen({ host, port, tls: this.#tls }, (connection) =>
      this.#admission.offer(connection),
    );
    this.#scheduleIdleCheck();
  }

  /** Serves this listener on a further port, with the same login, TLS and limits. Throws NetworkError like `listen`. */
  async openAlias(alias: ListenerAlias): Promise<void> {
    const { host, network } = this.#options;
    const options = { host, port: alias.port, tls: this.#tls, aliasOf: this.port, ...alias.containers };
    const listener = await network.listen(options, (connection) => this.#admission.offer(connection, alias));
    if (this.#isAccepting) this.#aliases.set(alias.port, listener);
    else await listener.close();
  }

  /** Closes the port of an alias and its connections. */
  async closeAlias(port: number): Promise<void> {
    const listener = this.#aliases.get(port);
    this.#aliases.delete(port);
    for (const connection of [...this.#connections.keys()]) if (connection.alias?.port === port) connection.destroy();
    await listener?.close();
  }

  /** While admission is suspended, new connections are accepted, but their requests are not read. */
  setAdmissionSuspended(isSuspended: boolean): void {
    this.#admission.setSuspended(isSuspended);
  }

  /** The bound port, which the system chooses if the requested port was 0. */
  get port(): number {
    if (this.#listener === null) throw new NetworkError('closed', 'the server is not listening');
    return this.#listener.port;
  }

  /** Stops accepting connections. Open connections are still served. */
  async stopAccepting(): Promise<void> {
    this.#isAccepting = false;
    for (const listener of this.#aliases.values()) void listener.close();
    await this.#listener?.close();
  }

  /** Closes the port and all connections. Requests in flight get no response. */
  async close(): Promise<void> {
    this.#idleTimer?.cancel();
    this.#admission.close();
    for (const connection of [...this.#connections.keys()]) connection.destroy();
    await this.stopAccepting();
  }

  #serve(connection: Connection, address: string, alias: ListenerAlias | undefined): void {
    const { host } = this.#options;
    const port = alias?.port ?? this.port;
    // Use Kafka's connection id format: `<local address>-<remote address>-<processor>-<index>`. The processor is always
    // 0.
    const id = `${host}:${port}-${connection.remoteAddress}:${connection.remotePort}-0-${this.#nextConnectionNumber++}`;
    this.counters.connectionsAccepted++;
    const serverConnection = new ServerConnection(connection, id, port, this.#environment, alias);
    this.#connections.set(serverConnection, address);
    this.counters.connectionsOpen = this.#connections.size;
  }

  #removeConnection(connection: ServerConnection): void {
    this.#options.onConnectionClosed?.(connection.connectionId, connection.isClosedByClient);
    this.#environment.tap?.onConnectionClosed(connection.connectionId);
    const address = this.#connections.get(connection);
    this.#connections.delete(connection);
    this.counters.connectionsOpen = this.#connections.size;
    if (address !== undefined) this.#admission.releaseSlot(address);
  }

  #scheduleIdleCheck(): void {
    const { clock } = this.#options;
    const { connectionIdleMsMax } = this.#limits;
    if (connectionIdleMsMax < 0) return;
    const everyMs = Math.max(idleCheckMsMin, connectionIdleMsMax / idleChecksPerPeriod);
    this.#idleTimer = clock.at(clock.monotonicMs() + everyMs, () => {
      const idleSinceMs = clock.monotonicMs() - connectionIdleMsMax;
      for (const connection of [...this.#connections.keys()]) {
        if (connection.lastActiveMs > idleSinceMs) continue;
        this.counters.connectionsIdleClosed++;
        connection.destroy();
      }
      this.#scheduleIdleCheck();
    });
  }
}
