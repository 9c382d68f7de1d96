// Tests the options and exit codes of `highwater check` against a real cluster.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run } from '../../../app/cli/commands/check.ts';
import { runAndCaptureOutput } from '../../../app/cli/console.test-kit.ts';
import { startMockService } from '../../../main/check/mock-service.test-kit.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { longTimeouts, TestCluster } from '../../support/cluster.ts';

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.up('--ephemeral', ...longTimeouts, '--racks', 'a,b,c', '--topic', 'audit:3:1');
});

afterAll(() => cluster.down());

const check = (...options: string[]) => runAndCaptureOutput(run, ['--bootstrap', cluster.ready.bootstrap, ...options]);

test('check prints and saves its findings, and fails on them only with --fail-on', async () => {
  const path = join(cluster.ready.dataDir, 'check.html');
  const { code, stdout } = await check('--report', path);
  expect(code).toBe(0);
  expect(stdout).toContain('CRITICAL  1 topic has only one replica  [single-replica]');
  expect(stdout).toMatch(/^rack b +Not safe +1 /m);
  expect(readFileSync(path, 'utf8')).toContain('1 topic has only one replica');
  const guarded = await check('--fail-on', 'critical', '--json');
  expect(guarded.code).toBe(1);
  expect(JSON.parse(guarded.stdout)).toMatchObject({ verdict: 'failed', counts: { brokers: 3, partitions: 3 } });
});

test('--without predicts an outage, and rejects a broker that does not exist', async () => {
  const { code, stdout } = await check('--without', 'broker:2', '--fail-on', 'critical', '--json');
  expect(code).toBe(1);
  const offline = [expect.stringMatching(/^audit-\d$/)];
  expect(JSON.parse(stdout)).toMatchObject({ offline, writesRefused: [], groupsStopped: [] });
  expect(await check('--without', 'broker:9')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('this cluster has no broker:9; it has broker:1'),
  });
});

test('--controller-rack lets a cluster with dedicated controllers pass, and rejects other nodes', async () => {
  const brokers = [1, 2, 3].map((id) => ({ id, rack: `r${id}` }));
  const machine = { ...nodeRuntime(), host: '127.0.0.1', port: 0 };
  const mock = await startMockService({ brokers, voters: [7, 8, 9], topics: [] }, () => machine);
  const options = ['--bootstrap', `127.0.0.1:${mock.bootstrap[0]?.port}`, '--fail-on', 'info'];
  const checkWith = (...racks: string[]) =>
    runAndCaptureOutput(run, [...options, ...racks.flatMap((rack) => ['--controller-rack', rack])]);
  try {
    expect((await checkWith()).code).toBe(3);
    const stated = await checkWith('7=r1', '8=r2', '9=r3');
    expect(stated.code).toBe(0);
    expect(stated.stdout).toMatch(/^rack r1 +Safe /m);
    expect(await checkWith('1=r1')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('this cluster has no dedicated controller 1;'),
    });
  } finally {
    await mock.close();
  }
});

test.each([
  [{ usesZooKeeper: true }, 0, /^Safe to restart broker 1/],
  [{ clusterId: 'redpanda.1' }, 3, /Redpanda’s ISRs do not show .* Waiting cannot help/],
  [{}, 3, /Waiting cannot help, because the service does not describe its controller quorum/],
])('--wait ends early on a cluster without DescribeQuorum: %j', async (service, code, text) => {
  const brokers = [1, 2, 3].map((id) => ({ id }));
  const topics = [{ name: 'orders', partitions: [{ leader: 1, replicas: [1, 2, 3] }] }];
  const machine = { ...nodeRuntime(), host: '127.0.0.1', port: 0 };
  const mock = await startMockService({ brokers, topics, ...service }, () => machine);
  try {
    const options = ['--bootstrap', `127.0.0.1:${mock.bootstrap[0]?.port}`, '--without', 'broker:1', '--wait', '1h'];
    expect(await runAndCaptureOutput(run, options)).toMatchObject({ code, stdout: expect.stringMatching(text) });
  } finally {
    await mock.close();
  }
});

test.each([
  ['--without', 'broker:9', '--wait', '1m'],
  ['--without', 'rack:z', '--rehearse'],
  ['--controller-rack', '7=a,8=b'],
  ['--controller-rack', '7=a', '--controller-rack', '7=b'],
  ['--without', '2'],
  ['--fail-on', 'high'],
  ['--observe', '1h'],
  ['--ignore', 'single-replica'],
  ['--ignore', 'single-replcia', '--fail-on', 'info'],
])('check %s %s is a usage error', async (...options) => {
  expect(await check(...options)).toMatchObject({ code: 2, stdout: '' });
});
