// Memory for unread responses is bounded, and clients that keep reading are still served.

import { expect, test } from 'vitest';
import { ResponseMemoryLimiter, type ConnectionWithUnreadResponses } from './response-memory.ts';

const mebibyte = 1024 * 1024;

function holderIn(lost: string[], name: string): ConnectionWithUnreadResponses {
  return { lose: () => void lost.push(name) };
}

test('closes the connection that has gone longest without reading when unread responses exceed 128 MiB', () => {
  const memory = new ResponseMemoryLimiter();
  const lost: string[] = [];
  const [a, b, c] = ['a', 'b', 'c'].map((name) => holderIn(lost, name)) as [
    ConnectionWithUnreadResponses,
    ConnectionWithUnreadResponses,
    ConnectionWithUnreadResponses,
  ];
  memory.hold(a, 60 * mebibyte);
  memory.hold(b, 60 * mebibyte);
  expect(lost).toEqual([]);
  // Client `a` reads its response and sends another request, so client `b` has now gone longest without reading.
  memory.hold(a, 0);
  memory.hold(a, 60 * mebibyte);
  memory.hold(c, 60 * mebibyte);
  expect(lost).toEqual(['b']);
});

test('allows a single response above the memory limit, and allows fewer record bytes per response as memory fills', () => {
  const memory = new ResponseMemoryLimiter();
  const lost: string[] = [];
  const only = holderIn(lost, 'only');
  expect(memory.recordBudgetBytes).toBe(32 * mebibyte);
  memory.hold(only, 200 * mebibyte);
  expect(lost).toEqual([]);
  expect(memory.recordBudgetBytes).toBe(64 * 1024);
  memory.hold(only, 0);
  expect(memory.recordBudgetBytes).toBe(32 * mebibyte);
});
