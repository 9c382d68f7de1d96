import { describe, expect, test } from 'vitest';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { TailCache } from './tail-cache.ts';

function batch(baseOffset: number): Buffer {
  return buildBatch({ baseOffset }, [{ key: null, value: Buffer.from(`value ${baseOffset}`), timestamp: 1 }]);
}

describe('TailCache', () => {
  test("truncating in the middle of a cache entry also drops the log's earlier cache entries", () => {
    const tail = new TailCache(1024 * 1024).newTail();
    tail.append(batch(0), 0, 1);
    tail.append(Buffer.concat([batch(1), batch(2), batch(3)]), 1, 4);
    tail.truncateTo(3);
    tail.append(batch(3), 3, 4);
    expect(tail.read(1, 4, 1024, true, [])).toBe(-1);
    const buffers: Buffer[] = [];
    tail.read(3, 4, 1024, true, buffers);
    expect(Buffer.concat(buffers)).toEqual(batch(3));
  });

  test('truncating at the boundary between two cache entries keeps the earlier one', () => {
    const tail = new TailCache(1024 * 1024).newTail();
    tail.append(batch(0), 0, 1);
    tail.append(batch(1), 1, 2);
    tail.truncateTo(1);
    const buffers: Buffer[] = [];
    tail.read(0, 1, 1024, true, buffers);
    expect(Buffer.concat(buffers)).toEqual(batch(0));
  });

  test("appending as a follower clears the log's cache instead of caching the new batch", () => {
    const tail = new TailCache(1024 * 1024).newTail();
    tail.append(batch(0), 0, 1);
    tail.append(batch(1), 1, 2, true);
    tail.append(batch(2), 2, 3);
    expect(tail.read(0, 3, 1024, true, [])).toBe(-1);
    const buffers: Buffer[] = [];
    tail.read(2, 3, 1024, true, buffers);
    expect(Buffer.concat(buffers)).toEqual(batch(2));
  });

  test('batches from one request frame are cached without copying, and the frame counts once toward the memory limit', () => {
    const budget = 1024 * 1024;
    const cache = new TailCache(budget);
    const tails = [cache.newTail(), cache.newTail(), cache.newTail(), cache.newTail()];
    const partBytes = 50_000;
    const frames = Array.from({ length: 30 }, () => Buffer.alloc(tails.length * partBytes));
    for (const [offset, frame] of frames.entries()) {
      for (const [at, tail] of tails.entries()) {
        tail.append(frame.subarray(at * partBytes, (at + 1) * partBytes), offset, offset + 1);
      }
    }
    const kept = new Set<ArrayBufferLike>();
    for (const tail of tails) {
      const buffers: Buffer[] = [];
      for (let offset = 0; offset < frames.length; offset++) tail.read(offset, offset + 1, budget, true, buffers);
      expect(buffers.length).toBeGreaterThanOrEqual(4);
      for (const { buffer } of buffers) kept.add(buffer);
    }
    expect([...kept].every((buffer) => frames.some((frame) => frame.buffer === buffer))).toBe(true);
    expect(kept.size * tails.length * partBytes).toBeLessThanOrEqual(budget + tails.length * partBytes);
  });

  test('small batches from large request frames do not keep those frames in memory', () => {
    const budget = 1024 * 1024;
    const tail = new TailCache(budget).newTail();
    const count = 20_000;
    for (let offset = 0; offset < count; offset++) {
      // Make each batch a slice of a larger buffer, as in a real broker, where it is part of a request frame or of
      // Node's buffer pool.
      const small = batch(offset);
      const frame = Buffer.alloc(offset % 2 === 0 ? 12_000 : 4000);
      small.copy(frame, 100);
      tail.append(frame.subarray(100, 100 + small.length), offset, offset + 1);
    }
    const buffers: Buffer[] = [];
    let start = count - 1;
    while (tail.read(start - 1, start, 1024, true, []) > 0) start--;
    tail.read(start, count, budget, true, buffers);
    const kept = new Set(buffers.map((each) => each.buffer));
    const keptBytes = [...kept].reduce((sum, each) => sum + each.byteLength, 0);
    expect(buffers.length).toBeGreaterThan(1000);
    expect(keptBytes).toBeLessThan(budget * 1.2);
  });
});
