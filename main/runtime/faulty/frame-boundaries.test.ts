import { expect, test } from 'vitest';
import { FrameBoundaryTracker, parseRequestHeader } from './frame-boundaries.ts';

const frames = [3, 0, 260, 1].map((size, index) => {
  const frame = Buffer.alloc(4 + size, index + 1);
  frame.writeUInt32BE(size);
  return frame;
});
const stream = Buffer.concat(frames);
const starts = frames.map((_, index) => Buffer.concat(frames.slice(0, index)).length);

test.each([1, 2, 3, 4, 5, 7, 100, stream.length])('finds frame boundaries in chunks of %i bytes', (chunkBytes) => {
  const tracker = new FrameBoundaryTracker();
  const found: number[] = [];
  for (let at = 0; at < stream.length; at += chunkBytes) {
    tracker.scan(stream.subarray(at, at + chunkBytes), (from) => {
      found.push(at + from);
      return false;
    });
  }
  expect(found).toEqual(starts);
});

test('FrameBoundaryTracker.pass stops at the frame for which the callback returns true, and can resume from there', () => {
  const tracker = new FrameBoundaryTracker();
  const third = starts[2] ?? 0;
  expect(tracker.scan(stream, (from) => from === third)).toBe(third);
  const rest = stream.subarray(third);
  const seen: number[] = [];
  expect(tracker.scan(rest, (from) => seen.push(from) === 0)).toBe(rest.length);
  expect(seen).toEqual([0, (starts[3] ?? 0) - third]);
});

test('parses a request header once enough bytes have arrived', () => {
  const request = Buffer.from([0, 0, 0, 12, 0, 1, 0, 17, 0, 0, 0, 9, 0, 2, 0x6d, 0x65]);
  for (let length = 0; length < request.length; length++) {
    expect(parseRequestHeader(request.subarray(0, length), 0)).toBe('more');
  }
  expect(parseRequestHeader(request, 0)).toEqual({ apiKey: 1, apiVersion: 17, correlationId: 9, clientId: 'me' });
  const nameless = Buffer.from([0, 0, 0, 10, 0, 1, 0, 17, 0, 0, 0, 9, 0xff, 0xff]);
  expect(parseRequestHeader(nameless, 0)).toMatchObject({ clientId: null });
  expect(parseRequestHeader(Buffer.from([0, 0, 0, 2, 0, 1]), 0)).toBeNull();
});
