import { expect, test } from 'vitest';
import { chooseProducer } from './producer-choice.ts';

const preset = { name: 'durable', title: 'Durable', definition: null };
const producers = [
  { key: 'first', clientId: 'shop', acks: 1, isIdempotent: false, preset },
  { key: 'second', clientId: 'shop', acks: -1, isIdempotent: true, preset },
  { key: 'third', clientId: '', acks: -1, isIdempotent: true, preset },
  { key: 'fourth', clientId: 'billing', acks: -1, isIdempotent: true, preset },
];

test.each([
  ['the weakest producer by default', producers, {}, 'acks=1 shop', /^$/],
  ['a producer by its client id', producers, { producer: 'billing' }, 'idempotent billing', /^$/],
  ['a producer with a shared client id by its key', producers, { producer: 'second' }, 'idempotent shop', /^$/],
  [
    'the weakest producer in place of a missing one',
    producers,
    { producer: 'gone' },
    'acks=1 shop',
    /not been observed/,
  ],
  ['a requested preset', producers, { preset: 'leader-only' }, 'leader-only', /is assumed/],
  ['Durable without a producer', [], {}, 'durable', /^No producer.*“Durable” is assumed/],
  ['Durable on a connected cluster', null, {}, 'durable', /cannot be observed.*“Durable” is assumed/],
])('chooses %s', (_, observed, query, id, note) => {
  expect(chooseProducer(observed, [preset], { producer: '', preset: '', ...query })).toMatchObject({
    id,
    note: expect.stringMatching(note),
  });
});
