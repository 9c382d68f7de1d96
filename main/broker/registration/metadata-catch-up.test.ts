import { expect, test } from 'vitest';
import { toOffset } from '../../core/ids.ts';
import { MetadataCatchUpListener } from './metadata-catch-up.ts';

test('a node that starts from a snapshot is not caught up until it has applied a later high watermark', async () => {
  const loader = { lastOffset: toOffset(99) };
  let highWatermark = 100;
  const listener = new MetadataCatchUpListener(loader, () => highWatermark);
  const status = () => Promise.race([listener.whenCaughtUp, Promise.resolve('waiting')]);
  listener.onSnapshot();
  expect(await status()).toBe('waiting');
  highWatermark = 120;
  listener.onCommit();
  expect(await status()).toBe('waiting');
  loader.lastOffset = toOffset(119);
  listener.onCommit();
  expect(await status()).toBeUndefined();
});
