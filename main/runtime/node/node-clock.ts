// The real clock, built on Node timers.
//
// A Node timer can fire up to 1 ms early. It is then set again, so that no action runs before its deadline. To avoid
// that second wake-up, timers of 50 ms or more are padded by 1 ms. The padding cuts an idle broker's wake-ups by a
// quarter.

import { performance } from 'node:perf_hooks';
import { omitSuspensions } from '../awake-clock.ts';
import type { Clock, Timer } from '../runtime.ts';

/** setTimeout's delay is limited to 31 bits, so later deadlines are reached in several steps. */
const timeoutMsMax = 0x7fffffff;
const longDelayThresholdMs = 50;

/**
 * How many times `sampleOriginMs` is called. The highest result is used, because a result is too low if the process is
 * descheduled between reading `process.hrtime()` and `performance.now()`.
 */
const originSamples = 5;

/** Estimates the machine's monotonic time at which performance.now() was zero. */
function sampleOriginMs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1000 + nanoseconds / 1e6 - performance.now();
}

const heartbeatMs = 2000;
let readAwakeMs: (() => number) | undefined;

/** All clocks of a process share one heartbeat, which begins with the first reading. */
function awakeMs(): number {
  if (readAwakeMs === undefined) {
    readAwakeMs = omitSuspensions(() => performance.now());
    setInterval(readAwakeMs, heartbeatMs).unref();
  }
  return readAwakeMs();
}

export function nodeClock(): Clock {
  // performance.now() counts from the start of the process. Add the process's start time on the machine's monotonic
  // clock, so that times from different processes can be compared.
  const originMs = Math.max(...Array.from({ length: originSamples }, sampleOriginMs));
  return { ...createClock(() => originMs + performance.now()), awake: createClock(awakeMs) };
}

function createClock(monotonicMs: () => number): Clock {
  return {
    wallMs: () => Date.now(),
    monotonicMs,
    at: (deadlineMs, action): Timer => {
      let timeout: NodeJS.Timeout;
      const arm = (): NodeJS.Timeout => {
        const leftMs = Math.max(Math.ceil(deadlineMs - monotonicMs()), 0);
        return setTimeout(fire, Math.min(leftMs < longDelayThresholdMs ? leftMs : leftMs + 1, timeoutMsMax));
      };
      const fire = (): void => {
        if (monotonicMs() < deadlineMs) timeout = arm();
        else action();
      };
      timeout = arm();
      return { cancel: () => clearTimeout(timeout) };
    },
    punctual: {
      monotonicMs,
      at: (deadlineMs, action): Timer => {
        const poll = (): void => {
          if (monotonicMs() < deadlineMs) immediate = setImmediate(poll);
          else action();
        };
        let immediate = setImmediate(poll);
        return { cancel: () => clearImmediate(immediate) };
      },
    },
    soon: (action): Timer => {
      const immediate = setImmediate(action);
      return { cancel: () => clearImmediate(immediate) };
    },
  };
}
