// Detects port conflicts that the operating system does not report.
//
// macOS and Windows let a program bind 127.0.0.1:19092 while another one holds *:19092, as Docker does for a published
// port. The more specific address then silently takes over the other program's clients. Every system also allows an
// IPv6-only listener and an IPv4 listener on the same port, and a client that connects to `localhost` may reach either.

import { Socket } from 'node:net';
import { NetworkError } from '../runtime.ts';
import { systemErrorCode } from './disk-errors.ts';

/** The platform name and the bind check used to detect port conflicts. Tests replace them to simulate another OS. */
export type PortCheckDependencies = {
  readonly platform: NodeJS.Platform;
  readonly isBound: (address: string, port: number) => Promise<boolean>;
};

const systemChecks: PortCheckDependencies = { platform: process.platform, isBound: isAddressBound };

/**
 * Throws an 'address-in-use' NetworkError for a port conflict that `listen` itself would miss. Call it before listening
 * on `host`.
 */
export async function requireNoPortConflict(host: string, port: number, checks = systemChecks): Promise<void> {
  if (port === 0) return;
  // On Linux, the only conflict that `listen` misses is an IPv6-only listener on the same port, so check only ::1.
  //
  // Checking a wildcard address on Linux would also flag harmless listeners on external addresses, such as a port
  // forwarder.
  const addresses = checks.platform === 'linux' ? ['::1'] : ['0.0.0.0', '::', '127.0.0.1', '::1'];
  // Check the addresses one at a time, because concurrent checks would conflict with each other. Skip `host`, which the
  // actual listen call checks.
  for (const address of addresses.filter((each) => each !== host)) {
    if (!(await checks.isBound(address, port))) continue;
    const displayHost = address.includes(':') ? `[${address}]` : address;
    throw new NetworkError('address-in-use', `${displayHost}:${port} is in use by another program`);
  }
}

/** Whether a program listens on a port of all IPv4 addresses. Only such a program holds it on an unused loopback address. */
export const isHeldOnAllAddresses = (port: number): Promise<boolean> => isAddressBound('127.255.255.254', port);

/** Node's list of interfaces cannot decide this, because it leaves out a bridge that has no container. */
export const isLocalAddress = async (address: string): Promise<boolean> =>
  (await findBindError(address, 0)) !== 'EADDRNOTAVAIL';

/** Any error other than EADDRINUSE, such as missing IPv6 support, counts as a free address. */
async function isAddressBound(address: string, port: number): Promise<boolean> {
  return (await findBindError(address, port)) === 'EADDRINUSE';
}

/**
 * Tries to bind an address, and resolves with the code of the error, if any. It does not listen, because listening on a
 * wildcard address makes firewalls prompt the user. Node can bind without listening only for an outgoing connection, so
 * this function starts a dummy connection to port 0.
 */
function findBindError(address: string, port: number): Promise<unknown> {
  return new Promise((resolve) => {
    const socket = new Socket();
    let code: unknown;
    socket.on('error', (error) => {
      if ('syscall' in error && error.syscall === 'bind') code = systemErrorCode(error);
    });
    socket.on('close', () => resolve(code));
    socket.connect({
      host: address.includes(':') ? '::1' : '127.0.0.1',
      port: 0,
      localAddress: address,
      localPort: port,
    });
    // Destroy the socket only after Node has bound it, which happens in the next tick. The outcome of the connection
    // attempt is irrelevant.
    setImmediate(() => socket.destroy());
  });
}
