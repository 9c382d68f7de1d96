// Memory for unread responses is bounded, and clients that keep reading are still served.

import { expect, test } from 'vitest';
import { ResponseMemoryLimiter, type EvictableConnection } from './response-memory.ts';

const mebibyte = 1024 * 1024;

function evictableConnection(lost: string[], name: string): EvictableConnection {
  return { evict: () => void lost.push(name) };
}

test('when unread responses exceed 128 MiB, closes the connection that has been stalled the longest', () => {
  const memory = new ResponseMemoryLimiter();
  const lost: string[] = [];
  const [a, b, c] = ['a', 'b', 'c'].map((name) => evictableConnection(lost, name)) as [
    EvictableConnection,
    EvictableConnection,
    EvictableConnection,
  ];
  memory.setUnreadBytes(a, 60 * mebibyte);
  memory.setUnreadBytes(b, 60 * mebibyte);
  expect(lost).toEqual([]);
  // Client `a` reads its response and gets a new one, so client `b` has now been stalled the longest.
  memory.setUnreadBytes(a, 0);
  memory.setUnreadBytes(a, 60 * mebibyte);
  memory.setUnreadBytes(c, 60 * mebibyte);
  expect(lost).toEqual(['b']);
});

test('one huge unread response lowers the fetch size limit but does not close the connection', () => {
  const memory = new ResponseMemoryLimiter();
  const lost: string[] = [];
  const connection = evictableConnection(lost, 'only');
  expect(memory.recordBudgetBytes).toBe(32 * mebibyte);
  memory.setUnreadBytes(connection, 200 * mebibyte);
  expect(lost).toEqual([]);
  expect(memory.recordBudgetBytes).toBe(64 * 1024);
  memory.setUnreadBytes(connection, 0);
  expect(memory.recordBudgetBytes).toBe(32 * mebibyte);
});

test('a hundred stalled consumers, each with at least one batch of 500 KB, fit without an eviction', () => {
  const memory = new ResponseMemoryLimiter();
  const lost: string[] = [];
  for (let index = 0; index < 100; index++)
    memory.setUnreadBytes(evictableConnection(lost, `consumer ${index}`), Math.max(500_000, memory.recordBudgetBytes));
  expect(lost).toEqual([]);
});
