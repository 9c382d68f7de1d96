import { expect, test } from 'vitest';
import { distinguishName, measureNameColumn } from './long-names.ts';

const names = [
  'acme.eu-west-1.reconciliation-service-blue',
  'acme.eu-west-2.reconciliation-service-blue',
  'acme.eu-west-1.reconciliation-service-green',
  'blue',
];

test('names with the same end keep the part in which they differ', () => {
  expect(names.map((name) => distinguishName(name, names, 14))).toEqual([
    '…west-1…e-blue',
    '…west-2…e-blue',
    ...names.slice(2),
  ]);
});

test.each(['-', '.payment-authorizations-'])('names that differ on both sides of “%s” stay distinct', (middle) => {
  const similar = ['eu-west', 'us-east'].flatMap((region) =>
    [1, 2].map((zone) => `acme-${region}${middle}${zone}-settlement-writer`),
  );
  const labels = similar.map((name) => distinguishName(name, similar, 16).slice(-16));
  expect(new Set(labels).size).toBe(4);
});

test('a column grows with its longest name, up to a limit', () => {
  expect([[], names, ['x'.repeat(249)]].map((each) => measureNameColumn(each, 170))).toEqual([170, 300, 400]);
});
