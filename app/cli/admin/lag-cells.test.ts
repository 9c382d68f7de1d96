import { expect, test } from 'vitest';
import { formatDurationCell, formatExpiryCell } from './lag-cells.ts';

test('formatExpiryCell shows the time as an upper bound if retention.bytes can delete records sooner', () => {
  expect(formatExpiryCell({ expiresInMs: 'never', hasSizeLimit: false })).toBe('never');
  expect(formatExpiryCell({ expiresInMs: 'never', hasSizeLimit: true })).toBe('by size only');
  expect(formatExpiryCell({ expiresInMs: 60_000, hasSizeLimit: true })).toBe(`≤ ${formatDurationCell(60_000)}`);
  expect(formatExpiryCell({ expiresInMs: 0, hasSizeLimit: true })).toBe('any time now');
  expect(formatExpiryCell({})).toBe('–');
});
