import { endianness } from 'node:os';
import { locateSystemTool } from '../system-tools.ts';
import { describe, expect, it } from 'vitest';
import type { ClientSocket } from '../../socket-owners.ts';
import { seededRandom } from '../../simulated/seeded-random.ts';
import { LsofReader } from './lsof-reader.ts';
import { OwnerFinder } from './owner-finder.ts';
import { parseProcNetTcp } from './proc-net-tcp.ts';
import { queryCommand } from './query-command.ts';
import { splitWindowsCommandLine, WindowsReader } from './windows-reader.ts';

const socket = (clientPort: number, clientAddress = '127.0.0.1'): ClientSocket => ({
  clientAddress,
  clientPort,
  serverPort: 9092,
});
const sockets = [socket(50001), socket(50002, '0:0:0:0:0:0:0:1'), socket(50003), socket(50004), socket(50005)];
const clientPorts = new Set(sockets.map(({ clientPort }) => clientPort));

const procNetTcp = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:C351 0100007F:2384 01 00000000:00000000 00:00000000 00000000  1000        0 7001 1 0000000000000000 20 4 30 10 -1
   1: 0100007F:C354 0100007F:2384 06 00000000:00000000 03:00000F2B 00000000     0        0 0 3 0000000000000000
   2: 0100007F:C355 0500000A:2384 01 00000000:00000000 00:00000000 00000000  1000        0 7005 1 0000000000000000 20 4 30 10 -1
   3: 00000000000000000000000001000000:C352 00000000000000000000000001000000:2384 01 00000000:00000000 00:00000000 00000000  1000        0 7002 1 0
   4: 0000000000000000FFFF00000100007F:C353 0000000000000000FFFF00000100007F:2384 01 00000000:00000000 00:00000000 00000000    33        0 7003 1 0
`;
const lsofSockets = `p400 R1 u501 f20 n127.0.0.1:9092->127.0.0.1:50001 f21 n127.0.0.1:9092->127.0.0.1:50003
p410 R411 u501 f5 n127.0.0.1:50001->127.0.0.1:9092 p411 R1 u501 f5 n127.0.0.1:50001->127.0.0.1:9092
p420 R1 u501 f7 n[::1]:50002->[::1]:9092 f8 n192.168.1.4:50005->10.0.0.5:9092`.replaceAll(' ', '\n');
const lsofFiles = `p411\nR1\nu501\nfcwd\nn/Users/a/caf\\xc3\\xa9\nftxt\nn/Applications/My Tools/ledger\nftxt\nn/usr/lib/dyld
p420\nR1\nu501\nfcwd\nn/\nftxt\nn/Applications/Docker.app/Contents/MacOS/com.docker.backend\n`;
const ps = `  411     1 Mon Jan  4 09:05:01 2027     /Applications/My Tools/ledger --fast
  420     1 Mon Jan  4 08:00:00 2027     /Applications/Docker.app/Contents/MacOS/com.docker.backend services\n`;
const netstat = `
Aktive Verbindungen

  Proto  Lokale Adresse         Remoteadresse          Status           PID
  TCP    127.0.0.1:9092         0.0.0.0:0              ABH\ufffdREN         400
  TCP    127.0.0.1:9092         127.0.0.1:50001        HERGESTELLT     400
  TCP    127.0.0.1:50001        127.0.0.1:9092         HERGESTELLT     412
  TCP    127.0.0.1:50003        127.0.0.1:9092         ĐÃ THIẾT LẬP    4
  TCP    127.0.0.1:50004        127.0.0.1:9092         WARTEND         0
  TCP    192.168.1.4:50005      10.0.0.5:9092          HERGESTELLT     412
  TCP    [::1]:50002            [::1]:9092             HERGESTELLT     420
  UDP    127.0.0.1:50004        *:*                                    412
