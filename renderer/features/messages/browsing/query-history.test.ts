import { expect, test } from 'vitest';
import type { Query } from '../../../state/route.ts';
import { withRecentQuery } from './query-history.ts';

const history = (...queries: Query[]) => queries.reduce(withRecentQuery, []);
const typing = (...texts: string[]): Query[] => texts.map((text) => ({ text }));

test('typing a search and deleting it again leaves one history entry', () => {
  expect(history(...typing('e', 'eu', 'eur', 'eu', 'e', '', 'u', 'us'))).toEqual(typing('us', 'eur'));
});

test('repeating a filter moves it to the front of the history, with its new start position and no selected message', () => {
  const where = 'offset > 3';
  expect(history({ where }, { text: 'a' }, { where, from: 'oldest', message: '0-4' })).toEqual([
    { where, from: 'oldest' },
    { text: 'a' },
  ]);
});

test('the query history has a maximum length', () => {
  expect(history(...typing(...'abcdefghijk'))).toEqual(typing(...'kjihgfed'));
});
