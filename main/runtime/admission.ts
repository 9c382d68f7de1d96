// Decides which peers a listener admits, from tables of the machine's interfaces and sockets. The module does no I/O.

import { addressToBytes, isIpAddress } from '../core/text/ip-address.ts';

/** `containers` admits this machine and its containers' bridges, and `owner` only the process's account and root. */
export type AdmissionRule = 'containers' | 'owner';
/** The rules by port. A port without one admits every peer that can reach it. */
export type AdmissionRules = Readonly<Record<number, AdmissionRule>>;

export type InterfaceAddress = { readonly name: string; readonly address: string; readonly prefixLength: number };

/** Whether container engines resolve this name to their host. No other machine can use such a name. */
export const isContainerHostName = (host: string): boolean =>
  /^(?:(?:host|gateway)\.(?:docker|containers|lima|minikube|k3d|orb|rancher-desktop)\.internal|docker\.for\.(?:mac|win)\.(?:localhost|host\.internal))$/i.test(
    host,
  );

/** Whether every machine resolves this name to itself (RFC 6761). */
export const isLoopbackName = (host: string): boolean => /(?:^|\.)localhost\.?$/i.test(host);

const withoutMapping = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/i, '');

function sharesPrefix(first: string, second: string, prefixLength: number): boolean {
  const [a, b] = [addressToBytes(withoutMapping(first)), addressToBytes(withoutMapping(second))];
  const maskOf = (index: number): number => 0xff00 >> Math.min(8, Math.max(0, prefixLength - index * 8));
  return a.length === b.length && a.every((byte, index) => ((byte ^ (b[index] ?? 0)) & maskOf(index)) === 0);
}

/** Returns false for a name, even one that resolves to this machine. */
export function isOwnAddress(host: string, interfaces: readonly InterfaceAddress[]): boolean {
  if (!isIpAddress(host)) return false;
  return sharesPrefix(host, '127.0.0.0', 8) || interfaces.some(({ address }) => sharesPrefix(host, address, 128));
}

/** The facts about this machine's network that decide whether a peer is one of its containers. */
export type NetworkFacts = {
  readonly interfaces: readonly InterfaceAddress[];
  /** The name or an address of each interface with a default route, which leads to other machines. */
  readonly uplinks: readonly string[];
  /** The interfaces on which the peer was seen. */
  readonly peerDevices: readonly string[];
  /** The ports of those of `peerDevices` that the system reports as bridges. It is null if the system cannot report them. */
  readonly bridgePorts: ReadonlyMap<string, readonly string[]> | null;
};

/** The names that container engines and hypervisors give to a network that exists only inside this machine. */
const bridgeName = /^(?:(?:docker|(?:cni-)?podman|nerdctl|virbr|lx[cd]br)\d+$|br-|bridge1\d\d$)/;
const hostOnlyName =
  /^(?:(?:vboxnet|vmnet)\d+$|vEthernet \((?:WSL|nat\)|DockerNAT|Default Switch)|VirtualBox Host-Only)/i;
/** The end of a link to a container or a virtual machine. Any other port of a bridge can lead to other machines. */
const guestPortName = /^(?:veth|vnet\d+$|virbr\d+-nic$)/;

/** Linux lists a further address of eth0 as eth0:1. */
const deviceOf = ({ name }: InterfaceAddress): string => name.replace(/:.*/, '');

/**
 * Whether a peer is on a bridge that leads only to this machine's containers. A VPN, a second network card and a macvlan
 * are no such bridge, whatever their subnets are. With `gateways`, the bridge must also have one of these addresses.
 */
export function isOnContainerBridge(facts: NetworkFacts, gateways: readonly string[] | null): boolean {
  const { interfaces, uplinks, peerDevices, bridgePorts } = facts;
  const isLocalBridge = (device: string): boolean => {
    if (hostOnlyName.test(device)) return true;
    if (bridgePorts === null) return bridgeName.test(device);
    return bridgePorts.get(device)?.every((port) => guestPortName.test(port)) ?? false;
  };
  const isAdmitted = (device: string): boolean => {
    const addresses = interfaces.filter((each) => deviceOf(each) === device).map(({ address }) => address);
    if ([device, ...addresses].some((each) => uplinks.includes(each))) return false;
    return isLocalBridge(device) && (gateways?.some((each) => addresses.includes(each)) ?? true);
  };
  return peerDevices.length > 0 && peerDevices.every(isAdmitted);
}

/** Lists the interfaces whose subnet contains a peer. */
export const listSubnetDevices = (peer: string, interfaces: readonly InterfaceAddress[]): string[] =>
  interfaces.filter(({ address, prefixLength }) => sharesPrefix(peer, address, prefixLength)).map(deviceOf);

/**
 * Lists the interfaces on which a peer is a direct neighbor, from Linux's /proc/net/arp. A completed handshake implies
 * an entry on the interface that carried it. A subnet proves less, because a Compose file can give its bridge a subnet
 * that also covers the addresses behind a VPN or a router.
 */
export function listNeighborDevices(peer: string, table: string): string[] {
  return table.split('\n').flatMap((line) => {
    const [address, , flags, , , device] = line.trim().split(/\s+/);
    const isComplete = (Number(flags) & 2) !== 0;
    return address === withoutMapping(peer) && isComplete ? (device ?? []) : [];
  });
}

/** Lists the interfaces with an IPv4 default route, from Linux's /proc/net/route or the output of `netstat -rn`. */
export function parseUplinks(table: string, platform: string): string[] {
  // A VPN overrides the default route with two routes whose prefix has one bit.
  const pattern =
    platform === 'linux'
      ? /^(\S+)\s+00000000\s+(?:\S+\s+){5}000000[08]0\s/gm
      : platform === 'win32'
        ? /^\s*0\.0\.0\.0\s+(?:0|128)\.0\.0\.0\s.*\s([\d.]+)\s+\d+\s*$/gm
        : // macOS gives the bridge of a virtual machine a scoped default route (I), but no gateway (G).
          /^(?:default|0\/1)\s+\S+\s+(?:\w*G\w*|[^I\s]+)\s+(\S+)/gm;
  return [...table.matchAll(pattern)].flatMap(([, uplink]) => uplink ?? []);
}
