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

test('init merges the override file beside the file that it converts', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'init-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [file, out] = [join(directory, 'compose.yml'), join(directory, 'highwater.yaml')];
  writeFileSync(file, 'services: { kafka: { image: apache/kafka }, app: { build: . } }');
  writeFileSync(join(directory, 'compose.override.yml'), 'services: { app: { depends_on: [kafka] } }');
  await run(['--from', file, '--out', out]);
  expect(readFileSync(out, 'utf8')).toContain('compose: [compose.yml, compose.override.yml]');
});
