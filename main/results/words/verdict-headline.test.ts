import { expect, test } from 'vitest';
import type { DrillVerdict, ProducerVerdict } from '../../contract/drill-views.ts';
import type { Episode } from '../../contract/episode-views.ts';
import type { IncidentReport } from '../../contract/incident-views.ts';
import { buildDrillResultHeadline, type ResultLead } from './verdict-headline.ts';

const quick = { producer: 'quick', acks: '1', failed: 0, unavailableMs: 0 } as ProducerVerdict;

/** Flattens a headline to `status | tone | sentence | other lines | failed expectations`. */
function headline(changes: Partial<DrillVerdict>, lead?: ResultLead): string {
  const verdict = {
    passed: true,
    summary: '',
    failure: null,
    expectations: [],
    measures: { lost: 0, writesUnavailableMs: 0 },
    producers: [quick],
    groups: [],
    elections: [],
    gaps: [],
    lostRecords: [],
    violations: [],
    questions: [],
    ...changes,
  };
  const { status, tone, sentence, others, unmet } = buildDrillResultHeadline(verdict, lead);
  return [status, tone, sentence, ...others.map((each) => each.sentence), ...unmet].join(' | ');
}

const fails = (measure: string, expected: string, actual: number) => ({
  passed: false,
  expectations: [{ measure, expected, actual, passed: false }],
});

test('a loss is red under any status, and a run without expectations has not passed', () => {
  const measures = { lost: 61, 'lost.quick': 61, 'lost.safe': 0 };
  const sentence = 'lost | Producer “quick” (acks=1) lost 61 acknowledged records.';
  const expecting = (measure: 'lost.quick' | 'lost.safe') => [
    { measure, actual: measures[measure], expected: '', passed: true },
  ];
  expect(headline({ measures, expectations: expecting('lost.quick') })).toBe(`As expected | ${sentence}`);
  expect(headline({ measures, expectations: expecting('lost.safe') })).toBe(`Passed despite a loss | ${sentence}`);
  expect(headline({ measures })).toBe(`Finished | ${sentence}`);
});

test('a headline states only the longest pause, and late acknowledgements are not a pause', () => {
  const gap = { client: 'quick', kind: 'writes', partition: 'payments-0', fromMs: 500, toMs: 40_000 } as const;
  const producer = { ...quick, unavailableMs: 39_500 };
  const paused = { measures: { lost: 0, 'writesUnavailableMs.quick': 39_500 }, producers: [producer] };
  expect(headline({ ...paused, gaps: [gap, { ...gap, partition: 'payments-1', toMs: 2000 }] })).toBe(
    'Finished | degraded | Producer “quick” was paused on payments-0 for 39.5 s. | No acknowledged record was lost.',
  );
  expect(headline({ ...paused, gaps: [gap, { ...gap, partition: 'payments-1' }] })).toContain('on 2 partitions');
  expect(headline({ ...paused, producers: [{ ...producer, isSlow: true }] })).toContain('slowed down for 39.5 s');
});

test('unmeasured losses are not reported as zero', () => {
  expect(headline({ measures: { lost: null } })).toBe('Finished | muted | Losses were not measured.');
  expect(headline({ measures: { lost: null, 'failed.quick': 2 } })).toContain('| Losses were not measured.');
});

test('neither good news nor an assertion is the headline of a failed drill', () => {
  expect(headline(fails('elections', 'at least 1', 0))).toBe(
    'Failed | lost | The run did not meet the drill’s expectations. | ' +
      'No acknowledged record was lost, and writes were not paused. | Partition elections: 0, expected at least 1',
  );
});

test('the effect that failed an expectation leads, and the others follow', () => {
  const measures = { lost: 322, 'lost.quick': 322, 'failed.quick': 4, failed: 4 };
  expect(headline({ ...fails('failed', '0', 4), measures })).toContain(
    '| Producer “quick” gave up on 4 records. | Producer “quick” (acks=1) lost 322 acknowledged records. |',
  );
});

test('a requested sentence leads only if the run shows its effect', () => {
  const lead = { sentence: '“reader” cannot commit its offsets.', measure: 'commitsUnavailableMs.reader' };
  expect(headline({ measures: { lost: 0, [lead.measure]: 18_200 } }, lead)).toContain(
    `degraded | ${lead.sentence} | This lasted 18.2 s. | No acknowledged record was lost.`,
  );
  expect(headline({}, lead)).not.toContain('reader');
});

