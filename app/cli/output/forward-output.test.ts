import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { createForwarder, unreadBytesMax } from './forward-output.ts';

test('unread output is limited, and the gap is reported once the reader has caught up', async () => {
  const target = new PassThrough({ encoding: 'utf8' });
  const forward = createForwarder(target);
  const chunk = Buffer.alloc(100_000, 'a');
  for (let count = 0; count < 200; count++) forward(chunk);
  expect(target.writableLength).toBeLessThanOrEqual(unreadBytesMax + chunk.length);
  const drained = once(target, 'drain');
  const read = target.toArray();
  await drained;
  forward(Buffer.from('later'));
  target.end();
  expect((await read).join('').slice(-200)).toMatch(/left out \d+ bytes .*\nlater$/);
});
