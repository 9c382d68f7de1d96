import { expect, test } from 'vitest';
import type { PlannedFailure } from '../../contract/service-drill.ts';
import { checkSink, type Fetch, type ServiceHistory, type Step, type Timeline } from './history.ts';
import { judgeHistory } from './judge-history.ts';

const freeze = { kind: 'freeze', brokerIds: [1] } as const;
const kill = { kind: 'kill', aim: 'writes', serviceNames: ['shop'] } as const;

/** One input arrives each second. Failure N begins after 100 × (N + 1) s, and its mark is set 10 s later. */
function buildTimeline(planned: readonly PlannedFailure[], waitMs = 5000): Timeline {
  const startOf = (index: number): number => 100 * (index + 1);
  return {
    failures: planned.map((each, index) => ({
      ...each,
      state: 'finished',
      startMs: 1000 * startOf(index),
      offsets: { 'orders-0': startOf(index) },
      lost: {},
    })),
    marks: planned.map((_, failure) => {
      const atMs = 1000 * (startOf(failure) + 10);
      return {
        failure,
        atMs,
        offsets: { 'orders-0': startOf(failure) + 10, 'orders-1': 1000 },
        untilMs: atMs + waitMs,
      };
    }),
  };
}

type Behavior = {
  /** The time after its arrival at which an input is fetched, and at which it is committed. */
  readonly delayMs?: (offset: number) => number;
  readonly sinks?: (offset: number) => readonly string[];
  readonly count?: number;
};

function buildService(behavior: Behavior, facts: Partial<ServiceHistory> = {}): ServiceHistory {
  const { delayMs = () => 10, sinks = () => ['invoices'], count = 400 } = behavior;
  const offsets = [...Array.from({ length: count }).keys()];
  const handledMs = (offset: number): number => 1000 * offset + delayMs(offset);
  const bySink = Map.groupBy(
    offsets.flatMap((offset) => sinks(offset).map((sink) => ({ sink, offset }))),
    ({ sink }) => sink,
  );
  const results = [...bySink].map(([sink, own]) => {
    return [
      sink,
      { offsets: own.map(({ offset }) => offset), atMs: own.map(({ offset }) => handledMs(offset) + 10) },
    ] as const;
  });
  const writtenMs = offsets.map((offset) => 1000 * offset);
  const log = { topic: 'orders', partition: 0, hasIds: true, offsets, writtenMs, idCounts: offsets.map(() => 1) };
  return {
    id: 0,
    name: 'shop',
    isDeclared: true,
    isCommand: false,
    hasCheck: false,
    writesResults: true,
    partitions: {
      'orders-0': {
        firstEnd: 0,
        fetches: offsets.map((offset): Fetch => [handledMs(offset), offset + 1, offset]),
        commits: [[0, 0], ...offsets.map((offset): Step => [handledMs(offset) + 20, offset + 1])],
      },
    },
    writesMs: [],
    downtimes: [],
    exits: [],
    holds: [],
    verifications: [],
    reading: { atMs: 1_000_000, logs: [{ ...log, results: Object.fromEntries(results) }], reorderedCount: 0 },
    copies: null,
    ...facts,
  };
}

const without =
  (...missing: number[]) =>
  (offset: number) =>
    missing.includes(offset) ? [] : ['invoices'];
/** Inputs wait until 8 s after the start of each failure, as after a failover. */
const afterFailover = (offset: number): number =>
  offset >= 100 && offset % 100 < 8 ? 1000 * (8 - (offset % 100)) : 10;

test('a loss is repeated, and is certain once it recurs in the same kind of failure', () => {
  const service = buildService({
    delayMs: (offset) => (offset % 100 === 0 ? 10 : afterFailover(offset)),
    sinks: without(100, 200),
  });
  const once = judgeHistory(buildTimeline([kill, freeze]), service);
  expect(once).toMatchObject({ repeat: 0, results: { doubt: 'once', inputs: { isCertain: false } } });
  const twice = judgeHistory(buildTimeline([kill, kill]), service);
  expect(twice).toMatchObject({
    repeat: null,
    results: { inputs: { isCertain: true, failures: [{ count: 1 }, { count: 1 }] } },
  });
});

test('a failure after the latest reading has no upper bound, instead of a count of 0', () => {
  const service = buildService({});
  const reading = service.reading && { ...service.reading, atMs: 150_000 };
  const { results, effects } = judgeHistory(buildTimeline([freeze, freeze]), { ...service, reading });
  expect(results.inputs?.failures.map(({ awaited }) => awaited)).toEqual([0, null]);
  expect(effects.get(1)?.repeatedResults).toBeUndefined();
});

test('a copy that gets a result proves no loss without a control', () => {
  const copies = { written: { 'orders-0': [100] }, answered: { 'orders-0': [100] } };
  const service = buildService({ sinks: without(100) }, { copies });
  expect(judgeHistory(buildTimeline([freeze]), service).results.doubt).toBe('once');
});

