// Checks each accepted socket against its port's admission rule, before any of its bytes are read.

import { readdir, readFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { errorMessage } from '../../core/error-message.ts';
import {
  isOnContainerBridge,
  isOwnAddress,
  listNeighborDevices,
  listSubnetDevices,
  parseUplinks,
  type AdmissionRule,
  type InterfaceAddress,
  type NetworkFacts,
} from '../admission.ts';
import { findConnectionAccount, type SocketEnds } from './connection-account.ts';
import { systemErrorCode } from './disk-errors.ts';

/** `reason` is null if the client is already gone, as after a health check, which is not worth an event. */
export type Refusal = { readonly reason: string | null };

/** Outside Linux, a container engine runs in a virtual machine, whose connections arrive on the loopback address. */
export const containerBindAddress = process.platform === 'linux' ? '0.0.0.0' : '127.0.0.1';

/** Further connections are refused while this many wait for a table. */
const waitingMax = 4096;
/** A table is not read atomically, so one reading can miss a row. */
const socketTableReadsMax = 3;

type Interface = InterfaceAddress & { readonly mac: string };

function listInterfaceAddresses(): Interface[] {
  try {
    return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
      addresses.map(({ address, cidr, mac }) => ({
        name,
        address,
        mac,
        prefixLength: Number(cidr?.split('/')[1] ?? 128),
      })),
    );
  } catch {
    // Some sandboxes forbid the query. Only the loopback addresses are then known.
    return [];
  }
}

/** Returns a function whose callers share one run of `read`, which starts after each of their calls. */
function shareNextRun<Result>(read: () => Promise<Result>): () => Promise<Result> {
  let running: Promise<unknown> = Promise.resolve();
  let next: Promise<Result> | null = null;
  return () =>
    (next ??= running.then(() => {
      const result = read();
      [running, next] = [result.catch(() => undefined), null];
      return result;
    }));
}

const readTable = (name: string): Promise<string> =>
  readFile(`/proc/net/${name}`, 'latin1').catch((error: unknown) => {
    if (systemErrorCode(error) === 'ENOENT') return '';
    throw error;
  });

const readIpv4Sockets = shareNextRun(() => readTable('tcp'));
const readAllSockets = shareNextRun(async () => (await Promise.all(['tcp', 'tcp6'].map(readTable))).join(''));

const readUplinks = shareNextRun(async () => {
  const { platform, env } = process;
  if (platform === 'linux') return parseUplinks(await readFile('/proc/net/route', 'latin1'), platform);
  const { readCommandOutput } = await import('./spawn-command.ts');
  // An absolute path keeps Windows from running a file of that name in the working directory.
  const netstat =
    platform === 'win32' ? `${env['SystemRoot'] ?? 'C:\\Windows'}\\System32\\netstat.exe` : '/usr/sbin/netstat';
  return parseUplinks((await readCommandOutput([netstat, '-rn'], { timeout: 10_000 })).stdout, platform);
});

const readNeighbors = shareNextRun(() => readTable('arp'));

/** Returns null if /sys does not describe these devices, as in a network namespace that has kept its parent's mounts. */
async function readBridgePorts(
  devices: readonly string[],
  interfaces: readonly Interface[],
): Promise<NetworkFacts['bridgePorts']> {
  const bridges = new Map<string, readonly string[]>();
  for (const device of devices) {
    const mac = await readFile(`/sys/class/net/${device}/address`, 'latin1').catch(() => '');
    if (mac.trim() !== interfaces.find(({ name }) => name === device)?.mac) return null;
    const ports = await readdir(`/sys/class/net/${device}/brif`).catch(() => null);
    if (ports !== null) bridges.set(device, ports);
  }
  return bridges;
}

async function checkContainer(peer: string, gateways: readonly string[] | null): Promise<Refusal | null> {
  const interfaces = listInterfaceAddresses();
  if (isOwnAddress(peer, interfaces)) return null;
  const isLinux = process.platform === 'linux';
  const peerDevices = isLinux ? listNeighborDevices(peer, await readNeighbors()) : listSubnetDevices(peer, interfaces);
  const bridgePorts = isLinux ? await readBridgePorts(peerDevices, interfaces) : null;
  if (isOnContainerBridge({ interfaces, uplinks: await readUplinks(), peerDevices, bridgePorts }, gateways))
    return null;
  return {
    reason:
      gateways === null
        ? `${peer} is neither this machine nor one of its containers. To admit other machines, advertise an address of this machine instead of a name for containers`
        : `${peer} is neither this machine nor a container on a bridge of the Compose project`,
  };
}

async function checkOwner(ends: SocketEnds): Promise<Refusal | null> {
  if (process.platform !== 'linux') return null;
  let account = findConnectionAccount(await readIpv4Sockets(), ends);
  for (let reads = 0; typeof account === 'string' && reads < socketTableReadsMax; reads++)
    account = findConnectionAccount(await readAllSockets(), ends);
  // Any account could send a request and close its socket at once, so a closed one must not be served.
  if (account === 'closed') return { reason: null };
  if (account === 'unlisted' || account.uid === 0 || account.uid === process.geteuid?.()) return null;
  return {
    reason: `the account with uid ${account.uid} does not own this cluster, so it must use the address that requires a login`,
  };
}

let waitingCount = 0;

/** The rule for the containers of one project. It admits this machine, and the bridges that have one of the addresses. */
export type ProjectRule = { readonly gateways: readonly string[] };

function checkRule(rule: AdmissionRule | ProjectRule, ends: SocketEnds): Promise<Refusal | null> {
  if (rule === 'owner') return checkOwner(ends);
  return checkContainer(ends.remote.address, rule === 'containers' ? null : rule.gateways);
}

/** Resolves with null if all the rules admit the socket. It never rejects: a check that fails refuses the socket. */
export async function checkAdmission(
  rules: readonly (AdmissionRule | ProjectRule)[],
  socket: Socket,
): Promise<Refusal | null> {
  const { localAddress, localPort = 0, remoteAddress, remotePort = 0 } = socket;
  if (localAddress === undefined || remoteAddress === undefined) return { reason: null };
  if (waitingCount >= waitingMax) return { reason: 'too many connections are waiting to be checked' };
  const ends = {
    local: { address: localAddress, port: localPort },
    remote: { address: remoteAddress, port: remotePort },
  };
  waitingCount += 1;
  try {
    for (const rule of rules) {
      const refusal = await checkRule(rule, ends);
      if (refusal !== null) return refusal;
    }
    return null;
  } catch (error) {
    return { reason: `its origin could not be checked: ${errorMessage(error)}` };
  } finally {
    waitingCount -= 1;
  }
}
