import { expect, test } from 'vitest';
import { none } from '../../core/interval.ts';
import { listOutcomes, type ResultFacts } from './result-outcomes.ts';

test('a count of offline partitions reports how many belong to the hidden topics of drills', () => {
  const outages = ['orders-0', 'orders-1', 'drill-payments-0'].map((partition) => ({
    partition,
    toMs: null,
    waits: [],
  }));
  const episode = { outages, failures: [], elections: [], endMs: null };
  const facts = {
    episode,
    drillPartitions: new Set(['drill-payments-0']),
    clients: [],
    lost: none,
    duplicated: none,
    storedWithError: 0,
  } as unknown as ResultFacts;
  expect(listOutcomes(facts)).toContain('3 partitions (1 from drills) are offline.');
});