test('a service that skips nothing in calm times gets one copy, and the others only if that has no result', () => {
  const timeline = buildTimeline([freeze, freeze]);
  const judge = (written: number[] | null, answered: number[] = []) => {
    const copies = written && { written: { 'orders-0': written }, answered: { 'orders-0': answered } };
    const judgement = judgeHistory(timeline, buildService({ sinks: without(100, 101, 200) }, { copies }));
    return { inputs: judgement.results.inputs, offsets: judgement.copies.map(({ offset }) => offset) };
  };
  expect(judge(null).offsets).toEqual([100]);
  expect(judge([100], [100])).toMatchObject({
    offsets: [],
    inputs: { isCertain: true, failures: [{ count: 2 }, { count: 1 }] },
  });
  const { offsets } = judge([100]);
  expect([offsets.slice(0, 3), offsets.length]).toEqual([[100, 101, 200], 23]);
  expect(judge(offsets, offsets.slice(3))).toMatchObject({
    offsets: [],
    inputs: { failures: [{ count: 0 }, { count: 0 }] },
  });
});

test('inputs that are missing only if they came late may have been filtered by age', () => {
  const service = buildService({
    delayMs: afterFailover,
    sinks: (offset) => (afterFailover(offset) > 3000 ? [] : ['invoices']),
  });
  expect(judgeHistory(buildTimeline([freeze, freeze, freeze]), service).results).toMatchObject({ doubt: 'late' });
});

test('a filter by age stays one if it also skipped its backlog before the first failure', () => {
  const delayMs = (offset: number): number => (offset < 8 ? 1000 * (8 - offset) : afterFailover(offset));
  const service = buildService({ delayMs, sinks: (offset) => (delayMs(offset) > 3000 ? [] : ['invoices']) });
  expect(judgeHistory(buildTimeline([freeze, freeze, freeze]), service).results).toMatchObject({ doubt: 'late' });
});

test.each([
  ['the copies get no result, and handled inputs get theirs again', [], true, { evidence: 'byKey' }],
  ['a copy gets a result', [102], true, { inputs: { isCertain: true, failures: [{ count: 1 }] } }],
  ['a control gets a result too', [102, 50], true, { obstacle: 'irregular' }],
  ['handled inputs are ignored too', [], false, { obstacle: 'remembers' }],
])('a filter is asked, and %s', (_, answered, handlesAgain, expected) => {
  const timeline = buildTimeline([freeze]);
  const filter = buildService({ sinks: (offset) => (offset % 2 === 0 ? [] : ['invoices']) });
  const { copies, results } = judgeHistory(timeline, filter);
  expect(results.obstacle).toBe('notAsked');
  const written = copies.map(({ offset }) => offset);
  expect(written.filter((offset) => offset % 2 === 0 && offset < 90).length).toBeGreaterThanOrEqual(20);
  const all = [...answered, ...written.filter((offset) => handlesAgain && offset % 2 === 1)];
  const asked = { ...filter, copies: { written: { 'orders-0': written }, answered: { 'orders-0': all } } };
  expect(judgeHistory(timeline, asked).results).toMatchObject(expected);
});

test('a dead letter is a result, and a missing one of two usual results is none', () => {
  const sinks = (offset: number) =>
    offset === 101 ? ['letters'] : offset === 102 ? ['invoices'] : ['invoices', checkSink];
  const { results } = judgeHistory(buildTimeline([freeze]), buildService({ sinks }));
  expect(results.inputs?.failures).toMatchObject([{ count: 1, places: [{ offset: 102 }], cause: 'unstored' }]);
});

test('a partition whose commit stalls fails its service, unless it is reducing an older backlog elsewhere', () => {
  const timeline = buildTimeline([freeze], 130_000);
  const stalled = buildService({ count: 105 });
  const withSecond = (commits: Step[]) => ({
    ...stalled,
    partitions: { ...stalled.partitions, 'orders-1': { firstEnd: 0, fetches: [], commits } },
  });
  const caughtUp = judgeHistory(
    timeline,
    withSecond([
      [0, 0],
      [50_000, 1000],
      [230_000, 1200],
    ]),
  );
  expect(caughtUp.effects.get(0)).toMatchObject({ absence: 'reads', abandonedPartitions: ['orders-0'] });
  const behind = judgeHistory(
    timeline,
    withSecond([
      [0, 0],
      [50_000, 100],
      [230_000, 900],
    ]),
  );
  expect([behind.effects.get(0)?.absence, behind.results.doubt]).toEqual([undefined, 'behind']);
});

test.each([
  ['is evidence if the service was idle, and then fetched an input and tried a write', 100_500, 101_500, 'byHold'],
  ['does not count if the write came before any new input', 100_500, 100_600, undefined],
  ['does not count if the service never tried a write', 100_500, null, undefined],
])('a hold without a commit %s', (_, startMs, writeMs, evidence) => {
  const base = buildService({ delayMs: (offset) => (offset === 100 ? -900 : 10), sinks: () => [] });
  const { fetches = [], commits = [] } = base.partitions['orders-0'] ?? {};
  const service = {
    ...base,
    partitions: {
      'orders-0': { firstEnd: 0, fetches, commits: commits.filter(([atMs]) => atMs < startMs || atMs > 109_000) },
    },
    reading: base.reading && { ...base.reading, logs: base.reading.logs.map((log) => ({ ...log, hasIds: false })) },
    holds: [{ failure: 0, partitions: ['orders-0'], startMs, writeMs, endMs: 108_000 }],
  };
  expect(judgeHistory(buildTimeline([kill]), service).results.evidence).toBe(evidence);
});
