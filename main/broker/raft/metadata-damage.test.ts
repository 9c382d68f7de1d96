// Tests startup with damaged metadata files. The node must either fail with a clear error or start with a gapless
// prefix of the committed records.

import { expect, test } from 'vitest';
import type { Disk } from '../../runtime/runtime.ts';
import { RaftGroup } from './raft-group.test-kit.ts';

const directory = '/data/__cluster_metadata-0';

/**
 * Returns the files of a node that wrote five records, took a snapshot after the first two, and was killed. With
 * `retentionBytes`, it takes a second snapshot at the end, so that old segments are deleted.
 */
async function writeLogFiles(config: { readonly retentionBytes?: number } = {}): Promise<Map<string, Buffer>> {
  const group = new RaftGroup({ seed: 1, voterCount: 1, config: { segmentBytes: 300, ...config } });
  group.startAll();
  for (const record of ['one', 'two']) await group.appendAndCommit(record.repeat(30));
  const { node, listener } = group.member(1);
  node.createSnapshot({ offset: listener.nextOffset, epoch: listener.lastEpoch }, 1, listener.snapshotRecords());
  for (const record of ['three', 'four', 'five']) await group.appendAndCommit(record.repeat(30));
  if (config.retentionBytes !== undefined) {
    node.createSnapshot({ offset: listener.nextOffset, epoch: listener.lastEpoch }, 1, listener.snapshotRecords());
  }
  group.kill(1);
  const { disk } = group.world.runtimeFor(1);
  return new Map(disk.list(directory).map((name) => [name, Buffer.from(disk.readFile(`${directory}/${name}`))]));
}

function startFromFiles(files: ReadonlyMap<string, Buffer>): RaftGroup {
  const prepareDisk = (disk: Disk): void => {
    disk.makeDirectory(directory);
    for (const [name, bytes] of files) disk.writeFileAtomic(`${directory}/${name}`, bytes);
  };
  const group = new RaftGroup({ seed: 2, voterCount: 1, isContinued: true, prepareDisk });
  group.startAll();
  return group;
}

function snapshotOf(files: ReadonlyMap<string, Buffer>): [string, Buffer] {
  const found = [...files].find(([name]) => name.endsWith('.checkpoint') && /^\d{20}-/.test(name));
  if (found === undefined) throw new Error('there is no snapshot');
  return found;
}

test('a node recovers every record from undamaged files', async () => {
  const group = startFromFiles(await writeLogFiles());
  const { listener } = await group.waitForLeader();
  expect([...listener.records.values()]).toEqual(
    ['one', 'two', 'three', 'four', 'five'].map((each) => each.repeat(30)),
  );
});

test('startup rejects a truncated snapshot with an error that names the file', async () => {
  const files = await writeLogFiles();
  const [name, bytes] = snapshotOf(files);
  // Truncate the file at every position in its last 100 bytes, which cover the whole footer batch.
  for (let length = bytes.length - 1; length >= bytes.length - 100; length--) {
    expect(() => startFromFiles(new Map(files).set(name, bytes.subarray(0, length)))).toThrow(
      new RegExp(`the metadata snapshot .*/${name} is damaged: .*delete`),
    );
  }
});

test('a flipped bit in a snapshot either causes a startup error naming the file or leaves the records intact', async () => {
  const files = await writeLogFiles();
  const [name, bytes] = snapshotOf(files);
  for (let at = 17; at < bytes.length; at += 7) {
    const corrupted = Buffer.from(bytes);
    corrupted[at] = (corrupted[at] ?? 0) ^ 1;
    let error: unknown = null;
    try {
      const group = startFromFiles(new Map(files).set(name, corrupted));
      const { listener } = await group.waitForLeader();
      // Startup succeeds if the flipped bit is in a field that the checksum does not cover, such as a batch's base
      // offset. Check that the records are then intact.
      expect([...listener.records.values()].slice(0, 2)).toEqual(['one'.repeat(30), 'two'.repeat(30)]);
    } catch (caught) {
      error = caught;
    }
    if (error !== null) expect(String(error)).toMatch(new RegExp(`${name} is damaged`));
  }
});

test('startup fails if old log segments were deleted and no snapshot covers them', async () => {
  const files = await writeLogFiles({ retentionBytes: 100 });
  const [name] = snapshotOf(files);
  const left = new Map(files);
  left.delete(name);
  expect(() => startFromFiles(left)).toThrow(/the metadata log begins at offset \d+ and there is no snapshot/);
});

test('the log is truncated at a missing segment instead of skipping it', async () => {
  const files = await writeLogFiles();
  const segments = [...files.keys()].filter((name) => name.endsWith('.log')).sort();
  expect(segments.length).toBeGreaterThan(3);
  const left = new Map(files);
  left.delete(segments.at(-2) ?? '');
  const group = startFromFiles(left);
  const { listener } = await group.waitForLeader();
  const known = [...listener.records.values()];
  expect(known.length).toBeLessThan(5);
  expect(known).toEqual(['one', 'two', 'three', 'four', 'five'].slice(0, known.length).map((each) => each.repeat(30)));
});

test('a partition.metadata with another topic id is rejected with its file name', async () => {
  const files = await writeLogFiles();
  files.set('partition.metadata', Buffer.from('version: 0\ntopic_id: GOTMrur6GjUcg58XWgCh-A'));
  expect(() => startFromFiles(files)).toThrow(/partition\.metadata names topic id GOTMrur6GjUcg58XWgCh-A/);
});
