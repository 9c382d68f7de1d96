// Normalizes a configured value as Kafka's DescribeConfigs does, which parses the value and prints it in Java's format.

import type { ConfigType } from './config-definition.ts';

/** Java prints a double without an exponent if its magnitude is in [plainNotationMin, plainNotationLimit). */
const plainNotationLimit = 1e7;
const plainNotationMin = 1e-3;

export function normalizeConfigValue(type: ConfigType, text: string): string {
  switch (type) {
    case 'BOOLEAN':
      return text.trim().toLowerCase();
    case 'INT':
    case 'SHORT':
    case 'LONG':
      return integerText(text.trim());
    case 'DOUBLE':
      return doubleText(text.trim());
    case 'LIST':
      return text
        .trim()
        .split(/\s*,\s*/)
        .join(',');
    case 'CLASS':
    case 'STRING':
    case 'PASSWORD':
      return text.trim();
  }
}

const integerText = (text: string): string =>
  /^[+-]?\d+$/.test(text) ? String(BigInt(text.replace(/^\+/, ''))) : text;

function doubleText(text: string): string {
  const value = Number(text);
  if (text === '' || !Number.isFinite(value)) return text;
  const size = Math.abs(value);
  if (size === 0 || (size >= plainNotationMin && size < plainNotationLimit)) return withFraction(String(value));
  const [digits = '', exponent = ''] = value.toExponential().split('e');
  return `${withFraction(digits)}E${Number(exponent)}`;
}

const withFraction = (digits: string): string => (digits.includes('.') ? digits : `${digits}.0`);
