import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemporaryDirectory } from '../../tests/support/cluster.ts';
import { isAutostartEnabled, moveAutostartProgram, writeAutostartEntry } from './autostart-entry.ts';

test.each([
  ['Hidden=false', true],
  ['Hidden=true', false],
  ['X-GNOME-Autostart-enabled=false', false],
])('an entry with %s follows a renamed AppImage and keeps its state', (line, isEnabled) => {
  const { path, remove } = createTemporaryDirectory();
  onTestFinished(remove);
  const file = join(path, 'autostart', 'highwater.desktop');
  const [before, after] = ['/100% $&/1.0.0.AppImage', '/100% $&/2.0.0.AppImage'];
  moveAutostartProgram(file, before, after);
  expect(existsSync(file)).toBe(false);
  writeAutostartEntry(file, before);
  appendFileSync(file, `${line}\n`);
  expect(isAutostartEnabled(file, after)).toBe(false);
  moveAutostartProgram(file, before, after);
  expect(readFileSync(file, 'utf8')).toContain(String.raw`Exec="/100%% \\$&/2.0.0.AppImage" --at-login`);
  expect(isAutostartEnabled(file, after)).toBe(isEnabled);
});
