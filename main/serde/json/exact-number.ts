// Numbers with all their digits. JavaScript rounds 1669859068457630241 and drops the zero of 1.10. In such cases the
// text is kept, and numbers are compared digit by digit. Pure.

import { JsonNumber } from './json-tree.ts';

/** A number where it is written as JavaScript writes it. */
export function numberOf(text: string): number | JsonNumber {
  const number = Number(text);
  return String(number) === text ? number : new JsonNumber(text);
}

/** Negative, zero or positive as a is less than b, the same or more; null when one of them is not a number. */
export function compareNumbers(a: string, b: string): number | null {
  const [left, right] = [partsOf(a), partsOf(b)];
  if (left === null || right === null) return null;
  if (left.sign !== right.sign) return left.sign - right.sign;
  return left.sign * compareSizes(left, right);
}

type Parts = {
  readonly sign: -1 | 0 | 1;
  /** Without zeros at either end. */
  readonly digits: string;
  /** How many digits are before the point. */
  readonly whole: number;
};

function partsOf(text: string): Parts | null {
  const match = /^\s*([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?\s*$/.exec(text);
  const [, sign, whole = '', fraction = '', exponent = '0'] = match ?? [];
  const all = whole + fraction;
  if (match === null || all === '') return null;
  const digits = all.replace(/^0+/, '');
  if (digits === '') return { sign: 0, digits: '', whole: 0 };
  const zeros = all.length - digits.length;
  return {
    sign: sign === '-' ? -1 : 1,
    digits: digits.replace(/0+$/, ''),
    whole: whole.length - zeros + Number(exponent),
  };
}

function compareSizes(a: Parts, b: Parts): number {
  if (a.whole !== b.whole) return a.whole - b.whole;
  return a.digits === b.digits ? 0 : a.digits < b.digits ? -1 : 1;
}
