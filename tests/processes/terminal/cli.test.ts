// Tests the behavior of the `highwater` command that scripts rely on: the ready line, resuming a data directory, errors
// that name the cause and the remedy, and leaving no orphan processes.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { connectToRunningCluster } from '../../../app/cli/running.ts';
import {
  eventually,
  runHighwaterCli,
  isAlive,
  type ClusterStatusJson,
  createTemporaryDirectory,
  TestCluster,
} from '../../support/cluster.ts';
import { createTopic, startRetryingProducer, createKafkaJsClient, readAllRecords } from '../../support/kafkajs.ts';
import { assertDefined } from '../../../main/core/assert.ts';

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

async function up(...args: string[]): Promise<TestCluster> {
  const cluster = await TestCluster.up(...args);
  cleanUps.push(() => cluster.end('SIGKILL'));
  return cluster;
}

function directory(): string {
  const temporary = createTemporaryDirectory();
  cleanUps.push(temporary.remove);
  return temporary.path;
}

test('up --json prints its ready line, stops on SIGTERM, and keeps the data for the next start', async () => {
  const data = directory();
  const cluster = await up('--data', data);
  expect(cluster.ready).toMatchObject({
    dataDir: data,
    uiUrl: null,
    readyMs: expect.any(Number),
    report: { changes: [], warnings: [] },
    clusterId: expect.stringMatching(/^[\w-]{22}$/),
  });
  expect(cluster.ready.brokers.map((broker) => broker.id)).toEqual([1, 2, 3]);
  for (const broker of cluster.ready.brokers) {
    expect(isAlive(broker.pid)).toBe(true);
    const metrics = await fetch(broker.metricsUrl ?? '');
    expect(await metrics.text()).toContain('kafka_controller_kafkacontroller_activebrokercount 3\n');
    expect(broker.logDir).toBe(join(data, `node-${broker.id}`));
    expect(readFileSync(join(broker.logDir, 'meta.properties'), 'utf8')).toContain(
      `cluster.id=${cluster.ready.clusterId}`,
    );
  }
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'kept', 2);
  const producer = await startRetryingProducer(kafka);
  await producer.send({ topic: 'kept', acks: -1, messages: [{ key: 'a', value: '1', partition: 1 }] });
  await producer.disconnect();
  expect(await cluster.down()).toBe(0);
  for (const broker of cluster.ready.brokers) {
    expect(isAlive(broker.pid)).toBe(false);
    expect(existsSync(join(broker.logDir, '.kafka_cleanshutdown'))).toBe(true);
  }

  const resumed = await up('--data', data);
  expect(resumed.ready.clusterId).toBe(cluster.ready.clusterId);
  const records = await readAllRecords(createKafkaJsClient(resumed.ready.bootstrap), 'kept');
  expect(records).toEqual([{ partition: 1, offset: 0, key: 'a', value: '1' }]);
  const status = await resumed.status();
  expect(status.brokers.map((broker) => [broker.alive, broker.registration])).toEqual([
    [true, 'active'],
    [true, 'active'],
    [true, 'active'],
  ]);
  expect(await resumed.down()).toBe(0);
});

test('a cluster keeps its number of log directories on restart and refuses a lower --log-dirs', async () => {
  const data = directory();
  const cluster = await up('--data', data, '--brokers', '1', '--log-dirs', '2');
  const paths = ['node-1', 'node-1-disk-2'].map((name) => join(data, name));
  const ids = paths.map((path) => /directory\.id=(\S+)/.exec(readFileSync(join(path, 'meta.properties'), 'utf8'))?.[1]);
  expect(ids[0]).toMatch(/^[\w-]{22}$/);
  expect(ids[1]).toMatch(/^[\w-]{22}$/);
  expect(ids[0]).not.toBe(ids[1]);
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  await createTopic(kafka, 'spread', 4, 1);
  for (const path of paths) {
    expect(
      ['spread-0', 'spread-1', 'spread-2', 'spread-3'].filter((name) => existsSync(join(path, name))),
    ).toHaveLength(2);
  }
  expect(await cluster.down()).toBe(0);
  const fewer = await runHighwaterCli('up', '--json', '--data', data, '--log-dirs', '1');
  expect(fewer.code).toBe(1);
  expect(fewer.stderr).toContain('2 log directories each');
  const resumed = await up('--data', data);
  // As in Kafka, the broker creates a `.lock` file in every log directory that it uses.
  for (const path of paths) expect(existsSync(join(path, '.lock'))).toBe(true);
  expect(await resumed.down()).toBe(0);
});

test('up refuses a data directory that is in use, and names the process that holds the lock', async () => {
  const data = directory();
  const cluster = await up('--data', data, '--brokers', '1');
  const second = await runHighwaterCli('up', '--json', '--data', data);
  expect(second.code).toBe(1);
  expect(second.stderr).toContain(`in use by highwater with pid ${cluster.supervisor.pid}`);
  expect(second.stderr).toContain('--data');
});

