// Runs declared services on a real container engine, and checks that the user's own containers and data stay safe.
// It needs a build, Linux, and `docker compose`. It removes only its own project, whose name starts with "highwater-campaign".
//
//   npm run campaign -- compose [--image NAME] [CASE…]
//
// The image needs `node`, `sh` and `sleep` (default node:26-slim). The cases are project, identity, refusals, hooks,
// temporary and drill. The last one is a whole drill, and takes several minutes.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { expect } from '@playwright/test';
import type { DeclaredService } from '../../../main/contract/declared-services.ts';
import { eventually, type ClusterStatusJson } from '../../support/cluster.ts';
import {
  createHostSystem,
  removeDataDirectory,
  runHighwaterCommand,
  startHighwaterCommand,
  type RunningCommand,
} from '../systems/system.ts';
import { docker, Shop } from './shop.ts';

const { values, positionals } = parseArgs({
  options: { image: { type: 'string', default: 'node:26-slim' } },
  allowPositionals: true,
});
const host = createHostSystem();
const { here } = host.folder;
const system = { ...host, environment: { HIGHWATER_HOME: join(here, 'home'), COMPOSE_REMOVE_ORPHANS: 'true' } };
const shop = new Shop(here, values.image);
const data = ['--data', join(here, 'cluster')];
const started: RunningCommand[] = [];
const orders = { orders: { compose: 'orders' } };

const until = (what: string, holds: () => boolean | Promise<boolean>) => eventually(what, holds, 300_000);
const untilPrinted = (command: RunningCommand, text: string) =>
  until(`the output has "${text}"`, () => command.output().includes(text) || command.child.exitCode !== null).then(() =>
    expect(command.output()).toContain(text),
  );
const untilRunning = (...names: string[]) =>
  until(`only ${names.join()} run`, async () => isDeepStrictEqual(await shop.listRunning(), names));
const highwater = (...words: string[]) => runHighwaterCommand(system, ...words, ...data);
const listServices = async () =>
  (JSON.parse(await highwater('service', 'list', '--json')) as { services: DeclaredService[] }).services;

function start(...words: string[]): RunningCommand {
  const command = startHighwaterCommand(system, [...words, '--file', shop.projectFile, '--port', '0']);
  started.push(command);
  return command;
}

async function up(...options: string[]): Promise<RunningCommand> {
  const command = start('up', '--services', ...options);
  await untilPrinted(command, 'is ready');
  return command;
}

async function end({ child, ended }: RunningCommand, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
  child.kill(signal);
  await ended;
}

async function startUsersProject(): Promise<void> {
  await shop.compose('up', '--detach');
  await shop.compose('exec', '-T', 'db', 'sh', '-c', 'echo precious >/data/row');
}

const expectRowKept = async () => expect(await shop.compose('exec', '-T', 'db', 'cat', '/data/row')).toBe('precious');

/** The app and `up` share the user's project. */
async function checkProject(): Promise<void> {
  shop.write(orders);
  await startUsersProject();
  const labels = [`project=${shop.name}`, 'service=orphan', 'oneoff=False', 'config-hash=0', 'container-number=1'];
  const options = labels.map((each) => `--label=com.docker.compose.${each}`);
  await docker(
    'run',
    '--detach',
    '--init',
    '--name',
    `${shop.name}-orphan-1`,
    ...options,
    shop.image,
    'sleep',
    'infinity',
  );
  const before = await shop.describeEngine();
  const cluster = await up('--yes', ...data);
  expect(cluster.output()).toContain(`still runs in the container ${shop.name}-kafka-1`);
  await end(cluster);
  expect(await shop.describeEngine()).toEqual(before);

  await shop.compose('stop', '--timeout', '5', 'kafka', 'orders', 'payments', 'legacy');
  const stopped = await shop.describeEngine();
  const second = await up('--yes', ...data);
  expect(second.output()).toContain(`It would replace your container ${shop.name}-orders-1`);
  expect(await shop.describeEngine()).toEqual(stopped);
  await expect(highwater('service', 'start', '--yes')).rejects.toThrow('--replace-containers');
  await highwater('service', 'start', '--yes', '--replace-containers');
  await untilPrinted(second, 'orders | wrote to orders');
  await docker('kill', `${shop.name}-orders-1`);
  await untilPrinted(second, 'Exited with code 137. It is started again');
  await untilRunning('db-1', 'orders-1', 'orphan-1');
  await end(second, 'SIGKILL');
  await untilRunning('db-1', 'orphan-1');
  const findDatabase = ({ containers }: typeof before) => containers.find(({ Name }) => Name.endsWith('db-1'));
  expect(findDatabase(await shop.describeEngine())).toEqual(findDatabase(before));
  await expectRowKept();

  await shop.compose('stop', '--timeout', '5', 'db');
  const third = await up(...data);
  await untilRunning('db-1', 'orders-1', 'orphan-1');
  await expectRowKept();
  await end(third);
  expect(await shop.listRunning()).toEqual(['orphan-1']);
  expect((await shop.describeEngine()).volumes).toEqual(before.volumes);
}

