import { expect, test } from 'vitest';
import { escapeConsoleOutput, escapeControlCharacters } from './terminal.ts';

test('escapes control characters, and keeps line feeds, tabs and non-ASCII letters', () => {
  expect(escapeControlCharacters('\u001b]0;title\u0007\r\u009b2J\u202egro\u00dfe\n\tzwei')).toBe(
    '\\u001b]0;title\\u0007\\u000d\\u009b2J\\u202egro\u00dfe\n\tzwei',
  );
});

test('escapeConsoleOutput escapes both logged text and errors', () => {
  const lines: string[] = [];
  const take = (_format: string, text: string) => void lines.push(text);
  const terminal = { log: take, error: take } as Pick<Console, 'log' | 'error'>;
  escapeConsoleOutput(terminal);
  terminal.log('broker \u001b[2J 100%s');
  terminal.error(new Error('\u001b[31mred'));
  expect(lines[0]).toBe('broker \\u001b[2J 100%s');
  expect(lines[1]).toContain('\\u001b[31mred');
});
