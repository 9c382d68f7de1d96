import { expect, test } from 'vitest';
import type { Outcome } from './outcome.ts';
import { listSchedules } from './schedules.ts';
import { runSearch, type Search, type SearchSimulator } from './search.ts';
import type { Subject } from './subject.ts';
import { checkLimits, describeFixEffects, listCells, listSearchNotes } from './table.ts';
import { listHarms } from '../results/timeline/rank-harms.ts';

const subject: Subject = {
  name: 'design',
  file: {},
  nodes: [
    ...[1, 2, 3].map((id) => ({ id, rack: null, isBroker: true, quorumRole: 'none' as const })),
    { id: 101, rack: null, isBroker: false, quorumRole: 'active' },
  ],
  partitions: [{ family: 'orders', replicas: [1, 2, 3] }],
  burstRates: {},
  patience: { fenceMs: 1, shrinkMs: 1, requestMs: 1, recoveryMs: 1 },
  testedHarms: ['lost', 'duplicated', 'writes'],
  limits: { lost: 0 },
  doubts: {},
  notes: [],
  fix: null,
};
const never = /$never/;
const loss: Outcome = {
  harms: listHarms({ measures: { 'lost.app': 1 }, producers: [] }),
  measures: { lost: 1 },
  problem: null,
};

/** Loses a record or crashes if a drill's text matches. */
const fake = (loses: RegExp, crashes = never): SearchSimulator => ({
  prepareSearch: async () => subject,
  trySchedule: async (source) => {
    if (crashes.test(source)) throw new Error('out of memory');
    return loses.test(source) ? loss : { harms: [], measures: { lost: 0 }, problem: null };
  },
});
const search = (loses: RegExp, crashes?: RegExp) => runSearch('', { simulators: [fake(loses, crashes)] });
const cellOf = (result: Search, column: string, harm = 'lost') =>
  listCells(result).find((each) => each.harm === harm && each.column === column);

test('only one of two equal followers is killed, unless one of them coordinates the groups', () => {
  const listKilled = (of: Subject) =>
    listSchedules(of, 1).flatMap(([first]) => (first?.kind === 'kill' ? first.target : []));
  expect(listKilled(subject)).toEqual([1, 2, 101]);
  const partitions = [...subject.partitions, { family: 'offsets', replicas: [3] }];
  expect(listKilled({ ...subject, partitions })).toEqual([1, 2, 3, 101]);
});

test('a cell without a harm counts its schedules, and one without a test gives the reason', async () => {
  const result = await search(never);
  expect(cellOf(result, 'restart')?.summary).toBe('none in 5 schedules');
  expect(cellOf(result, 'rack')?.summary).toBe('no racks to test');
  expect(cellOf(result, 'one', 'reads')?.summary).toBe('no group to test');
  expect(checkLimits(result)).toMatchObject([{ state: 'kept' }]);
});

test('a pair is no case if one of its failures suffices, even one that was skipped as symmetric', async () => {
  const result = await search(/kill: broker 3/);
  expect(cellOf(result, 'one')?.cases).toMatchObject([
    { sentence: 'If broker 3 is killed, “app” loses 1 acknowledged record.' },
  ]);
  expect(cellOf(result, 'two')).toMatchObject({ cases: [], needsFewer: true });
  expect(checkLimits(result)).toMatchObject([{ state: 'broken', schedule: [{ kind: 'kill', target: 3 }] }]);
});

test('a schedule that could not run is counted as such, and leaves the limit undecided', async () => {
  const result = await search(never, /stop: broker 1/);
  expect(cellOf(result, 'restart')?.summary).toBe('none in 3 schedules, 2 could not run');
  expect(listSearchNotes(result)[0]).toContain('out of memory');
  expect(checkLimits(result)).toMatchObject([{ state: 'undecided' }]);
});

test('a canceled search claims only what ran, and continues on more simulators to the same result', async () => {
  const abort = new AbortController();
  const simulator = fake(/powerOff: broker 1/);
  const partial = await runSearch('', {
    simulators: [simulator],
    signal: abort.signal,
    onProgress: ({ trials }) => trials[0]?.outcome && abort.abort(),
  });
  expect(cellOf(partial, 'restart')?.summary).toBe('none in 1 schedule, 4 not tried');
  expect(checkLimits(partial)).toMatchObject([{ state: 'undecided' }]);
  expect(await runSearch(partial, { simulators: [simulator, simulator, simulator] })).toEqual(
    await search(/powerOff: broker 1/),
  );
});

test('a fix gains a cell only if its schedules ran, and a new harm is a cost', async () => {
  const before = await search(/stop: broker 1/);
  expect(describeFixEffects(before, await search(/wipe/))).toEqual({
    gains: ['With a planned restart, the schedules no longer lose records.'],
    costs: ['With one failure, some schedules now lose records.'],
  });
  expect(describeFixEffects(before, await search(never, /stop: broker 1/)).gains).toEqual([]);
});

test('a limit on the lag is undecided if reads had stopped, because a later repair would raise the lag', () => {
  const outcome = { harms: [], measures: { maxLag: 10, readsUnavailableMs: Infinity }, problem: null };
  const result = { subject: { ...subject, limits: { maxLag: 500 } }, failuresMax: 1, omitted: [] };
  expect(checkLimits({ ...result, trials: [{ schedule: [], outcome }] })).toMatchObject([{ state: 'undecided' }]);
});
