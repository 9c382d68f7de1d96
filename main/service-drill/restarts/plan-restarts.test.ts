import { expect, test } from 'vitest';
import { groupIndependent } from './plan-restarts.ts';

const flow = (name: string, read: string, written: string) => ({
  name,
  readTopics: read === '' ? [] : [read],
  writtenTopics: written === '' ? [] : [written],
});

test('a service is never restarted with one that feeds it, even through a service that is not restarted', () => {
  const [orders, payments] = [flow('orders', '', 'a'), flow('payments', 'a', 'b')];
  const readers = [flow('shipping', 'b', 'c'), flow('notifier', 'b', '')];
  const groups = groupIndependent([orders, ...readers], [orders, payments, ...readers]);
  expect(groups.map((group) => group.map(({ name }) => name))).toEqual([['shipping', 'notifier'], ['orders']]);
});
