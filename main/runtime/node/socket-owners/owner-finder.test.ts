import { spawnSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ClientSocket } from '../../socket-owners.ts';
import { nodeSocketOwners } from '../node-socket-owners.ts';
import { LinuxReader } from './linux-reader.ts';
import { LsofReader } from './lsof-reader.ts';
import { OwnerFinder } from './owner-finder.ts';

const isLinux = process.platform === 'linux';
const hasLsof = spawnSync('lsof', ['-v']).error === undefined && spawnSync('ps').error === undefined;

async function listen(): Promise<{ port: number; accepted: Promise<ClientSocket> }> {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const accepted = once(server, 'connection').then((event) => {
    const socket = (event[0] as Socket).on('error', () => undefined).resume();
    return { clientAddress: socket.remoteAddress ?? '', clientPort: socket.remotePort ?? 0, serverPort: port };
  });
  return { port, accepted };
}

async function startClient({ host = '127.0.0.1', before = '', onConnect = '' } = {}): Promise<{
  child: ChildProcess;
  socket: ClientSocket;
}> {
  const { port, accepted } = await listen();
  const cwd = mkdtempSync(join(tmpdir(), 'highwater owners '));
  const source = `${before}; const socket = require('net').connect(${port}, '${host}', () => { ${onConnect}; console.log('ready'); });`;
  writeFileSync(join(cwd, 'checkout.cjs'), source);
  const child = spawn(process.execPath, [join(cwd, 'checkout.cjs'), '--password', 'hunter2'], { cwd: tmpdir() });
  onTestFinished(() => {
    child.kill('SIGKILL');
    rmSync(cwd, { recursive: true, force: true });
  });
  await once(child.stdout, 'data');
  return { child, socket: await accepted };
}

describe.each([
  { name: '/proc', isAvailable: isLinux, createReader: () => new LinuxReader() },
  { name: 'lsof', isAvailable: hasLsof, createReader: () => new LsofReader() },
])('finding owners through $name', ({ isAvailable, createReader }) => {
  const find = (...sockets: ClientSocket[]) =>
    new OwnerFinder((pid) => pid === process.pid, createReader()).find(sockets).then((owners) => Promise.all(owners));

  it.runIf(isAvailable)('names a child process, hides its own process and misses a closed socket', async () => {
    const { child, socket } = await startClient();
    const own = await listen();
    const ownClient = connect(own.port, '127.0.0.1');
    onTestFinished(() => void ownClient.destroy());
    expect(await find(socket, await own.accepted, { ...socket, serverPort: own.port })).toMatchObject([
      { kind: 'process', pid: child.pid, program: { name: 'checkout', file: 'checkout.cjs' } },
      { kind: 'hidden' },
      { kind: 'missing' },
    ]);
    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(await find(socket)).toEqual([{ kind: 'missing' }]);
  });

  it.runIf(isAvailable)('finds an IPv4-mapped socket, and does not show a rewritten title', async () => {
    const { child, socket } = await startClient({
      host: '::ffff:127.0.0.1',
      before: "process.title = 'worker hunter2'",
    });
    expect(await find(socket)).toMatchObject([{ kind: 'process', pid: child.pid, program: null }]);
  });

  it.runIf(isAvailable)('attributes an inherited socket to the parent', async () => {
    // `cat` inherits the socket under the same descriptor, and exits with its parent, which closes its input.
    const onConnect = `const stdio = Array(socket._handle.fd + 1).fill('ignore'); stdio[0] = 'pipe';
      stdio[socket._handle.fd] = socket._handle.fd; require('child_process').spawn('cat', { stdio })`;
    const { child, socket } = await startClient({ onConnect });
    expect(await find(socket)).toMatchObject([{ kind: 'process', pid: child.pid }]);
  });
});

it.runIf(isLinux)('a process stops running when it exits, and a reused pid does not revive it', async () => {
  const { child, socket } = await startClient();
  const owners = nodeSocketOwners(() => false);
  const [owner] = await Promise.all(await owners.find([socket]));
  if (owner?.kind !== 'process') return expect.unreachable('the child process was not found');
  const [own] = await nodeSocketOwners((pid) => pid === child.pid).find([socket]);
  expect(await own).toEqual({ kind: 'hidden' });
  expect(owners.isRunning(owner)).toBe(true);
  expect(owners.isRunning({ ...owner, startTime: '1' })).toBe(false);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(owners.isRunning(owner)).toBe(false);
});

it('a known process does not wait for the description of another, and is described again after exec', async () => {
  const state = { image: 'first', executable: '/code/launcher' };
  const description = () => ({
    ...state,
    parentPid: 1,
    startTime: '',
    argv: [],
    hasExactArguments: true,
    workingDirectory: null,
  });
  const finder = new OwnerFinder(() => false, {
    findHolders: (sockets) => Promise.resolve(sockets.map(({ clientPort }) => clientPort)),
    readImages: (pids) => Promise.resolve(new Map(pids.map((pid) => [pid, state.image]))),
    describe: (pids) =>
      pids.includes(2) ? new Promise(() => undefined) : Promise.resolve(new Map([[1, description()]])),
  });
  const findFirst = async (...pids: number[]) =>
    (await finder.find(pids.map((clientPort) => ({ clientAddress: '127.0.0.1', clientPort, serverPort: 9092 }))))[0];
  expect(await findFirst(1)).toMatchObject({ program: { name: 'launcher' } });
  expect(await findFirst(1, 2)).toMatchObject({ program: { name: 'launcher' } });
  Object.assign(state, { image: 'second', executable: '/code/payments' });
  expect(await findFirst(1)).toMatchObject({ program: { name: 'payments' } });
});
