import { expect, test } from 'vitest';
import { hashDrillSource } from '../../../../main/contract/drill-source.ts';
import { describeLastRun, findLastRun } from './last-run.ts';

test('a card states a loss instead of calling the run passed, unless the run does not count', () => {
  const ledgers = [{ client: 'quick', sent: 100, once: 28, twice: 0, lost: 72, lostAcknowledged: 72, unknown: 0 }];
  expect(describeLastRun({ state: 'passed', outcome: 'as-expected', status: 'As expected', ledgers })).toBe(
    '72 lost, as expected',
  );
  expect(describeLastRun({ state: 'passed', ledgers })).toBe('72 lost');
  expect(describeLastRun({ state: 'failed', isDisturbed: true, ledgers })).toBe('disturbed');
  expect(describeLastRun({ state: 'aborted', ledgers: [] })).toBe('stopped');
});

test('a drill does not get the last run of another drill with its name', () => {
  const runs = [{ drill: 'cut-off', sourceHash: hashDrillSource('title: First') }];
  expect(findLastRun(runs, { name: 'cut-off', source: 'title: First' })).toBe(runs[0]);
  expect(findLastRun(runs, { name: 'cut-off', source: 'title: Second' })).toBeUndefined();
});
