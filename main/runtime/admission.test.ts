import { expect, test } from 'vitest';
import {
  isContainerHostName,
  isOnContainerBridge,
  isOwnAddress,
  listNeighborDevices,
  listSubnetDevices,
  parseUplinks,
} from './admission.ts';

const interfaces = [
  { name: 'lo', address: '127.0.0.1', prefixLength: 8 },
  { name: 'wlan0', address: '192.168.1.20', prefixLength: 24 },
  { name: 'wlan0', address: '2001:db8::20', prefixLength: 64 },
  { name: 'wlan0:1', address: '10.9.0.2', prefixLength: 24 },
  { name: 'eth1', address: '192.168.1.21', prefixLength: 24 },
  { name: 'docker0', address: '172.17.0.1', prefixLength: 16 },
  { name: 'br-1', address: '172.20.16.1', prefixLength: 20 },
  { name: 'tun0', address: '10.8.0.2', prefixLength: 16 },
  { name: 'shop', address: '10.32.0.1', prefixLength: 12 },
  { name: 'br-lan', address: '192.168.7.1', prefixLength: 24 },
];

test("only this machine's exact addresses are its own, and a name never is", () => {
  const own = ['192.168.1.20', '::ffff:172.17.0.1', '2001:db8:0::20', '127.0.0.2'];
  const others = ['192.168.1.22', '2001:db8::21', '0.0.0.0', 'localhost', 'laptop.example'];
  expect([...own, ...others].filter((each) => isOwnAddress(each, interfaces))).toEqual(own);
});

test.each([['wlan0'], ['192.168.1.20']])('with the uplink %s, only the subnets of bridges are admitted', (uplink) => {
  const containers = ['172.17.3.4', '::ffff:172.17.0.2', '172.20.31.255'];
  const others = ['192.168.1.22', '10.9.0.3', '10.8.3.3', '172.20.32.1', '172.18.0.2', '203.0.113.5', '2001:db8::21'];
  const isAdmitted = (peer: string) =>
    isOnContainerBridge(
      { interfaces, uplinks: [uplink], peerDevices: listSubnetDevices(peer, interfaces), bridgePorts: null },
      null,
    );
  expect([...containers, ...others].filter(isAdmitted)).toEqual(containers);
});

const neighbors = `IP address       HW type     Flags       HW address            Mask     Device
172.17.0.2       0x1         0x2         02:42:ac:11:00:02     *        docker0
10.32.0.2        0x1         0x2         02:42:0a:20:00:02     *        shop
10.32.0.3        0x1         0x0         00:00:00:00:00:00     *        shop
192.168.7.2      0x1         0x2         02:42:c0:a8:07:02     *        br-lan
192.168.1.22     0x1         0x2         02:42:c0:a8:01:16     *        eth1
`;
const bridgePorts = new Map([
  ['docker0', ['veth1a2b']],
  ['shop', ['veth0', 'veth1']],
  ['br-lan', ['veth2', 'eth2']],
]);

test.each([
  [null, ['172.17.0.2', '10.32.0.2']],
  [['10.32.0.1'], ['10.32.0.2']],
  // A Compose file can name the address of a network card, of a VPN, or of a bridge with a card in it.
  [['192.168.1.21', '10.8.0.2', '192.168.7.1'], []],
  [[], []],
])('with the gateways %j, Linux admits only the direct neighbors %j', (gateways, admitted) => {
  // 10.32.0.3 and 10.40.0.9 are in the subnet of a bridge, but were reached through another interface.
  const peers = ['172.17.0.2', '10.32.0.2', '10.32.0.3', '10.40.0.9', '192.168.7.2', '192.168.1.22', '10.8.3.3'];
  const isAdmitted = (peer: string) =>
    isOnContainerBridge(
      { interfaces, uplinks: ['wlan0'], peerDevices: listNeighborDevices(peer, neighbors), bridgePorts },
      gateways,
    );
  expect(peers.filter(isAdmitted)).toEqual(admitted);
});

test('recognizes the names that container engines give their host', () => {
  const names = ['host.docker.internal', 'HOST.containers.internal', 'host.minikube.internal'];
  const others = ['localhost', 'kafka.corp.internal', 'host.corp.internal', 'host.docker.internal.example.com', ''];
  expect([...names, ...others].filter(isContainerHostName)).toEqual(names);
});

test.each([
  [
    'linux',
    [
      'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT',
      'tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0',
      'wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0',
      'docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0',
    ],
    ['tun0', 'wlan0'],
  ],
  [
    'darwin',
    [
      'Destination        Gateway            Flags               Netif Expire',
      'default            link#22            UCSg                utun4',
      'default            192.168.1.1        UGScIg                en0',
      'default            link#20            UCSIg           bridge100      !',
      '192.168.64         link#20            UC              bridge100      !',
    ],
    ['utun4', 'en0'],
  ],
  [
    'win32',
    [
      '          0.0.0.0          0.0.0.0      192.168.1.1     192.168.1.20     35\r',
      '          0.0.0.0        128.0.0.0   Auf Verbindung         10.8.0.2      5\r',
      '      172.20.16.0    255.255.240.0         On-link       172.20.16.1   5256\r',
    ],
    ['192.168.1.20', '10.8.0.2'],
  ],
])('finds the interfaces with a default route on %s', (platform, lines, uplinks) => {
  expect(parseUplinks(lines.join('\n'), platform)).toEqual(uplinks);
});
