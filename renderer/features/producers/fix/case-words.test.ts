import { expect, test } from 'vitest';
import type { ProducerLoss } from '../../../../main/contract/producer-losses.ts';
import { writeCaseHeadline, explainCaseLoss } from './case-words.ts';
import type { ProducerCase } from './producer-cases.ts';

test('a power loss is not blamed on acks=1', () => {
  const explain = (cause: object | null) =>
    explainCaseLoss({
      cost: { lost: { cause, coverage: 'complete' } },
      producer: { acks: 1, verdict: { outcome: 'loses', reason: 'With acks=1, the leader acknowledges alone.' } },
    } as ProducerLoss);
  expect(explain({ kind: 'unreplicated' })).toContain('With acks=1');
  expect(explain(null)).toContain('can also lose records with acks=all');
});

test('the records that a repetition loses with acks=0 are not called acknowledged', () => {
  const lost = { bounds: { least: 4, most: null }, coverage: 'acksZero' };
  const producer = { clientId: 'shop', acks: -1, verdict: { outcome: 'keeps', needsProducerFix: false } };
  const loss = { phase: null, recipe: {}, repetition: { cost: { lost }, doubt: null } };
  const shown = { producer, loss, hasReturned: true } as unknown as ProducerCase;
  expect(writeCaseHeadline(shown).text).toBe('In the repeated failure, shop lost at least 4 records.');
});
