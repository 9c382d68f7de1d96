import { expect, test } from 'vitest';
import { describeLoss } from './producer-losses.ts';

test('a loss keeps its bounds, and is not attributed to one of several producers that share a client id', () => {
  expect(describeLoss({ least: 319, most: 319 }, false)).toBe('It lost 319');
  expect(describeLoss({ least: 318, most: 319 }, true)).toBe('This client id lost at least 318');
  expect(describeLoss({ least: 0, most: 4 }, false)).toBe('It may have lost up to 4');
  expect(describeLoss({ least: 0, most: null }, false)).toBe('It may have lost records');
});
