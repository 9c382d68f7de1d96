import { expect, test } from 'vitest';
import { toProducerKey } from '../../../main/contract/observed-producers.ts';
import { chooseProducer, describeUncoveredRisks } from './producer-choice.ts';

const preset = { name: 'durable', title: 'Durable', definition: null };
const producers = [
  { key: 'first', clientId: 'shop', acks: 1, isIdempotent: false, preset },
  { key: 'second', clientId: 'shop', acks: -1, isIdempotent: true, preset },
  { key: 'third', clientId: '', acks: -1, isIdempotent: true, preset },
  { key: 'fourth', clientId: 'billing', acks: -1, isIdempotent: true, preset },
].map((each) => ({
  ...each,
  topic: 'orders',
  fix: null,
  verdict: {
    outcome: each.isIdempotent ? ('keeps' as const) : ('loses' as const),
    label: '',
    reason: '',
    condition: each.clientId === 'billing' ? 'It may be KafkaJS.' : null,
    needsProducerFix: !each.isIdempotent,
    needsTopicFix: false,
  },
}));
const keyBeforeFix = (clientId: string) => toProducerKey({ clientId, topic: 'orders', acks: 1, isIdempotent: false });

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
  [
    'a producer that restarted with the fix',
    producers,
    { producer: keyBeforeFix('billing') },
    'idempotent billing',
    /^$/,
  ],
  [
    'no producer by a part of its client id',
    producers,
    { producer: keyBeforeFix('billing orders') },
    'acks=1 shop',
    /not been/,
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

test('the uncovered risks are the condition of the chosen producer and the other unsafe producers', () => {
  const describe = (producer: string) =>
    describeUncoveredRisks(chooseProducer(producers, [], { producer, preset: '' }), producers);
  expect(describe('first')).toBe('');
  expect(describe('billing')).toMatch(/^It may be KafkaJS\. This topic has 1 other producer whose/);
});

test('the last search stays when a weaker producer appears, and when its own producer is fixed or gone', () => {
  const query = { producer: '', preset: '' };
  expect(chooseProducer(producers, [], query, producers.slice(3)).id).toBe('idempotent billing');
  const searched = producers
    .slice(0, 1)
    .map((each) => ({ ...each, clientId: 'billing', key: keyBeforeFix('billing') }));
  expect(chooseProducer(producers, [], query, searched)).toMatchObject({
    id: 'acks=1 billing',
    note: expect.stringContaining('now writes as “billing (idempotent)”'),
  });
  expect(chooseProducer([], [], query, searched).id).toBe('acks=1 billing');
});
