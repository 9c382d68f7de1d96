import { expect, test } from 'vitest';
import { parseConfigLines } from './config-lines.ts';

test('parses name=value pairs, skips blank lines and comments, and keeps equals signs in values', () => {
  expect(parseConfigLines('retention.ms = 1000\n\n# note\nx=a=b')).toEqual({
    values: { 'retention.ms': '1000', x: 'a=b' },
    count: 2,
    problem: null,
  });
});

test('reports the line number when a line has no name or no equals sign', () => {
  expect(parseConfigLines('a=1\nnonsense').problem).toBe('Line 2 is not name=value.');
  expect(parseConfigLines('=1').problem).toBe('Line 1 is not name=value.');
});

test('rejects a name that is set twice', () => {
  expect(parseConfigLines('a=1\na=2').problem).toBe('a is set twice (line 2).');
});
