import { expect, it } from 'vitest';
import { measureNames } from '../drills/measures.ts';
import { measureLabel, measureText } from './measure-words.ts';

it('every measure has a readable label', () => {
  expect(measureNames.filter((name) => measureLabel(name) === name)).toEqual([]);
  expect(measureLabel('lost.checkout')).toBe('Acknowledged and lost, checkout');
  expect(measureText('writesUnavailableMs', 1874.2)).toBe('1,874 ms');
});
