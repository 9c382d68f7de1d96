import { expect, test } from 'vitest';
import { defaultRaftConfig } from './contract.ts';
import { AdaptiveTimeouts } from './adaptive-timeouts.ts';

const laptopConfig = { ...defaultRaftConfig, electionTimeoutMs: 300, fetchTimeoutMs: 600, requestTimeoutMs: 1000 };

test('keeps the configured timeouts while the disk is fast', () => {
  const timeouts = new AdaptiveTimeouts(laptopConfig);
  expect([3, 4, 90, 5, 3].map((ms) => timeouts.noteSync(ms))).toEqual([null, null, null, null, null]);
  expect([timeouts.electionTimeoutMs, timeouts.fetchTimeoutMs, timeouts.requestTimeoutMs]).toEqual([300, 600, 1000]);
});

test('extends the timeouts while syncs take 800 ms and reports each change once', () => {
  const timeouts = new AdaptiveTimeouts(laptopConfig);
  const changes = [800, 800, 810].map((ms) => timeouts.noteSync(ms));
  expect(changes).toEqual([{ syncMs: 800, waitMs: 0, fetchTimeoutMs: 2000 }, null, null]);
  expect([timeouts.electionTimeoutMs, timeouts.requestTimeoutMs]).toEqual([1620, 2025]);
  const later = Array.from({ length: 8 }, () => timeouts.noteSync(2)).filter((each) => each !== null);
  expect(later).toEqual([{ syncMs: 2, waitMs: 0, fetchTimeoutMs: 600 }]);
});

test('extends the timeouts after repeated message delays and restores them 30 seconds later', () => {
  const timeouts = new AdaptiveTimeouts(laptopConfig);
  const changes = [300, 320, 310, 3].map((ms, index) => timeouts.noteSchedulingDelay(ms, index * 1000));
  expect(changes).toEqual([null, null, { syncMs: 0, waitMs: 300, fetchTimeoutMs: 1200 }, null]);
  expect([timeouts.electionTimeoutMs, timeouts.requestTimeoutMs]).toEqual([900, 1200]);
  expect(timeouts.noteSchedulingDelay(3, 40_000)).toEqual({ syncMs: 0, waitMs: 0, fetchTimeoutMs: 600 });
});

test('keeps the configured timeouts after a single freeze of the process', () => {
  const timeouts = new AdaptiveTimeouts(laptopConfig);
  expect([
    timeouts.noteSchedulingDelay(9000, 0),
    timeouts.noteSchedulingDelay(8700, 5),
    timeouts.noteSchedulingDelay(4, 300),
  ]).toEqual([null, null, null]);
  expect(timeouts.fetchTimeoutMs).toBe(600);
});
