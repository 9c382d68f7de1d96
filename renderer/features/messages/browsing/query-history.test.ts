import { expect, test } from 'vitest';
import type { Query } from '../../../state/route.ts';
import { withRecentQuery } from './query-history.ts';

const history = (...queries: Query[]) => queries.reduce(withRecentQuery, []);
const typing = (...texts: string[]): Query[] => texts.map((text) => ({ text }));

test('typing and deleting a search leaves one entry', () => {
  expect(history(...typing('e', 'eu', 'eur', 'eu', 'e', '', 'u', 'us'))).toEqual(typing('us', 'eur'));
});

test('a repeated filter moves to the front with its new start position and without the selection', () => {
  const where = 'offset > 3';
  expect(history({ where }, { text: 'a' }, { where, from: 'oldest', message: '0-4' })).toEqual([
    { where, from: 'oldest' },
    { text: 'a' },
  ]);
});

test('the list is bounded', () => {
  expect(history(...typing(...'abcdefghijk'))).toEqual(typing(...'kjihgfed'));
});
