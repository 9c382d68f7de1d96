// A clock for request deadlines. After a wait for a core, the event loop runs its timers before it reads its sockets, so
// a request would time out although its response has arrived.

import type { Clock } from './runtime.ts';

/** Returns a clock whose timers run only after the input that was pending at their deadline has been read. */
export function createInputFirstClock(clock: Clock): Clock {
  return {
    wallMs: () => clock.wallMs(),
    monotonicMs: () => clock.monotonicMs(),
    soon: (action) => clock.soon(action),
    at(deadlineMs, action) {
      let timer = clock.at(deadlineMs, () => void (timer = clock.soon(action)));
      return { cancel: () => timer.cancel() };
    },
  };
}
