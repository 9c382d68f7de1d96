import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findOrConvertProjectFile } from './project-folder.ts';

test('a folder with only a Compose file gets a project file, and only after a confirmation', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'project-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const confirm = vi.fn<Parameters<typeof findOrConvertProjectFile>[1]>().mockResolvedValue(false);
  await expect(findOrConvertProjectFile(folder, confirm)).rejects.toThrow('has no highwater.yaml and no Compose file');

  writeFileSync(join(folder, 'compose.yaml'), 'services: { kafka: { image: "apache/kafka:4.0.0" } }');
  expect(await findOrConvertProjectFile(folder, confirm)).toBeNull();
  expect(confirm.mock.lastCall?.[0].message).toBe('Convert compose.yaml?');
  expect(readdirSync(folder)).toEqual(['compose.yaml']);

  const file = join(folder, 'highwater.yaml');
  expect(await findOrConvertProjectFile(folder, confirm.mockResolvedValue(true))).toBe(file);
  expect(readFileSync(file, 'utf8')).toContain('brokers: 1');
  expect(await findOrConvertProjectFile(folder, confirm)).toBe(file);
  expect(confirm).toHaveBeenCalledTimes(2);
});
