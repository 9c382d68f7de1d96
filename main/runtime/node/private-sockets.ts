// Protects a cluster's internal listeners from other OS accounts when clients must use the secured listener. Any local
// account can connect to a loopback TCP port, so these listeners use Unix domain sockets instead, in a directory that
// only its owner can enter. Each socket file is named after the port that it replaces, so a client that knows the
// directory can translate a port to a socket path.

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';

export type UnixSocketListenerConfig = {
  readonly directory: string;
  /** Listeners on these ports use a Unix domain socket in `directory` instead of TCP. */
  readonly ports: readonly number[];
};

export function socketPath(directory: string, port: number): string {
  return join(directory, String(port));
}

/**
 * Returns the socket path to listen on, after removing any stale socket file there. Returns null if the port uses TCP.
 */
export function prepareListenerSocketPath(sockets: UnixSocketListenerConfig | undefined, port: number): string | null {
  if (sockets?.ports.includes(port) !== true) return null;
  const path = socketPath(sockets.directory, port);
  // Remove a socket left by a killed broker. The directory belongs to one running cluster and the port to one broker,
  // so no other process is listening on it.
  rmSync(path, { force: true });
  return path;
}

/** Returns the socket path to connect to, or null if the port has no socket file. */
export function findUnixSocketPath(directory: string | undefined, port: number): string | null {
  if (directory === undefined) return null;
  const path = socketPath(directory, port);
  return existsSync(path) ? path : null;
}
