import { expect, test } from 'vitest';
import type { DrillVerdict, ElectionRecord, ProducerVerdict } from '../contract/drill-views.ts';
import type { IncidentReport } from '../contract/incident-views.ts';
import { buildDrillResultHeadline } from './verdict-headline.ts';

/**
 * Builds the one-sentence summary of a drill's result and flattens it to `status | sentence | failed assertions`. A
 * colored part of the sentence is written as `[color: text]`, as in `[ok: writes were not blocked]`.
 */
function headline(changes: Partial<DrillVerdict>): string {
  const { status, parts, unmet } = buildDrillResultHeadline({
    passed: true,
    summary: '',
    failure: null,
    expectations: [],
    measures: { lost: 0 },
    producers: [{ producer: 'quick', acks: '1' } as ProducerVerdict],
    groups: [],
    elections: [],
    gaps: [],
    lostRecords: [],
    violations: [],
    questions: [],
    ...changes,
  });
  const sentence = parts.map(({ text, tone }) => (tone === 'muted' ? text : `[${tone}: ${text}]`)).join('');
  return [status, sentence, ...unmet].join(' | ');
}

test("a drill's summary sentence shows lost records in red even if the drill expected the loss and passed", () => {
  const measures = { lost: 61, 'lost.quick': 61, 'lost.safe': 0 };
  const sentence = '[lost: Producer “quick” (acks=1) lost 61 acknowledged records], and [ok: writes were not blocked].';
  const expecting = (measure: 'lost.quick' | 'lost.safe') => [
    { measure, actual: measures[measure], expected: '', passed: true },
  ];
  expect(headline({ measures, expectations: expecting('lost.quick') })).toBe(`As expected | ${sentence}`);
  expect(headline({ measures, expectations: expecting('lost.safe') })).toBe(`Passed despite a loss | ${sentence}`);
});

test('the headline shows an outage in amber and names the new leader of a single partition', () => {
  const gaps = [{ client: 'quick', kind: 'writes', partition: 'payments-0', fromMs: 500, toMs: 40_000 }] as const;
  const elections = [{ of: 'payments-0', leader: 2, decidedAtMs: 1500 } as ElectionRecord];
  expect(headline({ measures: { lost: 0, writesUnavailableMs: 39_500 }, gaps, elections })).toBe(
    'No expectations | [degraded: Writes to 1 partition were blocked for 39.5 s during the failover to broker 2], and [ok: no acknowledged record was lost].',
  );
  const twoPartitions = [...gaps, { ...gaps[0], partition: 'payments-1' }];
  expect(headline({ measures: { lost: 0, writesUnavailableMs: 39_500 }, gaps: twoPartitions, elections })).toContain(
    'Writes to 2 partitions were blocked for up to 39.5 s during the failover]',
  );
});

test("a drill's summary sentence reports unmeasured losses as unmeasured, not as zero", () => {
  expect(headline({ measures: { lost: null } })).toContain('| Losses were not measured');
  expect(headline({ passed: false, failure: 'the run was stopped' })).toBe(
    'Failed | [lost: The run did not finish: the run was stopped].',
  );
});

test('the headline of a failed drill starts with the first failed expectation, and lists the others', () => {
  const expectations = [
    { measure: 'elections', expected: 'at least 1', actual: 0, passed: false },
    { measure: 'skipped', expected: '0', actual: 2, passed: false },
  ];
  expect(headline({ passed: false, expectations })).toBe(
    'Failed | [lost: Partition elections: 0, expected at least 1]; [ok: no acknowledged record was lost], and ' +
      '[ok: writes were not blocked]. | Never processed by the group: 2, expected 0',
  );
});

