import { expect, test } from 'vitest';
import type { WriteOutcome } from '../../broker/contract.ts';
import { RejectedRecords, type CountedRejection } from './rejected-records.ts';

const attempt = (kind: WriteOutcome['kind'], receivedMs: number) =>
  ({ kind, records: 1, ids: [7], receivedMs, atMs: receivedMs + 1 }) as unknown as WriteOutcome;
const attempts = { old: attempt('retriable', 100), new: attempt('retriable', 110), accepted: attempt('accepted', 200) };

function count(order: readonly (keyof typeof attempts)[]) {
  const records = new RejectedRecords();
  const rejection = { retried: 0, unconfirmed: 0 } as CountedRejection;
  for (const name of order)
    if (name === 'accepted') records.resolve(attempts[name]);
    else records.reject(attempts[name], rejection);
  records.expire(100_000);
  return rejection;
}

test.each([
  ['old', 'new', 'accepted'],
  ['new', 'old', 'accepted'],
  ['new', 'accepted', 'old'],
] as const)('a record that two leaders rejected is retried once, with reports in the order %s, %s, %s', (...order) => {
  expect(count(order)).toEqual({ retried: 1, unconfirmed: 0 });
});

test('a record that is never accepted stays unconfirmed, and counts once', () => {
  expect(count(['new', 'old'])).toEqual({ retried: 0, unconfirmed: 1 });
});
