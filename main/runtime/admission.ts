// Decides which peers a listener admits, from tables of the machine's interfaces and sockets. The module does no I/O.

import { addressToBytes, isIpAddress } from '../core/text/ip-address.ts';

/** `containers` admits this machine and its private bridges, and `owner` only the process's account and root. */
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

/**
 * Whether a peer is in the subnet of an interface without a default route, such as Docker's bridge. `uplinks` has the
 * name or an address of each interface with such a route, which leads to other machines.
 */
export function isOnPrivateSubnet(
  peer: string,
  interfaces: readonly InterfaceAddress[],
  uplinks: readonly string[],
): boolean {
  const isUplink = ({ name, address }: InterfaceAddress) => uplinks.includes(name) || uplinks.includes(address);
  // Linux lists a further address of eth0 as eth0:1.
  const deviceOf = ({ name }: InterfaceAddress) => name.replace(/:.*/, '');
  const routed = new Set(interfaces.filter(isUplink).map(deviceOf));
  const matching = interfaces.filter(({ address, prefixLength }) => sharesPrefix(peer, address, prefixLength));
  // A second interface in the subnet of an uplink leads to the same machines.
  return matching.length > 0 && matching.every((each) => !routed.has(deviceOf(each)));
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
