import type { Stats } from 'node:fs';
import fs from 'node:fs/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { readFileWithoutBlocking, stampFile } from './project-disk.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('a stalled folder gets one call, is reported after a deadline, and is read again once it responds', async () => {
  const stalled = Promise.withResolvers<Stats>();
  const stat = vi.spyOn(fs, 'stat').mockReturnValue(stalled.promise);
  vi.useFakeTimers();
  const calls = Promise.allSettled([stampFile('/share/a.yaml'), readFileWithoutBlocking('/share/a.yaml')]);
  await vi.runAllTimersAsync();
  expect(await calls).toMatchObject(Array(2).fill({ reason: { code: 'FOLDER_STALLED' } }));
  await expect(stampFile('/share/a.yaml')).rejects.toThrow('does not respond');
  expect(stat).toHaveBeenCalledTimes(1);
  stalled.resolve({ ino: 1, size: 2, mtimeMs: 3, ctimeMs: 4 } as Stats);
  await vi.runAllTimersAsync();
  expect(await stampFile('/share/a.yaml')).toBe('1 2 3 4');
});
