// Opens a connection's route: an SSH tunnel, a SOCKS5 proxy or an address map.

import { connect, type Socket } from 'node:net';
import { addressKeyOf, describeRoute, type RouteSettings } from '../../contract/connection-route.ts';
import { errorMessage } from '../../core/error-message.ts';
import { buildPerAddressTimeoutOptions } from '../../runtime/node/address-attempts.ts';
import { connectError } from '../../runtime/node/node-network.ts';
import {
  RouteError,
  type RouteDestination,
  type SocketRoute,
  RouteDownError,
} from '../../runtime/node/socket-route.ts';
import { SshTunnel } from '../../runtime/node/ssh-tunnel.ts';
import { NetworkError } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { formatHostAndPort, requireValidRoute } from './connection-settings.ts';

const proxyTimeoutMs = 5000;

/**
 * Creates a route without connecting, or returns undefined for a direct connection. The caller must close it. Throws
 * ClusterError if the route is invalid.
 */
export function createRoute(
  settings: RouteSettings | undefined,
  onProblemChange: () => void = () => undefined,
): SocketRoute | undefined {
  if (settings === undefined) return undefined;
  // Whether brokers may share a mapped port depends on the protocol, which `resolveConnectionSettings` checks.
  const parsed = requireValidRoute(settings, true);
  const description = describeRoute(settings);
  if (parsed.kind === 'ssh') return new SshTunnel({ ...parsed, description, onProblemChange });
  if (parsed.kind === 'socks') return new SocksProxy(parsed.proxy, description, onProblemChange);
  return new AddressMap(parsed.entries, onProblemChange);
}

/** Runs `use` with the route, if there is one, and closes it afterwards. */
export async function withRoute<Result>(
  settings: RouteSettings | undefined,
  use: (route: SocketRoute | undefined) => Promise<Result>,
): Promise<Result> {
  const route = createRoute(settings);
  try {
    return await use(route);
  } finally {
    await route?.close();
  }
}

export function adviseOnRoute({ kind, value }: RouteSettings): string {
  if (kind === 'map') return 'start the port forwards, or correct the map';
  if (kind === 'socks') return 'start the proxy, or correct its address';
  const target = /:\d+$/.test(value) && !value.startsWith('ssh://') ? `ssh://${value}` : value;
  return `check that "ssh ${target}" logs in without asking anything; accept the host key there, and add your key to the agent. For a password or MFA, keep a ControlMaster open, or use "ssh -D" as a SOCKS5 proxy`;
}

class SocksProxy implements SocketRoute {
  problem: string | null = null;
  readonly #proxy: NodeEndpoint;
  readonly #description: string;
  readonly #onProblemChange: () => void;

  constructor(proxy: NodeEndpoint, description: string, onProblemChange: () => void) {
    this.#proxy = proxy;
    this.#description = description;
    this.#onProblemChange = onProblemChange;
  }

  isDirect(): boolean {
    return false;
  }

  async connect(): Promise<void> {
    (await this.#reachProxy(proxyTimeoutMs)).destroy();
  }

  async open({ host, port, timeoutMs }: RouteDestination): Promise<Socket> {
    const { SocksClient } = await import('socks');
    const socket = await this.#reachProxy(timeoutMs);
    try {
      // The proxy resolves the destination's name.
      const proxy = { ...this.#proxy, type: 5 } as const;
      const destination = { host, port };
      await SocksClient.createConnection({
        command: 'connect',
        proxy,
        destination,
        timeout: timeoutMs,
        existing_socket: socket,
      });
      this.#setProblem(null);
      return socket;
    } catch (error) {
      socket.destroy();
      const reason = errorMessage(error);
      if (/initial|auth/i.test(reason)) throw this.#fail(`it needs a login or is not a SOCKS5 proxy (${reason})`);
      this.#setProblem(null);
      const address = formatHostAndPort({ host, port });
      throw new RouteError('unreachable', `${this.#description} could not connect to ${address}: ${reason}`, error);
    }
  }

  async close(): Promise<void> {}

  #reachProxy(timeoutMs: number): Promise<Socket> {
    return openSocket({ ...this.#proxy, timeoutMs }).catch((error: unknown) => {
      throw this.#fail(errorMessage(error));
    });
  }

  #fail(reason: string): NetworkError {
    const problem = `${this.#description} is down: ${reason}`;
    this.#setProblem(problem);
    return new RouteDownError('unreachable', problem);
  }

  #setProblem(problem: string | null): void {
    if (problem === this.problem) return;
    this.problem = problem;
    this.#onProblemChange();
  }
}

class AddressMap implements SocketRoute {
  readonly #targets: ReadonlyMap<string, NodeEndpoint>;
  readonly #onProblemChange: () => void;
  /** Whether the latest connection to each mapped address was refused. */
  readonly #isRefused = new Map<NodeEndpoint, boolean>();

  constructor(entries: readonly { from: NodeEndpoint; to: NodeEndpoint }[], onProblemChange: () => void) {
    this.#targets = new Map(entries.map(({ from, to }) => [addressKeyOf(from), to]));
    this.#onProblemChange = onProblemChange;
  }

  /** One dead port forward looks like a dead broker, so only the loss of all of them counts. */
  get problem(): string | null {
    const isDown = [...this.#targets.values()].every((target) => this.#isRefused.get(target) === true);
    return isDown ? 'the port forwards are down: no address in the map accepts connections' : null;
  }

  isDirect(address: NodeEndpoint): boolean {
    return !this.#targets.has(addressKeyOf(address));
  }

  async connect(): Promise<void> {}

  async open(destination: RouteDestination): Promise<Socket> {
    const target = this.#targets.get(addressKeyOf(destination));
    if (target === undefined) return openSocket(destination);
    try {
      const socket = await openSocket({ ...destination, ...target });
      this.#note(target, false);
      return socket;
    } catch (error) {
      const isRefused = error instanceof NetworkError && error.code === 'refused';
      this.#note(target, isRefused);
      if (isRefused) await this.#checkOthers(destination.timeoutMs);
      const message = `${formatHostAndPort(destination)} is mapped, but ${errorMessage(error)}`;
      throw new RouteError('unreachable', message, error);
    }
  }

  async close(): Promise<void> {}

  /** Tries the addresses that are not known to be down, until one of them accepts a connection. */
  async #checkOthers(timeoutMs: number): Promise<void> {
    for (const target of this.#targets.values()) {
      if (this.#isRefused.get(target) === true) continue;
      const error = await openSocket({ ...target, timeoutMs }).then(
        (socket) => void socket.destroy(),
        (failure: unknown) => failure,
      );
      if (!(error instanceof NetworkError) || error.code !== 'refused') return;
      this.#note(target, true);
    }
  }

  #note(target: NodeEndpoint, isRefused: boolean): void {
    const before = this.problem;
    this.#isRefused.set(target, isRefused);
    if (this.problem !== before) this.#onProblemChange();
  }
}

function openSocket({ host, port, timeoutMs }: RouteDestination): Promise<Socket> {
  const address = formatHostAndPort({ host, port });
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, ...buildPerAddressTimeoutOptions(timeoutMs) });
    const timer = setTimeout(() => {
      socket.destroy();
      reject(new NetworkError('timeout', `${address} did not respond within ${timeoutMs} ms`));
    }, timeoutMs);
    socket.on('error', (error) => {
      clearTimeout(timer);
      reject(connectError(error, address));
    });
    socket.once('connect', () => {
      clearTimeout(timer);
      resolve(socket);
    });
  });
}
