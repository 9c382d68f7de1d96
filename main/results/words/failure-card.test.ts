import { expect, test } from 'vitest';
import type { ClientResult } from '../../contract/episode-views.ts';
import { atLeast, between, exactly, none, unknown, upTo, type Interval } from '../../core/interval.ts';
import { buildFailureCard, buildFailureTables } from './failure-card.ts';
import { formatFigure } from './result-card.ts';

const client = (name: string, changes: Partial<ClientResult>): ClientResult => ({
  name,
  role: 'producer',
  pauseMs: none,
  failed: 0,
  rejected: none,
  retried: 0,
  lost: none,
  duplicated: none,
  ...changes,
});
const group = { role: 'group', failed: null, rejected: null, retried: null, lost: null, duplicated: null } as const;
const rowsOf = (clients: readonly ClientResult[]) => buildFailureTables(clients).flatMap(({ rows }) => rows);

test('the rows keep the bounds of their figures', () => {
  const clients = [
    client('tracker', { pauseMs: upTo(2000), pauseStartMs: -1000, lost: between(1319, 1322) }),
    client('checkout', { failed: 9, rejected: exactly(212), duplicated: upTo(7), retried: 3 }),
    client('', { failed: 1 }),
    client('billing', { ...group, pauseMs: atLeast(5000), pauseStartMs: 4000 }),
  ];
  expect(rowsOf(clients).map((row) => [row.client, row.detail, ...row.figures.map(formatFigure)])).toEqual([
    ['tracker', '', '1,319 to 1,322', '0', '0', '≤ 2.0 s'],
    ['checkout', '3 retried', '0', '≤ 7', '212', 'none'],
    ['No client id', '1 failed request', '0', '0', '0', 'none'],
    ['billing', '', '≥ 5.0 s'],
  ]);
});

test.each<[string, Partial<ClientResult>, string]>([
  ['ends 3 s after the repair', { pauseMs: exactly(22_000), repairMs: 19_000 }, 'plain'],
  ['ends 6 s after the repair', { pauseMs: exactly(22_000), pauseStartMs: 3000, repairMs: 19_000 }, 'degraded'],
  ['is short and begins after the repair', { pauseMs: exactly(2000), pauseStartMs: 30_000, repairMs: 19_000 }, 'plain'],
  ['is long and has no known repair', { pauseMs: exactly(6000), pauseStartMs: 3000 }, 'degraded'],
])('the tone of a pause that %s', (_, changes, tone) => {
  const clients = [client('checkout', changes)];
  const flags = { startWallMs: 1, hasLoss: false, mayHaveLoss: false, isFinal: true };
  const card = buildFailureCard({ summary: '', sentences: [], caveat: '', ...flags, clients });
  expect(card.tables[0]?.rows[0]?.figures.at(-1)?.tone).toBe(tone);
  expect(card.tone === 'degraded').toBe(tone === 'degraded');
});

test('the records that the demo gave up are not reported as failed, because a broker may have stored them', () => {
  expect(rowsOf([client('', { role: 'workload', failed: 200 })])[0]?.detail).toBe('200 not acknowledged');
});

test('an unknown figure is never shown as zero, and has its reason', () => {
  const [row] = rowsOf([client('a', { pauseMs: unknown, lost: unknown, duplicated: null })]);
  expect(row?.figures.map(formatFigure)).toEqual(['unknown', 'unknown', '0', 'unknown']);
  expect(row?.figures[0]?.cause).toBe('No broker could see all of this.');
});

function listRemarks(measure: 'lost' | 'duplicated', bounds: Interval, clients: readonly ClientResult[]) {
  const claims = [{ subject: { kind: 'producers' }, measure, bounds, coverage: 'complete', cause: null }] as const;
  const texts = { summary: '', sentences: [], caveat: '' };
  const result = { ...texts, startWallMs: 1, hasLoss: false, mayHaveLoss: false, isFinal: true, claims, clients };
  return buildFailureCard(result).remarks?.map(({ sentence }) => sentence);
}

test('the card explains an unknown loss above rows of zeros', () => {
  expect(listRemarks('lost', unknown, [client('a', {})])).toEqual([expect.stringContaining('could not be checked')]);
  expect(listRemarks('lost', unknown, [client('a', { lost: unknown })])).toEqual([]);
});

test('the card gives the total of duplicates if no row shows it', () => {
  const rows = [client('a', { duplicated: exactly(3) }), client('b', { duplicated: exactly(4) })];
  expect(listRemarks('duplicated', exactly(7), rows)).toEqual(['In all, producers wrote 7 duplicates.']);
  expect(listRemarks('duplicated', exactly(3), rows.slice(0, 1))).toEqual([]);
});

test('the explanation of a wait gives no other figure without a reason', () => {
  const explain = (durationMs: number) => {
    const gap = {
      topic: 'orders',
      partition: null,
      startMs: 0,
      durationMs,
      usualIntervalMs: null,
    } as NonNullable<ClientResult['gap']>;
    return rowsOf([client('shop', { pauseMs: exactly(37_400), gap })])[0]?.figures.at(-1)?.cause;
  };
  expect(explain(1500)).toBe('Some of its records waited this long, while others may have been acknowledged.');
  expect(explain(37_400)).toBe('No write of “shop” to orders was acknowledged for 37.4 s.');
  expect(explain(37_200)).toBe(explain(1500));
  expect(explain(37_700)).toMatch(/for 37\.7 s\. That gap can include time in which no record was waiting yet\.$/);
});