/** Prints whether a port answers an ApiVersions request. */
const knock = `const socket = require('node:net').connect(Number(process.argv[2]), process.argv[1]);
socket.write(Buffer.from('0000000a00120000000000010000', 'hex'));
let answer = 'refused';
socket.on('data', () => ((answer = 'served'), socket.destroy())).on('error', () => {}).on('close', () => console.log(answer));`;

/** Two services connect through a relay that opens every connection again, as Docker Desktop does. */
async function checkIdentity(): Promise<void> {
  const relay = createServer((client) => {
    client.on('error', () => undefined);
    client.once('readable', () => {
      const broker = connect((client.read(2) as Buffer | null)?.readUInt16BE() ?? 1, '127.0.0.1');
      broker.on('error', () => undefined).on('close', () => client.destroy());
      client
        .on('close', () => broker.destroy())
        .pipe(broker)
        .pipe(client);
    });
  });
  await docker('network', 'create', `${shop.name}-neighbor`);
  try {
    const declared = { ...orders, payments: { compose: 'payments', instances: 2 }, legacy: { compose: 'legacy' } };
    shop.write(declared);
    await shop.compose('up', '--detach', 'db');
    const findGateway = (network: string) =>
      docker('network', 'inspect', '--format', '{{(index .IPAM.Config 0).Gateway}}', `${shop.name}-${network}`);
    await once(relay.listen(0, await findGateway('net')), 'listening');
    const relayed = { environment: { BROKERS: 'kafka:9092', RELAY: String((relay.address() as AddressInfo).port) } };
    shop.write(declared, { orders: relayed, payments: relayed, legacy: { configs: ['note'] } });
    const cluster = await up(...data);
    for (const name of ['orders', 'payments#1', 'payments#2', 'legacy'])
      await untilPrinted(cluster, `${name} | wrote to`);
    const listWriters = async () => {
      const { services } = JSON.parse(await highwater('status', '--json')) as ClusterStatusJson;
      return services?.map(({ name, writtenTopics }) => `${name} writes ${writtenTopics.join()}`).sort();
    };
    const expected = ['legacy', 'orders', 'payments'].map((name) => `${name} writes ${name}`);
    await expect.poll(listWriters, { timeout: 60_000 }).toEqual(expected);
    expect(await docker('exec', `${shop.name}-legacy-1`, 'cat', '/note')).toBe('inline');

    const port = /:(\d+)/.exec((await listServices())[0]?.address ?? '')?.[1] ?? '';
    const answers: string[] = [];
    for (const network of ['net', 'neighbor']) {
      const command = ['node', '-e', knock, await findGateway(network), port];
      answers.push(await docker('run', '--rm', '--network', `${shop.name}-${network}`, shop.image, ...command));
    }
    expect(answers).toEqual(['served', 'refused']);
    await end(cluster);
    expect(await shop.listRunning()).toEqual(['db-1']);
  } finally {
    relay.close();
    await docker('network', 'rm', `${shop.name}-neighbor`);
  }
}

