import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { listenForShutdownSignals } from './end-signal.ts';

test('ignores a second Ctrl-C that arrives within milliseconds, but exits at once on a later Ctrl-C', async () => {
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
