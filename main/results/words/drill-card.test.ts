import { expect, test } from 'vitest';
import type { DrillVerdict } from '../../contract/drill-views.ts';
import { exactly, none, unknown, type Interval } from '../../core/interval.ts';
import { buildDrillCard } from './drill-card.ts';
import { formatFigure, listFoldedRows } from './result-card.ts';

const verdictOf = (changes: Partial<DrillVerdict>): DrillVerdict => ({
  passed: true,
  summary: '',
  failure: null,
  measures: { lost: 0 },
  expectations: [],
  producers: [],
  groups: [],
  elections: [],
  gaps: [],
  lostRecords: [],
  violations: [],
  questions: [],
  ...changes,
});

function cardWithUserLoss(lost: Interval, changes: Partial<DrillVerdict> = {}) {
  const client = {
    name: 'shop',
    role: 'producer',
    pauseMs: exactly(1200),
    failed: 0,
    rejected: none,
    retried: 0,
    lost,
    duplicated: none,
  } as const;
  return buildDrillCard(
    verdictOf({ ...changes, userImpact: { summary: 'The summary.', lost, topics: [], clients: [client] } }),
  );
}

test('the user’s own clients get rows, and the card is green only if none of their records can be lost', () => {
  const { tables, tone } = cardWithUserLoss(exactly(7));
  expect(tables.map(({ title, rows }) => [title, rows[0]?.figures.map(formatFigure)])).toEqual([
    ['Your producer', ['7', '0', '0', '1.2 s']],
  ]);
  expect(tone).toBe('lost');
  expect(cardWithUserLoss(unknown).tone).not.toBe('ok');
  expect(cardWithUserLoss(none).remarks).toEqual([{ sentence: 'The summary.', tone: 'ok' }]);
});

test('a stopped run opens with the user’s losses, if there can be any', () => {
  const stopped = { passed: false, isStopped: true, failure: 'the run was stopped' };
  const stop = 'The run was stopped before it finished.';
  expect(cardWithUserLoss(exactly(6), stopped)).toMatchObject({ headline: 'The summary.', tone: 'lost', cause: stop });
  expect(cardWithUserLoss(unknown, stopped)).toMatchObject({ headline: 'The summary.', tone: 'degraded' });
  expect(cardWithUserLoss(none, stopped)).toMatchObject({ headline: stop, remarks: [{ sentence: 'The summary.' }] });
});

test('a client whose losses are unknown has a gray bar, and is not folded with the unaffected ones', () => {
  const entries = ['a', 'b', 'c', 'd', 'e'].flatMap((client) =>
    ['lost', 'duplicated', 'reordered', 'writesUnavailableMs'].map((measure) => [`${measure}.${client}`, 0] as const),
  );
  const { tables } = buildDrillCard(
    verdictOf({ measures: { ...Object.fromEntries(entries), 'acknowledged.a': 9, 'lost.a': null } }),
  );
  const row = tables[0]?.rows[0];
  expect([row?.figures[0]?.text, row?.bar?.parts.map(({ tone }) => tone)]).toEqual(['unknown', ['muted']]);
  expect(listFoldedRows(tables).map(({ client }) => client)).toEqual(['b', 'c', 'd', 'e']);
});

test('a stopped run is shown as neither passed nor failed', () => {
  const { headline, tone, status } = buildDrillCard(
    verdictOf({ passed: false, failure: 'the run was stopped', isStopped: true }),
  );
  expect([headline, tone, status]).toEqual(['The run was stopped before it finished.', 'degraded', undefined]);
  expect(buildDrillCard(verdictOf({ passed: false, failure: 'any text', isStopped: true })).headline).toBe(headline);
  expect(buildDrillCard(verdictOf({ passed: false, failure: 'no leader within 30 s' })).status?.text).toBe('Failed');
});

test('a pause of a group, and a producer’s pause below the threshold, explain how they are counted', () => {
  const measures = { 'writesUnavailableMs.a': 148, 'writesUnavailableMs.b': 250, 'readsUnavailableMs.g': 6000 };
  const { tables } = buildDrillCard(verdictOf({ measures }));
  const [short, long, group] = tables.flatMap(({ rows }) => rows.map(({ figures }) => figures.at(-1)?.cause ?? ''));
  expect(short).toContain('began before the first fault');
  expect(long).not.toContain('began before the first fault');
  expect(group).toContain('only while records are waiting');
});

test('a result names the partitions that paused for less time than the longest', () => {
  const gaps = [45_000, 22_000, 21_000].map(
    (toMs, index) => ({ client: 'g', kind: 'reads', partition: `t-${index}`, fromMs: 0, toMs }) as const,
  );
  const { headline, cause } = buildDrillCard(
    verdictOf({ measures: { lost: 0, 'readsUnavailableMs.g': 45_000 }, gaps }),
  );
  expect(headline).toBe('No record was lost.');
  expect(cause).toMatch(/paused on t-0 for 45(\.0)? s\. “g” was also paused on t-1 and t-2 for up to 22(\.0)? s/);
});
