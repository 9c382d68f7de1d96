// Tests the features of `highwater up --json` that users' test suites rely on. It must exit with its parent process,
// clean up, create the requested topics, and report a failed start as JSON.

import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import {
  cliPath,
  eventually,
  runHighwaterCli,
  isAlive,
  createTemporaryDirectory,
  TestCluster,
  type ClusterReadyJson,
} from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

const small = ['up', '--json', '--ephemeral', '--port', '0', '--brokers', '1'];

function firstLine(child: ChildProcess): Promise<ClusterReadyJson> {
  return new Promise((resolve, reject) => {
    let output = '';
    child.stdout?.on('data', (part: Buffer) => {
      output += part.toString();
      if (output.includes('\n')) resolve(JSON.parse(output.split('\n', 1)[0] ?? '') as ClusterReadyJson);
    });
    child.on('exit', () => reject(new Error(`ended: ${output}`)));
  });
}

const isCleanedUp = ({ dataDir, supervisorPid, brokers }: ClusterReadyJson) =>
  !isAlive(supervisorPid) && brokers.every(({ pid }) => !isAlive(pid)) && !existsSync(dataDir);

test('with --with-parent, killing the test runner leaves no process or directory behind', async () => {
  // Simulates a test runner that starts the cluster and is then killed without cleaning up.
  const program = `
    const { spawn } = require('node:child_process');
    const args = ${JSON.stringify([cliPath, ...small, '--with-parent'])};
    spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'inherit'] });
    setInterval(() => {}, 1000);`;
  const runner = spawn(process.execPath, ['-e', program], { stdio: ['ignore', 'pipe', 'inherit'] });
  const ready = await firstLine(runner);
  expect(isAlive(ready.supervisorPid)).toBe(true);
  runner.kill('SIGKILL');
  await eventually('the cluster is gone', () => isCleanedUp(ready), 5000);
});

test('a frozen broker does not survive a SIGKILL of its supervisor', async () => {
  const child = spawn(process.execPath, [cliPath, ...small, '--with-stdin'], { stdio: ['pipe', 'pipe', 'inherit'] });
  const ready = await firstLine(child);
  cleanUps.push(() => rmSync(ready.dataDir, { recursive: true, force: true }));
  execFileSync(process.execPath, [cliPath, 'broker', 'freeze', '1', '--data', ready.dataDir]);
  child.kill('SIGKILL');
  await eventually('the broker is gone', () => ready.brokers.every(({ pid }) => !isAlive(pid)), 10_000);
});

