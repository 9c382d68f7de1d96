import { expect, test } from 'vitest';
import { drillSystems } from './drill-systems.ts';

const failures = ['freeze'] as const;

test('a service whose sends expire fails with exactly the inputs that it gave up on, even if it skips others on purpose', async () => {
  const { systems } = await drillSystems(2, ['expiring sends', 'expiring filter'], { failures });
  for (const { verdict, withoutResult, unstoredSends, wronglyListed } of systems)
    expect({ verdict, withoutResult, wronglyListed }).toEqual({
      verdict: 'failed',
      withoutResult: { least: unstoredSends, most: unstoredSends },
      wronglyListed: [],
    });
});

test('copies pass a filter and leave a sampler undecided, and aborted inputs need no result', async () => {
  const { systems } = await drillSystems(2, ['filter by content', 'filter', 'transactions'], { failures });
  expect(systems).toMatchObject([
    { verdict: 'passed', comparison: 'byKey', withoutResult: { most: 0 } },
    { verdict: 'undecided', withoutResult: null },
    { verdict: 'passed', duplicated: { least: 0 } },
  ]);
});

test('without consent, no copy is written, and a second loss still fails a service', async () => {
  const { systems, history } = await drillSystems(2, ['filter by content', 'expiring sends'], {
    failures,
    allowsCopies: false,
  });
  expect(systems).toMatchObject([
    { verdict: 'undecided', nextStep: expect.stringContaining('--copies') },
    { verdict: 'failed' },
  ]);
  expect(history?.services.map(({ copies }) => copies)).toEqual([null, null]);
  expect(JSON.stringify(history)).not.toMatch(/k-\d|send\d/);
});
