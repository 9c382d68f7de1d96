import { expect, test } from 'vitest';
import type { ClientResult } from '../../contract/episode-views.ts';
import { exactly } from '../../core/interval.ts';
import { listHistorySpans } from './history-lanes.ts';
import { listResultHistories } from './result-history.ts';
import { describeBar } from './state-table.ts';

test('the bar of a group that has not reached a new leader shows that it receives nothing', () => {
  const group: ClientResult = {
    name: 'invoices',
    role: 'group',
    pauseMs: exactly(7500),
    failed: null,
    rejected: null,
    retried: null,
    lost: null,
    duplicated: null,
    periods: [{ kind: 'notBack', fromMs: 1000, toMs: 8500 }],
  };
  const [history] = listResultHistories({ clients: [group], isFinal: true }, { startMs: 0, endMs: 9000 });
  expect(history?.periods.map((period) => describeBar(period).label)).toEqual(['receives nothing']);
});

test('the bar of a wait ends when the process exits', () => {
  const periods = [
    { state: 'obstructed', cause: 'formerLeader', brokerId: 3, fromMs: 800, toMs: 13_300 },
    { state: 'stopped', fromMs: 4500, toMs: null, words: { text: 'Exited', label: 'exited' } },
  ] as const;
  expect(listHistorySpans({ periods })).toMatchObject([{ toMs: 4500 }, { label: 'exited', fromMs: 4500 }]);
});
