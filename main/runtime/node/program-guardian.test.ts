import { PassThrough } from 'node:stream';
import { afterEach, expect, test, vi } from 'vitest';
import { ProgramWatchdog } from './program-guardian.ts';

afterEach(() => vi.restoreAllMocks());

test('the Windows watchdog gets the time of a program’s exit, and not that of the later clean-up', async () => {
  const stdin = new PassThrough({ encoding: 'utf8' });
  const spawn = () => ({ stdin, on: vi.fn(), unref: vi.fn() }) as never;
  const now = vi.spyOn(Date, 'now').mockReturnValue(1000);
  const tree = new ProgramWatchdog({ isWindows: true, spawn }).createProcessTree();
  tree.adopt(7);
  now.mockReturnValue(2000);
  tree.recordExit();
  now.mockReturnValue(300_000);
  tree.release();
  expect((await stdin.toArray()).join('')).toBe('7 1000\n7 1000 2000 keep\n7 1000 2000\n');
});
