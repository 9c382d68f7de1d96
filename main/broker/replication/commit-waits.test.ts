import { describe, expect, test } from 'vitest';
import { HighWatermarkWaitQueue, type HighWatermarkWaiter } from './commit-waits.ts';

class Wait implements HighWatermarkWaiter {
  readonly requiredOffset: number;
  isSettled = false;
  code: number | null = null;
  constructor(requiredOffset: number) {
    this.requiredOffset = requiredOffset;
  }
  settle(code: number): void {
    this.isSettled = true;
    this.code = code;
  }
}

describe('HighWatermarkWaitQueue', () => {
  test('release() completes only the waiters whose offset is at or below the high watermark', () => {
    const waits = new HighWatermarkWaitQueue();
    const [a, b, c] = [new Wait(5), new Wait(10), new Wait(11)];
    for (const wait of [a, b, c]) waits.add(wait);
    waits.release(10, 0);
    expect([a.code, b.code, c.code]).toEqual([0, 0, null]);
    expect(waits.size).toBe(1);
  });

  test('the retry of an earlier batch does not wait for later batches', () => {
    const waits = new HighWatermarkWaitQueue();
    const [first, second, third, retry] = [new Wait(5), new Wait(10), new Wait(20), new Wait(10)];
    for (const wait of [first, second, third]) waits.add(wait);
    waits.release(5, 0);
    waits.add(retry);
    waits.release(10, 0);
    expect([second.code, retry.code, third.code]).toEqual([0, 0, null]);
  });

  test('a waiter that has timed out is not completed a second time', () => {
    const waits = new HighWatermarkWaitQueue();
    const wait = new Wait(5);
    waits.add(wait);
    wait.settle(7);
    waits.release(5, 0);
    expect(wait.code).toBe(7);
  });

  test('failAll() fails every waiter that is still pending', () => {
    const waits = new HighWatermarkWaitQueue();
    const [a, b] = [new Wait(5), new Wait(6)];
    waits.add(a);
    waits.add(b);
    a.settle(7);
    waits.failAll(6);
    expect([a.code, b.code]).toEqual([7, 6]);
    expect(waits.size).toBe(0);
  });

  test('timed-out waiters do not accumulate while the high watermark is stalled', () => {
    const waits = new HighWatermarkWaitQueue();
    for (let i = 0; i < 100_000; i++) {
      const wait = new Wait(i);
      waits.add(wait);
      wait.settle(7);
    }
    expect(waits.size).toBe(1);
  });
});
