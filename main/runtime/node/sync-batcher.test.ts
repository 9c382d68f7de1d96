import { closeSync, fdatasync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SyncBatcher, sharedFsyncBatcher, syncInBackground } from './sync-batcher.ts';

const nextIteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/**
 * Creates a batcher on fake file systems, where a file's device id is its descriptor divided by 1000. Syncs complete
 * only when the test ends them.
 */
function setUp() {
  const individualSyncs: number[] = [];
  const ends: (() => void)[] = [];
  const systems: { readonly device: number; end(isSafe: boolean): void }[] = [];
  const safe: number[] = [];
  const syncs = new SyncBatcher({
    deviceOf: (descriptor) => Math.floor(descriptor / 1000),
    syncFileSystem: (descriptor) =>
      new Promise((resolve) => systems.push({ device: Math.floor(descriptor / 1000), end: resolve })),
  });
  const sync = (descriptor: number): void => {
    const done = syncs.sync(descriptor, (file, end) => {
      individualSyncs.push(file);
      ends.push(() => end(file === 13 ? new Error('bad block') : null));
    });
    done.then(
      () => safe.push(descriptor),
      () => safe.push(-descriptor),
    );
  };
  const endAll = async (): Promise<void> => {
    while (ends.length > 0) {
      for (const end of ends.splice(0)) end();
      await nextIteration();
    }
  };
  return { individualSyncs, systems, safe, sync, endAll };
}

const numbers = (from: number, count: number): number[] => Array.from({ length: count }, (_, index) => from + index);

test('syncs a small number of files individually', async () => {
  const { individualSyncs, systems, safe, sync, endAll } = setUp();
  for (const file of numbers(0, 20)) sync(file);
  await nextIteration();
  await endAll();
  expect(systems).toEqual([]);
  expect(individualSyncs).toEqual(numbers(0, 20));
  expect(safe).toEqual([...numbers(0, 13), -13, ...numbers(14, 6)]);
});

test('syncs a large batch with one call per file system, and puts later files in the next batch', async () => {
  const { individualSyncs, systems, safe, sync, endAll } = setUp();
  for (const file of [...numbers(0, 300), ...numbers(1000, 300)]) sync(file);
  await nextIteration();
  await endAll();
  expect(individualSyncs).toEqual([0, 1, 2]);
  for (const file of numbers(2000, 250)) sync(file);
  await nextIteration();
  expect(systems.map(({ device }) => device)).toEqual([0]);
  systems[0]?.end(true);
  await nextIteration();
  systems[1]?.end(true);
  await nextIteration();
  expect(safe).toEqual([...numbers(0, 300), ...numbers(1000, 300)]);
  expect(systems.map(({ device }) => device)).toEqual([0, 1, 2]);
  systems[2]?.end(true);
  await nextIteration();
  expect(safe).toHaveLength(850);
});

test('falls back to individual syncs, each with its own result, if a file system sync fails', async () => {
  const { systems, safe, sync, endAll } = setUp();
  for (const file of numbers(0, 300)) sync(file);
  await nextIteration();
  systems[0]?.end(false);
  await nextIteration();
  await endAll();
  expect(safe.toSorted((a, b) => Math.abs(a) - Math.abs(b))).toEqual([...numbers(0, 13), -13, ...numbers(14, 286)]);
  for (const file of numbers(0, 300)) sync(file);
  await nextIteration();
  expect(systems).toHaveLength(1);
});

test('syncing a closed file fails without affecting the syncs of other files', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-syncs-'));
  const files = numbers(0, 300).map((index) => openSync(join(directory, String(index)), 'w'));
  const [closed = -1, ...open] = files.toReversed();
  closeSync(closed);
  const results = await Promise.allSettled(files.map((file) => sharedFsyncBatcher.sync(file, fdatasync)));
  expect(results.map(({ status }) => status)).toEqual([...open.map(() => 'fulfilled'), 'rejected']);
  await sharedFsyncBatcher.sync(open[0] ?? -1, fdatasync);
  for (const file of open) closeSync(file);
  rmSync(directory, { recursive: true });
});

test('syncs hundreds of real files', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'highwater-syncs-'));
  const files = numbers(0, 300).map((index) => openSync(join(directory, String(index)), 'w'));
  try {
    for (const file of files) writeSync(file, 'x');
    await Promise.all(files.map((file) => sharedFsyncBatcher.sync(file, fdatasync)));
  } finally {
    for (const file of files) closeSync(file);
    rmSync(directory, { recursive: true });
  }
});

test('a sync of the metadata log starts before the queued syncs of partitions, which leave it a thread', async () => {
  const started: number[] = [];
  const sync = (path: string, descriptor: number) =>
    syncInBackground(path, descriptor, (file, done) => {
      started.push(file);
      setImmediate(done, null);
    });
  const ofPartitions = numbers(0, 100).map((index) => sync(`/node-1/orders-${index}/0.log`, index));
  const ofRaft = sync('/node-1/__cluster_metadata-0/0.log', 999);
  expect(started).toEqual([0, 1, 2, 999]);
  await Promise.all([...ofPartitions, ofRaft]);
  expect(started).toHaveLength(101);
});
