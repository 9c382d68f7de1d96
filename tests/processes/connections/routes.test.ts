// Tests connections through SSH, SOCKS5 and an address map, to TLS brokers whose advertised name does not resolve.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { plaintextConnection } from '../../../app/cli/target/login-options.ts';
import { ExternalCluster } from '../../../main/host/connected-cluster/external-cluster.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { cliPath, eventually, isAlive, runHighwaterCli, longTimeouts, TestCluster } from '../../support/cluster.ts';
import { serveJson } from '../../support/loopback-http.ts';
import { installFakeSsh } from './install-fake-ssh.ts';

const host = 'kafka.invalid';
let cluster: TestCluster;
let addresses: string[];
let registry: string;
let worker: string;
const authorityFile = () => join(cluster.ready.dataDir, 'highwater/tls/ca.pem');
const target = () => ['--bootstrap', addresses.join(','), '--ca', authorityFile()];
const toLocal = (address: string) => `${address}=${address.replace(host, '127.0.0.1')}`;

beforeAll(async () => {
  cluster = await TestCluster.up(
    '--ephemeral',
    ...longTimeouts,
    '--tls',
    '--advertise',
    host,
    '--schema-registry',
    '--topic',
    'orders:3',
  );
  addresses = (cluster.ready.externalBootstrap ?? '').split(',');
  registry = `${host}:${new URL(cluster.ready.securedSchemaRegistryUrl ?? '').port}`;
}, 90_000);
afterAll(() => cluster.down());
beforeEach(async () => {
  const bodies: Record<string, unknown> = { '/': { version: '4.3.1', kafka_cluster_id: 'a' }, '/connectors': [] };
  const url = await serveJson((request) => ({ status: 200, body: bodies[request.url ?? ''] }));
  worker = `${host}:${new URL(url).port}`;
});

async function expectToWork(value: string, ...route: string[]): Promise<void> {
  const run = (...args: string[]) => runHighwaterCli(...args, ...target(), ...route);
  const doctor = await run('doctor', '--registry', `https://${registry}`, '--timeout', '20000');
  expect(doctor.stdout).toMatch(/ok +registry .* is reachable[^]*Clients with these settings can use/);
  expect(doctor.stdout).not.toContain('FAILED');
  const connectors = await runHighwaterCli('connector', 'list', '--connect', `http://${worker}`, ...route);
  expect(connectors, connectors.stderr).toMatchObject({ code: 0 });
  expect(await run('produce', 'orders', '--value', value)).toMatchObject({ code: 0 });
  expect((await run('consume', 'orders')).stdout).toContain(value);
}

test('an address map reaches the brokers, the registry and Connect, and TLS is verified against the advertised name', async () => {
  await expectToWork('mapped', '--map', [...addresses, registry, worker].map(toLocal).join(','));
  const port = addresses[0]?.split(':')[1];
  const other = ['--bootstrap', `other.invalid:${port}`, '--map', `other.invalid:${port}=127.0.0.1:${port}`];
  const { code, stdout } = await runHighwaterCli('doctor', ...other, '--ca', authorityFile());
  expect(stdout).toMatch(/FAILED +tls.*other\.invalid/);
  expect(code).toBe(1);
});

test('the connection test finds two port forwards that are swapped', async () => {
  const locals = addresses.map((address) => address.replace(host, '127.0.0.1'));
  const map = [0, 2, 1].map((to, from) => `${addresses[from]}=${locals[to]}`).join(',');
  const { code, stdout } = await runHighwaterCli('doctor', ...target(), '--map', map, '--timeout', '20000');
  expect(stdout).toMatch(/broker 2 advertises .*: the map leads to broker 3/);
  expect(code).toBe(1);
});

test('a map may lead several names to one port if the connection uses TLS', async () => {
  const [first = ''] = addresses;
  const map = [...addresses.map(toLocal), `bootstrap.invalid:443=${first.replace(host, '127.0.0.1')}`].join(',');
  expect((await runHighwaterCli('topic', 'list', ...target(), '--map', map)).stdout).toContain('orders');
  expect((await runHighwaterCli('topic', 'list', '--bootstrap', first, '--map', map)).stderr).toContain('its own port');
});

