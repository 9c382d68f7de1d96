import { expect, test } from 'vitest';
import { Notices } from './notices.svelte.ts';
import { announceApply, announceClean, startSubject, withdrawAfterClean } from './project-notices.ts';

const shop = (cleanCount?: number) => ({ id: 'shop', name: 'shop', cleanCount });
const result = { deletedRecords: 0, emptiedTopics: 0, changes: [], durationMs: 1 };

test('a reset withdraws the earlier warnings of its cluster, and lists its own unchanged', () => {
  const notices = new Notices();
  const details = () => notices.list.map(({ detail }) => detail);
  notices.warn('shop started with 1 warning', 'old seed', null, startSubject('shop'));
  announceApply(notices, 'shop', 'highwater.yaml', { changes: [], warnings: ['changed seed'] });
  announceApply(notices, 'bank', 'highwater.yaml', { changes: [], warnings: ['another cluster'] });
  announceClean(notices, shop(), { ...result, warnings: ['orders is late', 'rates is late'] });
  withdrawAfterClean(notices, shop(), shop(1));
  expect(details()).toEqual(['another cluster', 'orders is late\nrates is late']);
  withdrawAfterClean(notices, shop(1), shop(2));
  expect(details()).toEqual(['another cluster']);
});

test('the result of Apply has no count that could differ from that of the preview', () => {
  const notices = new Notices();
  const changes = ['created topic a', 'created topic b', 'seeded a', 'seeded b'];
  announceApply(notices, 'shop', 'highwater.yaml', { changes, warnings: [] });
  expect(notices.list[0]?.title).toBe('Applied highwater.yaml: created topic a, created topic b and more.');
});
