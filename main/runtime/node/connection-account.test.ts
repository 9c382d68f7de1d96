import { expect, test } from 'vitest';
import { findConnectionAccount } from './connection-account.ts';

const ends = { local: { address: '127.0.0.1', port: 0x4a94 }, remote: { address: '127.0.0.1', port: 0xc350 } };
const [server, client] = ['0100007F:4A94', '0100007F:C350'];
const mapped = '0000000000000000FFFF0000';
const row = (from: string, to: string, uid: number, inode: number) =>
  `   1: ${from} ${to} 01 00000000:00000000 00:00000000 00000000  ${uid}        0 ${inode} 1 0000000000000000\n`;
const listener = row(server, '00000000:0000', 1000, 7);
const accepted = row(server, client, 1000, 8);

test.each([
  ['an IPv4 client', listener + accepted + row(client, server, 1001, 9), { uid: 1001 }],
  ["an IPv6 socket, such as Java's", accepted + row(mapped + client, mapped + server, 1001, 9), { uid: 1001 }],
  ['a client that has closed its socket, which is listed as root', accepted + row(client, server, 0, 0), 'closed'],
  ['a client that has reset the connection', listener, 'closed'],
  ['a client outside this kernel', listener + accepted + row('0200007F:C350', server, 0, 9), 'unlisted'],
  ['a system without tables', '', 'unlisted'],
])('finds the account of %s', (_, tables, account) => {
  expect(findConnectionAccount(tables, ends)).toEqual(account);
});
