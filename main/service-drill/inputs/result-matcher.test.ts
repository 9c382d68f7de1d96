import { expect, test } from 'vitest';
import { ResultMatcher } from './result-matcher.ts';

function matcherOf(topics: Readonly<Record<string, readonly (string | null)[]>>): ResultMatcher {
  const matcher = new ResultMatcher();
  for (const [topic, keys] of Object.entries(topics))
    for (const [offset, key] of keys.entries())
      matcher.addInput({ topic, partition: 0, offset, key, writtenMs: 0, status: 'committed' });
  return matcher;
}

test('a result names its input by its key or by a word in any of its parts, and the earliest one counts', () => {
  const matcher = matcherOf({ orders: ['o-1', 'o-2', 'o-3'] });
  matcher.addResult('payments', ['o-1', '{}'], 9);
  matcher.addResult('payments', ['o-1', '{}'], 5);
  matcher.addResult('dead', ['error', '{"order":"o-2"}'], 6);
  matcher.addResult('dead', ['o-33'], 7);
  const matches = matcher.finish();
  expect(matches?.partitions.flat().map(({ resultMs }) => resultMs)).toEqual([5, 6, null]);
  expect(matches?.unmatchedResults).toEqual([[7]]);
});

test('a few repeated or null keys are left out', () => {
  const matcher = matcherOf({ orders: [null, 'again', 'again', ...'abcdefghijklm'] });
  matcher.addResult('payments', ['a'], 1);
  expect(matcher.finish()?.partitions[0]?.[0]?.offset).toBe(3);
});

test.each([
  ['repeated keys', { orders: ['a', 'a', 'b'] }],
  ['null keys', { orders: [null, null, 'a'] }],
  ['changed keys', { orders: ['b', 'c'] }],
  ['a join by key', { orders: [...'abcdefghij'], shipments: ['b'] }],
])('a service with %s cannot be compared', (_, topics) => {
  const matcher = matcherOf(topics);
  matcher.addResult('payments', ['a'], 1);
  expect(matcher.finish()).toBeNull();
});

test('a topic whose keys are in no result is not compared', () => {
  const matcher = matcherOf({ orders: ['a'], prices: ['b'] });
  matcher.addResult('payments', ['a'], 1);
  expect(matcher.finish()).toMatchObject({ inputTopics: ['orders'], hasOtherInputs: true });
});