test("an incident's headline names the cause and the time that the clients needed to recover", () => {
  const times = { brokeAtMs: 0, feltAtMs: 100, wellAtMs: 8100, onCall: { diagnosedAtMs: 5000 } };
  const incident = { cause: 'broker-hangs', at: ['3'], ...times } as unknown as IncidentReport;
  expect(headline({ incident })).toBe(
    'Found and fixed | degraded | Broker 3 is hung, and the clients needed 8.1 s to recover.',
  );
});

test('the headline is not green if a program produced no results or a partition was offline', () => {
  const measures = { handled: 90, recordsLost: 0, offlineMs: 17_000 };
  expect(headline({ producers: [], measures })).toContain('degraded | A partition was offline for 17.0 s.');
  expect(headline({ producers: [], measures: { ...measures, 'resultsUnavailableMs.invoicer': 26_000 } })).toBe(
    'Finished | degraded | “invoicer” was paused for 26.0 s. | No record was lost.',
  );
});

test('the headline of an unfinished run has only the first line of the failure', () => {
  expect(headline({ failure: 'the program exited with code 1\nits last output:\n  at main (service.js:3)' })).toBe(
    'Failed | lost | The run did not finish: the program exited with code 1.',
  );
});

test('duplicates are as expected if the drill demands them, but not if it only limits them', () => {
  const measures = { lost: 0, 'duplicated.quick': 5 };
  const expectation = { measure: 'duplicated.quick', actual: 5, expected: '', passed: true };
  expect(headline({ measures, expectations: [expectation] })).toMatch(/^As expected/);
  expect(headline({ measures, expectations: [{ ...expectation, isUpperBound: true }] })).toMatch(/^Passed/);
});

test('a later slowdown neither hides the pause after a kill nor is attributed to the kill', () => {
  const pause = { client: 'quick', kind: 'writes', partition: 't-0', fromMs: 1225, toMs: 2235, isSlow: false } as const;
  const failures = [{ kind: 'killed', brokerId: 1, atMs: 1282, repairedAtMs: 3818 }];
  const run = {
    measures: { lost: 0, 'writesUnavailableMs.quick': 1600 },
    producers: [{ ...quick, unavailableMs: 1600, isSlow: true }],
    gaps: [pause, { ...pause, fromMs: 4900, toMs: 6500, isSlow: true }],
    episodes: [{ failures } as unknown as Episode],
  };
  const paused = 'Producer “quick” was paused on t-0 for 1.0 s';
  const slowed = 'Producer “quick” was slowed down for 1.6 s.';
  const safe = 'No acknowledged record was lost.';
  expect(headline(run)).toBe(`Finished | degraded | ${paused} after broker 1 was killed. | ${safe} | ${slowed}`);
  expect(headline({ ...run, ...fails('writesUnavailableMs', 'at most 1,500 ms', 1600) })).toContain(
    `Failed | degraded | ${slowed} | ${safe} | ${paused} after broker 1 was killed.`,
  );
});

const emptyVerdict = {
  passed: true,
  summary: '',
  failure: null,
  expectations: [],
  producers: [],
  groups: [],
  elections: [],
  gaps: [],
  lostRecords: [],
  violations: [],
  questions: [],
};

test('a headline names every client that had the same result', () => {
  const measures = { lost: 0, 'deliveredAgain.a': 5, 'deliveredAgain.b': 5, 'deliveredAgain.c': 4 };
  const { sentence, cause, others } = buildDrillResultHeadline({ ...emptyVerdict, measures });
  expect([sentence, cause]).toEqual(['Group “a” read 5 records again.', 'Group “b” had the same result.']);
  expect(others.map((each) => each.sentence)).toEqual(['No record was lost.', 'Group “c” read 4 records again.']);
});

test('a verdict explains why it names no trigger if several failures overlapped', () => {
  const measures = { lost: 0, 'readsUnavailableMs.a': 5000 };
  const listNotes = (key: string) =>
    buildDrillResultHeadline({ ...emptyVerdict, measures, suspects: { [key]: { atMs: [1, 2], blame: 'none' } } }).notes;
  expect(listNotes('readsUnavailableMs.a')).toEqual([expect.stringContaining('Several failures overlapped')]);
  expect(listNotes('*')).toEqual([]);
});