`.replaceAll('\n', '\r\n');
const powerShell = JSON.stringify([
  {
    ProcessId: 412,
    ParentProcessId: 8,
    ExecutablePath: 'C:\\a b\\ledger.exe',
    CommandLine: '"C:\\a b\\ledger.exe" -v',
    Started: '17',
  },
  { ProcessId: 4, ParentProcessId: 0, ExecutablePath: null, CommandLine: null, Started: '1' },
]);

type Corrupt = (text: string) => string;
const macReader = (corrupt: Corrupt = String, uid = 501): LsofReader =>
  new LsofReader(
    async (command) => corrupt(command[0] === 'ps' ? ps : command.includes('-p') ? lsofFiles : lsofSockets),
    uid,
  );
const windowsReader = (outputs: Record<string, string>): WindowsReader =>
  new WindowsReader(async ([program = '']) => outputs[program] ?? Promise.reject(new Error('not installed')));

it.runIf(endianness() === 'LE')('/proc lists the open loopback sockets of both address families', () => {
  expect(Object.fromEntries(parseProcNetTcp(procNetTcp, clientPorts))).toEqual({
    '127.0.0.1 50001 9092': { uid: 1000, inode: '7001' },
    '::1 50002 9092': { uid: 1000, inode: '7002' },
    '127.0.0.1 50003 9092': { uid: 33, inode: '7003' },
  });
});

describe('macOS', () => {
  it('names a parent, and hides a forwarder and a connection of which only the broker’s end is listed', async () => {
    expect(await Promise.all(await new OwnerFinder(() => false, macReader()).find(sockets))).toMatchObject([
      { kind: 'process', pid: 411, startTime: 'Mon Jan  4 09:05:01 2027', program: { name: 'ledger' } },
      ...['hidden', 'hidden', 'missing', 'missing'].map((kind) => ({ kind })),
    ]);
  });

  it('hides other accounts from root', async () => {
    expect(await macReader(String, 0).findHolders([socket(50001)])).toEqual(['hidden']);
  });

  it('reads paths with spaces and escaped bytes', async () => {
    expect((await macReader().describe([411])).get(411)).toMatchObject({
      argv: ['/Applications/My Tools/ledger', '--fast'],
      workingDirectory: '/Users/a/café',
    });
  });
});

it('the spaces in the path of a project do not separate the words of a command line on macOS', async () => {
  const row = '7 1 Mon Jan  4 09:05:01 2027 /My Work/shop/.venv/bin/python /My Work/shop/.venv/bin/celery worker\n';
  const files = 'p7\nfcwd\nn/My Work/shop/src\nftxt\nn/usr/bin/python3\n';
  const reader = new LsofReader(async ([tool]) => (tool === 'ps' ? row : files));
  const { argv } = (await reader.describe([7])).get(7) ?? {};
  expect(argv).toEqual(['/My Work/shop/.venv/bin/python', '/My Work/shop/.venv/bin/celery', 'worker']);
});

describe('Windows', () => {
  it('reads netstat in any language, and fails if it lists no process ids', async () => {
    expect(await windowsReader({ 'netstat.exe': netstat }).findHolders(sockets)).toEqual([
      412,
      420,
      4,
      'missing',
      'missing',
    ]);
    const withoutPids = windowsReader({ 'netstat.exe': netstat.replace(/ +\d+\r/g, '\r') });
    await expect(withoutPids.findHolders(sockets)).rejects.toThrow('process id');
  });

  it('describes the processes of this account, and falls back to the names of executables', async () => {
    expect([
      ...(await windowsReader({ 'powershell.exe': `\ufeff${powerShell}\r\n` }).describe([412, 4])),
    ]).toMatchObject([[412, { parentPid: 8, startTime: '17', argv: ['C:\\a b\\ledger.exe', '-v'] }]]);
    const fallback = windowsReader({
      'tasklist.exe': '"System","4","Services","0","1 K"\r\n"ledger.exe","412","Console","1","9,120 K"\r\n',
    });
    expect([...(await fallback.describe([412]))]).toMatchObject([[412, { executable: 'ledger.exe', argv: [] }]]);
  });

  it('splits a command line into the arguments that were quoted into it', () => {
    const random = seededRandom('command lines');
    for (let round = 0; round < 500; round++) {
      const argv = Array.from({ length: 3 }, () =>
        Array.from({ length: random.below(6) }, () => 'a \\"'[random.below(4)]).join(''),
      );
      const commandLine = argv
        .map((word) => `"${word.replace(/(\\*)"/g, '$1$1\\"').replace(/\\+$/, '$&$&')}"`)
        .join(' ');
      expect(splitWindowsCommandLine(commandLine), commandLine).toEqual(argv);
    }
  });
});

it('corrupted output never throws, and never yields an invalid pid or inode', async () => {
  const random = seededRandom('corrupted output');
  const corrupt: Corrupt = (text) => {
    const at = random.below(text.length);
    return (
      text.slice(0, at) +
      Buffer.from(random.bytes(random.below(3))).toString('latin1') +
      text.slice(at + random.below(20))
    );
  };
  for (let round = 0; round < 300; round++) {
    for (const { inode } of parseProcNetTcp(corrupt(procNetTcp), clientPorts).values())
      expect(Number(inode)).toBeGreaterThan(0);
    const windows = windowsReader({
      'netstat.exe': corrupt(netstat),
      'powershell.exe': corrupt(powerShell),
      'tasklist.exe': '',
    });
    for (const reader of [macReader(corrupt), windows]) {
      expect((await reader.findHolders(sockets)).join(' ')).toMatch(/^(?:(?:[1-9]\d*|hidden|missing) ?){5}$/);
      for (const pid of (await reader.describe([411, 412])).keys()) expect(pid).toBeGreaterThanOrEqual(0);
    }
  }
});

it('the tools of the system are started by absolute path', () => {
  expect(locateSystemTool('ps')).toMatch(/^\/.*bin\/ps$/);
  expect(locateSystemTool('powershell.exe')).toMatch(/^\w:\\.*\\System32\\WindowsPowerShell\\v1\.0\\powershell\.exe$/);
});

it('a failed command does not repeat its output', async () => {
  const failure: unknown = await queryCommand([
    process.execPath,
    '-e',
    'console.error("hunter2"); process.exit(1)',
  ]).catch((error: unknown) => error);
  expect(failure).toEqual(new Error(`${process.execPath} failed with 1`));
});
