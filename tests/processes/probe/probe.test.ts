// The journeys of `highwater probe`, each with its own cluster. guides.test.ts has the main one, from an early commit to
// a saved drill that passes after the fix. probe-moments.test.ts has the other faults, on a shared cluster.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import type { ProbeReport } from '../../../main/contract/probe-views.ts';
import { createTemporaryDirectory, runHighwaterCli } from '../../support/cluster.ts';
import { pathOfProgram } from './probed-cluster.ts';

const directory = createTemporaryDirectory();
afterAll(directory.remove);
const topics = ['--in', 'orders', '--out', 'invoices'];

const probeService = (variant: string, ...options: string[]) =>
  runHighwaterCli('probe', ...topics, ...options, '--', 'node', pathOfProgram('service'), '{bootstrap}', variant);

test('`highwater probe` finds that a program that writes its output before committing offsets is at-least-once', async () => {
  const { code, stdout, stderr } = await probeService('writes-first', '--only', 'commits its offsets', '--json');
  expect(stderr).toMatch(/The \d+ selected moments need about/);
  const report = JSON.parse(stdout) as ProbeReport;
  const notes = JSON.stringify(
    report.moments.map(({ moment, outcome, note, lastWords }) => [moment, outcome, note, lastWords]),
  );
  expect(report, notes).toMatchObject({ passed: true, failure: null, findings: [] });
  expect(code).toBe(0);
});

test('`highwater probe` reports why a program could not be started', async () => {
  const { code, stdout } = await runHighwaterCli('probe', ...topics, '--', 'no-such-program');
  expect(stdout).toContain('the program could not be started: spawn no-such-program ENOENT');
  expect(code).toBe(3);
});

test('an exit after a retriable error is a warning, which fails a strict probe and its saved drill', async () => {
  const drill = join(directory.path, 'found.yaml');
  const options = [
    '--only',
    'Produce request gets NOT_LEADER',
    '--strict',
    '--env',
    'SHOP_SECRET=made-up',
    '--save',
    drill,
  ];
  const { code, stdout } = await probeService('gives-up', ...options);
  expect(stdout).toMatch(/^! .* warning: it exited/);
  expect(stdout).toMatch(
    /^Warning: it exits after a fault that clients should survive\.$[^]*^Kept at-least-once .*\.$/m,
  );
  expect(code).toBe(1);
  expect(readFileSync(drill, 'utf8')).not.toContain('made-up');
  vi.stubEnv('SHOP_SECRET', 'made-up');
  expect(await runHighwaterCli('drill', 'run', drill)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('exits: 1'),
  });
});

test('a probe’s report has no value of a variable that the program prints', async () => {
  const script = 'console.error("Error: bad password", process.env.DB_PASSWORD); process.exit(1)';
  const options = [...topics, '--json', '--env', 'DB_PASSWORD=made-up'];
  const { stdout, stderr } = await runHighwaterCli('probe', ...options, '--', 'node', '-e', script);
  expect(stdout).toContain('bad password ${DB_PASSWORD}');
  expect(stdout + stderr).not.toContain('made-up');
});

test('`highwater probe --verify` fails a balance that adds redelivered orders again', async () => {
  const [job, file] = [pathOfProgram('job'), join(directory.path, 'state.json')];
  const verify = `node '${job}' verify '${file}' {inputs}`;
  const args = ['--in', 'orders', '--only', 'killed before it commits', '--verify', verify];
  expect(
    await runHighwaterCli('probe', ...args, '--', 'node', job, '{bootstrap}', 'balance-again', file),
  ).toMatchObject({ code: 1, stdout: expect.stringMatching(/wrong after a fault[^]*the balance is \d+/) });
});

test('`highwater probe --check` passes a sound program, and finds a loss even if the file holds an earlier run’s results', async () => {
  const [ledger, file] = [pathOfProgram('ledger'), join(directory.path, 'rows')];
  const args = ['--in', 'orders', '--check', `cat '${file}'`, '--only', 'killed after it committed', '--json'];
  const probeLedger = async (commits: 'before' | 'after'): Promise<unknown> => {
    const command = ['node', ledger, '{bootstrap}', file, commits];
    const { code, stdout } = await runHighwaterCli('probe', ...args, '--strict', '--', ...command);
    return { ...(JSON.parse(stdout) as ProbeReport), code };
  };
  expect(await probeLedger('after')).toMatchObject({
    code: 0,
    outcome: 'passed',
    passed: true,
    failure: null,
    findings: [],
  });
  expect(await probeLedger('before')).toMatchObject({
    code: 1,
    outcome: 'broken',
    passed: false,
    findings: [{ cause: 'commits-first' }],
  });
});
