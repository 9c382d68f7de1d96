import { expect, test } from 'vitest';
import { CounterRates } from './counter-rates.ts';

test('a counter at rest has a rate of zero, and what it gains afterwards counts', () => {
  const rates = new CounterRates();
  for (let atMs = 0; atMs <= 3000; atMs += 100) rates.add(atMs, { messages: 7 });
  rates.rest();
  expect(rates.isKnown).toBe(true);
  expect(rates.perSecond('messages')).toBe(0);
  rates.add(3900, { messages: 57 });
  expect(rates.perSecond('messages')).toBe(50);
});

test('one sample says nothing of a rate', () => {
  const rates = new CounterRates();
  rates.add(0, { messages: 1_000_000 });
  expect(rates.perSecond('messages')).toBeNull();
  rates.add(2000, { messages: 1_000_500 });
  expect(rates.perSecond('messages')).toBe(250);
});
