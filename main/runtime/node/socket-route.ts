// The interface for connecting through a tunnel, a proxy or other addresses, and the `Network` that uses it.

import type { Socket } from 'node:net';
import { NetworkError, type Network } from '../runtime.ts';
import { NodeConnection } from './node-connection.ts';

/** The route is down, or could not reach the address. The failure is unrelated to a broker's protocol. */
export class RouteError extends NetworkError {}

/** The whole route is down, and not only its path to one address. */
export class RouteDownError extends RouteError {}

/** Connections wrap the errors of their sockets, so the causes are searched too. */
export function isRouteFailure(error: unknown): boolean {
  return error instanceof RouteError || (error instanceof Error && isRouteFailure(error.cause));
}

export type RouteDestination = { readonly host: string; readonly port: number; readonly timeoutMs: number };

export type SocketRoute = {
  /** Why the route itself does not work, or null if it worked when it was last used. */
  readonly problem: string | null;
  /** Whether a new connection is waiting for the route's own login, so that its delay is not the broker's. */
  readonly isLoggingIn?: boolean;
  /** Whether `open` would connect straight to this address. */
  isDirect(address: Pick<RouteDestination, 'host' | 'port'>): boolean;
  /** Establishes the route, if that is a step of its own. Rejects with NetworkError. */
  connect(): Promise<void>;
  /**
   * Connects to an address, and establishes the route again if it has broken. Rejects with NetworkError. Through SSH, an
   * unreachable address is reported later, as an error of the socket.
   */
  open(destination: RouteDestination): Promise<Socket>;
  /** Ends the route's processes. The route cannot be used afterwards. */
  close(): Promise<void>;
};

/** Wraps a network so that its outgoing plaintext connections take the route. */
export function wrapNetworkWithRoute(network: Network, route: SocketRoute): Network {
  return {
    ...network,
    connect: async (options) => {
      const socket = await route.open(options);
      const connection = new NodeConnection(socket);
      // Defer reading, so that the caller can first attach its receivers to the connection.
      setImmediate(() => socket.on('data', (chunk: Buffer) => connection.receive(chunk)).resume());
      return connection;
    },
  };
}
