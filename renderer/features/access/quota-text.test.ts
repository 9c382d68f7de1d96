import { expect, test } from 'vitest';
import { quotaText } from './quota-text.ts';

test('does not round fractional quotas', () => {
  expect(quotaText('controller_mutation_rate', 0.5)).toBe('0.5/s');
  expect(quotaText('controller_mutation_rate', 0.02)).toBe('0.02/s');
  expect(quotaText('connection_creation_rate', 5000)).toBe('5,000/s');
  expect(quotaText('request_percentage', 12.5)).toBe('12.5 %');
  expect(quotaText('producer_byte_rate', undefined)).toBe('—');
});
