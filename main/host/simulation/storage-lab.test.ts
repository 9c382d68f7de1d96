import { expect, test } from 'vitest';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { openSimulatedStorageLab } from './storage-lab.test-kit.ts';

test('a time lookup finds the record that ListOffsets returns, after a short scan', async () => {
  const { cluster, client, find, picture } = await openSimulatedStorageLab('segments');
  const firstMs = (await picture()).segments[0]?.firstTimestamp ?? NaN;
  await cluster.settle(client.refresh(['segments']));
  for (let timestamp = firstMs - 1300; timestamp < firstMs + 243_000; timestamp += 1300) {
    const topics = [{ name: 'segments', partitions: [{ partitionIndex: 0, timestamp }] }];
    const response = await cluster.settle(client.send(1, listOffsetsApi, { replicaId: -1, topics }));
    const found = (await find({ timestamp })).detail?.found;
    expect(response.topics[0]?.partitions[0]).toMatchObject({
      offset: found?.offset ?? -1,
      timestamp: found?.timestamp ?? -1,
    });
    expect(found?.batchesScanned ?? 0).toBeLessThanOrEqual(4);
  }
});

test('the active segment shows the index entries that its file has after a clean stop', async () => {
  const lab = await openSimulatedStorageLab('segments');
  await lab.act({ kind: 'write' });
  const { detail, directory } = await lab.find({ offset: 624 });
  expect(detail?.found).toMatchObject({ offset: 624, batchesScanned: 3 });
  await lab.cluster.settle(lab.cluster.stop());
  const bytes = Buffer.from(lab.cluster.createClientRuntime().disk.readFile(`${directory}/00000000000000000480.index`));
  const stored = Array.from({ length: bytes.length / 8 }, (_, index) => ({
    offset: 480 + bytes.readInt32BE(index * 8),
    position: bytes.readInt32BE(index * 8 + 4),
  }));
  expect(stored).toHaveLength(7);
  expect(detail?.offsetIndex.entries).toEqual(stored);
});

test('the picture reports that a killed broker did not write its buffered entries', async () => {
  const { cluster, picture } = await openSimulatedStorageLab('segments');
  expect((await picture()).mayLackEntries).toBe(false);
  await cluster.settle(cluster.supervisor.kill(1));
  expect((await picture()).mayLackEntries).toBe(true);
});

test('segments roll with the second write, and expire with a short retention', async () => {
  const lab = await openSimulatedStorageLab('retention');
  await lab.act({ kind: 'write' });
  await lab.act({ kind: 'write' });
  await lab.act({ kind: 'set-retention', retentionMs: 120_000 });
  await lab.wait(4000);
  const { segments, miss } = await lab.find({ offset: 239 });
  expect(segments.map(({ baseOffset }) => baseOffset)).toEqual([240, 480, 720]);
  expect(miss).toContain('OFFSET_OUT_OF_RANGE');
  expect(lab.facts.map(({ kind }) => kind)).toEqual(['wrote', 'wrote', 'rolled', 'set-retention', 'expired']);
});

test.each([0, 1, 4])('a key that is deleted after %i writes disappears, and the others stay', async (writes) => {
  const lab = await openSimulatedStorageLab('compaction');
  for (let count = 0; count < writes; count++) await lab.act({ kind: 'write' });
  await lab.act({ kind: 'delete-key' });
  await lab.wait(10_000);
  expect(lab.facts).not.toContainEqual({ kind: 'key-disappeared' });
  await lab.act({ kind: 'write' });
  await lab.wait(10_000);
  const { keys, detail } = await lab.find({ offset: 2 });
  expect(new Set(keys?.map(({ key }) => key))).toEqual(new Set('ABDEF'));
  expect(detail?.found?.offset).toBe(5);
  expect(lab.facts).toContainEqual({ kind: 'key-disappeared' });
});
