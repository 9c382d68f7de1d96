// Tests `highwater check --rehearse`, which reproduces an outage on a temporary clone of the cluster. Each command gets
// its own TMPDIR, so that the test can detect files that the clone leaves behind.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { OutageRehearsalResult } from '../../../main/contract/rehearsal-result.ts';
import { cliPath, createTemporaryDirectory, eventually, isAlive, TestCluster } from '../../support/cluster.ts';
import { createKafkaJsClient } from '../../support/kafkajs.ts';

const timeoutMs = 300_000;
let source: TestCluster;

beforeAll(async () => {
  source = await TestCluster.up('--ephemeral', '--profile', 'kafka', '--config', 'offsets.topic.num.partitions=3');
  const admin = createKafkaJsClient(source.ready.bootstrap).admin();
  const placed = (topic: string, replicas: number[]) => ({ topic, replicaAssignment: [{ partition: 0, replicas }] });
  await admin.createTopics({ topics: [placed('single', [2]), placed('pair', [1, 2]), placed('sound', [2, 3, 1])] });
  await source.untilMetadataPropagated();
  await admin.setOffsets({ groupId: 'billing', topic: 'single', partitions: [{ partition: 0, offset: '0' }] });
  await admin.disconnect();
}, timeoutMs);

afterAll(() => source.down());

function startCheck(...args: string[]) {
  const { path, remove } = createTemporaryDirectory();
  const child = spawn(process.execPath, [cliPath, 'check', '--bootstrap', source.ready.bootstrap, ...args], {
    env: { ...process.env, TMPDIR: path, TMP: path, TEMP: path },
  });
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (output.stderr += chunk.toString()));
  const ended = once(child, 'close').then(() => child.exitCode);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
    remove();
  });
  const listClones = () => readdirSync(path).filter((name) => name.startsWith('highwater-'));
  return { child, output, ended, path, listClones };
}

test(
  '--rehearse reproduces the predicted outage on a clone, and --with-fix shows that the suggested change prevents the outage',
  async () => {
    const before = await source.status();
    const check = startCheck('--without', 'broker:2', '--rehearse', '--with-fix', '--json');
    expect(await check.ended, check.output.stdout + check.output.stderr).toBe(0);
    const json = JSON.parse(check.output.stdout) as Record<'rehearsal' | 'rehearsalWithFix', OutageRehearsalResult>;
    expect(json.rehearsal).toMatchObject({
      observed: { offline: ['single-0'], writesRefused: ['pair-0'], groupsStopped: ['billing'], quorumLost: false },
      responses: { writesRefused: { 'pair-0': 'NOT_ENOUGH_REPLICAS' } },
      differences: [],
    });
    const noImpact = { offline: [], writesRefused: [], groupsStopped: [], quorumLost: false };
    expect(json.rehearsalWithFix.observed).toEqual(noImpact);
    expect(check.listClones()).toEqual([]);
    const after = await source.status();
    expect(after.brokers.map(({ pid }) => pid)).toEqual(before.brokers.map(({ pid }) => pid));
    const admin = createKafkaJsClient(source.ready.bootstrap).admin();
    onTestFinished(() => admin.disconnect());
    expect(await admin.fetchTopicOffsets('sound')).toMatchObject([{ high: '0' }]);
    expect((await admin.listGroups()).groups.map(({ groupId }) => groupId)).toEqual(['billing']);
    const { topics } = await admin.fetchTopicMetadata({ topics: ['single'] });
    expect(topics[0]?.partitions[0]?.replicas).toEqual([2]);
  },
  timeoutMs,
);

test.skipIf(process.platform === 'win32')(
  'Ctrl-C during a rehearsed outage leaves no process or directory behind',
  async () => {
    const check = startCheck('--rehearse', '--finding', 'single-replica');
    await eventually('the kill', () => check.output.stderr.includes('Kill broker 2'), timeoutMs);
    const clone = check.listClones().find((name) => name.startsWith('highwater-drill-')) ?? '';
    const running = readFileSync(join(check.path, clone, 'highwater/running.json'), 'utf8');
    const { brokers } = JSON.parse(running) as { brokers: readonly { pid: number }[] };
    expect(brokers).toHaveLength(3);
    check.child.kill('SIGINT');
    expect(await check.ended).toBe(1);
    expect(check.output.stderr).toContain('the rehearsal was cancelled');
    expect(brokers.filter(({ pid }) => isAlive(pid))).toEqual([]);
    expect(check.listClones()).toEqual([]);
  },
  timeoutMs,
);
