import { expect, test } from 'vitest';
import { isContainerHostName, isOnPrivateSubnet, isOwnAddress, parseUplinks } from './admission.ts';

const interfaces = [
  { name: 'lo', address: '127.0.0.1', prefixLength: 8 },
  { name: 'wlan0', address: '192.168.1.20', prefixLength: 24 },
  { name: 'wlan0', address: '2001:db8::20', prefixLength: 64 },
  { name: 'wlan0:1', address: '10.9.0.2', prefixLength: 24 },
  { name: 'eth1', address: '192.168.1.21', prefixLength: 24 },
  { name: 'docker0', address: '172.17.0.1', prefixLength: 16 },
  { name: 'br-1', address: '172.20.16.1', prefixLength: 20 },
];

test("only this machine's exact addresses are its own, and a name never is", () => {
  const own = ['192.168.1.20', '::ffff:172.17.0.1', '2001:db8:0::20', '127.0.0.2'];
  const others = ['192.168.1.22', '2001:db8::21', '0.0.0.0', 'localhost', 'laptop.example'];
  expect([...own, ...others].filter((each) => isOwnAddress(each, interfaces))).toEqual(own);
});

test.each([['wlan0'], ['192.168.1.20']])('with the uplink %s, only the subnets of bridges are private', (uplink) => {
  const containers = ['172.17.3.4', '::ffff:172.17.0.2', '172.20.31.255'];
  const others = ['192.168.1.22', '10.9.0.3', '172.20.32.1', '172.18.0.2', '203.0.113.5', '2001:db8::21'];
  expect([...containers, ...others].filter((each) => isOnPrivateSubnet(each, interfaces, [uplink]))).toEqual(
    containers,
  );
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