test('a SOCKS5 proxy is given the names to resolve, and a dead proxy is named as the cause', async () => {
  const names = new Set<string>();
  const serve = async (client: Socket) => {
    client.on('error', () => undefined);
    const next = () => new Promise<Buffer>((resolve) => client.once('data', resolve));
    await next();
    client.write(Buffer.from([5, 0]));
    const request = await next();
    names.add(request.subarray(5, -2).toString());
    const upstream = connect(request.readUInt16BE(request.length - 2), '127.0.0.1', () => {
      client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
      client.pipe(upstream).pipe(client);
    });
    upstream.on('error', () => client.destroy());
  };
  const proxy = createServer((client) => void serve(client)).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const route = ['--socks', `127.0.0.1:${(proxy.address() as AddressInfo).port}`];
  await expectToWork('proxied', ...route).finally(() => proxy.close());
  expect([...names]).toEqual([host]);
  expect((await runHighwaterCli('topic', 'list', ...target(), ...route)).stderr).toMatch(/the SOCKS5 proxy .* is down/);
  const waited = await runHighwaterCli('check', '--wait', '1s', '--without', 'broker:1', ...target(), ...route);
  expect(waited).toMatchObject({ code: 3, stdout: expect.stringMatching(/Not known to be safe.*is down/) });
});

describe.skipIf(process.platform === 'win32')('through SSH', () => {
  test('commands work without an open port, and no ssh outlives one that is killed', async () => {
    const { calls, untilNoneIsLeft } = installFakeSsh();
    await expectToWork('tunneled', '--ssh', 'ann@bastion');
    const follower = spawn(process.execPath, [
      cliPath,
      'consume',
      'orders',
      '--follow',
      ...target(),
      '--ssh',
      'ann@bastion',
    ]);
    await runHighwaterCli('produce', 'orders', '--value', 'later', '--data', cluster.ready.dataDir);
    await eventually('the follower has connected', () => calls().filter(({ pid }) => isAlive(pid)).length > 1);
    follower.kill('SIGKILL');
    await untilNoneIsLeft();
    for (const { args } of calls()) {
      expect(args.slice(-2)).toEqual(['--', 'ann@bastion']);
      expect(args.join(' ')).not.toMatch(/ -[DLR] |StrictHostKeyChecking|KnownHosts/);
    }
  });

  test('check --wait logs in once for all its reads', async () => {
    const { loginCount } = installFakeSsh();
    const wait = ['--wait', '60s', '--without', 'broker:1'];
    expect(await runHighwaterCli('check', ...wait, ...target(), '--ssh', 'bastion')).toMatchObject({ code: 0 });
    expect(loginCount()).toBe(1);
  });

  test('a broken tunnel is reported as such, and reconnects', async () => {
    const { calls, file, untilNoneIsLeft } = installFakeSsh();
    const downFile = file('down');
    const { settings, secrets } = plaintextConnection(addresses.join(','));
    const external = await ExternalCluster.open({
      runtime: nodeRuntime(),
      settings: {
        ...settings,
        protocol: 'SSL',
        authority: readFileSync(authorityFile(), 'utf8'),
        route: { kind: 'ssh', value: 'bastion' },
      },
      secrets,
      path: null,
    });
    onTestFinished(() => external.stop());
    const view = async () => (await external.api().handlers['cluster.snapshot']({})).view;
    writeFileSync(downFile, '');
    process.kill(calls()[0]?.pid ?? NaN, 'SIGKILL');
    await eventually('the tunnel is reported', async () =>
      /^The SSH tunnel to bastion is down.*refused/.test((await view()).problem ?? ''),
    );
    const check = Promise.resolve(external.api().handlers['check.run']({ observeMs: 0 }));
    await expect(check).rejects.toMatchObject({ code: 'ROUTE_DOWN' });
    expect(external.figures()).toMatchObject({ isRouteDown: true, brokersUp: 3 });
    rmSync(downFile);
    await eventually('the tunnel has reconnected', async () => (await view()).problem === null, 60_000);
    expect(await external.refresh()).toBe(true);
    await external.stop();
    await untilNoneIsLeft();
  }, 120_000);
});
