// The expected values are modeled on Kafka's ConfigDef (`parseType`, then `convertToString`).

import { expect, it } from 'vitest';
import { normalizeConfigValue } from './normalized-value.ts';

it.each([
  ['DOUBLE', '0', '0.0'],
  ['DOUBLE', '1', '1.0'],
  ['DOUBLE', ' 0.25 ', '0.25'],
  ['DOUBLE', '1e-1', '0.1'],
  ['DOUBLE', '.5', '0.5'],
  ['DOUBLE', '0.0001', '1.0E-4'],
  ['DOUBLE', '0.001', '0.001'],
  ['DOUBLE', '12345678', '1.2345678E7'],
  ['LONG', ' 0050 ', '50'],
  ['LONG', '+7', '7'],
  ['LONG', '9223372036854775807', '9223372036854775807'],
  ['INT', ' -1', '-1'],
  ['BOOLEAN', ' TRUE ', 'true'],
  ['LIST', ' a , b,c ', 'a,b,c'],
  ['LIST', '', ''],
  ['LIST', 'a,,b', 'a,,b'],
  ['STRING', ' x y ', 'x y'],
  ['CLASS', ' java.lang.String ', 'java.lang.String'],
] as const)('%s "%s" is normalized to "%s"', (type, text, normalized) => {
  expect(normalizeConfigValue(type, text)).toBe(normalized);
});