async function checkRefusals(): Promise<void> {
  const declared = { payments: { compose: 'payments', check: 'curl localhost:29871' }, legacy: { compose: 'legacy' } };
  shop.write(declared, {
    payments: { ports: ['127.0.0.1:29871:80'] },
    legacy: { command: ['sleep', 'infinity'], volumes: ['./rows:/rows'] },
  });
  await startUsersProject();
  const before = await shop.describeEngine();
  const cluster = await up('--ephemeral');
  for (const reason of ['publishes port 29871', 'would write to']) expect(cluster.output()).toContain(reason);
  await end(cluster);
  expect(await shop.describeEngine()).toEqual(before);
}

/** It needs Compose 5.3, which added `pre_start`. */
async function checkHooks(): Promise<void> {
  const log = (word: string) => [{ command: ['sh', '-c', `echo ${word} >>/log/hooks`] }];
  const hooks = { pre_start: log('pre_start'), post_start: log('post_start'), pre_stop: log('pre_stop') };
  shop.write(orders, { orders: { command: ['sleep', 'infinity'], volumes: ['./log:/log'], ...hooks } });
  const cluster = await up('--ephemeral');
  const readLog = async () => readFileSync(join(here, 'log/hooks'), 'utf8');
  await until('the hooks have run', async () => (await readLog().catch(() => '')).includes('post_start'));
  await end(cluster);
  expect(await readLog()).toBe('pre_start\npost_start\npre_stop\n');
}

/** The cluster has a process of its own, which is killed first, so that only the watchdog can clean up. */
async function checkTemporary(): Promise<void> {
  shop.write(orders);
  await startUsersProject();
  const before = await shop.describeEngine();
  const drill = start('drill', 'services');
  await untilPrinted(drill, 'failure 1');
  expect((await shop.describeEngine()).volumes).toHaveLength(before.volumes.length + 1);
  const children = execFileSync('ps', ['-o', 'pid=', '--ppid', String(drill.child.pid)], { encoding: 'utf8' });
  const pids = children.match(/\d+/g) ?? [];
  expect(pids).toHaveLength(1);
  process.kill(Number(pids[0]), 'SIGKILL');
  await end(drill, 'SIGKILL');
  const isRestored = async () => isDeepStrictEqual(await shop.describeEngine().catch(() => null), before);
  await until('the temporary project is removed', isRestored);
  await expectRowKept();
}

/** The database has a folder, a fixed name and a published port, and writes to its folder at every start. */
async function checkDrill(): Promise<void> {
  const command = ['sh', '-c', 'echo start >>/data/starts; exec sleep infinity'];
  const db = {
    command,
    volumes: ['./db:/data'],
    container_name: `${shop.name}-database`,
    ports: ['127.0.0.1:29872:80'],
  };
  shop.write({ orders: { ...orders.orders, check: 'none' } }, { db });
  await startUsersProject();
  const before = await shop.describeEngine();
  const drill = start('drill', 'services');
  expect(await drill.ended, drill.output()).toBe(0);
  expect(readFileSync(join(here, 'db/starts'), 'utf8')).toBe('start\n');
  expect(await shop.describeEngine()).toEqual(before);
  await expectRowKept();
}

const cases = {
  project: checkProject,
  identity: checkIdentity,
  refusals: checkRefusals,
  hooks: checkHooks,
  temporary: checkTemporary,
  drill: checkDrill,
};
const unknown = positionals.find((name) => !(name in cases));
try {
  if (unknown !== undefined) throw new Error(`There is no case "${unknown}".`);
  for (const [name, check] of Object.entries(cases)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    try {
      await check();
      console.log(`${name}: passed`);
    } catch (error) {
      console.error(`${name}: failed\n`, error, `\n${started.at(-1)?.output()}`);
      process.exitCode = 1;
    }
    await Promise.all(started.splice(0).map((each) => end(each)));
    await shop.compose('down', '--volumes', '--remove-orphans', '--timeout', '1');
  }
} finally {
  removeDataDirectory(system);
}
