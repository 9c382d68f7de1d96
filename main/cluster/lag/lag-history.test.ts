import { expect, test } from 'vitest';
import { LagHistory, lagHistoryBytesMax } from './lag-history.ts';

const minuteMs = 60_000;
const sample = (lag: number, isWatched = false) => ({ lag, isLowerBound: false, isWatched });

test('the lag history keeps each minute’s peak lag for 24 hours, and omits minutes without a sample', () => {
  const history = new LagHistory();
  for (const [minute, lag] of [
    [0, 5],
    [1, 5],
    [1.2, 9],
    [1.5, 2],
    [4, 9],
  ] as const)
    history.add('a', minute * minuteMs, sample(lag));
  const pointsAt = (minute: number) =>
    history.points('a', minute * minuteMs).map(({ wallMs, lag }) => [wallMs / minuteMs, lag]);
  expect(pointsAt(4)).toEqual([
    [0, 5],
    [1, 9],
    [4, 9],
  ]);
  expect(pointsAt(1441)).toEqual([[4, 9]]);
});

test('the lag history drops entries that lie in the future after the system clock was set back', () => {
  const history = new LagHistory();
  history.add('a', 100 * minuteMs, sample(1));
  history.add('a', 10 * minuteMs, sample(2));
  expect(history.points('a', 10 * minuteMs)).toMatchObject([{ lag: 2 }]);
});

test('with many groups, the lag history merges adjacent minutes but keeps peak values and gaps', () => {
  const history = new LagHistory();
  for (let group = 0; group < 4000; group++) history.add(`idle-${group}`, 0, sample(0));
  for (let minute = 0; minute < 100; minute++) {
    if (minute !== 50) history.add('busy', minute * minuteMs, sample(minute === 20 ? 9999 : minute));
  }
  const points = history.points('busy', 100 * minuteMs);
  expect(points).toHaveLength(99);
  expect(points[20]?.lag).toBe(9999);
  expect(new Set(points.map(({ lag }) => lag)).size).toBeLessThanOrEqual(30);
});

test('when the lag history exceeds the size limit, serialization keeps the groups that the user watches', () => {
  const history = new LagHistory();
  for (let group = 0; group < 300; group++) history.add(`${group}`.padEnd(20_000, 'x'), 0, sample(1));
  history.add('billing', 0, sample(1, true));
  const bytes = history.serialize('cluster', new Set(['billing']));
  expect(bytes.length).toBeLessThanOrEqual(lagHistoryBytesMax);
  expect(bytes.includes('"billing"')).toBe(true);
});

test('a full history makes room for an active group, and not for another abandoned one', () => {
  const history = new LagHistory();
  const sample = { lag: 1, isLowerBound: false, isWatched: false };
  for (let index = 0; index <= 5000; index++) history.add(`test-${index}`, 0, sample);
  for (const groupId of ['billing', 'audit']) history.add(groupId, 0, { ...sample, isActive: true });
  expect(['test-5000', 'billing', 'audit'].map((groupId) => history.points(groupId, 0).length)).toEqual([0, 1, 1]);
});
