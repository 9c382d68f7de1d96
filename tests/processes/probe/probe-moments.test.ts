// Tests each way in which the probe disturbs a program, on one shared cluster. recorded-probes/ has the programs that
// meet the same faults and differ only in their verdict.

import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runFaultTrial } from '../../../main/drills/program-under-test/faults/fault-trial.ts';
import { generateDrillForFirstBug } from '../../../main/probe/generate-drill.ts';
import type { ProbeRun } from '../../../main/probe/probe-run.ts';
import { probeReportText } from '../../../main/probe/report-text.ts';
import { createTemporaryDirectory } from '../../support/cluster.ts';
import { pathOfProgram, planProgram, shareProbedCluster } from './probed-cluster.ts';

const { probe, withProgram, listFaults } = shareProbedCluster();
const directory = createTemporaryDirectory();
afterAll(directory.remove);

test('a pool of workers that commits past a held write loses records', async () => {
  const report = await probe(planProgram('service', ['pool']), 'killed after it committed');
  expect(report).toMatchObject({ outcome: 'broken', findings: [{ cause: 'commits-first', moments: [0] }] });
  expect(report.moments).toMatchObject([{ outcome: 'broken', stoodStill: false }]);
  expect(report.moments[0]?.lost).toBeGreaterThan(0);
  expect(report.findings[0]?.advice).toContain('commit only up to the oldest unfinished record');
});

test('a program that starts from the beginning after a restart passes with a warning', async () => {
  const report = await probe(planProgram('service', ['rewinds']), 'killed before it commits');
  expect(report).toMatchObject({ outcome: 'passed', warnings: [{ cause: 'replay', moments: [0] }] });
});

test('a status topic is not required as a result, and the pass states that only ids were counted', async () => {
  const report = await probe(planProgram('job', ['status-topic']), 'killed before it commits');
  expect(probeReportText(report)).toContain('Only ids were counted');
  expect(report.outcome).toBe('passed');
});

test('a verify command passes a balance that skips redelivered orders', async () => {
  const file = join(directory.path, 'balance.json');
  const verify = ['node', pathOfProgram('job'), 'verify', file, '{inputs}'];
  const plan = planProgram('job', ['balance-once', file], { to: null, verify });
  const report = await probe(plan, 'killed before it commits');
  expect(probeReportText(report)).toContain('The verify command passed');
  expect(report.outcome).toBe('passed');
});

test('a verify command that cannot fail is refused', async () => {
  const args = ['balance-again', join(directory.path, 'state.json')];
  const plan = planProgram('job', args, { to: null, verify: ['node', '-e', ''] });
  expect(await probe(plan, 'killed before it commits')).toMatchObject({
    outcome: 'undecided',
    failure: expect.stringContaining('the verify command cannot fail'),
  });
});

test('a crash on a null value is a warning, and the probe skips that record before the next moment', async () => {
  const estimates: (string | undefined)[] = [];
  const report = await probe(planProgram('log-reader', ['decodes-nulls']), 'null', {
    onProgress: ({ estimate }) => estimates.push(estimate),
  });
  expect(estimates).toContainEqual(expect.stringContaining('The 2 selected moments need about'));
  expect(report.warnings).toMatchObject([{ cause: 'null-record', why: expect.stringContaining('TypeError') }]);
  expect(report.moments).toMatchObject(
    ['null-value', 'null-key'].map((disturbance) => ({
      moment: { disturbance },
      warnings: [{ text: 'kept exiting' }],
    })),
  );
  expect(report.outcome).toBe('passed');
});

test('a service that abandons a poll at a malformed record is broken, and the finding reports how long the probe waited', async () => {
  const report = await probe(planProgram('log-reader', ['drops-poll']), 'poison');
  const why = expect.stringMatching(/missing after [\d.]+ s\. To wait longer, use --only ".+" --for 10m/);
  expect(report).toMatchObject({ outcome: 'broken', findings: [{ cause: 'drops-batch', why }] });
  expect(report.moments[0]?.lost).toBeGreaterThanOrEqual(4);
});

test('a service that loses valid records twice at an advisory moment is broken', async () => {
  const report = await probe(planProgram('log-reader', ['drops-poll']), 'null value');
  expect(report).toMatchObject({ outcome: 'broken', findings: [{ cause: 'drops-batch' }], warnings: [] });
  expect(report.moments).toMatchObject([{ attempts: 2, failedAttempts: 2 }]);
});

test('a committed record whose dead letter the broker refused is lost', async () => {
  const report = await probe(planProgram('log-reader', ['loses-dead-letter']), 'poison');
  const why = expect.stringMatching(/to orders-\d+-dlq with MESSAGE_TOO_LARGE/);
  expect(report).toMatchObject({ outcome: 'broken', findings: [{ cause: 'refused-dead-letter', why }] });
});

test('a reader of uncommitted records gets only a note, which its drill turns into an expectation', async () => {
  const plan = planProgram('log-reader', ['reads-uncommitted']);
  const report = await probe(plan, 'an aborted batch');
  expect(report).toMatchObject({ outcome: 'passed', warnings: [], notes: [{ cause: 'aborted' }] });
  expect(generateDrillForFirstBug(report, plan, 2)).toMatch(/by: aborted\n[^]*abortedHandled: 0\n/);
});

test('aborting a probe removes the faults that it injected into the running cluster', async () => {
  let run: ProbeRun | null = null;
  let tried = 0;
  await probe(planProgram('service', ['writes-first']), 'commits its offsets', {
    onStart: (started) => (run = started),
    observer: {
      onTrialStart: () => {
        tried += 1;
        run?.abort();
      },
      poll: () => undefined,
      onTrialEnd: () => undefined,
    },
  });
  expect(tried).toBe(1);
  expect(listFaults()).toEqual([]);
});

test('the time limit ends a moment that is in progress, and the verdict names a longer limit', async () => {
  // This moment alone takes 12 s.
  expect(await probe(planProgram('log-reader', ['sound']), 'all its writes fail', { forMs: 10_000 })).toMatchObject({
    outcome: 'undecided',
    moments: [],
    failure: expect.stringMatching(/^time ran out before the program was disturbed: use --for \d+m/),
  });
});

// The remaining tests move leaders and restart brokers, so they come last.
test.each(['its Produce request is lost, then the retry', 'the leader moves before it reads'])(
  'a sound program passes without a warning if %s',
  async (only) => {
    expect(await probe(planProgram('service', ['writes-first']), only)).toMatchObject({
      outcome: 'passed',
      moments: [{ outcome: 'sound' }],
      warnings: [],
    });
  },
);

test('a trial finds that a program stalls after a rolling restart, and works again once it is restarted', async () => {
  // The program never recovers by itself, so the short limit cannot change the result.
  const stallMs = 3000;
  const trial = await withProgram({ plan: planProgram('service', ['stalls']), countsDuplicates: false }, (program) =>
    runFaultTrial(program, { disturbance: 'rolling', api: 'Fetch', when: 'after' }, false, stallMs),
  );
  expect(trial).toMatchObject({ hasStalled: true, isRareStall: false, isHealthy: true, inconclusiveReason: null });
  expect(trial.count().lost).toEqual([]);
  expect(trial.longestPauseMs).toBeGreaterThan(stallMs);
  expect(trial.trace?.summary).toMatch(/^After .*, it /);
});
