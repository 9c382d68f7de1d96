import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { summarizePlaywrightReport, summarizeVitestReport } from './test-outcomes.mjs';

const root = resolve('project');
const passing = { fullName: 'holds', status: 'passed', failureMessages: [] };
const file = (status: string, message: string, ...assertionResults: object[]) => ({
  numPassedTests: 1,
  testResults: [{ name: resolve(root, 'main/a.test.ts'), status, message, assertionResults }],
});

test('lists a failed test with its file and cause, without library frames', () => {
  const message = [
    '\u001b[31mAssertionError\u001b[39m: expected 1 to be 2',
    '    at a.test.ts:5:3',
    '    at file:///project/node_modules/vitest/run.js:1:1',
    '    at new Promise (<anonymous>)',
  ].join('\n');
  const report = file('failed', '', passing, { fullName: 'adds', status: 'failed', failureMessages: [message] });
  expect(summarizeVitestReport(report, root)).toEqual({
    passed: 1,
    failures: [{ name: 'main/a.test.ts: adds', cause: ['AssertionError: expected 1 to be 2', 'at a.test.ts:5:3'] }],
  });
});

test('lists the values that differ in a failed assertion', () => {
  const diff = '- Expected\n+ Received\n\n  {\n\u001b[32m-   "most": 0,\u001b[39m\n+   "most": null,\n  }';
  const failed = { fullName: 'counts', status: 'failed', failureMessages: ['no match'], meta: { diff } };
  const [failure] = summarizeVitestReport(file('failed', '', failed), root).failures;
  expect(failure?.cause).toEqual(['no match', '-   "most": 0,', '+   "most": null,']);
});

test("a test that was skipped because a hook failed reports the hook's error", () => {
  const report = file('failed', 'no cluster', { fullName: 'adds', status: 'skipped', failureMessages: [] });
  expect(summarizeVitestReport(report, root).failures).toEqual([
    { name: 'main/a.test.ts: adds', cause: ['no cluster'] },
  ]);
});

test('a skipped test counts as a failure even if its title has a tag', () => {
  const report = file('passed', '', { fullName: 'is slow @extended', status: 'skipped' });
  const { failures } = summarizeVitestReport(report, root, 'linux');
  expect(failures.map(({ name }) => name)).toEqual(['main/a.test.ts: is slow @extended']);
});

test('a test that skips itself is a failure only on Linux, where every test can run', () => {
  const report = file('passed', '', passing, { fullName: 'freezes', status: 'skipped' });
  const counts = (['linux', 'darwin', 'win32'] as const).map(
    (platform) => summarizeVitestReport(report, root, platform).failures.length,
  );
  expect(counts).toEqual([1, 0, 0]);
});

test('a file that fails outside its tests counts as a failure', () => {
  expect(summarizeVitestReport(file('failed', 'no such module', passing), root).failures).toEqual([
    { name: 'main/a.test.ts', cause: ['no such module'] },
  ]);
  expect(summarizeVitestReport(file('passed', '', passing), root).failures).toEqual([]);
});

test('lists failed, flaky and skipped browser tests, including those in nested suites', () => {
  const spec = (title: string, status: string, ...results: object[]) => ({
    file: 'a.spec.ts',
    line: 7,
    title,
    tests: [{ status, results }],
  });
  const inner = { specs: [spec('wavers', 'flaky', { error: { message: 'late' } }, {}), spec('rests', 'skipped')] };
  const specs = [spec('opens', 'expected', {}), spec('closes', 'unexpected', { error: { message: 'still open' } })];
  expect(summarizePlaywrightReport({ stats: { expected: 1 }, suites: [{ specs, suites: [inner] }] })).toEqual({
    passed: 1,
    failures: [
      { name: 'a.spec.ts:7: closes', cause: ['still open'] },
      { name: 'a.spec.ts:7: wavers', cause: ['late'] },
      { name: 'a.spec.ts:7: rests', cause: ['skipped'] },
    ],
  });
});
