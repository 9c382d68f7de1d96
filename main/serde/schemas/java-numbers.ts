// Formats numbers as Java does, so that schema text matches the text that Java-based registries print. The module does
// no I/O.

import { JsonNumber } from '../json/json-tree.ts';

/** Formats a non-integer literal as Java prints a double. An integer literal keeps its digits. */
export function normalizeAsJavaDouble(number: JsonNumber): JsonNumber {
  if (/^-?\d+$/.test(number.text)) return number.text === '-0' ? new JsonNumber('0') : number;
  return new JsonNumber(formatJavaDouble(Number(number.text)));
}

/** Formats a finite number as Java's `Double.toString` does. */
export function formatJavaDouble(value: number): string {
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0';
  const size = Math.abs(value);
  if (size >= 1e-3 && size < 1e7) {
    const text = String(value);
    return text.includes('.') ? text : `${text}.0`;
  }
  const [mantissa = '', exponent = ''] = value.toExponential().split('e');
  return `${mantissa.includes('.') ? mantissa : `${mantissa}.0`}E${Number(exponent)}`;
}

/**
 * Equivalent to Java's `BigDecimal.toString`: keeps all digits, and uses an exponent only for very small numbers or a
 * negative scale.
 */
export function normalizeAsBigDecimal(number: JsonNumber): JsonNumber {
  const parts = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(number.text);
  if (parts === null) return number;
  const [, sign = '', whole = '', fraction = '', exponent] = parts;
  if (fraction === '' && exponent === undefined) return number.text === '-0' ? new JsonNumber('0') : number;
  const digits = `${whole}${fraction}`.replace(/^0+(?=\d)/, '');
  const scale = fraction.length - Number(exponent ?? 0);
  const adjusted = digits.length - 1 - scale;
  const minus = digits === '0'.repeat(digits.length) ? '' : sign;
  if (scale >= 0 && adjusted >= -6) {
    const padded = digits.padStart(scale + 1, '0');
    const text = scale === 0 ? padded : `${padded.slice(0, -scale)}.${padded.slice(-scale)}`;
    return new JsonNumber(minus + text);
  }
  const mantissa = digits.length === 1 ? digits : `${digits[0]}.${digits.slice(1)}`;
  const power = adjusted === 0 ? '' : `E${adjusted > 0 ? '+' : ''}${adjusted}`;
  return new JsonNumber(minus + mantissa + power);
}
