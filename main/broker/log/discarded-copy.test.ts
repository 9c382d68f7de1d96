import { expect, test } from 'vitest';
import { discardedMax, parseDiscardedFiles } from '../../core/partitions/discarded-files.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { iterateBatches } from '../../wire/records/record-batch.ts';
import { DiscardedCopy } from './discarded-copy.ts';

const megabyte = 1024 * 1024;

/** Writes a segment of ten batches, each a little larger than a megabyte. */
function open(directory = 'orders-0') {
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const { disk } = runtime;
  const path = `/node-1/${directory}/00000000000000000000.log`;
  disk.makeDirectory(`/node-1/${directory}`);
  const batches = Array.from({ length: 10 }, (_, baseOffset) =>
    buildBatch({ baseOffset }, [{ key: null, value: Buffer.alloc(megabyte, 2), timestamp: 0 }]),
  );
  disk.writeFileAtomic(path, Buffer.concat(batches));
  const copy = new DiscardedCopy(runtime, '/discarded', 1);
  copy.findTopicId = () => 'id';
  const list = () => parseDiscardedFiles(disk.exists('/discarded') ? disk.list('/discarded') : []);
  return { world, disk, list, copy, keep: () => copy.keep(path, 0) };
}

test('keeps the newest whole batches of a part that is too large', () => {
  const { disk, list, keep } = open();
  keep();
  const kept = list().flatMap(({ name }) => [...iterateBatches(Buffer.from(disk.readFile(`/discarded/${name}`)))]);
  expect(kept.map((each) => each.isValid && each.baseOffset)).toEqual([3, 4, 5, 6, 7, 8, 9]);
  expect(list()).toMatchObject([{ from: 3, to: 10 }]);
});

test('stays within its limit, and replaces only files that are a minute old', async () => {
  const { world, list, keep } = open();
  const sumBytes = () => list().reduce((sum, { bytes }) => sum + bytes, 0);
  for (let count = 0; count < 6; count++) await world.runFor(10).then(keep);
  const [first] = list();
  expect(sumBytes()).toBeGreaterThan(discardedMax.bytes - 2 * megabyte);
  expect(sumBytes()).toBeLessThanOrEqual(discardedMax.bytes);
  await world.runFor(61_000).then(keep);
  expect(list()).not.toContainEqual(first);
  expect(sumBytes()).toBeLessThanOrEqual(discardedMax.bytes);
});

test('leaves the last free space to the logs', () => {
  const { world, list, keep } = open();
  world.disk(1).capacityBytes = 60 * megabyte;
  keep();
  expect(list()).toEqual([]);
});

test.each(['__consumer_offsets-0', `orders-0.${'a'.repeat(32)}-delete`])('keeps nothing of %s', (directory) => {
  const { list, keep } = open(directory);
  keep();
  expect(list()).toEqual([]);
});

test.each([
  ['its timestamps are past the retention', 1000, true, 0, 0],
  ['the log starts after it', -1, false, 10, 0],
  ['the retention is unlimited', -1, true, 9, 1],
  ['the retention has not passed', Number.MAX_SAFE_INTEGER, true, 0, 1],
  ['the topic only compacts', 1000, false, 0, 1],
])('applies retention to a file if %s', async (_, retentionMs, hasDeletePolicy, logStartOffset, filesLeft) => {
  const { world, list, copy, keep } = open();
  keep();
  await world.runFor(2000);
  copy.expire([{ topicId: 'id', partition: 0, log: { logStartOffset, config: { retentionMs, hasDeletePolicy } } }]);
  expect(list()).toHaveLength(filesLeft);
});
