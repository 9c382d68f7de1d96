import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { splitUnbrokenPhrases } from './unbroken-phrases.ts';

const listUnbroken = (sentence: string): string[] =>
  splitUnbrokenPhrases(sentence).flatMap(({ text, isUnbroken }) => (isUnbroken ? text : []));

test('a name with hyphens, a broker and a duration each stay on one line', () => {
  expect(listUnbroken('Broker 1 took over orders-0 after 1.2 s, and “eu-billing-2” resumed.')).toEqual([
    'Broker 1',
    'orders-0',
    '1.2 s',
    '“eu-billing-2”',
  ]);
});

test('a name that may be wider than a line can break', () => {
  expect(listUnbroken(`${'long-'.repeat(20)}0 has no leader.`)).toEqual([]);
});

test('the parts concatenate to the sentence', async () => {
  const words = fc.array(fc.constantFrom('broker', '1', 's', '-', ' ', 'a', '.', '\n'));
  await fc.assert(
    fc.property(words, (parts) => {
      const texts = splitUnbrokenPhrases(parts.join('')).map(({ text }) => text);
      expect(texts.join('')).toBe(parts.join(''));
    }),
    { seed: 1 },
  );
});
