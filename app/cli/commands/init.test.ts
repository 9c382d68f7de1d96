import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { run } from './init.ts';

test('init does not overwrite the file that it converts, even with --force', () => {
  const directory = mkdtempSync(join(tmpdir(), 'init-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'compose.yml');
  const text = 'services: { kafka: { image: apache/kafka } }\n';
  writeFileSync(file, text);
  expect(() => run(['--from', file, '--out', `${directory}/./compose.yml`, '--force'])).toThrow('would be overwritten');
  expect(readFileSync(file, 'utf8')).toBe(text);
});
