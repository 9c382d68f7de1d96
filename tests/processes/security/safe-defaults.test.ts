// Tests the defaults that keep a script from losing records, and other accounts from using a cluster that has logins.

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fetchRunningClusterView } from '../../../app/cli/running.ts';
import { plaintextConnection } from '../../../app/cli/target/login-options.ts';
import { writeConnectSettingsFile } from '../../../main/cluster/connect/connect-file.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { serializeWorkspaceFile } from '../../../main/host/workspaces/workspace-file.ts';
import { createTemporaryDirectory, runHighwaterCli, TestCluster } from '../../support/cluster.ts';

const directory = createTemporaryDirectory();
const dataDir = join(directory.path, 'data');
let cluster: TestCluster;

beforeAll(async () => {
  const topics = ['--topic', 'old:1', '--topic', 'orders:1'];
  const access = ['--user', 'alice:secret', '--schema-registry', '--advertise', '127.0.0.1'];
  cluster = await TestCluster.up('--data', dataDir, '--brokers', '1', ...topics, ...access);
});
afterAll(async () => {
  await cluster.down();
  directory.remove();
});

test('a cluster that has replaced a saved one can be read, and is changed only after it is accepted', async () => {
  const saved = join(directory.path, 'saved');
  const { bootstrap } = cluster.ready;
  const settings = { ...plaintextConnection(bootstrap).settings, kind: 'external', readOnly: false } as const;
  mkdirSync(join(saved, 'highwater'), { recursive: true });
  writeFileSync(join(saved, 'highwater', 'workspace.json'), serializeWorkspaceFile({ name: 'saved', settings }));
  writeFileSync(join(saved, 'highwater', 'known-cluster.json'), JSON.stringify({ address: bootstrap, clusterId: 'a' }));
  const run = (line: string) => runHighwaterCli(...line.split(' '), '--data', saved);

  const refusal = { code: 1, stderr: expect.stringContaining(`highwater cluster accept --data ${saved}`) };
  expect(await run('topic delete orders --yes')).toMatchObject(refusal);
  // The refusal comes before any request to this worker.
  const worker = { url: 'http://127.0.0.1:1', login: 'none', user: '', readOnly: false } as const;
  writeConnectSettingsFile(nodeRuntime().disk, saved, {
    settings: worker,
    secrets: { password: null, privateKey: null },
  });
  expect(await run('connector resume sink')).toMatchObject(refusal);
  expect(await run('topic list')).toMatchObject({ code: 0, stdout: expect.stringContaining('orders') });
  expect(await run('cluster accept')).toMatchObject({ code: 2, stderr: expect.stringContaining('add --yes') });
  expect(await run('cluster accept --yes')).toMatchObject({ code: 0 });
  expect(await run('topic delete orders --yes')).toMatchObject({ code: 0 });
});

test('a script must choose the timestamps of a file that retention has passed, before anything is written', async () => {
  const file = join(directory.path, 'old.jsonl');
  writeFileSync(
    file,
    '{"key":"a","value":"1","timestamp":1700000000000}\n{"key":"b","value":"2","timestamp":1600000000000}\n',
  );
  const produce = (...options: string[]) =>
    runHighwaterCli('produce', 'old', '--file', file, '--data', dataDir, '--json', ...options);
  const refusal = { code: 2, stdout: '', stderr: expect.stringContaining('--new-timestamps or --keep-timestamps') };
  expect(await produce()).toMatchObject(refusal);
  expect(JSON.parse((await produce('--new-timestamps')).stdout)).toMatchObject({ written: 2, first: { offset: 0 } });
  expect(JSON.parse((await produce('--keep-timestamps')).stdout)).toMatchObject({ written: 2 });
});

test('a drill that loses records exits with 3, unless its file expects that', async () => {
  const [file, junit] = [join(directory.path, 'loses.yaml'), join(directory.path, 'loses.xml')];
  const drill = `name: loses
title: The only replica loses power
topics: { orders: { replicas: [[3]] } }
producers: { app: { topic: orders, rate: 20 } }
steps: [wait: 1s, powerOff: broker 3, start: broker 3]
`;
  const run = async (text: string) => {
    writeFileSync(file, text);
    const options = ['--engine', 'simulation', '--seed', '1', '--json', '--junit', junit];
    const { code, stdout } = await runHighwaterCli('drill', 'run', file, ...options);
    return [code, JSON.parse(stdout).verdict.passed, readFileSync(junit, 'utf8').includes('<error')];
  };
  expect(await run(drill)).toEqual([3, false, true]);
  expect(await run(`${drill}expect: { lost: { atLeast: 1 } }`)).toEqual([0, true, false]);
});

// Only Linux lists its sockets in /proc.
if (existsSync('/proc/net/tcp')) {
  test('an advertised address of this machine is the only one that its port is bound to', () => {
    const port = Number(cluster.ready.externalBootstrap?.split(':')[1]).toString(16).toUpperCase().padStart(4, '0');
    const listener = new RegExp(`: (\\w+):${port} \\w+:0000 0A `).exec(readFileSync('/proc/net/tcp', 'utf8'));
    expect(listener?.[1]).toBe('0100007F');
  });
}

/** Prints whether each port responds to ApiVersions, and the status of the registry's list of subjects. */
const clientScript = `
const [registry, ...ports] = process.argv.slice(1);
const responds = (port) => new Promise((resolve) => {
  const socket = require('node:net').connect(Number(port), '127.0.0.1');
  socket.write(Buffer.from('0000000a001200000000000100' + '00', 'hex'));
  socket.on('data', () => resolve(true)).on('error', () => resolve(false)).on('close', () => resolve(false));
});
Promise.all([...ports.map(responds), fetch(registry + '/subjects').then(({ status }) => status)])
  .then((results) => { console.log(JSON.stringify(results)); process.exit(); });
`;

// Only root can start a process as another user.
if (process.platform === 'linux' && process.getuid?.() === 0) {
  test('with logins, another account reaches only the listener that requires one, and its refusal is an event', async () => {
    const { brokers, securedBootstrap, schemaRegistryUrl } = cluster.ready;
    const ports = [brokers[0]?.port, brokers[0]?.controllerPort, securedBootstrap?.split(':')[1]].map(String);
    const connectAs = async (uid: number): Promise<unknown> => {
      const args = ['-e', clientScript, schemaRegistryUrl ?? '', ...ports];
      return JSON.parse((await promisify(execFile)(process.execPath, args, { uid, cwd: '/' })).stdout);
    };
    expect(await connectAs(0)).toEqual([true, true, true, 200]);
    expect(await connectAs(65_534)).toEqual([false, false, true, 403]);
    const listEvents = async () => (await fetchRunningClusterView(dataDir)).events.map(({ entry }) => entry);
    const event = { kind: 'connection.refused', port: brokers[0]?.port, reason: expect.stringContaining('65534') };
    await expect.poll(listEvents).toContainEqual(event);
  });
}
