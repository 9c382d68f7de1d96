import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClusterNotices, Notices } from './notices.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const refusal = { code: 'POLICY_VIOLATION', message: 'No.', advice: null };
const titles = ({ list }: Notices): readonly string[] => list.map(({ title }) => title);

test('keeps an error notice while success notices are evicted or expire', () => {
  const notices = new Notices();
  notices.refused('Topic a could not be deleted', refusal);
  for (const id of [1, 2, 3, 4, 5]) notices.done(`Broker ${id} was resumed.`);
  expect(titles(notices)).toEqual([
    'Topic a could not be deleted (POLICY_VIOLATION)',
    'Broker 3 was resumed.',
    'Broker 4 was resumed.',
    'Broker 5 was resumed.',
  ]);
  vi.runAllTimers();
  expect(titles(notices)).toHaveLength(1);
});

test("keeps a warning until a newer one replaces it or the user leaves the cluster's page", () => {
  const all = new Notices();
  const page = new ClusterNotices(all, () => 'staging');
  for (const title of ['Group a has stalled', 'Group a has stopped']) {
    page.warn(title, 'The lag is 5.', { label: 'Open group', run: () => {} }, 'alert a');
  }
  vi.runAllTimers();
  expect(all.list).toMatchObject([{ tone: 'warning', title: 'Group a has stopped' }]);
  page.leave();
  expect(all.list).toEqual([]);
});

test('reports a timeout as an unknown outcome, not as a failure', () => {
  const notices = new Notices();
  const message = 'The engine did not respond to broker.start within 30 s.';
  notices.refused('Broker 2 could not be started', { ...refusal, code: 'TIMED_OUT', message });
  expect(notices.list).toMatchObject([{ title: 'Outcome unknown (TIMED_OUT)', detail: message }]);
});

test('does not dismiss a success notice while it is hovered or focused', () => {
  const notices = new Notices();
  notices.done('Broker 1 was killed.');
  notices.hold(true);
  vi.runAllTimers();
  expect(titles(notices)).toHaveLength(1);
  notices.hold(false);
  expect(titles(notices)).toHaveLength(0);
});

test("leaving a cluster's page removes its undo notices, and later notices from that cluster include its name", () => {
  const all = new Notices();
  const shop = new ClusterNotices(all, () => 'Shop');
  const undoAction = { label: 'Start broker 1', run: () => undefined };
  shop.done('Broker 1 was killed.', undoAction);
  shop.refused('Topic a could not be deleted', refusal);
  all.done('Billing has stopped.', { ...undoAction, label: 'Start it' });
  all.hold(true);
  shop.leave();
  expect(titles(all)).toEqual(['Topic a could not be deleted (POLICY_VIOLATION)', 'Billing has stopped.']);
  shop.done('5 of 5 records written to b.', undoAction);
  expect(all.list.at(-1)).toMatchObject({ title: 'Shop: 5 of 5 records written to b.', action: null });
  // `shop.leave()` cancelled the earlier `hold(true)`, so the success notices expire.
  vi.runAllTimers();
  expect(titles(all)).toHaveLength(1);
});

test('a request that timed out at the broker has an unknown outcome', () => {
  const notices = new Notices();
  notices.refused('Topic a could not be deleted', { code: 'REQUEST_TIMED_OUT', message: 'no response', advice: null });
  expect(notices.list[0]?.title).toBe('Outcome unknown (REQUEST_TIMED_OUT)');
});
