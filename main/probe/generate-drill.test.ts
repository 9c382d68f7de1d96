import { expect, test } from 'vitest';
import type { ProbeReport } from '../contract/probe-views.ts';
import { planDrill } from '../drills/planning/plan-drill.ts';
import { generateDrillForFirstBug } from './generate-drill.ts';
import { createProgramPlan } from '../drills/program-under-test/program-plan.ts';
import { renderProbeReportHtml } from './report-html.ts';
import { probeReportText } from './report-text.ts';

const plan = createProgramPlan('program', {
  command: ['node', 'service.js', '{bootstrap}', 'a: "b" # c'],
  env: { MODE: 'yes', LEVEL: '1' },
  from: 'Orders.v1',
  to: 'invoices_1',
  match: 'value.for',
  reset: ['rm', '-f', 'x.db'],
  key: 'order-{id}',
  headers: { type: 'Order' },
  ids: 'uuid',
  schema: 'order.proto',
  message: 'Order',
  file: 'highwater.yaml',
  port: 29_092,
  registryPort: 28_081,
});

const result = {
  outcome: 'sound',
  attempts: 1,
  elapsedMs: 900,
  records: 30,
  lost: 0,
  twice: 0,
  outOfOrder: 0,
  slowestMs: 700,
  stoodStill: false,
  ended: 0,
  lastWords: null,
  examples: [],
  cause: null,
} as const;

const report: ProbeReport = {
  command: plan.command,
  from: plan.from,
  to: plan.to,
  promise: 'at-least-once',
  clients: ['kafkajs'],
  inputs: plan.inputs,
  outputs: plan.outputs,
  passed: false,
  outcome: 'broken',
  warnings: [],
  notes: [],
  failure: null,
  startedWallMs: 0,
  elapsedMs: 20_000,
  conversation: [
    { api: 'JoinGroup', subject: 'billing', count: 2, phase: 'start' },
    { api: 'OffsetCommit', subject: 'billing: Orders.v1-0', count: 40, phase: 'work' },
  ],
  moments: [
    { ...result, moment: { disturbance: 'drop', api: 'OffsetCommit', when: 'before' } },
    {
      ...result,
      moment: { disturbance: 'kill', api: 'JoinGroup', when: 'after' },
      outcome: 'broken',
      lost: 2,
      cause: 'commits-first',
      examples: [
        { id: '<record-7>', topic: plan.from, partition: 1, offset: 3, copies: 0, expected: 1, handledMs: null },
      ],
    },
  ],
  notTried: [{ disturbance: 'late', api: 'OffsetCommit', when: 'before' }],
  findings: [
    {
      cause: 'commits-first',
      title: 'It commits before it writes',
      why: 'Because.',
      advice: 'Change it.',
      moments: [1],
    },
  ],
};

test('generates a valid drill file that reproduces the first bug in the report', () => {
  const drill = planDrill(generateDrillForFirstBug(report, plan, 2) ?? '', 'found.yaml');
  expect(drill.programs).toEqual([{ ...plan, env: {}, variables: ['MODE', 'LEVEL'] }]);
  expect(drill.steps.map(({ action }) => action)).toEqual([
    {
      kind: 'disturb',
      program: 'program',
      moment: { disturbance: 'kill', api: 'JoinGroup', when: 'after' },
      isAtStart: true,
      tries: 16,
      until: 'recordsLost',
    },
  ]);
  expect(drill.expectations.map(({ measure }) => measure)).toEqual(['recordsLost', 'standstills']);
  expect(generateDrillForFirstBug({ ...report, findings: [] }, plan, 2)).toBeNull();
});

test('text and HTML reports include each finding with its advice, and the number of untried faults', () => {
  const text = probeReportText(report);
  const html = renderProbeReportHtml(report);
  for (const each of [text, html]) {
    expect(each).toContain('It commits before it writes');
    expect(each).toContain('Change it.');
    expect(each).toContain('1 of 2 moments break at-least-once.');
    expect(each).toContain('1 more moment was not tried.');
  }
  expect(html).toContain('&lt;record-7&gt;');
  expect(html).not.toContain('<record-7>');
  expect(html).toContain('killed after the request: 2 missing');
});

test('the HTML report labels a fault test as passed if the delivery guarantee held', () => {
  expect(renderProbeReportHtml(report)).toContain('>passed</span>');
});
