// Tests the deferred writes of a new log's index files and of `leader-epoch-checkpoint`. The checkpoint must list an
// epoch before the recovery point moves past that epoch's first record.

import { expect, test } from 'vitest';
import { toLeaderEpoch } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { append, openTestLog } from './log.test-kit.ts';

const path = '/data/t-0/leader-epoch-checkpoint';

function newWorld() {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk, clock } = world.runtimeFor(1);
  disk.makeDirectory('/data');
  const read = (): string => Buffer.from(disk.readFile(path)).toString();
  return { world, disk, clock, read };
}

test('assignEpoch returns before the checkpoint is written, and the write follows in the background', async () => {
  const { world, disk, clock, read } = newWorld();
  const log = openTestLog({ disk, clock });
  log.assignEpoch(toLeaderEpoch(3), log.logEndOffset);
  expect(disk.exists(path)).toBe(false);
  await world.runFor(2000);
  expect(read()).toBe('0\n1\n3 0\n');
});

const segmentFileNames = ['index', 'log', 'timeindex'].map((ending) => `00000000000000000000.${ending}`);

test('a new empty log creates its index files and leader-epoch-checkpoint after a short delay', async () => {
  const { world, disk, clock } = newWorld();
  const log = openTestLog({ disk, clock });
  const names = (): string[] => disk.list('/data/t-0').sort();
  expect(names()).not.toContain(segmentFileNames[0]);
  await world.runFor(2000);
  expect(names()).toEqual([...segmentFileNames, 'leader-epoch-checkpoint', 'partition.metadata']);
  append(log, ['a'], {}, 1);
  expect(log.read(0, 100, 'log-end', true).sizeBytes).toBeGreaterThan(0);
});

test('recovery reports no repair when the broker was killed before a new log’s index files were created', () => {
  const { world, disk, clock } = newWorld();
  append(openTestLog({ disk, clock }), ['a'], {}, 1);
  world.kill(1);
  const reported: unknown[] = [];
  const journal = { record: (entry: unknown) => `broker-1:${reported.push(entry)}` as const };
  const reopened = openTestLog({ disk: world.runtimeFor(1).disk, hadCleanShutdown: false, journal });
  expect([reopened.logEndOffset, reported]).toEqual([1, []]);
  append(reopened, ['b'], {}, 1);
  expect(reopened.read(0, 1000, 'log-end', true).sizeBytes).toBeGreaterThan(0);
});

test("a clean shutdown immediately creates a new log's index files and leader-epoch-checkpoint", () => {
  const { disk, clock } = newWorld();
  openTestLog({ disk, clock }).close();
  expect(disk.list('/data/t-0').sort()).toEqual(
    expect.arrayContaining([...segmentFileNames, 'leader-epoch-checkpoint']),
  );
});

test('a flush and a clean shutdown both write leader-epoch-checkpoint for epochs that have records', () => {
  const { disk, clock, read } = newWorld();
  const log = openTestLog({ disk, clock });
  append(log, ['a'], {}, 1);
  log.flush();
  expect(read()).toBe('0\n1\n1 0\n');
  append(log, ['b'], {}, 2);
  log.close();
  expect(read()).toBe('0\n2\n1 0\n2 1\n');
  expect(openTestLog({ disk, recoveryPoint: 2 }).epochEntries).toEqual([
    { epoch: 1, startOffset: 0 },
    { epoch: 2, startOffset: 1 },
  ]);
});

test.each([
  ['empty', 0, false],
  ['cut short', 5, false],
  ['empty', 0, true],
])(
  'recovery restores the epochs of flushed segments if the checkpoint is %s (%i bytes, clean: %s)',
  (_, size, hadCleanShutdown) => {
    const { disk, clock, read } = newWorld();
    const log = openTestLog({ disk, clock });
    for (const epoch of [1, 1, 3, 4]) {
      append(log, ['a'], {}, epoch);
      log.roll();
    }
    log.close();
    const file = disk.open(path, 'write');
    file.truncate(size);
    file.close();
    openTestLog({ disk, hadCleanShutdown, recoveryPoint: 4 });
    expect(read()).toBe('0\n3\n1 0\n3 2\n4 3\n');
  },
);

test('recovery rebuilds leader epochs from the batches if the checkpoint was not written', () => {
  const { world, disk, clock } = newWorld();
  const log = openTestLog({ disk, clock });
  append(log, ['a'], {}, 1);
  append(log, ['b'], {}, 4);
  world.kill(1);
  const reopened = openTestLog({ disk: world.runtimeFor(1).disk, hadCleanShutdown: false });
  expect(reopened.epochEntries).toEqual([
    { epoch: 1, startOffset: 0 },
    { epoch: 4, startOffset: 1 },
  ]);
});
