// Tests the exit codes, the streams and the clean-up of `highwater drill services`. The simulation tests its verdicts.

import { expect, test } from 'vitest';
import { eventually, isAlive } from '../support/cluster.ts';
import { isWindows, startCommand } from './start-command.ts';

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

test('a cluster with two brokers is reported before the command runs', async () => {
  const { code, stdout, stderr } = await drill(['--brokers', '2'], 'console.log("started")').ended;
  expect({ code, stderr }).toEqual({ code: 3, stderr: '' });
  expect(JSON.parse(stdout)).toMatchObject({ problem: 'The cluster has 2 brokers, and a drill needs at least 3.' });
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

test('an option of a temporary cluster needs a command', async () => {
  const { code, stderr } = await startCommand(['drill', 'services', '--file', 'highwater.yaml']).ended;
  expect(code).toBe(2);
  expect(stderr).toContain('--file sets up a temporary cluster, so it needs a command');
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