test('brokers exit when the supervisor is killed, and the data directory can be used again', async () => {
  const data = directory();
  const cluster = await up('--data', data);
  await cluster.end('SIGKILL');
  await eventually('the brokers are gone', () => cluster.ready.brokers.every((broker) => !isAlive(broker.pid)));
  const next = await up('--data', data);
  expect(next.ready.clusterId).toBe(cluster.ready.clusterId);
});

test('`highwater up` kills a frozen broker left over from an earlier run', async () => {
  const data = directory();
  const cluster = await up('--data', data);
  await cluster.broker('pause', 2);
  await cluster.end('SIGKILL');
  await up('--data', data);
  await eventually('the frozen broker is gone', () => !isAlive(cluster.ready.brokers[1]?.pid ?? 0));
});

test('an ephemeral cluster deletes its data directory on shutdown', async () => {
  const cluster = await up('--ephemeral', '--brokers', '1');
  expect(existsSync(cluster.ready.dataDir)).toBe(true);
  expect(await cluster.down()).toBe(0);
  expect(existsSync(cluster.ready.dataDir)).toBe(false);
});

test('up fails if its port is in use, and suggests a free --port', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanUps.push(() => server.close());
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const result = await runHighwaterCli('up', '--json', '--data', directory(), '--port', String(port));
  expect(result.code).toBe(1);
  expect(JSON.parse(result.stdout)).toMatchObject({ error: { code: 'PORT_TAKEN' } });
  expect(result.stderr).toContain(`port ${port}`);
  expect(result.stderr).toMatch(/--port \d+ is free; --port 0 picks any/);
  const app = await runHighwaterCli(
    'app',
    '--json',
    '--no-open',
    '--data',
    directory(),
    '--cluster-port',
    String(port),
  );
  expect(app.code).toBe(1);
  expect(app.stderr).toMatch(/--cluster-port \d+ is free/);
});

test('app fails on an invalid or occupied UI port without creating a data directory', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const data = join(directory(), 'none-yet');
  const { code, stderr } = await runHighwaterCli(
    ...['app', '--no-open', '--port', String(port), '--cluster-port', '0', '--ephemeral', '--data', data],
  );
  server.close();
  expect(code).toBe(1);
  expect(stderr).toContain(`the page can't be served on port ${port}`);
  expect(stderr).not.toContain(' at ');
  expect(existsSync(data)).toBe(false);
  const odd = await runHighwaterCli(
    'app',
    '--no-open',
    '--port',
    'any',
    '--cluster-port',
    '0',
    '--ephemeral',
    '--data',
    data,
  );
  expect(odd).toMatchObject({ code: 2, stderr: expect.stringContaining('--port must be a whole number') });
  expect(existsSync(data)).toBe(false);
});

test('status output larger than the pipe buffer is not truncated', async () => {
  const cluster = await up('--brokers', '1', '--ephemeral', '--topic', 'wide:700');
  const { stdout } = await runHighwaterCli('status', '--json', '--data', cluster.ready.dataDir);
  expect(stdout.length).toBeGreaterThan(64 * 1024);
  expect(JSON.parse(stdout)).toMatchObject({ state: 'ready' });
});

test('`highwater up` reports a broker that exits unexpectedly', async () => {
  const cluster = await up('--ephemeral');
  process.kill(assertDefined(cluster.ready.brokers[1], 'broker 2').pid, 'SIGKILL');
  await eventually('it is reported', () => cluster.output.includes('broker 2 exited unexpectedly on SIGKILL'));
  expect(cluster.output).toContain('highwater broker start 2');
});

test('a stale lock whose pid now belongs to another program does not block the directory', async () => {
  const data = directory();
  const cluster = await up('--data', data, '--brokers', '1');
  await cluster.end('SIGKILL');
  const running = join(data, 'highwater', 'running.json');
  const left = JSON.parse(readFileSync(running, 'utf8')) as object;
  writeFileSync(running, JSON.stringify({ ...left, supervisorPid: process.pid }));
  writeFileSync(join(data, 'highwater', 'lock'), `${process.pid} 1\n`);
  expect((await up('--data', data)).ready.clusterId).toBe(cluster.ready.clusterId);
});

test('`highwater up` refuses a log directory with another cluster id, names both ids, and leaves meta.properties unchanged', async () => {
  const data = directory();
  const first = await up('--data', data, '--brokers', '1');
  await first.down();
  const meta = join(data, 'node-1', 'meta.properties');
  const foreign = readFileSync(meta, 'utf8').replace(first.ready.clusterId, 'AAAAAAAAAAAAAAAAAAAAAB');
  writeFileSync(meta, foreign);
  const result = await runHighwaterCli('up', '--json', '--data', data);
  expect(result.code).toBe(1);
  expect(result.stderr).toContain('AAAAAAAAAAAAAAAAAAAAAB');
  expect(result.stderr).toContain(first.ready.clusterId);
  expect(readFileSync(meta, 'utf8')).toBe(foreign);
});

