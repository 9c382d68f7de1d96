import { expect, test, vi } from 'vitest';
import { merge } from './apply-delta.ts';

test('replacing one of 3,000 items reads only that item, and leaves the earlier list unchanged', () => {
  const keyOf = vi.fn(({ id }: { id: number; lag: number }) => id);
  const items = Array.from({ length: 3000 }, (_, id) => ({ id, lag: 0 }));
  const first = merge(items, [{ id: 7, lag: 1 }], [], keyOf);
  keyOf.mockClear();
  const second = merge(first, [{ id: 7, lag: 2 }], [], keyOf);
  expect([keyOf.mock.calls.length, first[7]?.lag, second[7]?.lag]).toEqual([1, 1, 2]);
  const shorter = merge(second, [], [0], keyOf);
  expect(merge(shorter, [{ id: 7, lag: 3 }], [], keyOf)[6]).toEqual({ id: 7, lag: 3 });
});
