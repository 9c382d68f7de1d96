import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DesktopSettings } from './shell-settings.ts';

const placement = (x: number) => ({ bounds: { x, y: 20, width: 1000, height: 700 }, maximized: false });
let directory: string;
let path: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'highwater-shell-'));
  path = join(directory, 'shell.json');
});
afterEach(() => rmSync(directory, { recursive: true }));

test('restores saved window bounds separately for each workspace', () => {
  writeFileSync(path, JSON.stringify({ window: placement(1) }));
  const settings = new DesktopSettings(path, 'default');
  expect(settings.placementOf('default')).toEqual(placement(1));
  expect(settings.placementOf('orders')).toBeNull();
  settings.rememberPlacement('orders', placement(2));
  const reloadedSettings = new DesktopSettings(path, 'default');
  expect([reloadedSettings.placementOf('default'), reloadedSettings.placementOf('orders')]).toEqual([
    placement(1),
    placement(2),
  ]);
});

test('keeps the bounds of only the 100 most recently saved windows', () => {
  const settings = new DesktopSettings(path, 'default');
  for (let number = 0; number < 120; number++) settings.rememberPlacement(`workspace-${number}`, placement(number));
  const { windows } = JSON.parse(readFileSync(path, 'utf8')) as { windows: object };
  expect(Object.keys(windows)).toHaveLength(100);
  expect(new DesktopSettings(path, 'default').placementOf('workspace-119')).toEqual(placement(119));
});

test('uses the defaults when the file has invalid values', () => {
  writeFileSync(path, '{"window": 7, "windows": [1, "two"], "quit": "perhaps"}');
  const settings = new DesktopSettings(path, 'default');
  expect([settings.placementOf('default'), settings.quit]).toEqual([null, 'ask']);
});

test('enables notifications by default and remembers that they were disabled', () => {
  expect(new DesktopSettings(path, 'default').notifies).toBe(true);
  new DesktopSettings(path, 'default').rememberNotifies(false);
  expect(new DesktopSettings(path, 'default').notifies).toBe(false);
});
