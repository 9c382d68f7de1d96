import { expect, test } from 'vitest';
import { FrameSplitter } from './framing.ts';
import { FrameSizeError } from './protocol-error.ts';

function frame(body: Buffer): Buffer {
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(body.length);
  return Buffer.concat([prefix, body]);
}

const bodies = ['', 'a', 'hello', 'x'.repeat(300)].map((text) => Buffer.from(text));
const stream = Buffer.concat(bodies.map(frame));

test('reassembles frames for every chunk size', () => {
  for (let chunkBytes = 1; chunkBytes <= stream.length; chunkBytes++) {
    const splitter = new FrameSplitter({ frameBytesMax: 300 });
    const frames: Buffer[] = [];
    for (let at = 0; at < stream.length; at += chunkBytes) {
      splitter.push(stream.subarray(at, at + chunkBytes), (one) => frames.push(one));
    }
    expect(frames).toEqual(bodies);
    expect(splitter.pendingBytes).toBe(0);
  }
});

test('copies a frame out of its chunk, so that the chunk can be reused', () => {
  const chunk = frame(Buffer.from('hello'));
  const frames: Buffer[] = [];
  new FrameSplitter({ frameBytesMax: 10 }).push(chunk, (one) => frames.push(one));
  chunk.fill(0);
  expect(frames.map(String)).toEqual(['hello']);
});

test('accepts data read directly into the buffer of a large frame', () => {
  const body = Buffer.from(Array.from({ length: 3_000_000 }, (_, index) => index % 251));
  const bytes = frame(body);
  const frames: Buffer[] = [];
  const splitter = new FrameSplitter({ frameBytesMax: body.length });
  expect(splitter.directReadBuffer).toBe(null);
  let directReadBytes = 0;
  for (let at = 0; at < bytes.length;) {
    const directBuffer = splitter.directReadBuffer;
    const target = directBuffer?.subarray(0, 400_000) ?? Buffer.alloc(50_000);
    const count = bytes.copy(target, 0, at);
    if (directBuffer !== null) directReadBytes += count;
    splitter.push(target.subarray(0, count), (one) => frames.push(one));
    at += count;
  }
  expect(frames.length).toBe(1);
  expect(frames[0]?.equals(body)).toBe(true);
  expect(directReadBytes).toBeGreaterThan(2_500_000);
  expect(splitter.directReadBuffer).toBe(null);
});

test('grows the buffer for a frame larger than the initial allocation', () => {
  const body = Buffer.alloc(5 * 1024 * 1024, 7);
  const bytes = frame(body);
  const splitter = new FrameSplitter({ frameBytesMax: body.length });
  const frames: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += 65_536)
    splitter.push(bytes.subarray(at, at + 65_536), (f) => frames.push(f));
  expect(frames.length).toBe(1);
  expect(frames[0]?.equals(body)).toBe(true);
});

test('rejects a negative or oversized length after delivering the earlier frames', () => {
  for (const size of [-1, -0x80000000, 301, 0x7fffffff]) {
    const bad = Buffer.alloc(4);
    bad.writeInt32BE(size);
    const splitter = new FrameSplitter({ frameBytesMax: 300 });
    const frames: Buffer[] = [];
    expect(() => splitter.push(Buffer.concat([stream, bad]), (one) => frames.push(one))).toThrow(FrameSizeError);
    expect(frames).toEqual(bodies);
  }
});

test('accepts a length prefix of 2 GB, and counts only the received bytes in pendingBytes', () => {
  const splitter = new FrameSplitter({ frameBytesMax: 0x7fffffff });
  const prefix = Buffer.from('7fffffff', 'hex');
  splitter.push(Buffer.concat([prefix, Buffer.alloc(10)]), () => expect.unreachable());
  expect(splitter.pendingBytes).toBe(14);
});

test('allocates the whole frame at once if it is within eagerFrameBytesMax', () => {
  const frameBytes = 5 * 1024 * 1024;
  const splitter = new FrameSplitter({ frameBytesMax: frameBytes, eagerFrameBytesMax: frameBytes });
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(frameBytes);
  splitter.push(Buffer.concat([prefix, Buffer.alloc(10)]), () => expect.unreachable());
  expect(splitter.directReadBuffer?.length).toBe(frameBytes - 10);
});
