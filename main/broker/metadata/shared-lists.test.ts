import { expect, it } from 'vitest';
import { createListInterner } from './shared-lists.ts';

it('returns one shared instance for equal lists and keeps different lists apart', () => {
  const shared = createListInterner<number>();
  const first = shared([1, 2, 3]);
  expect(shared([1, 2, 3])).toBe(first);
  expect(shared([3, 2, 1])).toEqual([3, 2, 1]);
  expect(shared([12, 3])).toEqual([12, 3]);
  // Intern more distinct lists than the cache can hold, so that it is cleared.
  for (let id = 0; id < 10_000; id++) expect(shared([id])).toEqual([id]);
  expect(shared([1, 2, 3])).toEqual(first);
});