test('`highwater up` and `highwater certs` fail when given a file where a directory is expected', async () => {
  const data = directory();
  mkdirSync(data, { recursive: true });
  writeFileSync(join(data, 'file'), 'x');
  const result = await runHighwaterCli('up', '--json', '--data', join(data, 'file'));
  expect(result.code).toBe(1);
  expect(result.stderr).toContain("can't be written");
  // The certs command must also refuse the path, with a one-line error and no stack trace.
  const certificates = await runHighwaterCli('certs', '--out', join(data, 'file'));
  expect(certificates).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^highwater: .*file: already exists.*\n$/),
  });
});

test.each([
  [['up', '--config', 'log.retention.bytes=many'], 'log.retention.bytes'],
  [['up', '--brokers', '0'], '--brokers'],
  [['up', '--profile', 'fast'], '--profile'],
  [['up', '--nonsense'], '--nonsense'],
  [['broker', 'explode', '1'], 'it has add, replicate, start, stop, kill, restart, freeze, resume'],
  [['fly'], 'fly'],
])('%j is refused with an error that names the problem', async (args, expectedText) => {
  const result = await runHighwaterCli(...args, ...(args[0] === 'up' ? ['--data', directory(), '--port', '0'] : []));
  expect(result.code).toBeGreaterThan(0);
  expect(result.stderr).toContain(expectedText);
});

test('status reflects a broker being stopped, started, paused and resumed', async () => {
  const cluster = await up('--ephemeral');
  const data = ['--data', cluster.ready.dataDir];
  const status = async () =>
    JSON.parse((await runHighwaterCli('status', '--json', ...data)).stdout) as ClusterStatusJson;
  const process = async (id: number) => (await status()).brokers.find((broker) => broker.id === id)?.process;
  const broker = async (verb: string, id: number, done: string) =>
    expect(await runHighwaterCli('broker', verb, `${id}`, ...data)).toMatchObject({
      code: 0,
      stdout: `broker ${id} ${done}\n`,
    });
  await broker('stop', 2, 'stopped');
  expect(await process(2)).toBe('stopped');
  expect((await status()).state).toBe('degraded');
  await broker('start', 2, 'started');
  expect(await process(2)).toBe('running');
  await expect.poll(async () => (await status()).state, { timeout: 30_000 }).toBe('ready');
  await broker('freeze', 3, 'frozen');
  expect(await process(3)).toBe('paused');
  await cluster.until('the frozen broker is fenced', ({ brokers }) => brokers[2]?.registration === 'fenced');
  await broker('resume', 3, 'resumed');
  await cluster.until('it is back', ({ brokers }) => brokers[2]?.registration === 'active');
  await broker('freeze', 1, 'frozen');
  expect(await process(1)).toBe('paused');
  await broker('kill', 1, 'killed');
  expect(await process(1)).toBe('killed');
});

test('app --json prints only the ready line, with the address of the app', async () => {
  const options = ['--json', '--no-open', '--no-demo', '--ephemeral', '--with-parent', '--brokers', '1'];
  const app = await TestCluster.start('app', ...options, '--cluster-port', '0');
  cleanUps.push(() => app.end('SIGKILL'));
  expect(app.ready.brokers).toHaveLength(1);
  expect((await fetch(app.ready.uiUrl ?? '')).status).toBe(200);
  expect(await app.down()).toBe(0);
  expect(app.output).toBe(`${JSON.stringify(app.ready)}\n`);
});

test('app --json reports a failure as one line of JSON', async () => {
  const { code, stdout } = await runHighwaterCli('app', '--json', '--port', 'any');
  expect(code).toBe(2);
  expect(JSON.parse(stdout)).toMatchObject({ error: { code: 'BAD_OPTION' } });
});

test.each([
  ['staus', 'there is no command "staus"; did you mean "status"?', '"highwater help" for the commands'],
  ['help staus', 'there is no command "staus"; did you mean "status"?', '"highwater help" for the commands'],
  ['status --jsn', 'there is no option --jsn; did you mean --json?', '"highwater help status" for its usage'],
  ['broker kil 1', 'broker has no "kil"; did you mean "kill"?', '"highwater help broker" for its usage'],
])(
  'the usage error for "%s" has one line for the problem and one that points to the help',
  async (args, problem, help) => {
    const stderr = `highwater: ${problem}\n  Run ${help}.\n`;
    expect(await runHighwaterCli(...args.split(' '))).toEqual({ code: 2, stdout: '', stderr });
  },
);

test('another process can connect to a running cluster’s API, send requests and subscribe, without blocking shutdown', async () => {
  const cluster = await up('--ephemeral', '--brokers', '1');
  const { request, subscribe, closed } = await connectToRunningCluster(cluster.ready.dataDir);
  const created = new Promise((resolve) =>
    subscribe('cluster.delta', (delta) => delta.topics?.some(({ topic }) => topic === 'orders') && resolve('pushed')),
  );
  await request('topic.create', { topic: 'orders', partitions: 1, replicationFactor: 1 });
  expect(await created).toBe('pushed');
  expect(await cluster.down()).toBe(0);
  expect(await closed).toMatchObject({ code: 'NO_ANSWER' });
});
