import { expect, test } from 'vitest';
import { fitDetail, splitName } from './name-lines.ts';

test('a long name breaks after its separators, and keeps all its characters', () => {
  expect(splitName('checkout', 120)).toEqual(['checkout']);
  expect(splitName('acme.billing.pdf_renderer', 160)).toEqual(['acme.billing.pdf_', 'renderer']);
  expect(splitName('x'.repeat(60), 120).map(({ length }) => length)).toEqual([13, 13, 34]);
  expect(splitName('acme.billing.pdf_renderer', 160, 1)).toEqual(['acme.billing.pdf_renderer']);
});

test('the last line distinguishes a name from another with the same start and end', () => {
  const nameIn = (region: number) => `acme.billing.eu-west-${region}.reconciliation-service-blue`;
  expect(splitName(nameIn(1), 140, 2, [nameIn(2)])).toEqual(['acme.billing.eu-', 'west-1.…ce-blue']);
});

test('a detail is shortened by whole words, and a producer keeps its acks', () => {
  const fitAll = (role: 'producer' | 'group', detail: string, narrowest: number) =>
    [220, 150, narrowest].map((width) => fitDetail({ role, detail }, width));
  expect(fitAll('group', 'reads shop.payments · 1 member', 125)).toEqual([
    'reads shop.payments · 1 member',
    'reads shop.payments',
    'shop.payments',
  ]);
  expect(fitAll('producer', 'to shop.orders · acks=all', 135)).toEqual([
    'to shop.orders · acks=all',
    'shop.orders · acks=all',
    '…orders · acks=all',
  ]);
});
