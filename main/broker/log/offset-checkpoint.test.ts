import { expect, test } from 'vitest';
import type { Disk } from '../../runtime/runtime.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { OffsetCheckpoint, type CheckpointEntryKey } from './offset-checkpoint.ts';

const node = 1;
const path = '/data/recovery-point-offset-checkpoint';

function setUp() {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk } = world.runtimeFor(node);
  disk.makeDirectory('/data');
  const lines: (CheckpointEntryKey & { offset: number })[] = [];
  const checkpoint = new OffsetCheckpoint({
    disk,
    directory: '/data',
    name: 'recovery-point-offset-checkpoint',
    logs: () => lines,
    offsetOf: ({ offset }) => (offset < 0 ? null : offset),
  });
  return { world, disk, lines, checkpoint };
}

const textOn = (disk: Disk): string => Buffer.from(disk.readFile(path)).toString();

test('a background write replaces the file only after the new contents are synced, and survives a power loss', async () => {
  const { world, disk, lines, checkpoint } = setUp();
  lines.push({ name: 't-0', topic: 't', partition: 0, offset: 4 });
  checkpoint.writeNow();
  lines[0] = { name: 't-0', topic: 't', partition: 0, offset: 9 };
  world.disk(node).syncDelayMs = 1500;
  const written = checkpoint.write();
  await world.runFor(1000);
  expect(textOn(disk)).toBe('0\n1\nt 0 4\n');
  await world.runFor(3000);
  await written;
  world.crash(node);
  expect(textOn(world.runtimeFor(node).disk)).toBe('0\n1\nt 0 9\n');
});

test('writeNow supersedes a background write in progress', async () => {
  const { world, disk, lines, checkpoint } = setUp();
  lines.push({ name: 't-0', topic: 't', partition: 0, offset: 9 });
  world.disk(node).syncDelayMs = 1500;
  const renewal = checkpoint.write();
  expect(checkpoint.mayContain('t-0')).toBe(true);
  // Simulate a truncation that lowers the offset from 9 to 3 while 9 is still being written in the background. If that
  // write replaced the file, recovery would trust unsynced records after a crash.
  lines[0] = { name: 't-0', topic: 't', partition: 0, offset: 3 };
  checkpoint.writeNow();
  await world.runFor(5000);
  await renewal;
  expect(textOn(disk)).toBe('0\n1\nt 0 3\n');
  // The cancelled background write had offset 9. Check that a later write of 9 is not skipped as unchanged.
  lines[0] = { name: 't-0', topic: 't', partition: 0, offset: 9 };
  checkpoint.writeNow();
  expect(textOn(disk)).toBe('0\n1\nt 0 9\n');
});

test('the file is written only when an offset changes or a log is added or removed', () => {
  const { disk, lines, checkpoint } = setUp();
  const first = { name: 't-0', topic: 't', partition: 0, offset: 1 };
  const second = { name: 't-1', topic: 't', partition: 1, offset: -1 };
  const written = (): string | null => {
    disk.remove(path);
    checkpoint.writeNow();
    return disk.exists(path) ? textOn(disk) : null;
  };
  lines.push(first, second);
  expect(written()).toBe('0\n1\nt 0 1\n');
  expect(written()).toBeNull();
  first.offset = 2;
  expect(written()).toBe('0\n1\nt 0 2\n');
  second.offset = 2;
  expect(written()).toBe('0\n2\nt 0 2\nt 1 2\n');
  lines.pop();
  expect(written()).toBe('0\n1\nt 0 2\n');
  lines[0] = second;
  expect(written()).toBe('0\n1\nt 1 2\n');
});
