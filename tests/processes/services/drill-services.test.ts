// Tests the exit codes, the streams and the clean-up of `highwater drill services`. The simulation tests its verdicts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory, eventually, isAlive } from '../../support/cluster.ts';
import { isWindows, startCommand } from '../start-command.ts';

const drill = (options: readonly string[], script: string) =>
  startCommand(['drill', 'services', '--json', ...options, '--', process.execPath, '-e', script], {
    KAFKAJS_NO_PARTITIONER_WARNING: '1',
  });

const producer = `
  const { Kafka, logLevel } = require('kafkajs');
  const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
  const producer = new Kafka({ brokers, clientId: 'checkout', logLevel: logLevel.NOTHING }).producer();
  const send = () => producer.send({ topic: 'orders', messages: [{ value: 'an order' }] }).catch(() => {});
  producer.connect().then(() => setInterval(send, 100));`;

test('a command that fails gives no verdict, and its output stays out of the JSON', async () => {
  const { code, stdout, stderr } = await drill(['--service', 'shop'], 'console.log("no database"); process.exit(7)')
    .ended;
  expect(code).toBe(3);
  expect(stderr).toContain('no database');
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'undecided',
    problem: 'The command exited with 7.',
    services: [{ name: 'shop', verdict: 'notTested', lost: null }],
  });
});

/** Drills a project file without a command. Each script becomes a service. */
function drillFile(head: string, scripts: Readonly<Record<string, string>>) {
  const directory = createTemporaryDirectory();
  onTestFinished(directory.remove);
  const services = Object.entries(scripts).map(([name, script]) => {
    const service = { command: [process.execPath, '-e', script], directory: process.cwd(), restarts: false };
    return `  ${name}: ${JSON.stringify(service)}`;
  });
  const file = join(directory.path, 'highwater.yaml');
  writeFileSync(file, [head, 'services:', ...services].join('\n'));
  return startCommand(['drill', 'services', '--json', '--file', file], { KAFKAJS_NO_PARTITIONER_WARNING: '1' });
}

test('an invalid project file does not exit with the code of a failed service', async () => {
  const { code, stderr } = await drillFile('topix: {}', { shop: 'process.exit(0)' }).ended;
  expect(code).toBe(3);
  expect(stderr).toContain('is not a valid project file');
});

test('a cluster with two brokers gets three', async () => {
  const printBrokers = 'console.log(process.env.KAFKA_BOOTSTRAP_SERVERS.split(",").length, "brokers"); process.exit(7)';
  const { stdout, stderr } = await drill(['--brokers', '2'], printBrokers).ended;
  expect(stderr).toContain('3 brokers');
  expect(JSON.parse(stdout)).toMatchObject({
    grownFrom: 2,
    summary: expect.stringContaining('The drill used three brokers instead of two'),
  });
});

test('a file whose service never starts cannot pass', async () => {
  const { code, stdout, stderr } = await drillFile('', { shop: 'console.log("no database"); process.exit(7)' }).ended;
  expect(code).toBe(3);
  expect(stderr).toContain('no database');
  expect(JSON.parse(stdout)).toMatchObject({ grownFrom: null, services: [{ name: 'shop', verdict: 'notTested' }] });
});

test.skipIf(isWindows)(
  'a project with one broker is drilled, even on a topic that its service gave one replica',
  async () => {
    const creator = `
    const { Kafka } = require('kafkajs');
    const admin = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(',') }).admin();
    const configEntries = [{ name: 'min.insync.replicas', value: '1' }];
    console.log('service', process.pid);
    admin.createTopics({ topics: [{ topic: 'orders', replicationFactor: 1, configEntries }] }).then(() => { ${producer} });`;
    const project = 'cluster: { brokerIds: [7] }\ntopics: { parcels: { replicaAssignment: [[7]] } }';
    const { child, seen, ended, isClean } = drillFile(project, { shop: creator, broken: 'process.exit(1)' });
    await eventually('the service is watched', () => seen.stderr.includes('Watching'));
    await eventually('the first failure begins', () => seen.stderr.includes('This is failure 1'));
    child.kill('SIGTERM');
    const { stdout, stderr } = await ended;
    expect(JSON.parse(stdout)).toMatchObject({ problem: 'The drill was stopped.', grownFrom: 1 });
    expect([isAlive(Number(/service (\d+)/.exec(stderr)?.[1])), isClean()]).toEqual([false, true]);
  },
);

test('a weak topic on three brokers is refused with the line to change', async () => {
  const { code, stdout } = await drillFile('topics:\n  orders:\n    replicationFactor: 1', { shop: producer }).ended;
  expect(code).toBe(3);
  expect(JSON.parse(stdout)).toMatchObject({
    problem: expect.stringMatching(
      /^orders cannot take writes.*highwater\.yaml.*3.*set replicationFactor of orders to 3\.$/,
    ),
    failures: [],
  });
});

test.skipIf(isWindows)('a launcher may exit and leave its service, and a signal ends both without a pass', async () => {
  const launcher = `
    const service = require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(producer)}], { stdio: 'ignore' });
    console.log('service', service.pid);
    service.unref();`;
  const { child, seen, ended, isClean } = drill([], launcher);
  await eventually('the service is watched', () => seen.stderr.includes('Watching'));
  await eventually('the first failure begins', () => seen.stderr.includes('is stopped for a restart'));
  child.kill('SIGTERM');
  const { code, stdout, stderr } = await ended;
  expect(code).toBe(3);
  expect(JSON.parse(stdout)).toMatchObject({
    problem: 'The drill was stopped.',
    services: [{ verdict: 'undecided' }],
    failures: [{ kind: 'restart', state: 'interrupted' }],
  });
  expect([isAlive(Number(/service (\d+)/.exec(stderr)?.[1])), isClean()]).toEqual([false, true]);
});

test('an option of a temporary cluster needs a file or a command', async () => {
  const { code, stderr } = await startCommand(['drill', 'services', '--brokers', '4']).ended;
  expect(code).toBe(2);
  expect(stderr).toContain('--brokers sets up a temporary cluster, so it needs --file');
});

test('a kill by hand warns of the drill, and ends it with that reason', async () => {
  const { seen, ended } = drill([], `console.log('data', JSON.stringify(process.env.HIGHWATER_DATA)); ${producer}`);
  await eventually('the service is watched', () => seen.stderr.includes('Watching'));
  const dataDir = String(JSON.parse(/data (".*")/.exec(seen.stderr)?.[1] ?? ''));
  const kill = await startCommand(['broker', 'kill', '3', '--data', dataDir]).ended;
  expect(kill.stderr).toContain('A drill of your services is running.');
  const { code, stdout } = await ended;
  expect(code).toBe(3);
  expect(JSON.parse(stdout)).toMatchObject({ problem: 'Broker 3 was killed by hand during the drill.' });
});
