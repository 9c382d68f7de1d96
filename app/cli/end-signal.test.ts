import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { listenForShutdownSignals } from './end-signal.ts';

test('ignores a second Ctrl-C that arrives within milliseconds, but exits at once on a later Ctrl-C', async () => {
  const codes: number[] = [];
  let timeMs = 1000;
  const process = Object.assign(new EventEmitter(), { exit: (code: number) => codes.push(code) });
  const end = listenForShutdownSignals({ process: process as never, nowMs: () => timeMs });
  process.emit('SIGINT', 'SIGINT');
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

test('an intercepted Ctrl-C and its duplicates are ignored, and the next one requests the shutdown', async () => {
  let [timeMs, isRequested] = [1000, false];
  const process = Object.assign(new EventEmitter(), { exit: () => expect.unreachable() });
  const end = listenForShutdownSignals({ process: process as never, nowMs: () => timeMs });
  void end.whenRequested.then(() => (isRequested = true));
  end.interceptInterrupt(() => true);
  const interruptAfter = async (ms: number) => {
    timeMs += ms;
    await Promise.resolve(process.emit('SIGINT', 'SIGINT'));
    return isRequested;
  };
  expect([await interruptAfter(0), await interruptAfter(20), await interruptAfter(2000)]).toEqual([false, false, true]);
});
