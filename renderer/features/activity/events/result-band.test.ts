import { expect, test } from 'vitest';
import { arrangeBand, hasFencingAfter } from './result-band.ts';

test('blocked writes are a note to a loss, and lead if no acknowledged record has been lost', () => {
  const blocked = 'Writes from “web” have been paused for 9.1 s.';
  const loss = '“shop” lost 3 acknowledged records so far after broker 1 was frozen.';
  expect(arrangeBand({ summary: loss }, blocked)).toEqual({ headline: loss, note: blocked });
  const summary = 'No acknowledged record has been lost since broker 1 was frozen.';
  expect(arrangeBand({ summary, isUneventful: true }, blocked)).toEqual({ headline: blocked, note: summary });
});

test('writes that are still blocked lead once they have outlasted the pause of another producer', () => {
  const blocked = 'Writes from “web” have been paused for 9.1 s.';
  const summary = '“shop” paused for 3.5 s after broker 1 was frozen.';
  expect(arrangeBand({ summary, statedMs: 3500, ongoingMs: 9100 }, blocked)).toEqual({
    headline: blocked,
    note: summary,
  });
  expect(arrangeBand({ summary, statedMs: 3500, ongoingMs: 3600 }, blocked).headline).toBe(summary);
});

test('the band gives the conclusion of a result and its cause', () => {
  const result = {
    summary: 'A summary.',
    headline: 'The demo paused for 1.4 s.',
    cause: 'Broker 1 was the controller.',
  };
  expect(arrangeBand(result, '')).toEqual({ headline: result.headline, note: result.cause });
});

test('only a broker that is fenced after the end of a failure makes its result old', () => {
  const events = [{ monotonicMs: 5000, entry: { kind: 'broker.fenced', brokerId: 2, reason: '' } }] as const;
  expect([4000, 6000, null].map((endMs) => hasFencingAfter(endMs, events))).toEqual([true, false, false]);
});
