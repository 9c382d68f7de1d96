import { expect, it } from 'vitest';
import { drillMetricNames } from '../drills/measures.ts';
import { formatMeasureLabel, formatMeasureValue } from './measure-words.ts';

it('every drill metric has a readable label', () => {
  expect(drillMetricNames.filter((name) => formatMeasureLabel(name) === name)).toEqual([]);
  expect(formatMeasureLabel('lost.checkout')).toBe('Acknowledged and lost, checkout');
  expect(formatMeasureValue('writesUnavailableMs', 1874.2)).toBe('1,874 ms');
});
