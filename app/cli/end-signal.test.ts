import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { listenForShutdownSignals } from './end-signal.ts';

test('ignores a Ctrl-C that immediately follows the first, and exits at once on a later one', async () => {
  const codes: number[] = [];
  let timeMs = 1000;
  const process = Object.assign(new EventEmitter(), { exit: (code: number) => codes.push(code) });
  const end = listenForShutdownSignals({ process: process as never, nowMs: () => timeMs });
  process.emit('SIGINT');
  timeMs += 20;
  process.emit('SIGINT');
  await end.whenRequested;
  expect(codes).toEqual([]);
  timeMs += 2000;
  process.emit('SIGINT');
  expect(codes).toEqual([130]);
  end.release();
  expect(process.listenerCount('SIGINT')).toBe(0);
});
