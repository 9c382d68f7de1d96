// Finds the account that opened a loopback connection, in Linux's socket tables. The module does no I/O.

import { endianness } from 'node:os';
import { addressToBytes } from '../../core/text/ip-address.ts';

export type SocketEnds = Readonly<Record<'local' | 'remote', { readonly address: string; readonly port: number }>>;

/**
 * `closed` means that the client has closed or reset its socket, whose account the kernel then forgets. `unlisted` means
 * that the client's socket is not in this kernel's table, as for a Windows program that connects into WSL.
 */
export type ConnectionAccount = { readonly uid: number } | 'closed' | 'unlisted';

/** Returns a pattern for an IPv4 endpoint in either table. The kernel prints 32-bit words in the machine's byte order. */
function patternOf({ address, port }: SocketEnds['local']): string {
  const toHex = (bytes: Buffer) => (endianness() === 'LE' ? bytes.swap32() : bytes).toString('hex');
  const mappedPrefix = toHex(Buffer.from('00000000000000000000ffff', 'hex'));
  return `(?:${mappedPrefix})?${toHex(Buffer.from(addressToBytes(address)))}:${port.toString(16).padStart(4, '0')}`;
}

/** `ends` are those of the accepted socket, and `tables` the text of /proc/net/tcp and /proc/net/tcp6. */
export function findConnectionAccount(tables: string, { local, remote }: SocketEnds): ConnectionAccount {
  const [server, client] = [patternOf(local), patternOf(remote)];
  // After the addresses, the columns are: state, queues, timer, retransmissions, uid, timeouts and inode.
  const findRow = (from: string, to: string) =>
    new RegExp(String.raw`: ${from} ${to} (?:\S+ +){4}(\d+) +\d+ +(\d+)`, 'i').exec(tables);
  const [, uid, inode] = findRow(client, server) ?? [];
  // A closed socket has no inode, and is listed with the uid of root.
  if (uid !== undefined) return inode === '0' ? 'closed' : { uid: Number(uid) };
  // A reset removes both ends, but not the listener. A system that lists none of the three has no usable table.
  return findRow(server, client) === null && findRow(server, '0+:0000') !== null ? 'closed' : 'unlisted';
}
