import { expect, test } from 'vitest';
import { numberValidationMessage } from './number-problem.ts';

const baseValidity = {
  valid: false,
  badInput: false,
  valueMissing: false,
  rangeOverflow: false,
  rangeUnderflow: false,
};
const problem = (
  validityFlags: Partial<typeof baseValidity>,
  bounds: { min?: string; max?: string; step?: string } = {},
) =>
  numberValidationMessage({ min: '', max: '', step: '', ...bounds, validity: { ...baseValidity, ...validityFlags } });

test('numberValidationMessage describes the accepted values when the input is invalid', () => {
  expect(problem({ valid: true })).toBeNull();
  expect(problem({ rangeUnderflow: true }, { min: '1', max: '10000' })).toBe('From 1 to 10,000.');
  expect(problem({ rangeUnderflow: true }, { min: '0' })).toBe('At least 0.');
  expect(problem({ valueMissing: true })).toBe('A whole number.');
  expect(problem({ badInput: true }, { step: 'any' })).toBe('A number.');
  expect(problem({})).toBe('A whole number.');
  expect(problem({}, { step: '0.5' })).toBe('In steps of 0.5.');
});