test('--with-stdin stops the cluster when stdin closes, and requires stdin to be a pipe', async () => {
  const child = spawn(process.execPath, [cliPath, ...small, '--with-stdin'], { stdio: ['pipe', 'pipe', 'inherit'] });
  const ready = await firstLine(child);
  child.stdin.end();
  await eventually('the cluster is gone', () => isCleanedUp(ready), 5000);
  const withoutPipe = spawn(process.execPath, [cliPath, ...small, '--with-stdin'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  expect(await firstLine(withoutPipe)).toEqual({
    error: { code: 'BAD_OPTION', message: expect.stringContaining('needs a pipe on standard input'), advice: null },
  });
});

test('starting a cluster removes the directories of killed ephemeral clusters, and keeps those of running clusters', async () => {
  const killed = await TestCluster.up('--ephemeral', '--brokers', '1');
  await killed.end('SIGKILL');
  expect(existsSync(killed.ready.dataDir)).toBe(true);
  const foreign = mkdtempSync(join(tmpdir(), 'highwater-'));
  cleanUps.push(() => rmSync(foreign, { recursive: true, force: true }));
  const running = await TestCluster.up('--ephemeral', '--brokers', '1');
  cleanUps.push(() => running.down());
  expect(existsSync(killed.ready.dataDir)).toBe(false);
  expect(existsSync(foreign)).toBe(true);
  const next = await TestCluster.up('--ephemeral', '--brokers', '1');
  expect(existsSync(running.ready.dataDir)).toBe(true);
  expect(await next.down()).toBe(0);
});

test('up --json prints the versions and the supervisor’s pid once the requested topics exist', async () => {
  const cluster = await TestCluster.up('--ephemeral', '--topic', 'orders:4:1', '--topic', 'plain', '--offsets-topic');
  cleanUps.push(() => cluster.down());
  expect(cluster.ready).toMatchObject({
    version: expect.stringMatching(/^\d+\.\d+\.\d+/),
    kafkaVersion: '4.3.1',
    supervisorPid: cluster.supervisor.pid,
  });
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  await admin.connect();
  const { topics } = await admin.fetchTopicMetadata({ topics: ['orders', 'plain', '__consumer_offsets'] });
  await admin.disconnect();
  const shape = topics.map(({ name, partitions }) => [name, partitions.length, partitions[0]?.replicas.length]);
  expect(Object.fromEntries(shape.map(([name, ...rest]) => [name, rest]))).toEqual({
    orders: [4, 1],
    plain: [1, 3],
    __consumer_offsets: [50, 3],
  });
  expect(topics.every(({ partitions }) => partitions.every(({ leader }) => leader > 0))).toBe(true);
});

test('`highwater up --json` reports a failed start as JSON, and writes no files if a config is refused', async () => {
  const { path, remove } = createTemporaryDirectory();
  cleanUps.push(remove);
  const refused = async (...args: string[]) => {
    const { code, stdout } = await runHighwaterCli('up', '--json', '--data', path, '--port', '0', ...args);
    expect(code).not.toBe(0);
    return (JSON.parse(stdout) as { error: { code: string; message: string } }).error;
  };
  expect(await refused('--config', 'advertised.listeners=PLAINTEXT://x:1')).toMatchObject({
    code: 'SETTING_DECIDED',
    message: expect.stringMatching(/^advertised\.listeners can't be set: .*--advertise HOST/),
  });
  expect(readdirSync(path)).toEqual([]);
  expect(await refused('--topic', 'a b')).toMatchObject({ code: 'BAD_OPTION' });
  expect(await refused('--advertise', 'host:9092')).toMatchObject({ code: 'BAD_OPTION' });
  expect(await refused('--brokers', '1', '--topic', 'orders:1:3')).toMatchObject({
    code: 'INVALID_REPLICATION_FACTOR',
    message: expect.stringContaining('topic orders'),
  });
  expect(await refused('--start-timeout', '0')).toMatchObject({ code: 'BROKER_NOT_READY' });
});

test('the GitHub Action leaves a cluster running and exports its address', async () => {
  const { path, remove } = createTemporaryDirectory();
  cleanUps.push(remove);
  writeFileSync(join(path, 'highwater.yaml'), 'topics: { orders: }');
  const step = spawn(process.execPath, [join(cliPath, '../../../build/action/action.mjs')], {
    stdio: 'ignore',
    env: {
      ...process.env,
      HIGHWATER_FILE: join(path, 'highwater.yaml'),
      HIGHWATER_OPTIONS: '--brokers 1 --port 0 --config "num.partitions = 2"',
      GITHUB_OUTPUT: join(path, 'output'),
      GITHUB_ENV: join(path, 'environment'),
    },
  });
  expect(await new Promise((resolve) => step.on('exit', resolve))).toBe(0);
  const json = /^json=(.*)$/m.exec(readFileSync(join(path, 'output'), 'utf8'))?.[1] ?? '';
  const ready = JSON.parse(json) as ClusterReadyJson;
  cleanUps.push(() => process.kill(ready.supervisorPid, 'SIGTERM'));
  expect(ready).toMatchObject({ project: { changes: ['created topic orders'] } });
  expect(isAlive(ready.supervisorPid)).toBe(true);
  expect(readFileSync(join(path, 'environment'), 'utf8')).toBe(`KAFKA_BOOTSTRAP_SERVERS=${ready.bootstrap}\n`);
});

test('with --advertise HOST, the external listener advertises HOST and the local listener still advertises 127.0.0.1', async () => {
  const cluster = await TestCluster.up('--ephemeral', '--brokers', '2', '--advertise', 'localhost');
  cleanUps.push(() => cluster.down());
  const seenAt = async (bootstrap: string) => {
    const admin = createKafkaJsClient(bootstrap).admin();
    await admin.connect();
    const { brokers } = await admin.describeCluster();
    await admin.disconnect();
    return brokers.map(({ host, port }) => `${host}:${port}`).sort();
  };
  const external = cluster.ready.externalBootstrap ?? '';
  expect(external).toMatch(/^localhost:\d+,localhost:\d+$/);
  expect(await seenAt(external)).toEqual(external.split(',').sort());
  expect(await seenAt(cluster.ready.bootstrap)).toEqual(cluster.brokerAddresses.sort());
});
