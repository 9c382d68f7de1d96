import { expect, test } from 'vitest';
import { durationCell, expiryCell } from './lag-cells.ts';

test('the time until deletion shows that retention.bytes can delete records sooner', () => {
  expect(expiryCell({ expiresInMs: 'never', hasSizeLimit: false })).toBe('never');
  expect(expiryCell({ expiresInMs: 'never', hasSizeLimit: true })).toBe('by size only');
  expect(expiryCell({ expiresInMs: 60_000, hasSizeLimit: true })).toBe(`≤ ${durationCell(60_000)}`);
  expect(expiryCell({ expiresInMs: 0, hasSizeLimit: true })).toBe('any time now');
  expect(expiryCell({})).toBe('–');
});
