import { expect, test } from 'vitest';
import type { DrillVerdict } from '../contract/drill-views.ts';
import type { ClientResult } from '../contract/episode-views.ts';
import { atLeast, between, exactly, none, unknown, upTo } from '../core/interval.ts';
import { buildDrillClientLanes, buildResultClientLanes, type ClientLanes } from './client-lanes.ts';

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
const rowsOf = ({ lanes }: ClientLanes): readonly string[] =>
  lanes.map(({ label, paused, loss, effects }) => [label, paused, loss, ...effects].join(' | '));

test('the lanes keep the bounds of their figures, and place each pause relative to the failure', () => {
  const clients = [
    client('tracker', { pauseMs: upTo(2000), pauseStartMs: -1000, lost: between(1319, 1322) }),
    client('checkout', { failed: 9, rejected: exactly(212), duplicated: upTo(7), retried: 3 }),
    client('', { failed: 1 }),
    client('billing', { ...group, pauseMs: atLeast(5000), pauseStartMs: 4000 }),
  ];
  const timeline = buildResultClientLanes({ clients, isFinal: true });
  expect(rowsOf(timeline)).toEqual([
    'tracker | up to 2.0 s | 1,319 to 1,322 lost',
    'checkout | 0 s | none lost | up to 7 duplicated | 212 rejected | 3 retried',
    'No client id | 0 s | none lost | 1 failed request',
    'Group billing | at least 5.0 s | ',
  ]);
  expect(timeline.lanes.flatMap(({ bars }) => bars)).toEqual([
    { left: 0, width: 20, bound: 'maximum' },
    { left: 50, width: 50, bound: 'minimum' },
  ]);
  expect(timeline).toMatchObject({ failures: [10], origin: 10, axis: ['failure', '+9.0 s'], note: '' });
});

test('unknown figures are marked in their lanes, and explained once', () => {
  const clients = [client('a', { pauseMs: unknown, lost: unknown }), client('b', { ...group, pauseMs: unknown })];
  const timeline = buildResultClientLanes({ clients, isFinal: false });
  expect(rowsOf(timeline)).toEqual(['a | unknown | unknown number lost', 'Group b | unknown | ']);
  expect(timeline.note).toBe(
    'Unknown, because no broker could see whether the client waited, and no broker can tell yet which records survived.',
  );
  expect(buildResultClientLanes({ clients, isFinal: true }, 'Losses are unknown.').note).not.toMatch(/unknown/i);
});

test('a stored result without the starts of its pauses compares their lengths, and marks no failure', () => {
  const clients = [client('a', { pauseMs: exactly(4000) }), client('b', { pauseMs: exactly(1000) })];
  const { lanes, failures, axis } = buildResultClientLanes({ clients, isFinal: true });
  expect(lanes.map(({ bars }) => bars[0]?.width)).toEqual([100, 25]);
  expect([failures, axis]).toEqual([[], ['length only', '4.0 s']]);
});

test('a drill has one lane for each affected client, with a bar for each episode', () => {
  const cost = (name: string, fromMs: number, pauseMs: number) => ({
    client: name,
    activity: 'writes',
    pauseMs,
    longestPause: pauseMs === 0 ? null : { fromMs, toMs: fromMs + pauseMs },
  });
  const timeline = buildDrillClientLanes({
    measures: { 'lost.safe': 0, 'lost.quick': 59, 'lost.idle': 0, 'duplicated.safe': 2 },
    producers: [
      {
        producer: 'safe',
        unavailableMs: 3000,
        shortenedTimeouts: [{ setting: 'request.timeout.ms', presetMs: 30_000, valueMs: 1500 }],
      },
    ],
    episodes: [
      { failures: [{ atMs: 2000 }], clients: [cost('safe', 2000, 1000), cost('quick', 0, 0), cost('idle', 0, 0)] },
      { failures: [{ atMs: 9000 }], clients: [cost('safe', 9000, 3000), cost('quick', 0, 0), cost('idle', 0, 0)] },
    ],
  } as unknown as DrillVerdict);
  expect(rowsOf(timeline)).toEqual(['quick | 0 s | 59 lost', 'safe | 3.0 s | none lost | 2 duplicated']);
  expect(timeline.lanes[1]?.bars).toMatchObject([
    { left: 0, width: 10 },
    { left: 70, width: 30 },
  ]);
  expect(timeline.failures).toEqual([0, 70]);
  expect(timeline.note).toBe('“safe” ran with request.timeout.ms shortened from 30 s to 1.5 s.');
});
