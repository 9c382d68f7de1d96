// Runs `highwater watch` and `highwater check --wait` against real brokers, connected from outside with a login.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { run as check } from '../../../app/cli/commands/check.ts';
import { run as watch } from '../../../app/cli/commands/watch.ts';
import { runAndCaptureOutput } from '../../../app/cli/console.test-kit.ts';
import { plaintextConnection } from '../../../app/cli/target/login-options.ts';
import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
import { serializeWorkspaceFile } from '../../../main/host/workspaces/workspace-file.ts';
import { authorizerConfig, cliPath, createTemporaryDirectory, eventually, TestCluster } from '../../support/cluster.ts';
import { createCommandRunner } from '../../support/terminal-commands.ts';

const directory = createTemporaryDirectory();
const passwordFile = join(directory.path, 'password');
let cluster: TestCluster;

const loginAs = (user: string): string[] => {
  return ['--bootstrap', cluster.ready.securedBootstrap ?? '', '--user', user, '--password-file', passwordFile];
};
const listTopics = async (): Promise<string> => (await createCommandRunner(...loginAs('admin'))('topic list')).stdout;
const verdictOf = (stdout: string) => (JSON.parse(stdout) as DrillRunRecord).verdict;

beforeAll(async () => {
  writeFileSync(passwordFile, 'secret');
  const configs = [authorizerConfig, 'super.users=User:admin;User:ANONYMOUS', 'min.insync.replicas=2'];
  const users = ['--user', 'admin:secret', '--user', 'viewer:secret'];
  cluster = await TestCluster.up(
    '--ephemeral',
    '--topic',
    'orders:3',
    ...users,
    ...configs.flatMap((each) => ['--config', each]),
  );
});

afterAll(async () => {
  await cluster.down();
  directory.remove();
});

test('invalid options and a missing confirmation are usage errors', async () => {
  const lines = [
    '--for 5',
    '--for 25h',
    '--no-canary --max-pause 1s',
    '--for 1m -- true',
    '--recovery-timeout 1m',
    '--',
  ];
  for (const line of lines) expect((await runAndCaptureOutput(watch, line.split(' '))).code, line).toBe(2);
  for (const path of [directory.path, join(passwordFile, 'report.html')])
    expect((await runAndCaptureOutput(watch, ['--report', path])).stderr).toMatch(/^--report .* cannot be written/);
  expect((await runAndCaptureOutput(check, ['--wait', '1m'])).stderr).toBe('--wait needs --without');
  const unconfirmed = await runAndCaptureOutput(watch, loginAs('admin'));
  expect(unconfirmed).toMatchObject({ code: 2, stderr: expect.stringContaining('Creates the topic highwater-watch-') });
  expect(await listTopics()).not.toContain('highwater-watch');
});

/** Windows cannot send a signal that the process can handle. */
const testWithSignals = test.skipIf(process.platform === 'win32');

testWithSignals('check --wait refuses while a broker is down, and Ctrl-C leaves a complete result', async () => {
  const junit = join(directory.path, 'watch.xml');
  const child = spawn(process.execPath, [cliPath, 'watch', ...loginAs('admin'), '--yes', '--json', '--junit', junit]);
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) child[name].on('data', (chunk) => (output[name] += String(chunk)));
  const closed = once(child, 'close');
  try {
    await eventually('the watch has started', () => output.stderr.includes('Safe to restart: any one broker.'));
    await cluster.broker('stop', 1);
    await eventually('the watch has seen the stop', () => output.stderr.includes('Down: broker 1.'));
    const next = ['--data', cluster.ready.dataDir, '--without', 'broker:2', '--wait'];
    expect((await runAndCaptureOutput(check, [...next, '0'])).code).toBe(1);
    await cluster.broker('start', 1);
    await eventually('the episode is printed', () => output.stderr.includes('Broker 1 stopped responding.'));
  } finally {
    child.kill('SIGINT');
  }
  expect((await closed)[0], output.stderr).toBe(0);
  expect(verdictOf(output.stdout)?.measures).toMatchObject({ lost: 0, uncleanElections: null });
  expect(readFileSync(junit, 'utf8')).toContain('failures="0" errors="0"');
  expect(await listTopics()).not.toContain('highwater-watch');
});

test('a failing command fails the watch, and check --wait passes on a healthy cluster', async () => {
  const wait = [process.execPath, cliPath, 'check', ...loginAs('admin'), '--without', 'broker:2', '--wait', '1m'];
  const passing = await runAndCaptureOutput(watch, [...loginAs('admin'), '--no-canary', '--json', '--', ...wait]);
  expect(passing.code).toBe(0);
  const missing = await runAndCaptureOutput(watch, [
    ...loginAs('admin'),
    '--yes',
    '--',
    join(directory.path, 'missing'),
  ]);
  expect(missing).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/FAILED {2}The command could not be started \(.*missing was not found\)/),
  });
  expect(await listTopics()).not.toContain('highwater-watch');
});

test('a user who may not create the topic gets a watch that only reads and cannot judge', async () => {
  const { code, stdout, stderr } = await runAndCaptureOutput(watch, [...loginAs('viewer'), '--for', '1s', '--json']);
  expect(stderr).toContain('may not create the canary’s topic');
  expect(code).toBe(3);
  expect(verdictOf(stdout)?.measures).toMatchObject({ lost: null, stalledGroups: null });
});

test('a watch of a saved connection is saved with that connection', async () => {
  const saved = join(directory.path, 'staging');
  const settings = { ...plaintextConnection(cluster.ready.bootstrap).settings, kind: 'external' } as const;
  mkdirSync(join(saved, 'highwater'), { recursive: true });
  writeFileSync(join(saved, 'highwater', 'workspace.json'), serializeWorkspaceFile({ name: 'staging', settings }));
  const { stdout } = await runAndCaptureOutput(watch, ['--data', saved, '--no-canary', '--for', '1s', '--json']);
  const { runId } = JSON.parse(stdout) as DrillRunRecord;
  expect(readdirSync(join(saved, 'highwater', 'watches'))).toEqual([`${runId}.hwrun.jsonl`]);
});

test('--topic is a usage error on a read-only connection, which would ignore it', async () => {
  const saved = join(directory.path, 'read-only');
  const settings = {
    ...plaintextConnection(cluster.ready.bootstrap).settings,
    kind: 'external',
    readOnly: true,
  } as const;
  mkdirSync(join(saved, 'highwater'), { recursive: true });
  writeFileSync(join(saved, 'highwater', 'workspace.json'), serializeWorkspaceFile({ name: 'live', settings }));
  const result = await runAndCaptureOutput(watch, ['--data', saved, '--topic', 'orders', '--for', '1s', '--yes']);
  expect(result).toMatchObject({ code: 2, stderr: expect.stringMatching(/^--topic needs .* is read-only$/) });
});

test('check --wait does not wait for a permission', async () => {
  const result = await runAndCaptureOutput(check, [...loginAs('viewer'), '--without', 'broker:2', '--wait', '1h']);
  expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('needs Describe on the cluster') });
});
