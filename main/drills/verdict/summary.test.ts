import { expect, test } from 'vitest';
import type { ProducerVerdict } from '../../contract/drill-views.ts';
import { checkExpectation } from './expectations.ts';
import { summarizeVerdict } from './summary.ts';

const producer: ProducerVerdict = {
  producer: 'shop',
  preset: 'durable',
  acks: 'all',
  isSlow: false,
  sent: 705,
  acknowledged: 705,
  failed: 0,
  failedButWritten: 0,
  lost: 0,
  duplicated: 0,
  reordered: 0,
  latencyP50Ms: 2,
  latencyP99Ms: 9,
  latencyMaxMs: 12,
  unavailableMs: 0,
};
const summary = (measures: Readonly<Record<string, number | null>>, ...expected: [string, number][]) =>
  summarizeVerdict(
    null,
    [producer],
    expected.map(([measure, bound]) => checkExpectation(measure, bound, measures)),
    null,
    measures,
  );

test('mentions records that consumers skipped or duplicated, even if the logs are complete', () => {
  expect(summary({ skipped: 98, 'skipped.mailer': 98, 'skipped.audit': 0 })).toBe(
    'No expectations: group “mailer” never processed 98 records; 705 acknowledged, 0 lost, 0 duplicated, 0 reordered.',
  );
  expect(
    summary({ 'copiesDuplicated.least': 1, 'copiesLost.most': 7, 'crashes.billing': 1, 'overtaken.x': null }),
  ).toBe(
    'No expectations: copier “most” never copied 7 records; 705 acknowledged, 0 lost, 0 duplicated, 0 reordered; billing: 1 crash; least: 1 extra copy.',
  );
});

test('the summary reports "As expected" only if the drill has an expectation', () => {
  const measures = { 'workedAgain.billing': 35 };
  expect(summary(measures)).toMatch(/^No expectations: copier “billing” repeated its work for 35 records; 705 /);
  expect(summary(measures, ['workedAgain.billing', 35])).toMatch(/^As expected: /);
});

test('the summary starts with the actual and the expected value of each failed expectation', () => {
  expect(summary({ skipped: 98 }, ['skipped', 0])).toBe(
    'Never processed by the group: 98, expected 0; 705 acknowledged, 0 lost, 0 duplicated, 0 reordered.',
  );
});

test('the summary states a pause once, and counts the failed expectations after the first two', () => {
  const measures = { resultsUnavailableMs: 17_327, offlineMs: 10_182, electionMs: 11_365, isrRecoveryMs: 21_112 };
  expect(summary(measures, ...Object.keys(measures).map((name): [string, number] => [name, 0]))).toBe(
    'Longest time with input and no result: 17,327 ms, expected 0 ms; ' +
      'Longest time without a working leader: 10,182 ms, expected 0 ms; 2 more expectations failed; 705 acknowledged, 0 lost, 0 duplicated, 0 reordered.',
  );
});