test('a failed expectation does not repeat a figure that the headline reports', () => {
  const measures = { lost: 322, 'lost.quick': 322, 'failed.quick': 4, failed: 4 };
  const fails = (measure: string, expected: string, actual: number) => ({
    passed: false,
    expectations: [{ measure, expected, actual, passed: false }],
  });
  expect(headline({ ...fails('lost', '0', 322), measures })).toBe(
    'Failed | [lost: Producer “quick” (acks=1) lost 322 acknowledged records (expected 0)], and [degraded: it gave up on 4 records].',
  );
  expect(headline({ ...fails('failed.quick', '0', 4), measures })).toBe(
    'Failed | [lost: Producer “quick” gave up on 4 records (expected 0)], and [lost: it lost 322 acknowledged records].',
  );
  expect(headline(fails('lost', 'at least 1', 0))).toBe(
    'Failed | [lost: No acknowledged record was lost (expected at least 1)], and [ok: writes were not blocked].',
  );
  expect(
    headline({
      ...fails('writesUnavailableMs', 'at most 500 ms', 900),
      measures: { lost: 0, writesUnavailableMs: 900 },
    }),
  ).toBe(
    'Failed | [lost: Writes were blocked for 900 ms (expected at most 500 ms)], and [ok: no acknowledged record was lost].',
  );
});

test("an incident's headline names the cause and the time that the clients needed to recover", () => {
  const times = { brokeAtMs: 0, feltAtMs: 100, wellAtMs: 8100, onCall: { diagnosedAtMs: 5000 } };
  const incident = { cause: 'broker-hangs', at: ['3'], ...times } as unknown as IncidentReport;
  expect(headline({ incident })).toBe(
    'Found and fixed | Broker 3 is hung, and [degraded: the clients needed 8.1 s to recover].',
  );
});

test('late acknowledgements are reported as slow writes, with the number of partitions', () => {
  const gap = { client: 'shop', kind: 'writes', partition: 'orders-0', fromMs: 0, toMs: 14_100 } as const;
  const producers = [{ producer: 'shop', failed: 0, latencyMaxMs: 900, unavailableMs: 14_100 } as ProducerVerdict];
  const gaps = [gap, { ...gap, partition: 'orders-3', toMs: 9000 }];
  expect(headline({ measures: { lost: 0, writesUnavailableMs: 14_100 }, gaps, producers })).toContain(
    'Writes to 2 partitions were slow for up to 14.1 s',
  );
});

test('the headline is not green if a program produced no results or a partition was offline', () => {
  const measures = {
    handled: 90,
    recordsLost: 0,
    resultsUnavailableMs: 26_000,
    'resultsUnavailableMs.invoicer': 26_000,
  };
  expect(headline({ producers: [], measures: { ...measures, offlineMs: 17_000 } })).toBe(
    'No expectations | [degraded: “invoicer” produced no results for 26.0 s], [degraded: a partition was offline for 17.0 s], and [ok: no record was lost].',
  );
});

test('the headline of an unfinished run has only the first line of the failure', () => {
  expect(headline({ failure: 'the program exited with code 1\nits last output:\n  at main (service.js:3)' })).toBe(
    'Failed | [lost: The run did not finish: the program exited with code 1].',
  );
});

test.each([
  [1200, '[degraded: writes of “in-three” were blocked for 1.2 s], and [ok: no acknowledged record was lost]'],
  [0, '[ok: no acknowledged record was lost], and [ok: writes of “in-three” were not blocked]'],
])('a drill that contrasts two producers reports both pauses if the shorter one is %i ms', (unavailableMs, clause) => {
  const producers = [
    { producer: 'in-two', failed: 0, unavailableMs: 9700 },
    { producer: 'in-three', failed: 0, unavailableMs },
  ] as ProducerVerdict[];
  const measure = 'writesUnavailableMs.in-two';
  const expectations = [{ measure, expected: 'at least 6,000 ms', actual: 9700, passed: true }];
  expect(headline({ producers, expectations, measures: { lost: 0, [measure]: 9700 } })).toContain(
    `[degraded: Writes of “in-two” were blocked for 9.7 s], ${clause}.`,
  );
});
